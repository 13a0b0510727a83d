package dev.darm.memory.encoding;

import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.Passage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads bytes as a document: Markdown ({@code .md}, {@code .mdx}, {@code .markdown} and the like), AsciiDoc ({@code .adoc}, {@code .asciidoc}),
 * reStructuredText ({@code .rst}, or {@code .txt} with its directives), Org ({@code .org}), MediaWiki's text ({@code .wiki}, {@code .mediawiki}, {@code .mw}, {@code .wikitext}, or {@code .txt} with its marks), that of Jira, Confluence and Redmine ({@code .textile}, {@code .confluence}, {@code .jira}, or {@code .txt} with its headings), that of TWiki and Foswiki ({@code .twiki}, or {@code .txt} with its marks), LaTeX ({@code .tex}), records ({@code .csv}, {@code .tsv}, {@code .yaml}, {@code .yml}), JSON lines ({@code .jsonl}, {@code .ndjson}, or a
 * first line that is a fact in JSON), JSON ({@code .json}, or whatever is JSON from its first character to its last), an exported chat, and
 * anything else as plain text. Line numbers are those of the source, from 1.
 *
 * <p>A document of more than {@link #MAX_PART_BYTES} canonical bytes becomes several, cut between passages: the first has
 * the URI itself, the next {@code uri#part-2}, {@code uri#part-3} and so on. Whoever feeds a shorter version later has to
 * withdraw the parts that it no longer has.
 *
 * <p>Code is kept as it is written, so that it can be shown, and once more in the form from which claims are read ({@link Examples}).
 */
public final class DocumentReader {

    /** Documents stay below 200 KiB of canonical bytes, so that one fits a journal record and a message. */
    public static final int MAX_PART_BYTES = 184 << 10;

    /** The longest URI, in characters. */
    public static final int MAX_URI_CHARS = 1000;

    /** As long as a block takes one. Each claim is stored with its heading, and all of a passage in one write. */
    private static final int LONGEST_HEADING = 4_000;

    private static final int LINES_OF_A_MESSAGE = 20;
    private static final Pattern SPEAKER =
            Pattern.compile("\"(?:sender(?:_name)?|speaker|nick|user_type)\"\\s*:\\s*[\"{]");

    /** How far a document may go before it is refused rather than read, in bytes. */
    public record Limits(long maxDocumentBytes, int maxLineBytes) {
        /** 16 MiB a document, 1 MiB a line. */
        public static final Limits DEFAULT = new Limits(16L << 20, 1 << 20);
    }

    /** The result of reading a document. */
    public sealed interface Reading {}

    /**
     * Text, in one or more parts.
     *
     * @param parts at least one document; without a passage when the source says nothing
     * @param badLines the objects and rows that were left out, in order
     * @param objects how many objects there are in all; 0 for prose
     * @param unmerged the line, from 1, at which Git has left both sides of a merge; empty where it has not
     */
    public record Readable(List<Document> parts, List<BadLine> badLines, int objects, OptionalInt unmerged)
            implements Reading {
        public Readable {
            parts = List.copyOf(parts);
            badLines = List.copyOf(badLines);
        }

        /** Describes for people which objects were left out and why; empty when all was read. */
        public Optional<String> leftOut() {
            return badLines.isEmpty() ? Optional.empty() : Optional.of(DocumentReader.leftOut(badLines, objects));
        }
    }

    /** Not text, or beyond the limits. */
    public record Unreadable(String reason) implements Reading {}

    /** A line that could not be read, from 1, and why. */
    public record BadLine(int line, String reason) {}

    /** Room for {@code #part-} and a number in every passage. */
    private static final int PART_SUFFIX_BYTES = 16;

    private DocumentReader() {}

    /**
     * Reads {@code text} as one document.
     *
     * @throws IllegalArgumentException when it is no readable text or needs more than one part
     */
    public static Document read(String uri, String text, Instant time) {
        return switch (read(uri, text.getBytes(StandardCharsets.UTF_8), time)) {
            case Readable readable
            when readable.parts().size() == 1 -> readable.parts().getFirst();
            case Readable readable ->
                throw new IllegalArgumentException(
                        uri + " needs " + readable.parts().size() + " parts");
            case Unreadable unreadable -> throw new IllegalArgumentException(uri + ": " + unreadable.reason());
        };
    }

    /** Reads bytes within the default limits. */
    public static Reading read(String uri, byte[] bytes, Instant time) {
        try (InputStream in = new ByteArrayInputStream(bytes)) {
            return read(uri, in, time, Limits.DEFAULT);
        } catch (IOException e) {
            throw new UncheckedIOException("bytes in memory can be read", e);
        }
    }

    /** Reads a text without a time within the default limits, as {@code format} or as what it looks like. A bad name makes it unreadable. */
    public static Reading read(String uri, String text, Optional<Format> format) {
        try {
            InputStream in = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
            return read(uri, in, Instant.EPOCH, Limits.DEFAULT, format);
        } catch (IOException | IllegalArgumentException e) {
            return new Unreadable(String.valueOf(e.getMessage()));
        }
    }

    /** Reads a stream to its end, or as far as the first thing that makes it unreadable; the caller closes it. */
    public static Reading read(String uri, InputStream in, Instant time, Limits limits) throws IOException {
        return read(uri, in, time, limits, Optional.empty());
    }

    /** The same as {@code format}, or as what it looks like when that is empty. */
    public static Reading read(String uri, InputStream in, Instant time, Limits limits, Optional<Format> format)
            throws IOException {
        if (uri.isBlank() || uri.length() > MAX_URI_CHARS)
            throw new IllegalArgumentException("a URI has 1 to " + MAX_URI_CHARS + " characters, not " + uri.length());
        List<String> written;
        try {
            written = TextLines.read(in, limits);
        } catch (TextLines.Refused e) {
            return new Unreadable(String.valueOf(e.getMessage()));
        }
        Format found = format.orElseGet(() -> Format.of(uri, written));
        // objects may be signed as they are
        List<String> lines = found == Format.JSON_LINES || found == Format.JSON
                ? written
                : written.stream().map(HiddenCharacters::without).toList();
        Reading reading = read(uri, lines, time, found, format.isPresent());
        return reading instanceof Readable read
                ? new Readable(read.parts(), read.badLines(), read.objects(), MergeMarks.first(lines))
                : reading;
    }

    /** @param named whether the caller has named the format */
    private static Reading read(String uri, List<String> lines, Instant time, Format found, boolean named) {
        return switch (found) {
            case MARKDOWN, ASCIIDOC, ORG, WIKI, JIRA, TWIKI, LATEX -> {
                Optional<List<Passage>> chat =
                        found == Format.MARKDOWN ? MarkdownChat.read(uri, lines) : Optional.empty();
                if (chat.isPresent()) yield prose(uri, chat.get(), lines, time);
                List<String> markdown = Signatures.stated(found.asMarkdown(MergeMarks.without(lines)));
                NoteDate stated = new NoteDate(
                        found == Format.ASCIIDOC ? HeadFields.dayOfAsciiDoc(lines) : Optional.empty(), false);
                List<Passage> passages = Transcript.read(markdown, all -> MarkdownPassages.of(uri, all, stated));
                // what is typeset has no breaks but those that its commands make
                boolean typeset = found == Format.LATEX || found == Format.ASCIIDOC;
                yield prose(uri, typeset ? passages : NoteLines.apart(passages), markdown, time);
            }
            case RESTRUCTURED_TEXT ->
                prose(uri, PlainPassages.ofRestructuredText(uri, Signatures.stated(lines)), lines, time);
            case TEXT ->
                JsonRecords.ofLoggedChat(uri, lines)
                        .map(chat -> objects(uri, chat, time))
                        .orElseGet(() -> prose(uri, chatOrText(uri, lines), lines, time));
            case CSV -> recordsOrText(uri, CsvRecords.read(uri, lines), lines, time);
            case YAML -> recordsOrText(uri, YamlRecords.read(uri, lines), lines, time);
            case JSON_LINES ->
                objects(
                        uri,
                        named
                                ? JsonPassages.ofLines(uri, lines)
                                : factsOrRecords(uri, JsonPassages.ofLines(uri, lines), lines),
                        time);
            case JSON -> objects(uri, factsOrRecords(uri, JsonPassages.ofDocument(uri, lines), lines), time);
        };
    }

    private static List<Passage> chatOrText(String uri, List<String> lines) {
        if (ChatPassages.is(lines)) return ChatPassages.of(uri, lines);
        return CopiedChat.read(uri, lines)
                .or(() -> NickLines.read(lines).map(chat -> ChatPassages.of(uri, chat)))
                .orElseGet(() -> Transcript.read(Signatures.stated(lines), all -> PlainPassages.of(uri, all)));
    }

    private static Reading recordsOrText(String uri, Optional<PassagesRead> records, List<String> lines, Instant time) {
        return records.map(read -> objects(uri, read, time))
                .orElseGet(() -> prose(uri, PlainPassages.of(uri, lines), lines, time));
    }

    /** The records of a file that is named as JSON and has no fact, or whose texts are those of speakers. */
    private static PassagesRead factsOrRecords(String uri, PassagesRead facts, List<String> lines) {
        boolean named = uri.matches("(?i).*\\.(?:json|jsonl|ndjson)");
        if (!named) return facts;
        List<String> first = lines.subList(0, Math.min(lines.size(), LINES_OF_A_MESSAGE));
        if (facts.passages().isEmpty() || first.stream().anyMatch(SPEAKER.asPredicate()))
            return JsonRecords.read(uri, lines).orElse(facts);
        // a fact may say where it is from
        if (first.stream().noneMatch(line -> line.contains("\"from\""))) return facts;
        return JsonRecords.read(uri, lines)
                .filter(read -> read.passages().stream().anyMatch(passage -> ChatPassages.isMessage(passage.heading())))
                .orElse(facts);
    }

    private static Reading prose(String uri, List<Passage> read, List<String> lines, Instant time) {
        List<Passage> passages = Motions.withResults(read);
        Set<String> nicks = SpeakerLines.nicksIn(passages);
        List<Passage> mended =
                Examples.kept(passages.stream()
                                .map(SecretsInCode::withheld)
                                .map(OpenLines::joined)
                                .toList())
                        .stream()
                        .map(HiddenCharacters::without)
                        .map(MixedList::keepingSteps)
                        .map(LeadIns::keepingItems)
                        .map(LeadIns::keepingLeadIns)
                        .map(OuterItems::withTheirFragments)
                        .map(LeadIns::endingLabels)
                        .flatMap(List::stream)
                        .flatMap(passage -> LooseItems.withLeadIns(passage).stream())
                        .flatMap(passage -> TableRemarks.beside(passage).stream())
                        .map(OuterItems::withNamesThatHead)
                        .map(LooseItems::withDefinitions)
                        .flatMap(passage -> DividedList.whole(passage).stream())
                        .map(HeadedList::whole)
                        .flatMap(List::stream)
                        .map(InnerPoints::of)
                        .map(Afterthoughts::of)
                        .map(OptionDefaults::of)
                        .map(Motions::of)
                        .map(LoneConditions::of)
                        .map(Continuations::of)
                        .map(passage -> SpeakerLines.of(passage, nicks))
                        .map(OuterItems::withTheirNames)
                        .toList();
        List<Passage> whole = TermEntries.named(mended).stream()
                .map(DroppedSubjects::of)
                .map(PlacedLines::of)
                .map(Fragments::beside)
                .flatMap(List::stream)
                .toList();
        return new Readable(
                parts(
                        uri,
                        DocumentStatus.marked(
                                PageMarks.marked(
                                        uri, BoldTitles.dropped(BareSections.kept(whole, lines), lines), lines),
                                lines),
                        time),
                List.of(),
                0,
                OptionalInt.empty());
    }

    /** A file of objects of which nothing can be read is refused: as an empty document it would pass for read. */
    private static Reading objects(String uri, PassagesRead read, Instant time) {
        if (read.passages().isEmpty() && !read.badLines().isEmpty())
            return new Unreadable(leftOut(read.badLines(), read.objects()));
        return new Readable(parts(uri, read.passages(), time), read.badLines(), read.objects(), OptionalInt.empty());
    }

    private static String leftOut(List<BadLine> badLines, int objects) {
        BadLine first = badLines.getFirst();
        return badLines.size() == 1
                ? "line %d is left out: %s".formatted(first.line(), first.reason())
                : "%d of %d entries are left out, the first on line %d: %s"
                        .formatted(badLines.size(), objects, first.line(), first.reason());
    }

    private static List<Document> parts(String uri, List<Passage> passages, Instant time) {
        List<Document> parts = new ArrayList<>();
        List<Passage> part = new ArrayList<>();
        int overhead = new Document(uri, time, List.of()).bytes().length + PART_SUFFIX_BYTES;
        int size = overhead;
        for (Passage read : passages) {
            Passage passage = read.heading().length() > LONGEST_HEADING ? withShortHeading(read) : read;
            int more = passage.bytes().length + PART_SUFFIX_BYTES;
            if (size + more > MAX_PART_BYTES) {
                parts.add(part(uri, parts.size() + 1, part, time));
                Optional<Passage> page =
                        part.reversed().stream().filter(PageMarks::isMark).findFirst();
                part.clear();
                page.ifPresent(part::add);
                size = overhead
                        + page.map(mark -> mark.bytes().length + PART_SUFFIX_BYTES)
                                .orElse(0);
            }
            part.add(passage);
            size += more;
        }
        if (!part.isEmpty() || parts.isEmpty()) parts.add(part(uri, parts.size() + 1, part, time));
        return parts;
    }

    private static Passage withShortHeading(Passage passage) {
        String heading = passage.heading();
        int end = LONGEST_HEADING - (Character.isHighSurrogate(heading.charAt(LONGEST_HEADING - 2)) ? 2 : 1);
        return new Passage(
                passage.uri(),
                passage.firstLine(),
                heading.substring(0, end) + "\u2026",
                passage.text(),
                passage.triple());
    }

    private static Document part(String uri, int number, List<Passage> passages, Instant time) {
        if (number == 1) return new Document(uri, time, passages);
        String name = Document.part(uri, number);
        List<Passage> named = passages.stream()
                .map(it -> new Passage(name, it.firstLine(), it.heading(), it.text(), it.triple()))
                .toList();
        return new Document(name, time, named);
    }

    /** How a text is read. */
    public enum Format {
        MARKDOWN,
        ASCIIDOC,
        RESTRUCTURED_TEXT,
        ORG,
        WIKI,
        JIRA,
        TWIKI,
        LATEX,
        CSV,
        YAML,
        JSON_LINES,
        JSON,
        TEXT;

        /** Line for line; as they are where this format is not read by way of Markdown. */
        List<String> asMarkdown(List<String> lines) {
            return switch (this) {
                case ASCIIDOC -> AsciiDoc.asMarkdown(lines);
                case ORG -> OrgMode.asMarkdown(lines);
                case WIKI -> WikiText.asMarkdown(lines);
                case JIRA -> JiraText.asMarkdown(lines);
                case TWIKI -> JiraText.asMarkdown(TWikiText.asJira(lines));
                case LATEX -> Latex.asMarkdown(lines);
                case MARKDOWN, RESTRUCTURED_TEXT, CSV, YAML, JSON_LINES, JSON, TEXT -> lines;
            };
        }

        static Format of(String uri, List<String> lines) {
            String name = uri.toLowerCase(Locale.ROOT);
            if (name.matches(".*\\.(?:md|mdx|markdown|mkd|qmd|rmd)")) return MARKDOWN;
            if (name.matches(".*\\.(?:adoc|asciidoc)")) return ASCIIDOC;
            if (name.endsWith(".rst")) return RESTRUCTURED_TEXT;
            if (name.endsWith(".org") && OrgMode.is(lines)) return ORG;
            if (name.endsWith(".twiki") || name.endsWith(".txt") && TWikiText.is(lines)) return TWIKI;
            if (name.matches(".*\\.(?:textile|confluence|jira)")
                    || name.matches(".*\\.(?:txt|wiki)") && JiraText.is(lines) && !ChatPassages.is(lines)) return JIRA;
            if (name.matches(".*\\.(?:wiki|mediawiki|mw|wikitext)")) return WIKI;
            if (name.endsWith(".tex")) return LATEX;
            if (name.endsWith(".csv") || name.endsWith(".tsv")) return CSV;
            if (name.endsWith(".yaml") || name.endsWith(".yml")) return YAML;
            if (name.endsWith(".txt") && RestructuredText.is(lines)) return RESTRUCTURED_TEXT;
            if (name.endsWith(".txt") && WikiText.is(lines) && !ChatPassages.is(lines)) return WIKI;
            if (name.endsWith(".txt") && AsciiDoc.is(lines)) return ASCIIDOC;
            if (name.endsWith(".jsonl") || name.endsWith(".ndjson")) return JSON_LINES;
            for (String line : lines) {
                if (line.isBlank()) continue;
                if (JsonPassages.isFact(line)) return JSON_LINES;
                return name.endsWith(".json") || JsonPassages.isDocument(lines) ? JSON : TEXT;
            }
            return TEXT;
        }
    }
}
