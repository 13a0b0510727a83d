package dev.darm.agent;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.memory.claim.SaidAt;
import dev.darm.memory.encoding.Language;
import dev.darm.memory.encoding.Texts;
import dev.darm.memory.encoding.WeightsFile;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Question;
import dev.darm.memory.recall.Trouble;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * The judge of what helps with a {@link Trouble}, or answers the question of a FAQ ({@code docs/decisions/0060-remedies.md}). The {@link Ranker} likes best the sentence that
 * quotes the error, and takes the sentences of one {@link HelpTopic} for rivals. Two logistic regressions over {@link RemedySigns} say instead how likely a topic is the
 * right one, and how likely a claim in it tells the cause or the cure. {@code bench/train-remedies.sh} makes their weights.
 */
final class Remedies {

    /** So many words in a row are a quotation. */
    static final int QUOTE = 3;

    /** From there on the ranker's own answer stands, unless it may only repeat the trouble. The usual caution. */
    private static final double SURE = 0.7;

    private static final class Shipped {
        static final JsonNode WEIGHTS = WeightsFile.beside(Remedies.class, "remedies.json");
    }

    /** How likely the topic of {@code option} is the right one, and its claim answers; 0 to 1. */
    private record Weighed(RemedySigns.Option option, double topic, double answers) {}

    private Remedies() {}

    /** The judgement of the ranker, or that of this judge where it is the better one. */
    static Ranker.Judgement judge(Question question, List<Candidate> candidates, Map<String, Double> weights) {
        Ranker.Judgement usual = Ranker.shipped().judge(question, candidates, weights);
        if (!areAskedFor(question, usual)) return usual;
        Candidate first = usual.ranked().getFirst().candidate();
        List<RemedySigns.Option> options = new RemedySigns(question, usual, weights).options();
        if (usual.answers() < SURE || Trouble.mayBeToldBy(question) && !helpsByItself(question, first))
            return byTopic(question, usual, options, candidates);
        boolean doubted =
                HelpTopic.of(first).helps() && new RemedyDoubts(question, options.getFirst()).arise(candidates);
        return doubted
                ? new Ranker.Judgement(usual.ranked(), usual.nearest(), Ranker.DOUBTFUL, usual.near(), 0, false)
                : usual;
    }

    private static Ranker.Judgement byTopic(
            Question question, Ranker.Judgement usual, List<RemedySigns.Option> all, List<Candidate> candidates) {
        JsonNode model = Shipped.WEIGHTS.path(Clues.wereRead(candidates) ? "reading" : "words");
        List<Weighed> options = all.stream()
                .map(one -> weighed(one, model))
                .sorted(Comparator.comparingDouble(one -> -one.answers))
                .toList();
        List<Candidate> claims = options.stream().map(one -> one.option.claim()).toList();
        List<Ranker.Ranked> ranked = new ArrayList<>();
        options.forEach(one -> ranked.add(new Ranker.Ranked(one.option.claim(), ReadingClues.logit(one.answers))));
        usual.ranked().stream().filter(one -> !claims.contains(one.candidate())).forEach(ranked::add);
        Weighed best = options.getFirst();
        RemedyDoubts doubts = new RemedyDoubts(question, best.option);
        double most = doubts.arise(candidates) || doubts.isInOtherWords() ? Ranker.DOUBTFUL : 1;
        return new Ranker.Judgement(
                ranked,
                claims.stream().limit(Ranker.SHOWN).toList(),
                Math.min(most, best.answers),
                best.topic,
                0,
                true);
    }

    /** Whether the best of {@code usual} stands in a topic, or quotes the trouble. Not in chats and among the words of agents, which have no topics. */
    static boolean areAskedFor(Question question, Ranker.Judgement usual) {
        if (usual.ranked().isEmpty() || question.language() != Language.ENGLISH) return false;
        Candidate best = usual.ranked().getFirst().candidate();
        if (best.told()
                || Ranker.rejected(best)
                || best.said().filter(SaidAt::toTheMinute).isPresent()) return false;
        String text = best.claim().text();
        return HelpTopic.of(best).isWantedBy(question)
                || Trouble.isToldBy(question) && Trouble.isIn(text) && RemedySigns.quoted(question, text) >= QUOTE;
    }

    /** Outside a topic, as in a manual, a sentence with the words of a trouble mostly explains it too; so does one that has them as its term. */
    private static boolean helpsByItself(Question question, Candidate claim) {
        return switch (RemedyWording.roleOf(claim)) {
            case HELPS -> true;
            case REPEATS -> false;
            case UNKNOWN ->
                !HelpTopic.of(claim).helps() || explainsATerm(question, claim) || !restates(question, claim);
        };
    }

    /** A fact, a warning or a special case that the ranker has found is no such sentence. */
    private static boolean restates(Question question, Candidate claim) {
        String words = RemedyWording.ownWords(claim);
        return Trouble.isIn(words) || Trouble.isToldBy(question) && RemedySigns.quoted(question, words) >= QUOTE;
    }

    /** As "4C: No water supply" does for "washer error 4C". */
    private static boolean explainsATerm(Question question, Candidate claim) {
        String[] parts = RemedyWording.ownWords(claim).split(": ", 2);
        List<String> asked = Texts.lowerCaseWords(question.text());
        return parts.length == 2
                && asked.containsAll(Texts.lowerCaseWords(parts[0]))
                && RemedySigns.quoted(question, parts[1]) < QUOTE;
    }

    private static Weighed weighed(RemedySigns.Option option, JsonNode model) {
        double topic = probability(model, "topic", option.ofTopic());
        return new Weighed(option, topic, topic * probability(model, "claim", option.own()));
    }

    private static double probability(JsonNode model, String name, Map<String, Double> signs) {
        return Ranker.sigmoid(
                Ranker.logistic(model, name, List.copyOf(signs.keySet())).score(numbers(signs)));
    }

    static double[] numbers(Map<String, Double> signs) {
        return signs.values().stream().mapToDouble(Double::doubleValue).toArray();
    }
}
