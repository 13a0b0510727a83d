package dev.darm.agent;

import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.Mention;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.encoding.ClaimExtractor;
import dev.darm.memory.encoding.PageMarks;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The place of a claim in its document as that is today. Memory has the line on which the claim was first read, and an edit above it costs no vote.
 *
 * @param page from 1; empty where the document has none
 * @param wording of the claim there, which may have other capitals: an edit from "10 Mb" to "10 MB" makes no other claim
 */
public record Citation(SourceRef source, String heading, OptionalInt page, String wording) {

    /** A claim ends with words of its passage, whatever was written before it. */
    private static final int TAIL_CHARS = 40;

    /** Most edits move a claim by fewer passages, so it is looked for there first. */
    private static final int NEAR = 8;

    private static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\p{L}\\p{N}]+");

    /** That of {@code claim}, which memory has from {@code known}; empty where {@code document} no longer says it. */
    public static Optional<Citation> of(String claim, Mention known, List<Passage> document) {
        SourceRef then = known.source();
        List<Passage> near = around(then.line(), document);
        Function<SourceRef, Citation> asKnown = same -> at(same, known.heading(), claim, document);
        Function<ExtractedClaim, Citation> asFound =
                found -> at(found.source(), found.heading(), found.claim().text(), document);
        return stayed(then, near)
                .map(asKnown)
                .or(() -> moved(claim, known, near)
                        .filter(found -> found.heading().equals(known.heading()))
                        .map(asFound))
                .or(() -> stayed(then, document).map(asKnown))
                .or(() -> moved(claim, known, document).map(asFound));
    }

    private static Citation at(SourceRef source, String heading, String wording, List<Passage> document) {
        return new Citation(source, heading, PageMarks.of(source.line(), document), wording);
    }

    private static List<Passage> around(int line, List<Passage> document) {
        int at = 0;
        while (at < document.size() && document.get(at).firstLine() < line) at += NEAR;
        return document.subList(Math.max(0, at - 2 * NEAR), Math.min(document.size(), at + NEAR));
    }

    private static Optional<SourceRef> stayed(SourceRef then, List<Passage> passages) {
        return passages.stream()
                .filter(passage -> passage.firstLine() <= then.line() && then.line() < passage.endLine())
                .filter(passage -> passage.hash().equals(then.passage()))
                .findAny()
                .map(any -> then);
    }

    /** Of several places the nearest one under the same headings, and rather one with the same capitals. */
    private static Optional<ExtractedClaim> moved(String claim, Mention known, List<Passage> document) {
        String word = BETWEEN_WORDS
                .splitAsStream(claim.substring(Math.max(0, claim.length() - TAIL_CHARS)))
                .reduce("", (one, other) -> other.isEmpty() ? one : other)
                .toLowerCase(Locale.ROOT);
        return document.stream()
                .filter(passage -> passage.text().toLowerCase(Locale.ROOT).contains(word))
                .flatMap(passage -> ClaimExtractor.extract(passage).stream())
                .filter(found -> found.claim().text().equalsIgnoreCase(claim))
                .min(Comparator.comparing(
                                (ExtractedClaim found) -> !found.heading().equals(known.heading()))
                        .thenComparing(found -> !found.claim().text().equals(claim))
                        .thenComparing(found ->
                                Math.abs(found.source().line() - known.source().line())));
    }
}
