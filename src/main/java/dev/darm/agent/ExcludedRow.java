package dev.darm.agent;

import dev.darm.memory.encoding.Texts;
import dev.darm.memory.recall.Row;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The row that a question names in order to ask for another: that of Ada has all words of "Who sits in the same room as Ada?", and is the one row that cannot answer. In English. */
final class ExcludedRow {

    /** "What does the kit have besides a case?" is on the row of the kit. */
    private static final Pattern EXCLUDING = Pattern.compile(
            "(?i)\\W*+(?:which |who |what (?!(?:is|are|was|were|does|do|did) )).{0,120}?\\b(?:same(?: \\S++){1,3}? as|besides|apart from|other than|except(?: for)?) (?:the )?(.{1,120})");

    private static final Pattern OF_OTHERS = Pattern.compile("(?i)\\b(?:same|with|shares?|shared|others?)\\b");

    private ExcludedRow() {}

    /** Whether {@code claim} is a row whose name {@code question} excludes by its last words, and does not itself tell of others. "Who besides Ada looks after billing?" may be on her row. */
    static boolean is(String question, String claim) {
        List<Row.Cell> cells = Row.of(claim).cells();
        if (cells.isEmpty()) return false;
        Matcher asked = EXCLUDING.matcher(question);
        if (!asked.lookingAt()) return false;
        // behind a number the name is in the second
        Row.Cell naming = cells.get(cells.getFirst().value().chars().anyMatch(Character::isLetter) ? 0 : 1);
        List<String> name = Texts.lowerCaseWords(naming.value());
        List<String> excluded = Texts.lowerCaseWords(asked.group(1));
        return !name.isEmpty()
                && excluded.equals(name)
                && cells.stream()
                        .noneMatch(cell -> OF_OTHERS.matcher(cell.head()).find()
                                || cell.value().contains("same "));
    }
}
