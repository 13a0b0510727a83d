package dev.darm.codec;

/** Marks a transient message between authenticated members; it travels as Kryo bytes and is never stored. */
public interface WireMessage {

    /** The name of the node whose word this is; empty where the message names none. */
    default String speaker() {
        return "";
    }

    /** The messages that it counts as in a quota: 1, and more for a bundle. */
    default int count() {
        return 1;
    }
}
