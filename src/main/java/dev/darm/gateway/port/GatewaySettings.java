package dev.darm.gateway.port;

import com.typesafe.config.Config;
import dev.darm.settings.Checked;
import java.time.Duration;

/**
 * {@code darm.gateway}: the limits of the HTTP interface. Sizes are bytes.
 *
 * @param tokenFile the token's file, relative to the data folder
 * @param openToRead whether one may ask and look without a token
 * @param maxQuestionSize a longer question is refused
 * @param maxDocumentSize a larger document, or a longer line of a stream, is skipped and named
 * @param maxBodySize a larger JSON body is refused
 * @param documentsInFlight documents of one request that are on their way to durability at once
 * @param askTimeout for an answer
 * @param ingestTimeout for the acknowledgement of one document
 * @param lookTimeout for a look at memory, chain or status
 * @param scrapeTimeout for what one part of the node adds to {@code /metrics}
 * @param maxMemoryEntries in one look at memory
 * @param rememberedAnswers answers whose ids take feedback
 * @param rememberedAMinute things that one agent may tell a minute
 * @param eventsBuffer events that a slow reader may lag
 */
public record GatewaySettings(
        String tokenFile,
        boolean openToRead,
        int maxQuestionSize,
        int maxDocumentSize,
        int maxBodySize,
        int documentsInFlight,
        Duration askTimeout,
        Duration ingestTimeout,
        Duration lookTimeout,
        Duration scrapeTimeout,
        int maxMemoryEntries,
        int rememberedAnswers,
        int rememberedAMinute,
        int eventsBuffer) {

    /** Reads the keys below {@code darm}. */
    public static GatewaySettings of(Config darm) {
        Checked gateway = Checked.section(darm, "gateway");
        return new GatewaySettings(
                gateway.config().getString("token-file"),
                gateway.flag("open-to-read"),
                gateway.size("max-question-size", 256, 1 << 20),
                gateway.size("max-document-size", 1 << 10, 64 << 20),
                gateway.size("max-body-size", 1 << 10, 256 << 20),
                gateway.integer("documents-in-flight", 1, 64),
                gateway.duration("ask-timeout", Duration.ofMillis(100), Duration.ofMinutes(10)),
                gateway.duration("ingest-timeout", Duration.ofSeconds(1), Duration.ofMinutes(10)),
                gateway.duration("look-timeout", Duration.ofMillis(100), Duration.ofMinutes(1)),
                gateway.duration("scrape-timeout", Duration.ofMillis(100), Duration.ofMinutes(1)),
                gateway.integer("max-memory-entries", 1, 10_000),
                gateway.integer("remembered-answers", 16, 1_000_000),
                gateway.integer("remembered-a-minute", 1, 1_000_000),
                gateway.integer("events-buffer", 16, 65_536));
    }

    /** The longest time that a request may take. */
    public Duration longest() {
        Duration longest = askTimeout.compareTo(ingestTimeout) > 0 ? askTimeout : ingestTimeout;
        return longest.compareTo(lookTimeout) > 0 ? longest : lookTimeout;
    }
}
