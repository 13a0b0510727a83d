package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A head of a table in two rows that nothing marks as such: "Summer" over two columns, and "Adult" and "Child" below it. A name that spans columns is repeated in them, or leaves
 * them empty.
 */
final class SecondHead {

    private static final int MOST_WORDS = 5;

    private SecondHead() {}

    /** The names of the columns where the first two of {@code rows}, which are plain cells, are such a head and a third follows; else empty. */
    static Optional<List<String>> in(List<List<String>> rows) {
        if (rows.size() < 3) return Optional.empty();
        List<String> upper = rows.get(0);
        List<String> lower = rows.get(1);
        // with a word behind it, it might no longer keep its secrets out
        if (upper.size() != lower.size() || upper.stream().anyMatch(Secrets::isName)) return Optional.empty();
        List<String> names = new ArrayList<>();
        List<List<String>> spans = new ArrayList<>();
        boolean reachesDown = false;
        for (int from = 0, to; from < upper.size(); from = to) {
            String name = upper.get(from);
            to = endOfSpan(upper, from);
            List<String> parts = lower.subList(from, to);
            if (parts.size() > 1) {
                if (!areNames(parts)) return Optional.empty();
                spans.add(parts);
                parts.forEach(part -> names.add(name + " " + part));
            } else if (parts.getFirst().isEmpty() || parts.getFirst().equals(name)) {
                reachesDown |= from == 0
                        && !rows.get(2).isEmpty()
                        && !rows.get(2).getFirst().equals(parts.getFirst());
                names.add(name);
            } else if (name.isEmpty()) names.add(parts.getFirst());
            else return Optional.empty();
        }
        boolean repeats = Set.copyOf(spans).size() < spans.size();
        return !spans.isEmpty() && (reachesDown || repeats) ? Optional.of(names) : Optional.empty();
    }

    private static int endOfSpan(List<String> upper, int from) {
        String name = upper.get(from);
        int to = from + 1;
        while (!name.isEmpty()
                && to < upper.size()
                && (upper.get(to).isEmpty() || upper.get(to).equals(name))) to++;
        return to;
    }

    private static boolean areNames(List<String> parts) {
        return Set.copyOf(parts).size() == parts.size()
                && TableLines.namesColumns(parts)
                && parts.stream()
                        .allMatch(
                                part -> !part.isEmpty() && Assertion.words(part).size() <= MOST_WORDS);
    }
}
