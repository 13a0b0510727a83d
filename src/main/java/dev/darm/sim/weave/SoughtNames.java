package dev.darm.sim.weave;

import java.util.List;
import java.util.Set;

/** Names that are looked for among the texts of every class. Nearly all texts are told from them by their length and their first letter, without being read. */
final class SoughtNames {

    static final SoughtNames NONE = of();

    private final Set<String> names;

    /** By the lowest seven bits of a first letter: a bit for each length, modulo 64. */
    private final long[] lengths = new long[128];

    private SoughtNames(Set<String> names) {
        this.names = names;
        for (String name : names) lengths[name.charAt(0) & 0x7F] |= 1L << name.length();
    }

    /** @param names in ASCII, and none of them empty */
    static SoughtNames of(String... names) {
        return new SoughtNames(Set.copyOf(List.of(names)));
    }

    /** False for most texts that are none of them, and never for one that is. */
    boolean mayHave(byte first, int length) {
        return (lengths[first & 0x7F] & 1L << length) != 0;
    }

    boolean contains(String name) {
        return names.contains(name);
    }
}
