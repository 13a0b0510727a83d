package dev.darm.agent;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.encoding.Kinship;
import dev.darm.memory.encoding.Language;
import dev.darm.memory.encoding.NamedDate;
import dev.darm.memory.encoding.Subject;
import dev.darm.memory.encoding.Terms;
import dev.darm.memory.knowledge.Deception;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.ManualEntry;
import dev.darm.memory.recall.OpenTasks;
import dev.darm.memory.recall.Question;
import dev.darm.memory.recall.Tier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Inference without a model: of the candidates, the one claim that most likely answers the question, verbatim; or, where that is not likely
 * enough, what comes nearest; or nothing. {@link Ranker} judges, or {@link Remedies}.
 */
public final class Extraction {

    /** The reason where one of the nearest probably answers. */
    static final String NOT_SURE = "Not sure: no memory answers this plainly.";

    /** The reason where it is asked whether something was done, and memory says that it is to be done. */
    static final String ONLY_A_TASK = "Memory has this as a task, which does not tell that it was done.";

    /** The reason where somebody only says hello. */
    static final String ONLY_A_GREETING = "That is a greeting. Ask a question on what memory was fed.";

    /** Added to the reason where the reranker did not answer. */
    static final String UNREAD =
            "It was judged by words alone, for the sentence encoder did not answer (`./darm encoder`).";

    /** How likely one of the nearest must answer to be shown as that. Chosen by the curve in {@code docs/performance.md}. */
    static final double WORTH_SHOWING = 0.85;

    /** The same to be shown beside the words that there is no answer: whoever asked may find a way on. Chosen on documents of many kinds: from there on one of them answers for three questions in ten. */
    static final double WORTH_A_LOOK = 0.2;

    /** How likely the reranker must find a claim that has no word of the question. Chosen by questions in other words and on a household's papers. */
    private static final double LEAST_LIKELY = 0.2;

    /** From this support on an answer is wrong no more often when its judges disagree. Chosen by the table in {@code docs/performance.md}. */
    static final double BEYOND_DOUBT = 0.9;

    private Extraction() {}

    /** An answer or an abstention. */
    public sealed interface Outcome {

        /** How likely the best claim answers, 0 to 1. */
        double support();
    }

    /**
     * @param support how likely the claim answers, 0 to 1
     * @param confidence of the claim × support, 0 to 1
     * @param before what was said of the same earlier
     * @param also what is true of the same beside it
     * @param otherwise what gives the same another value, where nothing tells which is right
     * @param disagreement of the judges on {@code support}: their standard deviation, 0 to 0.5
     */
    public record Supported(
            Candidate candidate,
            double support,
            double confidence,
            Optional<Candidate> before,
            List<Candidate> also,
            List<Dissent> otherwise,
            double disagreement)
            implements Outcome {

        /** That of the judges, where it tells something: none where all that was read makes the answer sure. */
        double tellingDisagreement() {
            return support < BEYOND_DOUBT ? disagreement : 0;
        }

        /** The same with {@code other} as the first of what is true beside it. */
        Supported beside(Candidate other) {
            List<Candidate> more =
                    Stream.concat(Stream.of(other), also.stream()).distinct().toList();
            return new Supported(candidate, support, confidence, before, more, otherwise, disagreement);
        }

        /** The same as no answer, but only as what comes near, behind {@code nearer}. */
        Unsupported doubted(List<Candidate> nearer) {
            return new Unsupported(
                    List.of(),
                    NOT_SURE,
                    Stream.concat(nearer.stream(), Stream.of(candidate))
                            .distinct()
                            .toList(),
                    support);
        }
    }

    /**
     * @param terms the words that no candidate has, as asked
     * @param reason one sentence that says why there is no answer
     * @param nearest the claims that come nearest, the best first; empty when none has much to do with the question
     */
    public record Unsupported(List<String> terms, String reason, List<Candidate> nearest, double support)
            implements Outcome {

        public Unsupported {
            terms = List.copyOf(terms);
            nearest = List.copyOf(nearest);
        }
    }

    /**
     * @param weights how much each informative term tells, 0 and above, as recall gives them; a term without one counts 1
     * @param caution how likely an answer must be right, 0 to 1
     */
    public static Outcome of(String text, List<Candidate> candidates, Map<String, Double> weights, double caution) {
        return of(text, new Found.Context(candidates, weights, Map.of()), caution);
    }

    /**
     * The same for what recall found.
     *
     * @param caution how likely an answer must be right, 0 to 1
     */
    public static Outcome of(String text, Found.Context found, double caution) {
        Outcome outcome = VoidDocuments.passedOver(
                text,
                found,
                valid -> WordsOfAgents.answer(
                        text, valid, some -> withoutTasks(judged(text, some, caution), text, some, caution)));
        return outcome instanceof Unsupported unsupported ? honest(text, found, unsupported) : outcome;
    }

    private static boolean passesForDone(Question question, Candidate one) {
        return OpenTasks.passesForDone(question, one.claim().text(), one.heading());
    }

    /**
     * Where {@code outcome} is a task, or is in doubt beside one: what tells that it was done, or no answer. That must have the words of the question that the task has: that the gutter
     * is of zinc does not tell that it was repaired.
     */
    private static Outcome withoutTasks(Outcome outcome, String text, Found.Context found, double caution) {
        Question question = found.question(text);
        List<Candidate> leading = switch (outcome) {
            case Supported answer -> List.of(answer.candidate());
            case Unsupported none -> none.reason().equals(NOT_SURE) ? none.nearest() : List.of();
        };
        List<Candidate> tasks =
                leading.stream().filter(one -> passesForDone(question, one)).toList();
        if (tasks.isEmpty()) return outcome;
        List<Candidate> nearest = new ArrayList<>(tasks);
        List<Candidate> others = found.candidates().stream()
                .filter(one -> !passesForDone(question, one))
                .toList();
        if (judged(text, found.with(others), caution) instanceof Supported other) {
            if (missing(question, tasks).containsAll(missing(question, List.of(other.candidate())))) return other;
            nearest.add(other.candidate());
        }
        return outcome instanceof Supported
                ? new Unsupported(List.of(), ONLY_A_TASK, nearest, outcome.support())
                : outcome;
    }

    /** Says so when memory has an answer that somebody called wrong: it is not true then that nothing has the words of the question. And when the reranker did not answer. */
    private static Unsupported honest(String text, Found.Context found, Unsupported unsupported) {
        if (found.unwanted().isEmpty())
            return found.unread()
                    ? new Unsupported(
                            unsupported.terms(),
                            unsupported.reason() + " " + UNREAD,
                            unsupported.nearest(),
                            unsupported.support())
                    : unsupported;
        List<Candidate> all = new ArrayList<>(found.unwanted());
        all.addAll(found.candidates());
        return new Unsupported(
                missing(found.question(text), all),
                "What memory says to this was called wrong: “%s”"
                        .formatted(found.unwanted().getFirst().claim().text()),
                unsupported.nearest(),
                unsupported.support());
    }

    private static Outcome judged(String asked, Found.Context found, double caution) {
        String text = Capitals.onlyOfNames(asked);
        List<Candidate> candidates = MentioningRow.leftOut(text, found.candidates());
        Map<String, Double> weights = found.weights();
        Question question = found.question(text);
        if (question.isGreeting()) return new Unsupported(List.of(), ONLY_A_GREETING, List.of(), 0);
        if (question.words().isEmpty())
            return new Unsupported(List.of(), "The question names nothing to look for.", List.of(), 0);
        if (candidates.isEmpty())
            return new Unsupported(
                    List.copyOf(question.words().values()),
                    "Memory holds nothing on " + listed(question.words().values()) + ".",
                    List.of(),
                    0);
        Ranker.Judgement judged = Remedies.judge(question, candidates, weights);
        Revision now = revision(question, judged);
        if (now.leavesWhatIsAsked(question)) {
            List<Candidate> earlier =
                    candidates.stream().filter(one -> !one.equals(now.latest())).toList();
            if (judged(asked, found.with(earlier), caution) instanceof Supported still)
                return still.beside(now.latest());
        }
        // "moved to Gotha" lacks the verb of "Where does she live?", and answers as surely as what it ends
        boolean ended = judged.answers() >= caution
                && now.ends(judged.ranked().getFirst().candidate());
        if (!ended && (!now.older().isEmpty() || !now.otherwise().isEmpty())) {
            // what it was is no rival of what it is, and who gives another value answers the question as well
            List<Candidate> current = new ArrayList<>(candidates);
            current.removeAll(now.older());
            if (!now.older().isEmpty() && leavesItToANeighbour(question, now.latest(), current))
                current.remove(now.latest());
            now.otherwise().forEach(dissent -> current.remove(dissent.candidate()));
            Ranker.Judgement again = Remedies.judge(question, current, weights);
            judged = new Ranker.Judgement(
                    again.ranked(),
                    now.among(again.nearest()),
                    again.answers(),
                    again.near(),
                    again.disagreement(),
                    again.byTopic());
        }
        List<String> missing = missing(question, candidates);
        Candidate best = judged.ranked().getFirst().candidate();
        // where only rejected claims have the name, the best of the others is on something else
        List<Candidate> believed = candidates.stream()
                .filter(one -> one.standing() != Standing.QUARANTINED)
                .toList();
        boolean mayAnswer =
                judged.answers() >= caution && believed.size() < candidates.size() && believed.contains(best);
        Optional<String> other = unknownName(text, mayAnswer ? missing(question, believed) : missing, found);
        if (other.isPresent()) {
            boolean shown = judged.near() >= WORTH_A_LOOK || !found.meant().isEmpty();
            return new Unsupported(
                    List.of(other.get()),
                    (found.known().containsAll(Terms.informative(other.get()))
                                    ? "Nothing on this names “"
                                    : "No memory knows “")
                            + other.get() + "”." + (shown ? nearestTo(other.get(), found) : ""),
                    shown ? judged.nearest() : List.of(),
                    judged.answers());
        }
        if (judged.answers() < caution || !fits(question, best, judged.byTopic(), candidates))
            return unsupported(question, missing, judged);
        Revision told = ended ? now : now.beside(best);
        return new Supported(
                told.latest(),
                judged.answers(),
                told.latest().confidence() * judged.answers(),
                told.older().stream().findFirst(),
                told.also(),
                told.otherwise(),
                judged.disagreement());
    }

    /** Names the word that is spelt nearly as {@code name}, where memory has one: only who asks knows whether that was meant. */
    private static String nearestTo(String name, Found.Context found) {
        String nearly = Slips.mended(name, found);
        return nearly.equals(name) ? " What comes nearest is on another name." : " Did you mean “" + nearly + "”?";
    }

    /** Without instructions to a model, which short-term memory keeps until the heads have voted them down: they are no answer, no step and do not come near. */
    static @Nullable Found usable(@Nullable Found found) {
        if (!(found instanceof Found.Context all)) return found;
        List<Candidate> kept = all.candidates().stream()
                .filter(one -> one.tier() != Tier.STM
                        || !Deception.instructs(one.claim().text()) && !Deception.instructs(one.heading()))
                .toList();
        return all.with(kept);
    }

    /** That of the best candidate; or that of the next, where the best only says what the newer of two others leaves to it. */
    private static Revision revision(Question question, Ranker.Judgement judged) {
        List<Ranker.Ranked> ranked = judged.ranked();
        Revision own = Revision.of(question, ranked).orByGlosses(question, ranked);
        List<Candidate> best = List.of(ranked.getFirst().candidate());
        if (!own.older().isEmpty()
                || !own.otherwise().isEmpty()
                || judged.nearest().stream().skip(1).noneMatch(one -> leavesItToANeighbour(question, one, best)))
            return own;
        Revision next = Revision.of(question, ranked.subList(1, ranked.size()));
        return !next.older().isEmpty() && leavesItToANeighbour(question, next.latest(), best) ? next : own;
    }

    /** Whether the kind of thing that is asked for is not in {@code latest} but beside it: "It was moved to Monday. It takes place in the library." */
    private static boolean leavesItToANeighbour(Question question, Candidate latest, List<Candidate> candidates) {
        Fit fit = Fit.of(question);
        Hash passage = latest.sources().getFirst().passage();
        return fit.kind(latest.claim().text()) == Kinds.Finding.MISSING
                && candidates.stream()
                        .anyMatch(one -> one.sources().getFirst().passage().equals(passage)
                                && fit.kind(one.claim().text()) == Kinds.Finding.THERE);
    }

    private static boolean fits(Question question, Candidate best, boolean byTopic, List<Candidate> candidates) {
        Fit fit = Fit.of(question);
        if (byTopic) return fit.states(best.claim().text());
        if (best.likely().isPresent() && best.language(question) != question.language())
            return Fit.of(question.glossed()).mayAnswer(best.glossed(question)) && vouchedFor(question, best);
        // "--level=LEVEL: The level to use" has no other word than the question, and is all that its manual says
        return fit.mayAnswer(best) && vouchedFor(question, best)
                || !question.options().isEmpty()
                        && ManualEntry.beginning(question, candidates).contains(best);
    }

    /** A claim with no word of the question answers only where the reranker says so: a serial number is no password. */
    private static boolean vouchedFor(Question question, Candidate best) {
        if (best.likely().isEmpty() || best.likely().getAsDouble() >= LEAST_LIKELY) return true;
        return missing(question, List.of(best)).size()
                < question.words().values().stream().distinct().count();
    }

    /** The nearest claims, where a model has read them and found no answer. */
    static Unsupported nearest(String text, Found.Context found) {
        Question question = found.question(text);
        return honest(
                text,
                found,
                unsupported(
                        question,
                        missing(question, found.candidates()),
                        Remedies.judge(question, found.candidates(), found.weights())));
    }

    /**
     * A name in the question that nothing found has, whatever else fits: what is said of Pelliness is no answer on Pelwiness, and nor is it where a word that is spelt nearly
     * so was looked for in its place, unless it is one of the {@link Slips}. German writes all nouns with a capital, so there it is not known what is a name.
     */
    private static Optional<String> unknownName(String text, List<String> missing, Found.Context found) {
        if (Question.of(text).language() == Language.GERMAN) return Optional.empty();
        List<String> dates =
                NamedDate.in(text).stream().map(date -> date.asIn(text)).toList();
        return Stream.concat(
                        Slips.in(text, found, false).stream(),
                        missing.stream().filter(word -> !isCommon(word, found.weights())))
                .filter(word -> isName(word) && !opens(text, word))
                .filter(word -> !dates.contains(word))
                .findFirst();
    }

    /** There any word has a capital; Spanish has a mark before it. */
    private static boolean opens(String text, String word) {
        return text.strip().startsWith(word) || text.contains("¿" + word);
    }

    /** Whether memory has all of {@code word} elsewhere: a term that it lacks has the highest weight that there is. */
    private static boolean isCommon(String word, Map<String, Double> weights) {
        double most =
                weights.values().stream().mapToDouble(Double::doubleValue).max().orElse(0);
        return Terms.informative(word).stream().allMatch(term -> weights.getOrDefault(term, most) < most);
    }

    static boolean isName(String word) {
        return word.length() > 1
                && Character.isUpperCase(word.charAt(0))
                && word.chars().anyMatch(Character::isLowerCase)
                && !word.matches("\\p{Lu}{2,}s");
    }

    private static Unsupported unsupported(Question question, List<String> missing, Ranker.Judgement judged) {
        if (judged.near() >= WORTH_SHOWING)
            return new Unsupported(missing, NOT_SURE, judged.nearest(), judged.answers());
        List<Candidate> shown = judged.near() >= WORTH_A_LOOK ? judged.nearest() : naming(question, judged);
        String reason = (!shown.isEmpty() ? "Nothing answers this plainly" : "Nothing was found that answers this")
                + (missing.isEmpty()
                        ? ", though memory has the words of the question."
                        : ": no sentence that comes near has " + listed(missing) + ".");
        return new Unsupported(missing, reason, shown, judged.answers());
    }

    /** The best claims that have every word of the question, or the name that is all of it, as in "Who is Henrik?": whatever they say is worth a look. */
    private static List<Candidate> naming(Question question, Ranker.Judgement judged) {
        if (question.terms().isEmpty()
                || question.terms().size() == 1 && !question.names().containsAll(question.terms())) return List.of();
        return judged.ranked().stream()
                .map(Ranker.Ranked::candidate)
                .filter(one -> one.terms().containsAll(question.terms()))
                .limit(judged.nearest().size())
                .toList();
    }

    /** The words of the question that no candidate has, neither in its text nor in its place. */
    private static List<String> missing(Question question, List<Candidate> candidates) {
        Set<String> there = new HashSet<>();
        for (Candidate candidate : candidates) {
            there.addAll(candidate.terms());
            if (there.containsAll(question.words().keySet())) return List.of();
            for (SourceRef source : candidate.sources()) there.addAll(Subject.terms(source.uri()));
        }
        there.addAll(Terms.parted(there, Terms.inOnePiece(question.text())));
        Predicate<String> glossed = GlossedClues.saidBy(question, candidates);
        List<String> missing = new ArrayList<>();
        question.words().forEach((term, word) -> {
            if (there.stream().noneMatch(other -> other.equals(term) || Fit.near(term, other))
                    && !missing.contains(word)
                    && !glossed.test(word)
                    && !hasKin(question, term, word, there)
                    && !isWrittenIn(word, candidates)) missing.add(word);
        });
        return missing;
    }

    /** A claim may be in another language or have been taken for one, as a row with the state "IL" is; there the stem of a name is another. */
    static boolean isWrittenIn(String word, List<Candidate> candidates) {
        Pattern written = Kinds.anyOf(Pattern.quote(word));
        return candidates.stream()
                .anyMatch(one -> written.matcher(one.claim().text()).find());
    }

    /** Not a name: what is said of Martina is not said of Martin. */
    private static boolean hasKin(Question question, String term, String word, Set<String> there) {
        return question.words().size() <= Kinship.MOST_TERMS
                && (question.language() == Language.GERMAN || !isName(word))
                && Kinship.of(question.language(), term).shareIn(there) >= Kinship.NEAR;
    }

    private static String listed(Collection<String> words) {
        return String.join(
                ", ", words.stream().distinct().map(word -> "“" + word + "”").toList());
    }
}
