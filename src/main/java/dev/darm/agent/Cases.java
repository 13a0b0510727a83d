package dev.darm.agent;

import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The cases for which English sentences hold: what is so in development, or on Linux, says nothing of production, or of Windows. */
final class Cases {

    /** For each kind of case, the words for one and what they name. */
    private static final List<Map<String, String>> KINDS = List.of(
            Map.of("development", "dev", "dev", "dev", "staging", "staging", "production", "prod", "prod", "prod"),
            Map.of("linux", "linux", "windows", "windows", "macos", "mac", "mac", "mac"),
            Map.of("summer", "summer", "winter", "winter", "spring", "spring", "autumn", "autumn"),
            Map.of("weekdays", "weekdays", "weekday", "weekdays", "weekends", "weekends", "weekend", "weekends"));

    private static final List<String> SEASONS = List.of("spring", "summer", "autumn", "winter");
    private static final Pattern STRETCH = Pattern.compile(
            "\\b(spring|summer|autumn|winter) (?:to|until|till|through) (?:\\p{L}+ )?(spring|summer|autumn|winter)\\b");
    private static final Pattern WEEKEND = Pattern.compile("\\b(?:satur|sun)days?\\b");

    private static final Map<String, String> OTHER_SIDE =
            Map.of("before", "after", "after", "before", "above", "below", "below", "above");
    private static final Pattern SIDE =
            Pattern.compile("\\b(before|after|above|below) (?:(?:the|an?|each|every|my|your) )?([\\p{L}\\d]{2,}+|\\d)");
    private static final Pattern TURNED = Pattern.compile("\\b(?:not|never|only|no|unless)\\b|n['\u2019]t\\b");

    private static final Pattern NAMED = Pattern.compile("(?i)\\b(?:in|on|for|during|under) (?:the )?(\\p{L}++)");

    /** A word by itself: none in an address, and not the name of people. */
    private static final Pattern ALONE = Pattern.compile(
            "(?<![\\p{L}./@_-])\\p{L}++(?![./@_-][\\p{L}\\p{N}]| (?:team|group|crew|lead|manager|boot)\\b)");

    private Cases() {}

    /** Whether {@code one} is for a case, and {@code other} names only others of that kind. "Only on Windows" speaks of Linux too. */
    static boolean differ(String one, String other) {
        Set<String> named = NAMED.matcher(one)
                .results()
                .map(found -> found.group(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
        return !named.isEmpty() && differ(named, other);
    }

    /** The same for the cases among the words that are {@code named}, in lower case. */
    static boolean differ(Collection<String> named, String other) {
        List<String> words = ALONE.matcher(other.toLowerCase(Locale.ROOT))
                .results()
                .map(MatchResult::group)
                .toList();
        if (words.contains("only")) return false;
        for (Map<String, String> kind : KINDS) {
            Set<String> own = among(kind, named);
            if (own.isEmpty()) continue;
            Set<String> others = among(kind, words);
            if (!others.isEmpty() && Collections.disjoint(own, others) && Collections.disjoint(own, implied(other)))
                return true;
        }
        return false;
    }

    /** The cases that {@code text} has without their words: summer in "from spring to autumn", weekends in "on Saturday". */
    private static Set<String> implied(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        Set<String> cases = new HashSet<>();
        if (WEEKEND.matcher(lower).find()) cases.add("weekends");
        STRETCH.matcher(lower).results().forEach(stretch -> {
            for (int at = SEASONS.indexOf(stretch.group(1));
                    at != SEASONS.indexOf(stretch.group(2));
                    at = (at + 1) % SEASONS.size()) cases.add(SEASONS.get(at));
        });
        return cases;
    }

    /** Whether {@code one} speaks of "before the update", and {@code other} of nothing but "after the update". */
    static boolean takeOtherSides(String one, String other) {
        String said = other.toLowerCase(Locale.ROOT);
        return SIDE.matcher(one.toLowerCase(Locale.ROOT))
                .results()
                .anyMatch(asked -> !said.contains(asked.group(1))
                        && !TURNED.matcher(said).find()
                        && SIDE.matcher(said)
                                .results()
                                .anyMatch(side -> side.group(1).equals(OTHER_SIDE.get(asked.group(1)))
                                        && side.group(2).equals(asked.group(2))));
    }

    private static Set<String> among(Map<String, String> kind, Collection<String> words) {
        Set<String> cases = new HashSet<>();
        kind.forEach((word, meant) -> {
            if (words.contains(word)) cases.add(meant);
        });
        return cases;
    }
}
