package dev.darm.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.ActorPaths;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import akka.cluster.typed.ClusterSingleton;
import akka.cluster.typed.SingletonActor;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which failures of actors a check finds, in a cluster of actors that are not DARM's. */
@Tag("simulated")
class ActorFailuresTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private static Behavior<String> brittle() {
        return Behaviors.receiveMessage(order -> {
            throw new IllegalStateException("no " + order);
        });
    }

    private static Behavior<String> parentOf(Behavior<String> child) {
        return Behaviors.setup(context -> {
            ActorRef<String> worker = context.spawn(child, "worker");
            context.scheduleOnce(Duration.ofSeconds(20), worker, "nails");
            return Behaviors.ignore();
        });
    }

    private static ClusterPlan oneNodeWith(Behavior<String> child) {
        return SimulatedCluster.named("work").nodes(1, node -> parentOf(child)).lan();
    }

    private static long hashAfterAMinute(ClusterPlan plan) {
        try (SimulatedCluster cluster = plan.start()) {
            cluster.run(MINUTE);
            cluster.finish();
            return cluster.traceHash();
        }
    }

    @Test
    void anActorThatThrowsIsNamedWithItsNodeTimeAndException() {
        assertThatThrownBy(() -> hashAfterAMinute(oneNodeWith(brittle()).noActorFailures()))
                .isInstanceOf(CheckFailed.class)
                .hasMessageContainingAll("on n1 at PT20", "/user/worker failed", "IllegalStateException: no nails");
    }

    @Test
    void ofAnActorThatCannotBeMadeTheCauseIsNamed() {
        Behavior<String> stillborn = Behaviors.setup(context -> {
            throw new IllegalArgumentException("no hammer");
        });

        assertThatThrownBy(() -> hashAfterAMinute(oneNodeWith(stillborn).noActorFailures()))
                .isInstanceOf(CheckFailed.class)
                .hasMessageContainingAll(
                        "/user/worker failed", "caused by java.lang.IllegalArgumentException: no hammer");
    }

    @Test
    void aShardedEntityCounts() {
        EntityTypeKey<String> key = EntityTypeKey.create(String.class, "shed");
        try (SimulatedCluster cluster =
                oneNodeWith(Behaviors.ignore()).noActorFailures().start()) {
            cluster.awaitMembers(1, MINUTE).onNode("n1", system -> {
                ClusterSharding.get(system).init(Entity.of(key, entity -> brittle()));
                ClusterSharding.get(system).entityRefFor(key, "east").tell("planks");
                return key;
            });

            assertThatThrownBy(() -> cluster.run(MINUTE))
                    .isInstanceOf(CheckFailed.class)
                    .hasMessageContainingAll("/east failed", "no planks");
        }
    }

    @Test
    void aSingletonCounts() {
        try (SimulatedCluster cluster =
                oneNodeWith(Behaviors.ignore()).noActorFailures().start()) {
            cluster.awaitMembers(1, MINUTE).onNode("n1", system -> {
                ClusterSingleton.get(system)
                        .init(SingletonActor.of(brittle(), "boss"))
                        .tell("plans");
                return system;
            });

            assertThatThrownBy(() -> cluster.run(MINUTE))
                    .isInstanceOf(CheckFailed.class)
                    .hasMessageContainingAll("/boss failed", "no plans");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"shed/3", "shed/3/RememberEntitiesStore", "shedCoordinator/singleton/coordinator"})
    void theActorsThatKeepEntitiesDoNotCount(String path) {
        ActorFailures failures = new ActorFailures(List.of());

        failures.heard(
                0, "n1", ActorPaths.fromString("akka://shop/system/sharding/" + path), new IllegalStateException());

        assertThat(failures.first()).isEmpty();
    }

    @Test
    void whatIsSupervisedOrAllowedIsNoFailureAndTheCheckChangesNoRun() {
        hashAfterAMinute(oneNodeWith(Behaviors.supervise(brittle()).onFailure(SupervisorStrategy.restart()))
                .noActorFailures());

        assertThat(hashAfterAMinute(oneNodeWith(brittle()).noActorFailures(IllegalStateException.class)))
                .isEqualTo(hashAfterAMinute(oneNodeWith(brittle())));
    }
}
