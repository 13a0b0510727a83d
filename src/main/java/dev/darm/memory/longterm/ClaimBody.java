package dev.darm.memory.longterm;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.Mention;
import dev.darm.memory.claim.SourceRef;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The text behind a commitment: the claim, where it was read, and the headings above each place.
 *
 * @param sources 1 to {@link #MAX_SOURCES}, sorted, different; for a withdrawal those that no longer say the claim
 * @param headings one for each source, of at most {@link #MAX_HEADING_CHARS} characters; empty where none is stated. Where all are the same, that may be
 *     the heading of only one source: earlier builds stated no more
 */
public record ClaimBody(Claim claim, List<SourceRef> sources, List<String> headings) implements Canonical {

    public static final int MAX_SOURCES = 4;
    public static final int MAX_HEADING_CHARS = 4000;

    private static final int KIND = 0x32;
    private static final int ONE_HEADING = 1;
    private static final int HEADING_EACH = 2;

    public ClaimBody {
        sources = List.copyOf(sources);
        headings = List.copyOf(headings);
        if (sources.isEmpty() || sources.size() > MAX_SOURCES)
            throw new IllegalArgumentException("a body has 1 to " + MAX_SOURCES + " sources, not " + sources.size());
        for (int i = 1; i < sources.size(); i++)
            if (sources.get(i - 1).compareTo(sources.get(i)) >= 0)
                throw new IllegalArgumentException("the sources of a body are sorted and different");
        if (headings.size() != sources.size())
            throw new IllegalArgumentException("a body has a heading for each source");
        for (String heading : headings)
            if (heading.length() > MAX_HEADING_CHARS)
                throw new IllegalArgumentException("a heading has at most " + MAX_HEADING_CHARS + " characters");
    }

    /** With one heading for all sources. */
    public ClaimBody(Claim claim, List<SourceRef> sources, String heading) {
        this(claim, sources, Collections.nCopies(sources.size(), heading));
    }

    /** With the foremost documents of {@code mentions}, as many as fit with all their places. A heading that is too long is left out. */
    public static ClaimBody of(Claim claim, Collection<Mention> mentions) {
        Map<String, List<Mention>> byDocument = new LinkedHashMap<>();
        for (Mention one : Mention.foremostFirst(mentions))
            byDocument
                    .computeIfAbsent(one.source().uri(), none -> new ArrayList<>())
                    .add(one);
        List<Mention> fit = new ArrayList<>();
        for (List<Mention> places : byDocument.values())
            if (fit.isEmpty() || fit.size() + places.size() <= MAX_SOURCES) fit.addAll(places);
        List<Mention> stated = fit.stream()
                .limit(MAX_SOURCES)
                .map(one -> one.heading().length() <= MAX_HEADING_CHARS ? one : new Mention(one.source(), ""))
                .sorted(Comparator.comparing(Mention::source))
                .toList();
        return new ClaimBody(claim, Mention.sources(stated), Mention.headings(stated));
    }

    public List<Mention> mentions() {
        return Mention.all(sources, headings);
    }

    /** The headings of the foremost source. */
    public String heading() {
        return Mention.foremostFirst(mentions()).getFirst().heading();
    }

    public boolean hasOneHeading() {
        return Collections.frequency(headings, headings.getFirst()) == headings.size();
    }

    public static ClaimBody read(ByteReader from) {
        int version = from.expectUpTo("claim body", KIND, HEADING_EACH);
        return from.valid(() -> {
            Claim claim = Claim.read(from);
            List<SourceRef> sources = from.list(SourceRef::read);
            if (version == ONE_HEADING)
                return new ClaimBody(claim, sources, from.text().intern());
            ClaimBody body =
                    new ClaimBody(claim, sources, from.list(each -> each.text().intern()));
            // a commitment is the hash of bytes, so a body has one form only
            if (body.hasOneHeading()) throw new IllegalArgumentException("the same heading is written once");
            return body;
        });
    }

    @Override
    public void write(ByteWriter to) {
        boolean one = hasOneHeading();
        to.u8(KIND).u8(one ? ONE_HEADING : HEADING_EACH);
        claim.write(to);
        to.list(sources);
        if (one) to.text(headings.getFirst());
        else to.list(headings, ByteWriter::text);
    }
}
