package dev.darm.swarm.life;

import dev.darm.swarm.genome.Heredity;
import dev.darm.swarm.genome.Lineage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The division of agents, on the side of the parent and on that of the child: a two-phase commit with presumed abort (Mohan, Lindsay and Obermarck
 * 1986).
 *
 * <pre>
 * parent's node                                 child's node
 * 1 freezes the parent's state
 * 2 asks the broker for a node
 * 3 sends the state            ── Offer ──▶     4 copies it to a device, 5 mutates it,
 *                              ◀─ Prepared ─    6 with its counter at 0, durably
 * 7 resets the counter and
 *   decides, in one record     ── Commit ─▶     8 enters the child in the colony
 * 9 goes on                    ◀── Done ───     9 goes on
 * </pre>
 *
 * <p>Step 7 is the division. Before it a crash leaves the parent as it was, and the copy is told that it is an orphan; after it the ordinal of the
 * child is spent, and the copy is told that it lives. The parent answers questions all the while.
 */
public final class DivisionCore {

    /** The way to other nodes, and to this one. */
    @FunctionalInterface
    public interface Post {

        /** Sends a message when all events so far are durable; it may be lost. */
        void send(String node, DivisionMessage message);
    }

    /** An offer is given up after so many calls of {@link #tick}. */
    static final int OFFER_TICKS = 2;

    /** So long a copy or a decision waits for a node that says nothing: a day, at a tick in five seconds. */
    static final int SILENT_TICKS = 17_280;

    /** Divisions of one node at a time. */
    private static final int MOST_UNDER_WAY = 256;

    private record Attempt(Resident parent, String node, long tick) {}

    private final String self;
    private final Heredity heredity;
    private final Colonies colonies;
    private final ResourceBroker broker;
    private final Complaints complaints;
    private final RandomGenerator random;
    private final Post post;
    private final Map<Long, Attempt> attempts = new LinkedHashMap<>();

    /** The tick at which a copy or a decision was first seen waiting. */
    private Map<Long, Long> waitingSince = Map.of();

    private long ticks;

    public DivisionCore(
            String self,
            Heredity heredity,
            Colonies colonies,
            ResourceBroker broker,
            Complaints complaints,
            RandomGenerator random,
            Post post) {
        this.self = self;
        this.heredity = heredity;
        this.colonies = colonies;
        this.broker = broker;
        this.complaints = complaints;
        this.random = random;
        this.post = post;
    }

    /** Begins the division of an agent, if it is due and some node takes a child. */
    public void divideIfDue(Resident parent) {
        if (!parent.lives() || parent.dividing || attempts.size() >= MOST_UNDER_WAY) return;
        if (!colonies.rules()
                .isDue(parent.counter(), parent.fitness(), parent.colony().meanFitness())) return;
        if (parent.lineage().isLast() || parent.career().children() == Integer.MAX_VALUE) return;
        broker.nodeForChild().ifPresent(node -> {
            long attempt = random.nextLong();
            parent.dividing = true;
            attempts.put(attempt, new Attempt(parent, node, ticks));
            Lineage child = parent.lineage().child(parent.career().children() + 1);
            post.send(
                    node,
                    new DivisionMessage.Offer(attempt, parent.lineage().id(), child, parent.memory, parent.fitness()));
        });
    }

    public void on(String from, DivisionMessage message) {
        switch (message) {
            case DivisionMessage.Offer offer -> onOffer(from, offer);
            case DivisionMessage.Decline(long attempt) -> end(from, attempt).ifPresent(parent -> broker.failed(from));
            case DivisionMessage.Prepared(long attempt) -> onPrepared(from, attempt);
            case DivisionMessage.Commit(long attempt) -> onCommit(from, attempt);
            case DivisionMessage.Abort(long attempt) -> copy(from, attempt).ifPresent(this::reap);
            case DivisionMessage.Done(long attempt) -> {
                if (isDecided(from, attempt)) colonies.happen(List.of(new LifeEvent.HandedOver(attempt)));
            }
        }
    }

    private void onOffer(String from, DivisionMessage.Offer offer) {
        if (colonies.copies.containsKey(offer.attempt())) return;
        long waiting = colonies.copies.values().stream()
                .filter(copy -> copy.parentNode().equals(from))
                .count();
        Optional<Colony> home = isSound(from, offer) && waiting < MOST_UNDER_WAY
                ? broker.homeForChild(from, waiting)
                : Optional.empty();
        if (home.isEmpty()) {
            post.send(from, new DivisionMessage.Decline(offer.attempt()));
            return;
        }
        // a fitness that this node has not seen earned gives no head start
        double fitness = from.equals(self)
                ? offer.fitness()
                : Math.min(offer.fitness(), home.get().meanFitness());
        AgentState child = new AgentState(
                offer.child(), heredity.inherited(offer.memory(), offer.child()), Career.newborn(fitness));
        colonies.happen(
                List.of(new LifeEvent.Copied(offer.attempt(), from, home.get().device(), child)));
        post.send(from, new DivisionMessage.Prepared(offer.attempt()));
    }

    private boolean isSound(String from, DivisionMessage.Offer offer) {
        Lineage child = offer.child();
        if (child.generation() == 0 || child.ancestor(child.generation() - 1).id() != offer.parent()) {
            complaints.note(
                    from, Complaints.Kind.FALSE_LINEAGE, child.brief() + " is no child of the agent that divides");
            return false;
        }
        return complaints.isFitness(from, offer.fitness());
    }

    private void onPrepared(String from, long attempt) {
        end(from, attempt)
                .filter(parent -> parent.lives() && parent.colony().online)
                .ifPresent(parent -> {
                    colonies.happen(List.of(
                            new LifeEvent.Worked(
                                    parent.colony().device(),
                                    parent.lineage().id(),
                                    parent.career().divided()),
                            new LifeEvent.Decided(attempt, from)));
                    broker.divided();
                });
        post.send(
                from,
                isDecided(from, attempt) ? new DivisionMessage.Commit(attempt) : new DivisionMessage.Abort(attempt));
    }

    private void onCommit(String from, long attempt) {
        Optional<LifeEvent.Copied> copy = copy(from, attempt);
        if (copy.isEmpty() || bear(copy.get())) post.send(from, new DivisionMessage.Done(attempt));
    }

    /** False while the child has to wait: its device is off, or full of agents that may not end. */
    private boolean bear(LifeEvent.Copied copy) {
        Colony colony = colonies.of(copy.device());
        if (!colony.online) return false;
        Lineage child = copy.child().lineage();
        if (colony.find(child.id()).isPresent()) {
            complaints.note(copy.parentNode(), Complaints.Kind.FALSE_LINEAGE, child.brief() + " lives here already");
            reap(copy);
            return true;
        }
        List<LifeEvent> events = new ArrayList<>();
        if (!broker.hasRoom(colony)) {
            Optional<Resident> leaving = colonies.givingWay(colony);
            if (leaving.isEmpty()) return false;
            events.add(Colonies.death(leaving.get()));
        }
        events.add(Colonies.birth(colony, copy.child()));
        events.add(new LifeEvent.CopyGone(copy.attempt()));
        colonies.happen(events);
        return true;
    }

    /** Repeats what was not answered, and gives up what has waited too long. To be called every five seconds. */
    public void tick() {
        ticks++;
        new LinkedHashMap<>(attempts).forEach((number, attempt) -> {
            if (ticks - attempt.tick() < OFFER_TICKS) return;
            end(attempt.node(), number);
            broker.failed(attempt.node());
        });
        Map<Long, Long> waiting = new HashMap<>();
        for (LifeEvent.Copied copy : List.copyOf(colonies.copies.values())) {
            if (isOverdue(copy.attempt(), waiting)) reap(copy);
            else post.send(copy.parentNode(), new DivisionMessage.Prepared(copy.attempt()));
        }
        for (LifeEvent.Decided decision : List.copyOf(colonies.decisions.values())) {
            if (isOverdue(decision.attempt(), waiting))
                colonies.happen(List.of(new LifeEvent.HandedOver(decision.attempt())));
            else post.send(decision.childNode(), new DivisionMessage.Commit(decision.attempt()));
        }
        waitingSince = waiting;
    }

    private boolean isOverdue(long attempt, Map<Long, Long> waiting) {
        long since = waitingSince.getOrDefault(attempt, ticks);
        waiting.put(attempt, since);
        return ticks - since >= SILENT_TICKS;
    }

    /** Ends an open attempt with that node, and gives its parent. */
    private Optional<Resident> end(String node, long number) {
        Attempt attempt = attempts.get(number);
        if (attempt == null || !attempt.node().equals(node)) return Optional.empty();
        attempts.remove(number);
        attempt.parent().dividing = false;
        return Optional.of(attempt.parent());
    }

    private boolean isDecided(String node, long attempt) {
        return new LifeEvent.Decided(attempt, node).equals(colonies.decisions.get(attempt));
    }

    private Optional<LifeEvent.Copied> copy(String node, long attempt) {
        return Optional.ofNullable(colonies.copies.get(attempt))
                .filter(copy -> copy.parentNode().equals(node));
    }

    private void reap(LifeEvent.Copied copy) {
        colonies.happen(List.of(new LifeEvent.CopyGone(copy.attempt())));
    }
}
