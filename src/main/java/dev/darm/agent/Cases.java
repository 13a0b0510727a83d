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
            Map.of("weekdays", "weekdays", "weekends", "weekends"));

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
        if (named.isEmpty()) return false;
        List<String> words = ALONE.matcher(other.toLowerCase(Locale.ROOT))
                .results()
                .map(MatchResult::group)
                .toList();
        if (words.contains("only")) return false;
        for (Map<String, String> kind : KINDS) {
            Set<String> own = among(kind, named);
            if (own.isEmpty()) continue;
            Set<String> others = among(kind, words);
            if (!others.isEmpty() && Collections.disjoint(own, others)) return true;
        }
        return false;
    }

    private static Set<String> among(Map<String, String> kind, Collection<String> words) {
        Set<String> cases = new HashSet<>();
        kind.forEach((word, meant) -> {
            if (words.contains(word)) cases.add(meant);
        });
        return cases;
    }
}
