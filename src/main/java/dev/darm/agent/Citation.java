package dev.darm.agent;

import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.Mention;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.encoding.ClaimExtractor;
import dev.darm.memory.encoding.PageMarks;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The place of a claim in its document as that is today. Memory has the line on which the claim was first read, and an edit above it costs no vote.
 *
 * @param page from 1; empty where the document has none
 */
public record Citation(SourceRef source, OptionalInt page) {

    /** A claim ends with words of its passage, whatever was written before it. */
    private static final int TAIL_CHARS = 40;

    /** That of {@code claim}, which memory has from {@code known}; empty where {@code document} no longer says it. */
    public static Optional<Citation> of(String claim, Mention known, List<Passage> document) {
        SourceRef then = known.source();
        boolean stayed = document.stream()
                .filter(passage -> passage.firstLine() <= then.line() && then.line() < passage.endLine())
                .anyMatch(passage -> passage.hash().equals(then.passage()));
        return (stayed ? Optional.of(then) : moved(claim, known, document))
                .map(now -> new Citation(now, PageMarks.of(now.line(), document)));
    }

    /** Of several places the nearest one under the same headings. */
    private static Optional<SourceRef> moved(String claim, Mention known, List<Passage> document) {
        String word = Arrays.stream(claim.substring(Math.max(0, claim.length() - TAIL_CHARS))
                        .split("[^\\p{L}\\p{N}]+"))
                .reduce("", (one, other) -> other.isEmpty() ? one : other);
        return document.stream()
                .filter(passage -> passage.text().contains(word))
                .flatMap(passage -> ClaimExtractor.extract(passage).stream())
                .filter(found -> found.claim().text().equals(claim))
                .min(Comparator.comparing(
                                (ExtractedClaim found) -> !found.heading().equals(known.heading()))
                        .thenComparing(found ->
                                Math.abs(found.source().line() - known.source().line())))
                .map(ExtractedClaim::source);
    }
}
