package dev.darm.agent;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.encoding.Kinship;
import dev.darm.memory.encoding.Language;
import dev.darm.memory.encoding.NamedDate;
import dev.darm.memory.encoding.Options;
import dev.darm.memory.encoding.SignedNames;
import dev.darm.memory.encoding.Subject;
import dev.darm.memory.encoding.Terms;
import dev.darm.memory.encoding.Texts;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.ManualEntry;
import dev.darm.memory.recall.Question;
import dev.darm.memory.recall.Superlative;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntToDoubleFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The signs by which a claim can be told to answer a question, as numbers that {@link Ranker} weighs: each about 0 to 1, and named in {@link
 * #NAMES}. The "weight" of a term is how much it tells (idf), as a share of all terms of the question.
 */
final class Clues {

    /** The names of the signs, in their order. */
    static final List<String> NAMES = List.of(
            "claim", // weight of the terms that the claim has itself
            "form", // … that it has in another form of the word, or by a pronoun
            "place", // … that its heading or its document's name has
            "passage", // … that only the other claims of its passage have
            "rarest", // the claim has the term that tells most
            "names", // share of the names and numbers in the question that the claim or its place has
            "names-near", // … or its passage
            "words", // BM25F score, of the most that the terms can give
            "words-best", // BM25F score, of the best candidate's
            "lead", // BM25F score beyond the best other candidate's
            "cosine",
            "close", // the terms stand together
            "pairs", // neighbours in the question are neighbours in the claim
            "kind", // it has a thing of the kind that is asked for
            "no-kind", // it has none
            "focus", // share of its terms that the question names
            "early", // it opens with a term of the question
            "long",
            "short",
            "passage-best", // weight of all terms in its passage, of the best passage's
            "passage-words", // BM25F scores of its passage's claims together, of the best passage's
            "terms", // how many terms the question has
            "says-more", // it says something that the question does not
            "whole", // the claim, its place and its passage leave no term out
            "covered-squared",
            "covered-kind",
            "covered-close");

    private static final double LEAST_WEIGHT = 0.1;
    private static final int SHORT_QUESTION = 2;
    private static final double HALF = 0.5;

    /** By the reranker. Chosen on manuals. */
    private static final double NO_ANSWER = 0.2;

    /** The share of their terms that two claims have in common when they say the same. */
    private static final double ALIKE = 0.75;

    /** The most that BM25F gives for a term, as a multiple of its weight. */
    private static final double MOST_WORDS = 3;

    private static final Pattern MEETING = Pattern.compile("(?i)\\bat (?:\\S+ ){1,3}meeting (?:in|of) $");

    private final Question question;

    /** The terms of the question. */
    private final List<String> asked;

    /** The kin of each of these terms. */
    private final Map<String, Kinship> kinships = new LinkedHashMap<>();

    private final Language language;

    private final List<String> options;
    private final List<NamedDate> dates;

    /** The words of the question that are letters and a number. */
    private final Map<String, NumberedName> numbered = new HashMap<>();

    /** See {@link Terms#inOnePiece}. */
    private final Map<String, List<String>> joined;

    /** See {@link ManualEntry#beginning}. */
    private final List<Candidate> entry;

    private final Fit fit;
    private final WholeNames named;
    private final Optional<NamedDocuments> documents;
    private final Map<String, Double> weights;
    private final List<Candidate> candidates;
    private final List<Said> said = new ArrayList<>();
    private final Map<Hash, Place> passages = new HashMap<>();
    private final Set<String> names;
    private final double whole;
    private final double bestWords;

    /** The places of the candidates, the highest BM25F score first. */
    private final List<Integer> byWords = new ArrayList<>();

    private final double bestPassage;
    private final double bestPassageWords;

    /** A candidate, cut into terms. */
    private record Said(List<String> terms, Set<String> claim, Set<String> place) {}

    /** The terms and the BM25F scores of one passage's candidates, together. */
    private static final class Place {
        private final Set<String> terms = new HashSet<>();
        private double words;
    }

    private Clues(Question question, List<Candidate> candidates, Map<String, Double> weights) {
        this.question = question;
        this.asked = question.terms();
        this.language = question.language();
        for (String term : asked)
            kinships.put(term, Kinship.of(kinships.size() < Kinship.MOST_TERMS ? language : Language.ENGLISH, term));
        this.fit = Fit.of(question);
        this.named = new WholeNames(question.text());
        this.options = question.options();
        this.dates = question.dates();
        for (String word : Texts.words(question.text()))
            NumberedName.of(word).ifPresent(name -> numbered.put(word, name));
        this.joined = Terms.inOnePiece(question.text());
        List<Candidate> beginning = ManualEntry.beginning(question, candidates);
        this.entry = beginning.isEmpty() || isSaidBetter(beginning, candidates) ? List.of() : beginning;
        this.weights = weights;
        this.candidates = candidates;
        this.documents =
                language == Language.ENGLISH ? Optional.empty() : Optional.of(new NamedDocuments(kinships, candidates));
        double best = 0;
        for (Candidate candidate : candidates) {
            byWords.add(said.size());
            List<String> terms = terms(candidate.claim().text());
            Set<String> place = new HashSet<>(terms(candidate.heading()));
            if (fit.isOfItsRelease(candidate)) place.addAll(Terms.of("version release"));
            for (SourceRef source : candidate.sources()) {
                place.addAll(Terms.parted(Subject.terms(source.uri()), joined));
                Place passage = passages.computeIfAbsent(source.passage(), none -> new Place());
                passage.terms.addAll(terms);
                passage.words += candidate.lexical();
            }
            said.add(new Said(terms, new HashSet<>(terms), place));
            best = Math.max(best, candidate.lexical());
        }
        this.bestWords = best;
        byWords.sort(Comparator.comparingDouble(
                (Integer place) -> -candidates.get(place).lexical()));
        this.names = question.names();
        this.whole =
                Math.max(LEAST_WEIGHT, asked.stream().mapToDouble(this::weight).sum());
        this.bestPassage = passages.values().stream()
                .mapToDouble(one -> share(one.terms))
                .max()
                .orElse(0);
        this.bestPassageWords =
                passages.values().stream().mapToDouble(one -> one.words).max().orElse(0);
    }

    /**
     * Looks at all candidates together; {@link #signs} has the signs of each, in their order.
     *
     * @param weights how much each informative term tells, 0 and above; a term without one counts 1
     */
    static Clues of(Question question, List<Candidate> candidates, Map<String, Double> weights) {
        return new Clues(question, candidates, weights);
    }

    /** "X is a …" says it better than the {@code beginning} of an entry, wherever it stands; and so does what the reranker is sure of in that document, where it finds no answer in the entry. Not for an option. */
    private boolean isSaidBetter(List<Candidate> beginning, List<Candidate> all) {
        if (!options.isEmpty()) return false;
        String document = beginning.getFirst().sources().getFirst().uri();
        return all.stream().anyMatch(one -> fit.defined(one) == 1)
                || beginning.stream().allMatch(one -> one.likely().orElse(1) < NO_ANSWER)
                        && all.stream()
                                .anyMatch(one -> Fit.isVouchedFor(one)
                                        && SourceRef.uris(one.sources()).contains(document));
    }

    private List<String> terms(String text) {
        return Terms.parted(options.isEmpty() && dates.isEmpty() ? Terms.of(text) : Terms.searchable(text), joined);
    }

    /** How much a candidate is the kind of sentence that is asked for: 1 for a definition or the entry of a manual, less than 0 for what stands beside that, or is on another option. */
    double defined(int place) {
        if (lacksOption(place) || hasAnotherSign(place) || hasAnotherNumber(place) || isOfAnotherDocument(place))
            return -1;
        if (!entry.isEmpty()) return isEntry(place) ? 1 : -2;
        double defined = fit.defined(candidates.get(place));
        // beside a reranker the line that does what is asked is a sign like the others: as a rule it made wrong answers
        // sure
        return fit.asksForAWay() && evidence() == Ranker.Evidence.READING ? Math.min(0, defined) : defined;
    }

    /**
     * The place of the only candidate that says the question over again with its answer: it has every word of it, its names in full, and a thing of the kind that is
     * asked for. Empty where the question names nothing, or no more than that.
     */
    OptionalInt restating() {
        if (named.isEmpty() || fit.asksWhatItIsCalled() || names.containsAll(asked) || language != Language.ENGLISH)
            return OptionalInt.empty();
        int[] places = IntStream.range(0, candidates.size())
                .filter(place -> said.get(place).claim.containsAll(asked)
                        && named.standIn(candidates.get(place).claim().text())
                        && fit.kind(candidates.get(place)) == Kinds.Finding.THERE)
                .limit(2)
                .toArray();
        return places.length == 1 ? OptionalInt.of(places[0]) : OptionalInt.empty();
    }

    /** Whether a claim is on somebody else or another case than the question, or is a row without the cell that it asks for, or any of those that it would have compared. */
    boolean isBesideThePoint(int place) {
        Candidate candidate = candidates.get(place);
        String text = candidate.claim().text();
        String where =
                candidate.heading() + " " + candidate.sources().getFirst().uri();
        return named.isOnSomebodyElse(text)
                || named.isOnAnotherName(
                        text, where, candidates.stream().map(one -> one.claim().text()))
                || language == Language.ENGLISH && new MixUps(question.text(), candidates).has(candidate)
                || Cases.differ(question.text(), text) && Cases.differ(question.text(), where + " " + text)
                || fit.isOnTheOtherSide(text)
                || isOnTheContrary(candidate)
                || language == Language.ENGLISH && LookAlikes.areMixedUp(question, candidate, term -> has(place, term))
                || hasAnotherSign(place)
                || hasAnotherNumber(place)
                || Superlative.isAnyRow(question.text(), text)
                || ExcludedRow.is(question.text(), text)
                || EmptyCell.isAskedFor(question, candidate, candidates);
    }

    private boolean isOnTheContrary(Candidate candidate) {
        Contrasts contrasts = Contrasts.of(question);
        if (!contrasts.exist() && language == Language.ENGLISH) return false;
        Candidate glossed = candidate.glossed(question);
        return contrasts.excludes(glossed.claim().text(), glossed.heading())
                || language != Language.ENGLISH
                        && Fit.of(question.glossed())
                                .isOnTheOtherSide(glossed.claim().text());
    }

    private boolean isOfAnotherDocument(int place) {
        return documents
                .filter(named -> named.isOfAnother(candidates.get(place)))
                .isPresent();
    }

    private boolean hasAnotherSign(int place) {
        Candidate candidate = candidates.get(place);
        return SignedNames.differ(
                question.text(), candidate.heading() + " " + candidate.claim().text());
    }

    /** Whether the question names F13, and the claim F16 instead: the other rows of its table are no excuse. */
    private boolean hasAnotherNumber(int place) {
        Candidate candidate = candidates.get(place);
        return numbered.values().stream()
                .anyMatch(name -> !name.isIn(candidate, term -> has(place, term))
                        && name.hasSiblingIn(candidate.claim().text().replace('_', ' ')));
    }

    /** Whether a manual begins to explain with this candidate what the question asks for. */
    boolean isEntry(int place) {
        return entry.contains(candidates.get(place));
    }

    /** Whether a claim is on another option than one of one letter that the question names, or on none where little else is asked: {@code -e} is not {@code -E}. */
    boolean lacksOption(int place) {
        if (options.isEmpty()) return false;
        boolean lacks = options.stream()
                .filter(option -> Options.isShort(option) && !Question.hasDigit(option))
                .anyMatch(around(place).negate());
        Said own = said.get(place);
        // a note on what a command ran into need not have its options
        return lacks
                && (asked.size() - options.size() <= SHORT_QUESTION
                        || Stream.concat(own.claim.stream(), own.place.stream()).anyMatch(Options::isShort));
    }

    List<double[]> signs() {
        IntFunction<double[]> further = switch (evidence()) {
            case WORDS -> place -> new double[0];
            case READING -> new ReadingClues(this, question, candidates, new NamedDocuments(kinships, candidates))::of;
            case FOREIGN -> foreign();
            case GLOSSED ->
                both(foreign(), GlossedClues.of(question, candidates, weights).signs()::get);
        };
        return IntStream.range(0, candidates.size())
                .mapToObj(both(this::of, further))
                .toList();
    }

    private IntFunction<double[]> foreign() {
        ForeignClues foreign = new ForeignClues(question, List.copyOf(kinships.values()), candidates, this::shareOf);
        return place -> foreign.of(candidates.get(place));
    }

    private static IntFunction<double[]> both(IntFunction<double[]> first, IntFunction<double[]> further) {
        return place -> DoubleStream.concat(Arrays.stream(first.apply(place)), Arrays.stream(further.apply(place)))
                .toArray();
    }

    /** That which {@link #signs} has. */
    Ranker.Evidence evidence() {
        if (language != Language.ENGLISH)
            return wereRead(candidates) ? Ranker.Evidence.GLOSSED : Ranker.Evidence.FOREIGN;
        return wereRead(candidates) ? Ranker.Evidence.READING : Ranker.Evidence.WORDS;
    }

    /** Whether a reranker read the best of them. */
    static boolean wereRead(List<Candidate> candidates) {
        return candidates.stream().anyMatch(one -> one.likely().isPresent());
    }

    /** The number, by its place, of the first of {@code places} that says something else than {@code place}. */
    double bestOther(List<Integer> places, int place, IntToDoubleFunction number, double none) {
        for (int one : places) if (one != place && !alike(one, place)) return number.applyAsDouble(one);
        return none;
    }

    /** Whether the claim at {@code place}, its headings or the name of its document have {@code term}. */
    boolean has(int place, String term) {
        return said.get(place).claim.contains(term) || said.get(place).place.contains(term);
    }

    /** The weight of a term of the question, as a share of all of them. */
    double shareOf(String term) {
        return weight(term) / whole;
    }

    private double[] of(int place) {
        Candidate candidate = candidates.get(place);
        Said own = said.get(place);
        Place passage = passage(candidate);
        double inClaim = 0;
        double inForm = 0;
        double inPlace = 0;
        double inPassage = 0;
        double heaviest = -1;
        boolean rarest = false;
        // "It listens on port 8080" speaks of what the sentences beside it name
        boolean points = Fit.opensWithPronoun(candidate.claim().text());
        for (String term : asked) {
            double weight = weight(term);
            boolean there = own.claim.contains(term);
            boolean pointedAt = points && (passage.terms.contains(term) || own.place.contains(term));
            double near = there || pointedAt ? 1 : nearly(term, own.claim);
            double placed = near == 1 ? 1 : Math.max(near, shareIn(term, own.place));
            double beside = placed == 1 ? 1 : Math.max(placed, shareIn(term, passage.terms));
            if (there) inClaim += weight;
            else inForm += weight * near;
            inPlace += weight * (placed - near);
            inPassage += weight * (beside - placed);
            if (weight > heaviest) rarest = near > HALF;
            heaviest = Math.max(heaviest, weight);
        }
        double other = bestOther(byWords, place, one -> candidates.get(one).lexical(), 0);
        double covered = (inClaim + 0.9 * inForm) / whole;
        double close = fit.closeness(own.terms);
        Kinds.Finding kind = fit.kind(candidate);
        boolean fits = kind == Kinds.Finding.THERE;
        return new double[] {
            inClaim / whole,
            inForm / whole,
            inPlace / whole,
            inPassage / whole,
            yes(rarest),
            named(own, points ? passage.terms : Set.of()),
            named(own, passage.terms),
            Math.min(1.5, candidate.lexical() / (MOST_WORDS * whole)),
            part(candidate.lexical(), bestWords),
            Math.clamp((candidate.lexical() - other) / (MOST_WORDS * whole), -1, 1),
            Math.max(0, candidate.cosine()),
            close,
            pairs(own.terms),
            yes(fits),
            yes(kind == Kinds.Finding.MISSING),
            focus(own),
            early(own.terms),
            Math.min(1, own.terms.size() / 60.0),
            yes(own.terms.size() < 6),
            part(share(passage.terms), bestPassage),
            part(passage.words, bestPassageWords),
            Math.min(1, asked.size() / 10.0),
            yes(fit.mayAnswer(candidate)),
            yes(inClaim + inForm + inPlace + inPassage > whole - LEAST_WEIGHT / 2),
            covered * covered,
            fits ? covered : 0,
            covered * close
        };
    }

    /** Whether two claims say the same in other words: what is said twice is no less sure, and no rival of itself. */
    boolean alike(int one, int other) {
        return alike(said.get(one).claim, said.get(other).claim);
    }

    private static boolean alike(Set<String> one, Set<String> other) {
        double least = ALIKE * Math.max(one.size(), other.size());
        if (Math.min(one.size(), other.size()) < least) return false;
        int shared = 0;
        for (String term : one) if (other.contains(term)) shared++;
        if (shared < least) return false;
        return !differsInNumbers(one, other) && !differsInNumbers(other, one);
    }

    private static boolean differsInNumbers(Set<String> one, Set<String> other) {
        for (String term : one) if (Question.hasDigit(term) && !other.contains(term)) return true;
        return false;
    }

    static double yes(boolean is) {
        return is ? 1 : 0;
    }

    private static double part(double of, double best) {
        return best == 0 ? 0 : of / best;
    }

    private double weight(String term) {
        return Math.max(LEAST_WEIGHT, weights.getOrDefault(term, 1.0));
    }

    private Place passage(Candidate candidate) {
        Place none = new Place();
        return candidate.sources().isEmpty()
                ? none
                : passages.getOrDefault(candidate.sources().getFirst().passage(), none);
    }

    private double share(Set<String> terms) {
        double got = 0;
        for (String term : asked) got += weight(term) * shareIn(term, terms);
        return got / whole;
    }

    /** How much of a term of the question {@code terms} say, 0 to 1; in English all or nothing. */
    private double shareIn(String wanted, Set<String> terms) {
        return Objects.requireNonNull(kinships.get(wanted)).shareIn(terms);
    }

    /** The same, where in English another form of the word counts too. */
    private double nearly(String wanted, Set<String> terms) {
        if (language != Language.ENGLISH) return shareIn(wanted, terms);
        for (String term : terms) if (Fit.near(wanted, term)) return 1;
        return 0;
    }

    /** The share of the names and numbers of the question that are there; 1 when it names none. */
    private double named(Said own, Set<String> passage) {
        if (names.isEmpty()) return 1;
        int found = 0;
        for (String name : names)
            if (own.claim.contains(name) || own.place.contains(name) || passage.contains(name)) found++;
        return (double) found / names.size();
    }

    /**
     * Whether a number of the question, or a name with one, stands neither in the claim nor in its place or passage. Where the reranker is sure, a name such as
     * "ext4" may be missing like any other word, unless the claim has another of its kind.
     */
    boolean lacksNumber(int place) {
        Candidate candidate = candidates.get(place);
        Predicate<String> there = around(place);
        if (isOfAnotherDay(candidate, there) || Revision.isOnOtherNumbers(question, candidate)) return true;
        String rest = NamedDate.replaced(
                question.text(),
                date -> there.test(date.narrowestTerm())
                        ? (date.year() > 0 ? " " + date.year() + " " : " ")
                        : date.asIn(question.text()));
        for (String word : rest.split("\\s+")) {
            NumberedName name = numbered.get(word);
            if (name == null
                    ? WrittenNumbers.areIn(word, there, candidate.claim().text())
                    : name.isIn(candidate, there)) continue;
            if (name == null
                    || !Fit.isVouchedFor(candidate)
                    || name.hasSiblingIn(
                            candidate.heading() + " " + candidate.claim().text())) return true;
        }
        return false;
    }

    /** Whether the question is on a day, or the meeting of a month, that a claim does not name, and it was said on another: "12" and "2026" are in 2026-06-12, and not 12 May 2026. */
    private boolean isOfAnotherDay(Candidate candidate, Predicate<String> there) {
        List<String> days = dates.stream()
                .filter(date -> date.day() > 0
                        || MEETING.matcher(question.text().substring(0, date.from()))
                                .find())
                .map(NamedDate::narrowestTerm)
                .toList();
        return !days.isEmpty()
                && days.stream().noneMatch(there)
                && candidate.said().isPresent();
    }

    /** Tells whether a term stands in a claim, in its place or in its passage. */
    private Predicate<String> around(int place) {
        Set<String> passage = passage(candidates.get(place)).terms;
        return term -> has(place, term) || passage.contains(term);
    }

    /** Whether neither the claim nor its place or passage has a word of a short question, or half the words of a longer one. */
    boolean leavesOut(int place) {
        Said own = said.get(place);
        long missing = asked.stream()
                .filter(around(place).negate())
                .filter(term -> !fit.namesItsKind(term, candidates.get(place)))
                .filter(term -> nearly(term, own.claim) <= HALF && shareIn(term, own.place) <= HALF)
                .count();
        int terms = asked.size();
        return terms <= SHORT_QUESTION ? missing > 0 : 2 * missing > terms;
    }

    private double focus(Said own) {
        int shared = 0;
        for (String term : own.claim) if (question.words().containsKey(term)) shared++;
        return own.claim.isEmpty() ? 0 : (double) shared / own.claim.size();
    }

    private double early(List<String> claim) {
        for (int i = 0; i < claim.size(); i++) if (question.words().containsKey(claim.get(i))) return 1.0 / (1 + i);
        return 0;
    }

    /** The share of neighbouring terms of the question of which the second follows the first in the claim within three words. */
    private double pairs(List<String> claim) {
        if (asked.size() < 2) return 0;
        int found = 0;
        for (int i = 1; i < asked.size(); i++) if (follows(claim, asked.get(i - 1), asked.get(i))) found++;
        return (double) found / (asked.size() - 1);
    }

    private static boolean follows(List<String> claim, String first, String second) {
        for (int at = 0; at < claim.size(); at++)
            if (claim.get(at).equals(first)
                    && claim.subList(at + 1, Math.min(claim.size(), at + 4)).contains(second)) return true;
        return false;
    }
}
