package dev.darm.model;

/** The end of one answer of a model, as the {@link Router} learns from it. */
public enum Outcome {
    GOOD,
    /** The gate saw that it would not do, so another model could be asked. */
    REFUSED,
    /** It passed the gate, and a user or the known answer of a task told otherwise. */
    WRONG
}
