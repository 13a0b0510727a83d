package dev.darm.memory.encoding;

import java.util.List;

/** A value of JSON, YAML or a table, with the line of the source on which it begins, from 1. */
sealed interface Value {

    int line();

    /** A string, a number or a truth value as it is written; empty for none. */
    record Scalar(int line, String text) implements Value {}

    /** A list. */
    record Items(int line, List<Value> items) implements Value {}

    /** An object, or a row. */
    record Fields(int line, List<Field> fields) implements Value {}

    /** @param key empty for a column without a name */
    record Field(String key, Value value) {}
}
