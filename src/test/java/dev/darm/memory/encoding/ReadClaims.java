package dev.darm.memory.encoding;

import dev.darm.memory.claim.ExtractedClaim;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;

/** The claims that a node reads in a document. */
final class ReadClaims {

    private ReadClaims() {}

    static DocumentReader.Readable reading(String name, String text) {
        return (DocumentReader.Readable)
                DocumentReader.read(name, text.getBytes(StandardCharsets.UTF_8), Instant.EPOCH);
    }

    static List<ExtractedClaim> of(String name, String text) {
        return reading(name, text).parts().stream()
                .flatMap(part -> part.passages().stream())
                .flatMap(passage -> ClaimExtractor.extract(passage).stream())
                .toList();
    }

    static List<String> texts(String name, String text) {
        return of(name, text).stream().map(one -> one.claim().text()).toList();
    }

    /** Each as its line, its headings in brackets, and its text. */
    static List<String> placed(String name, String text) {
        return of(name, text).stream()
                .map(one -> "%d [%s] %s"
                        .formatted(
                                one.source().line(), one.heading(), one.claim().text()))
                .toList();
    }
}
