package dev.darm.swarm.life;

import dev.darm.swarm.genome.Lineage;
import dev.darm.swarm.genome.MemoryVector;
import dev.darm.swarm.genome.QuestionVector;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The colonies of one node, and all else of them that outlasts a crash. Births, deaths and the steps of a division are written when they happen;
 * counters, fitness and memory at each {@link #save}.
 */
public final class Colonies {

    /** The surroundings of the colonies. */
    public interface Keeper {

        /** Writes events as one record. */
        void write(List<LifeEvent> events);

        void born(Resident agent);

        void died(Resident agent);
    }

    private static final int EVENTS_A_RECORD = 256;

    /** Each agent is looked at so often in the time after which it counts as unused. */
    private static final int SWEEPS = 4;

    private static final long MOST_UNSAVED_SECONDS = 3_600;

    private final LifeRules rules;
    private final int limit;
    private final RandomGenerator random;
    private final Keeper keeper;
    private final TreeMap<String, Colony> byDevice = new TreeMap<>();
    private final List<Resident> unsaved = new ArrayList<>();
    private List<Colony> online = List.of();
    private List<Lineage> kept = List.of();
    private long population;
    private long unsavedSeconds;

    final TreeMap<Long, LifeEvent.Copied> copies = new TreeMap<>();
    final TreeMap<Long, LifeEvent.Decided> decisions = new TreeMap<>();

    /** @param limit the most agents on one device */
    public Colonies(LifeRules rules, int limit, RandomGenerator random, Keeper keeper) {
        this.rules = rules;
        this.limit = limit;
        this.random = random;
        this.keeper = keeper;
    }

    LifeRules rules() {
        return rules;
    }

    /** The most agents on one device. */
    public int limit() {
        return limit;
    }

    /** The agents of all devices, on or off. */
    public long population() {
        return population;
    }

    /** By the names of their devices. */
    public Collection<Colony> all() {
        return Collections.unmodifiableCollection(byDevice.values());
    }

    /** Those whose devices are on. */
    public List<Colony> online() {
        return online;
    }

    /** The colony of a device; an empty one when it had none. */
    public Colony of(String device) {
        return byDevice.computeIfAbsent(device, name -> {
            Colony colony = new Colony(name);
            colony.keep(kept);
            return colony;
        });
    }

    /** From now on these devices are on, and no others. */
    public void devicesAre(Collection<String> devices) {
        online.forEach(colony -> colony.online = false);
        online = devices.stream().map(this::of).toList();
        online.forEach(colony -> colony.online = true);
    }

    /** From now on the last agents of these lineages do not end. */
    public void keep(List<Lineage> lineages) {
        kept = lineages;
        byDevice.values().forEach(colony -> colony.keep(lineages));
    }

    /** Takes in an event of the log; the keeper is told nothing. */
    public void replay(LifeEvent event) {
        switch (event) {
            case LifeEvent.Born(String device, AgentState agent) -> {
                put(of(device), agent);
                of(device).births++;
            }
            case LifeEvent.Died(String device, long id) ->
                of(device).find(id).ifPresent(agent -> {
                    agent.colony().remove(agent);
                    agent.colony().deaths++;
                    population--;
                });
            case LifeEvent.Saved(String device, AgentState agent) -> put(of(device), agent);
            case LifeEvent.Worked(String device, long id, Career career) ->
                of(device).find(id).ifPresent(agent -> agent.colony().update(agent, career));
            case LifeEvent.Counted counted -> {
                Colony colony = of(counted.device());
                colony.births = counted.births();
                colony.deaths = counted.deaths();
                colony.age = counted.age();
            }
            case LifeEvent.Copied copy -> copies.put(copy.attempt(), copy);
            case LifeEvent.CopyGone(long attempt) -> copies.remove(attempt);
            case LifeEvent.Decided decision -> decisions.put(decision.attempt(), decision);
            case LifeEvent.HandedOver(long attempt) -> decisions.remove(attempt);
        }
    }

    private void put(Colony colony, AgentState agent) {
        population -= colony.population();
        colony.put(agent);
        population += colony.population();
    }

    /** Writes events, and lets them happen. */
    void happen(List<LifeEvent> events) {
        keeper.write(events);
        for (LifeEvent event : events) {
            if (event instanceof LifeEvent.Died(String device, long id))
                of(device).find(id).ifPresent(keeper::died);
            replay(event);
            if (event instanceof LifeEvent.Born(String device, AgentState agent))
                of(device).find(agent.lineage().id()).ifPresent(keeper::born);
        }
    }

    static LifeEvent birth(Colony colony, AgentState agent) {
        return new LifeEvent.Born(
                colony.device(),
                new AgentState(agent.lineage(), agent.memory(), agent.career().arrived(colony.age)));
    }

    static LifeEvent death(Resident agent) {
        return new LifeEvent.Died(agent.colony().device(), agent.lineage().id());
    }

    /** Lets agents that come from no division live on a device, all or none; those that are there already stay as they are. */
    public void settle(String device, List<AgentState> agents) {
        Colony colony = of(device);
        Map<Long, LifeEvent> births = new LinkedHashMap<>();
        for (AgentState agent : agents)
            if (colony.find(agent.lineage().id()).isEmpty())
                births.put(agent.lineage().id(), birth(colony, agent));
        if (!births.isEmpty()) happen(List.copyOf(births.values()));
    }

    /**
     * Draws agents of one device that is on to answer a question, and counts it for them; none when no such device has any.
     *
     * @param candidates for each seat, 1 or more: the one whose memory fits the question best takes it
     */
    public List<Resident> ask(QuestionVector question, int seats, int candidates) {
        int first = online.isEmpty() ? 0 : random.nextInt(online.size());
        for (int i = 0; i < online.size(); i++) {
            Colony colony = online.get((first + i) % online.size());
            List<Resident> panel = colony.panel(question, seats, candidates, random);
            for (Resident agent : panel) {
                agent.asked(colony.age);
                changed(agent);
            }
            if (!panel.isEmpty()) return panel;
        }
        return List.of();
    }

    /** Gives an agent a reward of 0 to 1 for an answer on a topic. */
    public void reward(Resident agent, double reward, String topic) {
        if (!agent.lives()) return;
        agent.colony().update(agent, agent.career().rewarded(reward, topic, rules.fitnessDecay()));
        changed(agent);
    }

    /** Notes the memory that an agent has now. */
    public void remember(Resident agent, MemoryVector memory) {
        if (!agent.lives()) return;
        agent.memory = memory;
        agent.memoryUnsaved = true;
        changed(agent);
    }

    private void changed(Resident agent) {
        if (!agent.careerUnsaved) unsaved.add(agent);
        agent.careerUnsaved = true;
    }

    /** Lets the colonies that are on grow older, and ends agents that went unused or are beyond a limit that was lowered. */
    public void age(long seconds) {
        long unused = rules.unusedAfter().toSeconds();
        unsavedSeconds += seconds;
        for (Colony colony : online) {
            colony.age += seconds;
            long looks = colony.age > unused ? Math.ceilDiv(SWEEPS * seconds * colony.population(), unused) : 0;
            for (long i = 0; i < looks; i++) colony.nextIfUnused(unused).ifPresent(this::end);
            for (int over = colony.population() - limit; over > 0; over--)
                givingWay(colony).ifPresent(this::end);
        }
    }

    private void end(Resident agent) {
        happen(List.of(death(agent)));
    }

    Optional<Resident> givingWay(Colony colony) {
        return colony.givingWay(rules.selection() > 0, random);
    }

    /** Writes what has changed since the last time; when no agent has, only the colonies' ages, once an hour. */
    public void save() {
        if (unsaved.isEmpty() && unsavedSeconds < MOST_UNSAVED_SECONDS) return;
        unsavedSeconds = 0;
        write(Stream.concat(
                unsaved.stream()
                        .filter(Resident::lives)
                        .map(agent -> agent.memoryUnsaved
                                ? saved(agent)
                                : new LifeEvent.Worked(
                                        agent.colony().device(), agent.lineage().id(), agent.career())),
                counts()));
        for (Resident agent : unsaved) {
            agent.careerUnsaved = false;
            agent.memoryUnsaved = false;
        }
        unsaved.clear();
    }

    /** Writes all of the state, after which nothing older is needed. */
    public void saveAll() {
        for (Colony colony : byDevice.values())
            write(colony.residents().stream().map(Colonies::saved));
        write(Stream.concat(counts(), Stream.concat(copies.values().stream(), decisions.values().stream())));
    }

    private static LifeEvent saved(Resident agent) {
        return new LifeEvent.Saved(agent.colony().device(), agent.state());
    }

    private Stream<LifeEvent> counts() {
        return byDevice.values().stream()
                .map(colony -> new LifeEvent.Counted(colony.device(), colony.births, colony.deaths, colony.age));
    }

    private void write(Stream<LifeEvent> events) {
        events.gather(java.util.stream.Gatherers.windowFixed(EVENTS_A_RECORD)).forEachOrdered(keeper::write);
    }

    /** At most {@code most} agents that follow the one of that device and id, by device and then by id. */
    public List<Resident> page(String device, long id, int most) {
        List<Resident> page = new ArrayList<>();
        for (Colony colony : byDevice.tailMap(device, true).values())
            for (Resident agent : colony.after(colony.device().equals(device) ? id : Long.MIN_VALUE)) {
                if (page.size() >= most) return page;
                page.add(agent);
            }
        return page;
    }
}
