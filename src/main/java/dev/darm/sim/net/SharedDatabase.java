package dev.darm.sim.net;

import dev.darm.sim.engine.Engine;
import dev.darm.sim.engine.Machine;
import dev.darm.world.FieldStore;
import dev.darm.world.SharedStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The database of Akka Persistence that all nodes of a run share, as they share Cassandra or PostgreSQL in production. It never fails, and no fault of links
 * reaches it. A request takes a while there and a while back, so a node that crashes may have written what it never heard of. An event whose number is taken is
 * refused, as by a primary key: that is what two writers of one entity meet in a split brain.
 */
public final class SharedDatabase {

    /** The bounds of one way. Chosen: a server in the same rack that syncs a fast disk. */
    private static final long FASTEST = 200_000;

    private static final long SLOWEST = 2_000_000;

    private final Engine engine;
    private final RandomGenerator chance;
    private final Map<String, TreeMap<String, byte[]>> actors = new TreeMap<>();

    /** @param fields all of that actor, as they are now */
    private record Place(String actor, Map<String, byte[]> fields, String field) {}

    /** Of all events, in the order in which they came. */
    private final List<Place> order = new ArrayList<>();

    private final Map<String, SharedStore.Change> states = new TreeMap<>();

    /** The same by their offsets. */
    private final TreeMap<Long, SharedStore.Change> changes = new TreeMap<>();

    private long changed;

    public SharedDatabase(Engine engine, RandomGenerator chance) {
        this.engine = engine;
        this.chance = chance;
    }

    /** Gives the incarnation that {@code machine} is in its connection. */
    public void connect(Machine machine) {
        machine.own(SharedStore.class, new Connection(machine));
    }

    private final class Connection implements SharedStore {

        private final Machine machine;
        private final int incarnation;

        /** When the latest request arrives; none overtakes another. */
        private long arrival;

        Connection(Machine machine) {
            this.machine = machine;
            this.incarnation = machine.incarnation();
        }

        /** The reply comes in a step of the machine. */
        private <T> CompletionStage<T> request(String id, Function<TreeMap<String, byte[]>, T> there) {
            return request(() -> there.apply(actors.computeIfAbsent(id, none -> new TreeMap<>())));
        }

        private <T> CompletionStage<T> request(Supplier<T> there) {
            CompletableFuture<T> reply = new CompletableFuture<>();
            arrival = Math.max(arrival + 1, engine.localNow() + chance.nextLong(FASTEST, SLOWEST));
            engine.at(arrival, () -> {
                T result = there.get();
                engine.at(
                        engine.now() + chance.nextLong(FASTEST, SLOWEST),
                        () -> machine.submit(incarnation, () -> reply.complete(result)));
            });
            return reply;
        }

        @Override
        public <T> CompletionStage<T> read(String id, Function<SortedMap<String, byte[]>, T> reading) {
            return request(id, fields -> new TreeMap<>(fields)).thenApply(reading);
        }

        @Override
        public CompletionStage<Void> put(String id, Map<String, byte[]> added, boolean snapshot) {
            return request(id, fields -> {
                        if (!snapshot && FieldStore.isTaken(fields, added)) return true;
                        fields.putAll(added);
                        for (String name : added.keySet())
                            if (!snapshot && !name.equals(HIGHEST)) order.add(new Place(id, fields, name));
                        return false;
                    })
                    .thenAccept(taken -> {
                        if (taken) throw FieldStore.secondWriter(id);
                    });
        }

        @Override
        public CompletionStage<Page> events(long after, Predicate<String> wanted) {
            return request(() -> {
                List<Event> events = new ArrayList<>();
                for (int at = Math.clamp(after, 0, order.size()); at < order.size(); at++) {
                    Place place = order.get(at);
                    if (wanted.test(place.actor) && place.fields.get(place.field) instanceof byte[] bytes)
                        events.add(new Event(at + 1, bytes));
                }
                return new Page(events, Math.max(after, order.size()));
            });
        }

        @Override
        public CompletionStage<State> state(String id) {
            return request(() -> stored(id));
        }

        private State stored(String id) {
            Change latest = states.get(id);
            return latest == null ? State.NONE : latest.state();
        }

        private void store(String id, State next, String tag, long millis) {
            Change before = states.remove(id);
            if (before != null) changes.remove(before.offset());
            if (next.equals(State.NONE)) return;
            Change change = new Change(
                    ++changed, id, next, next.bytes().isEmpty() && before != null ? before.tag() : tag, millis);
            states.put(id, change);
            changes.put(changed, change);
        }

        @Override
        public CompletionStage<List<Change>> changes(long after) {
            return request(() -> List.copyOf(changes.tailMap(after, false).values()));
        }

        @Override
        public CompletionStage<Void> replace(String id, State next, String tag, long millis) {
            return request(() -> {
                        boolean follows = next.equals(State.NONE)
                                || next.revision() == stored(id).revision() + 1;
                        if (follows) store(id, next, tag, millis);
                        return follows;
                    })
                    .thenAccept(follows -> {
                        if (!follows)
                            throw new IllegalStateException(
                                    "the revision %d of %s does not follow that which is stored; is there another writer?"
                                            .formatted(next.revision(), id));
                    });
        }

        @Override
        public CompletionStage<Void> remove(String id, Predicate<String> gone) {
            return request(id, fields -> fields.keySet().removeIf(gone)).thenAccept(any -> {});
        }
    }
}
