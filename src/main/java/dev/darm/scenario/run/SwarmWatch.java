package dev.darm.scenario.run;

import dev.darm.codec.Hash;
import dev.darm.dht.DhtEntry;
import dev.darm.scenario.SwarmPlan;
import dev.darm.scenario.report.RunSummary;
import dev.darm.scenario.report.SwarmSummary;
import dev.darm.swarm.SwarmCommand;
import dev.darm.swarm.SwarmReply;
import dev.darm.swarm.census.Census;
import dev.darm.swarm.census.MullerPlot;
import dev.darm.swarm.census.Niche;
import dev.darm.swarm.census.Population;
import dev.darm.swarm.census.Specialisation;
import dev.darm.swarm.census.Specimen;
import dev.darm.swarm.life.AgentState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** The looks of a run at its swarm: the curves of the report, and the swarm's invariants. */
final class SwarmWatch {

    private static final String POPULATION = "swarm-population";
    private static final String ONE_CHILD = "swarm-one-child";
    private static final String MEMORIES = "swarm-memories";

    /** The invariants that a run with a swarm has besides the others. */
    static final Set<String> NAMES = Set.of(POPULATION, ONE_CHILD, MEMORIES);

    /** The questions of a run are counted in so many parts, and after each the agents. */
    static final int PARTS = 40;

    private static final String ALL = "all";

    /** Questions of one topic, by the part of the run. */
    private static final class Score {
        final long[] asked = new long[PARTS];
        final long[] right = new long[PARTS];

        double share(int from, int to) {
            return (double) Arrays.stream(right, from, to).sum()
                    / Math.max(1, Arrays.stream(asked, from, to).sum());
        }
    }

    private record Sighting(long at, Population population, List<Specimen> sample) {}

    private record Check(String name, Supplier<Optional<String>> always, Supplier<Optional<String>> last)
            implements Invariant {
        @Override
        public Optional<String> look(Fleet fleet) {
            return always.get();
        }

        @Override
        public Optional<String> atEnd(Fleet fleet) {
            return last.get();
        }
    }

    private final Fleet fleet;
    private final SwarmPlan plan;
    private final SwarmLine line;
    private final int lessons;
    private final TreeMap<String, Score> scores = new TreeMap<>();
    private final TreeMap<String, Census> censuses = new TreeMap<>();
    private final List<Sighting> sightings = new ArrayList<>();
    private Optional<String> miscounted = Optional.empty();
    private boolean importing;
    private long answered;
    private double latencyMs;

    SwarmWatch(Fleet fleet, SwarmPlan plan, SwarmLine line, int lessons) {
        this.fleet = fleet;
        this.plan = plan;
        this.line = line;
        this.lessons = lessons;
    }

    void begin() {
        for (int part = 0; part <= PARTS; part++) fleet.engine().at(start(part), this::count);
    }

    private long start(int part) {
        return plan.from().toNanos() + plan.until().minus(plan.from()).toNanos() / PARTS * part;
    }

    void importing(boolean still) {
        importing = still;
    }

    /** Ends the run: the nodes have refused the swarm for good. */
    void neverStarts(String why) {
        miscounted = Optional.of("the swarm does not start: " + why);
    }

    private Score score(String topic) {
        return scores.computeIfAbsent(topic, any -> new Score());
    }

    void asked(int part, String topic) {
        score(ALL).asked[part]++;
        if (!topic.equals(ALL)) score(topic).asked[part]++;
    }

    void answered(int part, String topic, boolean right, double afterMs) {
        answered++;
        latencyMs += afterMs;
        if (!right) return;
        score(ALL).right[part]++;
        if (!topic.equals(ALL)) score(topic).right[part]++;
    }

    /** Of a node that is down its last count stands. */
    private void count() {
        for (SimulatedNode node : fleet.nodes())
            line.ask(node, replyTo -> new SwarmCommand.Look(true, replyTo), reply -> {
                Census own = ((SwarmReply.Seen) reply).censuses().get(node.name());
                if (own == null) return;
                censuses.put(node.name(), own);
                if (own.population() != own.births() - own.deaths())
                    miscounted = Optional.of("%s has %d agents after %d births and %d deaths"
                            .formatted(node.name(), own.population(), own.births(), own.deaths()));
            });
        long at = fleet.engine().now();
        fleet.engine()
                .at(
                        at + 1_000_000_000L,
                        () -> sightings.add(new Sighting(
                                at, Population.of(censuses.values()), Population.sample(censuses.values()))));
    }

    List<Invariant> invariants() {
        return List.of(
                new Check(POPULATION, () -> miscounted, this::unstarted),
                new Check(ONE_CHILD, Optional::empty, this::twins),
                new Check(MEMORIES, Optional::empty, this::forgotten));
    }

    private Optional<String> unstarted() {
        if (importing)
            return Optional.of(
                    "the import of the saved swarm never came to its end; it needs all nodes that it began with");
        return censuses.isEmpty() ? Optional.of("the swarm never started") : miscounted;
    }

    /** Two children of one division would have one lineage. */
    private Optional<String> twins() {
        Set<Long> ids = new HashSet<>();
        for (SimulatedNode node : fleet.nodes())
            for (SwarmReply.AgentPage page = agents(node, "", 0);
                    !page.agents().isEmpty();
                    page = agents(
                            node,
                            page.devices().getLast(),
                            page.agents().getLast().lineage().id()))
                for (AgentState agent : page.agents())
                    if (!ids.add(agent.lineage().id()))
                        return Optional.of(agent.lineage().brief() + " lives twice, once on " + node.name());
        return ids.isEmpty() ? Optional.of("no node listed an agent") : Optional.empty();
    }

    private SwarmReply.AgentPage agents(SimulatedNode node, String device, long id) {
        return line.await(
                        node,
                        SwarmReply.AgentPage.class,
                        replyTo -> new SwarmCommand.ListAgents(node.name(), device, id, replyTo))
                .orElse(new SwarmReply.AgentPage(List.of(), List.of()));
    }

    private Optional<String> forgotten() {
        Set<Hash> taught = new HashSet<>();
        for (SimulatedNode node : fleet.nodes())
            for (List<DhtEntry> page = entries(node, Optional.empty());
                    !page.isEmpty();
                    page = entries(node, Optional.of(page.getLast().id())))
                page.stream().filter(DhtEntry::pinned).forEach(entry -> taught.add(entry.id()));
        return taught.size() == lessons
                ? Optional.empty()
                : Optional.of("the nodes that run hold %d of the %d sentences that were taught"
                        .formatted(taught.size(), lessons));
    }

    private List<DhtEntry> entries(SimulatedNode node, Optional<Hash> after) {
        return line.await(
                        node,
                        SwarmReply.MemoryPage.class,
                        replyTo -> new SwarmCommand.ListMemories(node.name(), after, replyTo))
                .map(SwarmReply.MemoryPage::entries)
                .orElse(List.of());
    }

    SwarmSummary summary() {
        Score all = score(ALL);
        int reached = PARTS;
        while (reached > 1 && all.asked[reached - 1] == 0) reached--;
        List<RunSummary.Series> satisfaction = new ArrayList<>();
        scores.forEach((topic, score) -> satisfaction.add(new RunSummary.Series(
                topic,
                IntStream.range(0, PARTS)
                        .filter(part -> score.asked[part] > 0)
                        .mapToObj(part -> new RunSummary.Point(start(part), 100 * score.share(part, part + 1)))
                        .toList())));
        return new SwarmSummary(
                Population.of(censuses.values()),
                Arrays.stream(all.asked).sum(),
                answered,
                Arrays.stream(all.right).sum(),
                latencyMs / Math.max(1, answered),
                all.share(0, PARTS / 20),
                all.share(reached - Math.max(1, reached / 5), reached),
                satisfaction,
                List.of(
                        series("agents", one -> one.population().agents()),
                        series("births", one -> one.population().births()),
                        series("deaths", one -> one.population().deaths())),
                series("mean", one -> one.population().generation()),
                series("made up", SwarmWatch::percentMadeUp),
                Niche.of(Population.sample(censuses.values())),
                Specialisation.of(Population.sample(censuses.values())),
                MullerPlot.of(sightings.stream().map(Sighting::sample).toList()));
    }

    private static double percentMadeUp(Sighting sighting) {
        double madeUp = sighting.sample().stream()
                .filter(one -> one.lineage().descendsFrom(SwarmLies.MADE_UP))
                .mapToDouble(Specimen::weight)
                .sum();
        return 100 * madeUp / Math.max(1, sighting.population().agents());
    }

    private RunSummary.Series series(String name, ToDoubleFunction<Sighting> figure) {
        return new RunSummary.Series(
                name,
                sightings.stream()
                        .map(one -> new RunSummary.Point(one.at(), figure.applyAsDouble(one)))
                        .toList());
    }
}
