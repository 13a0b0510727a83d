package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes the sections, headings and lists in HTML that people put into Markdown as Markdown, line for line. What is indented within them is no code, though it would
 * be without its tags.
 */
final class HtmlBlocks {

    private static final Pattern TAG = Pattern.compile(
            "(?i)<(/?)(div|section|article|main|aside|header|footer|center|details|summary|p|ul|ol|li|h[1-6])(?:\\s[^<>]{0,500})?>");

    /** One of the things that a form offers. */
    private static final Pattern OPTION = Pattern.compile("(?i)<option(?:\\s[^<>]{0,500})?>([^<>]{1,500})</option>");

    private static final Pattern HEADING_END = Pattern.compile("(?i)</h[1-6]>");

    /** A tag whose attributes go on in the next line. */
    private static final Pattern UNCLOSED = Pattern.compile("<([a-z][a-z1-6]{0,10})(?: +[\\w-]+=\"[^<>]{0,500})?$");

    private static final Pattern CODE = Pattern.compile("`[^`]{1,200}`");

    /** Stands for the sign that begins a tag, within code. */
    private static final char SHOWN = '\uE000';

    /** Code and what is struck out stay as they are. */
    private static final Pattern VERBATIM =
            Pattern.compile("(?i)<(/?)(?:(pre|script|style)|s|del|strike|figcaption)\\b");

    private static final int DEEPEST = 8;

    /** Open elements, and the lists among them. */
    private int open;

    private int lists;

    /** Whether the text of an item is still to come, and whether no blank line came since the last tag. */
    private boolean item;

    private boolean tagged;

    private boolean inTag;

    /** The level of a heading whose text is still to come; 0 for none. */
    private int heading;

    private HtmlBlocks() {}

    static List<String> plain(List<String> lines) {
        if (lines.stream().allMatch(line -> line.indexOf('<') < 0)) return lines;
        HtmlBlocks html = new HtmlBlocks();
        List<String> plain = new ArrayList<>(lines.size());
        String fence = "";
        boolean verbatim = false;
        for (String line : lines) {
            boolean code = verbatim || !fence.isEmpty();
            if (!verbatim) fence = BlockMarks.fenceBehind(line, fence);
            if (fence.isEmpty() && line.indexOf('<') >= 0 && line.indexOf('`') < 0)
                for (Matcher tag = VERBATIM.matcher(line); tag.find(); code |= tag.group(2) != null)
                    verbatim = tag.group(1).isEmpty();
            if (code || verbatim || !fence.isEmpty()) plain.add(line);
            else if (line.indexOf('`') < 0 || line.indexOf(SHOWN) >= 0) plain.add(html.plain(line));
            else
                plain.add(html.plain(CODE.matcher(line)
                                .replaceAll(span ->
                                        Matcher.quoteReplacement(span.group().replace('<', SHOWN))))
                        .replace(SHOWN, '<'));
        }
        return plain;
    }

    private String plain(String line) {
        String text = line.strip();
        if (inTag && !text.isEmpty()) {
            inTag = text.indexOf('>') < 0;
            text = inTag ? "" : text.substring(text.indexOf('>') + 1).strip();
            if (text.isEmpty()) return "";
        }
        inTag = false;
        Matcher option = OPTION.matcher(text);
        if (option.matches()) return "- " + option.group(1);
        boolean begins = TAG.matcher(text).lookingAt() && (open > 0 || BlockMarks.indent(line) < 2);
        if (text.isEmpty() || !begins && !(tagged && open > 0)) {
            tagged = false;
            // nobody has to close a paragraph or an item
            if (BlockMarks.heading(line).isPresent()) open = lists = 0;
            return line;
        }
        tagged = true;
        Matcher unclosed = UNCLOSED.matcher(text);
        inTag = unclosed.find();
        if (inTag) text = text.substring(0, unclosed.start()) + "<" + unclosed.group(1) + ">";
        // Markdown between tags keeps its own shape
        if (!text.startsWith("<") && (BlockMarks.listMark(line) > 0 || text.startsWith("|"))) return line;
        int depth = lists;
        boolean words = false;
        int from = 0;
        for (Matcher tag = TAG.matcher(text); tag.find(); from = tag.end()) {
            words |= !MarkdownInline.plain(text.substring(from, tag.start())).isBlank();
            count(tag.group(2).toLowerCase(Locale.ROOT), tag.group(1).isEmpty(), words);
            if (!words) depth = lists;
        }
        String rest = TAG.matcher(text.replaceAll("(?i)</li>\\s*(?=<li)", "; "))
                .replaceAll(" ")
                .strip();
        if (MarkdownInline.plain(rest).isBlank() && !rest.contains("<!--") && !rest.contains("-->")) return "";
        // large letters are no reason to lose a sentence
        int level = Assertion.closed(rest) && Assertion.states(rest) ? 0 : heading;
        heading = 0;
        Matcher end = HEADING_END.matcher(text);
        if (level > 0
                && (!end.find()
                        || TAG.matcher(text.substring(end.end())).replaceAll("").isBlank()))
            return "#".repeat(level) + " " + rest;
        String mark = item ? "- " : depth > 0 ? "  " : "";
        item = false;
        return "  ".repeat(Math.clamp(depth - 1, 0, DEEPEST)) + mark + rest;
    }

    /** @param behindWords whether the tag stands behind words of its line */
    private void count(String name, boolean opens, boolean behindWords) {
        int step = opens ? 1 : -1;
        open = Math.max(0, open + step);
        if (name.equals("ul") || name.equals("ol")) lists = Math.max(0, lists + step);
        if (name.equals("li") && !behindWords) item = opens;
        if (name.matches("h\\d") && !behindWords) heading = opens ? name.charAt(1) - '0' : 0;
    }
}
