package dev.darm.swarm.life;

import dev.darm.swarm.genome.Lineage;
import dev.darm.swarm.genome.MemoryVector;
import org.jspecify.annotations.Nullable;

/** An agent as its colony knows it. Only the colony changes it. */
public final class Resident {

    private final Colony colony;
    private final Lineage lineage;
    MemoryVector memory;

    // Its career, which changes with each question. As a record of its own that would be a million objects for the
    // collector to carry into the old generation.
    private double fitness;
    private long judged;
    private long counter;
    private int children;
    private long usedAt;
    private String niche = "";
    private int lead;

    private @Nullable Object attachment;

    /** Its index in the colony; -1 when it has ended. */
    int place;

    boolean careerUnsaved;
    boolean memoryUnsaved;
    boolean dividing;

    Resident(Colony colony, AgentState state, int place) {
        this.colony = colony;
        this.lineage = state.lineage();
        this.memory = state.memory();
        careerIs(state.career());
        this.place = place;
    }

    public Colony colony() {
        return colony;
    }

    public Lineage lineage() {
        return lineage;
    }

    public Career career() {
        return new Career(fitness, judged, counter, children, usedAt, niche, lead);
    }

    void careerIs(Career career) {
        fitness = career.fitness();
        judged = career.judged();
        counter = career.counter();
        children = career.children();
        usedAt = career.usedAt();
        niche = career.niche();
        lead = career.lead();
    }

    /** Counts a question, at that age of its colony. */
    void asked(long age) {
        counter++;
        usedAt = age;
    }

    /** That of its {@link #career}, 0 to 1. */
    public double fitness() {
        return fitness;
    }

    /** The questions since its birth or its last division. */
    long counter() {
        return counter;
    }

    /** Whatever its {@linkplain Colonies.Keeper keeper} has attached, so as not to look for it among all; null before that. */
    public @Nullable Object attachment() {
        return attachment;
    }

    public void attach(Object kept) {
        attachment = kept;
    }

    public boolean lives() {
        return place >= 0;
    }

    public AgentState state() {
        return new AgentState(lineage, memory, career());
    }
}
