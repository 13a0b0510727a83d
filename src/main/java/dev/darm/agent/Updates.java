package dev.darm.agent;

import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.encoding.Ending;
import dev.darm.memory.encoding.NumberedThings;
import dev.darm.memory.encoding.Update;
import dev.darm.memory.encoding.Whose;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Portion;
import dev.darm.memory.recall.Question;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The words among the candidates of a question by which an agent has updated its own earlier ones. Where the reranker has read two words together, that counts most.
 * Else it weighs how well {@linkplain Update they fit}, whether the later fits a third better, and whether it answers the question too. The weights are those of two logistic
 * regressions, rounded: on the stories in {@code bench/questions/told} but for {@code test*.txt}; no script here fits them.
 */
final class Updates {

    private static final double BIAS = 0.6;
    private static final double FITS = 0.6;
    private static final double FITS_ANOTHER = -0.5;
    private static final double ANSWERS = 0.36;
    private static final double OFF_THE_QUESTION = -1.6;

    private static final double READ_BIAS = -0.67;
    private static final double READ = 0.53;
    private static final double READ_FITS = 0.16;
    private static final double READ_ANSWERS = 0.15;
    private static final double READ_OFF_THE_QUESTION = -0.96;

    /** Stands for the reranker where it has not read a word. Chosen. */
    private static final double UNREAD = 0.15;

    /** From these probabilities on a word takes the place of the answer, or is shown beside it. Either way both are shown. Chosen. */
    private static final double SURE = 0.4;

    private static final double WORTH_SHOWING = 0.1;

    /** So many of the best are looked at: the work grows with the square. */
    private static final int LOOKED_AT = 30;

    /** So many later words are read beside an earlier one, and so many earlier ones for a question: each pair costs ten milliseconds and more. Chosen. */
    private static final int READ_TOGETHER = 8;

    private static final int MOST_READ = 4;

    /** A later word, and how likely it is an update. */
    private record Later(Candidate word, double likely) {}

    private final Question question;
    private final List<Candidate> words;
    private final List<String> times;

    /** By the place of the later word, and then of the earlier; below 0 until it is needed. */
    private final double[][] fits;

    /** Made for the first pair that needs it; most questions have none. */
    private @Nullable Fit asked;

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
        return later(
                        old,
                        SURE,
                        word -> word.update(old).isPresent()
                                || Update.tellsOfAChange(word.claim().text()))
                .filter(later -> mayReplace(later.word, old))
                .max(Comparator.comparingDouble(Later::likely))
                .map(Later::word)
                .or(() -> relapse(old))
                .map(next -> latest(next).orElse(next));
    }

    /** The latest word that tells that what {@code word} calls mended is broken again. The question need not have led to it: "was fixed" has only taken the place of what it asks about. */
    private Optional<Candidate> relapse(Candidate word) {
        int old = words.indexOf(word);
        return IntStream.range(0, old < 0 ? 0 : words.size())
                .filter(later -> isLater(later, old))
                .mapToObj(words::get)
                .filter(later ->
                        Ending.relapses(later.claim().text(), word.claim().text())
                                && mayUpdate(later, word)
                                && Dissent.mayCorrect(later, word))
                .max(Comparator.comparing(Candidate::time));
    }

    /** The later words to read beside the first of {@code shown} that has some and was not read so. */
    Optional<Portion> toRead(List<Candidate> shown) {
        if (words.stream()
                        .flatMap(word -> word.updates().keySet().stream())
                        .distinct()
                        .count()
                >= MOST_READ) return Optional.empty();
        return shown.stream()
                .filter(old -> words.contains(old)
                        && words.stream().allMatch(word -> word.update(old).isEmpty()))
                .map(old -> new Portion.Later(old, promising(words.indexOf(old))))
                .filter(portion -> !portion.claims().isEmpty())
                .findFirst()
                .map(Portion.class::cast);
    }

    /** Those that fit by their words go first, and then those that come near the question. */
    private List<Candidate> promising(int old) {
        Candidate earlier = words.get(old);
        if (!Update.reads(earlier.claim().text())) return List.of();
        return IntStream.range(0, words.size())
                .filter(later -> isLater(later, old)
                        && Update.reads(words.get(later).claim().text())
                        && mayUpdate(words.get(later), earlier))
                .boxed()
                .sorted(Comparator.comparingDouble(later -> -fit(later, old)))
                .limit(READ_TOGETHER)
                .map(words::get)
                .toList();
    }

    private boolean mayReplace(Candidate later, Candidate old) {
        String text = later.claim().text();
        String before = old.claim().text();
        if (!Dissent.mayCorrect(later, old)) return false;
        return later.update(old).isPresent() && !Update.onlyRepeatsItsWords(text, before)
                ? !NumberedThings.differ(text, before)
                : !Update.mayStandBeside(text, before) && !Update.lacksTheNames(text, before, question.text());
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
                .mapToObj(later -> new Later(words.get(later), likely(later, old, least)))
                .filter(later -> later.likely >= least);
    }

    /** May be 0 where it is below {@code least}. */
    private double likely(int later, int old, double least) {
        Optional<Double> read = words.get(later).update(words.get(old));
        if (read.isPresent()) return Ranker.sigmoid(afterReading(later, old, read.get()));
        // what speaks against it costs most to find out
        if (fit(later, old) < Update.POSSIBLE || Ranker.sigmoid(inFavour(later, old)) < least) return 0;
        return Ranker.sigmoid(inFavour(later, old) + against(later, old));
    }

    /** A logit. */
    private double afterReading(int later, int old, double read) {
        return READ_BIAS
                + READ * logit(read)
                + READ_FITS * logit(fit(later, old))
                + READ_ANSWERS * logit(words.get(later).likely().orElse(UNREAD))
                + READ_OFF_THE_QUESTION * doubts(words.get(later), words.get(old));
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
        if (asked == null) asked = Fit.of(question);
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
