package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The lines of Markdown without what is no text and no block. */
final class MarkdownLines {

    /** Characters of code within a line that are looked at, on each side of a mark. */
    private static final int LONGEST_SPAN = 200;

    /** The kinds of call-outs whose title may be a fact; that of a question or a failure tells of a case. */
    private static final Pattern TELLS = Pattern.compile(
            "(?i)[\\s>]*+(?:\\[!|!!! |:{3,} ?)(?:note|info|tip|hint|warning|caution|danger|important|attention|todo)\\b");

    /** A title that asks, or names something by a clause. */
    private static final Pattern NO_FACT = Pattern.compile(
            "(?i)^(?:wh\\w{1,3}|how|if|about|for|on|before|after|to)\\b|^\\S++ (?:\\S++ )?(?:that|who|which)\\b");

    private static final Pattern GOES_ON = Pattern.compile("> ?\\p{Ll}++ ");

    /** The rule of a table as Emacs draws it. */
    private static final Pattern CROSSED_RULE = Pattern.compile("\\s*+\\|[-:]++\\+[-+|:]++\\s*+");

    /** Pictures by their names behind a sentence, which would seem to end with a colon. */
    private static final Pattern EMOJI = Pattern.compile("(?<=[.!?])(?: {0,2}:[a-z+][\\w+-]{1,30}:){1,10}\\s*+$");

    /** The same without a full stop before it, where the name can be nothing else; and the icons of MkDocs, anywhere. */
    private static final Pattern ICON = Pattern.compile(
            "(?<=\\p{L}) :(?!\\w+_down:)(?:[a-z]{2,20}(?:_[a-z]{2,20}){1,4}|smile|wink|tada|heart|rocket|\\+1):\\s*+$"
                    + "|(?<![\\w`]):(?:material|octicons|fontawesome|simple)-[a-z\\d-]{1,60}:(?:\\{[^}]{1,60}})? ?");

    /** {@code ##Rules}, which older programs take for a heading; with one mark it is a tag, and with two before a small letter a channel of IRC. */
    private static final Pattern CRAMPED_HEADING = Pattern.compile(
            "^(#{2,6})(?=(?:\\d{1,2}\\. )?(?:\\p{Lu}\\p{Ll}[^.]{0,80}|(?:\\p{Lu}{2}|(?<=###)\\p{L})[^.:=\\s]{0,40}+(?: [^.:=\\s]{1,40}+){0,3}\\s*+)$|\\[[^]]{1,80}]\\([^)]{1,200}\\)\\s*+$)");

    /** A question with its answer in one line: the question alone would be left out, and "Yes" says nothing without it. */
    private static final Pattern ANSWERED = Pattern.compile("^Q: ([^?]{5,200})\\? +A: ");

    /** "Invoice #: 12", which is no key with that sign. */
    private static final Pattern NUMBER_SIGN = Pattern.compile("^((?:- )?\\p{L}[\\p{L} ]{1,30}) #:");

    /** The look of the block above, in Wiki.js and kramdown. */
    private static final Pattern STYLE =
            Pattern.compile("\\s*+\\{(?::? ?\\.[\\w .-]{1,80}|: ?[\\w-]{1,20}=[^{}]{1,200})}\\s*+");

    /** Jekyll's heading with the title of the front matter, which stands above all anyway. */
    private static final Pattern TITLE_OF_THE_PAGE = Pattern.compile("#{1,2} \\{\\{ ?page\\.title ?}}\\s*+");

    /** Begins and ends a comment of Obsidian. */
    private static final String HIDING = "%%";

    private MarkdownLines() {}

    /**
     * Without HTML, comments, what is {@link StruckOut}, quote marks, link definitions and the marks of manuals, line by line, so that numbers hold; code stays as it is. The titles of call-outs
     * go to {@code callOuts}.
     */
    static List<String> stripped(List<String> source, TreeMap<Integer, String> callOuts) {
        TreeMap<Integer, String> toggles = new TreeMap<>(Map.of(-1, ""));
        NestedFences fences = NestedFences.of(NoteMarks.withNamedBlocks(CodeBehindLists.fenced(source)));
        List<String> lines = withoutMarks(
                HtmlBlocks.plain(HtmlTables.plain(Toggles.plain(fences.lines(), toggles))), fences.quoted(), callOuts);
        // behind a call-out the title of the toggle around it holds again
        callOuts.replaceAll(
                (at, title) -> title.isBlank() ? toggles.floorEntry(at).getValue() : title);
        toggles.forEach(callOuts::putIfAbsent);
        Footnotes.place(lines);
        IndentedSections.ofMarkdown(lines, callOuts);
        return lines;
    }

    /** @param quotedCode see {@link NestedFences#quoted} */
    private static List<String> withoutMarks(
            List<String> source, BitSet quotedCode, TreeMap<Integer, String> callOuts) {
        List<String> lines = new ArrayList<>(source.size());
        String fence = "";
        boolean comment = false;
        boolean calledOut = false;
        int inset = 0;
        StruckOut struck = new StruckOut();
        int lastEnd = source.size() - 1;
        while (lastEnd >= 0 && !hasOneMark(source.get(lastEnd))) lastEnd--;
        boolean hidden = false;
        BitSet inItems = ItemQuotes.of(source);
        for (String written : Fences.plain(source)) {
            boolean turns = fence.isEmpty()
                    && hasOneMark(written)
                    && (hidden
                            || lines.size() < lastEnd && written.stripLeading().startsWith(HIDING));
            hidden ^= turns;
            if (hidden || turns) {
                lines.add("");
                continue;
            }
            int depth =
                    written.isBlank() ? inset : Math.min(inset, BlockMarks.indent(written) / MarkdownPassages.INSET);
            if (depth < inset) callOuts.put(lines.size(), "");
            inset = depth;
            String raw = depth == 0 ? written : BlockMarks.outdented(written, depth * MarkdownPassages.INSET);
            String line = raw;
            String next = lines.size() + 1 < source.size() ? source.get(lines.size() + 1) : "";
            if (fence.isEmpty()) {
                Optional<ManualMarks.Mark> mark = comment ? Optional.empty() : ManualMarks.of(line);
                if (mark.isPresent()) {
                    callOuts.put(lines.size(), MarkdownInline.plain(mark.get().title()));
                    if (mark.get().indented()) inset++;
                    line = said(line, mark.get().title(), "");
                }
                line = inItems.get(lines.size()) ? ItemQuotes.unquoted(line) : BlockMarks.unquoted(line);
                boolean quoted = line.length() < raw.length() || quotedCode.get(lines.size());
                Optional<NoteMarks.CallOut> callOut = quoted ? NoteMarks.callOut(line) : Optional.empty();
                if (callOut.isPresent()) {
                    callOuts.put(
                            lines.size(), MarkdownInline.plain(callOut.get().title()));
                    line = said(line, callOut.get().title(), next);
                } else if (calledOut && !quoted) {
                    callOuts.put(lines.size(), "");
                }
                calledOut = callOut.isPresent() || calledOut && quoted;
            }
            Optional<String> opening = BlockMarks.fence(line);
            if (!fence.isEmpty()) {
                if (line.strip().startsWith(fence)) fence = "";
            } else if (!comment && opening.isPresent()) {
                fence = opening.get();
                struck.read(line, "");
            } else {
                StringBuilder kept = new StringBuilder();
                comment = withoutComments(line, comment, kept);
                struck.read(kept.toString(), next);
                line = BlockMarks.reference(kept.toString())
                                || TITLE_OF_THE_PAGE.matcher(kept).matches()
                        ? ""
                        : plain(kept.toString());
            }
            lines.add(struck.isVoid() ? "" : line);
        }
        return lines;
    }

    /** The {@code title} of the call-out on {@code line} as a sentence, where it says something itself: "The lift is out of order"; as it is where the {@code next} line goes on with it; else nothing. */
    private static String said(String line, String title, String next) {
        if (!TELLS.matcher(line).lookingAt()) return "";
        if (GOES_ON.matcher(next).lookingAt() && !Assertion.closed(title)) return title;
        String words = MarkdownInline.plain(title).strip();
        if (words.endsWith("?") || words.endsWith(":") || NO_FACT.matcher(words).find() || !Assertion.states(words))
            return "";
        if (Assertion.closed(words)) return title;
        boolean fact = BlockMarks.keyValue(words) && Assertion.digit(words)
                || Assertion.words(words).size() > 3
                        && Assertion.words(words).stream()
                                .skip(1)
                                .anyMatch(word -> Assertion.verb(word) && !word.endsWith("ing"));
        return fact ? title + "." : "";
    }

    private static boolean hasOneMark(String line) {
        int first = line.indexOf(HIDING);
        return first >= 0 && first == line.lastIndexOf(HIDING);
    }

    /** {@code lines} without their comments of HTML. */
    static List<String> uncommented(List<String> lines) {
        List<String> plain = new ArrayList<>(lines.size());
        String fence = "";
        boolean comment = false;
        for (String line : lines) {
            if (!comment) fence = BlockMarks.fenceBehind(line, fence);
            if (!fence.isEmpty() || !comment && !line.contains("<!--")) {
                plain.add(line);
                continue;
            }
            StringBuilder kept = new StringBuilder();
            comment = withoutComments(line, comment, kept);
            plain.add(kept.toString());
        }
        return plain;
    }

    /** Appends what of {@code line} is no comment to {@code kept}; returns whether a comment is open at its end. */
    private static boolean withoutComments(String line, boolean inside, StringBuilder kept) {
        boolean comment = inside;
        int at = 0;
        while (at < line.length()) {
            int mark = line.indexOf(comment ? "-->" : "<!--", at);
            while (!comment && mark >= 0 && isInCode(line, mark)) mark = line.indexOf("<!--", mark + 1);
            if (!comment) kept.append(line, at, mark < 0 ? line.length() : mark);
            if (mark < 0) return comment;
            at = mark + (comment ? 3 : 4);
            comment = !comment;
        }
        return comment;
    }

    private static boolean isInCode(String line, int at) {
        int from = Math.max(0, at - LONGEST_SPAN);
        int open = from + line.substring(from, at).lastIndexOf('`');
        // an opening mark stands behind a blank or a bracket, a closing one behind its code
        return open >= from
                && line.indexOf('`', at, Math.min(line.length(), at + LONGEST_SPAN)) > 0
                && (open == 0 || " (`".indexOf(line.charAt(open - 1)) >= 0);
    }

    private static String plain(String line) {
        if (STYLE.matcher(line).matches()) return "";
        // kramdown breaks a line so
        if (line.equals("\\\\") || line.endsWith(".\\\\")) return plain(line.substring(0, line.length() - 2));
        if (CROSSED_RULE.matcher(line).matches()) return line.replace('+', '|');
        String text = line.stripTrailing().endsWith(":") ? EMOJI.matcher(line).replaceFirst("") : line;
        if (text.indexOf(':') >= 0 && text.indexOf('|') < 0)
            text = ICON.matcher(text).replaceAll("");
        text = ANSWERED.matcher(text).replaceFirst("$1: ");
        text = NUMBER_SIGN.matcher(text).replaceFirst("$1 number:");
        text = CRAMPED_HEADING.matcher(text).replaceFirst("$1 ");
        if (text.stripLeading().startsWith("<li>")) text = "- " + text.stripLeading();
        return NoteMarks.plain(text);
    }
}
