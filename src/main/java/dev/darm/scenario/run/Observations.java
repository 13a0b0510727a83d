package dev.darm.scenario.run;

import dev.darm.codec.Hash;
import dev.darm.scenario.Fault;
import dev.darm.scenario.Plan;
import dev.darm.scenario.TimedFault;
import dev.darm.scenario.Work;
import dev.darm.scenario.report.RunSummary;
import dev.darm.world.Unlikely;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The observations of a run, in their order. */
final class Observations {

    /** The name of the check that {@link #lost} breaks. */
    static final String LOST = "no-dead-letters";

    /** A block as the first correct node committed it. */
    record Committed(long height, Hash hash, String node, long at, long latency, int payloads) {}

    /** A document that a node acknowledged; {@code stored} when it took it in then, and had not only heard of it. */
    record Acknowledged(String node, Work.Ingest work, String text, long at, boolean stored) {}

    /** A record of a branch that a node acknowledged, in the order of the acknowledgements. */
    record Written(String node, String branch, String id, long at) {}

    /** A node that sleeps or was sent away, by its places in {@link #blackouts} and {@link #faults}. */
    private record Absence(int blackout, int fault) {}

    final List<Written> written = new ArrayList<>();

    final Seats seats = new Seats();

    final TreeMap<Long, Committed> chain = new TreeMap<>();

    /** How high each node's chain is, by its name. */
    final TreeMap<String, Long> heights = new TreeMap<>();

    /** The last document under each name that was acknowledged. */
    final Map<String, Acknowledged> acknowledged = new LinkedHashMap<>();

    /** Machines whose plan spoils their disk, or whose key others have: they may forget, and then sign anything. */
    final TreeSet<String> harmed = new TreeSet<>();

    final List<RunSummary.Ask> asks = new ArrayList<>();
    final List<RunSummary.AdapterRound> adapters = new ArrayList<>();
    final List<RunSummary.Fault> faults = new ArrayList<>();

    /** The times at which batteries were empty or nodes slept, as faults that no plan knew of. */
    final List<TimedFault> blackouts = new ArrayList<>();

    final TreeMap<String, List<RunSummary.Point>> members = new TreeMap<>();
    final TreeMap<String, List<RunSummary.Point>> queues = new TreeMap<>();
    /** How many roots of branches wait for the chain, on nodes that a stream writes to. */
    final TreeMap<String, List<RunSummary.Point>> roots = new TreeMap<>();

    final TreeMap<String, Long> tiers = new TreeMap<>();

    /**
     * The first violation of each invariant that is told of events and does not look for them, by the invariant's name.
     */
    final TreeMap<String, String> broken = new TreeMap<>();

    final TreeMap<String, Long> told = new TreeMap<>();

    /** How often each unlikely branch of the code was passed, and taken. */
    final EnumMap<Unlikely, Long> passed = new EnumMap<>(Unlikely.class);

    final EnumMap<Unlikely, Long> fired = new EnumMap<>(Unlikely.class);

    long asked;
    long ingestsInFlight;
    long asksInFlight;
    long lastCommit = -1;

    private final int nodes;
    private final TreeMap<String, Absence> absences = new TreeMap<>();

    /** When the last node had a block, by its height. */
    private final TreeMap<Long, Long> everywhere = new TreeMap<>();

    private long forgedAt = -1;
    private final TreeMap<String, Long> proposals = new TreeMap<>();
    private final TreeMap<Long, Long> firstProposals = new TreeMap<>();

    /** @param nodes how many there are in all */
    Observations(int nodes) {
        this.nodes = nodes;
    }

    /** A node sleeps to save its battery: it is away, and that is no failure. */
    void asleep(String node, long now, Duration lasting) {
        leaves(node, now, new Fault.Restart(List.of(node), lasting));
        faults.add(new RunSummary.Fault(now, now + lasting.toNanos(), "nap", node));
    }

    /** Somebody sent a node away for maintenance, and nobody starts it again. */
    void sentAway(String node, long now) {
        leaves(node, now, new Fault.PowerLoss(List.of(node), Fault.ALWAYS));
        faults.add(new RunSummary.Fault(now, null, "drain", node));
    }

    private void leaves(String node, long now, Fault fault) {
        absences.put(node, new Absence(blackouts.size(), faults.size()));
        blackouts.add(new TimedFault(Duration.ofNanos(now), fault));
    }

    /** A node begins anew: it was woken or switched on if it should still be away, and from now on that excuses nothing. */
    void begins(String node, long now) {
        Absence absence = absences.remove(node);
        if (absence == null) return;
        TimedFault away = blackouts.get(absence.blackout());
        Duration lasted = Duration.ofNanos(now).minus(away.at());
        if (lasted.compareTo(away.fault().lasting()) >= 0) return;
        blackouts.set(absence.blackout(), new TimedFault(away.at(), away.fault().lasting(lasted)));
        RunSummary.Fault told = faults.get(absence.fault());
        faults.set(absence.fault(), new RunSummary.Fault(told.atNanos(), now, told.kind(), node));
    }

    /** All that hindered machines and links: what was planned, and what came of itself. */
    List<TimedFault> hindrances(Plan plan) {
        return blackouts.isEmpty()
                ? plan.faults()
                : Stream.concat(plan.faults().stream(), blackouts.stream()).toList();
    }

    /** A block of {@code height} was made at the virtual moment {@code at}. */
    void proposed(long height, Hash hash, long at) {
        proposals.putIfAbsent(hash.hex(), at);
        firstProposals.putIfAbsent(height, at);
    }

    /** How long ago the block was made; of one that a liar made in secret, how long ago the first of its height was. */
    private long latency(long height, Hash hash, long at) {
        Long made = proposals.getOrDefault(hash.hex(), firstProposals.get(height));
        return made == null ? 0 : at - made;
    }

    /** {@code node} committed a block at the virtual moment {@code at}. */
    void committed(String node, long height, Hash hash, int payloads, long at) {
        long latency = latency(height, hash, at);
        Long before = heights.put(node, height);
        told.merge("blocks-stay", 1L, Long::sum);
        if (before != null && before >= height && !harmed.contains(node))
            broken.putIfAbsent(
                    "blocks-stay",
                    "%s commits height %d, and had committed height %d before".formatted(node, height, before));
        told.merge("agreement", 1L, Long::sum);
        Committed first = chain.putIfAbsent(height, new Committed(height, hash, node, at, latency, payloads));
        if (first == null) lastCommit = at;
        else if (!first.hash().equals(hash))
            broken.putIfAbsent(
                    "agreement",
                    "at height %d %s has block %s and %s has %s"
                            .formatted(height, first.node(), first.hash(), node, hash));
        if (heights.size() < nodes) return;
        long all = Collections.min(heights.values());
        for (long one = everywhere.isEmpty() ? 1 : everywhere.lastKey() + 1; one <= all; one++) everywhere.put(one, at);
    }

    /** When the last node had the block of a height; null when one never did. */
    @Nullable
    Long everywhere(long height) {
        return everywhere.get(height);
    }

    /** A machine sends bytes at {@code now} that are not what it was given to send. */
    void forged(long now) {
        forgedAt = now;
    }

    boolean forgedSince(long instant) {
        return forgedAt >= instant;
    }

    /** A message of DARM's own was lost where none may be. */
    void lost(String what) {
        broken.putIfAbsent(LOST, what);
    }

    void point(TreeMap<String, List<RunSummary.Point>> series, String name, long at, double value) {
        List<RunSummary.Point> points = series.computeIfAbsent(name, any -> new ArrayList<>());
        if (points.isEmpty() || points.getLast().value() != value) points.add(new RunSummary.Point(at, value));
    }

    long height() {
        return chain.isEmpty() ? 0 : chain.lastKey();
    }
}
