package dev.darm.memory.encoding;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The source of LaTeX as Markdown: title, sections, lists, tables, code and emphasis. Nothing is run and no other file is read: a command that is not known leaves the text of its
 * arguments, and of the author's own only those are expanded that stand for some words or for a section. A block begins on the line on which it does in the source, where there is room.
 */
final class Latex {

    private static final List<String> SECTIONS =
            List.of("title", "chapter", "section", "subsection", "subsubsection", "paragraph");

    /** Commands whose arguments are no text. */
    private static final Set<String> SILENT = StopWords.words("""
            label ref eqref pageref autoref cref Cref cite citep citet nocite index vspace hspace rule input include includegraphics includepdf usepackage documentclass
            setlength addtolength setcounter addtocounter newcounter stepcounter refstepcounter pagestyle thispagestyle pagenumbering bibliography bibliographystyle
            addcontentsline color definecolor rowcolor cellcolor cline cmidrule setlist hypersetup lstset fontsize geometry markboth newenvironment renewenvironment todo thanks
            """);

    /** Commands of which only the last argument is text, by the number of those before it. */
    private static final Map<String, Integer> LAST_IS_TEXT =
            Map.of("href", 1, "textcolor", 1, "colorbox", 1, "parbox", 1, "scalebox", 1, "multirow", 2, "resizebox", 2);

    private static final Set<String> LISTS = StopWords.words("itemize enumerate description compactitem compactenum");
    private static final Set<String> TABLES = StopWords.words("tabular tabular* tabularx tabulary longtable");
    private static final Set<String> CODE = StopWords.words("verbatim Verbatim lstlisting minted");
    private static final Set<String> NO_TEXT = StopWords.words(
            "comment tikzpicture picture thebibliography equation equation* align align* eqnarray eqnarray* gather displaymath");

    private static final Pattern NAME = Pattern.compile("[a-zA-Z]++\\*?");
    private static final Pattern WORDS =
            Pattern.compile("(?:\\\\(?:text\\w\\w|emph|mbox)\\{)?([^\\\\{}#$%]{1,100})}?(?:\\\\xspace)?");

    /** A link or another command within one of the author's own. */
    private static final Pattern WITHIN =
            Pattern.compile("\\\\(?:href\\{[^{}]*+}|url)\\{(?<shown>[^{}]*+)}|\\\\(?<name>[a-zA-Z]++)(?:\\{})?");

    private static final Pattern WHOLE_LINE = Pattern.compile("\\{[^{}\\n]{1,200}+} *+\\n *+(?:\\n|\\\\begin)");

    private static final Pattern NUMBERED = Pattern.compile("\\{\\d{1,2}[a-z]?}\\{\\p{Lu}\\p{Ll}");
    private static final Pattern ONLY_A_SECTION = Pattern.compile("\\\\(\\w++)\\*?\\{#1}");

    /** An argument that is not closed within so many characters is taken for text. */
    private static final int LONGEST_ARGUMENT = 2000;

    private static final int DEEPEST_LIST = 6;

    /** Stands for the end of a heading among what closing braces write. */
    private static final String END_OF_HEADING = "\n";

    private final String source;
    private final List<String> lines = new ArrayList<>();
    private final StringBuilder text = new StringBuilder();
    private final Map<String, String> macros = new HashMap<>();

    /** By a command, those of the author's own that have it in their meaning. */
    private final Map<String, List<String>> madeOf = new HashMap<>();

    /** The levels of sections by their commands, the author's own names for them among these. */
    private final Map<String, Integer> levels = new HashMap<>();

    /** For each open brace, what its end writes. */
    private final Deque<String> closers = new ArrayDeque<>();

    private final List<List<String>> rows = new ArrayList<>();
    private TableGrid grid = new TableGrid();
    private String columns = "1";
    private int at;

    /** The index of the line of the source that has {@link #counted}. */
    private int line;

    private int counted;
    private long expanded;

    /** How many braces were open at the command that is not known and whose arguments are being read; −1 for none. */
    private int unknownAt = -1;

    private int lists;
    private int tables;
    private boolean preamble;
    private boolean heading;

    private Latex(String source) {
        this.source = source;
        this.preamble = source.contains("\\begin{document}");
        for (String section : SECTIONS) levels.put(section, levels.size() + 1);
    }

    static List<String> asMarkdown(List<String> lines) {
        Latex reading = new Latex(LatexSigns.accented(String.join("\n", lines)));
        while (reading.at < reading.source.length()) reading.next();
        if (reading.tables > 0) reading.endTable();
        reading.endLine();
        return reading.lines;
    }

    private void next() {
        char c = source.charAt(at++);
        switch (c) {
            case '\\' -> command();
            case '%' -> comment();
            case '{' -> closers.push("");
            case '}' -> close();
            case '$' -> formula(skip("$") ? "$$" : "$");
            case '&' -> endCell();
            case '\n' -> newLine();
            case '~', '\t' -> write(" ");
            case '-' -> write(skip("--") ? "\u2014" : skip("-") ? "\u2013" : "-");
            case '`' -> write(skip("`") ? "\u201C" : "\u2018");
            // German quotes as babel has them
            case '"' -> write(skip("`") ? "\u201E" : skip("'") ? "\u201C" : "\"");
            case '\'' -> write(skip("'") ? "\u201D" : "'");
            default -> write(String.valueOf(c));
        }
    }

    private boolean skip(String expected) {
        if (!source.startsWith(expected, at)) return false;
        at += expected.length();
        return true;
    }

    /** The source up to {@code end}, which is passed; all that is left where it does not come. */
    private String upTo(String end) {
        int found = source.indexOf(end, at);
        String passed = source.substring(at, found < 0 ? source.length() : found);
        at = Math.min(source.length(), at + passed.length() + end.length());
        return passed;
    }

    private void comment() {
        upTo("\n");
        if (blankLineFollows() && !heading && tables == 0) block();
    }

    private boolean blankLineFollows() {
        int next = at;
        while (next < source.length() && (source.charAt(next) == ' ' || source.charAt(next) == '\t')) next++;
        return source.startsWith("\n", next);
    }

    private void newLine() {
        if (heading || tables > 0) write(" ");
        else if (blankLineFollows()) block();
        else endLine();
    }

    private void write(String words) {
        if (preamble && !heading || words.equals(" ") && (text.isEmpty() || text.charAt(text.length() - 1) == ' '))
            return;
        if (text.isEmpty() && tables == 0) {
            if (betweenBlocks()) catchUp();
            text.append(indent(lists));
        }
        text.append(words);
    }

    private static String indent(int lists) {
        return "   ".repeat(Math.clamp(lists, 0, DEEPEST_LIST));
    }

    /** Blank lines until the next one has the number of the source's. */
    private void catchUp() {
        for (; counted < at - 1; counted++) if (source.charAt(counted) == '\n') line++;
        while (lines.size() < line) lines.add("");
    }

    /** The words of an item may begin in the next line. */
    private boolean isBareItem() {
        return text.toString().strip().equals("-");
    }

    private void endLine() {
        if (isBareItem()) return;
        if (!text.toString().isBlank()) lines.add(text.toString().stripTrailing());
        text.setLength(0);
    }

    private boolean betweenBlocks() {
        return lines.isEmpty() || lines.getLast().isEmpty() || lines.getLast().startsWith("#");
    }

    private void block() {
        if (tables > 0) return;
        endLine();
        if (!betweenBlocks()) lines.add("");
    }

    private void close() {
        String closer = closers.isEmpty() ? "" : closers.pop();
        if (closer.equals(END_OF_HEADING)) {
            endLine();
            heading = false;
        } else if (!closer.isEmpty()) write(closer);
        // two arguments of a command are not one word, as two letters in braces are
        else if (closers.size() == unknownAt && source.startsWith("{", at)) write(" ");
        if (!source.startsWith("{", at) && closers.size() <= unknownAt) unknownAt = -1;
    }

    /** Writes the next argument between two marks. */
    private void between(String opener, String closer) {
        argument('[', ']');
        if (!skip("{")) return;
        write(opener);
        closers.push(closer);
    }

    /** Passes the argument in these brackets that comes next, and returns it as it is written; empty where none does. */
    private String argument(char open, char close) {
        if (at >= source.length() || source.charAt(at) != open) return "";
        int depth = 0;
        for (int end = at; end < Math.min(source.length(), at + LONGEST_ARGUMENT); end++) {
            char c = source.charAt(end);
            if (c == '\\') end++;
            else if (c == open) depth++;
            else if (c == close && --depth == 0) {
                String written = source.substring(at + 1, end);
                at = end + 1;
                return written;
            }
        }
        return "";
    }

    private String argument() {
        argument('[', ']');
        return argument('{', '}');
    }

    /** Passes all that follow; returns the last. */
    private String arguments() {
        String last = "";
        for (int before = -1; before < at; ) {
            before = at;
            String one = argument();
            if (before < at) last = one;
        }
        return last;
    }

    private void formula(String end) {
        int found = source.substring(at, Math.min(source.length(), at + LONGEST_ARGUMENT))
                .indexOf(end);
        if (found >= 0) write(LatexSigns.formula(upTo(end)));
    }

    private void command() {
        Matcher name = NAME.matcher(source).region(at, source.length());
        if (name.lookingAt()) {
            at = name.end();
            named(name.group().replace("*", ""));
        } else if (at < source.length()) sign(source.charAt(at++));
    }

    private void sign(char c) {
        switch (c) {
            case '\\' -> {
                argument('[', ']');
                if (tables == 1) endRow();
                else write(" ");
            }
            case '(' -> formula("\\)");
            case '[' -> formula("\\]");
            case ',', ';', ':', ' ', '\n' -> write(" ");
            case '-', '/', '@', '!' -> {}
            default -> write(String.valueOf(c));
        }
    }

    private void named(String name) {
        switch (name) {
            case "begin" -> begin(argument());
            case "end" -> end(argument());
            case "item" -> item();
            case "par", "subparagraph" -> block();
            case "iffalse" -> upTo("\\fi");
            case "newcommand", "renewcommand", "providecommand", "def" -> define();
            case "verb" -> write(at < source.length() ? "`" + upTo(String.valueOf(source.charAt(at++))) + "`" : "");
            case "url" -> write(argument());
            case "texttt" -> write("`" + argument().replaceAll("\\\\(?=\\W|_)|[{}`]", "") + "`");
            case "sout", "st" -> between("~~", "~~");
            // an initial and the rest of its word
            case "lettrine" -> write(argument() + argument());
            case "footnote", "sidenote" -> between(" (", ")");
            case "marginnote", "marginpar" -> inTheMargin();
            case "enquote" -> between("\u201C", "\u201D");
            case "SI", "qty" -> write(argument() + " " + LatexSigns.unit(argument()));
            case "multicolumn" -> {
                columns = argument();
                argument();
            }
            default -> other(name);
        }
    }

    /** Between two sentences it is more of them, and within one a remark. */
    private void inTheMargin() {
        if (text.toString().isBlank() || Assertion.closed(text.toString().strip())) between(" ", " ");
        else between(" (", ")");
    }

    private void other(String name) {
        if (name.equals("EUR") && source.startsWith("{", at)) between("", " \u20AC");
        else if (levels.containsKey(name)) section(levels.get(name));
        // a paragraph of statutes in KOMA-Script's scrjura
        else if (name.equals("Clause") && source.startsWith("{title=", at)) section(SECTIONS.size() - 1);
        // Tufte's classes have it in the place of a subsection, or for the first words of a paragraph
        else if (name.equals("newthought")
                && WHOLE_LINE.matcher(source).region(at, source.length()).lookingAt()) section(SECTIONS.size() - 1);
        else if (SILENT.contains(name)) arguments();
        else if (macros.containsKey(name)) expand(name, macros.get(name));
        else if (LatexSigns.of(name).isPresent()) {
            write(LatexSigns.of(name).orElseThrow());
            // the space behind a letter only ends its command: "Stra\ss e"
            if (name.length() <= 2
                    && Character.isLetter(LatexSigns.of(name).orElseThrow().charAt(0))) skip(" ");
        } else {
            for (int left = LAST_IS_TEXT.getOrDefault(name, 0); left > 0; left--) argument();
            argument('[', ']');
            if (unknownAt < 0 && source.startsWith("{", at)) unknownAt = closers.size();
            // the number of a clause in statutes
            Matcher number = NUMBERED.matcher(source).region(at, source.length());
            if (number.lookingAt()) write("(" + argument() + ") ");
        }
    }

    /** Beyond as much again as the source has, a command stands for its own name: a small file must not give a large text. */
    private void expand(String name, String words) {
        expanded += words.length();
        write(expanded > source.length() + LONGEST_ARGUMENT ? name : words);
    }

    private void section(int level) {
        String brief = argument('[', ']').replaceAll("\\\\[a-zA-Z]*|[{}]", "");
        if (tables > 0 || heading) return;
        text.setLength(isBareItem() ? 0 : text.length());
        endLine();
        catchUp();
        lists = 0;
        heading = true;
        write("#".repeat(level) + " ");
        closers.push(END_OF_HEADING);
        if (skip("{title=") || skip("{") || skip(" {")) return;
        // classes for statutes number paragraphs so, and have a title in brackets or none
        write(Texts.folded(brief));
        close();
    }

    private void define() {
        String name = argument().replace("\\", "");
        Matcher bare = NAME.matcher(source).region(Math.min(at + 1, source.length()), source.length());
        if (name.isEmpty() && source.startsWith("\\", at) && bare.lookingAt()) {
            name = bare.group();
            at = bare.end();
        }
        while (skip("#")) at = Math.min(at + 1, source.length());
        String meaning = arguments().strip();
        Matcher section = ONLY_A_SECTION.matcher(meaning);
        if (section.matches() && levels.containsKey(section.group(1))) levels.put(name, levels.get(section.group(1)));
        learn(name, meaning);
    }

    /** Keeps the words that a command stands for, where its {@code meaning} is no more than some. */
    private void learn(String name, String meaning) {
        // those that were made of it would go on standing for its old words
        if (macros.containsKey(name)) madeOf.getOrDefault(name, List.of()).forEach(macros::remove);
        madeOf.remove(name);
        Matcher words = WORDS.matcher(
                WITHIN.matcher(meaning).replaceAll(inner -> Matcher.quoteReplacement(within(name, inner))));
        if (words.matches()) macros.put(name, words.group(1).replace('~', ' '));
    }

    /** The words of a link or command in the meaning of {@code name}; as it is written where it stands for none. */
    private String within(String name, MatchResult inner) {
        if (inner.group("shown") != null) return inner.group("shown");
        madeOf.computeIfAbsent(inner.group("name"), _ -> new ArrayList<>()).add(name);
        return macros.getOrDefault(inner.group("name"), inner.group());
    }

    private void item() {
        if (tables > 0) {
            write(" ");
            return;
        }
        endLine();
        text.setLength(0);
        if (preamble) return;
        catchUp();
        text.append(indent(lists - 1)).append("- ");
        while (skip(" ")) {}
        String label =
                argument('[', ']').replaceAll("\\\\[a-zA-Z]+|[{}$\\\\]", "").strip();
        // "a)" and "1." name nothing
        if (label.length() > 3 || label.matches("\\p{Lu}{2,}")) write(Texts.withoutClosing(label, ": ") + ": ");
    }

    private void begin(String name) {
        if (name.equals("document")) preamble = false;
        else if (NO_TEXT.contains(name)) upTo("\\end{" + name + "}");
        else if (CODE.contains(name)) code(name);
        else {
            arguments();
            if (LISTS.contains(name)) lists++;
            else block();
            if (TABLES.contains(name) && tables++ == 0) catchUp();
        }
    }

    private void code(String name) {
        arguments();
        block();
        catchUp();
        String code = upTo("\\end{" + name + "}");
        if (preamble || tables > 0) return;
        lines.add("```");
        code.strip().lines().filter(one -> !one.strip().startsWith("```")).forEach(lines::add);
        lines.add("```");
    }

    private void end(String name) {
        if (name.equals("document")) at = source.length();
        else if (LISTS.contains(name)) {
            endLine();
            lists = Math.max(0, lists - 1);
            if (lists == 0) block();
        } else if (!TABLES.contains(name)) block();
        else if (tables == 1) endTable();
        else tables = Math.max(0, tables - 1);
    }

    private void endCell() {
        if (tables != 1) {
            write(" ");
            return;
        }
        grid.add(text.toString().strip(), columns, "1");
        text.setLength(0);
        columns = "1";
    }

    private void endRow() {
        endCell();
        List<String> cells = grid.endRowOrName();
        if (!cells.stream().allMatch(String::isBlank)) rows.add(cells);
    }

    private void endTable() {
        tables = 1;
        endRow();
        tables = 0;
        // a first row of labels with colons is a form, and no head
        if (!rows.isEmpty())
            lines.addAll(TableLines.of(
                    rows,
                    TableLines.namesColumns(rows.getFirst())
                            && !rows.getFirst().getFirst().endsWith(":")));
        rows.clear();
        grid = new TableGrid();
        block();
    }
}
