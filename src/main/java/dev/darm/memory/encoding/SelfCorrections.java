package dev.darm.memory.encoding;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Sentences that take a value back: "The list is sent with Wren, not Lark", "The gate code 4471 was wrong", "Turns out the boiler was never serviced". They take back the
 * sentence that gave it, and nothing else that is said of Lark. By words alone, and in English.
 */
final class SelfCorrections {

    private static final String LABEL =
            "(?:[^?]{0,120}?\\b(?i:correction|update|sorry|actually|mixed (?:them|it|that) up|my mistake)[:,] )?+";

    private static final String VALUE = "(?:[^\\s?]++ ?){1,4}";

    private static final Pattern NEW_FIRST = Pattern.compile(
            LABEL + "(?<said>[^?]{1,200}?)(?:, not| and not|,? rather than|,? instead of) (?!only |just )(?<old>"
                    + VALUE + ")");

    private static final Pattern OLD_FIRST = Pattern.compile(
            LABEL + "(?<said>[^?]{1,200}?) not (?!only |just )(?<old>(?:[^\\s?]++ ){1,4}?)but (?<new>" + VALUE + ")");

    /** With the old value or the new one: "I got the code wrong" alone may be a slip of the hand. */
    private static final Pattern WRONG = Pattern.compile(LABEL
            + "(?=.*\\d)(?:I got (?<got>[^?]{1,60}?) wrong|(?<thing>[^?]{1,60}?) was (?:wrong|incorrect|a mistake|a typo))(?:[:,;] it(?:['\u2019]s| is) "
            + VALUE + ")?\\W*");

    /** A denial that says that it puts something right; one that does not is a contradiction. */
    private static final Pattern DENIED =
            Pattern.compile("(?:(?i:(?:it )?turns out(?: that)?) (?<never>[^?]{1,200} never [^?]{1,100})"
                    + "|(?<not>[^?,]{1,200}(?: not|n['\u2019]t) [^?,]{1,100}), that (?:was|is) [^?]++)");

    private static final Pattern GIVES_A_VALUE = Pattern.compile(".{1,60}? is (?:on |at )?[\\p{Sc}\\p{Lu}\\d].{0,40}");
    private static final Pattern UNSURE = Pattern.compile(
            "(?i)\\b(?:not|no|never|if|when|would|might|should|could|maybe|perhaps|wants?)\\b|n['\u2019]t\\b");

    /** Words by which somebody has a thing. */
    private static final List<String> HAVING = Terms.informative("owns belongs");

    private static final List<String> MARKS = List.of(
            " not ",
            "n't ",
            "n\u2019t ",
            " never ",
            "rather than",
            "instead of",
            "wrong",
            "incorrect",
            "mistake",
            "typo");

    /** @param terms of all that it says holds */
    private record Replacement(List<String> terms, List<String> old) {

        static Optional<Replacement> in(String sentence) {
            Matcher newFirst = NEW_FIRST.matcher(sentence);
            if (newFirst.matches()) return of(newFirst.group("said"), newFirst.group("old"));
            Matcher oldFirst = OLD_FIRST.matcher(sentence);
            return oldFirst.matches()
                    ? of(oldFirst.group("said") + " " + oldFirst.group("new"), oldFirst.group("old"))
                    : Optional.empty();
        }

        private static Optional<Replacement> of(String said, String old) {
            return Optional.of(new Replacement(termsOf(said), termsOf(old)))
                    .filter(one -> !UNSURE.matcher(said).find() && !one.terms.containsAll(one.old));
        }

        boolean replaces(List<String> earlier) {
            List<String> rest =
                    earlier.stream().filter(term -> !old.contains(term)).toList();
            if (rest.isEmpty() || !earlier.containsAll(old)) return false;
            boolean last = Collections.lastIndexOfSubList(earlier, old) == rest.size();
            return last && beginsAs(rest) || Collections.indexOfSubList(earlier, old) == 0 && endsAs(rest);
        }

        /** With all of it and then the value; or with half of it, where a value of one word is all that is new. */
        private boolean beginsAs(List<String> rest) {
            int same = 0;
            while (same < Math.min(rest.size(), terms.size()) && rest.get(same).equals(terms.get(same))) same++;
            int fresh = terms.size() - same;
            return same == rest.size() ? fresh > 0 && fresh <= old.size() + 1 : fresh == 1 && 2 * same >= rest.size();
        }

        /** "It is Colm who is allergic to nuts, not Edwin". */
        private boolean endsAs(List<String> rest) {
            int fresh = terms.size() - rest.size();
            return fresh > 0
                    && fresh <= old.size() + 1
                    && terms.subList(fresh, terms.size()).equals(rest);
        }
    }

    private SelfCorrections() {}

    /** Whether {@code sentence} takes back anything at all. */
    static boolean isOne(String sentence) {
        return MARKS.stream().anyMatch(sentence::contains)
                && Stream.of(NEW_FIRST, OLD_FIRST, WRONG, DENIED)
                        .anyMatch(way -> way.matcher(sentence).matches());
    }

    static boolean takesBack(String later, String earlier) {
        if (!isOne(later) || UNSURE.matcher(earlier).find()) return false;
        List<String> said = termsOf(earlier);
        return Replacement.in(later).filter(one -> one.replaces(said)).isPresent()
                || callsWrong(later, earlier, said)
                || denies(later, said);
    }

    private static boolean callsWrong(String later, String earlier, List<String> said) {
        Matcher wrong = WRONG.matcher(later);
        if (!wrong.matches() || !GIVES_A_VALUE.matcher(earlier).matches()) return false;
        List<String> thing = termsOf(wrong.group(wrong.group("got") == null ? "thing" : "got"));
        List<String> subject = termsOf(Change.subject(earlier));
        return !subject.isEmpty() && thing.containsAll(subject) && said.containsAll(thing);
    }

    private static boolean denies(String later, List<String> said) {
        Matcher denied = DENIED.matcher(later);
        if (!denied.matches()) return false;
        boolean never = denied.group("never") != null;
        List<String> terms =
                termsOf(UNSURE.matcher(denied.group(never ? "never" : "not")).replaceAll(" "));
        return terms.size() > 1
                && said.containsAll(terms)
                && terms.getFirst().equals(said.getFirst())
                && (never || terms.containsAll(said));
    }

    private static List<String> termsOf(String text) {
        return Terms.informative(text).stream()
                .filter(term -> !HAVING.contains(term))
                .toList();
    }
}
