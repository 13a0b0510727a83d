package dev.darm.gateway.port;

import dev.darm.agent.Citation;
import dev.darm.codec.Hash;
import dev.darm.gateway.port.GatewayPort.SourceView;
import dev.darm.gateway.port.ProvenancePort.SideView;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.Mention;
import dev.darm.memory.claim.SourceRef;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The {@linkplain Citation places of today} of the claims in one reply. Only documents that were edited, or have pages, are read for them. */
final class Citations {

    /** The places as memory has them. */
    static final Citations AS_LEARNED = new Citations(Map.of(), Map.of());

    /** A reply waits for all of them. */
    private static final int MOST_DOCUMENTS = 12;

    /** A claim with its places. */
    record Said(String claim, List<Mention> mentions) {}

    private record Place(String claim, SourceRef source) {}

    private final Map<Place, Citation> found;

    private final Map<String, CompletableFuture<Optional<Document>>> read;

    private Citations(Map<Place, Citation> found, Map<String, CompletableFuture<Optional<Document>>> read) {
        this.found = found;
        this.read = read;
    }

    /**
     * Those of {@code all}; a claim whose document does not come in time keeps the place that memory has.
     *
     * @param known the entries of long-term memory among them, by the ids of their claims
     */
    static CompletionStage<Citations> of(List<Said> all, Map<Hash, SideView> known, DocumentViews documents) {
        Map<String, CompletableFuture<Optional<Document>>> read = new LinkedHashMap<>();
        for (Said said : all)
            for (Mention mention : said.mentions()) {
                String uri = mention.source().uri();
                if (read.size() < MOST_DOCUMENTS && AgentSource.of(uri).isEmpty())
                    read.computeIfAbsent(
                            uri,
                            first -> (SourceRef.hasPages(uri)
                                            ? documents.current(uri)
                                            : documents.ifEdited(uri, learned(said, known)))
                                    .exceptionally(late -> Optional.empty())
                                    .toCompletableFuture());
            }
        return CompletableFuture.allOf(read.values().toArray(CompletableFuture[]::new))
                .thenApply(done -> within(all, read));
    }

    private static Optional<Instant> learned(Said said, Map<Hash, SideView> known) {
        // by its words: what a model wrote may be too long for a claim
        return known.values().stream()
                .filter(entry -> entry.text().equals(said.claim()))
                .map(entry -> Instant.parse(entry.learned()))
                .min(Comparator.naturalOrder());
    }

    private static Citations within(List<Said> all, Map<String, CompletableFuture<Optional<Document>>> read) {
        Map<Place, Citation> found = new HashMap<>();
        for (Said said : all)
            for (Mention mention : said.mentions())
                document(mention.source().uri(), read)
                        .flatMap(document -> Citation.of(said.claim(), mention, document.passages()))
                        .ifPresent(now -> found.put(new Place(said.claim(), mention.source()), now));
        return new Citations(found, read);
    }

    /** The document at {@code uri}, where it was read for these. */
    Optional<Document> document(String uri) {
        return document(uri, read);
    }

    private static Optional<Document> document(String uri, Map<String, CompletableFuture<Optional<Document>>> read) {
        return Optional.ofNullable(read.get(uri)).flatMap(CompletableFuture::join);
    }

    /** Where {@code claim} stands that memory has from {@code source}. */
    SourceRef today(String claim, SourceRef source) {
        Citation now = found.get(new Place(claim, source));
        return now == null ? source : now.source();
    }

    /** The claim with the capitals that all its documents give it today; else as memory has it. */
    String wording(Said said) {
        List<String> today = said.mentions().stream()
                .map(one -> found.get(new Place(said.claim(), one.source())))
                .map(now -> now == null ? said.claim() : now.wording())
                .distinct()
                .toList();
        return today.size() == 1 ? today.getFirst() : said.claim();
    }

    List<SourceView> sources(Said said) {
        return said.mentions().stream()
                .map(one -> Optional.ofNullable(found.get(new Place(said.claim(), one.source())))
                        .map(now -> MemoryViews.source(new Mention(now.source(), now.heading()), now.page()))
                        .orElseGet(() -> MemoryViews.source(one)))
                .toList();
    }
}
