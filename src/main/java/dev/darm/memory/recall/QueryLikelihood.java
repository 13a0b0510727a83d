package dev.darm.memory.recall;

import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.encoding.LatestReadings;
import dev.darm.memory.encoding.Subject;
import dev.darm.memory.encoding.Terms;
import dev.darm.memory.encoding.TranslationModel;
import java.util.Arrays;
import java.util.Collection;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The likelihood, by the {@link TranslationModel}, that somebody whom a claim answers puts an English question in just these words. Words that name the claim's document are left out: they
 * are as likely for all of its claims. For one thread.
 */
public final class QueryLikelihood {

    /** Claims under one heading are read together when they begin within so many lines. Chosen. */
    private static final int LINES = 4;

    private static final int MOST_TERMS = 40;

    /** The candidates of a question are judged after each round of the reranker. */
    private static final LatestReadings<String, List<String>> SAID = new LatestReadings<>(128, QueryLikelihood::said);

    /**
     * The {@linkplain TranslationModel#logOdds log odds} of the terms of the question; all 0 where it has none.
     *
     * @param overall their sum over the root of their number, about −5 to 12
     * @param least those of the term that is explained least
     */
    public record Odds(double overall, double least, double mean) {}

    private final TranslationModel model = TranslationModel.shipped();
    private final Question question;
    private final List<Candidate> found;
    private final List<List<String>> said;

    /** By the URI of a document. */
    private final Map<String, List<String>> asked = new HashMap<>();

    public QueryLikelihood(Question question, List<Candidate> found) {
        this.question = question;
        this.found = found;
        this.said = found.stream()
                .map(one -> termsOf(one.heading(), one.claim().text()))
                .toList();
    }

    /** For the claim at {@code place} of those found, under its innermost heading. */
    public Odds of(int place) {
        return odds(place, said.get(place));
    }

    /** The same together with those that were found beside it: "The default is 30" does not say of what. */
    public Odds inContext(int place) {
        return odds(
                place,
                IntStream.range(0, found.size())
                        .filter(other -> standTogether(found.get(place), found.get(other)))
                        .mapToObj(said::get)
                        .flatMap(List::stream)
                        .distinct()
                        .toList());
    }

    private static boolean standTogether(Candidate one, Candidate other) {
        SourceRef here = one.sources().getFirst();
        SourceRef there = other.sources().getFirst();
        return here.uri().equals(there.uri())
                && (here.passage().equals(there.passage())
                        || Math.abs(here.line() - there.line()) <= LINES
                                && one.heading().equals(other.heading()));
    }

    private Odds odds(int place, List<String> answer) {
        List<String> terms = asked.computeIfAbsent(
                found.get(place).sources().getFirst().uri(), uri -> termsOf(question, uri, model::knows));
        if (terms.isEmpty()) return new Odds(0, 0, 0);
        DoubleSummaryStatistics odds =
                Arrays.stream(model.logOdds(terms, answer)).summaryStatistics();
        return new Odds(odds.getSum() / Math.sqrt(terms.size()), odds.getMin(), odds.getAverage());
    }

    /**
     * The terms that count of a question to the document at {@code uri}, each once.
     *
     * @param phrase tells which {@linkplain TranslationModel#pairsIn pairs} of terms count as one more
     */
    public static List<String> termsOf(Question question, String uri, Predicate<String> phrase) {
        List<String> name = Subject.terms(uri);
        return Stream.concat(
                        Stream.of(question.terms(), Terms.carrying(question.text()), question.turns())
                                .flatMap(Collection::stream)
                                .distinct()
                                .filter(term -> !name.contains(term)),
                        TranslationModel.pairsIn(question.text()).stream().filter(phrase))
                .toList();
    }

    /** The same of a {@code claim} under {@code heading}: of the small words only those that turn its meaning. */
    public static List<String> termsOf(String heading, String claim) {
        return SAID.of(Headings.innermost(heading) + " " + Excerpt.unplaced(heading, claim));
    }

    private static List<String> said(String text) {
        return Stream.concat(
                        Terms.carrying(text).stream().distinct().limit(MOST_TERMS), Question.turning(text).stream())
                .distinct()
                .toList();
    }
}
