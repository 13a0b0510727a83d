package dev.darm.agent;

import dev.darm.memory.encoding.Texts;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Row;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The row of one person that mentions another in some column, where the question is about that other, who has a row too: Ivan's, with Nora for his contact in an emergency,
 * has all words of "What is Nora Quill's phone number?". In English.
 */
final class MentioningRow {

    private static final Pattern NAMING =
            Pattern.compile("(?i)(?:(?:first|given|fore|last|family|sur|full)[ _-]?)?name");

    /** They ask for the one who mentions. */
    private static final Set<String> FOR_ANOTHER = Set.of("whose", "who", "whom");

    /** They put a name in the place of whom the question is about. */
    private static final Set<String> BEFORE_THE_SUBJECT = Set.of("is", "was", "does", "did", "has", "s", "of");

    /** Two words that begin with so many like letters are one: "manage" and "Manager". */
    private static final int STEM = 5;

    private MentioningRow() {}

    /** {@code found} without such rows. */
    static List<Candidate> leftOut(String question, List<Candidate> found) {
        List<String> asked = Texts.lowerCaseWords(question);
        if (!Collections.disjoint(asked, FOR_ANOTHER)) return found;
        List<Candidate> subjects = found.stream()
                .filter(one -> isTheSubject(name(row(one)), asked))
                .toList();
        return found.stream()
                .filter(one -> subjects.stream().noneMatch(subject -> mentions(one, subject, asked)))
                .toList();
    }

    private static boolean mentions(Candidate one, Candidate subject, List<String> asked) {
        List<String> own = name(row(one));
        return one.sources()
                        .getFirst()
                        .uri()
                        .equals(subject.sources().getFirst().uri())
                && !asked.containsAll(own)
                && isOnlyMentioned(name(row(subject)), row(one), asked);
    }

    private static Row row(Candidate one) {
        return Row.of(one.claim().text());
    }

    /** The words of its cells for names, which may be two. */
    private static List<String> name(Row row) {
        return row.cells().stream()
                .filter(cell -> NAMING.matcher(cell.head()).matches())
                .flatMap(cell -> Texts.lowerCaseWords(cell.value()).stream())
                .toList();
    }

    private static boolean isTheSubject(List<String> name, List<String> asked) {
        int at = Math.max(Collections.indexOfSubList(asked, name), Collections.indexOfSubList(asked, name.reversed()));
        return !name.isEmpty() && at > 0 && BEFORE_THE_SUBJECT.contains(asked.get(at - 1));
    }

    /** Whether it stands in a column of {@code row}, and in none that the question speaks of. */
    private static boolean isOnlyMentioned(List<String> name, Row row, List<String> asked) {
        List<Row.Cell> mentions = row.cells().stream()
                .filter(cell -> Texts.lowerCaseWords(cell.value()).containsAll(name))
                .toList();
        return !mentions.isEmpty()
                && mentions.stream()
                        .flatMap(cell ->
                                Texts.lowerCaseWords(cell.head().replaceAll("(?<=\\p{Ll})(?=\\p{Lu})", " ")).stream())
                        .filter(word -> !word.equals("name"))
                        .noneMatch(word -> asked.stream()
                                .anyMatch(said -> said.equals(word) || said.regionMatches(0, word, 0, STEM)));
    }
}
