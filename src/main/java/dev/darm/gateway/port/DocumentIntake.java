package dev.darm.gateway.port;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import dev.darm.gateway.port.FedVersion.PartVersion;
import dev.darm.gateway.port.GatewayPort.Feed;
import dev.darm.gateway.port.GatewayPort.Format;
import dev.darm.gateway.port.GatewayPort.Outcome;
import dev.darm.gateway.port.GatewayPort.Receipt;
import dev.darm.memory.claim.Document;
import dev.darm.memory.encoding.DocumentReader;
import dev.darm.memory.library.Library;
import dev.darm.memory.library.LibraryMessage;
import dev.darm.metrics.Meter;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Reads a text that is fed and hands its parts to the library, unless it is a stale copy. */
final class DocumentIntake {

    private final ActorRef<Library.Command> library;
    private final ActorSystem<?> system;
    private final GatewaySettings settings;
    private final DocumentReader.Limits limits;
    private final NodeParts parts;
    private final World world;

    DocumentIntake(
            ActorRef<Library.Command> library,
            ActorSystem<?> system,
            GatewaySettings settings,
            DocumentReader.Limits limits,
            NodeParts parts) {
        this.library = library;
        this.system = system;
        this.settings = settings;
        this.limits = limits;
        this.parts = parts;
        this.world = WorldExtension.of(system);
    }

    CompletionStage<Receipt> take(Feed feed) {
        Instant time = feed.time().map(Instant::parse).orElseGet(world::now);
        byte[] bytes = feed.text().getBytes(StandardCharsets.UTF_8);
        DocumentReader.Reading reading;
        try {
            reading = DocumentReader.read(
                    feed.uri(),
                    new ByteArrayInputStream(bytes),
                    time,
                    limits,
                    feed.format().map(DocumentIntake::format));
        } catch (IOException e) {
            throw new UncheckedIOException("bytes in memory can be read", e);
        } catch (IllegalArgumentException e) {
            return CompletableFuture.completedFuture(Receipt.skipped(feed.uri(), String.valueOf(e.getMessage())));
        }
        return switch (reading) {
            case DocumentReader.Unreadable(String reason) ->
                CompletableFuture.completedFuture(Receipt.skipped(feed.uri(), reason));
            case DocumentReader.Readable readable ->
                editedSince(feed, readable.parts())
                        .thenCompose(edit -> edit.isPresent()
                                ? CompletableFuture.completedFuture(Receipt.outdated(feed.uri(), edit.get()))
                                : keep(feed, readable));
        };
    }

    private static DocumentReader.Format format(Format format) {
        return switch (format) {
            case MARKDOWN -> DocumentReader.Format.MARKDOWN;
            case TEXT -> DocumentReader.Format.TEXT;
            case JSONL -> DocumentReader.Format.JSON_LINES;
        };
    }

    /** When somebody else fed another version, where {@code feed} is still the one that was fed before that. A withdrawal is no such edit. */
    private CompletionStage<Optional<Instant>> editedSince(Feed feed, List<Document> read) {
        CompletionStage<Optional<Instant>> edit = CompletableFuture.completedFuture(Optional.empty());
        Optional<FedVersion> last = feed.last().filter(version -> !feed.overwrite() && version.is(read));
        if (last.isEmpty()) return edit;
        for (int i = 0; i < read.size(); i++) {
            String uri = read.get(i).uri();
            PartVersion fed = last.get().parts().get(i);
            edit = edit.thenCompose(found -> found.isPresent()
                    ? CompletableFuture.completedFuture(found)
                    : current(uri).thenApply(current -> current.content()
                            .filter(content -> !fed.is(content)
                                    && !content.equals(nothing(uri).content()))
                            .flatMap(content -> current.at())
                            .filter(fed.at()::isBefore)));
        }
        return edit;
    }

    private CompletionStage<Library.Current> current(String uri) {
        return AskPattern.<Library.Command, Library.Current>ask(
                library, ref -> new Library.CurrentVersion(uri, ref), settings.lookTimeout(), system.scheduler());
    }

    private CompletionStage<LibraryMessage.FeedReply> hand(Document part, Optional<Instant> after) {
        return AskPattern.<Library.Command, LibraryMessage.FeedReply>ask(
                library, ref -> new Library.Feed(part, after, ref), settings.ingestTimeout(), system.scheduler());
    }

    private Document nothing(String uri) {
        return new Document(uri, world.now(), List.of());
    }

    private CompletionStage<Receipt> keep(Feed feed, DocumentReader.Readable reading) {
        long fed = world.nanoTime();
        String uri = feed.uri();
        List<Document> parts = reading.parts();
        CompletionStage<List<LibraryMessage.FeedReply>> replies = CompletableFuture.completedFuture(List.of());
        for (Document part : parts)
            replies = replies.thenCompose(
                    before -> hand(part, feed.last().flatMap(last -> last.replacedBy(before.size(), part)))
                            .thenApply(reply -> {
                                List<LibraryMessage.FeedReply> all = new ArrayList<>(before);
                                all.add(reply);
                                return all;
                            }));
        return replies.thenCompose(all ->
                        emptyPart(uri, parts.size() + 1).thenApply(emptied -> receipt(uri, all, reading, emptied)))
                .thenApply(receipt -> {
                    world.meters().time(Meter.INGEST_TIME, world.nanoTime() - fed);
                    return receipt;
                });
    }

    /** A document that became shorter leaves parts behind which say nothing any longer; whether there was one. */
    private CompletionStage<Boolean> emptyPart(String uri, int number) {
        String part = Document.part(uri, number);
        return current(part).thenCompose(current -> {
            Document nothing = nothing(part);
            if (current.content().isEmpty()) return CompletableFuture.completedFuture(false);
            // an earlier try may have ended behind this one
            if (current.content().get().equals(nothing.content())) return emptyPart(uri, number + 1);
            return hand(nothing, Optional.empty())
                    .thenCompose(reply -> reply.outcome() == LibraryMessage.Outcome.FAILED
                            ? CompletableFuture.failedFuture(new IllegalStateException(reply.reason()))
                            : emptyPart(uri, number + 1))
                    .thenApply(next -> true);
        });
    }

    private Receipt receipt(
            String uri, List<LibraryMessage.FeedReply> replies, DocumentReader.Readable reading, boolean partsEmptied) {
        boolean changed = partsEmptied;
        for (LibraryMessage.FeedReply reply : replies) {
            switch (reply.outcome()) {
                case FAILED -> {
                    return Receipt.failed(uri, reply.reason());
                }
                case ACCEPTED -> changed = true;
                case UNCHANGED -> {}
            }
        }
        // the others may have a newer version, which this one would have to replace
        Optional<String> away = parts.standstill();
        if (away.isPresent() && replies.stream().anyMatch(reply -> reply.outcome() == LibraryMessage.Outcome.UNCHANGED))
            return Receipt.failed(uri, away.get());
        return new Receipt(
                uri,
                changed ? Outcome.ACCEPTED : Outcome.UNCHANGED,
                reading.leftOut().orElse(null),
                reading.parts().stream()
                        .mapToInt(part -> part.passages().size())
                        .sum(),
                changed ? Oddities.of(reading.parts(), world.now()).orElse(null) : null,
                new FedVersion(replies.stream()
                                .map(reply -> PartVersion.of(reply.content(), reply.at()))
                                .toList())
                        .toString());
    }
}
