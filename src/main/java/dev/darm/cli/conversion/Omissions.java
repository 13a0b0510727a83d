package dev.darm.cli.conversion;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The {@link Omission}s of one file: how many there are of each kind, and the first few. */
final class Omissions {

    private static final int MOST_NAMED = 3;

    private final Map<Omission.Kind, Integer> counts = new EnumMap<>(Omission.Kind.class);
    private final Map<Omission.Kind, List<String>> named = new EnumMap<>(Omission.Kind.class);

    void add(Omission omission) {
        counts.merge(omission.kind(), 1, Integer::sum);
        List<String> names = named.computeIfAbsent(omission.kind(), _ -> new ArrayList<>());
        if (names.size() < MOST_NAMED && !omission.which().isEmpty()) names.add(omission.which());
    }

    /** Such as "2 hidden sheets (Rates, Old)"; empty where all was read. */
    Optional<String> words() {
        return Optional.of(counts.entrySet().stream()
                        .map(kind -> words(kind.getKey(), kind.getValue()))
                        .collect(Collectors.joining("; ")))
                .filter(words -> !words.isEmpty());
    }

    private String words(Omission.Kind kind, int count) {
        List<String> names = named.getOrDefault(kind, List.of());
        if (names.isEmpty()) return kind.words(count);
        return "%s (%s%s)".formatted(kind.words(count), String.join(", ", names), count > names.size() ? ", …" : "");
    }
}
