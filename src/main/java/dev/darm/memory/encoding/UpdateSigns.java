package dev.darm.memory.encoding;

import static dev.darm.memory.encoding.Clause.USER;
import static dev.darm.memory.encoding.Clause.terms;

import dev.darm.memory.encoding.Clause.Word;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The signs that a later English sentence takes the place of an earlier one, each 0 to 1; {@link Update} weighs them. */
final class UpdateSigns {

    /** Verbs by which a thing gets another value. */
    private static final Set<String> CHANGING = StopWords.words("""
            moved switched changed replaced renamed reassigned upgraded downgraded updated migrated raised lowered increased decreased reduced dropped bumped scaled
            postponed rescheduled rebooked pushed shifted extended shortened corrected transferred relocated swapped escalated promoted handed took went rose fell
            grew cut doubled halved revised adjusted rotated slipped delayed brought traded reverted rolled became rehomed resized set put lifted ported succeeds repainted pointed reached redirected downsized""");

    /** Verbs by which a state ends. */
    private static final Set<String> ENDING = StopWords.words("""
            finished completed done merged closed resolved fixed repaired paid renewed cancelled canceled revoked removed deleted stopped quit left gave sold resumed
            unblocked shipped delivered arrived returned discharged recovered approved rejected signed passed ended expired lifted enabled disabled released
            deployed decommissioned retired filled hired found submitted sent booked bought cleared restored healed graduated accepted back settled""");

    private static final Set<String> ANEW = StopWords.words("now instead longer anymore again new actually henceforth");
    private static final Set<String> ADDING = StopWords.words("also too another second additionally added");

    private static final Set<String> PLANNED = StopWords.words("""
            considering considered thinking might may could would whether suggested proposed asked requested declined refused against plans planning hopes wants""");

    private static final Set<String> DENYING = StopWords.words("if unless never didn't wasn't won't hasn't");

    /** Words for a state that is meant to end. */
    private static final Set<String> PASSING = StopWords.words("""
            open pending waiting blocked overdue unpaid broken down failing flaky paused progress needs need wants plans owes still currently sick
            stuck draft outstanding missing disabled enabled due out hold leave looking""");

    /** Verbs of what a thing may have several of. */
    private static final Set<String> OF_MANY = StopWords.words("""
            supports accepts depends allergic speaks likes loves enjoys knows dislikes plays owns includes requires must never""");

    /** Behind these stands what is given up. */
    private static final Set<String> GIVING_UP = StopWords.words(
            "from of not replaced replaces left sold quit stopped finished renamed swapped dropped longer up");

    private static final Set<String> MOVING = StopWords.words("moved relocated migrated transferred");
    private static final Set<String> STAYING =
            StopWords.words("lives live based located hosted stored kept parked runs in");
    private static final Set<String> HIRING = StopWords.words("job joined joins promoted position role employer works");
    private static final Set<String> WORKING = StopWords.words("works work employed employer job");
    private static final Set<String> MONEY =
            StopWords.words("euros euro dollars dollar pounds eur usd gbp chf kr francs");
    private static final Set<String> SETTLING =
            StopWords.words("decided chose agreed booked scheduled planned assigned deployed enabled disabled started");

    private static final Set<String> PERFECT = StopWords.words("has have been");
    private static final Set<String> WAS = StopWords.words("was were had did");

    private static final Pattern PREFIX = Pattern.compile("^(?:re|un|dis|en|de)(?=\\p{L}{3})");

    private final Clause later;
    private final Clause earlier;
    private final Set<String> now;
    private final Set<String> before;

    /** The terms of what the earlier sentence speaks of, but for the user. */
    private final Set<String> subject;

    private final Map<String, Double> signs = new LinkedHashMap<>();

    private UpdateSigns(Clause later, Clause earlier) {
        this.later = later;
        this.earlier = earlier;
        this.now = later.terms();
        this.before = earlier.terms();
        this.subject = terms(earlier.subject(), word -> !word.term().equals(USER));
    }

    /** All of them by their names, always in the same order. */
    static Map<String, Double> of(String later, String earlier) {
        UpdateSigns pair = new UpdateSigns(Clause.of(later), Clause.of(earlier));
        pair.ofTheSubject();
        pair.ofTheMatter();
        pair.ofTheValues();
        pair.ofTheChange(Change.corrects(later));
        return pair.signs;
    }

    static boolean tellsOfAChange(String sentence) {
        Clause clause = Clause.of(sentence);
        return clause.has(CHANGING)
                || clause.has(ANEW)
                || clause.has(PERFECT) && clause.has(ENDING)
                || isAnEvent(clause)
                || Change.corrects(sentence);
    }

    /** Whether {@code sentence} tells of an event that left no value behind, which another could follow. */
    static boolean happenedOnce(String sentence) {
        Clause clause = Clause.of(sentence);
        return isAnEvent(clause) && !clause.has(CHANGING) && !clause.has(SETTLING);
    }

    private void put(String name, boolean there) {
        signs.put(name, there ? 1.0 : 0.0);
    }

    private void put(String name, double share) {
        signs.put(name, share);
    }

    private double sign(String name) {
        return signs.getOrDefault(name, 0.0);
    }

    /** The share of {@code wanted} that {@code there} has; 0 of none. */
    private static double share(Set<String> wanted, Set<String> there) {
        return wanted.stream().filter(there::contains).count() / Math.max(1.0, wanted.size());
    }

    private static double some(long count, int most) {
        return Math.min(count, most) / (double) most;
    }

    private static Set<String> without(Set<String> all, Set<String> others) {
        Set<String> rest = new HashSet<>(all);
        rest.removeAll(others);
        return rest;
    }

    private void ofTheSubject() {
        Set<String> names = terms(earlier.subject(), Word::isValue);
        Set<String> others = without(terms(later.subject(), _ -> true), before);
        others.remove(USER);
        boolean ofTheUser = subject.isEmpty()
                && (later.subject().isEmpty()
                        || terms(later.subject(), _ -> true).equals(Set.of(USER)));
        put("subject", share(subject, now));
        put("whole-subject", !subject.isEmpty() && now.containsAll(subject));
        put("long-subject", some(subject.stream().filter(now::contains).count(), 3));
        put("named", !Collections.disjoint(names, now));
        put("name-lacks", !now.containsAll(names));
        put("number-lacks", !now.containsAll(terms(earlier.subject(), Word::hasDigit)));
        put("both-of-the-user", ofTheUser);
        put("other-subject", some(others.size(), 2));
        put("own-subject", !later.subject().isEmpty() && others.isEmpty());
        put("other-name", !Collections.disjoint(others, terms(later.subject(), Word::isValue)));
        put(
                "other-relative",
                !Relatives.in(later.subject()).equals(Relatives.in(earlier.subject())) && sign("named") == 0);
        put("sibling", later.namesASiblingOf(earlier.subject(), before));
        put("no-name-again", !names.isEmpty() && Collections.disjoint(names, now));
        put("same", ofTheUser ? 1 : Math.max(sign("subject"), sign("name-lacks") == 0 ? sign("named") : 0));
    }

    private void ofTheMatter() {
        Set<String> matter = without(terms(earlier.predicate(), word -> !word.isValue() && !word.time()), Set.of(USER));
        Set<String> bare =
                now.stream().map(term -> PREFIX.matcher(term).replaceFirst("")).collect(Collectors.toSet());
        long shared = matter.stream().filter(now::contains).count();
        put("matter", share(matter, now));
        put("some-matter", shared > 0);
        put("much-matter", some(shared, 3));
        put(
                "turned-word",
                without(matter, now).stream()
                        .anyMatch(term -> bare.contains(PREFIX.matcher(term).replaceFirst(""))));
        put("all-said-again", share(without(before, Set.of(USER)), now));
        put("rare-word", !Collections.disjoint(terms(earlier.words(), word -> !CommonWords.has(word.text())), now));
        put("nothing-shared", Collections.disjoint(without(before, Set.of(USER)), now));
        put(
                "further-words",
                some(without(terms(later.words(), UpdateSigns::isPlain), before).size(), 4));
        put(
                "words-left",
                some(without(terms(earlier.words(), UpdateSigns::isPlain), now).size(), 3));
        put("one-of-many", earlier.has(OF_MANY));
        put("event", isAnEvent(earlier) && !earlier.has(CHANGING));
        put("passing", earlier.has(PASSING) || isGoingOn(earlier));
    }

    private static boolean isPlain(Word word) {
        return !word.isValue()
                && !word.time()
                && !word.term().equals(USER)
                && !CHANGING.contains(word.text())
                && !ENDING.contains(word.text())
                && !ANEW.contains(word.text());
    }

    private static boolean isAnEvent(Clause clause) {
        return clause.predicate().stream()
                .limit(1)
                .anyMatch(verb -> WAS.contains(verb.text()) || Clause.isPast(verb.text()));
    }

    /** "Is reading". */
    private static boolean isGoingOn(Clause clause) {
        List<Word> said = clause.predicate();
        return said.size() > 1
                && Clause.AUXILIARIES.contains(said.getFirst().text())
                && said.get(1).text().endsWith("ing");
    }

    private void ofTheValues() {
        Set<String> old = terms(earlier.predicate(), Word::isValue);
        Set<String> fresh = without(terms(later.words(), Word::isValue), before);
        Set<String> times = terms(earlier.predicate(), Word::time);
        Set<String> newTimes = terms(later.words(), Word::time);
        boolean lost = !now.containsAll(old);
        put("value-named", share(old, now));
        put("value-given-up", isGivenUp(terms(earlier.predicate(), _ -> true)));
        put("other-given-up", isGivenUp(fresh) && !isGivenUp(old));
        put("same-unit", !Collections.disjoint(aroundNumbers(earlier, now), aroundNumbers(later, before)));
        put("both-times", !times.isEmpty() && !newTimes.isEmpty() && !newTimes.equals(times));
        put("time-before", !times.isEmpty() && newTimes.isEmpty());
        put("time-now", times.isEmpty() && !newTimes.isEmpty());
        put("both-money", earlier.has(MONEY) && later.has(MONEY));
        put("both-numbers", hasNewNumber(earlier, now) && hasNewNumber(later, before));
        put("number-before", hasNewNumber(earlier, now) && !hasNewNumber(later, before));
        put("number-now", !hasNewNumber(earlier, now) && hasNewNumber(later, before));
        put(
                "both-names",
                !without(terms(earlier.predicate(), Word::name), now).isEmpty()
                        && !Collections.disjoint(fresh, terms(later.words(), Word::name)));
        put("both-places", later.has(MOVING) && earlier.has(STAYING) && lost && times.isEmpty());
        put("both-jobs", later.has(HIRING) && earlier.has(WORKING) && lost);
        put("same-end", endsAlike());
        put("no-new-value", fresh.isEmpty() && times.containsAll(newTimes));
        put("same-frame", isAlikeButForItsEnd());
        put("same-verb", !Collections.disjoint(verb(earlier), now));
        put(
                "both-addresses",
                earlier.words().getLast().text().contains("@")
                        && later.words().getLast().text().contains("@"));
    }

    /** The term of its first verb that has one. */
    private static Set<String> verb(Clause clause) {
        return terms(clause.predicate().stream().limit(2).toList(), word -> !word.isValue());
    }

    private boolean isGivenUp(Set<String> terms) {
        return !Collections.disjoint(givenUp(), terms);
    }

    /** The terms of the three words behind each "from" or "instead of". */
    private Set<String> givenUp() {
        List<Word> words = later.words();
        Set<String> terms = new HashSet<>();
        for (int at = 0; at < words.size(); at++) {
            boolean plainOf = words.get(at).text().equals("of")
                    && (at == 0 || !words.get(at - 1).text().equals("instead"));
            if (GIVING_UP.contains(words.get(at).text()) && !plainOf)
                terms.addAll(terms(words.subList(at + 1, Math.min(words.size(), at + 4)), _ -> true));
        }
        terms.remove(USER);
        return terms;
    }

    private static boolean isNewNumber(Word word, Set<String> known) {
        return word.hasDigit() && !word.time() && !known.contains(word.term());
    }

    private static boolean hasNewNumber(Clause clause, Set<String> known) {
        return clause.predicate().stream().anyMatch(word -> isNewNumber(word, known));
    }

    /** The terms next to its numbers that are not {@code known}: "GB", "Java", "port". */
    private static Set<String> aroundNumbers(Clause clause, Set<String> known) {
        List<Word> words = clause.predicate();
        return IntStream.range(0, words.size())
                .filter(at -> isNewNumber(words.get(at), known))
                .mapToObj(at -> words.subList(Math.max(0, at - 1), Math.min(words.size(), at + 2)))
                .flatMap(near -> terms(near, word -> !word.hasDigit()).stream())
                .collect(Collectors.toSet());
    }

    /** Whether the same is said in the end, as of two things that are alike. */
    private boolean endsAlike() {
        List<Word> said = earlier.predicate();
        List<Word> last = said.subList(Math.max(0, said.size() - 3), said.size());
        List<Word> words = later.words();
        return last.size() > 1
                && last.size() < words.size()
                && words.subList(words.size() - last.size(), words.size()).equals(last);
    }

    /** Whether both have the same words up to their verb and beyond. */
    private boolean isAlikeButForItsEnd() {
        int same = 0;
        while (same < Math.min(later.words().size(), earlier.words().size())
                && later.words()
                        .get(same)
                        .text()
                        .equals(earlier.words().get(same).text())) same++;
        return same > earlier.verb();
    }

    /** "… to Utrecht", "… to the 14th". */
    private boolean leadsToAValue() {
        List<Word> words = later.predicate();
        return IntStream.range(0, words.size())
                .filter(at -> words.get(at).text().equals("to"))
                .anyMatch(at -> words.stream().skip(at + 1L).limit(2).anyMatch(word -> word.isValue() || word.time()));
    }

    private void ofTheChange(boolean corrects) {
        boolean changes = later.has(CHANGING);
        boolean ends = later.has(ENDING);
        boolean anew = later.has(ANEW) || corrects;
        double told = changes || anew ? 1 : 0;
        double alike = Math.max(
                Math.max(sign("same-unit"), sign("both-times")),
                Math.max(sign("both-money"), Math.max(sign("both-places"), sign("both-jobs"))));
        put("changes", changes);
        put("ends", ends);
        put("anew", anew);
        put("adds", later.has(ADDING));
        put("planned", later.has(PLANNED) || later.has(DENYING));
        put("to-a-value", leadsToAValue());
        put("happened", isAnEvent(later));
        put("no-change-told", !changes && !ends && !anew && !isAnEvent(later));
        put(
                "event-with-a-like-value",
                sign("happened") * Math.max(alike, sign("both-numbers")) * (1 - sign("nothing-shared")));
        put("change-of-the-same", told * sign("same"));
        put("change-of-the-matter", told * sign("some-matter"));
        put("change-of-a-like-value", told * alike * Math.max(sign("same"), sign("some-matter")));
        put("change-of-a-name", told * sign("both-names") * sign("same"));
        put("end-of-a-state", (ends ? 1 : 0) * sign("passing") * sign("all-said-again"));
        put(
                "restated",
                sign("no-change-told") * sign("own-subject") * sign("same-frame") * (1 - sign("further-words")));
        put("another-without-a-change", sign("no-change-told") * Math.min(1, 2 * sign("other-subject")));
        put("same-and-passing", sign("same") * sign("passing"));
        put("same-and-matter", sign("same") * sign("matter"));
        put("same-and-like-value", sign("same") * alike);
        put("same-and-given-up", sign("same") * sign("value-given-up"));
        put("same-frame-and-value", sign("same-frame") * Math.max(alike, sign("both-numbers")));
    }
}
