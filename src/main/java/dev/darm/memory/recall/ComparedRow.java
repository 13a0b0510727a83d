package dev.darm.memory.recall;

import dev.darm.memory.claim.Document;
import dev.darm.memory.encoding.Subject;
import dev.darm.memory.encoding.Terms;
import dev.darm.memory.encoding.Texts;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A row that takes part in a {@link Superlative}. One of which that is in doubt takes part without a number, and so leaves the question without a winner: it might be that.
 *
 * @param table its document and headings, and the unit that it has in a column of its own
 * @param name the first cell that is no number
 * @param cell the one that is compared
 */
record ComparedRow(String table, String name, Row.Cell cell, Optional<CellNumber> number) {

    /** Words of columns whose numbers tell which one or when, and not how much. */
    private static final Set<String> NO_AMOUNT = Set.of(
            "id",
            "no",
            "nr",
            "number",
            "code",
            "since",
            "date",
            "rank",
            "ranking",
            "place",
            "seed",
            "priority",
            "position",
            "version");

    /** Words that leave a price a price, as "increase" does not. */
    private static final Set<String> QUALIFIERS = Set.copyOf(
            Terms.english(
                    "unit total list net gross retail top max month monthly year yearly annual week weekly day daily night hour person eur euro usd gbp chf"));

    private static final Pattern OF_UNITS = Pattern.compile("(?i)units?|currency");
    private static final Pattern BLANK = Pattern.compile("(?i)[-\u2013\u2014?]*+|n/?a|null|unknown|tb[ad]|\\(empty\\)");
    private static final Pattern SUM =
            Pattern.compile("(?i)(?:(?:\\p{L}++ )?(?:sub)?totals?|sum|all|overall|average|mean|world):?");
    private static final Pattern MAY_BE_A_SUM = Pattern.compile("(?i)\\b(?:sub)?totals?\\b");
    private static final Pattern DATE = Pattern.compile("\\d{4}-\\d\\d(?:-\\d\\d)?");
    private static final Pattern POINT_OF_DECIMALS = Pattern.compile("\\d\\.\\d");
    private static final Pattern COMMA_OF_DECIMALS = Pattern.compile("\\d,\\d\\d?(?!\\d)");

    /** Empty unless {@code claim} is a row with the column, is no sum of others, and has all that is {@code asked} for. */
    static Optional<ComparedRow> of(Superlative asked, String claim, String heading, String uri) {
        Row row = Row.of(claim);
        List<Row.Cell> columns = row.cells().isEmpty() ? List.of() : columns(asked, row);
        if (columns.isEmpty() || row.cells().stream().anyMatch(cell -> cell.saysNo() && cell.isNamedBy(asked.terms())))
            return Optional.empty();
        Row.Cell cell = columns.getFirst();
        String name = name(row);
        if (asked.between().filter(two -> !two.names(name)).isPresent()) return Optional.empty();
        Set<String> whole = named(asked, row, heading, uri);
        boolean meant = whole.containsAll(asked.terms());
        if (!meant) whole.addAll(Terms.english(claim));
        if (!whole.containsAll(asked.terms())
                || SUM.matcher(name).matches()
                || columns.size() == 1 && BLANK.matcher(cell.value()).matches()) return Optional.empty();
        boolean plain =
                meant && columns.size() == 1 && !MAY_BE_A_SUM.matcher(name).find();
        String table = String.join("\n", Document.whole(uri), heading, units(row));
        return Optional.of(new ComparedRow(table, name, cell, plain ? CellNumber.of(cell.value()) : Optional.empty()));
    }

    private static String name(Row row) {
        return row.cells().stream()
                .map(Row.Cell::value)
                .filter(value ->
                        CellNumber.of(value).isEmpty() && !DATE.matcher(value).matches())
                .findFirst()
                .orElse(row.cells().getFirst().value());
    }

    private static String units(Row row) {
        return row.cells().stream()
                .filter(cell -> OF_UNITS.matcher(cell.head()).matches()
                        && CellNumber.of(cell.value()).isEmpty())
                .map(Row.Cell::value)
                .collect(Collectors.joining(" "));
    }

    /** The terms of the table, of its columns, and of the cells that are asked for as a whole: a "Red River" does not make those without that word no rivers. */
    private static Set<String> named(Superlative asked, Row row, String heading, String uri) {
        Set<String> named = new HashSet<>(Terms.english(heading + " " + row.place()));
        named.addAll(Subject.terms(uri));
        for (Row.Cell cell : row.cells()) {
            named.addAll(cell.terms());
            if (named.containsAll(asked.terms())) break;
            List<String> value = Superlative.termsOf(cell.value());
            if (asked.terms().containsAll(value) || DATE.matcher(cell.value()).matches()) named.addAll(value);
        }
        return named;
    }

    /** The cells that may be meant. The first says which row it is: "the largest room" is not that with the highest number. */
    static List<Row.Cell> columns(Superlative asked, Row row) {
        List<Row.Cell> amounts = row.cells().stream()
                .skip(1)
                .filter(cell ->
                        Collections.disjoint(Texts.lowerCaseWords(cell.head().replace('_', ' ')), NO_AMOUNT)
                                || cell.head().contains(" of "))
                .toList();
        List<Row.Cell> named = named(asked, amounts);
        List<Row.Cell> implied = amounts.stream()
                .filter(cell -> !Collections.disjoint(cell.terms(), asked.implied())
                        && cell.terms().stream()
                                .allMatch(term -> asked.implied().contains(term) || QUALIFIERS.contains(term)))
                .toList();
        // "the longest river" names a column of names
        boolean ofNames =
                named.stream().allMatch(cell -> CellNumber.of(cell.value()).isEmpty());
        return named.isEmpty() || ofNames && !implied.isEmpty() ? implied : named;
    }

    /** The one whose head is just what is asked for, or else those that have it. "The most orders" are not in a column "Order". */
    private static List<Row.Cell> named(Superlative asked, List<Row.Cell> cells) {
        List<String> terms = Superlative.termsOf(asked.named());
        boolean several = asked.named().endsWith("s");
        List<Row.Cell> having = cells.stream()
                .filter(cell -> !terms.isEmpty() && cell.terms().containsAll(terms))
                .filter(cell ->
                        !several || Texts.lowerCaseWords(cell.head()).stream().anyMatch(word -> word.endsWith("s")))
                .toList();
        List<Row.Cell> just =
                having.stream().filter(cell -> terms.containsAll(cell.terms())).toList();
        return just.isEmpty() ? having : just;
    }

    /** Equal for those that can be compared. */
    String group() {
        return table + "\n" + cell.head() + number.map(one -> "\n" + one.unit()).orElse("");
    }

    double value() {
        return number.map(CellNumber::value).orElse(0.0);
    }

    /** Whether they are of one column of one table, and have numbers of one kind: "unlimited" may be the answer, and of two lists of prices nobody knows which is meant. */
    static boolean areComparable(List<ComparedRow> rows) {
        return rows.getFirst().number.isPresent()
                && rows.stream().map(ComparedRow::group).distinct().count() == 1
                && !mayBeWrittenOtherwise(
                        rows.stream().map(row -> row.cell.value()).toList());
    }

    /** Whether "1.200" stands beside "950" and no point that plainly parts decimals, or "1,200" beside "9,5": then they may not be English numbers. */
    private static boolean mayBeWrittenOtherwise(List<String> cells) {
        Set<Character> marks = cells.stream()
                .flatMap(cell -> CellNumber.markInDoubt(cell).stream())
                .collect(Collectors.toSet());
        List<String> plain = cells.stream()
                .filter(cell -> CellNumber.markInDoubt(cell).isEmpty())
                .toList();
        return marks.contains('.') && !plain.isEmpty() && plain.stream().noneMatch(POINT_OF_DECIMALS.asPredicate())
                || marks.contains(',') && plain.stream().anyMatch(COMMA_OF_DECIMALS.asPredicate());
    }
}
