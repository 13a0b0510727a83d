package dev.darm.memory.recall;

/** The candidates for an answer that the reranker is to read, of those that it has not. */
public enum Portion {
    /** The two most promising, which often settle the question. */
    BEST,
    /** As many as it takes. */
    ALL
}
