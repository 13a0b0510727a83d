package dev.darm.memory.shortterm;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Audience;
import dev.darm.memory.claim.Decay;
import dev.darm.memory.claim.Embedding;
import dev.darm.memory.claim.Mention;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.claim.Wording;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Algorithm 11 over one batch: decides candidate by candidate, each in sight of what the batch has done so far, and
 * collects the events; the state itself stays as it is until they are durable.
 */
final class StmIntake {

    /** The factor by which salience grows when a replay holds or a source says the claim again (Algorithm 15). */
    static final double REINFORCEMENT = 1.1;

    /** How much of the missing confidence a further, certain, independent document closes. Chosen. */
    private static final double CORROBORATION = 0.5;

    /** Sources and echoes kept of one entry; far above any quorum's need, and a bound on its bytes. */
    private static final int MAX_SOURCES = 64;

    private final MemorySettings settings;
    private final StmState state;
    private final Instant now;
    private final Map<Hash, StmEntry> changed = new LinkedHashMap<>();
    private final Map<String, TreeSet<Hash>> newWordings = new HashMap<>();
    private final Set<Hash> evicted = new HashSet<>();
    private final List<StmEvent> events = new ArrayList<>();
    private int size;

    /** The entries that may give way, the least first; looked for once a batch, and only when the shard is full. */
    private @Nullable Queue<Worth> evictable;

    private record Worth(Hash id, double score) {}

    StmIntake(MemorySettings settings, StmState state, Instant now) {
        this.settings = settings;
        this.state = state;
        this.now = now;
        this.size = state.size();
    }

    List<StmEvent> events() {
        return events;
    }

    /** The entries that are new or changed, in the order in which they were first touched. */
    List<StmEntry> changed() {
        return List.copyOf(changed.values());
    }

    int room() {
        return Math.max(0, settings.shortTerm().shardCapacity() - size);
    }

    StmReply.Outcome take(StmCandidate candidate) {
        Hash id = candidate.claim().claim().id();
        if (candidate.claim().confidence() < settings.confidenceGate())
            return new StmReply.Outcome(id, StmReply.Kind.HELD_IN_EB, id);
        if (contradicted(candidate)) return new StmReply.Outcome(id, StmReply.Kind.CONTRADICTED, id);

        Optional<StmEntry> same = find(id);
        if (same.isPresent()) {
            // the heads look for the very bytes in each source, and would refuse one that spells it otherwise
            boolean identical = same.get().claim().equals(candidate.claim().claim());
            StmReply.Outcome merged = merge(same.get(), candidate, id, identical);
            return identical || mayStayAnEcho(same.get(), candidate.claim().source())
                    ? merged
                    : new StmReply.Outcome(id, StmReply.Kind.SPELT_OTHERWISE, id);
        }
        if (state.archivedFrom(id, candidate.claim().source().uri()))
            return new StmReply.Outcome(id, StmReply.Kind.ALREADY_PROMOTED, id);
        String wording = Wording.key(candidate.claim().claim());
        Optional<StmEntry> alike =
                alike(wording, candidate.vector(), candidate.claim().source());
        if (alike.isPresent()) return merge(alike.get(), candidate, id, false);
        return insert(candidate, id, wording);
    }

    /**
     * Whether nothing is lost if {@code source} never becomes one of the claim. An agent's word must, for it is shown and withdrawn by who said it; a document is not
     * read anew for one sentence that all who see it are shown anyway.
     */
    private boolean mayStayAnEcho(StmEntry entry, SourceRef source) {
        if (entry.sources().stream().anyMatch(one -> one.uri().equals(source.uri()))) return true;
        boolean soonAgreed = awaited(entry) && entry.retries() == 0;
        return isShownToAllOf(entry, source)
                && !(soonAgreed && AgentSource.of(source.uri()).isPresent());
    }

    private static boolean isShownToAllOf(StmEntry entry, SourceRef source) {
        return Audience.of(entry.sources()).includes(Audience.of(List.of(source)));
    }

    /** A claim with evidence of this node's own may contradict: it goes on as contested and the swarm decides. */
    private boolean contradicted(StmCandidate candidate) {
        return candidate.conflict() > settings.shortTerm().conflictLimit()
                && !candidate.validation().grounded();
    }

    private Optional<StmEntry> find(Hash id) {
        if (evicted.contains(id)) return Optional.empty();
        StmEntry entry = changed.get(id);
        return entry != null ? Optional.of(entry) : state.find(id);
    }

    /** The nearest entry of the same wording, when it is near enough, and shown to all who see {@code source}: nobody votes on an echo. */
    private Optional<StmEntry> alike(String wording, Embedding vector, SourceRef source) {
        StmEntry nearest = null;
        double best = settings.shortTerm().dedupCosine();
        List<Hash> ids = Stream.concat(
                        state.worded(wording).stream(), newWordings.getOrDefault(wording, new TreeSet<>()).stream())
                .toList();
        for (Hash id : ids) {
            Optional<StmEntry> entry = find(id);
            if (entry.isEmpty()) continue;
            double cosine = vector.cosine(entry.get().embedding());
            if (cosine > best && isShownToAllOf(entry.get(), source)) {
                best = cosine;
                nearest = entry.get();
            }
        }
        return Optional.ofNullable(nearest);
    }

    private StmReply.Outcome merge(StmEntry entry, StmCandidate candidate, Hash id, boolean identical) {
        SourceRef source = candidate.claim().source();
        List<SourceRef> known = identical ? entry.sources() : entry.echoes();
        Mention mention = new Mention(source, candidate.claim().heading());
        boolean full = entry.sources().size() + entry.echoes().size() >= MAX_SOURCES;
        // an edit above it has moved it, and it is still one place
        boolean moved = identical
                && entry.mentions().stream()
                        .anyMatch(one -> one.source().uri().equals(source.uri())
                                && one.heading().equals(mention.heading()));
        boolean newSource = !known.contains(source) && !moved && (!full || identical && isLatest(mention, entry));
        boolean newConflict = !entry.contestedWith().containsAll(candidate.conflictsWith());
        if (newSource || newConflict) {
            boolean independent = newSource && !said(entry, source.uri());
            StmReinforced event = new StmReinforced(
                    entry.id(),
                    independent ? corroborated(entry, candidate) : entry.confidence(),
                    independent ? reinforced(Math.max(entry.salience(), candidate.salience())) : entry.salience(),
                    newSource && identical
                            ? sorted(full ? butTheLast(entry) : entry.sources(), List.of(source))
                            : entry.sources(),
                    newSource && !identical ? sorted(entry.echoes(), List.of(source)) : entry.echoes(),
                    independent
                            ? state.clockMillis() + settings.shortTerm().ttl().toMillis()
                            : entry.expiresMillis(),
                    entry.replays(),
                    sorted(entry.contestedWith(), candidate.conflictsWith()),
                    newSource && identical ? mention.heading() : "");
            events.add(event);
            changed.put(entry.id(), entry.with(event));
        }
        return new StmReply.Outcome(id, StmReply.Kind.MERGED, entry.id());
    }

    private static boolean isLatest(Mention mention, StmEntry entry) {
        return mention.said().isPresent()
                && Mention.foremostFirst(List.of(entry.mentions().getFirst(), mention))
                        .getFirst()
                        .equals(mention);
    }

    /** A line of every daily note has more sources than are kept: the oldest gives way, or the claim would seem outdated. */
    private static List<SourceRef> butTheLast(StmEntry entry) {
        return Mention.sources(entry.mentions()).subList(0, entry.sources().size() - 1);
    }

    private static boolean said(StmEntry entry, String uri) {
        return Stream.concat(entry.sources().stream(), entry.echoes().stream())
                .anyMatch(source -> source.uri().equals(uri));
    }

    private static double corroborated(StmEntry entry, StmCandidate candidate) {
        double missing = 1 - entry.confidence();
        return entry.confidence() + missing * CORROBORATION * candidate.claim().confidence();
    }

    static double reinforced(double salience) {
        return Math.min(1, salience * REINFORCEMENT);
    }

    private static <T extends Comparable<T>> List<T> sorted(List<T> some, List<T> more) {
        TreeSet<T> all = new TreeSet<>(some);
        all.addAll(more);
        return List.copyOf(all);
    }

    private StmReply.Outcome insert(StmCandidate candidate, Hash id, String wording) {
        if (room() == 0 && !evictFor(candidate)) return new StmReply.Outcome(id, StmReply.Kind.NO_ROOM, id);
        StmEntry entry = StmEntry.of(
                candidate, now, state.clockMillis(), settings.shortTerm().ttl());
        events.add(new StmRemembered(entry));
        evicted.remove(id);
        changed.put(id, entry);
        newWordings.computeIfAbsent(wording, key -> new TreeSet<>()).add(id);
        size++;
        return new StmReply.Outcome(id, StmReply.Kind.PROMOTED_TO_STM, id);
    }

    /**
     * Lets the entry of the least decay score go, if it is worth less than the candidate. An entry that waits for the
     * swarm's agreement is never evicted: a burst of documents would push out what nobody has voted on yet.
     */
    private boolean evictFor(StmCandidate candidate) {
        if (evictable == null) evictable = evictable();
        while (!evictable.isEmpty() && changed.containsKey(evictable.element().id())) evictable.remove();
        if (evictable.isEmpty() || evictable.element().score() >= candidate.salience()) return false;
        Worth least = evictable.remove();
        events.add(new StmForgotten(List.of(least.id()), StmForgotten.Reason.EVICTED));
        evicted.add(least.id());
        size--;
        return true;
    }

    private Queue<Worth> evictable() {
        Queue<Worth> all =
                new PriorityQueue<>(Comparator.comparingDouble(Worth::score).thenComparing(Worth::id));
        for (StmEntry entry : state.entries())
            if (!awaited(entry))
                all.add(new Worth(
                        entry.id(),
                        Decay.score(settings.decay(), entry.salience(), state.age(entry), entry.replays())));
        return all;
    }

    private boolean awaited(StmEntry entry) {
        return entry.state() == StmEntry.State.VOTING
                || (entry.state() == StmEntry.State.PENDING
                        && entry.salience() >= settings.shortTerm().nominateSalience());
    }
}
