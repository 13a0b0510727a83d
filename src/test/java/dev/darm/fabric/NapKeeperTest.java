package dev.darm.fabric;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import com.typesafe.config.ConfigFactory;
import dev.darm.memory.consolidation.TestWorld;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NapKeeperTest {

    private final ActorTestKit kit = ActorTestKit.create(
            "naps",
            ConfigFactory.parseString("""
                    darm.world.class = "%s"
                    akka.loglevel = WARNING
                    akka.actor.provider = cluster
                    akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                    akka.cluster.jmx.multi-mbeans-in-same-jvm = on
                    akka.cluster.downing-provider-class = ""
                    """.formatted(TestWorld.class.getName())).withFallback(ConfigFactory.load()));

    /** What the node knows of who sleeps, each time that it is told. */
    private final TestProbe<Set<String>> asleep = kit.createTestProbe();

    private final class Hands implements NapKeeper.Hands {
        @Override
        public void leave(Rest rest) {}

        @Override
        public void wake(String node) {}

        @Override
        public CompletionStage<NapKeeper.Work> work() {
            return CompletableFuture.completedFuture(new NapKeeper.Work(0, 0, 0));
        }

        @Override
        public void asleep(SortedMap<String, Instant> now, SortedMap<String, String> givenUp) {
            asleep.ref().tell(Set.copyOf(now.keySet()));
        }
    }

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void whoSleepsIsLearnedFromOthersTooButNothingOfThisNodeOrOfStrangers() {
        ActorRef<NapKeeper.Command> keeper = kit.spawn(NapKeeper.create(
                "alpha",
                Set.of("alpha", "beta", "gamma"),
                new TreeMap<>(),
                FabricSettings.of(ConfigFactory.load().getConfig("darm")),
                new Hands()));

        for (String node : List.of("alpha", "delta", "gamma", "beta"))
            keeper.tell(new NapKeeper.Dozes("beta", node, 3_600));

        List<Set<String>> told = asleep.fishForMessage(
                Duration.ofSeconds(10),
                now -> now.size() < 2 ? FishingOutcomes.continueAndIgnore() : FishingOutcomes.complete());
        assertThat(told).containsExactly(Set.of("beta", "gamma"));
    }
}
