package dev.darm.gateway.port;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;

/**
 * Slows down an agent that floods memory: it may tell so much a minute, at once or little by little, and waits for the rest. Other agents do
 * not notice.
 */
public final class AgentPace {

    /** Agents that are remembered; those that have been silent for longest give way. */
    private static final int MOST_AGENTS = 1_000;

    /** As many as a short paragraph has, from which memory takes a few statements. */
    private static final int CHARS = 400;

    private static final double NANOS_A_MINUTE = TimeUnit.MINUTES.toNanos(1);

    private record Budget(double left, long at) {}

    private final int usual;
    private final Map<String, Budget> budgets = new LinkedHashMap<>(16, 0.75f, true);

    /** @param perMinute 1 and above */
    public AgentPace(int perMinute) {
        this.usual = perMinute;
    }

    /**
     * Counts something that {@code agent} tells at {@code nanos}; throws {@link Refusal} when it has told too much lately.
     *
     * @param chars of its text: each {@value #CHARS} begun count as one thing
     */
    public void tells(String agent, int chars, long nanos) {
        tells(agent, List.of(chars), OptionalInt.empty(), nanos);
    }

    /**
     * The same for several texts, all or none.
     *
     * @param own the things a minute that this agent may tell, where that is not as for all
     */
    synchronized void tells(String agent, List<Integer> chars, OptionalInt own, long nanos) {
        int perMinute = own.orElse(usual);
        int all =
                chars.stream().mapToInt(one -> 1 + Math.max(0, one - 1) / CHARS).sum();
        if (chars.size() > 1 && all > perMinute)
            throw Refusal.tooLarge(
                    "these count as %d things, and %s may tell %d a minute".formatted(all, agent, perMinute),
                    "fewer at once");
        // one long text may need more than the budget of a minute
        double things = Math.min(perMinute, all);
        // of two tokens of one agent the faster does not fill the budget of the slower
        String key = agent + " " + perMinute;
        Budget before = budgets.getOrDefault(key, new Budget(perMinute, nanos));
        double left = Math.min(perMinute, before.left + (double) (nanos - before.at) * perMinute / NANOS_A_MINUTE);
        if (left < things) {
            long wait = (long) Math.ceil((things - left) * 60 / perMinute);
            throw new Refusal(
                    429,
                    "too-much",
                    "%s may tell %d things a minute, and nothing more was stored".formatted(agent, perMinute),
                    "the next one in %d s; an operator can %s"
                            .formatted(
                                    wait,
                                    own.isPresent()
                                            ? "make a token with a higher --per-minute"
                                            : "raise darm.gateway.remembered-a-minute"));
        }
        budgets.put(key, new Budget(left - things, nanos));
        if (budgets.size() > MOST_AGENTS)
            budgets.remove(budgets.keySet().iterator().next());
    }
}
