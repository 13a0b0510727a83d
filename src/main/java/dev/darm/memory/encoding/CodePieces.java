package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Code that is too long for one claim, in pieces of one line each by which it is found. A piece ends before a comment, and at the blank line behind several lines. */
final class CodePieces {

    /** A longer one is a whole program or a log. */
    private static final int MOST_LINES = 150;

    /** Leaves room for an ellipsis. */
    private static final int MOST_CHARS = ClaimExtractor.CODE_CHARS - 4;

    private static final Pattern COMMENT = Pattern.compile("(?:#++|//++|--|;++) (\\p{L}.*?)[.:]?");

    /** A word and something behind it: brackets and the like find nothing. */
    private static final Pattern WORDS = Pattern.compile("\\p{L}{3}\\P{L}++\\p{L}");

    /** Keys and pictures. */
    private static final Pattern ENCODED = Pattern.compile("[A-Za-z0-9+/=]{60}");

    /** @param at the index of its first line; {@code to} is that behind its last */
    record Piece(int at, int to, String text) {}

    private final List<Piece> pieces = new ArrayList<>();
    private final StringBuilder open = new StringBuilder();
    private final OpenLines statements = new OpenLines();

    /** The line before, as it is written; empty where that was a comment. */
    private String before = "";

    private int first;

    /** Since the last blank one. */
    private int lines;

    private CodePieces() {}

    /** @param code without its fences */
    static List<Piece> of(List<String> code) {
        if (code.size() > MOST_LINES) return List.of();
        CodePieces cut = new CodePieces();
        List<String> closed = OpenLines.withClosedComments(code);
        for (int at = 0; at < closed.size(); at++)
            cut.take(Texts.folded(closed.get(at)).strip(), at);
        cut.close(code.size());
        return cut.pieces;
    }

    private void take(String line, int at) {
        if (line.isEmpty()) {
            if (lines > 1) close(at);
            lines = 0;
            return;
        }
        lines++;
        boolean unfit = line.length() > MOST_CHARS
                || OpenLines.isSwitchedOff(line)
                || ENCODED.matcher(line).find();
        Matcher comment = COMMENT.matcher(unfit ? "" : line);
        boolean explains = comment.matches();
        boolean goesOn = !unfit && !explains && !before.isEmpty() && statements.goesOn(before, line);
        String joint = before.isEmpty() && !explains
                ? ": "
                : explains || goesOn || ";:{[".indexOf(before.charAt(before.length() - 1)) >= 0 ? " " : "; ";
        if (unfit || explains && !before.isEmpty() || open.length() + joint.length() + line.length() > MOST_CHARS)
            close(at);
        if (unfit) return;
        if (open.isEmpty()) first = at;
        else open.append(joint);
        open.append(explains ? comment.group(1) : Texts.withoutClosing(line.replaceFirst("^\\$ ", ""), " \\"));
        before = explains ? "" : line;
    }

    private void close(int to) {
        if (WORDS.matcher(open).find()) pieces.add(new Piece(first, to, open.toString()));
        open.setLength(0);
    }
}
