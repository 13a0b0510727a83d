package dev.darm.agent;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.Mention;
import dev.darm.memory.claim.OwnWords;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.claim.SaidAt;
import dev.darm.memory.encoding.ClaimExtractor;
import dev.darm.memory.longterm.ClaimBody;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The claims of one document, each with the places at which it is said: a diary says a thing again on a later day, and an outline of two servers the same
 * of both. A claim has as many places as one vote can take, each under other headings.
 */
final class Sayings {

    private final Map<Hash, List<ExtractedClaim>> places = new LinkedHashMap<>();
    private final Map<Hash, ExtractedClaim> first = new LinkedHashMap<>();
    private final Set<Hash> passages = new HashSet<>();

    Sayings(Document document) {
        for (Passage passage : document.passages()) {
            passages.add(passage.hash());
            ClaimExtractor.extract(passage).forEach(this::take);
        }
    }

    /** Of too many places with dates the first stays, and the latest do. */
    private void take(ExtractedClaim claim) {
        Hash id = claim.claim().id();
        // the heads look for the very bytes at each place
        if (!first.computeIfAbsent(id, any -> claim).claim().equals(claim.claim())) return;
        List<ExtractedClaim> known = places.computeIfAbsent(id, any -> new ArrayList<>(1));
        if (known.stream()
                .anyMatch(one ->
                        one.heading().equals(claim.heading()) || one.source().equals(claim.source()))) return;
        known.add(claim);
        if (known.size() == 1) return;
        known.sort(Comparator.comparing(one -> SaidAt.timeIn(one.heading())));
        if (known.size() > ClaimBody.MAX_SOURCES)
            known.remove(SaidAt.timeIn(claim.heading()).isEmpty() ? known.indexOf(claim) : 1);
    }

    /** Each claim at its first place, by its id, in the order of the document. */
    Map<Hash, ExtractedClaim> first() {
        return first;
    }

    List<ExtractedClaim> places(Hash claimId) {
        return places.getOrDefault(claimId, List.of());
    }

    /** At how many places the document has the {@link OwnWords} of each of its claims, by the id of those. */
    Map<Hash, Integer> placesOfOwnWords() {
        Map<Hash, Integer> counts = new LinkedHashMap<>();
        places.values().forEach(all -> all.forEach(one -> counts.merge(OwnWords.id(one), 1, Integer::sum)));
        return counts;
    }

    boolean has(Hash passage) {
        return passages.contains(passage);
    }

    /**
     * Whether long-term memory has the places of {@code claim}. Lines may have moved, but no heading: under another one it may be another
     * fact.
     *
     * @param known where long-term memory has it from this document
     */
    boolean isKnown(Claim claim, List<Mention> known) {
        List<ExtractedClaim> here = places(claim.id());
        return !here.getFirst().claim().equals(claim)
                || Set.copyOf(Mention.headings(known)).equals(headings(claim.id()));
    }

    /** Those above the places of each claim, by its id. */
    SortedMap<Hash, Set<String>> headings() {
        SortedMap<Hash, Set<String>> all = new TreeMap<>();
        for (Hash id : first.keySet()) all.put(id, headings(id));
        return all;
    }

    private Set<String> headings(Hash claimId) {
        return places(claimId).stream().map(ExtractedClaim::heading).collect(Collectors.toSet());
    }

    /** Whether the document says {@code claim} once more, on a later date than any {@code known}: nothing less is new evidence in a contest. */
    boolean isSaidLater(Claim claim, List<Mention> known) {
        String latest = SaidAt.timeIn(places(claim.id()).getLast().heading());
        return places(claim.id()).size() > 1
                && !isKnown(claim, known)
                && known.stream().allMatch(one -> SaidAt.timeIn(one.heading()).compareTo(latest) < 0);
    }
}
