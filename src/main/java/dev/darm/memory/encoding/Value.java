package dev.darm.memory.encoding;

import java.util.List;
import java.util.Optional;

/** A value of JSON, YAML or a table, with the line of the source on which it begins, from 1. */
sealed interface Value {

    int line();

    /** A string, a number or a truth value as it is written; empty for none. */
    record Scalar(int line, String text) implements Value {}

    /** A list. */
    record Items(int line, List<Value> items) implements Value {}

    /** An object, or a row. */
    record Fields(int line, List<Field> fields) implements Value {

        /** The value of the first field with this key, in capitals or not. */
        Optional<Value> get(String key) {
            return fields.stream()
                    .filter(field -> field.key().equalsIgnoreCase(key))
                    .map(Field::value)
                    .findFirst();
        }

        /** The scalar at {@code path}, in which a point leads into an object: {@code content.body}. */
        Optional<String> text(String path) {
            int point = path.indexOf('.');
            return get(point < 0 ? path : path.substring(0, point)).flatMap(value -> switch (value) {
                case Scalar scalar when point < 0 -> Optional.of(scalar.text());
                case Fields inner when point >= 0 -> inner.text(path.substring(point + 1));
                default -> Optional.empty();
            });
        }
    }

    /** @param key empty for a column without a name */
    record Field(String key, Value value) {}
}
