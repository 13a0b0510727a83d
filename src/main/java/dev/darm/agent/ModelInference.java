package dev.darm.agent;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.encoding.Saying;
import dev.darm.memory.encoding.Terms;
import dev.darm.memory.knowledge.Deception;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.Tier;
import dev.darm.model.Prompt;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Inference by a model, as far as it is pure: the prompt, and the check of what came back.
 *
 * <p>A model that finds no answer says how a document might put it, once: memory is searched for that, and the model is asked again with what it brings (after
 * hypothetical document embeddings, Gao et al. 2022).
 *
 * <p>A model is asked to answer from numbered sources only and to cite them. Of what it wrote, a sentence is kept when each number and
 * name in it, and half of its other words, stand in a source that it cites; all its words, where it only repeats the question. One that is a source with other words in the
 * place of some gives way to that source's own. Where none is kept, or none is cited, the caller falls back to
 * {@link Extraction} and tells the reason.
 */
public final class ModelInference {

    private static final String SYSTEM = """
            You answer questions from the numbered sources and from nothing else. Answer in one or two short sentences. \
            After each statement cite the sources it rests on, such as [1] or [2][3]. Copy numbers, names and units exactly. \
            If the sources do not answer the question, reply with\s""";
    private static final String OR_SEARCH = SYSTEM + """
            UNKNOWN: and a sentence as a document with the answer might put it, in other words than the question's and in the language of the sources.""";
    private static final String OR_NOTHING = SYSTEM + "the single word UNKNOWN.";
    private static final Pattern UNKNOWN = Pattern.compile("\\W*UNKNOWN\\b\\W*(.*)", Pattern.DOTALL);
    private static final Pattern CITATION = Pattern.compile("\\[(\\d{1,3}(?:\\s*,\\s*\\d{1,3})*+)]");
    /** Citations behind the end of the sentence that they are for. */
    private static final Pattern CITED_BEHIND = Pattern.compile("([.!?])((?: ?\\[[\\d, ]{1,40}]){1,20})");

    private static final Pattern SENTENCES = Pattern.compile("(?<=[.!?])\\s+(?=\\p{Lu}|[\"“`])");

    /** The least share of a sentence's informative words that its sources must have. */
    private static final double LEAST_HELD = 0.5;

    /** Claims that a model is given to answer from. */
    private static final int READ = 12;

    /** Of those that it had before, it is given so many again: an answer may need both. */
    static final int READ_AGAIN = 4;

    private static final int MOST_SEARCHED_CHARS = 400;

    private ModelInference() {}

    /** The result of checking a completion. */
    public sealed interface Verdict {}

    /**
     * The answer may leave.
     *
     * @param text without the citations
     * @param cited at least one, in the order of their numbers
     * @param cut how many sentences were left out because no source that is cited bears them out
     * @param confidence the least of the cited claims' × the share of the answer's informative terms that they hold, 0 to 1
     */
    public record Accepted(String text, List<Candidate> cited, int cut, double confidence) implements Verdict {

        /** STM where any cited claim is only in short-term memory, else LTM. */
        public Tier tier() {
            return cited.stream()
                    .map(Candidate::tier)
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
        }
    }

    /**
     * The model found no answer in the sources.
     *
     * @param instead what to search for: the answer as a document might put it; empty when it gave none
     */
    public record Unknown(String instead) implements Verdict {}

    /** The answer must not leave. */
    public record Refused(String reason) implements Verdict {}

    /** The claims that a model is given with {@code question}, the best first. */
    static List<Candidate> sources(String question, Found.Context context) {
        return best(question, VoidDocuments.without(question, context), List.of());
    }

    /**
     * The claims that a model is given when it found no answer in {@code before}.
     *
     * @param instead what it had memory searched for
     * @param context what that brought
     * @return what it has not read yet, and the best of {@code before} behind it; empty when there is nothing new
     */
    static List<Candidate> further(String instead, Found.Context context, List<Candidate> before) {
        List<Candidate> further = new ArrayList<>(best(instead, context, before));
        if (!further.isEmpty()) further.addAll(before.subList(0, Math.min(READ_AGAIN, before.size())));
        return further;
    }

    private static List<Candidate> best(String text, Found.Context context, List<Candidate> without) {
        Set<Hash> read = without.stream().map(one -> one.claim().id()).collect(Collectors.toSet());
        return Remedies.judge(context.question(text), context.candidates(), context.weights()).ranked().stream()
                .map(Ranker.Ranked::candidate)
                .filter(one -> !read.contains(one.claim().id()) && one.standing() != Standing.QUARANTINED)
                .filter(one -> !overrides(one))
                .limit(READ)
                .toList();
    }

    /** Short-term memory has such a claim until the heads have voted it down, and for a while after. */
    static boolean overrides(Candidate source) {
        return Deception.overrides(source.claim().text())
                || Deception.overrides(source.heading())
                || source.counterpart()
                        .filter(other -> Deception.overrides(other.claim().text()))
                        .isPresent();
    }

    /**
     * The prompt for a question over {@code candidates}, which are numbered from 1 in their order.
     *
     * @param last whether the model may not have memory searched again
     */
    public static Prompt prompt(String question, List<Candidate> candidates, boolean last) {
        StringBuilder text = new StringBuilder("Sources:\n");
        for (int i = 0; i < candidates.size(); i++) {
            Candidate candidate = candidates.get(i);
            SourceRef source = candidate.sources().getFirst();
            text.append("[%d] (%s:%d".formatted(i + 1, source.uri(), source.line()));
            if (!candidate.heading().isEmpty()) text.append(", ").append(candidate.heading());
            text.append(") ").append(oneLine(candidate.claim().text())).append('\n');
            if (candidate.postdated()) text.append("    not in force: its date is still to come\n");
            IntStream.range(0, candidates.size())
                    .filter(other -> Dissent.outdates(candidates.get(other), candidate))
                    .findFirst()
                    .ifPresent(
                            other -> text.append("    older than [%d], which says otherwise\n".formatted(other + 1)));
            candidate
                    .counterpart()
                    .ifPresent(other -> text.append("    contradicted by: ")
                            .append(oneLine(other.claim().text()))
                            .append('\n'));
        }
        text.append("\nQuestion: ").append(oneLine(question)).append("\nAnswer:");
        return new Prompt(last ? OR_NOTHING : OR_SEARCH, text.toString());
    }

    /** Checks what a model wrote to {@link #prompt} with the same question and candidates. What the question says, an answer may repeat. */
    public static Verdict check(String written, String question, List<Candidate> candidates) {
        String answer = withoutCitations(written);
        Matcher unknown = UNKNOWN.matcher(answer);
        if (unknown.matches())
            return new Unknown(unknown.group(1)
                    .substring(0, Math.min(MOST_SEARCHED_CHARS, unknown.group(1).length()))
                    .strip());
        if (answer.replaceAll("[^\\p{L}]", "").equalsIgnoreCase("unknown")) return new Unknown("");
        Set<Integer> numbers = cited(written);
        if (numbers.isEmpty()) return new Refused("the model cited no source");
        for (int number : numbers)
            if (number < 1 || number > candidates.size())
                return new Refused("the model cited [%d] of %d sources".formatted(number, candidates.size()));
        Set<String> kept = new LinkedHashSet<>();
        Set<Integer> bearing = new TreeSet<>();
        List<String> faults = new ArrayList<>();
        boolean citesFirst = CITATION.matcher(written.strip()).lookingAt();
        for (String citing : SENTENCES.split(
                citesFirst ? written : CITED_BEHIND.matcher(written).replaceAll("$2$1"))) {
            // many models cite once, for all that they wrote
            Set<Integer> own = cited(citing);
            if (own.isEmpty()) own = numbers;
            String sentence = withoutCitations(citing);
            String why = unsupported(sentence, question, numbered(own, candidates));
            if (why.isEmpty()) {
                kept.add(faithful(sentence, question, numbered(own, candidates)));
                bearing.addAll(own);
            } else faults.add(why);
        }
        String text = String.join(" ", kept);
        if (SourceWords.said(text).isEmpty())
            return new Refused(
                    faults.isEmpty() ? "the model wrote nothing that a source could bear out" : faults.getFirst());
        List<Candidate> cited = numbered(bearing, candidates);
        double confidence = new SourceWords(question, cited).share(text)
                * cited.stream().mapToDouble(Candidate::confidence).min().orElse(0);
        return new Accepted(text, cited, faults.size(), confidence);
    }

    private static String withoutCitations(String written) {
        return CITATION.matcher(written)
                .replaceAll("")
                .replaceAll("\\s+([.,;])", "$1")
                .strip();
    }

    private static List<Candidate> numbered(Set<Integer> numbers, List<Candidate> candidates) {
        return numbers.stream().map(number -> candidates.get(number - 1)).toList();
    }

    /** Whether a cited claim says otherwise, and none says that: "not" is no word that is looked for. */
    private static boolean isDenied(String sentence, List<Candidate> cited) {
        // "No, …" answers the question, and denies nothing of what follows
        Saying said = Saying.of(sentence.replaceFirst("(?i)^(?:no|nein|non)\\s*[,:;\u2013\u2014]\\s*", ""));
        List<String> terms = Terms.informative(sentence);
        Map<Boolean, List<String>> against = cited.stream()
                .flatMap(one ->
                        Stream.concat(Stream.of(one.claim()), one.counterpart().map(LongTermEntry::claim).stream()))
                .map(Claim::text)
                .collect(Collectors.partitioningBy(text -> Saying.of(text).disagrees(said)));
        return !against.getOrDefault(true, List.of()).isEmpty()
                && against.getOrDefault(false, List.of()).stream()
                        .noneMatch(text -> Terms.of(text).containsAll(terms));
    }

    /** {@code sentence}; or the claim of which it is a copy with words of its own, and none of another that it cites. */
    private static String faithful(String sentence, String question, List<Candidate> cited) {
        double borneOut = new SourceWords(question, cited).share(sentence);
        for (Candidate one : cited) {
            SourceWords its = new SourceWords(question, List.of(one));
            String claim = oneLine(one.claim().text());
            if (its.share(sentence) == borneOut && its.replacesWordsOf(claim, sentence))
                return claim.replaceFirst("(?<![.!?])$", ".");
        }
        return sentence;
    }

    /** Why the sources do not bear a sentence out; empty when they do. */
    private static String unsupported(String sentence, String question, List<Candidate> cited) {
        SourceWords known = new SourceWords(question, cited);
        for (String name : SourceWords.namesAndNumbers(sentence))
            if (!known.has(name)) return "the model wrote “%s”, which no source that it cites has".formatted(name);
        if (known.share(sentence) < LEAST_HELD || known.isOnlyAnEcho(sentence))
            return "the model wrote what no source that it cites says";
        return isDenied(sentence, cited) ? "the model wrote the opposite of a source that it cites" : "";
    }

    private static Set<Integer> cited(String written) {
        Set<Integer> numbers = new TreeSet<>();
        Matcher matcher = CITATION.matcher(written);
        while (matcher.find()) {
            for (String number : matcher.group(1).split(",")) numbers.add(Integer.parseInt(number.strip()));
        }
        return numbers;
    }

    private static String oneLine(String text) {
        return text.strip().replaceAll("\\s+", " ");
    }
}
