package dev.darm.memory.knowledge;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Audience;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.Postings;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.knowledge.Contradiction.Said;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * G_K of one node (DARM-ANN 6.0 §5, §9; traversal of the graph engine): the chain's claims and those that this node has
 * evidence for, the entities that they speak of, and the edges between them. Plain data, one thread.
 *
 * <p>A claim hangs on its subject and its object; two names of one thing are joined by claims such as "X is also called
 * Y". A verdict starts at the subject and goes from name to name, so {@code hops} = 1 sees what is said of the very
 * subject and 2 also what is said of its other names. Lookups go by topic and by slot, so that their cost does not grow
 * with the number of claims.
 */
public final class KnowledgeGraph {

    static final double GROUNDED = 1;
    static final double UNKNOWN = 0.5;

    private static final Comparator<Conflict> STRONGEST_FIRST =
            Comparator.comparingDouble(Conflict::weight).reversed().thenComparing(Conflict::claimId);

    /** A claim and what this node knows of it. */
    private static final class Node {
        final Claim claim;

        /** Sorted. */
        Set<SourceRef> own = Set.of();

        double ownConfidence;

        @Nullable
        LongTermEntry longTerm;

        /** Kept once it was compared: most claims never meet another, and a reading takes several times the room of its text. */
        private @Nullable Said said;

        Node(Claim claim) {
            this.claim = claim;
        }

        Said said() {
            if (said == null) said = Said.of(claim);
            return said;
        }

        void wasReadIn(SourceRef source) {
            if (own.isEmpty()) own = Set.of(source);
            else if (!own.contains(source)) {
                if (own.size() == 1) own = new TreeSet<>(own);
                own.add(source);
            }
        }
    }

    private final KnowledgeSettings settings;
    private Contradiction contradiction;
    private final Map<Hash, Node> claims = new HashMap<>();
    private final LinkedHashSet<Hash> own = new LinkedHashSet<>();
    private final Postings<String, Hash> byTopic = new Postings<>();
    private final Postings<Statement.Slot, Hash> bySlot = new Postings<>();
    private final Postings<String, Hash> byEntity = new Postings<>();
    private final Postings<String, Hash> byName = new Postings<>();
    private final LawLearner learner;
    private int longTerm;

    /** Made when it is first asked for, so that it costs a node nothing where nobody does. */
    private @Nullable Traversal traversal;

    public KnowledgeGraph(KnowledgeSettings settings) {
        this.settings = settings;
        this.contradiction = settings.contradiction();
        this.learner = new LawLearner(settings.laws());
    }

    /** From now on two claims cannot both be true when {@code rule} says so. */
    public void judgeBy(Contradiction rule) {
        contradiction = rule;
    }

    /** Takes in an entry of long-term memory, or its new standing or sources. */
    public void learn(LongTermEntry entry) {
        Hash id = entry.claim().id();
        Node node = node(id, entry.claim());
        if (node.longTerm == null) longTerm++;
        node.longTerm = entry;
        link(node);
        if (believed(node)) learner.put(id, node.claim);
        else learner.remove(id);
    }

    /**
     * Takes in a claim that this node itself read from a passage that it holds or fetched by its hash. Beyond the
     * configured number of own claims the oldest is forgotten.
     */
    public void rememberOwn(ExtractedClaim read) {
        Hash id = read.claim().id();
        Node node = node(id, read.claim());
        node.wasReadIn(read.source());
        node.ownConfidence = Math.max(node.ownConfidence, read.confidence());
        own.remove(id);
        own.add(id);
        if (own.size() > settings.ownClaims()) forgetOwn(own.getFirst());
    }

    /** Drops this node's own evidence for a claim; what long-term memory says of it stays. */
    public void forgetOwn(Hash id) {
        Node node = claims.get(id);
        if (node == null || !own.remove(id)) return;
        node.own = Set.of();
        node.ownConfidence = 0;
        if (node.longTerm == null) remove(id, node);
    }

    /** Drops what long-term memory said under {@code commitment}, and this node's own evidence for the claim. */
    public void erase(Hash commitment, Hash id) {
        Node node = claims.get(id);
        if (node == null) return;
        if (node.longTerm != null && node.longTerm.commitment().equals(commitment)) {
            node.longTerm = null;
            longTerm--;
            link(node);
            learner.remove(id);
        }
        own.remove(id);
        node.own = Set.of();
        node.ownConfidence = 0;
        if (node.longTerm == null) remove(id, node);
    }

    /**
     * The verdict on a claim (Algorithm 13's BFS): grounded by this node's own evidence and without conflict it scores 1,
     * with nothing known 0.5; a conflict lowers the score by its weight, to 0 at least. A claim without grounding never
     * gets above 0.5, whatever its neighbours say.
     *
     * @param hops how far to go from name to name, at least 1
     */
    public Verdict bfsValidate(ExtractedClaim judged, int hops) {
        return bfsValidate(judged, List.of(judged.source()), hops);
    }

    /** The same for a claim with several {@code sources}: it is held against what is shown to those who see any of them. */
    public Verdict bfsValidate(ExtractedClaim judged, List<SourceRef> sources, int hops) {
        if (hops < 1) throw new IllegalArgumentException("a traversal has at least 1 hop, not " + hops);
        Hash id = judged.claim().id();
        Grounding grounding = dfsAudit(id);
        List<Conflict> conflicts = conflicts(judged.claim(), contradiction.audience(sources), hops);
        double base = grounding.grounded() ? GROUNDED : UNKNOWN;
        double strongest = conflicts.isEmpty() ? 0 : conflicts.getFirst().weight();
        return new Verdict(id, Math.max(0, base - strongest), grounding, conflicts);
    }

    /** The grounding of a claim: this node's own passages, or else the word of the chain (Algorithm 13's DFS audit). */
    public Grounding dfsAudit(Hash id) {
        Node node = claims.get(id);
        if (node == null) return Grounding.NONE;
        if (!node.own.isEmpty()) return new Grounding(Grounding.Kind.OWN_SOURCE, List.copyOf(node.own));
        LongTermEntry entry = node.longTerm;
        if (entry == null || trust(entry.standing()) == 0) return Grounding.NONE;
        return new Grounding(Grounding.Kind.LONG_TERM, entry.sources());
    }

    /** The things of long-term memory and the ways between them. The first call reads all its claims. */
    public Traversal traversal() {
        if (traversal != null) return traversal;
        Traversal made = new Traversal(settings.laws());
        traversal = made;
        claims.values().stream().filter(this::believed).forEach(this::link);
        return made;
    }

    /** One piece of {@link LawLearner#learn}. */
    Optional<List<RelationLaw>> learnLaws() {
        return learner.learn();
    }

    private void link(Node node) {
        if (traversal != null) traversal.put(node.claim, agreed(node));
    }

    /** The paths of long-term memory for and against {@code claim}, whether anybody has said it or not. */
    public Audit audit(Claim claim) {
        Audit linked = traversal().audit(claim);
        Node known = claims.get(claim.id());
        Stream<Hash> same = known != null && believed(known) ? Stream.of(claim.id()) : Stream.of();
        Stream<Hash> rivals = conflicts(claim, Audience.ALL, 1).stream()
                .filter(Conflict::longTerm)
                .map(Conflict::claimId);
        return new Audit(beside(linked.supporting(), same), beside(linked.contradicting(), rivals));
    }

    /** {@code trails}, and each of {@code claims} that is in none of them. */
    private static List<Trail> beside(List<Trail> trails, Stream<Hash> claims) {
        return Stream.concat(
                        trails.stream(),
                        claims.filter(id -> trails.stream()
                                        .noneMatch(trail -> trail.claims().contains(id)))
                                .map(id -> new Trail("", List.of(id))))
                .toList();
    }

    /** The claims that speak of {@code entity} as subject or object, sorted by id. */
    public List<Hash> about(String entity) {
        return List.copyOf(byEntity.of(StatementReader.entity(entity)));
    }

    public Optional<LongTermEntry> longTerm(Hash id) {
        Node node = claims.get(id);
        return node == null ? Optional.empty() : Optional.ofNullable(node.longTerm);
    }

    public KnowledgeCounts counts() {
        return new KnowledgeCounts(claims.size(), longTerm, own.size(), byEntity.size());
    }

    private List<Conflict> conflicts(Claim judged, Audience audience, int hops) {
        Said read = contradiction.read(judged);
        TreeMap<Hash, Conflict> found = new TreeMap<>();
        against(judged, read, audience, found);
        for (String subject :
                read.slots().stream().map(Statement.Slot::subject).distinct().toList())
            for (String name : names(subject, hops))
                if (!name.equals(subject)) against(judged, read.renamed(subject, name), audience, found);
        return found.values().stream().sorted(STRONGEST_FIRST).toList();
    }

    private void against(Claim judged, Said said, Audience audience, Map<Hash, Conflict> found) {
        rivals(said)
                .filter(id -> isShown(claims.get(id), audience))
                // withdrawn values must not crowd out the one that holds
                .filter(id -> claims.get(id) instanceof Node node && weight(node) > 0)
                .limit(settings.rivals())
                .filter(id -> !id.equals(judged.id()))
                .forEach(id -> {
                    Node node = claims.get(id);
                    if (node == null) return;
                    boolean agreed = node.longTerm != null && audience.meets(node.longTerm.sources());
                    double weight = Math.max(agreed ? agreed(node) : 0, audience.meets(node.own) ? own(node) : 0);
                    if (weight == 0) return;
                    contradiction
                            .between(said, node.said())
                            .ifPresent(rule -> found.put(id, new Conflict(id, weight, rule, agreed && believed(node))));
                });
    }

    private static boolean isShown(@Nullable Node node, Audience audience) {
        return node != null
                && (audience.meets(node.own) || node.longTerm != null && audience.meets(node.longTerm.sources()));
    }

    /** The claims that could contradict {@code said}: of its topic, and of its slots that have one value only. */
    private Stream<Hash> rivals(Said said) {
        Stream<Hash> sameTopic = said.statement().stream().flatMap(statement -> byTopic.of(statement.topic()).stream());
        Stream<Hash> sameSlot = Stream.concat(
                        said.traits().stream().map(Trait::slot),
                        said.statement().filter(contradiction::singleValued).map(Statement::slot).stream())
                .flatMap(slot -> bySlot.of(slot).stream());
        return Stream.concat(sameTopic, sameSlot).distinct();
    }

    /** {@code subject} and the names that it goes by, up to {@code hops} − 1 claims of that kind away, nearest first. */
    private Set<String> names(String subject, int hops) {
        Map<String, Integer> distance = new LinkedHashMap<>();
        Deque<String> frontier = new ArrayDeque<>();
        distance.put(subject, 1);
        frontier.add(subject);
        while (!frontier.isEmpty()) {
            String name = frontier.remove();
            int next = distance.getOrDefault(name, hops) + 1;
            if (next > hops) continue;
            for (String other : otherNames(name)) {
                if (distance.size() < settings.rivals() && distance.putIfAbsent(other, next) == null)
                    frontier.add(other);
            }
        }
        return distance.keySet();
    }

    private List<String> otherNames(String name) {
        List<String> others = new ArrayList<>();
        for (Hash id : byName.of(name)) {
            Node node = claims.get(id);
            if (node == null || weight(node) == 0) continue;
            node.said()
                    .statement()
                    .ifPresent(said -> others.add(said.subject().equals(name) ? said.object() : said.subject()));
        }
        return others;
    }

    /** How much a known claim counts against another: the swarm's word fully, a contested or own one half. */
    private double weight(Node node) {
        return Math.max(agreed(node), own(node));
    }

    private double own(Node node) {
        return node.own.isEmpty() ? 0 : node.ownConfidence * settings.ownTrust();
    }

    private double agreed(Node node) {
        LongTermEntry entry = node.longTerm;
        return entry == null ? 0 : entry.confidence() * trust(entry.standing());
    }

    private boolean believed(Node node) {
        LongTermEntry entry = node.longTerm;
        return entry != null && trust(entry.standing()) > 0;
    }

    private double trust(LongTermEntry.Standing standing) {
        return switch (standing) {
            case HELD -> 1;
            case CONTESTED -> settings.contestedTrust();
            case WITHDRAWN, SUPERSEDED, QUARANTINED -> 0;
        };
    }

    private Node node(Hash id, Claim claim) {
        Node known = claims.get(id);
        if (known != null) return known;
        Node node = new Node(claim);
        claims.put(id, node);
        Said said = Said.of(claim);
        said.slots().forEach(slot -> bySlot.add(slot, id));
        said.statement().ifPresent(statement -> {
            byTopic.add(statement.topic(), id);

            for (String entity : entities(statement)) byEntity.add(entity, id);
            if (names(statement)) for (String entity : entities(statement)) byName.add(entity, id);
        });
        return node;
    }

    private void remove(Hash id, Node node) {
        claims.remove(id);
        node.said().slots().forEach(slot -> bySlot.remove(slot, id));
        node.said().statement().ifPresent(statement -> {
            byTopic.remove(statement.topic(), id);

            for (String entity : entities(statement)) byEntity.remove(entity, id);
            if (names(statement)) for (String entity : entities(statement)) byName.remove(entity, id);
        });
    }

    private static Set<String> entities(Statement statement) {
        Set<String> entities = new TreeSet<>();
        entities.add(statement.subject());
        if (!statement.object().isEmpty()) entities.add(statement.object());
        return entities;
    }

    private boolean names(Statement statement) {
        return statement.positive()
                && statement.specific()
                && !statement.object().isEmpty()
                && settings.naming().contains(statement.relation());
    }
}
