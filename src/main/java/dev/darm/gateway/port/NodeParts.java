package dev.darm.gateway.port;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.japi.function.Function;
import dev.darm.actor.Introductions;
import dev.darm.broadcast.BroadcastCounts;
import dev.darm.broadcast.Broadcaster;
import dev.darm.ledger.LedgerStatus;
import dev.darm.ledger.Validator;
import dev.darm.memory.knowledge.KnowledgeCounts;
import dev.darm.memory.knowledge.KnowledgeKeeper;
import dev.darm.memory.library.Library;
import dev.darm.memory.longterm.LongTermMemory;
import dev.darm.memory.longterm.LongTermStatistics;
import dev.darm.memory.recall.Recall;
import dev.darm.memory.recall.RecallStatistics;
import dev.darm.memory.shortterm.StmShard;
import dev.darm.memory.shortterm.StmShards;
import dev.darm.metrics.Meter;
import dev.darm.metrics.Meters;
import dev.darm.metrics.Part;
import dev.darm.world.Disk;
import dev.darm.world.Power;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All parts of a node, asked together how they do. What they say goes into the node's {@link Meters}, from where the status,
 * the page for Prometheus and the report of a simulated run take it; a part that says nothing is named, and keeps nobody
 * from hearing the others.
 *
 * <p>Each part counts as it goes along, so a look takes as long on a node that remembers much as on an empty one.
 */
public final class NodeParts {

    /** Busy parts answer late. Nothing is lost by it, so it is no trouble before this is over. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** So long a node that has joined waits at most to hear how far the chains of the others reach. Chosen. */
    private static final Duration HEARING = Duration.ofSeconds(20);

    /** No question is answered without these. */
    private static final Set<Part> NEEDED = Set.of(Part.LONG_TERM, Part.RECALL);

    private final Map<Part, Silence> silences = new EnumMap<>(Part.class);
    private final ActorSystem<?> system;
    private final Asked asked;
    private final World world;
    private final Meters meters;
    private final SlowPart index;
    private final SlowPart journal;
    private final long startedNanos;
    private volatile boolean wasReady;
    private volatile boolean wasCaughtUp;

    /** The uptime at the first look that found the node a member. */
    private volatile @Nullable Duration upSince;

    /**
     * Those who are asked.
     *
     * @param recallAfterNews asks recall within a limit, behind all that long-term memory has published
     * @param journal completes when the journal has stored what it was given before
     * @param shortTermStore tells why short-term memory cannot store anything, when that is so
     * @param standstill tells that the node stood still, until it has heard that it is still a member
     */
    public record Asked(
            ActorRef<Library.Command> library,
            StmShards shortTerm,
            ActorRef<LongTermMemory.Command> longTerm,
            ActorRef<KnowledgeKeeper.Command> knowledge,
            ActorRef<Recall.Command> recall,
            java.util.function.Function<Duration, CompletionStage<RecallStatistics>> recallAfterNews,
            ActorRef<Validator.Command> ledger,
            ActorRef<Broadcaster.Command> broadcast,
            Supplier<CompletionStage<Void>> journal,
            Supplier<Optional<String>> shortTermStore,
            Supplier<Optional<String>> standstill) {}

    /**
     * The answers of the parts.
     *
     * @param membership the status of this node in its cluster
     * @param starting whether the node has not {@linkplain NodeParts#wasCaughtUp caught up} since its start
     * @param awaited how many other members may still tell the height of their chain; 0 once the node has caught up, or has waited long enough
     * @param trouble the trouble, in words, of each part that does not answer or is of no use yet
     */
    record Look(
            MemberStatus membership,
            boolean starting,
            int awaited,
            Optional<String> standstill,
            Map<Part, String> trouble,
            Optional<LedgerStatus> ledger,
            Optional<LongTermStatistics> longTerm,
            Optional<RecallStatistics> recall) {

        /** So many blocks may a node always be behind, for the others go on. */
        private static final int NEAR = 3;

        /** Why the node is not ready for work, in words; empty when it is. */
        Optional<String> whyNotReady() {
            if (standstill.isPresent()) return standstill;
            if (membership.equals(MemberStatus.removed()))
                return Optional.of("the node has not joined its cluster yet");
            if (!membership.equals(MemberStatus.up()))
                return Optional.of("the node is not up in its cluster yet, but " + membership);
            return reasons(trouble.values().stream());
        }

        /** Why memory lacks blocks of the node's own chain, or of the others', in words; empty when it has them, also on a node that stands alone. */
        Optional<String> whyBehind() {
            return reasons(Stream.of(Part.LEDGER, Part.LONG_TERM, Part.RECALL)
                    .filter(trouble::containsKey)
                    .map(trouble::get));
        }

        private Optional<String> reasons(Stream<String> ofParts) {
            List<String> reasons = new ArrayList<>(ofParts.toList());
            longTerm.flatMap(this::behind).ifPresent(reasons::add);
            // a withdrawal does nothing without its body, and comes after what it takes back
            longTerm.filter(memory -> starting && memory.fetching())
                    .ifPresent(memory -> reasons.add("long-term memory fetches %s from the others"
                            .formatted(Plural.of(memory.pending(), "claim"))));
            ledger.filter(chain -> chain.height() + NEAR < chain.heightElsewhere()
                            || chain.height() == 0 && chain.heightElsewhere() > 0)
                    .ifPresent(chain -> reasons.add("the chain has %d of the %d blocks that others have"
                            .formatted(chain.height(), chain.heightElsewhere())));
            // an empty disk looks like an empty chain
            if (ledger.filter(chain -> !chain.hasHeardHeights(awaited)).isPresent())
                reasons.add("it has not heard yet how many blocks the others have");
            return reasons.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", reasons));
        }

        /** Whether memory has all that a quorum is known to have; a node is ready some blocks sooner. */
        boolean isLevel() {
            return ledger.filter(chain -> chain.hasQuorumInReach() && chain.height() >= chain.heightElsewhere())
                    .flatMap(chain ->
                            longTerm.filter(memory -> memory.applied() >= chain.height() && memory.pending() == 0))
                    .isPresent();
        }

        private Optional<String> behind(LongTermStatistics memory) {
            if (memory.lack().isPresent()) return memory.whyStopped();
            // memory learns how high the chain is with its first blocks
            long blocks =
                    memory.applied() == 0 ? ledger.map(LedgerStatus::height).orElse(0L) : memory.chainHeight();
            return memory.applied() >= blocks
                    ? Optional.empty()
                    : Optional.of("long-term memory has read %d of %d blocks".formatted(memory.applied(), blocks));
        }
    }

    public NodeParts(ActorSystem<?> system, Asked asked) {
        this.system = system;
        this.asked = asked;
        this.world = WorldExtension.of(system);
        this.meters = world.meters();
        this.startedNanos = world.nanoTime();
        for (Part part : Part.values())
            silences.put(part, new Silence(part, beginning(part), NEEDED.contains(part) ? Duration.ZERO : PATIENCE));
        this.index = new SlowPart(
                Part.INDEX,
                silence(Part.INDEX),
                () -> AskPattern.<Recall.Command, Done>ask(
                        asked.recall(), Recall.AwaitIndex::new, PATIENCE, system.scheduler()),
                system,
                world);
        this.journal = new SlowPart(Part.JOURNAL, silence(Part.JOURNAL), asked.journal(), system, world);
    }

    private static String beginning(Part part) {
        return part == Part.INDEX ? part + " is being made" : part + " does not answer yet";
    }

    private Silence silence(Part part) {
        return Objects.requireNonNull(silences.get(part));
    }

    /** Why the node is not ready for work, in words, after {@code limit} at most; empty when it is. */
    public CompletionStage<Optional<String>> whyNotReady(Duration limit) {
        return look(limit).thenApply(Look::whyNotReady);
    }

    /** Asks all parts at once, and has their answers after {@code limit} at most; at the end of a start, twice that. It never fails. */
    CompletionStage<Look> look(Duration limit) {
        Round round = new Round(limit);
        CompletionStage<Optional<LedgerStatus>> ledger =
                round.ask(Part.LEDGER, asked.ledger(), Validator.GetStatus::new, PartCounts::of);
        CompletionStage<Optional<LongTermStatistics>> longTerm =
                round.ask(Part.LONG_TERM, asked.longTerm(), LongTermMemory.GetStatistics::new, PartCounts::of);
        CompletionStage<Optional<RecallStatistics>> recall =
                round.ask(Part.RECALL, asked.recall(), Recall.GetStatistics::new, PartCounts::of);
        CompletionStage<?> others = CompletableFuture.allOf(
                round.<Library.Command, Library.Statistics>ask(
                                Part.LIBRARY, asked.library(), Library.GetStatistics::new, PartCounts::of)
                        .toCompletableFuture(),
                round.<KnowledgeKeeper.Command, KnowledgeCounts>ask(
                                Part.KNOWLEDGE, asked.knowledge(), KnowledgeKeeper.CountNodes::new, PartCounts::of)
                        .toCompletableFuture(),
                round.<Broadcaster.Command, BroadcastCounts>ask(
                                Part.BROADCAST, asked.broadcast(), Broadcaster.GetCounts::new, PartCounts::of)
                        .toCompletableFuture(),
                round.hear(Part.SHORT_TERM, shortTerm(limit), PartCounts::ofShortTerm)
                        .toCompletableFuture(),
                round.glance(Part.INDEX, index).toCompletableFuture(),
                round.glance(Part.JOURNAL, journal).toCompletableFuture());
        return others.thenCompose(done -> ledger)
                .thenCompose(status -> longTerm.thenCombine(
                        recall,
                        (remembered, recalled) -> new Look(
                                Cluster.get(system).selfMember().status(),
                                !wasCaughtUp,
                                awaited(),
                                standstill(),
                                round.trouble(),
                                status,
                                remembered,
                                recalled)))
                .thenCompose(look -> onceRecallKnows(look, round))
                .thenApply(this::measureNode);
    }

    /** Recall hears later what memory has read. At a start that is all of the chain, and until then it would find what was withdrawn long ago. */
    private CompletionStage<Look> onceRecallKnows(Look look, Round round) {
        if (!look.starting() || look.whyBehind().isPresent()) return CompletableFuture.completedStage(look);
        return round.hear(Part.RECALL, asked.recallAfterNews().apply(round.limit), PartCounts::of)
                .thenApply(recalled -> new Look(
                        look.membership(),
                        look.starting(),
                        look.awaited(),
                        look.standstill(),
                        round.trouble(),
                        look.ledger(),
                        look.longTerm(),
                        recalled));
    }

    private int awaited() {
        Cluster cluster = Cluster.get(system);
        if (wasCaughtUp || !cluster.selfMember().status().equals(MemberStatus.up())) return 0;
        Duration since = Objects.requireNonNullElseGet(upSince, this::uptime);
        upSince = since;
        return uptime().minus(since).compareTo(HEARING) >= 0
                ? 0
                : cluster.state().members().size()
                        - cluster.state().unreachable().size()
                        - 1;
    }

    private Look measureNode(Look look) {
        Disk disk = world.disk();
        Introductions.of(system).ifPresent(known -> meters.set(Meter.OVER_QUOTA, known.overQuota()));
        meters.set(Meter.DISK_SYNCS, disk.fsyncs());
        meters.set(Meter.DISK_SYNC_TIME, new Meters.Timed(disk.fsyncs(), disk.syncNanos()));
        meters.set(Meter.UPTIME, uptime().toSeconds());
        boolean ready = look.whyNotReady().isEmpty();
        if (ready) wasReady = true;
        if (look.membership().equals(MemberStatus.up()) && look.whyBehind().isEmpty()) wasCaughtUp = true;
        meters.set(Meter.READY, ready ? 1 : 0);
        Power power = world.power();
        measure(Meter.MACHINE_DRAW, power.watts(), 1_000);
        measure(Meter.BATTERY_CHARGE, power.charge(), 100);
        return look;
    }

    /** @param scale by which the unit of {@code meter} is smaller */
    private void measure(Meter meter, Optional<Power.Gauge> told, int scale) {
        told.ifPresentOrElse(
                gauge -> meters.set(meter, Math.round(gauge.value() * scale)), () -> meters.unknown(meter));
    }

    /** Whether any look since the start has found the node ready. */
    boolean wasReady() {
        return wasReady;
    }

    /** Whether any look since the start has found the node among the others, with their chain in its memory. */
    boolean wasCaughtUp() {
        return wasCaughtUp;
    }

    boolean isTimeInDoubt() {
        return world.clock().isInDoubt();
    }

    Optional<String> standstill() {
        return asked.standstill().get();
    }

    Duration uptime() {
        return Duration.ofNanos(world.nanoTime() - startedNanos);
    }

    private CompletionStage<Integer> shortTerm(Duration limit) {
        CompletionStage<Integer> sum = CompletableFuture.completedFuture(0);
        for (ActorRef<StmShard.Command> shard : asked.shortTerm().shards())
            sum = sum.thenCombine(
                    AskPattern.<StmShard.Command, Integer>ask(
                            shard, StmShard.CountHeld::new, limit, system.scheduler()),
                    Integer::sum);
        return sum;
    }

    /** One round of questions to all parts. */
    private final class Round {

        private final Duration limit;
        private final Map<Part, String> trouble = Collections.synchronizedMap(new EnumMap<>(Part.class));

        Round(Duration limit) {
            this.limit = limit;
        }

        Map<Part, String> trouble() {
            asked.shortTermStore().get().ifPresent(why -> trouble.put(Part.SHORT_TERM, why));
            synchronized (trouble) {
                return Collections.unmodifiableMap(new TreeMap<>(trouble));
            }
        }

        <C, R> CompletionStage<Optional<R>> ask(
                Part part,
                ActorRef<C> actor,
                Function<ActorRef<R>, C> question,
                java.util.function.Function<R, Map<Meter, Long>> counts) {
            return hear(part, AskPattern.ask(actor, question, limit, system.scheduler()), counts);
        }

        <R> CompletionStage<Optional<R>> hear(
                Part part, CompletionStage<R> answer, java.util.function.Function<R, Map<Meter, Long>> counts) {
            Silence silence = silence(part);
            silence.asked(world.nanoTime());
            return answer.handle((@Nullable R said, @Nullable Throwable failure) -> {
                if (said == null) {
                    meters.silent(part);
                    silence.trouble(world.nanoTime()).ifPresent(why -> trouble.put(part, why));
                    return Optional.empty();
                }
                silence.answered();
                meters.answered(part, counts.apply(said));
                return Optional.of(said);
            });
        }

        CompletionStage<Boolean> glance(Part part, SlowPart slow) {
            return slow.trouble().thenApply(found -> {
                found.ifPresentOrElse(
                        why -> {
                            meters.silent(part);
                            trouble.put(part, why);
                        },
                        () -> meters.answered(part, Map.of()));
                return found.isEmpty();
            });
        }
    }
}
