package dev.darm.agent;

import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.encoding.WeightsFile;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Portion;
import dev.darm.memory.recall.QueryLikelihood;
import dev.darm.memory.recall.Question;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * A second opinion on the few claims that seem to answer, where the first leaves doubt. Another model reads each without the name of its document and its outer headings; it
 * has learned from sentences that look like the answer and are none. A logistic regression weighs both opinions; {@code bench/train-answers.sh} makes it.
 */
final class SecondReading {

    static final String FILE = "second-reading.json";

    /** The names of the signs of a claim, in their order. All but {@code first} are logits or log odds. */
    static final List<String> NAMES = List.of(
            "score", // by the ranker
            "score-lead", // … beyond the best of the others'
            "reading", // by the reranker
            "reading-lead",
            "again", // by the second reading
            "again-lead",
            "first", // the ranker has put it first
            "answers", // … and finds it so likely
            "near", // how likely the ranker finds that one of them answers
            "context-lead"); // by the translation model, with what stands beside each; 0 without a rival

    /** From here on an answer is not read again. Chosen on manuals. */
    private static final double SETTLED = 0.97;

    /** A second reading below this makes nothing surer than it was. Chosen. */
    private static final double REJECTED = 0.1;

    /** A greater lead by the translation model says no more. Chosen on manuals. */
    private static final double MOST_CONTEXT_LEAD = 2;

    private static final class Shipped {
        static final Ranker.Logistic JUDGE = Ranker.logistic(WeightsFile.beside(Ranker.class, FILE), "answers", NAMES);
    }

    /** @param answers how likely {@code best} answers, 0 to 1 */
    record Verdict(Candidate best, double answers) {}

    private SecondReading() {}

    /** The claims of {@code first} that are worth it; empty where it leaves no doubt, or they were read again. */
    static Optional<Portion.Again> toRead(Ranker.Judgement first) {
        List<Candidate> rivals = rivals(first);
        return rivals.isEmpty() || rivals.stream().anyMatch(one -> one.again().isPresent())
                ? Optional.empty()
                : Optional.of(new Portion.Again(rivals));
    }

    /**
     * The likeliest of those that were read again; empty where the best of {@code first} was not.
     *
     * @param eligible whether one may be a sure answer at all
     */
    static Optional<Verdict> of(Question question, Ranker.Judgement first, Predicate<Candidate> eligible) {
        if (first.nearest().getFirst().again().isEmpty()) return Optional.empty();
        List<Candidate> read =
                rivals(first).stream().filter(one -> one.again().isPresent()).toList();
        return read.stream()
                .filter(eligible)
                .map(one -> new Verdict(one, answers(question, first, read, one)))
                .reduce((one, other) -> other.answers > one.answers ? other : one);
    }

    /** In a small memory a claim has no rivals, and would gain by that alone whatever was read. */
    private static double answers(Question question, Ranker.Judgement first, List<Candidate> read, Candidate one) {
        double answers = Ranker.sigmoid(Shipped.JUDGE.score(signs(question, first, read, one)));
        return one.again().orElseThrow() < REJECTED ? Math.min(first.answers(), answers) : answers;
    }

    /** The nearest that the reranker has read in the document of the best; none where that is sure either way. What agents told has rules of its own. */
    private static List<Candidate> rivals(Ranker.Judgement first) {
        if (first.answers() <= Ranker.DOUBTFUL
                || first.answers() >= SETTLED
                || first.nearest().getFirst().likely().isEmpty()
                || first.nearest().stream().anyMatch(Candidate::told)) return List.of();
        String document = first.nearest().getFirst().sources().getFirst().uri();
        return first.nearest().stream()
                .filter(one -> one.likely().isPresent()
                        && SourceRef.uris(one.sources()).contains(document))
                .toList();
    }

    /** @param read those of the nearest of {@code first} that were read again, as they are after that; {@code one} is among them */
    static double[] signs(Question question, Ranker.Judgement first, List<Candidate> read, Candidate one) {
        ToDoubleFunction<Candidate> again =
                any -> ReadingClues.logit(any.again().orElseThrow());
        boolean leads = one.claim().equals(first.nearest().getFirst().claim());
        return new double[] {
            score(first, one),
            lead(one, first.nearest(), any -> score(first, any)),
            ReadingClues.reading(one),
            lead(one, first.nearest(), ReadingClues::reading),
            again.applyAsDouble(one),
            lead(one, read, again),
            Clues.yes(leads),
            leads ? ReadingClues.logit(first.answers()) : 0,
            ReadingClues.logit(first.near()),
            read.size() > 1 ? Math.min(MOST_CONTEXT_LEAD, lead(one, read, inContext(question, first))) : 0
        };
    }

    /** Both readings see a claim by itself, and "The default is 3" looks like the default of anything. */
    private static ToDoubleFunction<Candidate> inContext(Question question, Ranker.Judgement first) {
        QueryLikelihood likelihood = new QueryLikelihood(
                question, first.ranked().stream().map(Ranker.Ranked::candidate).toList());
        return one -> likelihood.inContext(place(first, one)).overall();
    }

    private static double score(Ranker.Judgement first, Candidate candidate) {
        return first.ranked().get(place(first, candidate)).score();
    }

    private static int place(Ranker.Judgement first, Candidate candidate) {
        return IntStream.range(0, first.ranked().size())
                .filter(place -> first.ranked().get(place).candidate().claim().equals(candidate.claim()))
                .findFirst()
                .orElseThrow();
    }

    private static double lead(Candidate one, List<Candidate> all, ToDoubleFunction<Candidate> logit) {
        return all.stream()
                .filter(other -> !other.claim().equals(one.claim()))
                .mapToDouble(other -> logit.applyAsDouble(one) - logit.applyAsDouble(other))
                .reduce(Ranker.MOST_LEAD, Math::min);
    }
}
