package dev.darm.memory.recall;

import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.encoding.Language;
import dev.darm.memory.encoding.Terms;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A question for the row of a table with the highest or the lowest number in a column: "Which state had the most hurricanes?", "What is the cheapest tool?". In English.
 *
 * @param text as asked
 * @param word the superlative, in lower case
 * @param named the words by which the question names the column, in lower case; empty where it leaves that to the superlative
 * @param implied the terms of the columns of which the superlative or its verb speaks by itself
 * @param terms all that a row must have
 * @param between the two rows among which it is asked; empty where it is among all
 */
public record Superlative(
        String text, String word, String named, List<String> implied, List<String> terms, Optional<Comparative> between)
        implements Survey {

    /** Before the question in a search for its rows. Its words are no terms. */
    private static final String OF_ALL = "Of all: ";

    /**
     * The meaning of a superlative.
     *
     * @param ofAny whether it goes with any column: the fastest time is not the highest
     */
    private record Sense(boolean highest, boolean ofAny, List<String> columns) {}

    /** Each line has the words for the highest and the lowest, and their columns; * stands for any. */
    private static final Map<String, Sense> SENSES = senses("""
            most, greatest | least, fewest | *
            highest | lowest | * height elevation altitude
            largest, biggest | smallest | * size area capacity
            longest | shortest | * length duration
            tallest | | height
            heaviest | lightest | weight mass
            deepest | shallowest | depth
            widest | narrowest | width
            fastest | slowest | speed
            oldest | youngest | age
            most expensive | least expensive, cheapest | price cost""");

    /** The columns of a verb before "the most". */
    private static final Map<String, String> VERBS = Map.of("cost", "price cost", "weigh", "weight mass");

    private static final Pattern ASKS = Pattern.compile(
            "(?<before>(?:(?:in|on|at) )?(?:wh(?:ich|at|o|ere|en)|how (?:much|many)|show me|name)\\b.*?) (?:the |our |my )?"
                    + "(?<word>" + String.join("|", new TreeSet<>(SENSES.keySet()).reversed())
                    + ")(?: (?:number|amount) of)?(?<next>(?: (?!(?:in|of|on|for|at|by|among|from|with|is|was|we|i|that)\\b)\\S++)*+)(?<rest>(?: .*)?)");

    /** Words by which another row is meant than the first, or a sum over several. */
    private static final Pattern ANOTHER = Pattern.compile(
            "\\b(?:second|third|next|2nd|3rd|at (?:least|most)|not|no|non|without|except|but|besides|other|after|before|since|under|over|than|per|each|total(?!$| (?:in|of|among) )|overall|average)\\b|n['\u2019]t\\b");

    /** Terms that only tie the question together. */
    private static final Set<String> TIES = Set.copyOf(
            Terms.english("one item hit see score produce generate receive hold take offer draw cost weigh"));

    /**
     * The rows that have the highest or the lowest number.
     *
     * @param rows one at least
     * @param loser the other of two that were asked about, unless both have the same
     * @param column the head of the column that was compared
     */
    public record Winners(List<Candidate> rows, Optional<Candidate> loser, String column) {}

    private static Map<String, Sense> senses(String table) {
        Map<String, Sense> senses = new HashMap<>();
        for (String line : table.lines().toList()) {
            String[] parts = line.split("\\|", -1);
            for (int end = 0; end < 2; end++)
                for (String word : parts[end].split(",", -1))
                    if (!word.isBlank())
                        senses.put(word.strip(), new Sense(end == 0, parts[2].contains("*"), Terms.english(parts[2])));
        }
        return Map.copyOf(senses);
    }

    private static Optional<Superlative> askedBy(String question) {
        return Question.wording(question).flatMap(asked -> worded(asked, question));
    }

    /** @param asked the {@linkplain Question#wording wording} of {@code question} */
    static Optional<Superlative> worded(String asked, String question) {
        Optional<Comparative> between = Comparative.worded(asked);
        return worded(between.map(Comparative::superlative).orElse(asked), question, between);
    }

    private static Optional<Superlative> worded(String asked, String question, Optional<Comparative> between) {
        Matcher parts = ASKS.matcher(asked);
        if (!parts.matches() || ANOTHER.matcher(asked).find()) return Optional.empty();
        Sense sense = Objects.requireNonNull(SENSES.get(parts.group("word")));
        String rest = parts.group("rest");
        boolean by = rest.startsWith(" by ");
        String named =
                by ? rest.substring(" by ".length()) : parts.group("next").strip();
        List<String> naming = termsOf(named);
        if (!sense.ofAny && naming.stream().noneMatch(sense.columns::contains)) {
            if (by) return Optional.empty();
            named = "";
        }
        List<String> before = termsOf(parts.group("before"));
        List<String> implied =
                by ? List.of() : sense.columns.isEmpty() && naming.isEmpty() ? ofItsVerb(before) : sense.columns;
        List<String> terms = new ArrayList<>(termsOf(parts.group("before") + parts.group("next") + rest));
        List<String> ofTheColumn = termsOf(named);
        terms.removeIf(term -> TIES.contains(term) && !ofTheColumn.contains(term));
        return ofTheColumn.isEmpty() && implied.isEmpty()
                ? Optional.empty()
                : Optional.of(new Superlative(question, parts.group("word"), named, implied, terms, between));
    }

    private static List<String> ofItsVerb(List<String> before) {
        return before.isEmpty() ? List.of() : Terms.english(VERBS.getOrDefault(before.getLast(), ""));
    }

    static List<String> termsOf(String words) {
        return Terms.informative(words.replace('_', ' '), Language.ENGLISH);
    }

    /** That of which {@code text} is the {@link #question}. */
    static Optional<Superlative> ofQuestion(String text) {
        return text.startsWith(OF_ALL) ? askedBy(text.substring(OF_ALL.length())) : Optional.empty();
    }

    @Override
    public String question() {
        return OF_ALL + text;
    }

    /** Whether it asks for the highest number, and not the lowest. */
    public boolean highest() {
        return Objects.requireNonNull(SENSES.get(word)).highest;
    }

    /** Whether {@code claim} is just some row of those among which {@code question} asks for the highest or lowest: it neither is named, nor says that of itself. */
    public static boolean isAnyRow(String question, String claim) {
        Row row = Row.of(claim);
        return !row.cells().isEmpty()
                && askedBy(question)
                        .filter(asked -> asked.between.isEmpty()
                                && !claim.toLowerCase(Locale.ROOT).contains(asked.word)
                                && row.cells().stream()
                                        .allMatch(cell -> Collections.disjoint(termsOf(cell.value()), asked.terms))
                                && !ComparedRow.columns(asked, row).isEmpty())
                        .isPresent();
    }

    /** Puts the best first. */
    Comparator<ComparedRow> order() {
        Comparator<ComparedRow> rising = Comparator.comparingDouble(ComparedRow::value);
        return highest() ? rising.reversed() : rising;
    }

    /** The winners among {@code found}. Empty unless two rows at least take part and all can be compared, and where a sentence has the answer in so many words. */
    public Optional<Winners> among(List<Candidate> found) {
        record Taking(Candidate claim, ComparedRow row) {}
        List<Candidate> believed = found.stream()
                .filter(one -> one.standing() != Standing.QUARANTINED)
                .toList();
        List<Taking> all = believed.stream()
                .flatMap(one ->
                        ComparedRow.of(
                                        this,
                                        one.claim().text(),
                                        one.heading(),
                                        one.sources().getFirst().uri())
                                .stream()
                                .map(row -> new Taking(one, row)))
                .sorted(Comparator.comparing(Taking::row, order())
                        .thenComparingInt(one -> one.claim.sources().getFirst().line()))
                .toList();
        List<ComparedRow> rows = all.stream().map(Taking::row).toList();
        if (rows.size() < 2
                || between.filter(two -> !two.isBetween(
                                rows.stream().map(ComparedRow::name).toList()))
                        .isPresent()
                || !ComparedRow.areComparable(rows)
                || meansSomethingElse(rows)
                || believed.stream().anyMatch(this::saysIt)) return Optional.empty();
        return Optional.of(new Winners(
                all.stream()
                        .filter(one -> order().compare(one.row, rows.getFirst()) == 0)
                        .map(Taking::claim)
                        .toList(),
                between.map(_ -> all.getLast())
                        .filter(last -> order().compare(last.row, rows.getFirst()) != 0)
                        .map(Taking::claim),
                rows.getFirst().cell().head()));
    }

    /** "The most goals" of players with a row for each game is a sum, and "the largest" of amounts below zero may be the lowest. */
    private boolean meansSomethingElse(List<ComparedRow> rows) {
        return switch (word) {
            case "most", "least", "fewest" ->
                rows.stream().map(ComparedRow::name).distinct().count() < rows.size();
            case "largest", "biggest", "greatest", "smallest" -> rows.stream().anyMatch(row -> row.value() < 0);
            default -> false;
        };
    }

    /** The highest mountain is not that of the hills in somebody's table. */
    private boolean saysIt(Candidate one) {
        String claim = one.claim().text();
        return Row.of(claim).cells().isEmpty()
                && claim.toLowerCase(Locale.ROOT)
                        .contains(between.map(Comparative::word).orElse("the " + word))
                && one.terms().containsAll(terms)
                && between.stream().flatMap(two -> two.terms().stream()).allMatch(one.terms()::containsAll);
    }
}
