package dev.darm.agent;

import dev.darm.memory.encoding.ValidTime;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.LastMeeting;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A question and its finds, without those that are true of another time than it asks about. "Ada was treasurer from 2019 to 2021" answers who was treasurer in 2020,
 * though it has not that number, and gives way to others where it is asked who is.
 *
 * @param question without its time, where all that is left to choose from is of that time
 */
record TimeOfQuestion(String question, Found.Context found) {

    private static final Pattern PRESENT = Pattern.compile(
            "(?i)(?<!\\p{L})(?:is|are|does|do|now|currently|ist|sind|jetzt|est|sont|es|son|ahora|\\p{L}+['\u2019]s)(?!\\p{L})");

    /** Words by which a question in the present tense asks for another time. */
    private static final Pattern ANOTHER_TIME =
            Pattern.compile("(?i)(?<!\\p{L})(?:was|were|did|will|former|previous|next|future)(?!\\p{L})");

    /** Words by which it asks for the time itself. */
    private static final Pattern TIME_ITSELF =
            Pattern.compile("(?i)(?<!\\p{L})(?:when|long|period|years?|wann|lange|quand|cu[a\u00E1]ndo)(?!\\p{L})");

    /** With these even those ask for the present: "When does the gym open now?" */
    private static final Pattern NOW = Pattern.compile(
            "(?i)(?<!\\p{L}|from |until |till |by |ab |bis )(?:now|nowadays|currently|these days|at the moment|jetzt|derzeit|zurzeit|maintenant|actuellement|ahora|actualmente)(?!\\p{L})");

    /** The best so many finds are looked at. */
    private static final int LOOKED_AT = 12;

    /** @param today the day that is asked for */
    static TimeOfQuestion of(String question, Found.Context all, LocalDate today) {
        Found.Context found = withPostdated(all, today);
        Map<Candidate, ValidTime> stated = new LinkedHashMap<>();
        found.candidates().stream()
                .limit(LOOKED_AT)
                .forEach(one -> ValidTime.of(one.claim().text()).ifPresent(time -> stated.put(one, time)));
        TimeOfQuestion asAsked = new TimeOfQuestion(question, found);
        if (stated.isEmpty())
            return ValidTime.askedIn(question).map(asAsked::byDatesOfNotes).orElse(asAsked);
        if (ValidTime.namesYear(question))
            return ValidTime.askedIn(question)
                    .map(then -> asAsked.at(then, stated))
                    .orElse(asAsked);
        return isOfThePresent(question) ? asAsked.on(today, stated) : asAsked;
    }

    private static boolean isOfThePresent(String question) {
        return PRESENT.matcher(question).find()
                && !ANOTHER_TIME.matcher(question).find()
                && (!TIME_ITSELF.matcher(question).find()
                        || NOW.matcher(question).find());
    }

    /**
     * Marks what is dated after tomorrow, which in another time zone may be today: a slip in a year must not outdate all that is true until then. Where all
     * dates lie ahead none is marked, for it is a plan, or this node's clock is behind.
     */
    static Found.Context withPostdated(Found.Context found, LocalDate today) {
        List<Candidate> seen = found.candidates().stream()
                .map(one -> one.seenOn(today.plusDays(1)))
                .toList();
        return seen.stream().anyMatch(Candidate::postdated)
                        && seen.stream().anyMatch(one -> !one.time().isEmpty())
                ? found.with(seen)
                : found;
    }

    /** With the finds from the {@link LastMeeting} alone, where the question is on that and there are any. */
    TimeOfQuestion ofTheLastMeeting(LocalDate today) {
        return LastMeeting.askedBy(question)
                .flatMap(last -> last.among(found.candidates(), today)
                        .map(its -> new TimeOfQuestion(last.question(), found.with(its))))
                .orElse(this);
    }

    private TimeOfQuestion at(ValidTime.Named then, Map<Candidate, ValidTime> stated) {
        List<String> terms = found.question(then.rest()).terms();
        List<Candidate> ofThen = stated.keySet().stream()
                .filter(one -> then.time()
                        .overlaps(Objects.requireNonNull(stated.get(one)).surely()))
                .toList();
        int best =
                ofThen.stream().mapToInt(one -> named(terms, one).size()).max().orElse(0);
        String year = String.valueOf(then.time().first().getYear());
        boolean saidOutright = found.candidates().stream()
                .anyMatch(one -> !stated.containsKey(one)
                        && one.terms().contains(year)
                        && named(terms, one).size() >= best);
        return best == 0 || best < terms.size() || saidOutright
                ? this
                : new TimeOfQuestion(then.rest(), found.with(ofThen));
    }

    /** Without the values that notes of a later time have put in the place of one from before: "What was the limit in June 2026?". */
    private TimeOfQuestion byDatesOfNotes(ValidTime.Named then) {
        List<String> terms = found.question(then.rest()).terms();
        String year = String.valueOf(then.time().first().getYear());
        List<Candidate> fitting = found.candidates().stream()
                .limit(LOOKED_AT)
                .filter(one -> !terms.isEmpty() && one.terms().containsAll(terms))
                .toList();
        // one that names the year tells of that time itself, whenever it was written
        if (fitting.stream().anyMatch(one -> one.claim().text().contains(year))) return this;
        String last = then.time().last().toString();
        Predicate<Candidate> later =
                one -> one.time().compareTo(last) > 0 && !one.time().startsWith(last);
        // and so may one that names a month, also in other words: "moved to Bremen in April"
        if (found.candidates().stream()
                .limit(LOOKED_AT)
                .filter(later)
                .anyMatch(one -> ValidTime.namesMonth(one.claim().text())
                        && !named(terms, one).isEmpty())) return this;
        List<Candidate> before = fitting.stream()
                .filter(one -> !one.time().isEmpty())
                .filter(later.negate())
                .toList();
        boolean changed = fitting.stream()
                .filter(later)
                .anyMatch(one -> before.stream()
                        .anyMatch(old -> Dissent.outdates(one, old)
                                || Outdating.replaces(
                                        one.claim().text(), old.claim().text())));
        return changed
                ? new TimeOfQuestion(
                        then.rest(),
                        found.with(found.candidates().stream()
                                .filter(later.negate())
                                .toList()))
                : this;
    }

    private TimeOfQuestion on(LocalDate today, Map<Candidate, ValidTime> stated) {
        List<String> terms = found.question(question).terms();
        Predicate<Candidate> over =
                one -> !stated.getOrDefault(one, ValidTime.of(today)).overlaps(ValidTime.of(today));
        Fit fit = Fit.of(found.question(question));
        // the price of a camp next summer does not take the place of where it is
        List<Set<String>> fitting = found.candidates().stream()
                .filter(over.negate())
                .filter(one -> fit.kind(one) != Kinds.Finding.MISSING)
                .map(one -> named(terms, one))
                .toList();
        List<Set<String>> current = found.candidates().stream()
                .filter(over.negate())
                .map(one -> named(terms, one))
                .toList();
        // what alone has the words of the question stays: it says itself when it was so
        return new TimeOfQuestion(
                question,
                found.with(found.candidates().stream()
                        .filter(one -> !over.test(one)
                                || (isToCome(stated.get(one), today) ? fitting : current)
                                        .stream().noneMatch(other -> other.containsAll(named(terms, one))))
                        .toList()));
    }

    private static boolean isToCome(@Nullable ValidTime time, LocalDate today) {
        return time != null && time.first().isAfter(today);
    }

    private static Set<String> named(List<String> terms, Candidate one) {
        Set<String> named = new HashSet<>(terms);
        named.retainAll(one.terms());
        return named;
    }
}
