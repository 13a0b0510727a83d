package dev.darm.memory.recall;

/** The part of memory that is looked at for the answer to a question. */
public enum Breadth {
    /** All that words and vectors find. */
    WIDE,
    /** Only the few best by words where a {@link NarrowSearch} will do, and else as {@link #WIDE}. Who gets a {@linkplain Found.Context#narrow narrow} find that does not settle the question asks again. */
    NARROW,
    /** As {@link #WIDE} after a narrow find: the cache has been asked, and the question counted. */
    WIDENED
}
