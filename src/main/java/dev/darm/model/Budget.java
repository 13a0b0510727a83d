package dev.darm.model;

import dev.darm.settings.Checked;
import java.time.Duration;

/** The most that some work may cost; all from 0 on. */
public record Budget(long tokens, int calls, double joules, Duration time) {

    /** The most that may be asked for. */
    private static final Budget MOST = new Budget(1_000_000_000_000L, 10_000_000, 1e12, Duration.ofDays(7));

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
                keys.whole("tokens", 1, MOST.tokens),
                keys.integer("calls", 1, MOST.calls),
                keys.number("joules", 0, MOST.joules),
                keys.duration("time", Duration.ofMillis(100), MOST.time));
    }

    /** This, with each limit raised alike until it has {@code wanted} calls, as far as that may be asked for. */
    public Budget raisedTo(long wanted) {
        double times = Math.max(1, (double) wanted / calls);
        return new Budget(
                        Math.round(tokens * times),
                        (int) Math.rint(calls * times),
                        joules * times,
                        Duration.ofMillis(Math.round(time.toMillis() * times)))
                .within(MOST);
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
