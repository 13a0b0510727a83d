package dev.darm.agent;

import dev.darm.memory.claim.Headings;
import dev.darm.memory.encoding.Terms;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Portion;
import dev.darm.memory.recall.QueryLikelihood;
import dev.darm.memory.recall.Question;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntToDoubleFunction;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The signs that follow the {@link Clues} where a reranker has read the best candidates: what it and the sentence encoder say of a claim beside the others, and what
 * it is known to overlook.
 */
final class ReadingClues {

    static final List<String> NAMES = List.of(
            "meaning", // cosine of the sentence vectors
            "meaning-lead", // … beyond the best other candidate's
            "meaning-crowd", // … beyond the crowd's, the mean of those behind the first three
            "reading", // how likely it answers by the reranker, as a logit; below some doubt it says nothing more
            "reading-lead", // … beyond the best other candidate's
            "reading-crowd", // … beyond the crowd's
            "reading-sure", // … beyond that of a likely answer
            "reading-yes-or-no", // … for a question that asks yes or no
            "likely", // the same as a probability
            "chosen", // … that the reranker would choose it of all, or none
            "answering", // how many of the candidates it takes for answers: a manual says much twice
            "glance", // no more than the best two were read
            "read-on", // the first round had nothing likely
            "code", // it has an option, a command or the name of a setting
            "way", // the question asks how something is done
            "does", // … and it is the line of a manual that does that, and little else
            "path", // it has the path of the file that is asked for, or lacks it where another has it
            "opens", // it opens the entry that its heading names
            "placed", // it cannot stand without the words of its place
            "heading-asked", // weight of the terms that its innermost heading has
            "missed", // … that it lacks and a likely other candidate has
            "unknown", // … that no candidate has
            "other-document", // the question names another document
            "wording", // log odds that it is asked for in these words, by the translation model
            "wording-least", // … for the word that it explains least
            "wording-mean", // … for a word in the mean
            "wording-lead", // … beyond the best other candidate's
            "context", // the same with the candidates that stand beside it
            "context-lead");

    /** The logit of a candidate that was not read, and the most that one says, in both directions. */
    private static final double MOST_READING = 6;

    private static final double LEAST_READING = -2;
    private static final double LIKELY_READING = 2;

    /** More answers than these count no more. */
    private static final double MANY = 3;

    /** How near a claim without a sentence vector is taken to lie: one that is not read, one that does not answer, and how much nearer one that does. Chosen so that no more answers are wrong. */
    private static final double UNREAD_MEANING = 0.25;

    private static final double READ_MEANING = 0.05;
    private static final double LIKELY_MEANING = 0.2;

    /** The cosine of sentences that have nothing to do with each other. */
    private static final double NO_CROWD = 0.1;

    /** A greater lead says only that memory holds little else. */
    private static final double MOST_MEANING_LEAD = 0.3;

    private static final Pattern CODE =
            Pattern.compile("(?<![\\w-])--?[A-Za-z]|`|[A-Za-z]_[A-Za-z]|\\w=|\\bsudo\\b|\\w\\(\\)");

    private final Clues clues;
    private final Question question;
    private final List<Candidate> candidates;
    private final NamedDocuments documents;
    private final Fit fit;
    private final double[] paths;
    private final List<Integer> read;

    /** The places of the candidates, the nearest sentence vector first. */
    private final List<Integer> byMeaning;

    /** The places of the candidates, what the reranker finds likeliest first. */
    private final List<Integer> byReading;

    private final List<QueryLikelihood.Odds> wording;
    private final double[] context;

    /** The places of the candidates, the highest of each first. */
    private final List<Integer> byWording;

    private final List<Integer> byContext;
    private final double crowd;
    private final double readCrowd;

    /** The odds of all that were read together, with those of none. */
    private final double odds;

    private final double answering;
    private final double unknown;

    ReadingClues(Clues clues, Question question, List<Candidate> candidates, NamedDocuments documents) {
        this.clues = clues;
        this.question = question;
        this.candidates = candidates;
        this.documents = documents;
        this.fit = Fit.of(question);
        this.paths = FilePaths.gains(question.text(), candidates);
        this.read = places().filter(place -> candidates.get(place).likely().isPresent())
                .toList();
        this.byMeaning = highestFirst(place -> meaning(candidates.get(place)));
        this.byReading = highestFirst(place -> reading(candidates.get(place)));
        QueryLikelihood likelihood = new QueryLikelihood(question, candidates);
        this.wording = places().map(likelihood::of).toList();
        this.context = places().mapToDouble(place -> likelihood.inContext(place).overall())
                .toArray();
        this.byWording = highestFirst(place -> wording.get(place).overall());
        this.byContext = highestFirst(place -> context[place]);
        this.crowd = crowd(candidates.stream().map(ReadingClues::meaning), NO_CROWD);
        this.readCrowd = crowd(read.stream().map(candidates::get).map(ReadingClues::reading), -MOST_READING);
        this.odds = 1 + sum(one -> StrictMath.exp(reading(one)));
        this.answering = Math.min(MANY, sum(ReadingClues::likely));
        this.unknown = weighed(term -> places().noneMatch(place -> clues.has(place, term)));
    }

    private Stream<Integer> places() {
        return IntStream.range(0, candidates.size()).boxed();
    }

    private List<Integer> highestFirst(IntToDoubleFunction number) {
        return places().sorted(Comparator.comparingDouble(place -> -number.applyAsDouble(place)))
                .toList();
    }

    /** Over those that were read. */
    private double sum(ToDoubleFunction<Candidate> number) {
        return read.stream().map(candidates::get).mapToDouble(number).sum();
    }

    /** The weight of the terms of the question that are {@code such}, as a share of all. */
    private double weighed(Predicate<String> such) {
        return question.terms().stream()
                .filter(such)
                .mapToDouble(clues::shareOf)
                .sum();
    }

    /** The signs of the candidate at {@code place}. */
    double[] of(int place) {
        Candidate candidate = candidates.get(place);
        String text = candidate.claim().text();
        double meaning = meaning(candidate);
        double reading = reading(candidate);
        List<String> headings = Headings.split(candidate.heading()).stream()
                .map(String::strip)
                .filter(heading -> !heading.isEmpty())
                .toList();
        String innermost = headings.isEmpty() ? "" : headings.getLast();
        Set<String> named = new HashSet<>(Terms.of(innermost));
        boolean opens = text.startsWith(innermost + ":");
        return new double[] {
            Math.max(0, meaning),
            Math.min(
                    MOST_MEANING_LEAD,
                    meaning - clues.bestOther(byMeaning, place, one -> Math.max(0, meaning(candidates.get(one))), 0)),
            meaning - crowd,
            Math.max(LEAST_READING, reading),
            reading - clues.bestOther(byReading, place, one -> reading(candidates.get(one)), -MOST_READING),
            reading - readCrowd,
            Math.max(0, reading - LIKELY_READING),
            fit.asksYesOrNo() ? reading : 0,
            likely(candidate),
            StrictMath.exp(reading) / odds,
            answering,
            Clues.yes(read.size() <= Portion.Answers.BEST.round() && candidates.size() > read.size()),
            Clues.yes(read.size() > Portion.Answers.ALL.round()),
            Clues.yes(CODE.matcher(text).find()),
            Clues.yes(fit.asksForAWay()),
            fit.asksForAWay() ? Math.max(0, fit.defined(candidate)) : 0,
            paths[place],
            Clues.yes(opens),
            Clues.yes(!opens && headings.stream().anyMatch(one -> isPlacedBy(one, text))),
            headings.size() > 1 ? weighed(named::contains) : 0,
            missed(place),
            unknown,
            Clues.yes(documents.isOfAnother(candidate)),
            wording.get(place).overall(),
            wording.get(place).least(),
            wording.get(place).mean(),
            lead(byWording, place, other -> wording.get(other).overall()),
            context[place],
            lead(byContext, place, other -> context[other])
        };
    }

    /** Over the best other candidate that says something else. */
    private double lead(List<Integer> byOdds, int place, IntToDoubleFunction odds) {
        double other = clues.bestOther(byOdds, place, odds, Double.NEGATIVE_INFINITY);
        return Math.min(Ranker.MOST_LEAD, odds.applyAsDouble(place) - other);
    }

    private static boolean isPlacedBy(String heading, String text) {
        return text.startsWith(heading + ": ") || text.startsWith(heading + " / ");
    }

    /** The reranker finds "skip hidden files" as likely as "skip empty files" for either. */
    private double missed(int place) {
        double most = 0;
        for (int other : read)
            most = Math.max(
                    most,
                    likely(candidates.get(other)) * weighed(term -> clues.has(other, term) && !clues.has(place, term)));
        return most;
    }

    /** The cosine of the sentence vectors. A claim that was just learned has none yet, and lies the nearer the likelier the reranker finds it. */
    static double meaning(Candidate candidate) {
        if (candidate.meaning() != 0) return candidate.meaning();
        return candidate.likely().isEmpty() ? UNREAD_MEANING : READ_MEANING + LIKELY_MEANING * likely(candidate);
    }

    private static double likely(Candidate candidate) {
        return candidate.likely().orElse(0);
    }

    /** How likely the reranker finds it, as a logit of −6 to 6; the least where it has not read it. */
    static double reading(Candidate candidate) {
        return logit(likely(candidate));
    }

    /** That of a probability, −6 to 6. */
    static double logit(double probability) {
        return Math.clamp(StrictMath.log(probability / (1 - probability)), -MOST_READING, MOST_READING);
    }

    /** The mean of the numbers behind the first three. */
    private static double crowd(Stream<Double> numbers, double none) {
        return numbers.sorted(Comparator.reverseOrder())
                .skip(3)
                .limit(10)
                .mapToDouble(Double::doubleValue)
                .average()
                .orElse(none);
    }
}
