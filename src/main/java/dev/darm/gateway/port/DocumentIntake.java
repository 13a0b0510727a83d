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
import dev.darm.memory.library.LibraryMessage.Predecessor;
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
                    feed.format().map(Format::forReader));
        } catch (IOException e) {
            throw new UncheckedIOException("bytes in memory can be read", e);
        } catch (IllegalArgumentException e) {
            return CompletableFuture.completedFuture(Receipt.skipped(feed.uri(), String.valueOf(e.getMessage())));
        }
        return switch (reading) {
            case DocumentReader.Unreadable(String reason) ->
                CompletableFuture.completedFuture(Receipt.skipped(feed.uri(), reason));
            case DocumentReader.Readable readable -> take(feed, readable);
        };
    }

    private CompletionStage<Receipt> take(Feed feed, DocumentReader.Readable reading) {
        Optional<FedVersion> same = feed.last().filter(last -> !feed.overwrite() && last.is(reading.parts()));
        if (same.isEmpty()) return keep(feed, reading, false);
        return editedSince(feed.uri(), same.get().parts(), 0)
                .thenCompose(edit -> edit.isPresent()
                        ? CompletableFuture.completedFuture(Receipt.outdated(feed.uri(), edit.get()))
                        : keep(feed, reading, true));
    }

    /** When somebody else replaced a part of a document that was {@code fed}, from that with {@code index} on, or added one. A withdrawal is no such edit. */
    private CompletionStage<Optional<Instant>> editedSince(String uri, List<PartVersion> fed, int index) {
        String part = Document.part(uri, index + 1);
        PartVersion last = fed.get(Math.min(index, fed.size() - 1));
        return current(part).thenCompose(current -> {
            Optional<Instant> edit = current.content()
                    .filter(content ->
                            !last.is(content) && !content.equals(nothing(part).content()))
                    .flatMap(content -> current.at())
                    .filter(last.at()::isBefore);
            return edit.isPresent() || index == fed.size()
                    ? CompletableFuture.completedFuture(edit)
                    : editedSince(uri, fed, index + 1);
        });
    }

    private CompletionStage<Library.Current> current(String uri) {
        return AskPattern.<Library.Command, Library.Current>ask(
                library, ref -> new Library.CurrentVersion(uri, ref), settings.lookTimeout(), system.scheduler());
    }

    private CompletionStage<LibraryMessage.FeedReply> hand(Document part, Optional<Predecessor> last) {
        return AskPattern.<Library.Command, LibraryMessage.FeedReply>ask(
                library, ref -> new Library.Feed(part, last, ref), settings.ingestTimeout(), system.scheduler());
    }

    private Document nothing(String uri) {
        return new Document(uri, world.now(), List.of());
    }

    /** @param asItWas whether it is the version that its feeder fed last */
    private CompletionStage<Receipt> keep(Feed feed, DocumentReader.Readable reading, boolean asItWas) {
        long fed = world.nanoTime();
        String uri = feed.uri();
        List<Document> parts = reading.parts();
        CompletionStage<List<LibraryMessage.FeedReply>> replies = CompletableFuture.completedFuture(List.of());
        for (Document part : parts)
            replies = replies.thenCompose(before -> hand(
                            part, feed.last().flatMap(last -> last.before(before.size(), part, asItWas)))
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
                changed ? Oddities.of(reading, world.now()).orElse(null) : null,
                new FedVersion(replies.stream()
                                .map(reply -> PartVersion.of(reply.content(), reply.at()))
                                .toList())
                        .toString());
    }
}
