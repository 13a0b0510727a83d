package dev.darm.memory.consolidation;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import dev.darm.codec.Hash;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.library.Library;
import dev.darm.memory.library.LibraryMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The source of a voter's evidence: its own copies, or those of other nodes, by what they must be. */
public interface PassageSource {

    /** The passage that {@code source} of a nomination by {@code proposer} names; empty when no node that holds it answers. Whoever asks checks the hash. */
    CompletionStage<Optional<Passage>> passage(SourceRef source, String proposer);

    /** The newest version of a document that this node has heard of, with the time at which it was fed last: a copy may be of an earlier feeding. */
    CompletionStage<Optional<Document>> current(String uri);

    /** This node's library; a document that takes longer than {@code timeout} counts as empty, and so does a passage for which no judgement waits any more. */
    static PassageSource of(ActorRef<Library.Command> library, ActorSystem<?> system, Duration timeout) {
        return new PassageSource() {
            @Override
            public CompletionStage<Optional<Passage>> passage(SourceRef source, String proposer) {
                return AskPattern.<Library.Command, LibraryMessage.Found>ask(
                                library,
                                me -> new Library.FetchPassage(source.uri(), source.passage(), proposer, me),
                                timeout.multipliedBy(Judgement.PATIENCE),
                                system.scheduler())
                        .thenApply(LibraryMessage.Found::passage)
                        .exceptionally(late -> Optional.empty());
            }

            @Override
            public CompletionStage<Optional<Document>> current(String uri) {
                return AskPattern.<Library.Command, Library.Current>ask(
                                library, me -> new Library.CurrentVersion(uri, me), timeout, system.scheduler())
                        .thenCompose(version -> version.content()
                                .map(content ->
                                        document(uri, content, version.at().orElseThrow()))
                                .orElseGet(() -> CompletableFuture.completedStage(Optional.empty())))
                        .exceptionally(late -> Optional.empty());
            }

            private CompletionStage<Optional<Document>> document(String uri, Hash content, Instant fed) {
                return AskPattern.<Library.Command, LibraryMessage.Found>ask(
                                library, me -> new Library.FetchDocument(uri, content, me), timeout, system.scheduler())
                        .thenApply(found -> found.document()
                                .filter(document -> document.content().equals(content))
                                .map(document -> new Document(document.uri(), fed, document.passages())));
            }
        };
    }
}
