package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tables in Markdown that its reader would lose or misread, put into the form that it knows: one that is all of a block of code, a {@link RuledTable}, one whose columns
 * are numbered and have their names in the first row, a {@link SecondHead}, a row in the place of the head, and a total below the wrong head.
 */
final class TableMends {

    /** The rules that the shells of MySQL and PostgreSQL draw. */
    private static final Pattern DRAWN_RULE = Pattern.compile(" *+\\+?-++(?:\\+-++)++\\+? *+");

    private static final Pattern COLUMN_GROUP = Pattern.compile("<colgroup>(?:<col\\b[^<>]*+>)++</colgroup>");

    private static final Pattern USUAL_HEAD = Pattern.compile(
            "(?i)#|\\b(?:name|title|description|notes?|type|value|item|status|date|owner|comments?|instructions)\\b");

    /** PostgreSQL's last line. */
    private static final Pattern COUNT = Pattern.compile("\\(\\d{1,9} rows?\\) *+");

    /** In such a fence a table shows how one is written. */
    private static final Pattern MARKUP = Pattern.compile("(?i).{3,9}?(?:md|markdown|gfm|rst|org|gherkin|feature) *+");

    private static final Pattern EXAMPLE = Pattern.compile(
            "(?i)\\b(?:examples?|sample|e\\.g|like|similar|outputs?|returns?|prints?|should|will|beispiel\\p{L}*+)\\b");

    /** Heads below which anything may stand. */
    private static final Pattern OF_SECRETS =
            Pattern.compile("(?i)(?<!\\p{L})(?:values?|keys?|login|credentials?|pin|code|hash|pw|pass|psk)(?!\\p{L})");

    private static final Pattern NAMING = Pattern.compile(
            "(?iu)(?:\\p{L}++ )?(?:name|model|product|title|device|modell|produkt|nom|mod\u00E8le|nombre|modelo)");

    private static final Pattern TOTAL = Pattern.compile("(?i)(?:grand |sub)?total:?|(?:sum|summe|gesamt):?");

    /** "Pro ($10/mo)". */
    private static final Pattern PRICED = Pattern.compile(
            "(?i)(\\p{L}[^()]{0,40}?) ?\\((free|[^()]{0,12}(?:\\p{Sc} ?\\d|\\d ?(?:\\p{Sc}|EUR|USD|GBP|CHF))[^()]{0,30})\\)");

    /** Of five words or more, and the last is no abbreviation; no head has a dozen, whatever the last. */
    private static final Pattern SENTENCE =
            Pattern.compile("\\p{Lu}\\S*+(?:(?: \\S++){3,200} \\p{L}{5,}+|(?: \\S++){10,200} \\p{L}++)\\.");

    private static final Pattern PLAIN_HEAD = Pattern.compile("\\p{Lu}[\\p{L}\\p{N} ./()%-]{0,40}");

    private TableMends() {}

    /** Changes those of {@code lines} from the index {@code from} on, line for line. */
    static void apply(List<String> lines, int from) {
        int at = from;
        String lastHead = "";
        while (at < lines.size()) {
            Optional<String> fence = BlockMarks.fence(lines.get(at));
            if (fence.isPresent()) {
                int close = at + 1;
                while (close < lines.size() && !lines.get(close).strip().startsWith(fence.get())) close++;
                if (close == lines.size() || isAnExample(lines, at) || !unfence(lines.subList(at, close + 1)))
                    at = close;
                at++;
                continue;
            }
            if (at + 2 < lines.size()) dropColumnGroup(lines.subList(at, at + 3));
            if (at == from || lines.get(at - 1).isBlank()) unrule(lines, at);
            int end = at + 1;
            if (isHead(lines, at)) {
                while (end < lines.size() && lines.get(end).indexOf('|') >= 0) end++;
                if (at > from && lines.get(at - 1).isBlank() && isARow(lines.get(at), lines.get(at + 2)))
                    lowerHead(lines, at, lastHead);
                else {
                    joinHeads(lines.subList(at, end));
                    nameColumns(lines.subList(at, end));
                    lastHead = lines.get(at);
                }
                spellSizes(lines.subList(at, end));
                placeTotal(lines.subList(at, end));
            }
            at = end;
        }
    }

    private static boolean isHead(List<String> lines, int at) {
        return at + 2 < lines.size() && lines.get(at).indexOf('|') >= 0 && BlockMarks.tableRule(lines.get(at + 1));
    }

    /** Converters of Confluence's pages leave its widths of columns before the rule, and its head, which has no marks, in the first row. */
    private static void dropColumnGroup(List<String> top) {
        Matcher group = COLUMN_GROUP.matcher(top.get(1));
        if (!group.lookingAt() || !BlockMarks.tableRule(top.get(1).substring(group.end()))) return;
        top.set(1, top.get(1).substring(group.end()));
        List<String> names = plainCells(top.get(2));
        if (names.size() > 2
                && names.stream().anyMatch(USUAL_HEAD.asPredicate())
                && plainCells(top.getFirst()).stream().allMatch(String::isEmpty)
                && names.stream()
                        .noneMatch(name ->
                                name.isEmpty() || Character.isDigit(name.charAt(0)) || Assertion.closed(name))) {
            top.set(0, top.get(2));
            top.set(2, TableLines.blank(names.size()));
        }
    }

    private static void unrule(List<String> lines, int at) {
        if (BlockMarks.listMark(lines.get(at)) > 0 || BlockMarks.indent(lines.get(at)) >= MarkdownPassages.INSET)
            return;
        RuledTable.at(lines, at).ifPresent(table -> {
            lines.set(at, "");
            Collections.copy(lines.subList(table.head(), table.end()), table.markdown());
        });
    }

    /** Takes the fences away where a table is all between them; what a command prints below that command stays an example. */
    private static boolean unfence(List<String> block) {
        if (BlockMarks.indent(block.getFirst()) > 0
                || MARKUP.matcher(block.getFirst()).matches()) return false;
        List<String> inside = new ArrayList<>(block.subList(1, block.size() - 1));
        while (!inside.isEmpty()
                && (inside.getLast().isBlank()
                        || DRAWN_RULE.matcher(inside.getLast()).matches()
                        || COUNT.matcher(inside.getLast()).matches())) inside.removeLast();
        int head = 0;
        while (head < inside.size()
                && (inside.get(head).isBlank()
                        || DRAWN_RULE.matcher(inside.get(head)).matches())) head++;
        if (head + 2 >= inside.size()) return false;
        Optional<RuledTable> ruled = RuledTable.at(inside, head).filter(table -> table.end() == inside.size());
        List<String> table = ruled.isPresent() ? ruled.get().markdown() : withBars(inside.subList(head, inside.size()));
        if (table.isEmpty() || mayHoldASecret(table)) return false;
        Collections.fill(block, "");
        Collections.copy(block.subList(1 + inside.size() - table.size(), block.size()), table);
        return true;
    }

    /** Whether the fence at {@code at} stands behind another, whose command prints it, or is announced as an example. */
    private static boolean isAnExample(List<String> lines, int at) {
        String above = lines.get(BlockMarks.beforeBlank(lines, at));
        return at > 0
                && (BlockMarks.fence(above).isPresent()
                        || EXAMPLE.matcher(above).find());
    }

    /** Whether a password or key may stand in it, which as code is not learned. */
    private static boolean mayHoldASecret(List<String> table) {
        return table.stream().flatMap(row -> PassageBlocks.cells(row).stream()).anyMatch(Secrets::isName)
                || PassageBlocks.cells(table.getFirst()).stream().anyMatch(OF_SECRETS.asPredicate());
    }

    /** The lines as a table in Markdown, where bars part each into as many cells; else none. */
    private static List<String> withBars(List<String> lines) {
        List<String> names = PassageBlocks.cells(lines.getFirst());
        boolean table = names.size() > 1
                && (BlockMarks.tableRule(lines.get(1))
                        || DRAWN_RULE.matcher(lines.get(1)).matches());
        if (!table && !areAligned(lines)) return List.of();
        List<String> written = new ArrayList<>(List.of(TableLines.row(names), TableLines.rule(names.size())));
        for (String line : lines.subList(table ? 2 : 1, lines.size())) {
            List<String> cells = PassageBlocks.cells(line);
            if (line.indexOf('|') < 0 || cells.size() > names.size()) return List.of();
            written.add(TableLines.row(cells));
        }
        return written;
    }

    /** Whether three columns or more stand between bars that are below each other, under heads of plain words: a table needs no rule then. Commands in a pipe have signs. */
    private static boolean areAligned(List<String> lines) {
        List<String> names = PassageBlocks.cells(lines.getFirst());
        return names.size() > 2
                // else the first line may be a row like the others
                && PassageBlocks.cells(lines.get(1)).stream().anyMatch(cell -> cell.matches("\\p{Sc}?\\d.*"))
                && names.stream().allMatch(PLAIN_HEAD.asMatchPredicate())
                && lines.stream()
                                .map(line -> line.replaceAll("[^|]", " ").stripTrailing())
                                .distinct()
                                .count()
                        == 1;
    }

    private static void spellSizes(List<String> table) {
        List<String> heads = plainCells(table.getFirst());
        for (int at = 2; at < table.size(); at++) {
            List<String> cells = PassageBlocks.cells(table.get(at));
            List<String> spelt = new ArrayList<>(cells);
            for (int column = 0; column < Math.min(heads.size(), cells.size()); column++)
                spelt.set(column, Sizes.spelt(heads.get(column), cells.get(column)));
            if (!spelt.equals(cells)) table.set(at, TableLines.row(spelt));
        }
    }

    private static List<String> plainCells(String row) {
        return PassageBlocks.cells(MarkdownInline.plain(row));
    }

    private static void joinHeads(List<String> table) {
        if (table.size() < 4) return;
        SecondHead.in(Stream.of(0, 2, 3)
                        .map(table::get)
                        .map(TableMends::plainCells)
                        .toList())
                .ifPresent(names -> {
                    table.set(0, TableLines.row(names));
                    table.set(2, TableLines.blank(names.size()));
                });
    }

    /** Markdown has no table without a head, so editors put the first row there. A whole sentence above another shows that; a survey has its statements above single words. */
    private static boolean isARow(String head, String next) {
        List<String> cells = plainCells(head);
        List<String> below = plainCells(next);
        return !cells.isEmpty()
                && !cells.getFirst().isEmpty()
                && IntStream.range(1, Math.min(cells.size(), below.size()))
                        .anyMatch(at -> SENTENCE.matcher(cells.get(at)).matches()
                                && Assertion.states(cells.get(at))
                                && below.get(at).endsWith(".")
                                && Assertion.words(below.get(at)).size() > 2)
                && cells.stream().noneMatch(Secrets::isName);
    }

    /** Makes the head at {@code at}, which has a blank line above it, a row: of the table that ends there if it is as wide, or else of one without names. */
    private static void lowerHead(List<String> lines, int at, String lastHead) {
        String row = lines.get(at);
        int width = PassageBlocks.cells(row).size();
        if (at < 2 || lines.get(at - 2).indexOf('|') < 0) {
            Collections.copy(
                    lines.subList(at - 1, at + 2), List.of(TableLines.blank(width), TableLines.rule(width), row));
        } else if (PassageBlocks.cells(lastHead).size() == width) {
            lines.set(at - 1, TableLines.blank(width));
            lines.set(at + 1, TableLines.blank(width));
        }
    }

    /** Where the heads count from 1 and the first row tells what each is called, that row is the head. */
    private static void nameColumns(List<String> table) {
        if (table.size() < 4) return;
        List<String> heads = plainCells(table.getFirst());
        List<String> names = new ArrayList<>(plainCells(table.get(2)));
        int first = heads.indexOf("1");
        if (first < 1
                || first + 1 == heads.size()
                || names.size() != heads.size()
                || !NAMING.matcher(names.getFirst()).matches()) return;
        for (int at = first; at < heads.size(); at++)
            if (!heads.get(at).equals(String.valueOf(at - first + 1))
                    || names.get(at).isEmpty()) return;
        names.set(0, "");
        table.set(0, TableLines.row(names));
        table.set(2, TableLines.blank(names.size()));
    }

    /** A last row with "Total" beside its figures is no "Quantity: Total": it becomes a line that gets its place. */
    private static void placeTotal(List<String> table) {
        if (table.size() < 4) return;
        List<String> cells = new ArrayList<>(plainCells(table.getLast()));
        int label = 0;
        while (label < cells.size() && cells.get(label).isEmpty()) label++;
        if (label == 0
                || label == cells.size()
                || !TOTAL.matcher(cells.get(label)).matches()) return;
        String total = Texts.withoutClosing(cells.set(label, ""), ":");
        String figures = TableLines.asItem(plainCells(table.getFirst()), cells);
        if (!figures.isEmpty() && figures.indexOf('|') < 0)
            table.set(table.size() - 1, total + ": " + figures.substring("- ".length()));
    }

    /** The prices that {@code heads} have in brackets, as a line of their own, for no row tells of them; empty unless two differ. */
    static Optional<String> prices(List<String> heads) {
        List<MatchResult> priced = heads.stream()
                .map(PRICED::matcher)
                .filter(Matcher::matches)
                .map(Matcher::toMatchResult)
                .toList();
        // the same amount in each is a unit
        if (priced.stream().map(head -> head.group(2)).distinct().count() < 2) return Optional.empty();
        return Optional.of(priced.stream()
                .map(head -> head.group(1) + ": " + head.group(2))
                .collect(Collectors.joining("; ", "Price: ", "")));
    }
}
