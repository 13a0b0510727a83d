package dev.darm.agent;

import dev.darm.memory.encoding.Terms;
import dev.darm.memory.encoding.Texts;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Row;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The row of one person that mentions another, where the question asks for a column of that other's own row and for nothing else: Ivan's, with Nora for his contact in an emergency,
 * has all words of "What is Nora Quill's phone number?". In English.
 */
final class MentioningRow {

    private static final Pattern NAMING =
            Pattern.compile("(?i)(?:(?:first|given|fore|last|family|sur|full)[ _-]?)?name");
    private static final Pattern WITHIN_A_HEAD = Pattern.compile("_|(?<=\\p{Ll})(?=\\p{Lu})");

    /** They ask for the one who mentions. */
    private static final Set<String> FOR_ANOTHER = Set.of("whose", "who", "whom");

    /** They put a name in the place of whom the question is about. */
    private static final Set<String> BEFORE_THE_SUBJECT = Set.of("is", "was", "does", "did", "has", "s", "of");

    /** They may stand behind the name of any column. */
    private static final List<String> GENERAL = Terms.english("number name s");

    private MentioningRow() {}

    /** {@code found} without such rows. */
    static List<Candidate> leftOut(String question, List<Candidate> found) {
        List<String> asked = Texts.lowerCaseWords(question);
        if (!Collections.disjoint(asked, FOR_ANOTHER)) return found;
        List<Candidate> left = found;
        for (Candidate subject : found) {
            List<String> name = name(row(subject));
            if (!isTheSubject(name, asked)) continue;
            Set<String> columns = new HashSet<>(Terms.informative(question));
            columns.removeAll(Terms.english(String.join(" ", name)));
            columns.removeAll(GENERAL);
            if (!columns.isEmpty() && heads(row(subject).cells()).containsAll(columns))
                left = left.stream()
                        .filter(one -> !table(one).equals(table(subject)) || !onlyMentions(row(one), name, columns))
                        .toList();
        }
        return left;
    }

    private static Row row(Candidate one) {
        return Row.of(one.claim().text());
    }

    private static List<String> table(Candidate one) {
        return List.of(one.sources().getFirst().uri(), one.heading());
    }

    /** The words of its cells for names, which may be two. */
    private static List<String> name(Row row) {
        return row.cells().stream()
                .filter(cell -> NAMING.matcher(cell.head()).matches())
                .flatMap(cell -> Texts.lowerCaseWords(cell.value()).stream())
                .toList();
    }

    private static Set<String> heads(List<Row.Cell> cells) {
        return cells.stream()
                .flatMap(
                        cell -> Terms.english(WITHIN_A_HEAD.matcher(cell.head()).replaceAll(" ")).stream())
                .collect(Collectors.toSet());
    }

    private static boolean isTheSubject(List<String> name, List<String> asked) {
        if (name.isEmpty()) return false;
        int at = Math.max(Collections.indexOfSubList(asked, name), Collections.indexOfSubList(asked, name.reversed()));
        return at > 0 && BEFORE_THE_SUBJECT.contains(asked.get(at - 1));
    }

    /** Whether {@code row} is another's, and has {@code name} in a column that is none of those {@code asked} for. */
    private static boolean onlyMentions(Row row, List<String> name, Set<String> asked) {
        List<Row.Cell> mentions = row.cells().stream()
                .filter(cell -> Texts.lowerCaseWords(cell.value()).containsAll(name))
                .toList();
        List<String> own = name(row);
        return !own.isEmpty()
                && !own.containsAll(name)
                && !mentions.isEmpty()
                && Collections.disjoint(heads(mentions), asked);
    }
}
