package dev.darm.sim;

import static akka.http.javadsl.server.Directives.complete;
import static akka.http.javadsl.server.Directives.onSuccess;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.Props;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.typed.Cluster;
import akka.http.javadsl.Http;
import akka.http.javadsl.model.HttpRequest;
import akka.persistence.AbstractPersistentActor;
import akka.persistence.RecoveryCompleted;
import dev.darm.sim.engine.SimulationFailed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Parts of Akka that DARM does not use itself, and applications do. */
@Tag("simulated")
class OlderPartsTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final String LOCAL = "akka.actor.provider = local";

    /** Notes each of its starts, and tells how many it has noted before. */
    private static final class Logbook extends AbstractPersistentActor {
        private final List<Integer> found;
        private int starts;

        Logbook(List<Integer> found) {
            this.found = found;
        }

        @Override
        public String persistenceId() {
            return "logbook";
        }

        @Override
        public Receive createReceiveRecover() {
            return receiveBuilder()
                    .match(String.class, start -> starts++)
                    .match(RecoveryCompleted.class, done -> persist("start", stored -> found.add(starts)))
                    .build();
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().build();
        }
    }

    @Test
    void aClassicPersistentActorHasItsEventsAfterACrash() {
        List<Integer> found = new ArrayList<>();
        try (SimulatedCluster cluster = SimulatedCluster.named("logbook")
                .classic("n1", system -> system.actorOf(Props.create(Logbook.class, () -> new Logbook(found))))
                .disk("sd-card")
                .config(LOCAL)
                .start()) {
            cluster.run(MINUTE).crash("n1");
            cluster.restart("n1");
            cluster.run(MINUTE);
        }
        assertThat(found).containsExactly(0, 1);
    }

    @Test
    void nodesOfTwoDataCentresAreOneCluster() {
        try (SimulatedCluster cluster = SimulatedCluster.named("centres")
                .nodes(3, node -> Behaviors.empty())
                .config("n3", "akka.cluster.multi-data-center.self-data-center = east")
                .lan()
                .start()) {
            cluster.awaitMembers(3, MINUTE);

            assertThat(cluster.<Iterable<String>>onNode(
                            "n1", system -> Cluster.get(system).state().getAllDataCenters()))
                    .containsExactlyInAnyOrder("default", "east");
        }
    }

    @Test
    void aRouteThatWaitsForAFutureAnswersAnotherMachineInVirtualTime() {
        try (SimulatedCluster cluster = SimulatedCluster.named("web")
                .nodes(2, node -> Behaviors.ignore())
                .config(LOCAL)
                .lan()
                .start()) {
            cluster.await(cluster.onNode("n2", OlderPartsTest::serve), MINUTE);
            CompletionStage<String> answer = cluster.onNode("n1", system -> {
                long asked = System.nanoTime();
                return Http.get(system)
                        .singleRequest(HttpRequest.GET("http://n2:8080/"))
                        .thenCompose(response -> response.entity().toStrict(1_000, system))
                        .thenApply(entity -> entity.getData().utf8String() + " after "
                                + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - asked));
            });

            assertThat(cluster.await(answer, MINUTE)).isEqualTo("late after 15");
        }
    }

    private static CompletionStage<?> serve(ActorSystem<?> system) {
        return Http.get(system)
                .newServerAt("0.0.0.0", 8080)
                .bind(onSuccess(
                        () -> new CompletableFuture<String>().completeOnTimeout("late", 15, TimeUnit.SECONDS),
                        words -> complete(words)));
    }

    @Test
    void workForANodeThatCannotDoItFailsThoughTheOthersGoOn() {
        try (SimulatedCluster cluster = SimulatedCluster.named("idle")
                .nodes(2, node -> Behaviors.ignore())
                .config(LOCAL)
                .start()) {
            cluster.onNode(
                    "n2",
                    system -> system.scheduler()
                            .scheduleAtFixedRate(MINUTE, MINUTE, () -> {}, system.executionContext()));

            assertThatThrownBy(() -> cluster.onNode("n1", system -> new CompletableFuture<>().join()))
                    .isInstanceOf(SimulationFailed.class)
                    .hasMessageContaining("waited for 60 virtual minutes");
            cluster.crash("n1");
            assertThatThrownBy(() -> cluster.onNode("n1", ActorSystem::name)).hasMessageContaining("it is down");
        }
    }
}
