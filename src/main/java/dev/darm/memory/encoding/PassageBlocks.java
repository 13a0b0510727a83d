package dev.darm.memory.encoding;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** Cuts a passage into prose, list items, table rows and code, each with its source lines. */
final class PassageBlocks {

    sealed interface Block {}

    /** Running text: a paragraph, or one {@code key: value} line. */
    record Prose(Folded text) implements Block {}

    /**
     * One list item without its marker, with the lines that continue it.
     *
     * @param parents the items that it stands under, the outermost first
     */
    record Item(Folded text, List<String> parents) implements Block {}

    /**
     * A table row, its cells paired with the column heads; no cell is blank.
     *
     * @param columns how many the table has
     */
    record Row(Folded text, int columns) implements Block {}

    /**
     * Lines between code fences.
     *
     * @param language as the fence names it; empty when it does not
     * @param line the source line of the opening fence
     */
    record Code(List<String> lines, String language, int line) implements Block {}

    /** An open item of a list, and how far it is indented. */
    private record Outer(int indent, Folded text) {}

    private record Line(String text, int number) {}

    private static final int CODE_INDENT = 4;

    /** Characters of a line {@code key: value} among running text. */
    private static final int LONGEST_PAIR = 50;

    /** So many of the items above one are told with it. */
    private static final int DEEPEST = 4;

    private final List<Line> lines = new ArrayList<>();
    private final List<Block> blocks = new ArrayList<>();
    private final ArrayDeque<Outer> outer = new ArrayDeque<>();
    private List<Line> open = new ArrayList<>();
    private boolean item;
    private int indent;

    private PassageBlocks(String text, int firstLine) {
        int number = firstLine;
        int from = 0;
        for (int i = 0; i <= text.length(); i++) {
            // U+2028 breaks a line of the text but not of the file: a JSON string may hold several lines.
            if (i < text.length() && text.charAt(i) != '\n' && text.charAt(i) != '\u2028') continue;
            lines.add(new Line(text.substring(from, i), number));
            from = i + 1;
            if (i < text.length() && text.charAt(i) == '\n') number++;
        }
    }

    /** The blocks of {@code text}, whose first character stands on line {@code firstLine}, in order. */
    static List<Block> of(String text, int firstLine) {
        PassageBlocks cut = new PassageBlocks(text, firstLine);
        if (cut.allIndented()) return List.of();
        cut.run();
        return cut.blocks;
    }

    /** A passage that is indented throughout is Markdown's other way to write code. */
    private boolean allIndented() {
        return lines.stream().allMatch(line -> line.text().isBlank() || BlockMarks.indent(line.text()) >= CODE_INDENT);
    }

    private void run() {
        int at = 0;
        while (at < lines.size()) {
            String text = lines.get(at).text();
            if (BlockMarks.fence(text).isPresent()) {
                flush();
                at = code(at);
            } else if (tableAt(at)) {
                flush();
                at = table(at);
            } else {
                prose(lines.get(at));
                at++;
            }
        }
        flush();
    }

    private void prose(Line line) {
        int mark = BlockMarks.listMark(line.text());
        // an item without words
        if (line.text().isBlank() || line.text().strip().equals("-")) {
            flush();
        } else if (mark > 0) {
            flush();
            item = true;
            indent = BlockMarks.indent(line.text());
            open.add(new Line(line.text().substring(mark), line.number()));
        } else {
            open.add(line);
        }
    }

    private void flush() {
        boolean pairs = !item && open.size() > 1 && open.stream().allMatch(line -> BlockMarks.keyValue(line.text()));
        if (pairs) {
            for (Line line : open) blocks.add(new Prose(new Folded().add(line.text(), line.number())));
        } else if (!open.isEmpty()) {
            Folded text = new Folded();
            boolean begins = true;
            for (int i = 0; i < open.size(); i++) {
                Line line = open.get(i);
                text.add(line.text(), line.number());
                boolean whole = !item && begins && i + 1 < open.size() && isWholePair(line, open.get(i + 1));
                begins = whole || line.text().strip().endsWith(".");
                if (!whole) continue;
                blocks.add(new Prose(text));
                text = new Folded();
            }
            blocks.add(item ? item(text) : new Prose(text));
        }
        open = new ArrayList<>();
        item = false;
    }

    /** "Dentist: Ivo Renshaw" above another sentence: it is too short to have been wrapped, and its value is one word, or ends with a name or a number. */
    private static boolean isWholePair(Line line, Line next) {
        String text = line.text().strip();
        if (text.length() > LONGEST_PAIR || !BlockMarks.keyValue(line.text())) return false;
        int word = text.lastIndexOf(' ') + 1;
        int last = text.codePointAt(word);
        boolean oneWord = text.startsWith(": ", word - 2)
                && !Terms.carrying(text.substring(word)).isEmpty();
        return (Character.isUpperCase(last) || Character.isDigit(last) || oneWord)
                && Character.isLetterOrDigit(text.codePointBefore(text.length()))
                && Character.isUpperCase(next.text().strip().codePointAt(0));
    }

    private Item item(Folded text) {
        while (!outer.isEmpty() && outer.peek().indent() >= indent) outer.pop();
        List<String> parents = outer.stream()
                .limit(DEEPEST)
                .map(one -> one.text().toString())
                .toList()
                .reversed();
        outer.push(new Outer(indent, text));
        return new Item(text, parents);
    }

    private int code(int opening) {
        String mark = BlockMarks.fence(lines.get(opening).text()).orElseThrow();
        String language =
                lines.get(opening).text().strip().substring(mark.length()).strip();
        List<String> code = new ArrayList<>();
        int at = opening + 1;
        while (at < lines.size() && !lines.get(at).text().strip().startsWith(mark)) {
            String text = lines.get(at++).text().strip();
            if (!text.isEmpty()) code.add(text);
        }
        blocks.add(new Code(List.copyOf(code), language, lines.get(opening).number()));
        return at + 1;
    }

    private boolean tableAt(int at) {
        return at + 1 < lines.size()
                && lines.get(at).text().indexOf('|') >= 0
                && BlockMarks.tableRule(lines.get(at + 1).text());
    }

    private int table(int head) {
        List<String> heads = cells(lines.get(head).text());
        int at = head + 2;
        while (at < lines.size() && lines.get(at).text().indexOf('|') >= 0) {
            row(heads, lines.get(at));
            at++;
        }
        return at;
    }

    private void row(List<String> heads, Line line) {
        List<String> cells = cells(line.text());
        StringBuilder text = new StringBuilder();
        int filled = 0;
        boolean bare = false;
        for (int i = 0; i < cells.size(); i++) {
            String cell = cells.get(i);
            if (cell.isEmpty() || cell.equals("-") || cell.equals("\u2013") || cell.equals("\u2014")) continue;
            String head = i < heads.size() ? heads.get(i) : "";
            // "Shop: Shop" is a link without its address
            if (cell.equals(head)) continue;
            if (filled++ > 0) text.append(bare ? " \u2014 " : "; ");
            bare = head.isEmpty();
            if (!bare) text.append(head).append(": ");
            text.append(cell);
        }
        if (filled > 1) blocks.add(new Row(new Folded().add(text.toString(), line.number()), heads.size()));
    }

    /** The cells of a row; a bar inside a code span or behind a backslash parts nothing. */
    static List<String> cells(String row) {
        String text = row.strip();
        List<String> cells = new ArrayList<>();
        StringBuilder cell = new StringBuilder();
        boolean code = false;
        for (int i = text.startsWith("|") ? 1 : 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '`') code = !code;
            if (c == '\\' && i + 1 < text.length() && text.charAt(i + 1) == '|') {
                cell.append('|');
                i++;
            } else if (c == '|' && !code) {
                cells.add(cell.toString().strip());
                cell.setLength(0);
            } else {
                cell.append(c);
            }
        }
        if (!cell.toString().isBlank()) cells.add(cell.toString().strip());
        return cells;
    }
}
