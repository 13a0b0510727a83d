package dev.darm.agent;

import dev.darm.memory.encoding.Subject;
import dev.darm.memory.encoding.Terms;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Question;
import dev.darm.memory.recall.Row;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The test whether a question asks for a cell that is empty: a row without a day of release has other days, and none of them answers "When was it released?". */
final class EmptyCell {

    /** As a row is read: {@code head: cell; head: cell}. */
    private static final Pattern HEAD = Pattern.compile("(?:^|; |: )([^:;]{1,60})(?=: )");

    private static final Pattern ASKS_FOR_A_PRICE =
            Pattern.compile("(?i)^how much\\b.{1,120}\\bcost\\b|^what is the (?:price|cost) of\\b");

    private static final Pattern OF_MONEY = Pattern.compile(
            "(?i)\\p{Sc}|(?<!\\p{L})(?:fee|fare|rate|rent|sum|pa(?:y|id)|each|eur)|pri[cxs]|prei[sz]|preci|co[sû]t|kost|charge|amount|total|value|tarif|budget|month|year|usd|gbp|chf|dollar|msrp");

    private EmptyCell() {}

    /** Whether {@code question} names no column that {@code row} has, and one that another row of its document among {@code others} has; or asks for a price, and nothing in the row is on money. */
    static boolean isAskedFor(Question question, Candidate row, List<Candidate> others) {
        Set<String> own = columns(row);
        if (own.isEmpty()) return false;
        if (lacksThePrice(question, row)) return true;
        if (!Collections.disjoint(own, askedFor(question))) return false;
        Set<String> lacking = new HashSet<>(question.terms());
        lacking.removeAll(row.terms());
        String uri = row.sources().getFirst().uri();
        return !lacking.isEmpty()
                && others.stream()
                        .filter(other -> other.sources().getFirst().uri().equals(uri))
                        .map(EmptyCell::columns)
                        .anyMatch(columns -> columns.containsAll(own) && !Collections.disjoint(columns, lacking));
    }

    /** Any figure of a row would pass for one. */
    private static boolean lacksThePrice(Question question, Candidate row) {
        return ASKS_FOR_A_PRICE.matcher(question.text()).find()
                && Row.of(row.claim().text()).cells().size() > 2
                && !OF_MONEY.matcher(String.join(
                                        " ",
                                        Subject.place(row.sources().getFirst().uri(), row.heading())) + " "
                                + row.claim().text())
                        .find();
    }

    /** Its terms without those that it gives a number for: "version 3" tells the row. */
    private static List<String> askedFor(Question question) {
        List<String> terms = question.terms();
        return IntStream.range(0, terms.size())
                .filter(at -> at + 1 == terms.size() || !Question.hasDigit(terms.get(at + 1)))
                .mapToObj(terms::get)
                .toList();
    }

    /** The terms of the heads; none of a claim that is no row. */
    private static Set<String> columns(Candidate row) {
        Set<String> terms = new HashSet<>();
        String text = row.claim().text();
        if (text.contains("; ")) HEAD.matcher(text).results().forEach(head -> terms.addAll(Terms.of(head.group(1))));
        return terms;
    }
}
