package dev.darm.memory.encoding;

import dev.darm.memory.encoding.OrgStates.State;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The notes of Emacs's Org mode as Markdown, line by line, so that numbers hold: headlines, tasks, lists, tables, code and links. Comments, what is archived, and the drawers and properties that Emacs keeps for itself, are left out. */
final class OrgMode {

    /** A longer line is taken as it is. */
    private static final int LONGEST_LINE = 5000;

    private static final int DEEPEST_HEADING = 6;
    private static final Pattern HEADLINE = Pattern.compile("(\\*++) ++(.*?)(\\s:[\\w@#%:]+:)?");
    private static final Pattern BLANKS = Pattern.compile(" +");
    private static final Pattern PRIORITY = Pattern.compile("^\\[#\\w] ++");
    private static final Pattern KEYWORD = Pattern.compile("#\\+(\\w+):?\\s*+(.*)");
    private static final Pattern DRAWER = Pattern.compile(":[\\w-]+:");
    private static final Pattern OWN_DRAWER =
            Pattern.compile("(?i):(?:logbook|private|hidden|secrets?|clock|results|toc|contents|\\w*cache\\w*):");

    /** A property that its author has named, and not Emacs. */
    private static final Pattern PROPERTY = Pattern.compile(
            "(?i):(?!(?:id|custom_id|created|modified|added|category|ordered|style|visibility|columns|toc|dir|unnumbered|effort|logging|trigger|blocker|noblocking|last_repeat|cookie_data"
                    + "|repeat_to_state|[mc]time|alt_title|clock_\\w+|header-args\\S*|(?:export|archive|roam|html|latex|beamer|attach|anki|drill|fc|org|noter|crypt)\\w*|\\w+_all):)(\\p{L}[\\w-]{0,40}):\\s++(\\S.*)");

    private static final Pattern FOOTNOTE = Pattern.compile("\\[fn:([\\w-]{1,40})]");
    private static final Pattern PLANNING = Pattern.compile("(SCHEDULED|DEADLINE|CLOSED): [<\\[]([^>\\]]{1,60})[>\\]]");
    private static final Pattern RULE = Pattern.compile("\\|-[-+|]*");
    private static final Pattern TERM = Pattern.compile("^(\\s*+[-+] .{1,200}?) ::(?= |$)");
    private static final Pattern LINK = Pattern.compile("\\[\\[([^\\[\\]]{1,1000})](?:\\[([^\\[\\]]{1,500})])?]");

    /** {@code ~code~}, {@code =verbatim=}, {@code /italic/} and {@code +struck out+}. */
    private static final Pattern MARKED =
            Pattern.compile("(?<![^\\s('\"{-])([~=/+])(?![\\s~=+])(.{1,300}?)(?<=\\S)\\1(?![^\\s.,;:!?'\")}-])");

    private final List<String> lines;
    private final OrgStates states;
    private final List<String> plain = new ArrayList<>();

    /** How far in the open list stands; -1 where none is open. */
    private int listed = -1;

    /** The stars of the last headline that has something below it. */
    private int innermost;

    private OrgMode(List<String> lines) {
        this.lines = lines;
        this.states = new OrgStates(lines);
    }

    /** Whether a text has a headline or a keyword: {@code example.org} may be any note. */
    static boolean is(List<String> lines) {
        return lines.stream()
                .anyMatch(line -> line.startsWith("#+") || line.startsWith("* ") || line.startsWith("** "));
    }

    /** {@code lines} as Markdown, as many as they are. */
    static List<String> asMarkdown(List<String> lines) {
        OrgMode reading = new OrgMode(lines);
        while (reading.plain.size() < lines.size()) reading.block(reading.plain.size());
        return reading.plain;
    }

    private void block(int at) {
        String line = lines.get(at).stripTrailing();
        String text = line.strip();
        Matcher headline = HEADLINE.matcher(line);
        Matcher keyword = KEYWORD.matcher(text);
        if (line.length() > LONGEST_LINE) plain.add(text);
        else if (headline.matches()) headline(at, headline);
        else if (keyword.matches()) keyword(at, keyword.group(1).toLowerCase(Locale.ROOT), keyword.group(2));
        else if (DRAWER.matcher(text).matches()) plain.addAll(drawer(at));
        else if (text.startsWith("|")) table(at);
        else if (text.isEmpty() || text.equals("#") || text.startsWith("# ")) plain.add("");
        else if (text.equals(":") || text.startsWith(": "))
            plain.add("`" + text.substring(1).strip().replace('`', '\'') + "`");
        else plain.add(footnotes(text(line)));
    }

    private static String footnotes(String line) {
        return FOOTNOTE.matcher(line).replaceAll(mark -> mark.start() == 0 ? "[^$1]:" : "[^$1]");
    }

    /** The lines of the drawer that begins at {@code at}; of one with prose only the first, for the others are read as any. */
    private List<String> drawer(int at) {
        String name = lines.get(at).strip();
        List<String> all = lines.subList(at, endOf(at, ":end:") + 1);
        if (OWN_DRAWER.matcher(name).matches()) return Collections.nCopies(all.size(), "");
        if (!name.equalsIgnoreCase(":properties:")) return List.of("");
        return all.stream()
                .map(line -> PROPERTY.matcher(line.strip()))
                .map(property -> property.matches() && !Secrets.isName(property.group(1))
                        ? "- " + property.group(1).toLowerCase(Locale.ROOT).replace('_', ' ') + ": "
                                + inline(property.group(2))
                        : "")
                .toList();
    }

    private boolean isSilentDrawer(int at) {
        if (!DRAWER.matcher(lines.get(at).strip()).matches()) return false;
        List<String> read = drawer(at);
        return read.size() > 1 && read.stream().allMatch(String::isEmpty);
    }

    /** One with nothing below it is an item: so tasks and outlines are written. */
    private void headline(int at, Matcher headline) {
        listed = -1;
        int stars = headline.group(1).length();
        String[] words = BLANKS.split(headline.group(2), 2);
        State state = words.length == 2 ? states.of(words[0]).orElse(null) : null;
        String name = inline(PRIORITY.matcher(state == null ? headline.group(2) : words[1])
                .replaceFirst("")
                .strip());
        StringBuilder title = new StringBuilder(state == State.PENDING ? name + " (" + words[0] + ")" : name);
        int next = at + 1;
        if (next < lines.size() && PLANNING.matcher(lines.get(next).strip()).lookingAt())
            PLANNING.matcher(lines.get(next++))
                    .results()
                    // it is no longer planned for that day
                    .filter(day -> state != State.ENDED || day.group(1).equals("CLOSED"))
                    .forEach(day ->
                            title.append(" (%s %s)".formatted(day.group(1).toLowerCase(Locale.ROOT), day.group(2))));
        int end = BlockMarks.behindBlank(lines, next);
        while (end < lines.size() && isSilentDrawer(end)) end = BlockMarks.behindBlank(lines, endOf(end, ":end:") + 1);
        boolean archived = headline.group(3) != null && headline.group(3).contains(":ARCHIVE:");
        if (state == State.CANCELLED || archived || (title + " ").startsWith("COMMENT ")) {
            while (end < lines.size() && stars(lines.get(end)) > stars) end++;
            leaveOut(end - 1);
            return;
        }
        boolean alone = end == lines.size() || stars(lines.get(end)) <= stars;
        String open = switch (state) {
            case OPEN, PENDING -> "To do: ";
            case DONE -> "Done: ";
            case ENDED -> words[0].charAt(0) + words[0].substring(1).toLowerCase(Locale.ROOT) + ": ";
            case null, default -> "";
        };
        // an item with the marks of a heading ends the one before it
        String marks = alone && stars > innermost ? "" : "#".repeat(Math.min(DEEPEST_HEADING, stars + 1)) + " ";
        if (!alone) innermost = stars;
        // in a heading a deadline would pass for the day on which all below it was written
        if (!alone && next > at + 1) plain.addAll(List.of("- " + marks + open + title, marks + name));
        else plain.add((alone ? "- " : "") + marks + open + title);
        leaveOut(next - 1);
    }

    /** The level of a headline; more than any for another line. */
    private static int stars(String line) {
        int stars = 0;
        while (stars < line.length() && line.charAt(stars) == '*') stars++;
        return stars > 0 && line.startsWith(" ", stars) ? stars : Integer.MAX_VALUE;
    }

    private void keyword(int at, String name, String value) {
        switch (name) {
            case "title" -> plain.add("# " + inline(value));
            case "begin_src", "begin_example" -> {
                int end = endOf(at, "#+end_" + name.substring("begin_".length()));
                plain.add(end == at ? "" : "```" + value.split(" ", -1)[0].replace("`", ""));
                for (int i = at + 1; i < end; i++)
                    plain.add(lines.get(i).strip().startsWith("```") ? "" : lines.get(i));
                if (end > at) plain.add("```");
            }
            case "begin_comment", "begin_export" -> leaveOut(endOf(at, "#+end_" + name.substring("begin_".length())));
            default -> plain.add("");
        }
    }

    /** The line that ends what begins at {@code at}; {@code at} itself where a headline, or another beginning like it, comes first. */
    private int endOf(int at, String mark) {
        String opening = mark.startsWith("#") ? mark.replace("end", "begin") : ":";
        for (int end = at + 1; end < lines.size() && stars(lines.get(end)) == Integer.MAX_VALUE; end++) {
            String line = lines.get(end).strip().toLowerCase(Locale.ROOT);
            if (line.equals(mark)) return end;
            if (line.startsWith(opening)
                    && (mark.startsWith("#") || DRAWER.matcher(line).matches())) break;
        }
        return at;
    }

    private void leaveOut(int last) {
        while (plain.size() <= last) plain.add("");
    }

    /** A table has a head where a rule follows its first row. One without has no room for one, and is a list. */
    private void table(int at) {
        List<List<String>> rows = new ArrayList<>();
        boolean headed = false;
        int end = at;
        for (; end < lines.size() && lines.get(end).strip().startsWith("|"); end++) {
            if (RULE.matcher(lines.get(end).strip()).matches()) headed |= rows.size() == 1;
            else
                rows.add(PassageBlocks.cells(lines.get(end)).stream()
                        .map(OrgMode::inline)
                        .toList());
        }
        List<String> table = TableLines.of(rows, headed);
        if (table.size() <= end - at) plain.addAll(TableLines.filling(table, end - at));
        else
            for (int i = at; i < end; i++)
                plain.add(i - at < rows.size() ? "- " + String.join(": ", rows.get(i - at)) : "");
    }

    /** Text stands as far in as its author likes; only lists mean something by it. */
    private String text(String line) {
        int indent = BlockMarks.indent(line);

        if (BlockMarks.listMark(line) > 0) listed = listed < 0 ? indent : Math.min(listed, indent);
        else if (indent <= listed) listed = -1;
        return inline(TERM.matcher(listed < 0 ? line.strip() : BlockMarks.outdented(line, listed))
                .replaceFirst("$1:"));
    }

    private static String inline(String written) {
        if (written.length() > LONGEST_LINE) return written;
        String text = LINK.matcher(written)
                .replaceAll(link -> Matcher.quoteReplacement(link.group(link.group(2) == null ? 1 : 2)));
        return MARKED.matcher(text).replaceAll(marked -> Matcher.quoteReplacement(marked(marked)));
    }

    /** {@code /etc/lamp/} is a folder. */
    private static String marked(MatchResult marked) {
        String words = marked.group(2);
        return switch (marked.group(1)) {
            case "+" -> words.codePoints().anyMatch(Character::isLetter) ? "~~" + words + "~~" : marked.group();
            case "/" -> words.indexOf('/') >= 0 ? marked.group() : words;
            default -> "`" + words + "`";
        };
    }
}
