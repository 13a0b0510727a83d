package dev.darm.agent;

import dev.darm.agent.Extraction.Outcome;
import dev.darm.agent.Extraction.Supported;
import dev.darm.agent.Extraction.Unsupported;
import dev.darm.memory.claim.Headings;
import dev.darm.memory.encoding.ReleaseNotes;
import dev.darm.memory.encoding.SignedNames;
import dev.darm.memory.encoding.ValidTime;
import dev.darm.memory.encoding.WeightsFile;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.OpenTasks;
import dev.darm.memory.recall.Portion;
import dev.darm.memory.recall.Question;
import dev.darm.memory.recall.Trouble;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The answer where dated documents tell of one thing again and again, as minutes tell the balance. The sentence that fits a question best is mostly the first, for later ones
 * take the matter for known: "Agreed 54 for a full plot" says less than "The annual rent for a full plot is 48". So a model reads the candidates of later days beside the question
 * and its answer, and a logistic regression tells of each whether it is the newer answer; {@code bench/train-answers.sh} makes it.
 */
final class NewerAnswers {

    static final String FILE = "newer-answers.json";

    /** The remark on an answer where the model did not read them. */
    static final String UNREAD = "later documents were not read for a newer answer";

    /** The names of the signs of a later claim, in their order. */
    static final List<String> NAMES = List.of(
            "newer", // how likely it is the newer answer by the model for that, as a logit
            "reading", // … it answers by the reranker
            "unread", // the reranker has not read it
            "earlier-reading",
            "meaning-lead", // its cosine with the question, beyond that of the earlier
            "no-kind", // it lacks the kind of thing that is asked for, which the earlier has
            "same-heading",
            "now", // the question says that it wants the latest
            "past"); // … or is on what has happened

    /**
     * From these probabilities on a later claim takes the place of the answer, leaves no sure one, or is shown beside it. Chosen on the sets that teach: between the first two,
     * the earlier answer was right as often as not.
     */
    private static final double SURE = 0.5;

    private static final double DOUBTFUL = 0.25;
    private static final double WORTH_SHOWING = 0.1;

    /** So many later claims are read, beside one earlier. Chosen: the newest answer is among 8 for nine of ten that have it among 30, and to read on from it gained nothing. */
    private static final int READ_TOGETHER = 8;

    private static final int DAY = "2026-03-04".length();

    private static final Pattern NOW = Pattern.compile(
            "(?i)\\b(?:now|nowadays|current(?:ly)?|latest|newest|next|still|yet|these days|at the moment)\\b");

    private static final Pattern PAST =
            Pattern.compile("(?i)\\b(?:did|was|were)\\b|^(?:who|what|which \\S++) \\p{L}+ed\\b");

    /** "What is the fee?" has the form of a question for a definition, and asks for a value. */
    private static final Pattern OF_ONE_THING =
            Pattern.compile("(?i)\\b(?:the|our|my|your)\\b|\\p{L}(?<!what)['\u2019]s\\b");

    private static final Pattern THEN =
            Pattern.compile("(?i)\\b(?:first|back then|at the time|last (?:week|month|year))\\b");

    private static final class Shipped {
        static final Ranker.Logistic JUDGE = Ranker.logistic(WeightsFile.beside(Ranker.class, FILE), "newer", NAMES);
    }

    /** A later claim, and how likely it is the newer answer. */
    private record Later(Candidate claim, double likely) {}

    private final Question question;
    private final Found.Context found;

    NewerAnswers(String question, Found.Context found) {
        this.question = found.question(question);
        this.found = found;
    }

    /** Whether {@code one} was said on a later day than {@code earlier}: within a day the rules of {@link Revision} tell a correction from talk that goes on. */
    static boolean isLater(Candidate one, Candidate earlier) {
        String then = day(earlier);
        if (then.isEmpty()) return false;
        String day = day(one);
        return day.compareTo(then) > 0 && Dissent.tellTheOrder(day, then);
    }

    private static String day(Candidate claim) {
        String time = claim.time();
        return time.substring(0, Math.min(DAY, time.length()));
    }

    /** The later claims to read: beside the answer, or where there is none, beside the first of the nearest that has some. Empty once that was done. */
    Optional<Portion.Later> toRead(Outcome outcome) {
        if (found.candidates().stream()
                .anyMatch(one -> !one.told() && !one.updates().isEmpty())) return Optional.empty();
        List<Candidate> shown = switch (outcome) {
            case Supported answer -> List.of(answer.candidate());
            case Unsupported none -> none.support() > Ranker.DOUBTFUL ? none.nearest() : List.of();
        };
        return shown.stream()
                .filter(this::mayBeOutdated)
                .map(old -> new Portion.Later(old, promising(old)))
                .filter(portion -> !portion.claims().isEmpty())
                .findFirst();
    }

    /** Whether {@code claim} is of a dated document, and the question of no other time than now. A reason, a way, a definition and a remedy are none the worse for their age. */
    boolean mayBeOutdated(Candidate claim) {
        if (claim.told() || claim.time().isEmpty()) return false;
        Question english = question.glossed();
        return question.dates().isEmpty()
                && !ValidTime.namesYear(question.text())
                && ReleaseNotes.version(claim.heading())
                        .filter(question.text()::contains)
                        .isEmpty()
                && !WordsOfAgents.asksForThePast(english.text())
                && !THEN.matcher(english.text()).find()
                && english.asks() != Question.Asks.WHY
                && !Kinds.asksForAWay(english.text())
                && question.options().isEmpty()
                && (OF_ONE_THING.matcher(english.text()).find()
                        || Fit.of(question).defined(claim) <= 0)
                && !Trouble.isToldBy(english);
    }

    private List<Candidate> promising(Candidate old) {
        if (found.candidates().stream().noneMatch(one -> isLater(one, old))) return List.of();
        List<Candidate> all = found.candidates();
        Clues clues = Clues.of(question, all, found.weights());
        return VoidDocuments.without(question.text(), found).worthReading(question).stream()
                .filter(one -> isLater(one, old) && mayReplace(one, old))
                .filter(one -> !clues.lacksNumber(all.indexOf(one)) && !clues.isBesideThePoint(all.indexOf(one)))
                .limit(READ_TOGETHER)
                .toList();
    }

    /** No agent corrects a document. */
    private boolean mayReplace(Candidate later, Candidate old) {
        String text = later.claim().text();
        return !later.told()
                && !Ranker.rejected(later)
                && !Revision.isOnAnotherThing(question, old, later)
                && !Fit.of(question).tellsOnlyOfTheRole(text)
                && !SignedNames.differ(text, old.claim().text())
                && !OpenTasks.passesForDone(question, text, later.heading())
                && !OpenTasks.passesForARole(question, text, later.heading());
    }

    /**
     * {@code outcome}; or where that is no answer because a claim and its newer ones share the probability that either has alone, that claim, still to be {@link #updated}.
     *
     * @param judge finds the answer among candidates without regard to this
     */
    Outcome undivided(Outcome outcome, Function<Found.Context, Outcome> judge) {
        if (!(outcome instanceof Unsupported none)) return outcome;
        for (Candidate old : none.nearest()) {
            if (latest(old).isEmpty()) continue;
            List<Candidate> rivals = later(old, WORTH_SHOWING).map(Later::claim).toList();
            List<Candidate> others = found.candidates().stream()
                    .filter(one -> !rivals.contains(one))
                    .toList();
            if (judge.apply(found.with(others)) instanceof Supported answer
                    && answer.candidate().equals(old)) return answer;
        }
        return none;
    }

    /**
     * {@code outcome} with the newest answer in the place of its own; no answer where it is open which holds.
     *
     * @param caution how likely an answer must be right, 0 to 1
     */
    Outcome updated(Outcome outcome, double caution) {
        if (!(outcome instanceof Supported answer)) return outcome;
        Candidate old = answer.candidate();
        Optional<Later> latest = latest(old);
        if (latest.isPresent()) {
            Supported now = replaced(answer, latest.get());
            return now.support() < caution ? answer.doubted(List.of(now.candidate())) : now;
        }
        return later(old, WORTH_SHOWING)
                .filter(one ->
                        answer.otherwise().stream().map(Dissent::candidate).noneMatch(one.claim::equals))
                .max(Comparator.comparingDouble(Later::likely))
                .<Outcome>map(
                        one -> one.likely < DOUBTFUL ? answer.beside(one.claim) : answer.doubted(List.of(one.claim)))
                .orElse(answer);
    }

    /** A rival of the same day or a later is shown beside it, and so is what an agent has said against the old answer since. */
    private Supported replaced(Supported answer, Later latest) {
        Candidate now = latest.claim;
        // the root is chosen so that what is just SURE passes the usual caution
        double support = Math.min(answer.support(), Math.sqrt(latest.likely));
        return new Supported(
                now,
                support,
                now.confidence() * support,
                Optional.of(answer.candidate()),
                later(answer.candidate(), DOUBTFUL)
                        .map(Later::claim)
                        .filter(one -> !one.equals(now) && !isLater(now, one))
                        .toList(),
                answer.otherwise().stream()
                        .map(Dissent::candidate)
                        .filter(one -> one.told() && !isLater(now, one))
                        .map(one -> Dissent.of(now, one))
                        .toList(),
                answer.disagreement());
    }

    /** The claim that answers in the place of {@code old}; empty where there is none. */
    private Optional<Later> latest(Candidate old) {
        return later(old, SURE)
                .max(Comparator.comparing((Later one) -> day(one.claim)).thenComparingDouble(Later::likely));
    }

    /** Those that were read beside {@code old}, and are its newer answer with the probability {@code least} or more. */
    private Stream<Later> later(Candidate old, double least) {
        return found.candidates().stream()
                .filter(one -> !one.told() && one.update(old).isPresent())
                .map(one -> new Later(one, Ranker.sigmoid(Shipped.JUDGE.score(signs(one, old)))))
                .filter(one -> one.likely >= least);
    }

    /** @param later was read beside {@code old} */
    double[] signs(Candidate later, Candidate old) {
        Fit fit = Fit.of(question);
        String english = question.glossed().text();
        return new double[] {
            ReadingClues.logit(later.update(old).orElseThrow()),
            later.likely().isPresent() ? ReadingClues.reading(later) : 0,
            Clues.yes(later.likely().isEmpty()),
            old.likely().isPresent() ? ReadingClues.reading(old) : 0,
            later.meaning() == 0 || old.meaning() == 0 ? 0 : later.meaning() - old.meaning(),
            Clues.yes(fit.kind(later) == Kinds.Finding.MISSING && fit.kind(old) == Kinds.Finding.THERE),
            Clues.yes(!Collections.disjoint(topic(later), topic(old))),
            Clues.yes(NOW.matcher(english).find()),
            Clues.yes(PAST.matcher(english).find())
        };
    }

    /** The terms of the innermost heading that has any but a date. */
    private static Set<String> topic(Candidate claim) {
        return Headings.split(claim.heading()).reversed().stream()
                .map(Revision::telling)
                .filter(terms -> !terms.isEmpty())
                .findFirst()
                .orElse(Set.of());
    }
}
