package dev.darm.memory.consolidation;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import dev.darm.ledger.Validator;
import dev.darm.ledger.block.Block;
import dev.darm.ledger.block.BlockContent;
import dev.darm.ledger.block.Genesis;
import dev.darm.ledger.chain.ChainState;
import dev.darm.memory.longterm.BodyStore;
import dev.darm.memory.longterm.LongTermMemory;
import dev.darm.memory.longterm.LongTermStatistics;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Long-term memory before a ledger that is slow to answer. */
class ReadingTheChainTest {

    private final ActorTestKit kit =
            ActorTestKit.create(ManualTime.config().withFallback(ConsolidationActorsTest.config()));

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void blocksThatWereAskedForSeveralTimesAreReadOnce() {
        TestProbe<Validator.Command> ledger = kit.createTestProbe();
        ActorRef<LongTermMemory.Command> memory = kit.spawn(LongTermMemory.create(
                "solo",
                ledger.ref(),
                kit.<BodyStore.Command>createTestProbe().ref(),
                List.of(),
                entry -> {},
                ConsolidationActorsTest.settings("").longTerm(Samples.CONTRADICTION, Samples.NO_CHANGES)));
        Validator.GetContents first = ledger.expectMessageClass(Validator.GetContents.class);
        for (int look = 0; look < 2; look++) {
            ManualTime.get(kit.system()).timePasses(Duration.ofSeconds(1));
            applied(memory);
        }
        assertThat(ledger.expectMessageClass(Validator.GetContents.class).from())
                .as("the answer may be lost")
                .isEqualTo(1);
        Genesis genesis = new Genesis("c1", Samples.TIME, ConsolidationActorsTest.HEADS);
        Block block = new ChainState(genesis, genesis.tip(), genesis.validators(), 0)
                .propose(Samples.key(1).publicKey(), Samples.TIME.plusSeconds(1), 1, List.of());
        Validator.Contents answer = new Validator.Contents(9, List.of(new BlockContent(block.header(), List.of())));

        for (int again = 0; again < 100; again++) first.replyTo().tell(answer);

        assertThat(ledger.expectMessageClass(Validator.GetContents.class).from())
                .isEqualTo(2);
        assertThat(applied(memory)).isEqualTo(1);
        ledger.expectNoMessage(Duration.ofMillis(100));
    }

    private long applied(ActorRef<LongTermMemory.Command> memory) {
        TestProbe<LongTermStatistics> reply = kit.createTestProbe();
        memory.tell(new LongTermMemory.GetStatistics(reply.ref()));
        return reply.receiveMessage().applied();
    }
}
