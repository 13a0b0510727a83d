package dev.darm.memory.consolidation;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.Mention;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.longterm.ClaimBody;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Reads nominated claims again in passages that this head fetched itself. Pure, given the passages: the proposer's word
 * counts for nothing, the same passage gives the same claims on every head.
 */
final class Reading {

    private final Function<Passage, List<ExtractedClaim>> extract;
    private final Map<Hash, List<ExtractedClaim>> claimsByPassage = new TreeMap<>();
    /** By passage; earlier builds stated these without the items of an outline. */
    private final Map<Hash, String> headings = new TreeMap<>();

    private final Map<String, Document> current = new TreeMap<>();

    /** Those of {@link #current} that were read: once, however many of their claims are asked for. */
    private final Map<String, Contents> contents = new TreeMap<>();

    /** The number of the passage in which each passage's hash, and each claim's id, is first met. */
    private record Contents(Map<Hash, Integer> passages, Map<Hash, Integer> claims) {}

    Reading(Function<Passage, List<ExtractedClaim>> extract) {
        this.extract = extract;
    }

    /** Takes a fetched passage; one whose hash is not {@code wanted} is passed over, as if it had not come. */
    void take(Hash wanted, Optional<Passage> fetched) {
        fetched.filter(passage -> passage.hash().equals(wanted)).ifPresent(passage -> {
            claimsByPassage.put(wanted, extract.apply(passage));
            headings.put(wanted, passage.heading());
        });
    }

    void take(String uri, Optional<Document> fetched) {
        fetched.filter(document -> document.uri().equals(uri)).ifPresent(document -> {
            current.put(uri, document);
            contents.remove(uri);
        });
    }

    /** The result of looking for a claim in the passages. */
    sealed interface Result {
        /** All stated sources say it, in these very bytes; {@code read} has the least certain reading. */
        record Said(ExtractedClaim read) implements Result {}

        record Missing() implements Result {}

        record NotSaid(String why) implements Result {}
    }

    /**
     * Whether every stated source has the very claim at the stated place, under the stated heading. One heading that is stated for all need be that of only one.
     */
    Result said(ClaimBody body) {
        byte[] wanted = body.claim().bytes();
        int misplaced = 0;
        Optional<ExtractedClaim> least = Optional.empty();
        boolean missing = false;
        for (Mention mention : body.mentions()) {
            SourceRef source = mention.source();
            List<ExtractedClaim> claims = claimsByPassage.get(source.passage());
            if (claims == null) {
                missing = true;
                continue;
            }
            Optional<ExtractedClaim> found = claims.stream()
                    .filter(claim -> claim.source().equals(source))
                    .filter(claim -> Arrays.equals(claim.claim().bytes(), wanted))
                    .findFirst();
            if (found.isEmpty())
                return new Result.NotSaid("line " + source.line() + " of " + source.uri() + " does not say it");
            if (!mention.heading().isEmpty()
                    && !mention.heading().equals(found.get().heading())
                    && !mention.heading().equals(headings.get(source.passage()))) misplaced++;
            if (least.isEmpty() || least.get().uncertainty() < found.get().uncertainty()) least = found;
        }
        if (missing || least.isEmpty()) return new Result.Missing();
        boolean placed = misplaced == 0
                || body.hasOneHeading() && misplaced < body.sources().size();
        return placed ? new Result.Said(least.get()) : new Result.NotSaid("the heading is not that of a source");
    }

    /** Whether the current version of one of the stated documents makes the claim, as far as this head has heard of it. */
    boolean isSaidNow(ClaimBody body) {
        Hash claimId = body.claim().id();
        return body.sources().stream()
                .map(source -> current.get(source.uri()))
                .filter(Objects::nonNull)
                .anyMatch(document -> contents(document).claims.containsKey(claimId));
    }

    /** The finding on a claim that was {@code forgotten} then; empty where one of the stated documents was fed later, which is a new statement. */
    Optional<Finding> unlessFedAfter(Instant forgotten, ClaimBody body) {
        List<Document> documents = body.sources().stream()
                .map(source -> current.get(source.uri()))
                .filter(Objects::nonNull)
                .toList();
        if (documents.stream().anyMatch(document -> document.time().toEpochMilli() > forgotten.toEpochMilli()))
            return Optional.empty();
        return Optional.of(
                documents.size() < body.sources().size()
                        ? new Finding.Unavailable()
                        : new Finding.Ungrounded("it was forgotten after its document was fed"));
    }

    /**
     * Whether no current version of the stated documents makes the claim. A version that still has the stated passage is
     * no newer one: this head cannot tell yet.
     */
    Finding gone(ClaimBody body) {
        Hash claimId = body.claim().id();
        for (SourceRef source : body.sources()) {
            Document document = current.get(source.uri());
            if (document == null) return new Finding.Unavailable();
            Integer same = contents(document).passages.get(source.passage());
            Integer said = contents(document).claims.get(claimId);
            if (same != null && (said == null || same <= said)) return new Finding.Unavailable();
            if (said != null) return new Finding.StillSaid(source.uri());
        }
        return new Finding.Gone();
    }

    private Contents contents(Document document) {
        return contents.computeIfAbsent(document.uri(), uri -> {
            Contents read = new Contents(new TreeMap<>(), new TreeMap<>());
            for (int at = 0; at < document.passages().size(); at++) {
                Passage passage = document.passages().get(at);
                read.passages.putIfAbsent(passage.hash(), at);
                for (ExtractedClaim claim : extract.apply(passage))
                    read.claims.putIfAbsent(claim.claim().id(), at);
            }
            return read;
        });
    }
}
