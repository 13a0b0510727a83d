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
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** JSON that is a list of records of any form, or one object. What a package manager or a compiler keeps for itself is left out. */
final class JsonRecords {

    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(RecordPassages.DEEPEST)
                    .build())
            .build();

    /** Keys of manifests, lock files, schemas and settings of programs, and whatever looks like a way to log in: {@link Secrets} does not know all of them. */
    private static final Pattern OF_PROGRAMS = Pattern.compile(
            "\"(?:\\$schema|\\w{0,8}[dD]ependencies|lockfileVersion|compilerOptions|require|scripts|manifest_version|mappings|openapi|swagger|mcpServers|kty|args|env|headers)\"\\s*:"
                    + "|(?i:(?:key|auths?|authorization|tokens?|secrets?|jwt|cookies?|session|mnemonic|seed)\"\\s*:|bearer |key=)");

    private static final Pattern NAMED_BY_PROGRAMS = Pattern.compile(
            "(?i)(?:^|/)(?:(?:package|composer|manifest)\\.json|[^/]*(?:\\block\\b|config|credential|secret|token)[^/]*)$");

    /** An object with one of these that could not be read as a fact is reported. */
    private static final Set<String> OF_FACTS = Set.of("text", "observations", "relationType", "entities");

    private static final Pattern STAMP = Pattern.compile("^\\[?\\d{4}-\\d\\d-\\d\\d[T ][\\d:.+Z-]{5,21}]?\\s(?=\\{\")");

    private JsonRecords() {}

    /** Empty where it is neither, or is no JSON. */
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
        if (isList(values.getFirst())) return Optional.of(RecordPassages.ofDocuments(uri, values));
        if (!(values.getFirst() instanceof Value.Fields top)) return Optional.empty();
        if (top.fields().stream().anyMatch(field -> isList(field.value())))
            return Optional.of(RecordPassages.ofDocuments(uri, values));
        return isForPeople(uri, top, lines) ? Optional.of(RecordPassages.ofThing(uri, top)) : Optional.empty();
    }

    /** The messages of a log in which each line is a time and an object; empty where it is none, or has other records, which would lose their time. */
    static Optional<PassagesRead> ofLoggedChat(String uri, List<String> lines) {
        if (!lines.stream()
                .allMatch(line -> line.isBlank() || STAMP.matcher(line).lookingAt())) return Optional.empty();
        return read(
                        uri,
                        lines.stream()
                                .map(line -> STAMP.matcher(line).replaceFirst(""))
                                .toList())
                .filter(read -> !read.passages().isEmpty()
                        && read.passages().stream().allMatch(passage -> ChatPassages.isMessage(passage.heading())));
    }

    private static boolean isForPeople(String uri, Value.Fields object, List<String> lines) {
        return uri.toLowerCase(Locale.ROOT).endsWith(".json")
                && !NAMED_BY_PROGRAMS.matcher(uri).find()
                && saysMore(object)
                && !isMeantAsFact(object)
                && object.fields().stream().noneMatch(field -> OF_FACTS.contains(field.key()))
                && lines.stream().noneMatch(line -> OF_PROGRAMS.matcher(line).find());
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
