package dev.darm.gateway.port;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.Mention;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.library.Library;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CitationsTest {

    private final ActorTestKit kit = ActorTestKit.create();

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void aLongAnswerKeepsItsLineWhileTheLibraryIsBusy() throws Exception {
        DocumentViews silent =
                new DocumentViews(kit.<Library.Command>createTestProbe().ref(), kit.system(), Duration.ofHours(1));
        Citations.Said said = new Citations.Said(
                "word ".repeat(Claim.MAX_CHARS), List.of(new Mention(new SourceRef("a.md", 7, Hash.of("a")), "")));

        Citations cited = Citations.of(List.of(said), Map.of(), silent)
                .toCompletableFuture()
                .get(1, TimeUnit.MINUTES);

        assertThat(cited.sources(said)).extracting(GatewayPort.SourceView::line).containsExactly(7);
    }
}
