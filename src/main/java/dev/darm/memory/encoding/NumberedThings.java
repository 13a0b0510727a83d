package dev.darm.memory.encoding;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Things of one kind that a number tells apart: "Server 1 runs Debian" and "Server 2 runs Debian" are both true, and the number is no value that has changed. English only. */
public final class NumberedThings {

    /** A word and the number behind it, which is no part of a date, a time or an amount with a point. */
    private static final Pattern NUMBERED =
            Pattern.compile("(?<![\\p{L}\\d])(\\p{L}{3,30}+) (?:no\\. ?|#)?(\\d{1,12}+)(?![\\p{L}%]|[.,:/-]\\d)");

    private static final Pattern NUMBER = Pattern.compile("#?(?:\\p{L}{1,12}-?)?\\d{1,12}\\p{L}?(?:['\u2019]s)?:?");
    private static final Pattern PAST = Pattern.compile("\\p{L}{2,}ed");

    /** "Seats 80", "currently 40". */
    private static final Pattern VERB_OR_ADVERB = Pattern.compile("\\p{L}+[^sui]s|\\p{L}{3,}[^bp]ly");

    /** Of these one follows the other. */
    private static final Set<String> VERSIONS = StopWords.words("version release revision edition");

    /** Behind a number that tells which one has a part now. */
    private static final Pattern HOLDS_A_PART =
            Pattern.compile("(?:is|are) (?:now )?(?:the|our|my|required|installed|used|recommended|current)\\b.*");

    /** Words by which the same is said of another thing in the place of the first. */
    private static final Set<String> REPLACING = StopWords.words("now instead not only");

    private static final Set<String> BEFORE_A_NOUN = StopWords.words("the a an our my of in on at for");

    private NumberedThings() {}

    /** Whether the subjects of two sentences are alike but for a number. */
    public static boolean differ(String text, String other) {
        if (!Assertion.digit(text) || !Assertion.digit(other)) return false;
        List<String> one = words(text);
        List<String> two = words(other);
        int same = 0;
        while (same < Math.min(one.size(), two.size()) && one.get(same).equals(two.get(same))) same++;
        return same > 0
                && isASubject(one.subList(0, same))
                && isNumbered(one, same)
                && isNumbered(two, same)
                && !takesThePlace(one, two, same)
                && !takesThePlace(two, one, same);
    }

    /** "Room 14 is now booked for the party" of "Room 12 is booked for the party"; their numbers stand at {@code at}. */
    private static boolean takesThePlace(List<String> later, List<String> earlier, int at) {
        return later.stream().anyMatch(REPLACING::contains)
                && later.containsAll(earlier.subList(at + 1, earlier.size()))
                && !(later.contains("not") && !later.contains(earlier.get(at)));
    }

    /** Whether {@code question} names a thing by its number, and {@code text} has things of that kind, but only with other numbers. */
    public static boolean areOthers(String question, String text) {
        if (!Assertion.digit(question)) return false;
        List<MatchResult> said =
                NUMBERED.matcher(text.toLowerCase(Locale.ROOT)).results().toList();
        return NUMBERED.matcher(NamedDate.replaced(question, date -> ",").toLowerCase(Locale.ROOT))
                .results()
                .filter(asked -> isANoun(asked.group(1)))
                .anyMatch(asked -> said.stream().anyMatch(one -> one.group(1).equals(asked.group(1)))
                        && said.stream().noneMatch(one -> one.group().equals(asked.group()))
                        && !has(text, Long.parseLong(asked.group(2))));
    }

    /** Whether {@code number} stands in {@code text}, and not as a day, a month or within a time. */
    private static boolean has(String text, long number) {
        return Pattern.compile("(?<!\\d[:-]?)0*" + number + "(?!\\d|[:-]\\d\\d)")
                .matcher(NamedDate.replaced(text, date -> date.year() > 0 ? " " + date.year() : " ")
                        .replace(",", ""))
                .find();
    }

    private static List<String> words(String text) {
        return Texts.words(Texts.withoutClosing(text, ".! ").replace(", ", " ").toLowerCase(Locale.ROOT));
    }

    /** Whether they end with a noun, and have no verb behind the place that may stand before them. */
    private static boolean isASubject(List<String> words) {
        String noun = words.getLast();
        if (!isANoun(noun) || VERSIONS.contains(noun)) return false;
        for (int at = words.size() - 1; at > 0 && !words.get(at - 1).endsWith(":"); at--)
            if (isAVerb(words.get(at)) && !BEFORE_A_NOUN.contains(words.get(at - 1))) return false;
        return true;
    }

    private static boolean isANoun(String word) {
        return word.chars().allMatch(Character::isLetter)
                && !StopWords.isFunction(word)
                && !VERB_OR_ADVERB.matcher(word).matches();
    }

    /** Whether a number stands at {@code at}, and something is said of it. */
    private static boolean isNumbered(List<String> words, int at) {
        if (at + 1 >= words.size() || !NUMBER.matcher(words.get(at)).matches()) return false;
        List<String> rest = words.subList(at + 1, words.size());
        return (words.get(at).endsWith(":") || rest.stream().anyMatch(NumberedThings::isAVerb))
                && !HOLDS_A_PART.matcher(String.join(" ", rest)).matches();
    }

    private static boolean isAVerb(String word) {
        return Assertion.verb(word) || PAST.matcher(word).matches();
    }
}
