package dev.darm.scenario.run;

import dev.darm.scenario.Plan;
import dev.darm.scenario.Work;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reasons for which an invariant may go unchecked in a run: its plan leaves nothing to look at. Without one a check that never
 * ran is a fault of the scenario, which seems to prove what it does not.
 */
final class Unchecked {

    private static final String NOTHING_AGREED = "nothing is there to be agreed on";

    private final Plan plan;
    private final Map<String, String> stated;
    private final boolean fastPath;
    private final long validators;

    /** @param stated reasons that the scenario gives itself, by invariant */
    Unchecked(Plan plan, Map<String, String> stated, boolean fastPath, long validators) {
        this.plan = plan;
        this.stated = stated;
        this.fastPath = fastPath;
        this.validators = validators;
    }

    /**
     * Looks for a reason.
     *
     * @param well how many nodes run at the end, and are left alone by faults that last
     * @param lately how many of them have run for a minute
     */
    Optional<String> reason(String invariant, int nodes, int well, int lately) {
        String said = stated.get(invariant);
        if (said != null) return Optional.of(said);
        return Optional.ofNullable(
                switch (invariant) {
                    case "agreement", "blocks-stay" -> without(Unchecked::mayNeedAgreement, NOTHING_AGREED);
                    case Ballots.ONE_VOTE, Ballots.LOCKS_HOLD -> {
                        if (validators < 2) yield "one validator decides alone";
                        if (fastPath && invariant.equals(Ballots.LOCKS_HOLD)) yield "the chain has a fast path";
                        yield without(Unchecked::mayNeedAgreement, NOTHING_AGREED);
                    }
                    case "answers-have-sources" -> without(Work.Ask.class::isInstance, "nothing is asked");
                    case TeamUser.WITHIN_BUDGET -> without(Work.RunTeam.class::isInstance, "no team is run");
                    case TeamTrainer.WITHIN_QUOTA -> without(Work.TrainTeam.class::isInstance, "no team is trained");
                    case AdapterUser.BOUNDED ->
                        without(work -> is(work, Work.Adapt.Action.TRAIN), "no adapter is trained");
                    case AdapterUser.AGREE ->
                        without(work -> is(work, Work.Adapt.Action.VERIFY), "no adapters are verified");
                    case "progress" ->
                        plan.liveness()
                                .map(healed -> between(healed.at(), Work.Ingest.class::isInstance)
                                        ? null
                                        : "no document is fed in once the core is healed")
                                .orElse("the scenario has no phase in which progress is demanded");
                    case "durability" ->
                        well < nodes
                                ? "not all nodes are well at the end"
                                : without(Work.Ingest.class::isInstance, "no document is fed in");
                    case "convergence" -> well < 2 ? "fewer than two nodes are well at the end" : null;
                    case "rules" -> lately == 0 ? "no node has run well for a minute" : null;
                    case "branches" ->
                        lately == 0
                                ? "no node has run well for a minute"
                                : without(Unchecked::writes, "nothing is written in a branch");
                    case "comes-back" -> "no node was due to be back before the end";
                    default -> well == 0 ? "no node runs at the end" : null;
                });
    }

    private static boolean is(Work work, Work.Adapt.Action action) {
        return work instanceof Work.Adapt adapt && adapt.action() == action;
    }

    private static boolean writes(Work work) {
        return work instanceof Work.Write || work instanceof Work.Stream;
    }

    private @Nullable String without(Predicate<Work> kind, String none) {
        return between(Duration.ZERO, kind) ? null : none;
    }

    /** Whether there is such work from a moment on, but for the last minute. */
    private boolean between(Duration from, Predicate<Work> kind) {
        Duration until = plan.duration().minusMinutes(1);
        return plan.work().stream()
                .anyMatch(item ->
                        item.at().compareTo(from) >= 0 && item.at().compareTo(until) < 0 && kind.test(item.work()));
    }

    private static boolean mayNeedAgreement(Work work) {
        return !(work instanceof Work.Ask || work instanceof Work.Serve);
    }
}
