package dev.darm.agent;

import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.encoding.Update;
import dev.darm.memory.encoding.Whose;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Question;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The words among the candidates of a question by which an agent has updated its own earlier ones. It weighs how well {@linkplain Update two words fit}, whether the later
 * fits a third better, and whether it answers the question too. The weights are those of a logistic regression on {@code bench/questions/told/dev*.txt}, rounded; no script here fits them.
 */
final class Updates {

    private static final double BIAS = 0.6;
    private static final double FITS = 0.6;
    private static final double FITS_ANOTHER = -0.5;
    private static final double ANSWERS = 0.36;
    private static final double OFF_THE_QUESTION = -1.6;

    /** Stands for the reranker where it has not read a word. Chosen. */
    private static final double UNREAD = 0.15;

    /** From these probabilities on a word takes the place of the answer, or is shown beside it. Either way both are shown. Chosen. */
    private static final double SURE = 0.4;

    private static final double WORTH_SHOWING = 0.1;

    /** So many of the best are looked at: the work grows with the square. */
    private static final int LOOKED_AT = 30;

    /** A later word, and how likely it is an update. */
    private record Later(Candidate word, double likely) {}

    private final Question question;
    private final List<Candidate> words;
    private final List<String> times;

    /** By the place of the later word, and then of the earlier; below 0 until it is needed. */
    private final double[][] fits;

    /** @param candidates all that were found for {@code question}, also those on something else: an update may be theirs */
    Updates(Question question, List<Candidate> candidates) {
        this.question = question;
        this.words = candidates.stream()
                .filter(one -> one.told() && one.standing() != Standing.QUARANTINED)
                .limit(LOOKED_AT)
                .toList();
        this.times = words.stream().map(Candidate::time).toList();
        this.fits = new double[words.size()][words.size()];
        for (double[] row : fits) Arrays.fill(row, -1);
    }

    /** The word that holds in the place of {@code old}, after all updates; empty where that holds itself. */
    Optional<Candidate> latest(Candidate old) {
        return later(old, SURE, word -> Update.tellsOfAChange(word.claim().text()))
                .filter(later -> mayReplace(later.word, old))
                .max(Comparator.comparingDouble(Later::likely))
                .map(next -> latest(next.word).orElse(next.word));
    }

    private boolean mayReplace(Candidate later, Candidate old) {
        String text = later.claim().text();
        return Dissent.mayCorrect(later, old)
                && !Update.mayStandBeside(text, old.claim().text())
                && !Update.lacksTheNames(text, old.claim().text(), question.text());
    }

    /** The later words that may be updates of {@code old}, also those of other agents, which take no place. */
    List<Candidate> possible(Candidate old) {
        return later(old, WORTH_SHOWING, _ -> true).map(Later::word).toList();
    }

    /** Those that are {@code wanted}, and updates of {@code word} with the probability {@code least} or more. */
    private Stream<Later> later(Candidate word, double least, Predicate<Candidate> wanted) {
        int old = words.indexOf(word);
        return IntStream.range(0, old < 0 ? 0 : words.size())
                .filter(later -> isLater(later, old) && wanted.test(words.get(later)))
                // what speaks against it costs most to find out
                .filter(later -> fit(later, old) >= Update.POSSIBLE && Ranker.sigmoid(inFavour(later, old)) >= least)
                .mapToObj(later ->
                        new Later(words.get(later), Ranker.sigmoid(inFavour(later, old) + against(later, old))))
                .filter(later -> later.likely >= least);
    }

    /** A logit. */
    private double inFavour(int later, int old) {
        return BIAS
                + FITS * logit(fit(later, old))
                + ANSWERS * logit(words.get(later).likely().orElse(UNREAD));
    }

    /** A logit, 0 or less. A word that the old one has updated itself is no rival. */
    private double against(int later, int old) {
        double fit = fit(later, old);
        double rival = IntStream.range(0, words.size())
                .filter(other -> fit(later, other) > fit && fit(old, other) < SURE)
                .filter(other -> Dissent.mayCorrect(words.get(later), words.get(other)))
                .mapToDouble(other -> fit(later, other))
                .max()
                .orElse(fit);
        return FITS_ANOTHER * (logit(rival) - logit(fit)) + OFF_THE_QUESTION * doubts(words.get(later), words.get(old));
    }

    /** In how many ways {@code later} is off the question that {@code old} answers, 0 to 3. */
    private int doubts(Candidate later, Candidate old) {
        String text = later.claim().text();
        Fit asked = new Fit(question);
        boolean lacksTheKind = asked.kind(old) == Kinds.Finding.THERE && asked.kind(later) == Kinds.Finding.MISSING;
        boolean onAnother = new Whose(question.text(), List.of()).isNotThatOf(text)
                || Cases.differ(question.text(), text)
                || Revision.isOnOtherNumbers(question, later);
        return (lacksTheKind ? 1 : 0)
                + (onAnother ? 1 : 0)
                + (Update.lacksTheNames(text, old.claim().text(), question.text()) ? 1 : 0);
    }

    private double fit(int later, int earlier) {
        if (fits[later][earlier] < 0) {
            Candidate now = words.get(later);
            Candidate before = words.get(earlier);
            double likely = isLater(later, earlier)
                    ? Update.likely(now.claim().text(), before.claim().text())
                    : 0;
            fits[later][earlier] = likely >= Update.POSSIBLE && mayUpdate(now, before) ? likely : 0;
        }
        return fits[later][earlier];
    }

    private boolean isLater(int one, int other) {
        return !times.get(other).isEmpty() && times.get(one).compareTo(times.get(other)) > 0;
    }

    private static boolean mayUpdate(Candidate later, Candidate earlier) {
        return Dissent.areForTheSame(later, earlier) && !Outdating.areOnTwoEntities(later, earlier);
    }

    private static double logit(double probability) {
        double within = Math.clamp(probability, 0.001, 0.999);
        return StrictMath.log(within / (1 - within));
    }
}
