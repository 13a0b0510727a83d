package dev.darm.gateway.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.Mention;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.library.Library;
import dev.darm.memory.library.LibraryMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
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

    @Test
    void aVersionIsFetchedOnceForAllRepliesThatCiteIt() throws Exception {
        TestProbe<Library.Command> library = kit.createTestProbe();
        DocumentViews views =
                new DocumentViews(library.ref(), kit.system(), Duration.ofHours(1), new CitedDocuments(1 << 20));
        Set<Document> fetched = new HashSet<>();

        for (Document version : List.of(note("old"), note("old"), note("new"), note("new"))) {
            CompletableFuture<Optional<Document>> read = views.current("a.md").toCompletableFuture();
            library.expectMessageClass(Library.CurrentVersion.class)
                    .replyTo()
                    .tell(new Library.Current(Optional.of(version.content()), Optional.of(Instant.EPOCH), true));
            if (fetched.add(version))
                library.expectMessageClass(Library.FetchDocument.class)
                        .replyTo()
                        .tell(new LibraryMessage.Found(Optional.empty(), Optional.of(version)));

            assertThat(read.get(1, TimeUnit.MINUTES)).contains(version);
        }
    }

    @Test
    void aDocumentThatAReplyCanDoWithoutIsNotWaitedForAndIsAtHandOnceItHasCome() throws Exception {
        Document note = note("late");
        TestProbe<Library.FetchDocument> fetches = kit.createTestProbe();
        ActorRef<Library.Command> library = kit.spawn(Behaviors.receiveMessage(command -> {
            if (command instanceof Library.FetchDocument fetch) fetches.ref().tell(fetch);
            if (command instanceof Library.CurrentVersion asked)
                asked.replyTo()
                        .tell(new Library.Current(Optional.of(note.content()), Optional.of(Instant.EPOCH), false));
            return Behaviors.same();
        }));
        DocumentViews views =
                new DocumentViews(library, kit.system(), Duration.ofHours(1), new CitedDocuments(1 << 20));
        // on a crowded machine the library may miss a glance
        Callable<Optional<Document>> soon =
                () -> views.ifSoon("a.md").toCompletableFuture().get(1, TimeUnit.MINUTES);

        await().atMost(Duration.ofMinutes(1)).ignoreExceptions().until(soon, Optional::isEmpty);
        fetches.receiveMessage().replyTo().tell(new LibraryMessage.Found(Optional.empty(), Optional.of(note)));

        await().atMost(Duration.ofMinutes(1)).ignoreExceptions().until(soon, Optional.of(note)::equals);
    }

    @Test
    void theDocumentThatWasCitedLongestAgoMakesRoom() {
        CitedDocuments cited = new CitedDocuments(25_000);
        List<Document> notes = Stream.of("a", "b", "a", "c")
                .map(letter -> note(letter.repeat(10_000)))
                .toList();

        notes.forEach(note -> cited.keep(note.content(), note));

        assertThat(notes).map(note -> cited.find(note.content()).isPresent()).containsExactly(true, false, true, true);
    }

    private static Document note(String text) {
        return new Document("a.md", Instant.EPOCH, List.of(new Passage("a.md", 1, "", text, Optional.empty())));
    }
}
