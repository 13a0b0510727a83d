package dev.darm.agent.team;

import dev.darm.model.Budget;
import dev.darm.model.Cost;
import java.util.List;

/**
 * The end of a run.
 *
 * @param answer of the last layer that has one; empty when none has
 * @param sources that its agents cited
 * @param why it stopped, for people
 * @param seconds from its beginning to its end
 * @param layers that were begun, in their order
 * @param capacity the characters of a task that one agent can read; a layer that splits needs the task's length over that many agents
 * @param lost the agents that no server answered
 */
public record TeamResult(
        String answer,
        List<String> sources,
        Stop stop,
        String why,
        Cost cost,
        double seconds,
        List<Stage> layers,
        Messages messages,
        int taskLength,
        int capacity,
        int lost) {

    /** The reasons for which a run ends. */
    public enum Stop {
        /** All layers have worked. */
        DONE,
        TOKENS,
        CALLS,
        JOULES,
        TIME,
        /** No agent of a layer got a reply from any model. */
        NO_MODEL,
        /** The task, a prompt or each reply of a layer was longer than it may be. */
        TOO_LONG,
        /** Somebody had it end. */
        CANCELLED;

        static Stop of(Budget.Limit limit) {
            return valueOf(limit.name());
        }
    }

    /**
     * A layer as it has worked.
     *
     * @param agents that began
     * @param answers of those that came to one
     */
    public record Stage(String name, int agents, List<Contribution> answers) {}

    /**
     * The messages between agents, as DARM-ANN 3.0 §9.3 counts them and as they were sent: agents here speak to their run, not each to each.
     *
     * @param within layers, Σ A(A − 1)
     * @param between them, Σ A_l · A_(l+1)
     * @param paper Σ A² + Σ A_l · A_(l+1)
     * @param sent an order and a report for each agent
     */
    public record Messages(long within, long between, long paper, long sent) {

        /** @param widths the agents of each layer */
        static Messages of(List<Integer> widths, long sent) {
            long within = 0;
            long between = 0;
            long all = 0;
            long before = 0;
            for (long width : widths) {
                within += width * (width - 1);
                between += before * width;
                all += width;
                before = width;
            }
            return new Messages(within, between, within + all + between, sent);
        }
    }
}
