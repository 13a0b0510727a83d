package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An entry of a definition list, as manual pages and reStructuredText lay one out: an option, a key or another term, and its explanation beside it or
 * indented below it.
 *
 * @param indent the column of the term, from 0
 * @param inset the column of the explanation, further in
 * @param lines those that were read, as prose: the term, a colon and the explanation
 */
record Definition(String term, int indent, int inset, List<String> lines) {

    private static final int LONGEST_TERM = 80;
    private static final int MOST_LINES_OF_TERMS = 4;

    /** A line of a manual page that is so long was filled with words. */
    private static final int FILLED = 60;

    /** How much further in than its term a manual page sets an explanation, unless it says otherwise. */
    private static final int USUAL_INSET = 7;

    /** A word that leaves one or two blanks of that room. With a capital it may begin a sentence. */
    private static final Pattern TIGHT = Pattern.compile("(?!\\p{Lu}\\p{Ll})\\S{4}(?:\\w |\\S\\w) \\p{L}");

    /** A term, and a gap before its explanation; behind a code there may be a dash. */
    private static final Pattern BESIDE =
            Pattern.compile("^(-\\S.{0,60}?|\\S{1,24})(?:(?<=^\\d{1,3})\\s{2,}- |\\s{2,})(?=\\S)");

    private static final Pattern SETTING = Pattern.compile(" *+\\p{Alnum}++_\\w++ ++\\p{Lu}\\p{Ll}");

    /** A gap that justified prose does not have. */
    private static final int WIDE_GAP = 3;

    private static final Pattern GOES_ON = Pattern.compile("[\\p{L}][\\u2010\\u00AD-]$|\\. ");

    /** The entry that {@code lines} are, which have no tabs and of which none is blank; empty when they are something else. */
    static Optional<Definition> of(List<String> lines) {
        String first = lines.getFirst().strip();
        if (BlockMarks.listMark(first) > 0) return Optional.empty();
        int indent = BlockMarks.indent(lines.getFirst());
        int terms = 1;
        while (terms < lines.size() && BlockMarks.indent(lines.get(terms)) == indent) terms++;
        int inset = terms < lines.size() ? BlockMarks.indent(lines.get(terms)) : indent;
        int column = terms == 1 || terms == lines.size() && isWrapped(lines) ? explanation(first, inset - indent) : 0;
        if (column > 0) {
            String term = first.substring(0, column).strip().replaceFirst("(?<=^\\d{1,3}) +-$", "");
            return Optional.of(new Definition(
                    term, indent, indent + column, prose(term + ": " + first.substring(column), lines, 1)));
        }
        List<String> named = lines.subList(0, terms).stream().map(String::strip).toList();
        if (inset <= indent || !areTerms(named)) return Optional.empty();
        String term = String.join(named.getFirst().endsWith(",") ? " " : ", ", named)
                .replaceAll("\\s+", " ")
                .replaceFirst(":$", "");
        return Optional.of(new Definition(term, indent, inset, prose(term + ":", lines, terms)));
    }

    /**
     * The entry of one {@code line} in a manual page whose term all but fills the room for it: "lcase  change to lower case".
     *
     * @param open the entries under which the reading is: one blank tells of an entry only behind another
     */
    static Optional<Definition> tight(String line, List<Definition> open) {
        String text = line.strip();
        if (!TIGHT.matcher(text).lookingAt()) return Optional.empty();
        int indent = BlockMarks.indent(line);
        String term = text.substring(0, USUAL_INSET).strip();
        boolean listed = open.stream().anyMatch(one -> one.indent == indent && one.inset == indent + USUAL_INSET);
        return listed || term.length() + 1 < USUAL_INSET
                ? Optional.of(new Definition(
                        term, indent, indent + USUAL_INSET, List.of(term + ": " + text.substring(USUAL_INSET))))
                : Optional.empty();
    }

    /** Whether the name of a setting and a wide gap begin {@code lines}, and the explanation goes on below that name. */
    private static boolean isWrapped(List<String> lines) {
        return fillsLine(lines.getFirst())
                && SETTING.matcher(lines.getFirst()).lookingAt()
                && lines.stream().skip(1).noneMatch(Definition::fillsLine);
    }

    /** Whether {@code line} is a whole entry, as each line of a list of exit codes is. */
    static boolean fillsLine(String line) {
        Matcher beside = BESIDE.matcher(line.strip());
        return beside.find() && beside.end() - beside.end(1) >= WIDE_GAP;
    }

    /** Whether {@code line} may be a term whose explanation follows behind a blank line. */
    static boolean isTerm(String line) {
        String term = line.strip();
        return areTerms(List.of(term))
                && BlockMarks.listMark(term) == 0
                && ".:;,!".indexOf(term.charAt(term.length() - 1)) < 0;
    }

    /**
     * Where the explanation begins in the line of its term; 0 where it does not.
     *
     * @param hanging how much further in the next line begins
     */
    private static int explanation(String line, int hanging) {
        Matcher beside = BESIDE.matcher(line);
        if (beside.find() && (hanging > 0 ? beside.end() == hanging : line.startsWith("-") || fillsLine(line)))
            return beside.end();
        boolean aligned = hanging > 1
                && hanging < line.length()
                && line.charAt(hanging - 1) == ' '
                && line.charAt(hanging) != ' ';
        if (!aligned || hanging > LONGEST_TERM) return 0;
        // one blank may as well part an option from its argument
        boolean sentence =
                line.length() >= FILLED && !line.substring(0, hanging).strip().endsWith(",")
                        || Character.isUpperCase(line.charAt(hanging)) && Assertion.closed(line);
        return sentence || line.charAt(hanging - 2) == ' ' ? hanging : 0;
    }

    private static boolean areTerms(List<String> lines) {
        if (lines.size() > MOST_LINES_OF_TERMS) return false;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            boolean listed = i == lines.size() - 1 || line.endsWith(",") || line.startsWith("-") || !line.contains(" ");
            if (!listed || line.length() > LONGEST_TERM || GOES_ON.matcher(line).find()) return false;
        }
        return true;
    }

    /** {@code first}, and the lines from {@code from} on without the indentation of the explanation. */
    private static List<String> prose(String first, List<String> lines, int from) {
        List<String> prose = new ArrayList<>(List.of(first));
        List<String> rest = lines.subList(from, lines.size());
        int inset = rest.isEmpty() ? 0 : BlockMarks.indent(rest.getFirst());
        for (String line : rest) prose.add(BlockMarks.outdented(line, inset));
        return prose;
    }
}
