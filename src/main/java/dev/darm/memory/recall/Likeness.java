package dev.darm.memory.recall;

import dev.darm.codec.Hash;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Tells how much a memory is like a question: the cosines of their vectors, 0 where either has none. */
record Likeness(
        List<String> terms,
        ToDoubleFunction<MemoryKey> shortTerm,
        ToDoubleFunction<MemoryKey> longTerm,
        ToDoubleFunction<Hash> meaning) {

    double ngrams(MemoryKey key) {
        return (key.tier() == Tier.STM ? shortTerm : longTerm).applyAsDouble(key);
    }
}
