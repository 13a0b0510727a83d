package dev.darm.agent;

import static dev.darm.agent.QuestionWord.lower;

import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.encoding.Language;
import dev.darm.memory.encoding.Subject;
import dev.darm.memory.encoding.Terms;
import dev.darm.memory.encoding.Texts;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.Question;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The words by which a question describes somebody or something instead of naming it: "the person who mended the pump". A claim that has most of them and a
 * {@linkplain NameInClaim name} is a {@link Bridge}, in whatever form it says so. That is a guess, so it counts only where it leads to a sure answer
 * ({@code docs/decisions/0073-circumlocutions.md}). English only.
 *
 * @param first the place of its article among the {@code words}
 * @param clause the place at which the words begin that say which one is meant
 */
record Circumlocution(Question question, List<QuestionWord> words, int first, int clause) {

    private static final Set<String> ARTICLES = Set.of("the", "our", "my");
    private static final Set<String> RELATIVES = Set.of("whoever", "who", "that", "which", "whose", "whom", "where");
    private static final Set<String> SUBJECTS = Set.of("we", "i", "you", "they", "the");
    private static final Set<String> PREPOSITIONS = Set.of("of", "for", "from", "with", "behind");
    private static final Set<String> EMPTY_NOUNS = Set.of("one", "thing", "kind", "type");

    /** A description behind one of these is the subject of its question, which goes on after it. */
    private static final Pattern AUXILIARY =
            Pattern.compile("do|does|did|is|are|was|were|s|t|has|have|had|can|could|will|would|should|must|may");

    private static final Pattern PARTICIPLE =
            Pattern.compile("\\p{Ll}{2,}(?:ing|[^e]ed)|known|held|written|made|built|chosen|given");

    private static final Pattern PERSON = Pattern.compile(
            "person|guy|wom[ae]n|m[ae]n|lady|dev|developer|member|candidate|attendee|guest|colleague|neighbou?r|chair(?:man|woman)?|president|scribe|secretary"
                    + "|treasurer|host|author|speaker|founder|maintainer|organi[sz]er|moderator|editor|owner|leader|head|contributor|volunteer");

    /** Words that make a description one of somebody else, or of what is not so. */
    private static final List<Pattern> TURNS = Stream.of(
                    "(?i)not|never|nobody|cannot|refused|declined|failed to|\\p{L}+n['\u2019]t",
                    "against",
                    "(?i)former|previous|ex|until|used to",
                    "vice|deputy|assistant",
                    "(?i)might|perhaps|maybe|offer(?:s|ed)? to|plan(?:s|ned)? to|hop(?:e|es|ed|ing) to")
            .map(Kinds::anyOf)
            .toList();

    private static final Pattern PAUSE = Pattern.compile("[,:;] ");

    /** The words from the article to the clause. Chosen. */
    private static final int LONGEST_NOUN = 4;

    /** The share of the weight of a clause that a claim must have. Chosen on {@code bench/questions/mixed-*}. */
    private static final double LEAST_SHARE = 0.5;

    /** So many informative words in a row that a claim lacks end a description that is a subject; one more before it has had any. Chosen. */
    private static final int GAP = 2;

    /** A longer claim may well answer in other words than the question has. In characters; chosen. */
    private static final int LONGEST_STEP = 240;

    /**
     * How far a claim bears a description out.
     *
     * @param last the place of the last word of the description
     * @param weight of the terms of the description that the claim has
     */
    private record Match(Candidate claim, int last, double weight) {}

    /** The step that a description in {@code text} offers. Where {@code direct} is sure, only a plain one does, and not if that is another claim on the name. */
    static Optional<Bridge> step(String text, Found.Context found, Extraction.Outcome direct) {
        Optional<Candidate> sure =
                direct instanceof Extraction.Supported answer ? Optional.of(answer.candidate()) : Optional.empty();
        return in(found.question(text)).stream()
                .filter(one -> sure.isEmpty() || one.isPlain())
                .flatMap(one -> one.bridge(found).stream())
                .findFirst()
                .filter(bridge -> sure.stream()
                        .allMatch(one -> one.claim().equals(bridge.claim().claim()) || !bridge.leadsTo(one)));
    }

    /** {@code direct}, but only as what comes near where it tells who is meant and nothing else. */
    static Extraction.Outcome unlessOnlyTheStep(String text, Found.Context found, Extraction.Outcome direct) {
        return direct instanceof Extraction.Supported answer
                        && in(found.question(text)).stream()
                                .anyMatch(one -> one.isPlain() && one.isAllOf(answer.candidate(), found))
                ? answer.doubted(List.of())
                : direct;
    }

    /** Those with a relative pronoun first. */
    private static List<Circumlocution> in(Question question) {
        if (question.language() != Language.ENGLISH || question.text().length() > Bridge.MOST_CHARS) return List.of();
        List<QuestionWord> words = QuestionWord.allOf(question.text());
        List<Circumlocution> all = new ArrayList<>();
        for (int first = 0; first < words.size(); first++) {
            if (lower(words, first).equals("whoever")) all.add(new Circumlocution(question, words, first, first));
            if (!ARTICLES.contains(lower(words, first))) continue;
            int end = Math.min(words.size() - 1, first + 2 + LONGEST_NOUN);
            for (int at = first + 2; at < end && isPartOfANoun(question, words.get(at - 1)); at++) {
                Circumlocution one = new Circumlocution(question, words, first, at);
                if (one.opensAClause() && !one.isWhatIsAskedFor()) all.add(one);
            }
        }
        all.sort(Comparator.comparing(one -> !one.isRelative()));
        return all;
    }

    private static boolean isPartOfANoun(Question question, QuestionWord word) {
        return word.isInformative(question)
                || PERSON.matcher(word.lower()).matches()
                || EMPTY_NOUNS.contains(word.lower());
    }

    private boolean opensAClause() {
        QuestionWord opening = words.get(clause);
        return isRelative()
                || PREPOSITIONS.contains(opening.lower())
                || SUBJECTS.contains(opening.lower())
                || PARTICIPLE
                        .matcher(question.text().substring(opening.from(), opening.to()))
                        .matches();
    }

    /** As in "What is the limit for …?"; and "the people who …" have no name. */
    private boolean isWhatIsAskedFor() {
        return lower(words, clause - 1).equals("people")
                || first == 2
                        && lower(words, 0).equals("what")
                        && Naming.isCopula(lower(words, 1))
                        && !isOfAPerson()
                        && !isRelative();
    }

    /** Whether its form leaves no doubt that it is one: "the default value of …" is in every other question. */
    private boolean isPlain() {
        return isRelative() || isOfAPerson() && !PREPOSITIONS.contains(lower(words, clause));
    }

    private boolean isRelative() {
        return RELATIVES.contains(lower(words, clause));
    }

    private boolean isOfAPerson() {
        return Set.of("who", "whom", "whoever").contains(lower(words, clause))
                || PERSON.matcher(lower(words, clause - 1)).matches();
    }

    /** By the claim of a document that has most of it and a name, unless one with another name has as much. */
    private Optional<Bridge> bridge(Found.Context found) {
        record Named(Match match, String name) {}
        List<Named> all = found.candidates().stream()
                .filter(one -> one.standing() == Standing.HELD && !one.told())
                .flatMap(one -> match(one, found).stream())
                .filter(match -> !Terms.of(match.claim.claim().text()).containsAll(left(match)) && !isOnAnother(match))
                .sorted(Comparator.comparingDouble((Match one) -> -one.weight)
                        .thenComparingDouble(one -> -one.claim.likely().orElse(0)))
                .flatMap(match -> name(match).map(name -> new Named(match, name)).stream())
                .toList();
        if (all.isEmpty()) return Optional.empty();
        Match best = all.getFirst().match;
        String name = all.getFirst().name;
        boolean rivalled = all.stream()
                .anyMatch(one ->
                        one.match.weight == best.weight && Collections.disjoint(Terms.of(one.name), Terms.of(name)));
        return rivalled
                ? Optional.empty()
                : Optional.of(new Bridge(best.claim, terms(first, best.last), name, with(name, best), false));
    }

    /** Whether the claim lacks a name of the clause, or a word of "of the choir", or only one of the two says "not", "might" or "deputy". */
    private boolean isOnAnother(Match match) {
        Set<String> there = new HashSet<>(match.claim.terms());
        there.addAll(Terms.searchable(match.claim.heading()));
        there.addAll(Subject.terms(match.claim.sources().getFirst().uri()));
        Set<String> needed = terms(clause, match.last);
        if (!PREPOSITIONS.contains(lower(words, clause))) needed.retainAll(question.names());
        String description = question.text()
                .substring(words.get(first).from(), words.get(match.last).to());
        String said = NameInClaim.of(match.claim).upTo(terms(first, match.last));
        return !needed.stream().allMatch(term -> isIn(term, there))
                || hasAnotherKind(match)
                || TURNS.stream()
                        .anyMatch(turn -> turn.matcher(description).find()
                                != turn.matcher(said).find());
    }

    private Optional<Match> match(Candidate claim, Found.Context found) {
        Set<String> said = claim.terms();
        int last = end(said);
        // a role tells who is meant: "the scribe of the call"
        Set<String> asked = terms(isRelative() ? clause : clause - 1, last);
        List<String> shared = asked.stream().filter(term -> isIn(term, said)).toList();
        double weight = weight(shared, found);
        boolean borneOut = (shared.size() > 1 || isOfAPerson())
                && weight >= LEAST_SHARE * weight(asked, found)
                && hasAny(claim, shared)
                && !isRepeatedBy(claim);
        return borneOut ? Optional.of(new Match(claim, last, weight)) : Optional.empty();
    }

    private Optional<String> name(Match match) {
        NameInClaim names = NameInClaim.of(match.claim);
        Set<String> described = terms(first, match.last);
        List<String> asked = Terms.of(question.text());
        Predicate<String> isNew = name -> !asked.containsAll(Terms.carrying(name));
        return isOfAPerson()
                ? names.ofAPerson(described, isNew)
                : names.ofAThing(described, words.get(clause - 1).terms(), isNew);
    }

    /** Whether the claim has "the plumber who" too: then it describes in the same way, and tells what is asked. */
    private boolean isRepeatedBy(Candidate claim) {
        List<String> said = Texts.lowerCaseWords(claim.claim().text());
        return IntStream.range(1, said.size())
                .anyMatch(at ->
                        RELATIVES.contains(said.get(at)) && said.get(at - 1).equals(lower(words, clause - 1)));
    }

    /** Whether the claim has "staging cluster" for "production cluster". */
    private boolean hasAnotherKind(Match match) {
        List<String> said = Terms.of(match.claim.claim().text());
        Set<String> all = match.claim.terms();
        return IntStream.range(clause + 1, match.last)
                .filter(at -> ARTICLES.contains(lower(words, at - 1)))
                .filter(at -> !terms(at, at).isEmpty() && Collections.disjoint(terms(at, at), all))
                .map(at -> Collections.indexOfSubList(said, words.get(at + 1).terms()))
                .anyMatch(
                        noun -> noun > 0 && !Terms.carrying(said.get(noun - 1)).isEmpty());
    }

    private String with(String name, Match match) {
        String text = question.text();
        return text.substring(0, words.get(first).from())
                + name
                + text.substring(words.get(match.last).to());
    }

    /** The terms of the question outside the description. */
    private List<String> left(Match match) {
        return Terms.carrying(with("it", match));
    }

    /** Whether {@code answer} has the description, and nothing of what is asked about the one that is described. */
    private boolean isAllOf(Candidate answer, Found.Context found) {
        return match(answer, found)
                .filter(_ -> answer.claim().text().length() <= LONGEST_STEP)
                .map(this::left)
                .filter(left -> !left.isEmpty() && !hasAny(answer, left))
                .isPresent();
    }

    /** The place of its last word. No mark ends a subject, so the claim that has {@code said} must tell; the last word is never its own. */
    private int end(Set<String> said) {
        int end = IntStream.range(clause, words.size() - 1)
                .filter(at -> PAUSE.matcher(question.text()
                                .substring(words.get(at).to(), words.get(at + 1).from()))
                        .matches())
                .findFirst()
                .orElse(words.size() - 1);
        if (end < words.size() - 1
                || !AUXILIARY.matcher(lower(words, first - 1)).matches()) return end;
        int last = clause;
        // "of" is nothing without its noun
        if (PREPOSITIONS.contains(lower(words, clause)))
            while (last < end - 1 && terms(last, last).isEmpty()) last++;
        int lacking = 0;
        for (int at = last; at < end && lacking < (last == clause ? GAP + 1 : GAP); at++) {
            Set<String> terms = terms(at, at);
            if (terms.stream().anyMatch(term -> isIn(term, said))) {
                last = at;
                lacking = 0;
            } else if (!terms.isEmpty()) lacking++;
        }
        return last;
    }

    /** The informative ones of the words from {@code from} to {@code to}, both included. */
    private Set<String> terms(int from, int to) {
        return words.subList(from, to + 1).stream()
                .flatMap(word -> word.terms().stream())
                .filter(question.words()::containsKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** In its own words, and not only in its headings. */
    private static boolean hasAny(Candidate claim, Collection<String> terms) {
        List<String> own = Terms.of(claim.claim().text());
        return terms.stream().anyMatch(term -> isIn(term, own));
    }

    private static boolean isIn(String term, Collection<String> said) {
        return said.stream().anyMatch(one -> Naming.same(term, one) || Fit.near(term, one));
    }

    private static double weight(Collection<String> terms, Found.Context found) {
        return terms.stream()
                .mapToDouble(term -> found.weights().getOrDefault(term, 1.0))
                .sum();
    }
}
