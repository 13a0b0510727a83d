package dev.darm.memory.encoding;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** JSON that is a list of records of any form, or has one at its top. Other JSON is written for programs: their settings, and what they lock and cache. */
final class JsonRecords {

    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(RecordPassages.DEEPEST)
                    .build())
            .build();

    private JsonRecords() {}

    /** Empty where it has no such list, or is no JSON. */
    static Optional<PassagesRead> read(String uri, List<String> lines) {
        List<Value> values = new ArrayList<>();
        try (JsonParser parser = JSON.createParser(String.join("\n", lines))) {
            while (parser.nextToken() != null) values.add(value(parser));
        } catch (JsonProcessingException e) {
            // who read it as facts has said where it breaks
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("text in memory can be read", e);
        }
        if (values.size() != 1)
            return isList(new Value.Items(1, values)) ? Optional.of(RecordPassages.of(uri, values)) : Optional.empty();
        boolean listed = isList(values.getFirst())
                || values.getFirst() instanceof Value.Fields top
                        && top.fields().stream().anyMatch(field -> isList(field.value()));
        return listed ? Optional.of(RecordPassages.ofDocuments(uri, values)) : Optional.empty();
    }

    private static boolean isList(Value value) {
        return value instanceof Value.Items list
                && list.items().size() > 1
                && list.items().stream()
                        .allMatch(item ->
                                item instanceof Value.Fields record && saysMore(record) && !isMeantAsFact(record));
    }

    /** Whether it has more than one value. */
    private static boolean saysMore(Value.Fields record) {
        return record.fields().size() > 1
                || record.fields().stream().anyMatch(field -> !(field.value() instanceof Value.Scalar));
    }

    /** One that lacks a part is reported, and not read another way. */
    private static boolean isMeantAsFact(Value.Fields record) {
        return record.fields().stream()
                        .filter(field -> field.key().matches("subject|relation|object"))
                        .count()
                > 1;
    }

    private static Value value(JsonParser parser) throws IOException {
        int line = parser.currentTokenLocation().getLineNr();
        if (parser.currentToken() == JsonToken.START_ARRAY) {
            List<Value> items = new ArrayList<>();
            while (parser.nextToken() != JsonToken.END_ARRAY) items.add(value(parser));
            return new Value.Items(line, items);
        }
        if (parser.currentToken() == JsonToken.START_OBJECT) {
            List<Value.Field> fields = new ArrayList<>();
            while (parser.nextToken() != JsonToken.END_OBJECT) {
                String key = parser.currentName();
                parser.nextToken();
                fields.add(new Value.Field(key, value(parser)));
            }
            return new Value.Fields(line, fields);
        }
        return new Value.Scalar(line, parser.currentToken() == JsonToken.VALUE_NULL ? "" : parser.getText());
    }
}
