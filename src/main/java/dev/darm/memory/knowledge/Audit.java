package dev.darm.memory.knowledge;

import java.util.List;

/** The paths of long-term memory from which a claim follows, and those by which it cannot be true. With neither, memory does not say. */
public record Audit(List<Trail> supporting, List<Trail> contradicting) {

    public Audit {
        supporting = List.copyOf(supporting);
        contradicting = List.copyOf(contradicting);
    }
}
