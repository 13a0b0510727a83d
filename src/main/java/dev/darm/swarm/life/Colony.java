package dev.darm.swarm.life;

import dev.darm.swarm.genome.Lineage;
import dev.darm.swarm.genome.MemoryVector;
import dev.darm.swarm.genome.QuestionVector;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** The agents of one device. To draw, add or end one costs about the same however many there are. */
public final class Colony {

    /** Of so many that are drawn the least fit gives way to a child (tournament selection). */
    private static final int DRAWN_TO_GIVE_WAY = 4;

    private final String device;
    private final List<Resident> residents = new ArrayList<>();
    private final TreeMap<Long, Resident> byId = new TreeMap<>();

    /** The lineages that are to be kept, and how many of each live here. */
    private final Map<Lineage, Integer> kept = new TreeMap<>();

    private double fitnessSum;
    private int swept;
    long births;
    long deaths;

    /** Seconds that it has run. Not the clock: a swarm that was switched off for a year has not gone unused. */
    long age;

    boolean online;

    Colony(String device) {
        this.device = device;
    }

    public String device() {
        return device;
    }

    public int population() {
        return residents.size();
    }

    public long births() {
        return births;
    }

    public long deaths() {
        return deaths;
    }

    /** In no particular order. */
    public List<Resident> residents() {
        return Collections.unmodifiableList(residents);
    }

    /** Those with a higher id, in the order of their ids. */
    Collection<Resident> after(long id) {
        return byId.tailMap(id, false).values();
    }

    Optional<Resident> find(long id) {
        return Optional.ofNullable(byId.get(id));
    }

    double meanFitness() {
        return residents.isEmpty() ? Career.UNKNOWN_FITNESS : Math.clamp(fitnessSum / residents.size(), 0, 1);
    }

    /** Adds an agent, or brings it up to date. */
    Resident put(AgentState state) {
        Resident known = byId.get(state.lineage().id());
        if (known != null) {
            known.memory = state.memory();
            update(known, state.career());
            return known;
        }
        Resident added = new Resident(this, state, residents.size());
        residents.add(added);
        byId.put(state.lineage().id(), added);
        count(added, 1);
        return added;
    }

    void update(Resident resident, Career career) {
        fitnessSum += career.fitness() - resident.fitness();
        resident.careerIs(career);
    }

    void remove(Resident resident) {
        Resident last = residents.removeLast();
        if (last.place != resident.place) {
            last.place = resident.place;
            residents.set(last.place, last);
        }
        resident.place = -1;
        byId.remove(resident.lineage().id());
        count(resident, -1);
    }

    private void count(Resident resident, int change) {
        fitnessSum += change * resident.fitness();
        kept.replaceAll((lineage, living) -> resident.lineage().descendsFrom(lineage) ? living + change : living);
    }

    void keep(List<Lineage> lineages) {
        kept.clear();
        for (Lineage lineage : lineages)
            kept.put(lineage, (int) residents.stream()
                    .filter(one -> one.lineage().descendsFrom(lineage))
                    .count());
    }

    /** Each device keeps its own last one, so no two have to agree on whose is the last of all. */
    private boolean mayEnd(Resident resident) {
        for (Map.Entry<Lineage, Integer> lineage : kept.entrySet())
            if (lineage.getValue() == 1 && resident.lineage().descendsFrom(lineage.getKey())) return false;
        return !resident.dividing;
    }

    /** Up to {@code seats} different agents to answer a question. For each seat {@code candidates} are drawn; the one whose memory fits the question best takes it. */
    List<Resident> panel(QuestionVector question, int seats, int candidates, RandomGenerator random) {
        if (residents.size() <= seats) return List.copyOf(residents);
        List<Resident> panel = new ArrayList<>(seats);
        while (panel.size() < seats) {
            // for all open seats at once: in a large swarm no agent is in a cache of the processor, and so the waits
            // overlap
            Resident[] drawn = new Resident[candidates * (seats - panel.size())];
            for (int i = 0; i < drawn.length; i++) drawn[i] = residents.get(random.nextInt(residents.size()));
            MemoryVector[] memories = new MemoryVector[drawn.length];
            for (int i = 0; i < drawn.length; i++) memories[i] = drawn[i].memory;
            float[] affinities = MemoryVector.affinities(question, memories);
            for (int first = 0; first < drawn.length; first += candidates) {
                int best = -1;
                for (int i = first; i < first + candidates; i++)
                    if ((best < 0 || affinities[i] > affinities[best]) && !panel.contains(drawn[i])) best = i;
                if (best >= 0) panel.add(drawn[best]);
            }
        }
        return panel;
    }

    /** The agent that makes room for a child: an unfit one, or without selection any. Empty when none may end. */
    Optional<Resident> givingWay(boolean selection, RandomGenerator random) {
        List<Resident> drawn = new ArrayList<>();
        for (int i = 0; i < (selection ? DRAWN_TO_GIVE_WAY : 1) && !residents.isEmpty(); i++)
            drawn.add(residents.get(random.nextInt(residents.size())));
        return drawn.stream()
                .filter(this::mayEnd)
                .min(Comparator.comparingDouble(Resident::fitness))
                .or(() -> residents.stream().filter(this::mayEnd).findFirst());
    }

    /** Looks at the next agent in turn, and gives it if it went unused for so long. The last one stays, to found the colony anew. */
    Optional<Resident> nextIfUnused(long seconds) {
        if (residents.size() < 2) return Optional.empty();
        swept = (swept + 1) % residents.size();
        return Optional.of(residents.get(swept))
                .filter(one -> age - one.career().usedAt() > seconds && mayEnd(one));
    }
}
