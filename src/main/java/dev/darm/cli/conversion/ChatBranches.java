package dev.darm.cli.conversion;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * The branches of a conversation whose messages name their parents, as Claude's do. Where one side has spoken twice behind one message, it edited that turn or drew it
 * anew, and only one of the two goes on. Calls of tools branch too, and a summary begins a new root; so the way to the last message is not all that holds.
 */
final class ChatBranches {

    /** By the id of each message, in their order. */
    private final Map<String, String> parents = new LinkedHashMap<>();

    /** Of the messages with words, whether they are the user's. */
    private final Map<String, Boolean> speakers = new HashMap<>();

    /** Takes in the next message; one without an id is in no branch. */
    void add(String id, String parent) {
        if (!id.isEmpty()) parents.put(id, parent);
    }

    /** The message {@code id} has words. */
    void spoken(String id, boolean byTheUser) {
        speakers.put(id, byTheUser);
    }

    /**
     * The ids of the turns that were replaced, and of all behind them.
     *
     * @param leaf the message that is shown last; where it is not known, the later of two turns holds
     */
    Set<String> abandoned(String leaf) {
        // where all name one parent that is no message, that tells nothing
        if (parents.values().stream().noneMatch(parents::containsKey)) return Set.of();
        Set<String> shown = new HashSet<>();
        for (String id = leaf; parents.containsKey(id) && shown.add(id); ) id = parents.get(id);
        record Place(String parent, boolean byTheUser) {}
        Map<Place, String> holding = new HashMap<>();
        parents.forEach((id, parent) -> {
            if (!parent.isEmpty() && speakers.get(id) instanceof Boolean user)
                holding.merge(
                        new Place(parent, user), id, (earlier, later) -> shown.contains(earlier) ? earlier : later);
        });
        Set<String> abandoned = new HashSet<>();
        parents.forEach((id, parent) -> {
            boolean replaced = speakers.get(id) instanceof Boolean user
                    && !holding.getOrDefault(new Place(parent, user), id).equals(id);
            if (replaced || abandoned.contains(parent)) abandoned.add(id);
        });
        return abandoned;
    }
}
