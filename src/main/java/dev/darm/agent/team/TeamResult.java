package dev.darm.agent.team;

import dev.darm.model.Budget;
import dev.darm.model.Cost;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The end of a run.
 *
 * @param answer of the last layer that has one; empty when none has
 * @param doubtful whether no more than half of the agents that voted on it gave that answer
 * @param sources that its agents cited
 * @param why it stopped, for people
 * @param seconds from its beginning to its end
 * @param layers that were begun, in their order
 * @param capacity the characters of a task that one agent can read; a layer that splits needs the task's length over that many agents
 * @param lost the agents that no server answered
 * @param id by which it is explained and judged; absent where no agent keeps it
 */
public record TeamResult(
        String answer,
        boolean doubtful,
        List<String> sources,
        Stop stop,
        String why,
        Cost cost,
        double seconds,
        List<Stage> layers,
        Messages messages,
        int taskLength,
        int capacity,
        int lost,
        @Nullable String id) {

    /** The same under the id that an agent has given it. */
    public TeamResult as(String given) {
        return new TeamResult(
                answer,
                doubtful,
                sources,
                stop,
                why,
                cost,
                seconds,
                layers,
                messages,
                taskLength,
                capacity,
                lost,
                given);
    }

    /** The end of a run that the cache has spared. */
    public static TeamResult cached(String task, TeamTool.Excerpt known) {
        return new TeamResult(
                known.text(),
                false,
                List.of(known.source()),
                Stop.CACHED,
                "the cache of memory had the answer",
                Cost.NONE,
                0,
                List.of(),
                Messages.of(List.of(), 0, null),
                task.length(),
                0,
                0,
                null);
    }

    /** The reasons for which a run ends. */
    public enum Stop {
        /** All layers have worked. */
        DONE,
        /** The cache of memory had the answer, and no layer was begun. */
        CACHED,
        TOKENS,
        CALLS,
        JOULES,
        TIME,
        /** No agent of a layer got a reply from any model. */
        NO_MODEL,
        /** The task, a prompt or each reply of a layer was longer than it may be. */
        TOO_LONG,
        /** The node's share of the fabric's quota has no room for its agents now. */
        NO_ROOM,
        /** Somebody had it end. */
        CANCELLED,
        /** Its node stopped answering, and this is what it had said last; calls that began later are not in the cost. */
        NODE_LOST;

        static Stop of(Budget.Limit limit) {
            return valueOf(limit.name());
        }

        /** Whether the run met a limit of its budget. */
        public boolean isOfBudget() {
            return this == TOKENS || this == CALLS || this == JOULES || this == TIME;
        }
    }

    /**
     * A layer as it has worked.
     *
     * @param agents that began
     * @param answers of those that came to one
     * @param synthesis of these, where one was written
     */
    public record Stage(
            String name,
            int agents,
            List<Contribution> answers,
            @Nullable Contribution synthesis) {}

    /**
     * The messages between agents, as DARM-ANN 3.0 §9.3 counts them and as they were sent: agents here speak to their run, not each to each.
     *
     * @param within layers, Σ A(A − 1)
     * @param between them, Σ A_l · A_(l+1)
     * @param paper Σ A² + Σ A_l · A_(l+1)
     * @param sent an order and a report for each agent
     * @param widest the agents that a layer may have before their messages take longer than a model does, by the times of this run; absent where these are too short to tell
     */
    public record Messages(
            long within,
            long between,
            long paper,
            long sent,
            @Nullable Long widest) {

        /** @param widths the agents of each layer */
        static Messages of(List<Integer> widths, long sent, @Nullable Long widest) {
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
            return new Messages(within, between, within + all + between, sent, widest);
        }
    }
}
