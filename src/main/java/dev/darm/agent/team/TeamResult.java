package dev.darm.agent.team;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.darm.codec.Hash;
import dev.darm.memory.knowledge.Skepticism;
import dev.darm.model.Budget;
import dev.darm.model.Cost;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The end of a run.
 *
 * @param answer of the last layer that has one; empty when none has, or it is withheld
 * @param withheld the answer where the skepticism gate has not let it through; absent otherwise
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
        @Nullable String withheld,
        TeamVerdict verdict,
        List<String> sources,
        @JsonIgnore RecalledClaims evidence,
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

    /** Whether the answer is given with a doubt, which its verdict names. */
    @JsonProperty
    public boolean doubtful() {
        return verdict.stance() == Skepticism.Stance.FLAG;
    }

    /**
     * The claim of memory that is all of the answer, if there is one: the gate has asserted the answer, and its agents have cited only that claim, which has no rival and every word
     * of it. "Three tickets cost 12 euros" is not the claim that one costs 4.
     */
    public Optional<Hash> claim() {
        List<TeamTool.Excerpt> cited = evidence.at(sources);
        if (verdict.stance() != Skepticism.Stance.COMMIT || sources.size() != 1 || cited.size() != 1)
            return Optional.empty();
        return cited.getFirst()
                .held()
                .filter(held -> held.rivals().isEmpty())
                .filter(held -> AnswerQuality.words(held.text()).containsAll(AnswerQuality.words(answer)))
                .map(TeamTool.Held::id);
    }

    /** The same under the id that an agent has given it. */
    public TeamResult as(String given) {
        return with(cost, seconds, given);
    }

    /** The same with the cost and time of {@code other}, a run that it took besides. */
    public TeamResult paying(TeamResult other) {
        return with(cost.plus(other.cost), seconds + other.seconds, id);
    }

    private TeamResult with(Cost cost, double seconds, @Nullable String id) {
        return new TeamResult(
                answer,
                withheld,
                verdict,
                sources,
                evidence,
                stop,
                why,
                cost,
                seconds,
                layers,
                messages,
                taskLength,
                capacity,
                lost,
                id);
    }

    /** The end of a run that the cache has spared, with a {@code confidence} from 0 to 1. */
    public static TeamResult cached(String task, TeamTool.Excerpt known, double confidence) {
        return new TeamResult(
                known.text(),
                null,
                TeamVerdict.cached(confidence),
                List.of(known.source()),
                RecalledClaims.of(task, List.of(known), List.of(known), known.text()),
                Stop.CACHED,
                "the cache of memory had the answer",
                Cost.NONE,
                0,
                List.of(),
                new Messages(0, 0, 0, 0, null),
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
            @Nullable Contribution synthesis) {

        /** Those of its answers that are {@code answer}, or back it where that is its synthesis. */
        List<Contribution> behind(String answer) {
            boolean joined = synthesis != null && synthesis.answer().equals(answer);
            List<String> side = AnswerQuality.side(answer);
            return answers.stream()
                    .filter(one -> joined
                            ? one.backs(answer)
                            : !one.answer().isEmpty()
                                    && AnswerQuality.side(one.answer()).equals(side))
                    .toList();
        }
    }

    /**
     * The messages between agents, as DARM-ANN 3.0 §9.3 counts them and as they were sent: agents here speak to their run, not each to each.
     *
     * @param within layers, Σ A(A − 1)
     * @param between them, Σ A_k · A_l over each layer k that a layer l reads
     * @param paper Σ A² and those between
     * @param sent an order and a report for each agent
     * @param widest the agents that a layer may have before their messages take longer than a model does, by the times of this run; absent where these are too short to tell
     */
    public record Messages(
            long within,
            long between,
            long paper,
            long sent,
            @Nullable Long widest) {

        /** @param widths the agents of each of the first {@code layers}, which were begun */
        static Messages of(List<TeamLayer> layers, List<Integer> widths, long sent, @Nullable Long widest) {
            long within = 0;
            long between = 0;
            long all = 0;
            for (int at = 0; at < widths.size(); at++) {
                long width = widths.get(at);
                within += width * (width - 1);
                for (int before = 0; before < at; before++)
                    if (layers.get(at).reads().contains(layers.get(before).name()))
                        between += widths.get(before) * width;
                all += width;
            }
            return new Messages(within, between, within + all + between, sent, widest);
        }
    }
}
