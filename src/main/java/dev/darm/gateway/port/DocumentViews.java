package dev.darm.gateway.port;

import akka.actor.Cancellable;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.japi.function.Function;
import dev.darm.codec.Hash;
import dev.darm.gateway.port.GatewayPort.DocumentView;
import dev.darm.gateway.port.GatewayPort.DocumentsView;
import dev.darm.gateway.port.GatewayPort.PassageView;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.SourceScope;
import dev.darm.memory.library.Library;
import dev.darm.memory.library.LibraryMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The documents that were fed, for who wants to read on. */
final class DocumentViews {

    /** Every answer asks whether its document was edited, and must not wait for a library that writes to a slow disk. */
    private static final Duration GLANCE = Duration.ofMillis(50);

    /** How long a document is waited for that a reply can do without. */
    private static final Duration MOMENT = Duration.ofMillis(100);

    private final ActorRef<Library.Command> library;
    private final ActorSystem<?> system;
    private final Duration timeout;

    private final CitedDocuments cited;

    DocumentViews(ActorRef<Library.Command> library, ActorSystem<?> system, Duration timeout) {
        this(library, system, timeout, new CitedDocuments(0));
    }

    DocumentViews(ActorRef<Library.Command> library, ActorSystem<?> system, Duration timeout, CitedDocuments cited) {
        this.cited = cited;
        this.library = library;
        this.system = system;
        this.timeout = timeout;
    }

    private <R> CompletionStage<R> look(Function<ActorRef<R>, Library.Command> request) {
        return AskPattern.ask(library, request, timeout, system.scheduler());
    }

    CompletionStage<DocumentsView> list(String below, int limit) {
        return this.<Library.Documents>look(ref -> new Library.ListDocuments(new SourceScope(below), ref))
                .thenApply(found -> {
                    List<String> uris = found.documents().keySet().stream()
                            .filter(uri -> Document.whole(uri).equals(uri))
                            // a word is no document, and there may be many more of them
                            .filter(uri -> !below.isEmpty() || !uri.startsWith(AgentSource.SCHEME))
                            .toList();
                    return new DocumentsView(uris.subList(0, Math.min(limit, uris.size())), uris.size());
                });
    }

    /** @param legible gives what may be shown of a document */
    CompletionStage<Optional<DocumentView>> read(
            String uri, java.util.function.Function<Document, CompletionStage<Document>> legible) {
        return current(uri)
                .thenCompose(found -> found.map(legible)
                        .map(shown -> shown.thenApply(document -> Optional.of(view(document))))
                        .orElseGet(() -> CompletableFuture.completedStage(Optional.empty())));
    }

    CompletionStage<Optional<Document>> current(String uri) {
        return this.<Library.Current>look(ref -> new Library.CurrentVersion(uri, ref))
                .thenCompose(current -> current.content().isEmpty()
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : fetch(uri, current.content().get()));
    }

    /** The same where it comes at once. */
    CompletionStage<Optional<Document>> ifSoon(String uri) {
        return glance(uri).thenCompose(current -> {
            if (current.content().isEmpty()) return CompletableFuture.completedStage(Optional.empty());
            CompletableFuture<Optional<Document>> soon = new CompletableFuture<>();
            fetch(uri, current.content().get()).thenAccept(soon::complete);
            if (soon.isDone()) return soon;
            Cancellable timer = system.scheduler()
                    .scheduleOnce(MOMENT, () -> soon.complete(Optional.empty()), system.executionContext());
            return soon.whenComplete((_, _) -> timer.cancel());
        });
    }

    private CompletionStage<Library.Current> glance(String uri) {
        return AskPattern.ask(library, ref -> new Library.CurrentVersion(uri, ref), GLANCE, system.scheduler());
    }

    /** The document, where this node knows of an earlier version, or the newest came after something of it was {@code learned}. */
    CompletionStage<Optional<Document>> ifEdited(String uri, Optional<Instant> learned) {
        return glance(uri)
                .thenCompose(current -> current.content()
                        .filter(any -> current.replaces()
                                || learned.isPresent()
                                        && current.at().orElseThrow().isAfter(learned.get()))
                        .map(content -> fetch(uri, content))
                        .orElseGet(() -> CompletableFuture.completedStage(Optional.empty())));
    }

    private CompletionStage<Optional<Document>> fetch(String uri, Hash content) {
        Optional<Document> atHand = cited.find(content);
        if (atHand.isPresent()) return CompletableFuture.completedStage(atHand);
        return this.<LibraryMessage.Found>look(ref -> new Library.FetchDocument(uri, content, ref))
                .thenApply(found -> {
                    found.document().ifPresent(document -> cited.keep(content, document));
                    return found.document();
                });
    }

    private static DocumentView view(Document document) {
        return new DocumentView(
                document.uri(),
                document.time().toString(),
                document.passages().stream()
                        .map(passage -> new PassageView(
                                passage.firstLine(),
                                passage.heading().isEmpty() ? null : passage.heading(),
                                passage.text(),
                                passage.hash().hex()))
                        .toList());
    }
}
