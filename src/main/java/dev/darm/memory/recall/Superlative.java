package dev.darm.memory.recall;

import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.encoding.Language;
import dev.darm.memory.encoding.Subject;
import dev.darm.memory.encoding.Terms;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A question for the row of a table with the highest or the lowest number in a column: "Which state had the most hurricanes?", "What is the cheapest tool?". In English.
 *
 * @param text as asked
 * @param highest whether it asks for the highest number
 * @param measures the terms by which the column may be known; of these ways the first that a row has counts
 * @param terms the other terms of the question
 */
public record Superlative(String text, boolean highest, List<List<String>> measures, List<String> terms)
        implements Survey {

    /** Before the question in a search for its rows. Its words are no terms. */
    private static final String OF_ALL = "Of all: ";

    private static final int LONGEST_QUESTION = 120;

    /** By each word, whether it means the highest, and the columns that it may speak of by itself. */
    private static final Map<String, String> WORDS = Map.ofEntries(
            Map.entry("most", "+"),
            Map.entry("greatest", "+"),
            Map.entry("least", "-"),
            Map.entry("fewest", "-"),
            Map.entry("highest", "+ height elevation altitude"),
            Map.entry("lowest", "- height elevation altitude"),
            Map.entry("tallest", "+ height"),
            Map.entry("largest", "+ size area capacity"),
            Map.entry("biggest", "+ size area capacity"),
            Map.entry("smallest", "- size area capacity"),
            Map.entry("longest", "+ length duration"),
            Map.entry("shortest", "- length duration"),
            Map.entry("heaviest", "+ weight mass"),
            Map.entry("lightest", "- weight mass"),
            Map.entry("deepest", "+ depth"),
            Map.entry("widest", "+ width"),
            Map.entry("fastest", "+ speed"),
            Map.entry("slowest", "- speed"),
            Map.entry("oldest", "+ age"),
            Map.entry("youngest", "- age"),
            Map.entry("most expensive", "+ price cost fee"),
            Map.entry("least expensive", "- price cost fee"),
            Map.entry("cheapest", "- price cost fee"));

    /** The same for a verb before "the most". */
    private static final Map<String, String> VERBS = Map.of("cost", "price cost fee", "weigh", "weight mass");

    private static final Pattern ASKS = Pattern.compile(
            "(?<before>(?:(?:in|on|at) )?(?:wh(?:ich|at|o|ere|en)|how (?:much|many))\\b.*?) (?:the |our |my )?"
                    + "(?<word>(?:most|least) expensive|"
                    + String.join("|", WORDS.keySet().stream().sorted().toList())
                    + ")(?: (?:number|amount) of)?(?<next>(?: (?!(?:in|of|on|for|at|by|among|from|is|was|we|i|that)\\b)\\S++)*+)(?<rest>.*)");

    /** Words by which another row is meant than the first, or a sum over several. */
    private static final Pattern ANOTHER = Pattern.compile(
            "\\b(?:second|third|next|2nd|3rd|at (?:least|most)|not|no|without|except|but|besides|other|after|before|since|under|over|than|per|each|total|overall|average)\\b|n['\u2019]t\\b");

    /** Terms that only tie the question together. */
    private static final Set<String> TIES =
            Set.copyOf(Terms.english("one hit see saw score produce generate receive hold take offer draw cost weigh"));

    /** Columns in which a higher number is not more. */
    private static final Set<String> OF_ORDER = Set.copyOf(Terms.english("rank priority position version"));

    private static final Pattern BLANK = Pattern.compile("(?i)[-\u2013\u2014?]*+|n/?a|null|unknown|tb[ad]|\\(empty\\)");
    private static final Pattern SUM =
            Pattern.compile("(?i)(?:grand |sub)?totals?\\b.{0,30}|sum|all|overall|average|mean|world");
    private static final Pattern DATE = Pattern.compile("\\d{4}-\\d\\d(?:-\\d\\d)?");

    /**
     * A row that takes part, by the cell that is compared.
     *
     * @param number empty where that cell has words in the place of a number
     */
    record Entry(String document, Row.Cell cell, Optional<CellNumber> number) {

        /** Equal for those that can be compared. */
        String group() {
            return document + "\n" + cell.head()
                    + number.map(one -> "\n" + one.unit()).orElse("");
        }

        double value() {
            return number.map(CellNumber::value).orElse(0.0);
        }
    }

    /**
     * The rows that have the highest or the lowest number.
     *
     * @param rows one at least
     * @param column the head of the column that was compared
     */
    public record Winners(List<Candidate> rows, String column) {}

    static Optional<Superlative> askedBy(String question) {
        if (question.length() > LONGEST_QUESTION) return Optional.empty();
        String asked = Question.normalise(Question.spelt(question)).toLowerCase(Locale.ROOT);
        Matcher parts = ASKS.matcher(asked);
        if (!parts.matches() || ANOTHER.matcher(asked).find()) return Optional.empty();
        String word = WORDS.getOrDefault(parts.group("word"), "");
        List<String> before = terms(parts.group("before"));
        List<String> next = terms(parts.group("next"));
        String rest = parts.group("rest");
        List<List<String>> measures = new ArrayList<>();
        if (rest.startsWith(" by ")) measures.add(terms(rest));
        else {
            // the cheapest bike is not the one with the fewest "Bikes"
            if (!word.contains("price")) measures.add(next);
            String implied = word.length() > 1 || !next.isEmpty() ? word : byItsVerb(before);
            Terms.english(implied).forEach(term -> measures.add(List.of(term)));
        }
        measures.removeIf(List::isEmpty);
        List<String> terms = new ArrayList<>(terms(parts.group("before") + parts.group("next") + rest));
        terms.removeIf(term -> TIES.contains(term) && !next.contains(term));
        return measures.isEmpty() || terms.isEmpty()
                ? Optional.empty()
                : Optional.of(new Superlative(question, word.startsWith("+"), measures, terms));
    }

    private static String byItsVerb(List<String> before) {
        return before.isEmpty() ? "" : VERBS.getOrDefault(before.getLast(), "");
    }

    private static List<String> terms(String words) {
        return Terms.informative(words.replace('_', ' '), Language.ENGLISH);
    }

    /** That of which {@code text} is the {@link #question}. */
    static Optional<Superlative> named(String text) {
        return text.startsWith(OF_ALL) ? askedBy(text.substring(OF_ALL.length())) : Optional.empty();
    }

    @Override
    public String question() {
        return OF_ALL + text;
    }

    /** Puts the best first. */
    Comparator<Entry> order() {
        Comparator<Entry> rising = Comparator.comparingDouble(Entry::value);
        return highest ? rising.reversed() : rising;
    }

    /** How {@code claim} takes part; empty unless it is a row with the column, is no sum of others, and has all that the question names. */
    Optional<Entry> entry(String claim, String heading, String uri) {
        Row row = Row.of(claim);
        if (row.cells().stream().anyMatch(cell -> SUM.matcher(cell.value()).matches()) || !isMeant(row, heading, uri))
            return Optional.empty();
        return column(row)
                .filter(cell -> !BLANK.matcher(cell.value()).matches())
                .map(cell -> new Entry(Document.whole(uri), cell, CellNumber.of(cell.value())));
    }

    /** A term counts where it names the table, a column or a whole cell: that a name has "River" in it does not make those that lack it no rivers. */
    private boolean isMeant(Row row, String heading, String uri) {
        Set<String> named = new HashSet<>(Terms.english(heading));
        named.addAll(Subject.terms(uri));
        for (Row.Cell cell : row.cells()) {
            named.addAll(cell.terms());
            List<String> value = terms(cell.value());
            if (terms.containsAll(value) || DATE.matcher(cell.value()).matches()) named.addAll(value);
        }
        return named.containsAll(terms);
    }

    /** The one whose head is just what is asked for, or else the only one that has it. */
    private Optional<Row.Cell> column(Row row) {
        for (List<String> measure : measures) {
            List<Row.Cell> having = row.cells().stream()
                    .filter(cell -> cell.terms().containsAll(measure) && Collections.disjoint(cell.terms(), OF_ORDER))
                    .toList();
            List<Row.Cell> chosen = having.size() < 2
                    ? having
                    : having.stream()
                            .filter(cell -> measure.containsAll(cell.terms()))
                            .toList();
            // "the longest river" names the column of the names
            if (chosen.size() == 1 && (hasFigures(chosen.getFirst()) || isTheLastWay(measure, row)))
                return Optional.of(chosen.getFirst());
        }
        return Optional.empty();
    }

    private static boolean hasFigures(Row.Cell cell) {
        return CellNumber.of(cell.value()).isPresent();
    }

    private boolean isTheLastWay(List<String> measure, Row row) {
        return measures.stream().skip(measures.indexOf(measure) + 1L).noneMatch(other -> row.cells().stream()
                .anyMatch(cell -> cell.terms().containsAll(other)));
    }

    /**
     * The winners among {@code found}. Empty unless two rows at least take part and all can be compared: they are of one column of one document, and have numbers of one
     * kind. "Unlimited" or "free" may be the answer, and of two lists of prices nobody knows which is meant.
     */
    public Optional<Winners> among(List<Candidate> found) {
        record Taking(Candidate row, Entry entry) {}
        List<Taking> all = found.stream()
                .filter(one -> one.standing() != Standing.QUARANTINED)
                .flatMap(one -> entry(
                                one.claim().text(),
                                one.heading(),
                                one.sources().getFirst().uri())
                        .stream()
                        .map(entry -> new Taking(one, entry)))
                .sorted(Comparator.comparing(Taking::entry, order())
                        .thenComparingInt(one -> one.row.sources().getFirst().line()))
                .toList();
        List<Entry> entries = all.stream().map(Taking::entry).toList();
        if (all.size() < 2 || !areComparable(entries)) return Optional.empty();
        Entry best = entries.getFirst();
        return Optional.of(new Winners(
                all.stream()
                        .filter(one -> order().compare(one.entry, best) == 0)
                        .map(Taking::row)
                        .toList(),
                best.cell.head()));
    }

    private static boolean areComparable(List<Entry> entries) {
        return entries.getFirst().number.isPresent()
                && entries.stream().map(Entry::group).distinct().count() == 1
                && !mayBeWrittenOtherwise(entries);
    }

    /** Whether "1.200" stands beside "950" or "9,50" and no point that plainly parts decimals, or "1,200" beside "9,5": then they may not be English numbers. */
    private static boolean mayBeWrittenOtherwise(List<Entry> entries) {
        Map<Character, List<String>> byMark = entries.stream()
                .map(entry -> entry.cell.value())
                .collect(Collectors.groupingBy(
                        cell -> CellNumber.markInDoubt(cell).orElse(' ')));
        List<String> plain = byMark.getOrDefault(' ', List.of());
        return byMark.containsKey('.')
                        && !plain.isEmpty()
                        && plain.stream().noneMatch(cell -> cell.matches(".*\\d\\.\\d.*"))
                || byMark.containsKey(',') && plain.stream().anyMatch(cell -> cell.matches(".*\\d,\\d\\d?(?!\\d).*"));
    }
}
