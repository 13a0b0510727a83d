package dev.darm.model;

import dev.darm.settings.Checked;
import java.time.Duration;

/** The most that some work may cost; all from 0 on. */
public record Budget(long tokens, int calls, double joules, Duration time) {

    /** The four, by which work says why it stopped. */
    public enum Limit {
        TOKENS,
        CALLS,
        JOULES,
        TIME
    }

    /** Reads the keys {@code tokens}, {@code calls}, {@code joules} and {@code time}. */
    public static Budget of(Checked keys) {
        return new Budget(
                keys.whole("tokens", 1, 1_000_000_000_000L),
                keys.integer("calls", 1, 10_000_000),
                keys.number("joules", 0, 1e12),
                keys.duration("time", Duration.ofMillis(100), Duration.ofDays(7)));
    }

    /** The lesser of each. */
    public Budget within(Budget other) {
        return new Budget(
                Math.min(tokens, other.tokens),
                Math.min(calls, other.calls),
                Math.min(joules, other.joules),
                time.compareTo(other.time) < 0 ? time : other.time);
    }

    public Budget less(Cost spent, Duration passed) {
        return new Budget(
                Math.max(0, tokens - spent.tokens()),
                Math.max(0, calls - spent.calls()),
                Math.max(0, joules - spent.joules()),
                passed.compareTo(time) < 0 ? time.minus(passed) : Duration.ZERO);
    }
}
