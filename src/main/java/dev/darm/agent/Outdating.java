package dev.darm.agent;

import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.encoding.Change;
import dev.darm.memory.encoding.Ending;
import dev.darm.memory.encoding.NumberedThings;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.Portion;
import dev.darm.memory.recall.Question;
import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Tells which of the finds that are shown another of them has outdated, by the rules of {@link Revision} and by {@link Updates}. It looks at nothing else of memory. */
public final class Outdating {

    /** So many of the best are held against each other, as for an answer: the work grows with the square. */
    private static final int COMPARED = 10;

    /** The most words in a row by which two values of one thing differ. Chosen. */
    private static final int LONGEST_VALUE = 4;

    private static final Pattern VALUE_AT_THE_END =
            Pattern.compile("(?: [\\p{Lu}\\d]\\S*+){1,%d}$".formatted(LONGEST_VALUE));

    private static final Pattern NO_WORD = Pattern.compile("[^\\p{L}\\p{N}]+");

    /**
     * A claim with what is read of it once, and not for each pair.
     *
     * @param asked the terms of the question that it has, and its words with a digit as they are written: Q300 is not 300
     */
    private record Read(Candidate claim, String time, List<String> words, Set<String> asked, boolean tellsOfAChange) {

        static Read of(Candidate claim, Question question) {
            String text = claim.claim().text();
            String time = claim.time();
            boolean changed = Change.in(text).isPresent() || Change.corrects(text) || Ending.mayEnd(text);
            // without a time only a change tells which is newer
            if (time.isEmpty()) return new Read(claim, time, List.of(), Set.of(), changed);
            List<String> words = wordsOf(text);
            Set<String> asked = new HashSet<>(question.terms());
            asked.retainAll(claim.terms());
            wordsOf(question.text()).stream()
                    .filter(word -> Question.hasDigit(word) && words.contains(word))
                    .forEach(asked::add);
            return new Read(claim, time, words, asked, changed);
        }

        /**
         * False for most pairs, and cheap: the rules take half a millisecond for each claim that they read. Other words for the same are looked for only of the
         * {@code best}, as in an answer.
         */
        boolean mayFollow(Read old, Read best) {
            if (claim == old.claim || claim.standing() == Standing.QUARANTINED) return false;
            if (!Dissent.tellTheOrder(time, old.time)) return tellsOfAChange;
            boolean withTheBest = claim == best.claim || old.claim == best.claim;
            return time.compareTo(old.time) > 0
                    && (tellsOfAChange || differsInOnePlace(old) || withTheBest && asked.equals(old.asked));
        }

        private boolean differsInOnePlace(Read other) {
            int alike = alike(words, other.words) + alike(words.reversed(), other.words.reversed());
            return alike > 0 && Math.max(words.size(), other.words.size()) - alike <= LONGEST_VALUE;
        }

        /** How many words the two begin with alike. */
        private static int alike(List<String> one, List<String> other) {
            int same = 0;
            while (same < Math.min(one.size(), other.size()) && one.get(same).equals(other.get(same))) same++;
            return same;
        }

        private static List<String> wordsOf(String text) {
            return List.of(NO_WORD.split(text.toLowerCase(Locale.ROOT)));
        }
    }

    private final Question question;
    private final List<Read> claims;
    private final Updates updates;

    /** Made for the first pair that needs it; most lists have none. */
    private @Nullable Fit fit;

    private Outdating(Question question, List<Read> claims) {
        this.question = question;
        this.claims = claims;
        this.updates = new Updates(question, claims.stream().map(Read::claim).toList());
    }

    /**
     * {@code finds} in their order, each with the newest of them that has taken its place.
     *
     * @param found for {@code text}, of which {@code finds} are the best
     * @param today what is dated later outdates nothing
     */
    public static List<Find> marked(List<Find> finds, String text, Found.Context found, LocalDate today) {
        if (finds.size() < 2) return finds;
        List<Candidate> best = finds.stream().limit(COMPARED).map(Find::claim).toList();
        Question question = found.question(text);
        Outdating among = new Outdating(
                question,
                TimeOfQuestion.withPostdated(found.with(best), today).candidates().stream()
                        .map(one -> Read.of(one, question))
                        .toList());
        return IntStream.range(0, finds.size())
                .mapToObj(at -> at < COMPARED ? finds.get(at).givingWayTo(among.successor(at)) : finds.get(at))
                .toList();
    }

    /** The later words that the reranker is to read beside one of the best that were {@code found} for {@code text}, before these are {@link #marked}. */
    public static Optional<Portion> toRead(String text, Found.Context found, int most) {
        if (found.unread() || !found.isReadable() || found.candidates().stream().noneMatch(Candidate::told))
            return Optional.empty();
        List<Candidate> best = Find.of(text, found, most).stream()
                .limit(COMPARED)
                .map(Find::claim)
                .toList();
        return new Updates(found.question(text), best).toRead(best.subList(0, Math.min(Ranker.SHOWN, best.size())));
    }

    /** The text to recall by, to see what has outdated {@code claim}: without a name or number at its end, for what lacks a word that is asked for is on another matter. */
    public static String withoutValue(String claim) {
        Matcher value = VALUE_AT_THE_END.matcher(claim);
        return value.find() && claim.lastIndexOf(' ', value.start() - 1) > 0
                ? claim.substring(0, value.start())
                : claim;
    }

    /** Whether {@code later} gives another value for what {@code earlier} says, or tells of a change and shares a word with it. It errs towards yes. */
    public static boolean mayReplace(String later, String earlier) {
        if (NumberedThings.differ(later, earlier)) return false;
        if (OneValue.replaces(later, earlier)) return true;
        List<String> before = Read.wordsOf(earlier);
        return (Change.in(later).isPresent() || Ending.mayEnd(later))
                && Read.wordsOf(later).stream()
                        .anyMatch(word -> word.length() > 2 && !word.equals("the") && before.contains(word));
    }

    /** Whether {@code later} takes the place of {@code earlier}, where all that is known is that it was said after it. */
    public static boolean replaces(String later, String earlier) {
        if (NumberedThings.differ(later, earlier)) return false;
        return Ending.ends(later, earlier)
                || Change.outdates(later, earlier)
                || differAtTheirEnd(later, earlier) && OneValue.replaces(later, earlier);
    }

    /** But for a unit behind it. "Shelf 1 holds 20 jars" and "Shelf 2 holds 30 jars" are on two things. */
    private static boolean differAtTheirEnd(String one, String other) {
        List<String> first = Read.wordsOf(Change.unlabelled(one));
        List<String> second = Read.wordsOf(Change.unlabelled(other));
        int same = Read.alike(first, second);
        return same > 1
                && same < Math.min(first.size(), second.size())
                && Collections.disjoint(first.subList(same, first.size() - 1), second.subList(same, second.size() - 1));
    }

    private Fit fit() {
        if (fit == null) fit = Fit.of(question);
        return fit;
    }

    private Optional<Candidate> successor(int place) {
        Read old = claims.get(place);
        Read best = claims.getFirst();
        return claims.stream()
                .filter(one -> one.mayFollow(old, best)
                        && Revision.outdates(question, fit(), best.claim, one.claim, old.claim)
                        && !areOnTwoOfAKind(one.claim, old.claim)
                        && (one.tellsOfAChange || !areOnTwoEntities(one.claim, old.claim)))
                .max(Comparator.comparing(Read::time))
                .map(Read::claim)
                .or(() -> updates.latest(old.claim));
    }

    /** An agent's word has the name of its entity as the first of its headings, and its time as the last. */
    static boolean areOnTwoEntities(Candidate one, Candidate other) {
        List<String> first = Headings.split(one.heading());
        List<String> second = Headings.split(other.heading());
        return one.told()
                && other.told()
                && first.size() > 1
                && second.size() > 1
                && !first.getFirst().equals(second.getFirst());
    }

    /** "Invoice Acme" and "Invoice Bolt": a question names one of them, but a text to recall by need not. */
    private static boolean areOnTwoOfAKind(Candidate one, Candidate other) {
        Set<String> title = Revision.telling(one.heading());
        Set<String> second = Revision.telling(other.heading());
        return !one.told()
                && !other.told()
                && !Collections.disjoint(title, second)
                && !title.containsAll(second)
                && !second.containsAll(title);
    }
}
