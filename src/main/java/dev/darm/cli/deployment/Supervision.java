package dev.darm.cli.deployment;

import dev.darm.ledger.chain.UnusableChain;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The state of a node as {@code scripts/supervise}, which keeps it running, writes it.
 *
 * @param supervisor its process id
 * @param file the node's file as it stands on the command lines of the supervisor and the node
 * @param failures how often in a row the node ended by itself
 * @param unready how often in a row it ended before it was ready, also to join the others anew
 * @param why how it ended last; empty when it has not
 * @param again when it is started anew, while it waits for that
 */
public record Supervision(
        long supervisor, String file, Phase phase, int failures, int unready, String why, Optional<Instant> again) {

    private static final int FAILURES = 3;

    /** More, for nodes on a busy machine may take some tries to find each other. */
    private static final int UNREADY = 5;

    public enum Phase {
        /** The node runs. */
        RUNNING,
        /** It ended and is started anew after a pause. */
        WAITING,
        /** It ended for a reason that no start can mend. */
        ENDED,
        /** It was stopped. */
        STOPPED
    }

    /** Reads the state in {@code file}; empty when there is none or when it is not whole, as on a full disk. */
    static Optional<Supervision> read(Path file) {
        try {
            return parse(Files.readString(file));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    static Optional<Supervision> parse(String text) {
        Map<String, String> values = new HashMap<>();
        text.lines().forEach(line -> {
            int equals = line.indexOf('=');
            if (equals > 0) values.put(line.substring(0, equals), line.substring(equals + 1));
        });
        if (!values.containsKey("again")) return Optional.empty();
        String again = values.getOrDefault("again", "");
        return Optional.of(new Supervision(
                Long.parseLong(values.getOrDefault("supervisor", "0")),
                values.getOrDefault("file", ""),
                Phase.valueOf(values.getOrDefault("phase", "").toUpperCase(java.util.Locale.ROOT)),
                Integer.parseInt(values.getOrDefault("failures", "0")),
                Integer.parseInt(values.getOrDefault("unready", "0")),
                values.getOrDefault("why", ""),
                again.isEmpty() ? Optional.empty() : Optional.of(Instant.ofEpochSecond(Long.parseLong(again)))));
    }

    /** Whether the node is started again, and has not ended so often in a row that nobody should wait for it. */
    public boolean isHopeful() {
        return phase == Phase.WAITING && failures < FAILURES && unready < UNREADY;
    }

    /** Describes the state of a node that does not run, such as {@code is down: …; starts again in 20 s, 4th time}. */
    public String words(Instant now) {
        int times = Math.max(failures, unready);
        return switch (phase) {
            case RUNNING -> "runs no longer, and nothing starts it again: start it with ./darm up";
            case STOPPED -> "was stopped; start it with ./darm up";
            case ENDED -> "is down: " + whyWithItsFile() + "; put that right, then start it with ./darm up";
            case WAITING ->
                "is down: %s; starts again in %d s%s"
                        .formatted(
                                whyWithItsFile(),
                                again.map(at -> Math.max(0, at.getEpochSecond() - now.getEpochSecond()))
                                        .orElse(0L),
                                times > 1 ? ", " + ordinal(times) + " time" : "");
        };
    }

    /** Why a node that runs again has ended before it was ready: it may well do so once more. Empty for any other. */
    public Optional<String> lastEnd() {
        return unready == 0 || why.isEmpty()
                ? Optional.empty()
                : Optional.of("its last start ended: " + whyWithItsFile());
    }

    /** A node's chain does not know the file that the node was started with. */
    private String whyWithItsFile() {
        return why.replace(UnusableChain.ANY_FILE, file);
    }

    /** {@code 1st}, {@code 2nd}, {@code 11th}. */
    static String ordinal(int number) {
        boolean teen = number % 100 / 10 == 1;
        return number
                + switch (teen ? 0 : number % 10) {
                    case 1 -> "st";
                    case 2 -> "nd";
                    case 3 -> "rd";
                    default -> "th";
                };
    }
}
