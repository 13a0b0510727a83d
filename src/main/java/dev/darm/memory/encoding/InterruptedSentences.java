package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sentences of Markdown that go on behind a line of code: "Run", a block with {@code lamp start}, "to light it." Read block by block, the command would be lost, and the rest a claim without its beginning. */
final class InterruptedSentences {

    /** The words with which a sentence goes on; any other that has a small letter may be the name of a program, and begin one. */
    private static final Pattern GOES_ON = Pattern.compile(
            "(?:to|and|or|but|which|then|if|when|where|so|in|on|at|for|from|with|without|as|before|after|instead|unless|um|und|oder|aus|pour|et|para|y) ");

    private static final Pattern END = Pattern.compile("[.!?](?: (?=\\P{Ll})|$)");

    private static final Pattern COMMAND = Pattern.compile("`[^`]{1," + ClaimExtractor.CODE_CHARS + "}`");

    /** A web address, bare or as a link, or that of a mailbox. */
    private static final Pattern ADDRESS = Pattern.compile(
            "<?(?:https?://[^\\s<>]{3,300}|[\\w.+-]{1,64}@[\\w-]{1,64}\\.[\\w.-]{2,64})>?|\\[[^]]{1,200}]\\([^\\s)]{1,300}\\)\\.?");

    /** With its sentence a secret would be given to whoever asks for it. */
    private static final Pattern OF_A_SECRET = Pattern.compile(
            "(?i)pass(?:w|phrase)|token|secret|credential|hook|\\bkeys?\\b|\\blogin\\b|://[^\\s/@]{1,300}@");

    private static final Pattern UNFINISHED = Pattern.compile(
            "(?i)(?:,|\\b(?:use|using|run|running|type|typing|enter|execute|call|try|with|by|via|is|command))$");

    private static final Pattern NUMBER = Pattern.compile("( *)(\\d{1,3})\\. +(?=\\p{L})");
    private static final Pattern BEFORE_A_NUMBER = Pattern.compile(
            " (?:to|of|at|by|than|is|was|port|version|page|section|room|number|am|im|zum|zur|vom|bis|de[mnrs]|jede[mn])$");

    /** Lines between two items of a list. */
    private static final int NEAR_LINES = 12;

    private InterruptedSentences() {}

    /** Makes one paragraph of each from the line {@code from} on. The rest of the sentence moves up some lines, and all other text keeps its own. */
    static void join(List<String> lines, int from) {
        String fence = "";
        for (int at = from; at < lines.size(); at++) {
            if (fence.isEmpty() && isOneLineOfCode(lines, at)) joinAround(lines, from, at);
            if (fence.isEmpty()) joinCommand(lines, at);
            if (fence.isEmpty()) joinAddress(lines, at);
            if (fence.isEmpty() && at > from) joinNumber(lines, at);
            fence = BlockMarks.fenceBehind(lines.get(at), fence);
        }
    }

    /** A line that ends with a colon, or within a sentence, takes the paragraph behind it where that is nothing but a command, as the pages of tldr have them. */
    private static void joinCommand(List<String> lines, int at) {
        String lead = lines.get(at).stripTrailing();
        if (!lead.endsWith(":") && !(breaksOff(lead) && UNFINISHED.matcher(lead).find())
                || !standsAboveALoneLine(lines, at)) return;
        if (COMMAND.matcher(lines.get(at + 2).strip()).matches()) takeLoneLine(lines, at);
    }

    /** Whether the line {@code at} is no heading, and the next paragraph begins behind one blank line and has one line. */
    private static boolean standsAboveALoneLine(List<String> lines, int at) {
        return at + 2 < lines.size()
                && lines.get(at + 1).isBlank()
                && (at + 3 == lines.size() || lines.get(at + 3).isBlank())
                && BlockMarks.heading(lines.get(at).stripTrailing()).isEmpty();
    }

    private static void takeLoneLine(List<String> lines, int at) {
        lines.set(at, lines.get(at).stripTrailing() + " " + lines.get(at + 2).strip());
        lines.set(at + 2, "");
    }

    /** The {@code lines} of plain text, where each that ends with a colon has taken the address behind it. */
    static List<String> withAddresses(List<String> lines) {
        List<String> joined = new ArrayList<>(lines);
        for (int at = 0; at < joined.size(); at++) joinAddress(joined, at);
        return joined;
    }

    /** A sentence that ends with a colon takes the paragraph behind it where that is nothing but an address, and not the first of several; no line of code or of a table does. */
    private static void joinAddress(List<String> lines, int at) {
        String lead = lines.get(at).stripTrailing();
        if (!lead.endsWith(":")
                || !standsAboveALoneLine(lines, at)
                || !isAnAddress(lines, at + 2)
                || isAnAddress(lines, BlockMarks.behindBlank(lines, at + 3))
                || BlockMarks.indent(lead) >= MarkdownPassages.INSET
                || lead.indexOf('|') >= 0
                || OF_A_SECRET.matcher(lead + " " + lines.get(at + 2)).find()) return;
        takeLoneLine(lines, at);
    }

    private static boolean isAnAddress(List<String> lines, int at) {
        return at < lines.size() && ADDRESS.matcher(lines.get(at).strip()).matches();
    }

    /** A number with a point that the end of a line has parted from its sentence begins no list: "from 50 to", "100. Ask the office." */
    private static void joinNumber(List<String> lines, int at) {
        Matcher number = NUMBER.matcher(lines.get(at));
        if (!number.lookingAt()) return;
        String lead = lines.get(at - 1).stripTrailing();
        if (BlockMarks.heading(lead).isPresent()
                || !BEFORE_A_NUMBER.matcher(lead).find()) return;
        // "1." may begin a list anywhere
        if (number.group(2).equals("1") && !lead.matches(".* (?:am|zum|vom|de[mn])")) return;
        String previous = Integer.parseInt(number.group(2)) - 1 + ". ";
        String next = Integer.parseInt(number.group(2)) + 1 + ". ";
        if (lines.subList(Math.max(0, at - NEAR_LINES), Math.min(lines.size(), at + NEAR_LINES)).stream()
                .map(String::stripLeading)
                .anyMatch(line -> line.startsWith(previous) || line.startsWith(next))) return;
        lines.set(at - 1, lead + " " + number.group(2) + ".");
        lines.set(at, number.group(1) + lines.get(at).substring(number.end()));
    }

    private static boolean isOneLineOfCode(List<String> lines, int at) {
        if (!lines.get(at).startsWith("```") || at + 2 >= lines.size()) return false;
        String code = lines.get(at + 1);
        return lines.get(at + 2).strip().equals("```")
                && !code.isBlank()
                && code.indexOf('`') < 0
                && code.length() <= ClaimExtractor.CODE_CHARS;
    }

    private static void joinAround(List<String> lines, int first, int fence) {
        int before = fence - 1;
        while (before >= first && lines.get(before).isBlank()) before--;
        int behind = BlockMarks.behindBlank(lines, fence + 3);
        if (before < first || behind == lines.size() || !breaksOff(lines.get(before)) || !goesOn(lines.get(behind)))
            return;
        StringBuilder rest = new StringBuilder("`"
                + ClaimExtractor.PROMPT.matcher(lines.get(fence + 1).strip()).replaceFirst("") + "`");
        for (int at = before + 1; at < behind; at++) lines.set(at, "");
        boolean ended = false;
        for (int at = behind; !ended && at < lines.size() && isText(lines.get(at)); at++) {
            String line = lines.get(at).strip();
            Matcher end = END.matcher(line);
            ended = end.find();
            int cut = ended ? end.end() : line.length();
            rest.append(' ').append(line, 0, cut);
            lines.set(at, line.substring(cut));
        }
        lines.set(before + 1, rest.toString());
    }

    private static boolean breaksOff(String line) {
        String text = line.stripTrailing();
        return isText(line)
                && BlockMarks.indent(line) == 0
                && (text.endsWith(",") || Character.isLetter(text.charAt(text.length() - 1)));
    }

    private static boolean goesOn(String line) {
        return isText(line) && GOES_ON.matcher(line).lookingAt();
    }

    private static boolean isText(String line) {
        return !line.isBlank()
                && line.indexOf('|') < 0
                && BlockMarks.listMark(line) == 0
                && BlockMarks.heading(line).isEmpty()
                && BlockMarks.fence(line).isEmpty()
                && !BlockMarks.rule(line)
                && BlockMarks.underline(line) == 0;
    }
}
