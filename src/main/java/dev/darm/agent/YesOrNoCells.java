package dev.darm.agent;

import dev.darm.memory.encoding.Terms;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Question;
import dev.darm.memory.recall.Row;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Tells the rows that say the opposite of what a question picks by: "Purge: No" has all words of "Which file system gets purged?". In English. */
final class YesOrNoCells {

    /** "What is the backup of /home?" picks no row, and "No" answers it. */
    private static final Pattern PICKS =
            Pattern.compile("(?i)\\W*+(?:which |who |what (?!(?:is|are|was|were|does|do|did|about)\\b))");

    /** Ways to turn a question that are no terms. */
    private static final Pattern TURNS = Pattern.compile("(?i)\\b(?:or|off|out|except|but|from)\\b");

    private YesOrNoCells() {}

    /** {@code asked} without such rows. */
    static TimeOfQuestion withoutTheOpposite(TimeOfQuestion asked) {
        Question question = asked.found().question(asked.question());
        if (!PICKS.matcher(question.text()).lookingAt()
                || TURNS.matcher(question.text()).find()) return asked;
        List<Candidate> all = asked.found().candidates();
        List<Candidate> kept =
                all.stream().filter(one -> !isOpposite(question, one)).toList();
        return kept.size() == all.size() || kept.isEmpty()
                ? asked
                : new TimeOfQuestion(asked.question(), asked.found().with(kept));
    }

    private static boolean isOpposite(Question question, Candidate claim) {
        Row row = Row.of(claim.claim().text());
        List<Row.Cell> named = row.cells().stream()
                .filter(cell -> (cell.saysYes() || cell.saysNo()) && cell.isNamedBy(question.terms()))
                // "Not tested: Yes"
                .filter(cell -> Collections.disjoint(Question.turning(cell.head()), Question.NEGATIONS))
                .toList();
        if (named.isEmpty() || !namesOnlyItsTable(question, claim, row)) return false;
        if (Collections.disjoint(question.turns(), Question.NEGATIONS))
            return named.stream().anyMatch(Row.Cell::saysNo);
        // of several columns nobody knows which is denied
        return named.size() == 1 && named.getFirst().saysYes();
    }

    /** Any other word may name this very row, or turn the question as "exempt" does. */
    private static boolean namesOnlyItsTable(Question question, Candidate claim, Row row) {
        Set<String> terms = new HashSet<>(Terms.english(claim.heading()));
        row.cells().forEach(cell -> terms.addAll(cell.terms()));
        return terms.containsAll(question.terms());
    }
}
