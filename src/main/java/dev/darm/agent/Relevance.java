package dev.darm.agent;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.codec.Hash;
import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.SaidAt;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.encoding.NamedDate;
import dev.darm.memory.encoding.Terms;
import dev.darm.memory.encoding.WeightsFile;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.Question;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The judge of how much each candidate has to do with a text, by which {@code recall} orders them: a weighted sum of what speaks for it alone and of what speaks for the claims around it. In a
 * chat an answer seldom has the words of what it answers, so chats and documents have weights of their own. One mix of the two, by the share of messages among the candidates, counts for all of
 * them, so that their sums compare.
 *
 * <p>The weights stand in {@value #FILE} beside this class; {@code bench/train-answers.sh} makes them.
 */
final class Relevance {

    static final String FILE = "recall.json";

    /** The names of the signs, in their order; none is more than 1. */
    static final List<String> NAMES = List.of(
            "words", // BM25F score, of the best candidate's
            "lead", // … beyond the next one's, for the best
            "numbers", // share of the text's numbers and codes that it has: a sentence encoder hardly tells two apart
            "meaning", // cosine of the sentence vectors
            "read", // the reranker read it
            "reading", // … and its logit
            "answers", // the logit of Ranker, which stands in where there is no sentence encoder
            "kind", // it has a thing of the kind that is asked for; not looked for in a quick search
            "asks", // it ends with a question mark
            "title", // the text names its outermost heading: the speaker, or the thing that a note is on
            "before", // what speaks for the claim before it, of the most for any
            "second-before",
            "behind",
            "second-behind",
            "section"); // … for the best three below its headings, or of its day in a chat

    /** The evidence that there is to judge by; each has weights of its own. */
    enum Evidence {
        WORDS,
        MEANING,
        READING;

        /** Its name in {@link #FILE}. */
        String key() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private record Weights(List<Double> documents, List<Double> chats) {}

    private static final class Shipped {
        static final Map<Evidence, Weights> WEIGHTS = read();
    }

    /** A logit beyond this, either way, says nothing more. */
    private static final double MOST_LOGIT = 6;

    /** A claim speaks for those around it by its likeness, and so many times by how likely it answers: {@link #UNREAD} where it was not read. Chosen. */
    private static final double TELLS = 1.3;

    private static final double UNREAD = 0.1;

    /** The candidates that {@link Ranker} looks at, unless more are wanted. */
    private static final int RANKED = 20;

    /** Lines at most to a claim before or behind. */
    private static final int NEAR = 4;

    private static final int OF_A_SECTION = 3;

    /** Numbers are looked for only in claims with this share of the best lexical score: one that has a rare number has more. */
    private static final double BY_NUMBERS = 0.5;

    /** So much is taken from the sum of a claim that only agents make: a document that is about as near goes first, one on another thing does not. Chosen. */
    private static final double TOLD = 0.7;

    private record Line(String uri, int line) {}

    private record Section(String uri, String name) {}

    private final String text;
    private final Found.Context found;
    private final List<Candidate> candidates;
    private final List<Section> sections = new ArrayList<>();
    private final Map<Line, Double> byLine = new HashMap<>();
    private final Map<Section, Double> bySection = new HashMap<>();
    private final double messages;

    Relevance(String text, Found.Context found) {
        this.text = text;
        this.found = found;
        this.candidates = found.candidates();
        double mostLexical = found.mostLexical();
        double[] tells = candidates.stream()
                .mapToDouble(one -> Math.max(0, one.likeness(mostLexical))
                        + TELLS * one.likely().orElse(UNREAD))
                .toArray();
        double most = 0;
        for (double one : tells) most = Math.max(most, one);
        Map<Section, List<Double>> members = new HashMap<>();
        int timed = 0;
        for (int i = 0; i < tells.length; i++) {
            Candidate claim = candidates.get(i);
            SourceRef source = claim.sources().getFirst();
            Optional<SaidAt> message =
                    claim.told() ? Optional.empty() : claim.said().filter(SaidAt::toTheMinute);
            if (message.isPresent()) timed++;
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
        this.messages = (double) timed / Math.max(1, candidates.size());
    }

    Evidence evidence() {
        if (Clues.wereRead(candidates)) return Evidence.READING;
        return candidates.stream().anyMatch(one -> one.meaning() != 0) ? Evidence.MEANING : Evidence.WORDS;
    }

    /** The share of the candidates that are messages of a chat, 0 to 1. */
    double messages() {
        return messages;
    }

    /**
     * The score of each candidate, in their order: its sum as a share of the most that there can be, 0 or less for one that has nothing to do with the text.
     *
     * @param wanted how many of the best will be kept
     */
    double[] scores(int wanted) {
        Weights both = Objects.requireNonNull(Shipped.WEIGHTS.get(evidence()));
        double[] weights = new double[NAMES.size()];
        double most = 0;
        for (int i = 0; i < weights.length; i++) {
            weights[i] = (1 - messages) * both.documents.get(i) + messages * both.chats.get(i);
            most += Math.max(0, weights[i]);
        }
        List<double[]> all = signs(wanted);
        double[] scores = new double[all.size()];
        for (int place = 0; place < scores.length; place++) {
            double sum = 0;
            for (int i = 0; i < weights.length; i++) sum += weights[i] * all.get(place)[i];
            // by half at most, so that nothing drops out for who said it
            if (candidates.get(place).told()) sum -= Math.clamp(sum / 2, 0, TOLD);
            scores[place] = sum / most;
        }
        return scores;
    }

    /** Those of each candidate, in their order. */
    List<double[]> signs(int wanted) {
        Evidence evidence = evidence();
        Question question = found.question(text);
        double[] answers = evidence == Evidence.WORDS ? byWords(question, wanted) : new double[candidates.size()];
        Optional<Fit> fit = evidence == Evidence.READING ? Optional.of(Fit.of(question)) : Optional.empty();
        double mostLexical = found.mostLexical();
        double nearest =
                candidates.stream().mapToDouble(Candidate::meaning).max().orElse(0);
        double second = candidates.stream()
                .mapToDouble(one -> -one.lexical())
                .sorted()
                .skip(1)
                .map(lexical -> -lexical / mostLexical)
                .findFirst()
                .orElse(0);
        Set<String> numbers = numbers(question);
        String lower = text.toLowerCase(Locale.ROOT);
        List<double[]> all = new ArrayList<>();
        for (int i = 0; i < candidates.size(); i++) {
            Candidate claim = candidates.get(i);
            double words = mostLexical == 0 ? 0 : claim.lexical() / mostLexical;
            double likely = claim.likely().orElse(0.5);
            String title = Headings.outermost(claim.heading()).toLowerCase(Locale.ROOT);
            double[] before = beside(claim, -1);
            double[] behind = beside(claim, 1);
            all.add(new double[] {
                words,
                words == 1 ? 1 - second : 0,
                words >= BY_NUMBERS ? share(numbers, claim) : 0,
                // one that was just learned has no vector yet, and counts as near as its words are good
                claim.meaning() == 0 ? words * nearest : claim.meaning(),
                claim.likely().isPresent() ? 1 : 0,
                bounded(StrictMath.log(likely / (1 - likely))),
                answers[i],
                fit.isPresent() && fit.get().kind(claim) == Kinds.Finding.THERE ? 1 : 0,
                claim.claim().text().endsWith("?") ? 1 : 0,
                !title.isBlank() && lower.contains(title) ? 1 : 0,
                before[0],
                before[1],
                behind[0],
                behind[1],
                bySection.getOrDefault(sections.get(i), 0.0)
            });
        }
        return all;
    }

    /** The terms with a digit, and codes in one piece: locker B12 is not locker A12. */
    private static Set<String> numbers(Question question) {
        return Stream.concat(
                        question.terms().stream(),
                        Terms.of(NamedDate.replaced(question.text(), any -> " ")).stream()
                                .filter(term -> !term.isEmpty() && Character.isLetter(term.charAt(0))))
                .filter(Question::hasDigit)
                .collect(Collectors.toSet());
    }

    private static double share(Set<String> wanted, Candidate claim) {
        if (wanted.isEmpty()) return 0;
        return (double) wanted.stream().filter(claim.terms()::contains).count() / wanted.size();
    }

    /** −1 to 1. */
    private static double bounded(double logit) {
        return Math.clamp(logit / MOST_LOGIT, -1, 1);
    }

    /** The shares of the two nearest lines in one direction; 0 where there is none. */
    private double[] beside(Candidate claim, int step) {
        SourceRef source = claim.sources().getFirst();
        double[] shares = new double[2];
        int met = 0;
        for (int away = 1; away <= NEAR && met < shares.length; away++) {
            Double share = byLine.get(new Line(source.uri(), source.line() + away * step));
            if (share != null) shares[met++] = share;
        }
        return shares;
    }

    /** The logit of {@link Ranker} for each candidate, as 0 to 1. It looks only at those that are most alike, and the others count as the worst of these. */
    private double[] byWords(Question question, int wanted) {
        List<Candidate> alike = candidates.stream()
                .sorted(Comparator.comparingDouble(one -> -one.lexical()))
                .limit(Math.max(wanted, RANKED))
                .toList();
        Map<Hash, Double> scores = new HashMap<>();
        for (Ranker.Ranked one :
                Ranker.shipped().judge(question, alike, found.weights()).ranked())
            scores.put(one.candidate().claim().id(), (1 + bounded(one.score())) / 2);
        double worst =
                scores.values().stream().mapToDouble(Double::doubleValue).min().orElse(0);
        return candidates.stream()
                .mapToDouble(one -> scores.getOrDefault(one.claim().id(), worst))
                .toArray();
    }

    private static Map<Evidence, Weights> read() {
        JsonNode file = WeightsFile.beside(Ranker.class, FILE);
        Map<Evidence, Weights> all = new EnumMap<>(Evidence.class);
        for (Evidence evidence : Evidence.values()) {
            JsonNode both = file.path(evidence.key());
            all.put(
                    evidence,
                    new Weights(
                            Ranker.logistic(both, "documents", NAMES).weights(),
                            Ranker.logistic(both, "chats", NAMES).weights()));
        }
        return all;
    }
}
