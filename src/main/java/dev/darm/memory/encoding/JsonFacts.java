package dev.darm.memory.encoding;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.claim.Triple;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The passages of one JSON object: {@code {"text": …}}, or {@code {"subject": …, "relation": …, "object": …}}, either
 * with {@code "source"} and {@code "time"} (an ISO date or instant), or a part of a memory graph ({@link GraphMemory}).
 * Source and time become the passage's heading, so that answers show them; the document stays the file, because that is
 * what is fed again when it changes. Other fields are left alone.
 */
final class JsonFacts {

    private static final int MAX_SOURCE_CHARS = 300;
    private static final String EXPECTED = "expected a text, or a subject, a relation and an object";

    /** Why an object cannot be read, for people. */
    static final class Bad extends Exception {
        private static final long serialVersionUID = 1L;

        Bad(String reason) {
            super(reason);
        }
    }

    private JsonFacts() {}

    /** Whether {@code node} looks like one of the forms. */
    static boolean known(JsonNode node) {
        return node.isObject() && (node.has("text") || node.has("subject") || GraphMemory.is(node));
    }

    static List<Passage> passages(String uri, int line, JsonNode node) throws Bad {
        if (!node.isObject()) throw new Bad("expected a JSON object");
        if (GraphMemory.is(node)) return GraphMemory.passages(uri, line, node);
        String heading = heading(node);
        if (node.has("text")) {
            if (node.has("subject")) throw new Bad("expected either a text or a subject, found both");
            String text = said(node).resolve(string(node, "text"));
            return text(uri, line, heading, uri.startsWith(AgentSource.SCHEME) ? PlacedSentences.placed(text) : text);
        }
        return List.of(triple(
                uri,
                line,
                heading,
                new Triple(string(node, "subject"), string(node, "relation"), string(node, "object"))));
    }

    static List<Passage> text(String uri, int line, String heading, String text) {
        return Pieces.of(inOneLine(text), line).stream()
                .map(piece -> new Passage(uri, line, heading, piece.text(), Optional.empty()))
                .toList();
    }

    /** A line break inside a string is none of the file's: U+2028 keeps the lines apart and the count right. */
    static String inOneLine(String text) {
        return text.replace("\r\n", "\n").replace('\n', '\u2028');
    }

    static Passage triple(String uri, int line, String heading, Triple triple) throws Bad {
        String text = triple.subject() + " " + triple.relation() + " " + triple.object();
        if (text.length() > Claim.MAX_CHARS)
            throw new Bad("expected at most %d characters in the three parts, found %d"
                    .formatted(Claim.MAX_CHARS, text.length()));
        return new Passage(uri, line, heading, text, Optional.of(triple));
    }

    /** The day on which it was said, by which "tomorrow" in it is a date. */
    private static NoteDate said(JsonNode node) throws Bad {
        if (!node.has("time")) return new NoteDate(Optional.empty(), false);
        return new NoteDate(
                Optional.of(LocalDate.parse(time(string(node, "time")).substring(0, 10))), true);
    }

    private static String heading(JsonNode node) throws Bad {
        List<String> parts = new ArrayList<>();
        if (node.has("source")) {
            String source = string(node, "source");
            if (source.length() > MAX_SOURCE_CHARS)
                throw new Bad("expected a source of at most %d characters, found %d"
                        .formatted(MAX_SOURCE_CHARS, source.length()));
            parts.add(source);
        }
        if (node.has("time")) parts.add(time(string(node, "time")));
        return Headings.join(parts);
    }

    static String time(String text) throws Bad {
        try {
            String time = text.length() == 10
                    ? LocalDate.parse(text).toString()
                    : Instant.parse(text).toString();
            // a year of more or fewer digits has a sign before it
            if (Character.isDigit(time.charAt(0))) return time;
            throw new Bad("expected a time of the years 0 to 9999, found " + text);
        } catch (DateTimeException e) {
            throw new Bad("expected a time such as 2026-03-01 or 2026-03-01T12:00:00Z, found " + text);
        }
    }

    /** A field that is a string, or a number or boolean in its written form; not blank. */
    static String string(JsonNode node, String field) throws Bad {
        JsonNode value = node.get(field);
        if (value == null) throw new Bad(EXPECTED + "; no " + field);
        return words(value, field);
    }

    /** The value {@code name} as {@link #string} takes it. */
    static String words(JsonNode value, String name) throws Bad {
        if (!value.isValueNode() || value.isNull())
            throw new Bad("expected a string as " + name + ", found "
                    + value.getNodeType().name().toLowerCase(Locale.ROOT));
        String text = value.asText().strip();
        if (text.isEmpty()) throw new Bad(name + " is blank");
        return text;
    }
}
