package dev.darm.scenario.run;

import dev.darm.branch.BranchProof;
import dev.darm.codec.ByteReader;
import dev.darm.codec.Hash;
import dev.darm.gateway.port.GatewayPort;
import dev.darm.gateway.port.ProvenancePort;
import dev.darm.gateway.port.RulesPort;
import dev.darm.ledger.block.RulesHistory;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.claim.Voices;
import dev.darm.scenario.Fault;
import dev.darm.scenario.FaultBudget;
import dev.darm.scenario.NodePlan;
import dev.darm.scenario.TimedFault;
import dev.darm.scenario.Violation;
import dev.darm.scenario.report.RunSummary;
import dev.darm.sim.engine.Engine;
import dev.darm.sim.engine.Machine;
import dev.darm.sim.link.Network;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** DARM's own invariants, and those that a user adds; keeps the first that does not hold. */
final class Checks {

    private static final String BRANCHES = "branches";
    private static final String RULES = "rules";
    private static final String ONE_VOICE = "one-voice";
    private static final String COMES_BACK = "comes-back";

    /** All that DARM watches, by name, with what each says. */
    static final Map<String, String> NAMES = new TreeMap<>(Map.ofEntries(
            Map.entry("agreement", "all nodes that commit a height commit the same block"),
            Map.entry(Ballots.ONE_VOTE, "no validator that kept its disk signs two votes of a round and type"),
            Map.entry(
                    Ballots.LOCKS_HOLD,
                    "no validator that precommitted a block prevotes another before two thirds have prevoted that one"),
            Map.entry("blocks-stay", "no node that kept its disk commits a height that it had committed before"),
            Map.entry("chains-verify", "at the end every node's chain is valid from the genesis on"),
            Map.entry(
                    RULES,
                    "at the end the nodes that have run for a minute and reach each other go by the rules that the blocks say"),
            Map.entry("durability", "no document that was acknowledged is lost"),
            Map.entry(
                    BRANCHES,
                    "at the end what was written in branches is on all nodes that have run for a minute and reach each"
                            + " other, and anchored, and no honest author is accused"),
            Map.entry(
                    "convergence",
                    "at the end the nodes that have run for a minute and reach each other have all blocks that are a"
                            + " minute old"),
            Map.entry(
                    COMES_BACK, "a node that is not broken comes back by itself, within the computed bound, and stays"),
            Map.entry("progress", "after the core is healed a block is committed within the computed bound"),
            Map.entry("no-restarts", "no actor starts anew after a failure"),
            Map.entry(Observations.LOST, "no message of DARM's own is lost or unhandled on a node that is up"),
            Map.entry("bounded-queues", "no machine has more than 100,000 pieces of work waiting"),
            Map.entry("answers-have-sources", "no answer is given without a source"),
            Map.entry(TeamUser.WITHIN_BUDGET, "every run of a team ends, and costs no more than its budget"),
            Map.entry(
                    TeamTrainer.WITHIN_QUOTA,
                    "while teams are trained, all nodes together have no more agents of teams than the fleet's quota"),
            Map.entry(
                    AdapterUser.BOUNDED,
                    "a round that is deployed gains on held-out claims, and moves the adapter by twice the clip at most"),
            Map.entry(
                    AdapterUser.AGREE,
                    "where adapters are verified, all nodes that run deploy the same and have every file whole"),
            Map.entry(ONE_VOICE, "at the end nothing that one agent alone tells contests what a document says"),
            Map.entry(
                    Electricity.ADDS_UP,
                    "the energy that comes into a site is what is used, stored, lost and left over, to the joule"),
            Map.entry("fault-budget", "no more than f of the validators lie, forget or are rolled back")));

    private static final int MOST_BACKLOG = 100_000;
    private static final long ANSWER = 60_000_000_000L;
    /** After so long a block or a record must have come to all that can be reached, and a record be anchored. */
    private static final long EXCHANGED = 60_000_000_000L;

    /** So often a node may say in that time that it is not ready yet. */
    private static final int MOST_LOOKS = 60;

    /** Of many records so many are looked at, the last ones and others at even distances. */
    private static final int MOST_LOOKED_AT = 32;

    private final RunningFleet fleet;
    private final Engine engine;
    private final Observations seen;
    private final Comeback comeback;
    private final List<Invariant> more;
    private final TreeMap<String, Long> looks = new TreeMap<>();
    /** Why an invariant was not checked, by its name. */
    private final TreeMap<String, String> unchecked = new TreeMap<>();

    private @Nullable Violation first;

    Checks(RunningFleet fleet, Observations seen, Network network, List<Invariant> more) {
        this.fleet = fleet;
        this.engine = fleet.engine();
        this.seen = seen;
        this.comeback = new Comeback(fleet, network, seen);
        this.more = more;
        for (TimedFault fault : fleet.plan().faults())
            if (harms(fault.fault())) seen.harmed.addAll(fault.fault().machines());
    }

    Optional<Violation> violation() {
        return Optional.ofNullable(first);
    }

    private boolean on(String name) {
        return fleet.scenario().invariants().on(name);
    }

    private void counted(String name) {
        looks.merge(name, 1L, Long::sum);
    }

    private void broken(String name, String message) {
        if (first == null && on(name)) first = new Violation(name, Duration.ofNanos(engine.now()), message);
    }

    /** Looks at what holds at every moment. */
    void look() {
        seen.told.forEach((name, times) -> looks.put(name, times));
        seen.broken.forEach(this::broken);
        counted("bounded-queues");
        for (SimulatedNode node : fleet.nodes()) {
            Machine machine = node.machine();
            if (machine.backlog() > MOST_BACKLOG && !machine.frozen())
                broken("bounded-queues", machine + " has " + machine.backlog() + " pieces of work waiting");
        }
        List<SimulatedNode> judged = on(COMES_BACK) ? comeback.judged() : List.of();
        if (!judged.isEmpty()) {
            counted(COMES_BACK);
            comeback.broken(judged).ifPresent(message -> broken(COMES_BACK, message));
        }
        for (Invariant invariant : more) {
            counted(invariant.name());
            invariant.look(fleet).ifPresent(message -> broken(invariant.name(), message));
        }
    }

    /** An actor started anew. */
    void restarted(Machine machine, Object actor, Throwable cause) {
        broken("no-restarts", "on %s %s starts anew after %s".formatted(machine, actor, cause));
    }

    /** Looks at what holds once the run is over; asks the nodes that run, so time goes on a little. */
    void atEnd() {
        look();
        counted("no-restarts");
        counted(Observations.LOST);
        counted("fault-budget");
        FaultBudget.check(fleet.scenario().nodes(), fleet.plan())
                .ifPresent(violation -> broken(violation.invariant(), violation.message()));
        progress();
        if (on(COMES_BACK)) ready();
        if (on("chains-verify")) chainsVerify();
        if (on("convergence")) converged();
        if (on(RULES)) rules();
        if (on("durability")) durable();
        if (on(BRANCHES)) branches();
        if (on(ONE_VOICE)) oneVoice();
        // each node reads its meters for its status
        for (SimulatedNode node : fleet.nodes()) ask(node, GatewayPort::status);
        for (Invariant invariant : more) {
            counted(invariant.name());
            invariant.atEnd(fleet).ifPresent(message -> broken(invariant.name(), message));
        }
        if (!fleet.scenario().overBudget()) unchecked();
    }

    /** A run in which a check had nothing to look at, and nobody says why, proves less than it seems to. */
    private void unchecked() {
        List<SimulatedNode> well = well();
        long lately = engine.now() - EXCHANGED;
        int grown = (int) well.stream()
                .filter(node -> node.machine().startedAt() <= lately)
                .count();
        Unchecked reasons = new Unchecked(
                fleet.plan(),
                fleet.scenario().invariants().reasons(),
                fleet.nodes().getFirst().genesis().hasFastPath(),
                fleet.scenario().nodes().stream().filter(NodePlan::validator).count());
        for (String name : NAMES.keySet()) {
            if (!on(name) || looks.containsKey(name)) continue;
            Optional<String> reason = reasons.reason(name, fleet.nodes().size(), well.size(), grown);
            unchecked.put(name, reason.orElse(""));
            if (reason.isEmpty())
                broken(
                        name,
                        "was never checked, though the scenario has work for it. If that is meant to be, say why: "
                                + "invariants { %s = \"a reason in some words\" }".formatted(name));
        }
    }

    private void progress() {
        if (fleet.plan().liveness().isEmpty()) return;
        long healed = fleet.plan().liveness().get().at().toNanos();
        LivenessCheck bound = new LivenessCheck(fleet, seen);
        Optional<String> broken = bound.broken(healed, engine.now());
        if (bound.judged(healed, engine.now())) counted("progress");
        broken.ifPresent(message -> broken("progress", message));
    }

    private void ready() {
        for (SimulatedNode node : comeback.judged()) {
            boolean ready = false;
            // not while a block that was just committed is on its way into long-term memory
            for (int looks = 0; looks < MOST_LOOKS && !ready; looks++) {
                ready = ask(node, GatewayPort::status)
                        .map(GatewayPort.StatusView::ready)
                        .orElse(false);
                if (!ready) engine.runUntil(engine.now() + ANSWER / MOST_LOOKS);
            }
            if (!ready) broken(COMES_BACK, node.name() + " is a member, and not ready at the end");
        }
    }

    private void chainsVerify() {
        for (SimulatedNode node : fleet.nodes()) {
            Optional<GatewayPort.ChainCheck> check = ask(node, GatewayPort::verifyChain);
            if (check.isEmpty()) continue;
            counted("chains-verify");
            if (!check.get().valid())
                broken(
                        "chains-verify",
                        node.name() + " at height " + check.get().height() + ": "
                                + check.get().fault());
        }
    }

    /** Those whose plan leaves them well at the end. */
    private List<SimulatedNode> well() {
        Set<String> unwell = new TreeSet<>();
        Duration end = Duration.ofNanos(engine.now());
        for (TimedFault fault : seen.hindrances(fleet.plan())) {
            if (fault.fault() instanceof Fault.Chaos) continue; // what is unlikely is right all the same
            boolean lasting = fault.activeAt(end) || fault.end().compareTo(end) > 0;
            if (lasting || harms(fault.fault())) unwell.addAll(fault.fault().machines());
        }
        fleet.plan().liveness().ifPresent(liveness -> liveness.core().forEach(unwell::remove));
        return fleet.nodes().stream()
                .filter(node -> node.machine().alive() && !unwell.contains(node.name()))
                .toList();
    }

    static boolean harms(Fault fault) {
        return fault instanceof Fault.EmptyDisk
                || fault instanceof Fault.OldDisk
                || fault instanceof Fault.SwapDisks
                || fault instanceof Fault.BitRot
                || fault instanceof Fault.MisdirectedWrite
                || fault instanceof Fault.LostRename
                || fault instanceof Fault.FailedSync
                || fault instanceof Fault.Byzantine
                || fault instanceof Fault.StolenKey;
    }

    private void converged() {
        List<SimulatedNode> well = well();
        TreeMap<String, Long> heights = new TreeMap<>();
        for (SimulatedNode node : well)
            ask(node, GatewayPort::chain).ifPresent(chain -> heights.put(node.name(), chain.height()));
        if (heights.size() < 2) return;
        counted("convergence");
        // a dish may be out for some seconds more, and a node that lost too many links just have begun anew
        long lately = engine.now() - EXCHANGED;
        long due = seen.chain.values().stream()
                .filter(block -> block.at() <= lately)
                .mapToLong(Observations.Committed::height)
                .max()
                .orElse(0);
        for (SimulatedNode node : well) {
            Long height = heights.get(node.name());
            if (height != null && height < due && node.machine().startedAt() <= lately)
                broken(
                        "convergence",
                        "%s is at height %d, and height %d is a minute old: %s"
                                .formatted(node.name(), height, due, heights));
        }
    }

    /** The rules of each height up to a minute ago are followed here from the blocks alone, apart from the protocol. */
    private void rules() {
        long lately = engine.now() - EXCHANGED;
        for (SimulatedNode node : well()) {
            if (node.machine().startedAt() > lately) continue;
            Optional<RulesPort.RulesView> view = ask(node, port -> port.rules().now());
            if (view.isEmpty()) continue;
            counted(RULES);
            RulesHistory expected = seen.seats.rules(node.genesis());
            for (RulesPort.RulesFrom change : view.get().changes())
                if (change.unknown() != null)
                    broken(RULES, "%s does not know %s".formatted(node.name(), change.unknown()));
            if (view.get().height() >= seen.seats.height()
                    && !view.get().history().equals(expected))
                broken(RULES, "%s has %s, but the blocks say %s".formatted(node.name(), view.get(), expected));
        }
    }

    /**
     * Feeds again what was acknowledged, at the node that took it in: it says that it is unchanged, for its own log has it.
     * Another node may not have heard of it yet, when the two did not reach each other until lately.
     */
    private void durable() {
        if (well().size() < fleet.nodes().size()) return; // who keeps the only two copies may be gone for good
        for (Observations.Acknowledged kept : new ArrayList<>(seen.acknowledged.values())) {
            if (!kept.stored()) continue;
            GatewayPort.Feed feed =
                    new GatewayPort.Feed(kept.work().document(), kept.text(), Optional.empty(), Optional.empty());
            Optional<GatewayPort.Receipt> receipt = ask(fleet.node(kept.node()), port -> port.ingest(feed));
            if (receipt.isEmpty()) continue;
            counted("durability");
            if (receipt.get().status() == GatewayPort.Outcome.ACCEPTED)
                broken(
                        "durability",
                        "%s, which %s acknowledged at %s, is gone"
                                .formatted(kept.work().document(), kept.node(), Duration.ofNanos(kept.at())));
        }
    }

    /**
     * Each of the records that is looked at is on every node that is well and had the time to hear of it; its own node
     * proves that it is anchored.
     */
    private void branches() {
        long lately = engine.now() - EXCHANGED;
        List<SimulatedNode> well = well();
        SortedMap<String, Long> seats = seen.seats.now();
        long total = seats.values().stream().mapToLong(Long::longValue).sum();
        long power = well.stream()
                .filter(node -> node.machine().startedAt() <= lately)
                .mapToLong(node -> seats.getOrDefault(node.name(), 0L))
                .sum();
        boolean decides = 3 * power > 2 * total;
        for (SimulatedNode node : well) accuses(node);
        for (Observations.Written written : lookedAt(lately)) {
            boolean ownIsWell = well.stream().anyMatch(node -> node.name().equals(written.node()));
            for (SimulatedNode node : well) {
                if (node.machine().startedAt() > lately && !node.name().equals(written.node())) continue;
                Optional<Boolean> has = ask(
                        node,
                        port -> port.branches()
                                .record(written.branch(), written.id())
                                .thenApply(Optional::isPresent));
                if (has.isEmpty()) continue;
                counted(BRANCHES);
                if (!has.get() && ownIsWell)
                    broken(BRANCHES, "%s lacks %s, written at %s".formatted(node.name(), written.id(), written.node()));
            }
            if (!ownIsWell || !decides) continue;
            Optional<String> why = ask(
                    fleet.node(written.node()),
                    port -> port.branches()
                            .proof(written.branch(), written.id())
                            .handle((proof, failure) ->
                                    proof == null ? String.valueOf(failure.getMessage()) : proves(proof.proof())));
            if (why.isPresent() && !why.get().isEmpty())
                broken(BRANCHES, "%s does not prove %s: %s".formatted(written.node(), written.id(), why.get()));
        }
    }

    /** Who keeps its disk and its key contradicts itself in no branch, so no more authors are caught than others there are. */
    private void accuses(SimulatedNode node) {
        ask(node, port -> port.branches().all())
                .ifPresent(view -> view.branches().stream()
                        .filter(branch -> branch.equivocators() > seen.harmed.size())
                        .forEach(branch -> broken(
                                BRANCHES,
                                "%s counts %d authors of %s as equivocators, and %d could be"
                                        .formatted(
                                                node.name(),
                                                branch.equivocators(),
                                                branch.name(),
                                                seen.harmed.size()))));
    }

    /** Why it proves nothing; empty when it proves. */
    private String proves(String hex) {
        BranchProof proof = ByteReader.readAll(HexFormat.of().parseHex(hex), BranchProof::read);
        return proof.refusal(fleet.nodes().getFirst().genesis()).orElse("");
    }

    private void oneVoice() {
        for (SimulatedNode node : fleet.nodes())
            ask(node, port -> port.provenance().conflicts(Optional.empty())).ifPresent(view -> {
                counted(ONE_VOICE);
                view.conflicts().forEach(conflict -> {
                    Voices against = voices(conflict.challenging());
                    Voices held = voices(conflict.held());
                    if (against.onlyAgents() && against.agents().size() == 1 && !held.onlyAgents())
                        broken(
                                ONE_VOICE,
                                "on %s %s alone contests %s".formatted(node.name(), against.agents(), conflict.held()));
                });
            });
    }

    private static Voices voices(List<ProvenancePort.SideView> side) {
        return Voices.of(side.stream()
                .flatMap(claim -> claim.sources().stream())
                .map(source -> new SourceRef(source.uri(), source.line(), Hash.ZERO))
                .toList());
    }

    private List<Observations.Written> lookedAt(long until) {
        List<Observations.Written> old =
                seen.written.stream().filter(one -> one.at() <= until).toList();
        if (old.size() <= MOST_LOOKED_AT) return old;
        List<Observations.Written> some = new ArrayList<>();
        for (int i = 1; i <= MOST_LOOKED_AT; i++) some.add(old.get((int) ((long) old.size() * i / MOST_LOOKED_AT) - 1));
        return some;
    }

    /** Asks a node and returns its answer; empty when it does not run or does not answer. */
    private <T> Optional<T> ask(SimulatedNode node, Function<GatewayPort, CompletionStage<T>> question) {
        if (node.node() == null) return Optional.empty();
        Object[] answer = new Object[1];
        boolean[] done = new boolean[1];
        node.machine().submit(node.machine().incarnation(), () -> {
            GatewayPort port = node.port();
            if (port == null) {
                done[0] = true;
                return;
            }
            question.apply(port).whenComplete((value, failure) -> {
                answer[0] = value;
                done[0] = true;
            });
        });
        engine.runUntil(() -> done[0], engine.now() + ANSWER);
        @SuppressWarnings("unchecked")
        T value = (T) answer[0];
        return Optional.ofNullable(value);
    }

    /** The meters of all nodes, as they stand. */
    List<RunSummary.NodeMeters> meters() {
        return fleet.nodes().stream()
                .map(node -> RunSummary.NodeMeters.of(node.name(), node.meters()))
                .toList();
    }

    List<RunSummary.Invariant> results() {
        List<RunSummary.Invariant> results = new ArrayList<>();
        TreeSet<String> names = new TreeSet<>(NAMES.keySet());
        more.forEach(invariant -> names.add(invariant.name()));
        for (String name : names) {
            if (!on(name)) continue;
            long times = looks.getOrDefault(name, 0L);
            boolean violated = first != null && first.invariant().equals(name);
            results.add(new RunSummary.Invariant(
                    name,
                    times,
                    violated
                            ? RunSummary.Result.BROKEN
                            : times == 0 ? RunSummary.Result.NEVER_CHECKED : RunSummary.Result.HELD,
                    violated && first != null ? first.message() : unchecked.getOrDefault(name, "")));
        }
        return results;
    }
}
