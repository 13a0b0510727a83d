package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A row of a table in the words in which people ask for it. A first and a last name in two columns become one name: apart, "Nora Quill" would rather be found in the row
 * of whoever has her for a contact. A size gets its word: "L (large)".
 */
record PlainColumns(List<String> heads, List<String> cells) {

    private static final Pattern FIRST_NAME =
            Pattern.compile("(?iu)(?:first|given|fore)[ _-]?name|vorname|pr\u00E9nom|nombre|voornaam");
    private static final Pattern LAST_NAME = Pattern.compile(
            "(?iu)(?:last|family|sur)[ _-]?name|(?:nach|familien)?name|nom(?: de famille)?|apellidos?|achternaam");

    private static final Map<String, String> SIZES = Map.of("S", "small", "M", "medium", "L", "large");

    /** Whether rows below such {@code heads} may change. */
    static boolean changes(List<String> heads) {
        return heads.stream().anyMatch(head -> FIRST_NAME.matcher(head).matches() || isOfSizes(head));
    }

    /** All rows below the same {@code heads} get the same heads. */
    static PlainColumns of(List<String> heads, List<String> cells) {
        List<String> names = new ArrayList<>(heads);
        List<String> row = new ArrayList<>(cells);
        while (row.size() < names.size()) row.add("");
        for (int at = 0; at < names.size(); at++)
            if (isOfSizes(names.get(at)) && SIZES.containsKey(row.get(at)))
                row.set(at, "%s (%s)".formatted(row.get(at), SIZES.get(row.get(at))));
        int first = only(names, FIRST_NAME);
        int last = only(names, LAST_NAME);
        if (first >= 0 && last >= 0 && Math.abs(first - last) == 1) {
            int left = Math.min(first, last);
            row.set(left, (row.get(first) + " " + row.get(last)).strip());
            names.set(left, "Name");
            row.remove(left + 1);
            names.remove(left + 1);
        }
        return new PlainColumns(names, row);
    }

    private static boolean isOfSizes(String head) {
        return head.toLowerCase(Locale.ROOT).matches("(?:(?:t-?)?shirt[ _]?)?size");
    }

    /** The one column with such a head; -1 where there is none, or more. */
    private static int only(List<String> heads, Pattern kind) {
        List<String> found = heads.stream().filter(kind.asMatchPredicate()).toList();
        return found.size() == 1 ? heads.indexOf(found.getFirst()) : -1;
    }
}
