package dev.darm.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import dev.darm.agent.AgentNews;
import dev.darm.branch.AgentsBranch;
import dev.darm.branch.BranchLedger;
import dev.darm.branch.record.MergedPayloads;
import dev.darm.codec.Hash;
import dev.darm.codec.Octets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AgentsRecordTest {

    private final ActorTestKit kit =
            ActorTestKit.create(ManualTime.config().withFallback(ConfigFactory.defaultReference()));

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    private static TreeSet<Octets> ids(Hash... claims) {
        TreeSet<Octets> ids = new TreeSet<>();
        for (Hash claim : claims) ids.add(Octets.of(claim.toBytes()));
        return ids;
    }

    @Test
    void claimsAreRecordedByWhatBecameOfThem() {
        Hash one = Hash.of("one");
        Hash other = Hash.of("other");
        ConcurrentSkipListMap<Integer, TreeSet<Octets>> records = new ConcurrentSkipListMap<>();
        kit.spawn(AgentsRecord.create(kit.spawn(Behaviors.receiveMessage(command -> {
            if (command
                    instanceof
                    BranchLedger.Append(String branch, int kind, List<byte[]> payloads, var replyTo, var awaited)) {
                assertThat(branch).isEqualTo(AgentsBranch.NAME);
                for (byte[] payload : payloads) records.put(kind, new TreeSet<>(MergedPayloads.set(payload)));
            }
            return Behaviors.same();
        }))));

        // it begins to hear news some time after its start
        await().untilAsserted(() -> {
            for (AgentNews news : List.of(
                    new AgentNews.Encoded(List.of(one)),
                    new AgentNews.Encoded(List.of(other)),
                    new AgentNews.Judged(List.of(one), true),
                    new AgentNews.Judged(List.of(other), false)))
                kit.system().eventStream().tell(new EventStream.Publish<>(news));
            ManualTime.get(kit.system()).timePasses(Duration.ofSeconds(1));
            assertThat(records)
                    .containsOnly(
                            Map.entry(AgentsBranch.TAKEN_IN, ids(one, other)),
                            Map.entry(AgentsBranch.APPROVED, ids(one)),
                            Map.entry(AgentsBranch.DISAPPROVED, ids(other)));
        });
    }
}
