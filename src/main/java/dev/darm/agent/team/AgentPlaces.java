package dev.darm.agent.team;

import dev.darm.metrics.Meter;
import dev.darm.metrics.Meters;
import java.util.ArrayList;
import java.util.List;

/** A node's share of the fabric's quota of agents. A run takes the places of all its agents before it begins, so that none ends halfway for want of one. Safe for threads. */
public final class AgentPlaces {

    private final int share;
    private final Meters meters;
    private final List<Runnable> waiting = new ArrayList<>();
    private int taken;

    /** @param share 0 or more */
    public AgentPlaces(int share, Meters meters) {
        this.share = share;
        this.meters = meters;
    }

    int share() {
        return share;
    }

    /** Takes all of {@code wanted}, or none; tells which. */
    synchronized boolean take(int wanted) {
        if (wanted > share - taken) return false;
        taken += wanted;
        meters.set(Meter.TEAM_AGENTS, taken);
        return true;
    }

    void giveBack(int places) {
        if (places == 0) return;
        List<Runnable> told;
        synchronized (this) {
            taken -= places;
            meters.set(Meter.TEAM_AGENTS, taken);
            told = List.copyOf(waiting);
            waiting.clear();
        }
        told.forEach(Runnable::run);
    }

    /** Runs {@code then} once, when places are given back next; at once where none is taken. */
    void whenFreed(Runnable then) {
        synchronized (this) {
            if (taken > 0) {
                waiting.add(then);
                return;
            }
        }
        then.run();
    }

    /** In words, for who is refused {@code wanted}. */
    synchronized String whyNot(int wanted) {
        return "it takes %d agents, and this node's share of the fleet's is %d%s (darm.fabric.most-agents)"
                .formatted(wanted, share, taken == 0 ? "" : ", of which other runs have " + taken);
    }
}
