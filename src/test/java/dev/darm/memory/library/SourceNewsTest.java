package dev.darm.memory.library;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.eventstream.EventStream;
import com.typesafe.config.ConfigFactory;
import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.MemoryNews;
import dev.darm.memory.claim.SourceRef;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SourceNewsTest {

    private final ActorTestKit kit =
            ActorTestKit.create(ConfigFactory.parseString("akka.actor.provider = local, akka.loglevel = WARNING")
                    .withFallback(ConfigFactory.defaultReference()));

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void theWithdrawnClaimsOfAStartReachTheLibraryInFewMessages() {
        TestProbe<Library.Command> library = kit.createTestProbe();
        Library.listen(kit.system(), library.getRef());

        for (int i = 0; i < 2_500; i++)
            kit.system().eventStream().tell(new EventStream.Publish<>(new MemoryNews.Learned(withdrawn("note-" + i))));

        int messages = 0;
        for (int sources = 0; sources < 2_500; messages++)
            sources += library.expectMessageClass(Library.MemoryChanged.class, Duration.ofSeconds(20))
                    .withdrawn()
                    .size();
        assertThat(messages).isBetween(3, 25);
    }

    private static LongTermEntry withdrawn(String uri) {
        List<SourceRef> sources = List.of(new SourceRef(uri, 1, Hash.of(uri)));
        return new LongTermEntry(
                        Hash.of(uri),
                        Claim.of("The gate is green."),
                        sources,
                        "",
                        1,
                        1,
                        1,
                        Standing.HELD,
                        Instant.EPOCH)
                .withStanding(Standing.WITHDRAWN)
                .turnedAt(Instant.EPOCH);
    }
}
