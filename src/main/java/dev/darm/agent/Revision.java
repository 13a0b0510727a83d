package dev.darm.agent;

import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.encoding.Change;
import dev.darm.memory.encoding.Ending;
import dev.darm.memory.encoding.Language;
import dev.darm.memory.encoding.NamedDate;
import dev.darm.memory.encoding.NumberedThings;
import dev.darm.memory.encoding.Options;
import dev.darm.memory.encoding.ReleaseNotes;
import dev.darm.memory.encoding.SignedNames;
import dev.darm.memory.encoding.Subject;
import dev.darm.memory.encoding.Terms;
import dev.darm.memory.encoding.Update;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Question;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The revision of the best claim by others that speak of the same: of a thing that has one value at a time the newer is the answer and the older what it
 * was, and of one that may have several all are true.
 *
 * @param latest the best claim, or the one that took its place
 * @param older what it was before, the latest first
 * @param also what is true beside it, the best first
 * @param otherwise what gives it another value, where nothing tells which is right, the best first
 */
record Revision(Candidate latest, List<Candidate> older, List<Candidate> also, List<Dissent> otherwise) {

    /** Two names that begin with so many like letters may be one. Chosen. */
    private static final int ALIAS_LETTERS = 4;

    /** A weekly class is not over when it was called off once. */
    private static final Pattern RECURS = Pattern.compile("\\b(?:\\p{L}+days|every|each|daily|weekly|monthly)\\b");

    /** "The printer is now working again" has moved it nowhere. */
    private static final Pattern STATE = Pattern.compile(
            " now (?:working|running|fixed|repaired|broken|ready|clean|empty|full|paid)(?: again| fine)?\\W*$");

    /** How many of the candidates are looked at: what ranks lower hardly speaks of the same. */
    private static final int LOOKED_AT = 10;

    /** Below this probability the reranker's reading of two words goes before these rules, unless the later tells of a change. Chosen. */
    private static final double NO_UPDATE = 0.05;

    private static final int MOST_BESIDE = 4;
    private static final int YEAR_DIGITS = 4;

    /** The least share of the shorter claim's terms that two have in common when they speak of the same. */
    private static final double SHARED = 0.5;

    /** How many words of the question two claims have when one may call off what the other says. */
    private static final int NAMED = 2;

    /** Titles under which anything may be noted. */
    private static final Set<String> KINDS_OF_NOTES = Set.copyOf(
            Terms.of(
                    "daily weekly monthly sync meeting minutes notes standup journal diary log call update news newsletter board team agenda inbox misc review"));

    private static final Set<String> OF_PUTTING_RIGHT = Set.copyOf(
            Terms.of("correction sorry update actually now instead moved postponed rescheduled changed date"));

    /** Compares the first of {@code ranked} with the others that speak of the same. */
    static Revision of(Question question, List<Ranker.Ranked> found) {
        Fit fit = Fit.of(question);
        Candidate best = first(found, fit);
        List<String> dates = Stream.concat(
                        question.dates().stream().map(NamedDate::narrowestTerm),
                        question.terms().stream()
                                .filter(term -> term.length() == YEAR_DIGITS
                                        && best.time().startsWith(term)))
                .filter(date -> datedTerms(best).contains(date))
                .toList();
        // a later release changes nothing of the one that is asked about
        Optional<String> release = ReleaseNotes.version(best.heading()).filter(question.text()::contains);
        // a later note changes nothing of what was so on the day or in the year that is asked about, unless it calls
        // that off
        List<Ranker.Ranked> ranked = found.stream()
                .limit(LOOKED_AT)
                .filter(one -> release.isEmpty()
                        || ReleaseNotes.version(one.candidate().heading()).equals(release))
                .filter(one -> dates.isEmpty()
                        || datedTerms(one.candidate()).containsAll(dates)
                        || Change.callsOff(one.candidate().claim().text()))
                .toList();
        List<Candidate> same = ranked.stream()
                .map(Ranker.Ranked::candidate)
                .filter(one -> one != best && ofTheSame(question, fit, best, one))
                .toList();
        List<Candidate> answers = ranked.stream()
                .map(Ranker.Ranked::candidate)
                .filter(one -> one != best && fit.mayAnswer(one))
                .toList();
        List<Candidate> values = Stream.of(
                        same.stream(),
                        answers.stream().filter(one -> Dissent.between(best, one)),
                        ranked.stream().map(Ranker.Ranked::candidate).filter(one -> ends(one, best) || ends(best, one)))
                .flatMap(some -> some)
                .distinct()
                .filter(one -> eitherFollows(best, one) && !isOnAnotherThing(question, best, one))
                .toList();
        Candidate latest = best;
        for (Candidate one : values) if (replaces(one, latest)) latest = one;
        List<Candidate> all = Stream.concat(Stream.of(best), values.stream()).toList();
        List<Candidate> sides = sides(latest, all);
        Candidate now = sides.getFirst();
        List<Candidate> older = all.stream()
                .filter(one -> replaces(now, one))
                .sorted(Comparator.comparing(Candidate::time, Comparator.reverseOrder()))
                .toList();
        List<Dissent> otherwise = Stream.concat(
                        sides.stream().skip(1).map(one -> Dissent.of(now, one)),
                        Dissent.from(
                                now,
                                answers.stream()
                                        .filter(one -> !older.contains(one)
                                                && Dissent.between(now, one)
                                                && mayConcern(question, best, one))
                                        .toList())
                                .stream())
                .distinct()
                .limit(MOST_BESIDE)
                .toList();
        List<Candidate> also = Stream.concat(
                        ranked.stream()
                                .map(Ranker.Ranked::candidate)
                                .filter(one -> !values.contains(one)
                                        && (callsOff(question, one, best)
                                                || isTheAlternative(question, best, one)
                                                || tellsOfAChangeSince(question, one, best))),
                        same.stream().filter(one -> !values.contains(one)))
                .distinct()
                .filter(one -> !Dissent.between(now, one))
                .filter(one -> mayConcern(question, best, one))
                .limit(MOST_BESIDE)
                .toList();
        return new Revision(now, older, also, otherwise).withADocument(question, fit, answers);
    }

    /**
     * This, with the first document among {@code answers} that has the words of the question, where only agents would be heard. Nothing knows all wordings of one matter, so a word
     * that is worded like the question would else hide the document that says otherwise.
     */
    private Revision withADocument(Question question, Fit fit, List<Candidate> answers) {
        if (!Stream.of(values(), older.stream(), also.stream())
                .flatMap(some -> some)
                .allMatch(Candidate::told)) return this;
        Stream<Candidate> document = answers.stream()
                .filter(one -> !one.told() && one.standing() != Standing.QUARANTINED)
                .filter(one -> fit.kind(one) != Kinds.Finding.MISSING && !isOnOtherNumbers(question, one))
                .filter(one -> !opensWithAnotherName(question, latest, one))
                .filter(one -> {
                    long shared = question.terms().stream()
                            .filter(one.terms()::contains)
                            .count();
                    return shared >= Math.min(NAMED, question.terms().size())
                            && shared > SHARED * question.terms().size();
                })
                .limit(1);
        return new Revision(
                latest,
                older,
                Stream.concat(document, also.stream()).limit(MOST_BESIDE).toList(),
                otherwise);
    }

    /** Whether {@code other} is {@code answer} with another name in the place of the one that is asked about: "Siskin listens on port 9100" beside "Quill listens on port 7001". */
    private static boolean opensWithAnotherName(Question question, Candidate answer, Candidate other) {
        String[] own = answer.claim().text().split(" ", 3);
        String[] its = other.claim().text().split(" ", 3);
        return own.length == 3
                && its.length == 3
                && own[1].equals(its[1])
                && question.text().indexOf(" " + own[0]) > 0
                && !Fit.opensWithPronoun(its[0])
                // "Postgres" for "PostgreSQL"
                && !own[0].regionMatches(
                        true, 0, its[0], 0, Math.min(ALIAS_LETTERS, Math.min(own[0].length(), its[0].length())))
                && Terms.informative(own[0]).stream()
                        .anyMatch(term ->
                                !other.terms().contains(term) && !title(other).contains(term));
    }

    /**
     * {@code latest} and those of {@code values} that stand against it, where the later one is an agent's word that may not correct the other. First comes a
     * document, then what more agents say, then what was said first, as in a contest.
     */
    private static List<Candidate> sides(Candidate latest, List<Candidate> values) {
        return Stream.concat(
                        Stream.of(latest),
                        values.stream()
                                .filter(one -> !one.equals(latest) && eitherFollows(latest, one))
                                .filter(one -> values.stream().noneMatch(other -> replaces(other, one))))
                .filter(one -> one.equals(latest) || one.told() || latest.told())
                .sorted(Comparator.comparing(Candidate::told)
                        .thenComparing(one -> -agents(one))
                        .thenComparing(Candidate::time))
                .toList();
    }

    /** The first of {@code ranked}; but where only agents say that, or its date is still to come, a document that says otherwise goes before it, or else more agents. */
    private static Candidate first(List<Ranker.Ranked> ranked, Fit fit) {
        Candidate first = ranked.getFirst().candidate();
        if (!first.told() && !first.postdated()) return first;
        return ranked.stream()
                .limit(LOOKED_AT)
                .map(Ranker.Ranked::candidate)
                .filter(one -> (!one.told() || first.told() && agents(one) > agents(first))
                        && !one.postdated()
                        && fit.mayAnswer(one)
                        && Dissent.between(one, first))
                .min(Comparator.comparing(Candidate::told).thenComparing(one -> one.told() ? -agents(one) : 0))
                .orElse(first);
    }

    /**
     * Whether {@code newer} takes the place of {@code old}, of two claims that were found for {@code question}.
     *
     * @param best of all that were found: the question tells only of that what else speaks of the same
     */
    static boolean outdates(Question question, Fit fit, Candidate best, Candidate newer, Candidate old) {
        if (!replaces(newer, old)) return false;
        boolean ofTheSame = ends(newer, old)
                || Dissent.between(newer, old)
                || old == best && ofTheSame(question, fit, best, newer)
                || newer == best && ofTheSame(question, fit, best, old);
        return ofTheSame && !isOnAnotherThing(question, old, newer) && !isOnAnotherThing(question, newer, old);
    }

    private static int agents(Candidate claim) {
        return Dissent.voices(claim).agents().size();
    }

    /** This; or where it knows of no other value, what the glosses of {@code found} tell of a later one: most words for a change are known in English only. */
    Revision orByGlosses(Question question, List<Ranker.Ranked> found) {
        List<Ranker.Ranked> ranked = found.stream().limit(LOOKED_AT).toList();
        if (!older.isEmpty()
                || !otherwise.isEmpty()
                || ranked.stream().allMatch(one -> one.candidate().time().equals(latest.time()))
                || ranked.stream().allMatch(one -> one.candidate().language(question) == Language.ENGLISH)) return this;
        List<Candidate> glosses =
                ranked.stream().map(one -> one.candidate().glossed(question)).toList();
        UnaryOperator<Candidate> original =
                gloss -> ranked.get(glosses.indexOf(gloss)).candidate();
        Revision english = of(
                question.glossed(),
                IntStream.range(0, ranked.size())
                        .mapToObj(at -> new Ranker.Ranked(
                                glosses.get(at), ranked.get(at).score()))
                        .toList());
        return english.older.isEmpty()
                ? this
                : new Revision(
                        original.apply(english.latest),
                        english.older.stream().map(original).toList(),
                        List.of(),
                        List.of());
    }

    /** The same beside {@code best}, where that is the answer after all: what the others say is told beside it. */
    Revision beside(Candidate best) {
        if (best.equals(latest)) return this;
        List<Candidate> beside = Stream.concat(values(), also.stream())
                .filter(one -> !one.equals(best) && !Dissent.between(best, one))
                .distinct()
                .limit(MOST_BESIDE)
                .toList();
        return new Revision(best, List.of(), beside, Dissent.from(best, values().toList()));
    }

    /** The {@code nearest} claims as they are shown where no answer is sure: of several values not one alone. */
    List<Candidate> among(List<Candidate> nearest) {
        if (otherwise.isEmpty()) return nearest;
        return Stream.concat(values(), nearest.stream())
                .distinct()
                .limit(Ranker.SHOWN)
                .toList();
    }

    /** Whether the latest only gives another day, where something else is asked for that it leaves as it was: the place of a party that was put off. */
    boolean leavesWhatIsAsked(Question question) {
        if (older.isEmpty()) return false;
        Fit fit = Fit.of(question);
        String text = latest.claim().text();
        return fit.kind(latest) == Kinds.Finding.MISSING
                && fit.kind(older.getFirst()) == Kinds.Finding.THERE
                && Kinds.tellsThe("day", text)
                && Terms.informative(Change.withoutValues(text)).stream()
                        .allMatch(term -> OF_PUTTING_RIGHT.contains(term)
                                || older.getFirst().terms().contains(term));
    }

    /** Whether the latest tells of the end of the state that {@code claim} tells of. */
    boolean ends(Candidate claim) {
        return older.contains(claim) && ends(latest, claim);
    }

    private Stream<Candidate> values() {
        return Stream.concat(Stream.of(latest), otherwise.stream().map(Dissent::candidate));
    }

    /** The terms of a claim, of its headings, and of its time, which only the name of its file may tell. */
    private static Set<String> datedTerms(Candidate claim) {
        Set<String> terms = new HashSet<>(claim.terms());
        NamedDate.in(claim.time()).forEach(date -> terms.addAll(date.terms()));
        return terms;
    }

    private static boolean eitherFollows(Candidate one, Candidate other) {
        return follows(one, other) || follows(other, one);
    }

    private static boolean replaces(Candidate one, Candidate other) {
        return follows(one, other) && Dissent.mayCorrect(one, other);
    }

    /** Whether {@code one} would take the place of {@code other}: it was said later, or where no time tells which was, it says that something changed. */
    private static boolean follows(Candidate one, Candidate other) {
        if (one.postdated() || !Dissent.areForTheSame(one, other)) return false;
        String text = one.claim().text();
        if (one.told() && one.update(other).orElse(1.0) < NO_UPDATE && !Update.tellsOfAChange(text)) return false;
        if (NumberedThings.differ(text, other.claim().text())
                || one.told() && Update.leavesAlone(text, other.claim().text())) return false;
        String time = one.time();
        String otherTime = other.time();
        if (!Dissent.tellTheOrder(time, otherTime))
            return Change.outdates(text, other.claim().text())
                    || one.standing() != Standing.QUARANTINED
                            && Ending.endsWhenever(text, other.claim().text())
                            && !ends(other, one)
                    || Change.corrects(text)
                            && !Change.corrects(other.claim().text())
                            && OneValue.replaces(text, other.claim().text());
        return time.compareTo(otherTime) > 0
                && (OneValue.replaces(text, other.claim().text())
                        || Dissent.between(one, other)
                        || ends(one, other)
                        || Change.callsOff(text)
                                && !RECURS.matcher(other.claim().text()).find()
                                && Change.outdates(text, other.claim().text()));
    }

    private static boolean ends(Candidate later, Candidate earlier) {
        return later.standing() != Standing.QUARANTINED
                && Ending.ends(later.claim().text(), earlier.claim().text());
    }

    /** Whether {@code later} says that something was called off of which {@code best} and the question speak: "the purchase of the trailer was cancelled". */
    private static boolean callsOff(Question question, Candidate later, Candidate best) {
        String text = later.claim().text();
        if (!Change.callsOff(text)
                || Change.callsOff(best.claim().text())
                || later.standing() == Standing.QUARANTINED
                || later.time().compareTo(best.time()) <= 0) return false;
        Set<String> named = new HashSet<>(question.terms());
        named.retainAll(Terms.of(text));
        named.retainAll(Terms.of(best.claim().text()));
        return named.size() >= NAMED;
    }

    /** Whether an agent's {@code word} tells of a change of just what is asked about, and a document answers: "The ladder has moved to the shed". */
    private static boolean tellsOfAChangeSince(Question question, Candidate word, Candidate best) {
        return word.told()
                && !best.told()
                && word.standing() != Standing.QUARANTINED
                && Change.in(word.claim().text())
                        .map(change -> Terms.informative(change.thing()))
                        .filter(thing -> !thing.isEmpty()
                                && question.terms().containsAll(thing)
                                && best.terms().containsAll(thing))
                        .isPresent();
    }

    private static boolean isTheAlternative(Question question, Candidate best, Candidate other) {
        return other.standing() != Standing.QUARANTINED
                && Alternatives.are(question, best.claim().text(), other.claim().text());
    }

    private static boolean ofTheSame(Question question, Fit fit, Candidate best, Candidate other) {
        if (other.standing() == Standing.QUARANTINED
                || SignedNames.differ(best.claim().text(), other.claim().text())) return false;
        Set<String> one = new HashSet<>(Terms.searchable(best.claim().text()));
        Set<String> two = new HashSet<>(Terms.searchable(other.claim().text()));
        // minutes name the club in their title, and the new treasurer in a line
        Set<String> place = new HashSet<>(Terms.searchable(other.heading()));
        boolean instead = isTheAlternative(question, best, other)
                && Alternatives.areOfOneSubject(
                        best.claim().text(), other.claim().text());
        for (String term : question.terms())
            if (!instead && one.contains(term) && !two.contains(term) && !place.contains(term)) return false;
        if (isOnOtherNumbers(question, other)) return false;
        if (!fit.mayAnswer(other) || underAnotherTerm(question, best, other)) return false;
        if (STATE.matcher(other.claim().text()).find() && fit.kind(other) == Kinds.Finding.MISSING) return false;
        if (Change.outdates(best.claim().text(), other.claim().text())
                || Change.outdates(other.claim().text(), best.claim().text())) return true;
        if (fit.kind(other.claim().text()) == Kinds.Finding.MISSING && !correctsADay(other)) return false;
        if (OneValue.goesOnFrom(best.claim().text(), other.claim().text())
                || OneValue.goesOnFrom(other.claim().text(), best.claim().text())) return true;
        Set<String> both = new HashSet<>(one);
        both.retainAll(two);
        return both.size() < Math.min(one.size(), two.size())
                && (both.size() >= SHARED * Math.min(one.size(), two.size())
                        || alikeButForValues(best.claim().text(), other.claim().text()));
    }

    /** Who asks where something is wants to hear that too. */
    private static boolean correctsADay(Candidate claim) {
        String text = claim.claim().text();
        return Change.corrects(text) && Kinds.tellsThe("day", text);
    }

    /**
     * Whether the question names the note of {@code best}, and {@code other} stands in a note with another title: the hotel under "Trip to Oslo" does not take the place
     * of that under "Trip to Rome".
     */
    static boolean isOnAnotherThing(Question question, Candidate best, Candidate other) {
        if (best.told() || other.told()) return false;
        Set<String> named = title(best);
        Set<String> others = title(other);
        if (named.containsAll(others)) return false;
        named.retainAll(question.terms());
        named.removeAll(Terms.searchable(best.claim().text()));
        named.removeAll(others);
        return !other.terms().containsAll(named);
    }

    /** Whether it is on shelf 25 where shelf 17 is asked for: a 17 in the date or time among its headings does not help. */
    static boolean isOnOtherNumbers(Question question, Candidate claim) {
        return NumberedThings.areOthers(
                question.text(), claim.heading() + "\n" + claim.claim().text());
    }

    /** Whether {@code other} is worth showing beside {@code best}: a change may be noted anywhere. */
    private static boolean mayConcern(Question question, Candidate best, Candidate other) {
        return !isOnAnotherThing(question, best, other)
                || Change.in(other.claim().text()).isPresent();
    }

    /** The terms of the headings and of the names of file and folder, without dates and kinds of notes. */
    private static Set<String> title(Candidate claim) {
        return telling(String.join(" ", Subject.place(claim.sources().getFirst().uri(), claim.heading())));
    }

    /** The terms of {@code place} that tell what a note is on. */
    static Set<String> telling(String place) {
        Set<String> terms = new HashSet<>(Terms.informative(NamedDate.replaced(place, date -> " ")));
        terms.removeIf(term -> term.chars().noneMatch(Character::isLetter) || KINDS_OF_NOTES.contains(term));
        return terms;
    }

    /** Whether the question names the heading of {@code best}, and {@code other} stands elsewhere in that document: each option has a default of its own. */
    private static boolean underAnotherTerm(Question question, Candidate best, Candidate other) {
        if (!best.sources().getFirst().uri().equals(other.sources().getFirst().uri())) return false;
        String term = Headings.innermost(other.heading());
        if (!question.options().isEmpty()
                && Options.is(term)
                && Collections.disjoint(Options.in(term), question.options())) return true;
        Set<String> named = new HashSet<>(Terms.searchable(Headings.innermost(best.heading())));
        named.retainAll(question.terms());
        return !other.terms().containsAll(named);
    }

    /** "He comes on Monday 3 May between 8 and 10" and "… on Friday 7 May at 9" speak of the same, though most of their words differ. */
    private static boolean alikeButForValues(String text, String other) {
        Set<String> one = new HashSet<>(Terms.of(Change.withoutValues(text)));
        Set<String> two = new HashSet<>(Terms.of(Change.withoutValues(other)));
        Set<String> both = new HashSet<>(one);
        both.retainAll(two);
        return both.size() > SHARED * Math.min(one.size(), two.size());
    }
}
