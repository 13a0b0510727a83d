package dev.darm.memory.encoding;

import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Days that an English note counts from its own: "arrives in three days", "two weeks ago". A rule, a guess and a part of a longer count name no day. */
final class CountedDays {

    /** Each stands at its value, but for the article. */
    private static final List<String> COUNTS =
            List.of("a", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten");

    private static final String COUNT = "(?<count>\\d{1,2}|" + String.join("|", COUNTS) + ") (?<unit>day|week)s?+";

    /** It ends its sentence: "in 14 days after signing" counts from elsewhere. */
    private static final Pattern AHEAD = Pattern.compile(
            "(?i)\\b(?:arrives?|comes?|coming|starts?|begins?|expires?|due|leaves?|ends?|returns?|back|place|(?:appointment|check|exam|inspection|meeting|party|trip|visit|wedding) is) in "
                    + COUNT + "(?=[.!](?: |$)|$| at \\d)");

    private static final Pattern BEHIND =
            Pattern.compile("(?i)(?:^|(?<=[.!?:] |^[-*] )|\\b(?<before>\\p{L}++) )" + COUNT + " ago\\b(?! ?\\()");

    /** Words before a count that make it a guess, or a part of another. */
    private static final Set<String> BLURRING = StopWords.words("""
            about around roughly approximately maybe perhaps some like over under than almost nearly least most or to of and half
            twenty thirty forty fifty sixty seventy eighty ninety hundred day days week weeks month months year years""");

    /** A line with code, a rule, or what somebody said on another day. */
    private static final Pattern NOT_FROM_TODAY =
            Pattern.compile("(?i)`|^ {4}|\\b(?:each|every|default|usually|normally|always|if|when|said|wrote|told)\\b");

    private CountedDays() {}

    /** {@code text} of a note of {@code day}, with the date behind each. */
    static String dated(String text, LocalDate day) {
        if (!text.contains("day") && !text.contains("week")) return text;
        return List.of(text.split("\n", -1)).stream()
                .map(line -> NOT_FROM_TODAY.matcher(line).find() ? line : datedLine(line, day))
                .collect(Collectors.joining("\n"));
    }

    private static String datedLine(String line, LocalDate day) {
        String ahead = AHEAD.matcher(line).replaceAll(found -> "$0 (" + day.plusDays(days(found)) + ")");
        return BEHIND.matcher(ahead).replaceAll(found -> {
            String before = found.group("before");
            return before != null && BLURRING.contains(before.toLowerCase(Locale.ROOT))
                    ? "$0"
                    : "$0 (" + day.minusDays(days(found)) + ")";
        });
    }

    private static int days(MatchResult found) {
        String count = found.group("count").toLowerCase(Locale.ROOT);
        int times = Character.isDigit(count.charAt(0)) ? Integer.parseInt(count) : Math.max(1, COUNTS.indexOf(count));
        return found.group("unit").equalsIgnoreCase("week") ? 7 * times : times;
    }
}
