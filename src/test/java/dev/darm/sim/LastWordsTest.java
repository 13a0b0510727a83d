package dev.darm.sim;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.AbstractActor;
import akka.actor.Props;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An actor gives a child work and stops itself: on real threads the child is sometimes in time, and sometimes not. */
@Tag("simulated")
class LastWordsTest {

    private static final int PARENTS = 60;

    private static final class Child extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder().match(Runnable.class, Runnable::run).build();
        }
    }

    private static final class Parent extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(Runnable.class, work -> {
                        getContext()
                                .actorOf(Props.create(Child.class, Child::new))
                                .tell(work, getSelf());
                        getContext().stop(getSelf());
                    })
                    .build();
        }
    }

    @Test
    void bothHappenInARun() {
        List<Integer> done = new ArrayList<>();
        try (SimulatedCluster cluster = SimulatedCluster.named("family")
                .seed(1)
                .config("akka.actor.provider = local, akka.log-dead-letters = off")
                .classic("n1", system -> {
                    for (int number = 0; number < PARENTS; number++) {
                        int which = number;
                        Runnable work = () -> done.add(which);
                        system.actorOf(Props.create(Parent.class, Parent::new)).tell(work, null);
                    }
                })
                .start()) {
            cluster.run(Duration.ofSeconds(1));
        }
        assertThat(done.size()).isBetween(1, PARENTS - 1);
    }
}
