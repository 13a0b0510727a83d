package dev.darm.agent;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.SaidAt;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Found;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The degree to which each candidate has to do with a text: a weighted sum of what speaks for it alone (its words, its meaning, what a reranker says) and of what speaks for the claims around it. In a chat
 * an answer seldom has the words of what it answers, so there the surroundings count more.
 *
 * <p>The weights were chosen on seven long conversations and six sets of questions on documents ({@code docs/performance.md}); the best lexical score counts 1.
 */
final class Relevance {

    /**
     * The weights for one kind of text.
     *
     * @param meaning of the cosine of the sentence vectors
     * @param title where the text names the outermost heading: the author of a message, the thing that a note is on
     * @param before of the nearest claim before it, and {@code further} of the one before that
     * @param behind of each of the two claims behind it
     * @param section of the best three below the same headings, or of the same day of a chat
     */
    private record Weights(double meaning, double title, double before, double further, double behind, double section) {

        static final Weights DOCUMENTS = new Weights(3, 0.25, 0.12, 0, 0, 0.35);
        static final Weights CHATS = new Weights(0.5, 0.55, 0.35, 0.3, 0.15, 0.85);

        /** One set for all candidates, so that their sums compare: between the two, by the share of {@code messages}, 0 to 1. */
        static Weights of(double messages) {
            return new Weights(
                    between(DOCUMENTS.meaning, CHATS.meaning, messages),
                    between(DOCUMENTS.title, CHATS.title, messages),
                    between(DOCUMENTS.before, CHATS.before, messages),
                    between(DOCUMENTS.further, CHATS.further, messages),
                    between(DOCUMENTS.behind, CHATS.behind, messages),
                    between(DOCUMENTS.section, CHATS.section, messages));
        }

        private static double between(double from, double to, double share) {
            return from + share * (to - from);
        }

        double surroundings() {
            return title + before + further + 2 * behind + section;
        }
    }

    /** A claim that ends with a question mark loses so much. */
    private static final double ASKS = 0.3;

    /** A claim that the reranker read gains {@code READ + BY_LOGIT * logit}, for logits up to {@link #MOST_LOGIT} either way. */
    private static final double READ = 1.1;

    private static final double BY_LOGIT = 0.3;
    private static final double MOST_LOGIT = 6;

    /** Beside what a reranker says the surroundings count so many times as much. */
    private static final double BESIDE_READING = 2;

    /** A claim speaks for those around it by its likeness, and so many times by how likely it answers: {@link #UNREAD} where it was not read. */
    private static final double TELLS = 1.3;

    private static final double UNREAD = 0.1;

    /** The weight of a logit of {@link Ranker}, which stands in where there is no sentence encoder. */
    private static final double BY_WORDS = 0.1;

    /** The candidates that {@link Ranker} looks at, unless more are wanted. */
    private static final int RANKED = 20;

    /** Lines at most to a claim before or behind. */
    private static final int NEAR = 4;

    private static final int OF_A_SECTION = 3;

    private record Line(String uri, int line) {}

    private record Section(String uri, String name) {}

    private final List<Candidate> candidates;
    private final List<Section> sections = new ArrayList<>();
    private final Map<Line, Double> byLine = new HashMap<>();
    private final Map<Section, Double> bySection = new HashMap<>();
    private final Weights weights;

    private Relevance(Found.Context found) {
        this.candidates = found.candidates();
        double mostLexical = found.mostLexical();
        double[] tells = candidates.stream()
                .mapToDouble(one -> Math.max(0, one.likeness(mostLexical))
                        + TELLS * one.likely().orElse(UNREAD))
                .toArray();
        double most = 0;
        for (double one : tells) most = Math.max(most, one);
        Map<Section, List<Double>> members = new HashMap<>();
        int messages = 0;
        for (int i = 0; i < tells.length; i++) {
            Candidate claim = candidates.get(i);
            SourceRef source = claim.sources().getFirst();
            Optional<SaidAt> message =
                    claim.told() ? Optional.empty() : claim.said().filter(SaidAt::toTheMinute);
            if (message.isPresent()) messages++;
            sections.add(new Section(source.uri(), message.map(SaidAt::day).orElse(claim.heading())));
            double share = most > 0 ? tells[i] / most : 0;
            members.computeIfAbsent(sections.get(i), none -> new ArrayList<>()).add(share);
            byLine.merge(new Line(source.uri(), source.line()), share, Math::max);
        }
        members.forEach((section, shares) -> {
            shares.sort(Comparator.reverseOrder());
            double sum = 0;
            for (double share : shares.subList(0, Math.min(OF_A_SECTION, shares.size()))) sum += share;
            bySection.put(section, sum / OF_A_SECTION);
        });
        this.weights = Weights.of((double) messages / Math.max(1, candidates.size()));
    }

    /**
     * The score of each candidate, in their order: at most 1, and 0 or less for one that has nothing to do with {@code text}.
     *
     * @param wanted how many of the best will be kept
     */
    static double[] of(String text, Found.Context found, int wanted) {
        List<Candidate> candidates = found.candidates();
        Relevance all = new Relevance(found);
        boolean read = Clues.wereRead(candidates);
        boolean meant = candidates.stream().anyMatch(one -> one.meaning() != 0);
        double[] ranked = read || meant ? new double[candidates.size()] : byWords(text, found, wanted);
        double scale = read ? BESIDE_READING : 1;
        double most = 1
                + (meant ? all.weights.meaning : 0)
                + (read ? READ + BY_LOGIT * MOST_LOGIT : meant ? 0 : BY_WORDS * MOST_LOGIT)
                + scale * all.weights.surroundings();
        double mostLexical = found.mostLexical();
        double nearest =
                candidates.stream().mapToDouble(Candidate::meaning).max().orElse(0);
        String lower = text.toLowerCase(Locale.ROOT);
        double[] scores = new double[candidates.size()];
        for (int i = 0; i < scores.length; i++) {
            Candidate claim = candidates.get(i);
            double words = mostLexical == 0 ? 0 : claim.lexical() / mostLexical;
            // one that was just learned has no vector yet, and counts as near as its words are good
            double meaning = claim.meaning() == 0 ? words * nearest : claim.meaning();
            double alone = Math.max(0, words + all.weights.meaning * meaning + ranked[i] + reading(claim));
            scores[i] = Math.min(1, (alone + scale * all.surroundings(i, lower)) / most);
        }
        return scores;
    }

    private static double reading(Candidate claim) {
        if (claim.likely().isEmpty()) return 0;
        double likely = claim.likely().getAsDouble();
        return READ + BY_LOGIT * Math.clamp(StrictMath.log(likely / (1 - likely)), -MOST_LOGIT, MOST_LOGIT);
    }

    private double surroundings(int place, String text) {
        Candidate claim = candidates.get(place);
        SourceRef source = claim.sources().getFirst();
        String title = Headings.outermost(claim.heading()).toLowerCase(Locale.ROOT);
        return (!title.isBlank() && text.contains(title) ? weights.title : 0)
                - (claim.claim().text().endsWith("?") ? ASKS : 0)
                + beside(source, -1, weights.before, weights.further)
                + beside(source, 1, weights.behind, weights.behind)
                + weights.section * bySection.getOrDefault(sections.get(place), 0.0);
    }

    /** The nearest lines count first. */
    private double beside(SourceRef source, int step, double... each) {
        double sum = 0;
        int met = 0;
        for (int away = 1; away <= NEAR && met < each.length; away++) {
            Double share = byLine.get(new Line(source.uri(), source.line() + away * step));
            if (share != null) sum += each[met++] * share;
        }
        return sum;
    }

    /** The score that {@link Ranker} adds to each candidate. It looks only at those that are most alike, and the others count as the worst of these. */
    private static double[] byWords(String text, Found.Context found, int wanted) {
        List<Candidate> alike = found.candidates().stream()
                .sorted(Comparator.comparingDouble(one -> -one.lexical()))
                .limit(Math.max(wanted, RANKED))
                .toList();
        Map<Hash, Double> scores = new HashMap<>();
        for (Ranker.Ranked one : Ranker.shipped()
                .judge(found.question(text), alike, found.weights())
                .ranked()) scores.put(one.candidate().claim().id(), BY_WORDS * one.score());
        double worst =
                scores.values().stream().mapToDouble(Double::doubleValue).min().orElse(0);
        return found.candidates().stream()
                .mapToDouble(one -> scores.getOrDefault(one.claim().id(), worst))
                .toArray();
    }
}
