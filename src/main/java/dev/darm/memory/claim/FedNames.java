package dev.darm.memory.claim;

import java.util.Collection;
import java.util.List;

/**
 * Documents that were fed, by the beginnings of their URIs, so that the parts and mails of a file are among them. The words of agents never are.
 *
 * @param beginnings at most {@link #MOST}; more throw {@link IllegalArgumentException}
 */
public record FedNames(List<String> beginnings) {

    public static final int MOST = 64;

    /** Of all beginnings together, so that they fit the address of a request. */
    private static final int CHARACTERS_MAX = 2_000;

    public FedNames {
        if (beginnings.size() > MOST)
            throw new IllegalArgumentException("at most " + MOST + " names, not " + beginnings.size());
        beginnings = List.copyOf(beginnings);
    }

    /** Covers all of {@code uris}. Where they are too many they are cut short, and then cover their neighbours too. */
    public static FedNames of(Collection<String> uris) {
        List<String> names = List.copyOf(uris);
        while (names.size() > MOST || names.stream().mapToInt(String::length).sum() > CHARACTERS_MAX) {
            int longest = names.stream().mapToInt(String::length).max().orElseThrow();
            names = names.stream()
                    .map(name ->
                            name.length() < longest ? name : name.substring(0, name.offsetByCodePoints(longest, -1)))
                    .distinct()
                    .toList();
        }
        return new FedNames(names);
    }

    public boolean covers(String uri) {
        return !uri.startsWith(AgentSource.SCHEME) && beginnings.stream().anyMatch(uri::startsWith);
    }
}
