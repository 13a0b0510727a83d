package dev.darm.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options by which a command asks memory for a time of the past. */
final class PastOptions {

    @Option(
            names = "--as-of",
            paramLabel = "DAY",
            description =
                    "What was so on that day (2026-11-01): by the dates of notes and messages, and for what has none by when it was learned.")
    Optional<String> asOf = Optional.empty();

    @Option(
            names = "--known-at",
            paramLabel = "DAY",
            description =
                    "What long-term memory said on that day, or at that time (2026-11-01T08:00:00Z), whatever it has learned since.")
    Optional<String> knownAt = Optional.empty();

    /** Adds them to the body of a request. */
    void into(ObjectNode body) {
        asOf.ifPresent(time -> body.put("as-of", time));
        knownAt.ifPresent(time -> body.put("known-at", time));
    }

    /** The line below no answer for a day of the past, which tells why a note may be missing then. */
    Optional<String> whyNot() {
        return asOf.map(_ -> "A note without a date counts only from the day on which it was learned.");
    }

    /** The line that says for which time the reply is; none for now. */
    Optional<String> words() {
        return asOf.map(time -> "As of " + time + ":").or(() -> knownAt.map(time -> "As known at " + time + ":"));
    }
}
