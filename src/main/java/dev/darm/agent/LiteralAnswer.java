package dev.darm.agent;

import dev.darm.memory.encoding.Terms;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.Question;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The test whether words settle a question, so that no reranker has to read, which takes ten times as long and more. That the words are sure is not enough, for they
 * were of "Start the spray in May" when asked what it costs: the claim must have every word of the question, and a thing of the kind that is asked for.
 */
final class LiteralAnswer {

    /** Chosen on notes, tables and manuals ({@code docs/performance.md}). */
    private static final double SURE = 0.85;

    private static final Pattern ASKS_FOR_A_THING = Pattern.compile("(?i)^\\W*(?:what|which)\\b");

    /** The terms of a question have only the parts of such a name, which may stand anywhere in a claim. */
    private static final Pattern SNAKE_CASE = Pattern.compile("(?<![\\w.-])\\p{Alnum}++(?:_\\p{Alnum}++)++(?![.-]\\w)");

    private static final Pattern ASKS_WHAT_IT_DOES = Pattern.compile("(?i)^\\W*what does .{1,60} do\\b");

    /** The words by which a setting is declared, and not explained. */
    private static final List<String> DECLARING =
            Terms.of("default type boolean bool string integer int number list true false yes optional required");

    private static final Pattern ASKS_FOR_A_NAME = Pattern.compile("(?i)\\bthe names? of\\b");
    private static final Pattern NAMING = Pattern.compile("(?i)\\b(?:name[sd]?|called)\\b");
    private static final Pattern COUNTED = Pattern.compile("(?i)\\bhow many ([a-z]++)");

    /** The words from a count to what it counts. Chosen. */
    private static final int BESIDE = 3;

    private LiteralAnswer() {}

    /** Whether {@code outcome} is such an answer, among what was {@code found} for {@code text} and is not read yet. */
    static boolean is(Extraction.Outcome outcome, String text, Found.Context found) {
        if (!(outcome instanceof Extraction.Supported answer) || answer.support() < SURE) return false;
        // the reranker helps to tell whether a later word is an update
        if (answer.candidate().told()
                && (answer.before().isPresent() || !answer.also().isEmpty())) return false;
        Question question = found.question(text);
        // any option or command passes for a way, whatever it does
        if (Kinds.asksForAWay(text) || FilePaths.lacksOne(question.text(), answer.candidate())) return false;
        // one word may mean anything, and the reranker knows what a slip stood for
        if (question.terms().size() < 2 || !found.meant().isEmpty()) return false;
        if (ASKS_WHAT_IT_DOES.matcher(text).find() && onlyDeclares(answer.candidate(), question)) return false;
        return answer.candidate().terms().containsAll(question.terms())
                && hasWhatIsNoTerm(text, answer.candidate())
                && SNAKE_CASE
                        .matcher(text)
                        .results()
                        .allMatch(name ->
                                answer.candidate().terms().contains(name.group().toLowerCase(Locale.ROOT)))
                && switch (Fit.of(question).kind(answer.candidate())) {
                    case THERE -> true;
                    case MISSING -> false;
                    // no form tells a reason, a way, or a yes from a no
                    case ANY -> ASKS_FOR_A_THING.matcher(text).find() && isAlone(answer.candidate(), question, found);
                };
    }

    /** Any figure passes for a count, so it must stand by what is counted; and any capital for a name, so the claim must speak of one. */
    private static boolean hasWhatIsNoTerm(String text, Candidate candidate) {
        String claim = candidate.claim().text();
        if (ASKS_FOR_A_NAME.matcher(text).find()) return NAMING.matcher(claim).find();
        Matcher counted = COUNTED.matcher(text);
        if (!counted.find()) return true;
        List<String> terms = Terms.of(claim);
        String thing = Terms.of(counted.group(1)).getFirst();
        return IntStream.range(0, terms.size())
                .filter(at -> terms.get(at).equals(thing))
                .anyMatch(at -> terms.subList(Math.max(0, at - BESIDE), Math.min(terms.size(), at + BESIDE)).stream()
                        .anyMatch(WrittenNumbers::isOne));
    }

    /** As "`MinimalSteps` - boolean (default: true)" does: the sentence behind it tells what that does, and lacks its name. */
    private static boolean onlyDeclares(Candidate claim, Question question) {
        List<String> terms = new ArrayList<>(Terms.carrying(claim.claim().text()));
        terms.removeAll(Terms.of(claim.heading()));
        terms.removeAll(question.terms());
        return DECLARING.containsAll(terms);
    }

    /** Whether no other sentence of a document has all the words too: they do not tell what a setting does from what its default is. */
    private static boolean isAlone(Candidate best, Question question, Found.Context found) {
        return found.candidates().stream()
                .noneMatch(one -> !one.told()
                        && !one.claim().equals(best.claim())
                        && one.terms().containsAll(question.terms()));
    }
}
