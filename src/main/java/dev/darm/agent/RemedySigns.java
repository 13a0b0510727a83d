package dev.darm.agent;

import static dev.darm.agent.Clues.yes;
import static dev.darm.agent.ReadingClues.logit;

import dev.darm.agent.RemedyWording.Role;
import dev.darm.memory.encoding.Subject;
import dev.darm.memory.encoding.Terms;
import dev.darm.memory.encoding.Texts;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Question;
import dev.darm.memory.recall.Trouble;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** The signs that {@link Remedies} weighs, by their names: whether the {@link HelpTopic} of a claim is the one that is asked about, and whether the claim is what helps in it. */
final class RemedySigns {

    /** The topics of so many of the best claims are looked into. Chosen, as the next. */
    private static final int TOPICS = 3;

    /** Below one heading, what stands further away is on something else. */
    private static final int LINES = 40;

    private static final double MOST_LOGIT = 6;
    private static final int LONG_QUOTE = 6;

    /** The signs of a topic that also tell how likely a claim in it helps. */
    private static final Set<String> FOR_BOTH = Set.of("trouble", "topic-score", "topic-size", "heading-asks");

    /**
     * A claim as it bears on the question.
     *
     * @param score of the {@link Ranker}, a logit
     * @param quoted how many words of the question stand in a row in its own words
     */
    private record Part(Candidate claim, HelpTopic topic, String words, Role role, double score, int quoted) {

        int line() {
            return claim.sources().getFirst().line();
        }

        double reading() {
            return ReadingClues.reading(claim);
        }

        boolean isBeside(Part other) {
            return Math.abs(line() - other.line()) <= LINES && topic.isOneWith(other.topic);
        }
    }

    private final Question question;
    private final Ranker.Judgement usual;
    private final Map<String, Double> weights;
    private final boolean trouble;

    /** The best first. */
    private final List<Part> parts;

    RemedySigns(Question question, Ranker.Judgement usual, Map<String, Double> weights) {
        this.question = question;
        this.usual = usual;
        this.weights = weights;
        this.trouble = Trouble.mayBeToldBy(question);
        this.parts = usual.ranked().stream()
                .filter(one -> !one.candidate().told() && !Ranker.rejected(one.candidate()))
                .map(one -> part(question, one))
                .toList();
    }

    private static Part part(Question question, Ranker.Ranked one) {
        String words = RemedyWording.ownWords(one.candidate());
        return new Part(
                one.candidate(),
                HelpTopic.of(one.candidate()),
                words,
                RemedyWording.roleOf(one.candidate()),
                Math.clamp(one.score(), -MOST_LOGIT, MOST_LOGIT),
                quoted(question, words));
    }

    /** The most words of {@code question} that stand in a row in {@code text}. */
    static int quoted(Question question, String text) {
        List<String> asked = Texts.lowerCaseWords(question.text());
        int[] run = new int[asked.size() + 1];
        int longest = 0;
        for (String word : Texts.lowerCaseWords(text))
            for (int at = asked.size(); at > 0; at--) {
                run[at] = word.equals(asked.get(at - 1)) ? run[at - 1] + 1 : 0;
                longest = Math.max(longest, run[at]);
            }
        return longest;
    }

    /**
     * A claim that may help.
     *
     * @param topic the claims of its topic that were found, the best first
     * @param ofTopic the signs that all of these share
     */
    record Option(Candidate claim, List<Candidate> topic, Map<String, Double> ofTopic, Map<String, Double> own) {}

    /** The claims of the best topics. */
    List<Option> options() {
        Map<Part, Option> options = new LinkedHashMap<>();
        for (Part best : parts.subList(0, Math.min(TOPICS, parts.size()))) {
            if (options.containsKey(best)) continue;
            List<Part> topic = parts.stream().filter(best::isBeside).toList();
            List<Candidate> claims = topic.stream().map(Part::claim).toList();
            Map<String, Double> shared = ofTheTopic(best, topic);
            for (Part part : topic) {
                Map<String, Double> signs = new LinkedHashMap<>(shared);
                signs.keySet().retainAll(FOR_BOTH);
                putRank(signs, part, topic);
                putPlace(signs, part, topic);
                putWording(signs, part);
                options.putIfAbsent(part, new Option(part.claim, claims, shared, signs));
            }
        }
        return List.copyOf(options.values());
    }

    private Map<String, Double> ofTheTopic(Part best, List<Part> topic) {
        List<Part> others = parts.stream().filter(one -> !best.isBeside(one)).toList();
        Set<String> terms = new HashSet<>(Subject.terms(best.topic.uri()));
        topic.forEach(one -> terms.addAll(one.claim.terms()));
        double mostLexical = most(parts, one -> one.claim.lexical(), 1e-9);
        ToDoubleFunction<Part> words = one -> one.claim.lexical() / mostLexical;
        ToDoubleFunction<Part> meaning = one -> ReadingClues.meaning(one.claim);
        String heading = String.join(" ", best.topic.headings());
        Map<String, Double> signs = new LinkedHashMap<>();
        signs.put("trouble", yes(trouble));
        signs.put("usually-near", logit(usual.near()));
        signs.put("topic-score", best.score);
        signs.put("topic-lead", best.score - most(others, Part::score, -MOST_LOGIT));
        signs.put("topic-reading", most(topic, Part::reading, -MOST_LOGIT));
        signs.put("topic-reading-lead", lead(topic, others, Part::reading, -MOST_LOGIT));
        signs.put("topic-meaning", most(topic, meaning, 0));
        signs.put("topic-meaning-lead", lead(topic, others, meaning, 0));
        signs.put("topic-words-lead", lead(topic, others, words, 0));
        signs.put("topic-covers", covered(terms));
        signs.put("topic-covers-all", yes(terms.containsAll(question.terms())));
        signs.put("topic-lacks-of-a-quote", most(topic, Part::quoted, 0) >= Remedies.QUOTE ? 1 - covered(terms) : 0);
        signs.put("topic-has-names", yes(terms.containsAll(question.names())));
        signs.put("topic-quotes", Math.min(LONG_QUOTE, most(topic, Part::quoted, quoted(question, heading))));
        signs.put("topic-size", StrictMath.log(topic.size()));
        signs.put("heading-covers", covered(Terms.of(heading)));
        signs.put(
                "heading-asked",
                best.topic.headings().stream().mapToDouble(this::asked).max().orElse(0));
        signs.put("heading-asks", yes(best.topic.hasAQuestion()));
        return signs;
    }

    /** The score of a claim counts beside those of the others that say more than the trouble. */
    private void putRank(Map<String, Double> signs, Part part, List<Part> topic) {
        List<Part> telling =
                topic.stream().filter(one -> one.role != Role.REPEATS).toList();
        double behind = most(telling, Part::score, part.score) - part.score;
        double usually = part == parts.getFirst() ? usual.answers() : 0;
        signs.put("best", yes(part == topic.getFirst()));
        signs.put("usual-answer", usually);
        signs.put("usual-answer-helps", part.role == Role.HELPS ? usually : 0);
        signs.put("behind-the-best", behind);
        signs.put("behind-the-best-in-trouble", trouble ? behind : 0);
        signs.put("reading-behind", most(telling, Part::reading, part.reading()) - part.reading());
        signs.put("repeats", yes(part.role == Role.REPEATS));
        signs.put("one-of-few", part.role == Role.REPEATS ? 0 : 1.0 / telling.size());
        signs.put(
                "one-of-few-to-help",
                part.role == Role.HELPS ? 1.0 / helping(topic).count() : 0);
    }

    private void putPlace(Map<String, Double> signs, Part part, List<Part> topic) {
        long before = topic.stream().filter(one -> one.line() < part.line()).count();
        // where many troubles stand below one heading, only the lines tell what belongs to which
        Part named = Collections.max(topic, Comparator.comparingDouble(one -> one.claim.lexical()));
        int behind = part.line() - named.line();
        int firstHelp = helping(topic)
                .mapToInt(Part::line)
                .filter(line -> line >= named.line())
                .min()
                .orElse(0);
        boolean first = part.role == Role.HELPS && part.line() == firstHelp;
        signs.put("first-to-help", yes(first));
        signs.put("first-to-help-behind-the-trouble", yes(first && named.role == Role.REPEATS));
        signs.put("first-in-trouble", yes(trouble && before == 0));
        signs.put("early", 1.0 / (1 + before));
        signs.put("before-the-words", yes(behind < 0));
        signs.put("far-from-the-words", StrictMath.log1p(Math.abs(behind)));
        signs.put(
                "other-heading",
                yes(!part.topic.headings().equals(topic.getFirst().topic.headings())));
    }

    private static Stream<Part> helping(List<Part> topic) {
        return topic.stream().filter(one -> one.role == Role.HELPS);
    }

    private void putWording(Map<String, Double> signs, Part part) {
        double covers = covered(Terms.of(part.words));
        signs.put("covers", covers);
        signs.put("covers-the-trouble", trouble ? covers : 0);
        signs.put("quotes", trouble ? Math.clamp(part.quoted - 2.0, 0, LONG_QUOTE) : 0);
        signs.put("says-little-else", asked(part.words));
        signs.put("names-a-fault", yes(trouble && Trouble.isNamedBy(part.words)));
        signs.put("length", StrictMath.log1p(part.words.length()));
        signs.put("labelled-symptom", yes(RemedyWording.isLabelledASymptom(part.claim)));
        signs.put("labelled-remedy", yes(RemedyWording.isLabelledARemedy(part.claim)));
        for (RemedyWording wording : RemedyWording.values())
            signs.put(wording.name().toLowerCase(Locale.ROOT).replace('_', '-'), yes(wording.isIn(part.words)));
    }

    /** The share of the question's weight that {@code terms} have. */
    private double covered(Collection<String> terms) {
        double all = 1e-9;
        double there = 0;
        for (String term : question.terms()) {
            double weight = weights.getOrDefault(term, 1.0);
            all += weight;
            if (terms.contains(term)) there += weight;
        }
        return there / all;
    }

    /** The share of the terms of {@code text} that the question has; less for a short one, which may be no more than a name. */
    private double asked(String text) {
        List<String> terms = Terms.informative(text);
        return terms.stream().filter(question.words()::containsKey).count() / (terms.size() + 1.0);
    }

    private static double lead(List<Part> topic, List<Part> others, ToDoubleFunction<Part> sign, double least) {
        return most(topic, sign, least) - most(others, sign, least);
    }

    private static double most(List<Part> parts, ToDoubleFunction<Part> sign, double least) {
        return parts.stream().mapToDouble(sign).reduce(least, Math::max);
    }
}
