package dev.darm.agent.team;

import dev.darm.codec.Hash;
import dev.darm.memory.knowledge.Skepticism;
import dev.darm.memory.knowledge.Skepticism.Stance;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The word of the skepticism gate on the answer of a team (DARM-ANN 6.0 §9.4). The answer is believed as far as the agents of its layer do not speak against it, and more
 * for each document behind it. Where earlier layers had sources and it has none, it loses half, like any claim without an origin; where nobody had one, as with a
 * riddle, the task is its origin. It is doubtful where the claims that it cites do not bear it out.
 *
 * @param doubt why it is not asserted, for people; empty where it is, or where there is no answer
 */
public record TeamVerdict(Stance stance, Skepticism.Belief belief, String doubt) {

    static final TeamVerdict NO_ANSWER = new TeamVerdict(Stance.ABSTAIN, new Skepticism.Belief(0, 1), "");

    /** That on an answer of the cache, which has passed the gate before. */
    static TeamVerdict cached(double confidence) {
        return new TeamVerdict(Stance.COMMIT, new Skepticism.Belief(confidence, 1 - confidence), "");
    }

    /**
     * @param conclusion of one of the layers that were {@code begun}, with an answer
     * @param ofPieces whether its agents have read different pieces of the task, and so need not agree
     */
    static TeamVerdict on(
            Contribution conclusion,
            List<TeamResult.Stage> begun,
            boolean ofPieces,
            RecalledClaims evidence,
            Skepticism.Gate gate) {
        List<TeamResult.Stage> before = begun.stream()
                .takeWhile(stage -> !stage.name().equals(conclusion.by()))
                .toList();
        TeamResult.Stage own = begun.get(before.size());
        double against = ofPieces ? 0 : against(conclusion, own);
        int behind = own.behind(conclusion.answer()).size();
        double silent = ofPieces ? 0 : 1 - (double) behind / own.agents();
        boolean ungrounded = conclusion.sources().isEmpty()
                && before.stream()
                        .flatMap(TeamVerdict::voices)
                        .anyMatch(
                                one -> !one.answer().isEmpty() && !one.sources().isEmpty());
        Optional<String> flaw = flaw(conclusion, evidence);
        Skepticism.Belief read =
                Skepticism.believe(1 - against, against, ungrounded ? 0 : Math.max(1, documents(conclusion)));
        // these make an answer doubtful, but do not silence it
        double unease = Math.min(gate.flagUncertainty(), flaw.isPresent() ? 1 : silent);
        Skepticism.Belief belief = new Skepticism.Belief(read.confidence(), Math.max(read.uncertainty(), unease));
        Stance stance = gate.stance(belief);
        if (stance == Stance.COMMIT) return new TeamVerdict(stance, belief, "");
        if (flaw.isPresent() && stance == Stance.FLAG) return new TeamVerdict(stance, belief, flaw.get());
        if (ungrounded) return new TeamVerdict(stance, belief, "earlier layers had sources, and it rests on none");
        return new TeamVerdict(
                stance, belief, "only %d of the %d agents of its layer said so".formatted(behind, own.agents()));
    }

    /** In words, where the claims of memory that it cites do not bear {@code conclusion} out. */
    private static Optional<String> flaw(Contribution conclusion, RecalledClaims evidence) {
        List<TeamTool.Held> claims = evidence.claimsAt(conclusion.sources());
        if (claims.isEmpty()) return Optional.empty();
        if (claims.stream().anyMatch(TeamTool.Held::contested))
            return Optional.of("a claim that it rests on is contested");
        List<Hash> ids = claims.stream().map(TeamTool.Held::id).toList();
        if (claims.stream().anyMatch(one -> !ids.containsAll(one.rivals())))
            return Optional.of("a claim that it rests on is outdated");
        if (claims.stream().allMatch(one -> AnswerQuality.contradict(conclusion.answer(), one.text())))
            return Optional.of("it denies what its source says, or says what that denies");
        return evidence.lacking(conclusion.answer())
                .map(word -> "it has a " + (AnswerQuality.isNumber(word) ? "number" : "name")
                        + " that neither its sources nor a tool gave");
    }

    private static Stream<Contribution> voices(TeamResult.Stage stage) {
        return Stream.concat(stage.answers().stream(), Stream.ofNullable(stage.synthesis()));
    }

    /** The share, by weight, of the answers that say something else; a synthesis weighs as much as all that it has read. */
    private static double against(Contribution conclusion, TeamResult.Stage own) {
        double all = 0;
        double others = 0;
        for (Contribution one : own.answers()) {
            if (one.answer().isEmpty()) continue;
            all += one.weight();
            if (!one.backs(conclusion.answer())) others += one.weight();
        }
        return all == 0 ? 0 : others / all / (own.synthesis() == null ? 1 : 2);
    }

    private static int documents(Contribution conclusion) {
        return (int) conclusion.sources().stream()
                .map(source -> source.replaceFirst(":\\d+$", ""))
                .distinct()
                .count();
    }

    /** The same where the answer is to be given in any case. */
    TeamVerdict spoken() {
        return stance == Stance.ABSTAIN ? new TeamVerdict(Stance.FLAG, belief, doubt) : this;
    }
}
