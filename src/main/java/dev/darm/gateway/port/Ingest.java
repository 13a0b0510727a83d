package dev.darm.gateway.port;

import akka.stream.javadsl.Source;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.gateway.port.GatewayPort.Feed;
import dev.darm.gateway.port.GatewayPort.Format;
import dev.darm.gateway.port.GatewayPort.Receipt;
import dev.darm.memory.claim.AgentSource;
import dev.darm.world.Stages;
import dev.darm.world.World;
import dev.darm.world.shell.Dispatchers;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Documents in, receipts out, in the order in which they came. A document that cannot be taken is skipped with its
 * reason, and the others go on.
 */
public final class Ingest {

    public static final String BODY = "{\"documents\": [{\"uri\": \"…\", \"text\": \"…\"}]}";

    private static final String DOCUMENT =
            "{\"uri\": \"…\", \"text\": \"…\", \"format\": \"markdown|text|jsonl\", \"time\":"
                    + " \"2026-01-31T12:00:00Z\", \"last\": \"the version of the last receipt\", \"overwrite\": false}";
    private static final int MAX_URI_CHARS = 4096;

    private static final Instant EARLIEST = Instant.parse("0001-01-01T00:00:00Z");
    private static final Instant TOO_LATE = Instant.parse("+10000-01-01T00:00:00Z");

    private final GatewaySettings settings;
    private final Supplier<World> world;

    public Ingest(GatewaySettings settings, Supplier<World> world) {
        this.world = world;
        this.settings = settings;
    }

    /** The receipts of a JSON body; a body that is not of the form {@link #BODY} is refused as a whole. */
    public Source<Receipt, ?> batch(GatewayPort port, byte[] body) {
        ObjectNode object = Json.object(body, BODY);
        Json.onlyFields(object, List.of("documents"), BODY);
        if (!(object.get("documents") instanceof ArrayNode documents))
            throw Refusal.badRequest("missing-field", "'documents' must be a list", BODY);
        List<JsonNode> nodes = new ArrayList<>();
        documents.forEach(nodes::add);
        return Source.from(nodes)
                .mapAsync(settings.documentsInFlight(), node -> {
                    if (!(node instanceof ObjectNode document)) return skipped("", "a document is not a JSON object");
                    return feed(port, document, "");
                })
                .async(Dispatchers.INTAKE);
    }

    /** The receipts of a stream of JSON lines, each as soon as it and all before it are settled. */
    public Source<Receipt, ?> stream(GatewayPort port, Source<ByteString, ?> bytes) {
        return bytes.statefulMap(
                        () -> new Lines(settings.maxDocumentSize()),
                        (lines, chunk) -> akka.japi.Pair.create(lines, lines.on(chunk)),
                        lines -> Optional.of(lines.end()))
                .mapConcat(lines -> lines)
                .filter(line -> !(line instanceof Lines.Whole whole && whole.blank()))
                .mapAsync(settings.documentsInFlight(), line -> switch (line) {
                    case Lines.TooLong(long number, long size) ->
                        skipped("line " + number, "the line has " + size + " bytes; " + documentLimit());
                    case Lines.Whole(long number, byte[] whole) -> line(port, number, whole);
                })
                .async(Dispatchers.INTAKE);
    }

    private CompletionStage<Receipt> line(GatewayPort port, long number, byte[] bytes) {
        try {
            return feed(port, Json.object(bytes, DOCUMENT), "line " + number);
        } catch (Refusal e) {
            return skipped("line " + number, reason(e));
        }
    }

    private CompletionStage<Receipt> feed(GatewayPort port, ObjectNode document, String where) {
        world.get().precedence().giveWay();
        String uri = document.path("uri").asText(where);
        Feed feed;
        try {
            feed = read(document);
        } catch (Refusal e) {
            return skipped(uri, reason(e));
        }
        // what is thrown at once must not end the others either
        return CompletableFuture.completedStage(feed).thenCompose(port::ingest).exceptionally(error -> {
            Throwable cause = Stages.cause(error);
            if (!(cause instanceof Refusal refusal)) return Receipt.failed(uri, inWords(cause));
            return refusal.status() < 500
                    ? Receipt.skipped(uri, reason(refusal))
                    : Receipt.failed(uri, reason(refusal));
        });
    }

    private Feed read(ObjectNode document) {
        Json.onlyFields(document, List.of("uri", "text", "format", "time", "last", "overwrite"), DOCUMENT);
        String uri = Json.text(document, "uri", DOCUMENT);
        if (uri.isBlank() || uri.length() > MAX_URI_CHARS)
            throw Refusal.badRequest("bad-uri", "the URI has " + uri.length() + " characters", "1 to " + MAX_URI_CHARS);
        if (uri.startsWith(AgentSource.SCHEME))
            throw Refusal.badRequest(
                    "bad-uri", "the URI is one of what agents tell", "POST /darm/remember, with the agent's token");
        String text = Json.text(document, "text", DOCUMENT);
        int size = text.getBytes(StandardCharsets.UTF_8).length;
        if (size > settings.maxDocumentSize())
            throw Refusal.tooLarge("the document has " + size + " bytes", documentLimit());
        return new Feed(uri, text, format(document, DOCUMENT), time(document), last(document), overwrite(document));
    }

    private static Optional<FedVersion> last(ObjectNode document) {
        if (!document.has("last")) return Optional.empty();
        Optional<FedVersion> last = FedVersion.parse(Json.text(document, "last", DOCUMENT));
        if (last.isEmpty())
            throw Refusal.badRequest("bad-version", "'last' is no version", "the 'version' of an earlier receipt");
        return last;
    }

    private static boolean overwrite(ObjectNode document) {
        if (document.has("overwrite") && !document.get("overwrite").isBoolean())
            throw Refusal.badRequest("bad-field", "'overwrite' is neither true nor false", "true or false");
        return document.path("overwrite").asBoolean();
    }

    /** The field {@code format} of a text; throws {@link Refusal} for an unknown one. {@code expected} shows the request that it is part of. */
    public static Optional<Format> format(ObjectNode document, String expected) {
        if (!document.has("format")) return Optional.empty();
        String word = Json.text(document, "format", expected);
        for (Format format : Format.values())
            if (format.name().toLowerCase(Locale.ROOT).equals(word)) return Optional.of(format);
        throw Refusal.badRequest(
                "bad-format",
                "there is no format '" + word + "'",
                Arrays.toString(Format.values()).toLowerCase(Locale.ROOT));
    }

    private static Optional<String> time(ObjectNode document) {
        if (!document.has("time")) return Optional.empty();
        String word = Json.text(document, "time", DOCUMENT);
        try {
            Instant time = Instant.parse(word);
            if (!time.isBefore(EARLIEST) && time.isBefore(TOO_LATE)) return Optional.of(time.toString());
        } catch (DateTimeParseException e) {
            // the refusal below says what was expected
        }
        throw Refusal.badRequest(
                "bad-time",
                "the time is '" + word + "'",
                "ISO 8601 in UTC, of the years 1 to 9999: 2026-01-31T12:00:00Z");
    }

    private String documentLimit() {
        return "at most " + settings.maxDocumentSize() + " bytes are taken (darm.gateway.max-document-size)";
    }

    private static String reason(Refusal refusal) {
        return refusal.getMessage() + "; expected " + refusal.expected();
    }

    private static CompletionStage<Receipt> skipped(String uri, String reason) {
        return CompletableFuture.completedFuture(Receipt.skipped(uri, reason));
    }

    private static String inWords(Throwable cause) {
        return Refusal.isOfStopping(cause)
                ? "this node is stopping; feed it again"
                : String.valueOf(cause.getMessage());
    }
}
