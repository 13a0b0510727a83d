package dev.darm.memory.knowledge;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.knowledge.Contradiction.Said;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Which of the claims it was given contradict each other. Only statements of one slot can, so a claim is compared with
 * those of its slot and no others; unlike the graph's verdict this follows no names and has no bound on how many it
 * compares, so that the answer depends on the claims alone and not on their order.
 */
public final class Rivals {

    private final Contradiction contradiction;

    /** The slots that have had one claim only, as most do. It is read again when another comes: a reading takes several times the room of its text. */
    private final Map<Statement.Slot, Claim> alone = new HashMap<>();

    private final Map<Statement.Slot, TreeMap<Hash, Said>> bySlot = new HashMap<>();

    public Rivals(Contradiction contradiction) {
        this.contradiction = contradiction;
    }

    /** Takes in a claim; the ids of those before it that contradict it, sorted. Given again, it changes nothing. */
    public List<Hash> add(Claim claim) {
        Said said = contradiction.read(claim);
        for (Statement.Slot slot : said.slots()) {
            if (!bySlot.containsKey(slot)
                    && alone.computeIfAbsent(slot, any -> claim).equals(claim)) continue;
            TreeMap<Hash, Said> all = of(slot);
            all.put(claim.id(), said);
            bySlot.put(slot, all);
            alone.remove(slot);
        }
        return against(said);
    }

    private TreeMap<Hash, Said> of(Statement.Slot slot) {
        TreeMap<Hash, Said> all = bySlot.getOrDefault(slot, new TreeMap<>());
        Claim only = alone.get(slot);
        if (only != null) all.put(only.id(), contradiction.read(only));
        return all;
    }

    /** The ids of the claims taken in that contradict {@code claim}, sorted; it may be one of them or not. */
    public List<Hash> against(Claim claim) {
        return against(contradiction.read(claim));
    }

    private List<Hash> against(Said said) {
        TreeSet<Hash> rivals = new TreeSet<>();
        for (Statement.Slot slot : said.slots())
            of(slot).forEach((id, other) -> {
                if (contradiction.between(said, other).isPresent()) rivals.add(id);
            });
        return List.copyOf(rivals);
    }

    /** Drops a claim, as if it had never been given. */
    public void remove(Claim claim) {
        for (Statement.Slot slot : contradiction.read(claim).slots()) {
            alone.computeIfPresent(slot, (unused, only) -> only.id().equals(claim.id()) ? null : only);
            bySlot.computeIfPresent(slot, (unused, claims) -> {
                claims.remove(claim.id());
                return claims.isEmpty() ? null : claims;
            });
        }
    }
}
