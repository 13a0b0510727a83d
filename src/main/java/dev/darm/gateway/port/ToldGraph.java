package dev.darm.gateway.port;

import dev.darm.agent.Dissent;
import dev.darm.codec.Hash;
import dev.darm.gateway.port.ProvenancePort.EntityView;
import dev.darm.gateway.port.ProvenancePort.GraphView;
import dev.darm.gateway.port.ProvenancePort.ObservationView;
import dev.darm.gateway.port.ProvenancePort.RelationView;
import dev.darm.gateway.port.ProvenancePort.Word;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.claim.SaidAt;
import dev.darm.memory.claim.ThingName;
import dev.darm.memory.claim.Voices;
import dev.darm.memory.claim.WordSignature;
import dev.darm.memory.encoding.ClaimExtractor;
import dev.darm.memory.encoding.PlacedSentences;
import dev.darm.memory.recall.Candidate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The things that agents told of by name, put together from their words as the library keeps them. So it has what was told a moment ago,
 * before any head has voted. The source of a word is marked with the things that it is about, and only those words are read that matter.
 */
final class ToldGraph {

    /** Headings of a relation: two things and how they stand to each other. */
    static final int RELATION = 3;

    /**
     * The standing of a claim in memory.
     *
     * @param against the other side of its contest
     * @param disbelieved see {@link ObservationView}
     */
    record Standing(String support, List<String> against, boolean disbelieved) {

        private Standing against(List<String> others) {
            return others.isEmpty() || !against.isEmpty()
                    ? this
                    : new Standing(Support.contested(support), others, disbelieved);
        }
    }

    /** A passage that an agent told. */
    record Told(Passage passage, Instant time, List<String> headings, List<ExtractedClaim> claims) {

        /** Of all its claims together; one that this node has not read yet is the word of its teller. */
        Standing standing(Map<String, Standing> known) {
            List<Standing> all = claims.stream()
                    .map(one -> known.getOrDefault(
                            one.claim().id().hex(),
                            new Standing(Support.ofShortTerm(List.of(one.source()), false), List.of(), false)))
                    .toList();
            return new Standing(
                    all.stream().map(Standing::support).distinct().collect(Collectors.joining("; ")),
                    all.stream().flatMap(one -> one.against.stream()).distinct().toList(),
                    all.stream().anyMatch(Standing::disbelieved));
        }
    }

    /** So many of the newest statements on one thing are held against each other. Chosen. */
    private static final int MOST_COMPARED = 64;

    /** The newest first. */
    private final List<Told> told = new ArrayList<>();

    private int outOfReach;

    /** The names of what {@code word} is about, for the end of its source. */
    static List<String> things(Word word) {
        List<String> things = new ArrayList<>();
        word.about().ifPresent(things::add);
        if (word.relation().isPresent()) things.add(word.text());
        return things;
    }

    ToldGraph take(Optional<Document> word) {
        if (word.isEmpty()) outOfReach++;
        word.ifPresent(document -> document.passages().reversed().stream()
                .filter(WordSignature::holds)
                .forEach(passage -> take(passage, document.time())));
        return this;
    }

    /** The thing that a word is about and its kind, or the three parts of a relation; none when it names no thing. */
    static List<String> headings(Passage passage) {
        return beforeTime(passage.heading()).orElseGet(() -> Headings.split(passage.heading()));
    }

    /** The parts of {@code heading} without the last; empty where that is no time, as it is in a word. */
    static Optional<List<String>> beforeTime(String heading) {
        return Optional.of(Headings.split(heading))
                .filter(all -> !all.isEmpty() && SaidAt.of(all.getLast()).isPresent())
                .map(all -> all.subList(0, all.size() - 1));
    }

    private void take(Passage passage, Instant time) {
        List<String> headings = headings(passage);
        if (!headings.isEmpty()) told.add(new Told(passage, time, headings, ClaimExtractor.extract(passage)));
    }

    /** Those with a claim that is not {@code known}: memory has not read it yet, or has forgotten it. */
    List<Told> beside(Map<String, Standing> known) {
        return told.stream()
                .filter(one -> one.claims.stream()
                        .anyMatch(claim -> !known.containsKey(claim.claim().id().hex())))
                .toList();
    }

    ToldGraph without(List<Told> gone) {
        told.removeAll(Set.copyOf(gone));
        return this;
    }

    /** The ids of all that was told. */
    List<Hash> claims() {
        return told.stream()
                .flatMap(one -> one.claims.stream())
                .map(one -> one.claim().id())
                .distinct()
                .toList();
    }

    /** The claims that are not among {@code ids}, each as all its words have it. */
    Collection<List<ExtractedClaim>> claimsBeside(Set<Hash> ids) {
        return told.stream()
                .flatMap(one -> one.claims.stream())
                .filter(one -> !ids.contains(one.claim().id()))
                .collect(Collectors.groupingBy(one -> one.claim().id(), TreeMap::new, Collectors.toList()))
                .values();
    }

    /** The words as they were told, without the name that was put before them. */
    private static String said(Passage passage, String name) {
        String text = passage.text().replace('\u2028', '\n');
        return passage.triple()
                .map(parts -> parts.subject() + " ")
                .filter(text::startsWith)
                .map(subject -> text.substring(subject.length()))
                .orElseGet(() -> withoutName(text, name));
    }

    /** {@code text} without the name of the thing that it is about, where that was put before it. */
    static String withoutName(String text, String name) {
        return PlacedSentences.asTold(ThingName.written(name), text);
    }

    /** The last that one of {@code observations} gives; null when none does. */
    private static @Nullable String kind(List<ObservationView> observations) {
        for (ObservationView one : observations.reversed()) if (one.kind() != null) return one.kind();
        return null;
    }

    /**
     * {@code known}, with the words on one thing as contested against which other agents say as much: the heads open no contest on most.
     *
     * @param held those claims that count, with all their sources
     */
    Map<String, Standing> withDisputes(Map<String, Standing> known, Map<Hash, Candidate> held) {
        Map<String, Standing> all = new HashMap<>(known);
        Map<String, List<Candidate>> byThing = new HashMap<>();
        for (Told one : told)
            for (ExtractedClaim claim : one.claims)
                Optional.ofNullable(held.get(claim.claim().id()))
                        .filter(any -> !one.standing(known).disbelieved())
                        .ifPresent(byThing.computeIfAbsent(one.headings.getFirst(), none -> new ArrayList<>())::add);
        for (List<Candidate> said : byThing.values()) {
            List<Candidate> newest =
                    said.stream().distinct().limit(MOST_COMPARED).toList();
            if (newest.stream().map(one -> Voices.of(one.sources())).distinct().count() < 2) continue;
            for (Candidate one : newest) {
                List<String> against = newest.stream()
                        .filter(other -> Dissent.contests(other, one))
                        .map(other -> other.claim().text())
                        .toList();
                all.computeIfPresent(one.claim().id().hex(), (id, standing) -> standing.against(against));
            }
        }
        return all;
    }

    /** @param known by the ids of {@link #claims} in hexadecimal */
    GraphView view(Map<String, Standing> known, boolean complete) {
        Map<String, List<ObservationView>> observations = new TreeMap<>();

        List<RelationView> relations = new ArrayList<>();
        for (Told one : told.reversed()) {
            Standing standing = one.standing(known);
            String name = one.headings.getFirst();
            String uri = one.passage.uri();
            if (one.headings.size() == RELATION) {
                relations.add(new RelationView(
                        name,
                        one.headings.get(1),
                        one.headings.get(2),
                        uri,
                        standing.support,
                        standing.against,
                        standing.disbelieved));
                continue;
            }
            String kind = one.headings.size() > 1 ? one.headings.get(1) : null;

            observations
                    .computeIfAbsent(name, none -> new ArrayList<>())
                    .add(new ObservationView(
                            said(one.passage, name),
                            kind,
                            uri,
                            standing.support,
                            standing.against,
                            standing.disbelieved));
        }
        List<EntityView> entities = new ArrayList<>();
        observations.forEach((name, all) -> entities.add(new EntityView(name, kind(all), all)));
        return new GraphView(entities, relations, complete, outOfReach);
    }
}
