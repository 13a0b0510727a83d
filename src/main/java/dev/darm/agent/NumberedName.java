package dev.darm.agent;

import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Question;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A word of a question that is letters and a number, as "F13", "ext4", "rtl_433" and "fail2ban" are.
 *
 * @param terms those of it with a digit
 * @param itself finds it also as a part of a longer name, which has no such term: "fail2ban-client"
 * @param sibling finds its letters with another number
 */
record NumberedName(List<String> terms, Pattern itself, Pattern sibling) {

    private static final Pattern WORD = Pattern.compile("((\\p{L}+)_?(\\d+)\\p{L}*)\\p{Punct}*");

    /** Empty for any other word. */
    static Optional<NumberedName> of(String word) {
        Matcher name = WORD.matcher(word);
        if (!name.matches()) return Optional.empty();
        return Optional.of(new NumberedName(
                Question.numbers(word),
                Pattern.compile("(?i)(?<![\\p{L}\\d])" + name.group(1) + "(?![\\p{L}\\d]|[._]\\d)"),
                Pattern.compile("(?i)(?<![\\p{L}\\d])" + name.group(2) + "[ _-]?(?!" + name.group(3) + "(?!\\d))\\d")));
    }

    /** Whether {@code candidate} or the name of its file has it; {@code there} knows its terms. */
    boolean isIn(Candidate candidate, Predicate<String> there) {
        return terms.stream().allMatch(there)
                || itself.matcher(candidate.claim().text()).find()
                || candidate.sources().stream()
                        .map(SourceRef::uri)
                        .anyMatch(uri -> itself.matcher(uri.substring(uri.lastIndexOf('/') + 1))
                                .find());
    }

    boolean hasSiblingIn(String text) {
        return sibling.matcher(text).find();
    }
}
