package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * reStructuredText without its marks, line by line, so that numbers hold. Hints and other remarks stand where they were; pictures, tables of
 * contents and comments are left out. Headings, lists and code are read as in plain text; a row of a table may move up some lines.
 */
final class RestructuredText {

    /** Raised or lowered text; a blank behind a backslash only parts it from its word. */
    private static final Pattern SHIFTED =
            Pattern.compile("(?:\\\\ )?:(sup|sub)(?:erscript|script)?:`([^`]{1,40})`(?:\\\\ )?");

    /** {@code .. note:: Mind the step}. */
    private static final Pattern DIRECTIVE =
            Pattern.compile("(\\s*)\\.\\.\\s+(?:\\|[^|]+\\|\\s+)?([\\w:+-]+) ?::(?:\\s+(.*))?");

    /** {@code .. _a-label:}, and comments. */
    private static final Pattern REMARK = Pattern.compile("(\\s*)(?:\\.\\.(?:\\s.*)?|__ \\S++\\s*+)");

    /** Those of them that a blank line ends, whatever is indented behind it: a label, and a comment without words. */
    private static final Pattern SHORT_REMARK = Pattern.compile("\\s*+(?:\\.\\. _.*:(?:\\s.*)?|\\.\\.\\s*+|__ .*)");

    private static final Pattern PROSE = Pattern.compile("\\s*+[\\p{L}`]");
    private static final Pattern DEFAULT = Pattern.compile("\\s++:default:\\s++(\\S.*)");

    /** {@code .. [#soot] Soot is black.}, and citations. */
    private static final Pattern FOOTNOTE = Pattern.compile("(\\s*)\\.\\.\\s+\\[[\\w#*.-]{1,60}](?:\\s+(.*))?");

    /** An item that gets its number by itself. */
    private static final Pattern NUMBERED = Pattern.compile("^(?<indent>\\s*)#\\. ");

    /** A line whose break is kept; a row of a table has more bars. */
    private static final Pattern OF_A_LINE_BLOCK = Pattern.compile("(\\s*+)\\| ++([^|]*[^|\\s])\\s*+");

    private static final Pattern OPTION = Pattern.compile("\\s++:[\\w-]++:(?:\\s.*)?");

    /** An item of Espressif's lists that holds for some chips only: {@code :esp32: - It has two cores.} */
    private static final Pattern ITEM_OF_A_CASE = Pattern.compile("^(\\s*+):([^:`]{1,200}+):\\s++([-*]|#\\.|\\d\\.) ");

    /** Their text is part of the document. */
    private static final Set<String> SAYING = StopWords.words("""
            note tip hint important warning caution attention danger error seealso admonition versionadded versionchanged deprecated
            topic sidebar rubric only container centered figure tabs glossary table
            list hlist tab-set grid grid-item card-carousel margin epigraph highlights pull-quote compound toggle""");

    /** Of those, the ones whose argument is a file, a condition or a layout, and no text. */
    private static final Set<String> LAYING_OUT = StopWords.words("figure only container table grid card-carousel");

    /** They name an option, a function, a tab or the like, and their text explains it. */
    private static final Set<String> NAMING = StopWords.words("""
            option cmdoption envvar describe confval function method class attribute data exception tab group-tab tab-item dropdown
            card grid-item-card collapse""");

    /** The same, where they have a text; most leave that to the program's source. */
    private static final Set<String> NAMING_SOURCE =
            StopWords.words("automodule autoclass automethod autofunction autoattribute autodata autoexception");

    /** The same, as projects name those that they make for themselves. */
    private static final Pattern NAMING_TOO = Pattern.compile(
            "(?:[\\w-]*[-_:])?(?:conf(?:ig)?|setting|opt(?:ion)?|var(?:iable)?|param(?:eter)?|property|command|signal|event)");

    /** Their text is code, which stays indented. */
    private static final Set<String> CODE = StopWords.words(
            "code code-block sourcecode parsed-literal prompt console testcode doctest ipython jupyter-execute");

    /** {@code :guilabel:`Save`}, {@code :ref:`the other page <other>`}. */
    private static final Pattern ROLE =
            Pattern.compile(":[a-z][\\w:+-]{0,40}:`([^`<]{0,300}?)\\s*(?:<([^`>]{0,300})>)?`");

    private static final Pattern LINK = Pattern.compile("`([^`<]{1,300}?)\\s*<[^`>]{0,600}>`__?");
    private static final Pattern NAMED = Pattern.compile("`([^`]{1,300})`__?(?!\\w)");
    private static final Pattern CODE_WORDS = Pattern.compile("``([^`]{1,300})``");

    /** Code, which is passed over, or an underscore within a name, which Pandoc escapes. */
    private static final Pattern ESCAPED = Pattern.compile("``[^`]{1,300}``|(?<=\\w)\\\\_(?=[\\w\\\\])");

    /** Code, which is passed over, or {@code *words*} and {@code **words**}. */
    private static final Pattern EMPHASIS = Pattern.compile(
            "`[^`]{1,300}`|(?<![^\\s(\\[/\"'])(\\*{1,2})(?=-{0,2}[\\p{L}\\p{N}])([^*`]{1,300})(?<=\\S)\\1(?![^\\s.,;:!?)\\]\"'/\\\\-])");

    /** Code, which is passed over, the mark of a footnote, the underscore of a reference of one word, a blank that only parts two marks, or the backslash before a star or an underscore. */
    private static final Pattern UNSEEN = Pattern.compile(
            "(?<code>`[^`]{1,300}`)| ?\\[(?:\\d{1,3}|\\*|#[\\w.-]{0,60})]_(?!\\w)|(?<=[\\p{L}\\p{N}])__?(?=[.,;:)]?(?:\\s|$))(?<!\\b_\\w{1,60})|(?<=[^\\s\\\\])\\\\ (?=\\S)|(?<!\\\\)\\\\(?=[*_])");

    private static final Pattern TELLING =
            Pattern.compile("\\.\\. (?:[a-z][a-z-]{2,30}::(?: .*)?|_[\\w .-]{1,80}:(?: \\S+)?)");

    /** The words before the version in these directives; with a key they get their place. */
    private static final Map<String, String> SINCE = Map.of(
            "versionadded", "Added: in version ",
            "versionchanged", "Changed: in version ",
            "deprecated", "Deprecated: since version ");

    private RestructuredText() {}

    /** Whether a text has several directives or labels. */
    static boolean is(List<String> lines) {
        return lines.stream()
                        .filter(line ->
                                line.startsWith(".. ") && TELLING.matcher(line).matches())
                        .limit(2)
                        .count()
                == 2;
    }

    /** A {@code passage} without the stars of emphasis and the marks of references, which {@link #plain} leaves: a line in bold print may head others, and code keeps its own. */
    static String withoutEmphasis(String passage) {
        // each heading comes here again with every passage below it, and few have a mark
        if (passage.indexOf('*') < 0 && passage.indexOf('_') < 0 && passage.indexOf('\\') < 0) return passage;
        if (BlockMarks.indent(passage) >= MarkdownPassages.INSET || passage.startsWith(">>>")) return passage;
        int code = passage.indexOf("\n```");
        String prose = code < 0 ? passage : passage.substring(0, code);
        String plain = EMPHASIS.matcher(prose).replaceAll(found -> found.group(1) == null ? "$0" : "$2");
        return UNSEEN.matcher(plain).replaceAll(found -> found.group("code") == null ? "" : "$0")
                + passage.substring(prose.length());
    }

    /** {@code lines} as plain text, as many as they are. */
    static List<String> plain(List<String> lines) {
        // twice, for a substitution may make a title longer than its rule
        List<String> plain = RestructuredTitles.underlined(
                new Substitutions(lines).in(RestructuredTitles.underlined(blocks(lines))));
        // a mark may go on in the next line
        return List.of(inline(String.join("\n", plain)).split("\n", -1));
    }

    /** The indexes of the lines that are code: those that are indented behind two colons, or below a directive for it. */
    static BitSet code(List<String> lines) {
        BitSet code = new BitSet();
        for (int at = 0; at < lines.size(); at++) {
            String line = lines.get(at);
            if (!line.contains(PlainPassages.BEFORE_CODE)) continue;
            Matcher directive = DIRECTIVE.matcher(line);
            if (directive.matches()
                    ? !CODE.contains(directive.group(2))
                    : !line.stripTrailing().endsWith(PlainPassages.BEFORE_CODE)) continue;
            int end = BlockMarks.behindIndented(
                    lines, at + 1, Math.max(BlockMarks.indent(line), BlockMarks.listMark(line)));
            code.set(at + 1, end);
            at = end - 1;
        }
        return code;
    }

    /** The line at that index; of a line block without its bar, and with a semicolon where the next goes on with a list. */
    private static String withoutBar(List<String> lines, int at) {
        Matcher own = OF_A_LINE_BLOCK.matcher(lines.get(at));
        if (!own.matches()) return lines.get(at);
        boolean listed = at + 1 < lines.size()
                && OF_A_LINE_BLOCK.matcher(lines.get(at + 1)).matches()
                && ".,;:!?".indexOf(own.group(2).charAt(own.group(2).length() - 1)) < 0;
        return own.group(1) + own.group(2) + (listed ? ";" : "");
    }

    private static List<String> blocks(List<String> lines) {
        List<String> plain = new ArrayList<>();
        while (plain.size() < lines.size()) {
            int at = plain.size();
            String line = lines.get(at);
            Matcher directive = DIRECTIVE.matcher(line);
            Matcher footnote = FOOTNOTE.matcher(line);
            Matcher remark = REMARK.matcher(line);
            Optional<List<String>> table = RestructuredTables.at(lines, at);
            if (table.isPresent()) {
                plain.addAll(table.get());
            } else if (directive.matches()) {
                directive(lines, plain, directive);
            } else if (footnote.matches()) {
                int end = BlockMarks.behindIndented(
                        lines, at + 1, footnote.group(1).length());
                plain.add(footnote.group(2) == null ? "" : footnote.group(1) + footnote.group(2));
                for (String more : lines.subList(at + 1, end)) plain.add(footnote.group(1) + more.strip());
            } else if (remark.matches()) {
                boolean ends = SHORT_REMARK.matcher(line).matches()
                        && (at + 1 == lines.size() || lines.get(at + 1).isBlank());
                int end = ends
                        ? at + 1
                        : BlockMarks.behindIndented(
                                lines, at + 1, remark.group(1).length());
                while (plain.size() < end) plain.add("");
            } else {
                plain.add(NUMBERED.matcher(withoutBar(lines, at)).replaceFirst("${indent}1. "));
            }
        }
        return plain;
    }

    private static void directive(List<String> lines, List<String> plain, Matcher directive) {
        String name = directive.group(2).toLowerCase(Locale.ROOT);
        int margin = directive.group(1).length();
        int end = BlockMarks.behindIndented(lines, plain.size() + 1, margin);
        boolean says = SAYING.contains(name);
        List<String> inside = lines.subList(plain.size() + 1, end);
        boolean names = NAMING.contains(name.substring(name.lastIndexOf(':') + 1))
                || NAMING_SOURCE.contains(name)
                        && inside.stream().dropWhile(line -> !line.isBlank()).anyMatch(RestructuredText::isText)
                || NAMING_TOO.matcher(name).matches();
        String argument =
                (says && !LAYING_OUT.contains(name) || names) && directive.group(3) != null ? directive.group(3) : "";
        if (SINCE.containsKey(name) && argument.matches("v?\\d.*")) {
            String[] words = argument.strip().split("\\s+", 2);
            boolean goesOn =
                    plain.size() + 1 < end && !lines.get(plain.size() + 1).isBlank();
            argument = SINCE.get(name) + words[0] + (words.length > 1 ? ": " + words[1] : goesOn ? ":" : ".");
        }
        String first = CODE.contains(name) ? PlainPassages.BEFORE_CODE : argument;
        plain.add(first.isEmpty() ? "" : directive.group(1) + first);
        if (names) inside = withDefault(inside);
        if (name.equals("list"))
            inside = inside.stream()
                    .map(line -> ITEM_OF_A_CASE.matcher(line).replaceFirst("$1$3 $2: "))
                    .toList();
        if (says || names) {
            int inset = inside.stream()
                    .filter(line -> !line.isBlank())
                    .mapToInt(BlockMarks::indent)
                    .min()
                    .orElse(margin);
            List<String> without = new ArrayList<>();
            for (String line : inside)
                without.add(
                        OPTION.matcher(line).matches() ? "" : BlockMarks.outdented(line, names ? 0 : inset - margin));
            plain.addAll(blocks(without));
        } else if (name.equals("list-table")) {
            plain.addAll(RestructuredTables.ofList(inside));
        } else if (name.equals("csv-table")) {
            // its own line too, for a table without a head needs one
            plain.removeLast();
            plain.addAll(RestructuredTables.ofValues(inside));
        } else {
            for (String line : inside)
                plain.add(CODE.contains(name) && !OPTION.matcher(line).matches() ? line : "");
        }
    }

    private static boolean isText(String line) {
        return !line.isBlank() && !OPTION.matcher(line).matches();
    }

    /** The lines of a setting with its option {@code :default:} as a sentence: behind the first paragraph, which says what the setting is, unless that leads something in. */
    private static List<String> withDefault(List<String> inside) {
        for (int at = BlockMarks.behindBlank(inside, 0);
                at < inside.size() && OPTION.matcher(inside.get(at)).matches();
                at++) {
            Matcher value = DEFAULT.matcher(inside.get(at));
            if (!value.matches()) continue;
            String sentence = "The default is " + closed(value.group(1));
            int last = at;
            while (last < inside.size() && !inside.get(last).isBlank()) last++;
            boolean wraps = inside.subList(at, last).stream().anyMatch(RestructuredText::isText);
            if (wraps) return inside;
            last = BlockMarks.behindBlank(inside, last);
            boolean prose =
                    last < inside.size() && PROSE.matcher(inside.get(last)).lookingAt();
            while (last + 1 < inside.size() && !inside.get(last + 1).isBlank()) last++;
            List<String> lines = new ArrayList<>(inside);
            if (prose
                    && isText(inside.get(last))
                    && inside.get(last).stripTrailing().matches(".*[\\p{L}\\p{N}.)`]"))
                lines.set(last, closed(inside.get(last)) + " " + sentence);
            else lines.set(at, " ".repeat(BlockMarks.indent(inside.get(at))) + sentence);
            return lines;
        }
        return inside;
    }

    private static String closed(String words) {
        return words.stripTrailing() + (words.stripTrailing().endsWith(".") ? "" : ".");
    }

    private static String inline(String written) {
        String text = ROLE.matcher(SHIFTED.matcher(written).replaceAll(RestructuredText::shifted))
                .replaceAll(role -> Matcher.quoteReplacement(
                        role.group(1).isBlank()
                                ? Objects.requireNonNullElse(role.group(2), role.group())
                                : role.group(1).endsWith("_") ? "``" + role.group(1) + "``" : role.group(1)));
        text = LINK.matcher(text).replaceAll("$1");
        if (text.indexOf('\\') >= 0)
            text = ESCAPED.matcher(text).replaceAll(one -> one.group().equals("\\_") ? "_" : "$0");
        text = CODE_WORDS.matcher(text).replaceAll("\u0001$1\u0001");
        return NAMED.matcher(text).replaceAll("$1").replace('\u0001', '`');
    }

    private static String shifted(MatchResult role) {
        String text = role.group(2);
        return Matcher.quoteReplacement(
                role.group(1).equals("sub") ? text : Superscript.of(text).orElse("^" + text));
    }
}
