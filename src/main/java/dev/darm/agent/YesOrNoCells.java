package dev.darm.agent;

import dev.darm.memory.encoding.Terms;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Question;
import dev.darm.memory.recall.Row;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

/** Tells the rows that say the opposite of what a question picks by: "Purge: No" has all words of "Which file system gets purged?". In English. */
final class YesOrNoCells {

    /** "What is the backup of /home?" picks no row, and "No" answers it. */
    private static final Pattern PICKS =
            Pattern.compile("(?i)\\W*+(?:which |who |what (?!(?:is|are|was|were|does|do|did|about)\\b))");

    private static final Pattern YES = Pattern.compile("(?i)(?:yes|true|[\u2713\u2714\u2705]\uFE0F?)\\.?");
    private static final Pattern NO = Pattern.compile("(?i)(?:no|false|[\u2717\u2718\u274C]\uFE0F?)\\.?");

    private YesOrNoCells() {}

    /** {@code asked} without such rows. */
    static TimeOfQuestion withoutTheOpposite(TimeOfQuestion asked) {
        Question question = asked.found().question(asked.question());
        if (!PICKS.matcher(question.text()).lookingAt()) return asked;
        List<Candidate> all = asked.found().candidates();
        List<Candidate> kept =
                all.stream().filter(one -> !isOpposite(question, one)).toList();
        return kept.size() == all.size() || kept.isEmpty()
                ? asked
                : new TimeOfQuestion(asked.question(), asked.found().with(kept));
    }

    private static boolean isOpposite(Question question, Candidate row) {
        List<Row.Cell> named = Row.of(row.claim().text()).cells().stream()
                .filter(cell -> YES.matcher(cell.value()).matches()
                        || NO.matcher(cell.value()).matches())
                .filter(cell -> !cell.terms().isEmpty() && question.terms().containsAll(cell.terms()))
                // "Not tested: Yes"
                .filter(cell -> Collections.disjoint(Question.turning(cell.head()), Question.NEGATIONS))
                .toList();
        if (Collections.disjoint(question.turns(), Question.NEGATIONS))
            return !question.text().contains(" or ")
                    && named.stream().anyMatch(cell -> NO.matcher(cell.value()).matches());
        // of several columns nobody knows which is denied
        return named.size() == 1
                && isDenied(question, named.getFirst())
                && YES.matcher(named.getFirst().value()).matches();
    }

    /** Whether the denial stands before the name of the column: "Which has a backup but no quota?" wants the backup. */
    private static boolean isDenied(Question question, Row.Cell cell) {
        List<String> words = List.of(question.text().split(" ", -1));
        int denial = 0;
        while (denial < words.size() && Collections.disjoint(Question.turning(words.get(denial)), Question.NEGATIONS))
            denial++;
        String behind = String.join(" ", words.subList(denial, words.size())).split(" (?:and|but) ", 2)[0];
        return Terms.english(behind).containsAll(cell.terms());
    }
}
