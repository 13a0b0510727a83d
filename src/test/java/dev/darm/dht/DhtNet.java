package dev.darm.dht;

import static java.util.Objects.requireNonNull;

import dev.darm.codec.Hash;
import dev.darm.codec.SplitMix64;
import dev.darm.dht.Dht.Found;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/** The cores of some nodes in virtual time: a message takes 10 ms, a commit 5 ms, and a node that stops keeps only what was committed. */
final class DhtNet {

    private static final long LINK_NANOS = 10_000_000;
    private static final long COMMIT_NANOS = 5_000_000;

    private record Due(long at, long order, Runnable action) {}

    private static final class Running {
        final DhtCore core;
        final long started;
        long tickAt = Long.MAX_VALUE;

        Running(DhtCore core, long started) {
            this.core = core;
            this.started = started;
        }
    }

    final List<String> warnings = new ArrayList<>();
    final SortedSet<String> cluster = new TreeSet<>();

    /** The nodes whose battery is low. */
    final Set<String> sparing = new TreeSet<>();

    /** Sees each message with its receiver, and says whether it is lost. */
    BiPredicate<String, DhtMessage> loses = (to, message) -> false;

    private final KeySpace keys;
    private final DhtSettings settings;
    private final TreeMap<String, Running> running = new TreeMap<>();
    private final Map<String, Map<Hash, EntryRow>> disks = new TreeMap<>();
    private final PriorityQueue<Due> agenda =
            new PriorityQueue<>(Comparator.comparingLong(Due::at).thenComparingLong(Due::order));
    private long nanos;
    private long order;

    /** A cluster of the nodes n0, n1 and so on, none of which has started its table. */
    DhtNet(KeySpace keys, String settings, int nodes) {
        this.keys = keys;
        this.settings = DhtSamples.settings(settings);
        for (int i = 0; i < nodes; i++) cluster.add("n" + i);
    }

    DhtNet startAll(int devicesEach) {
        for (String node : cluster) start(node, devicesEach);
        pass(1);
        return this;
    }

    void start(String node, int devices) {
        cluster.add(node);
        List<EntryRow> rows = List.copyOf(disk(node).values());
        running.put(
                node,
                new Running(
                        new DhtCore(
                                node,
                                keys,
                                settings,
                                rows,
                                SplitMix64.mix(++order),
                                () -> sparing.contains(node),
                                warnings::add),
                        nanos));
        for (String each : running.keySet()) {
            SortedSet<String> arrived = new TreeSet<>(each.equals(node) ? running.keySet() : Set.of(node));
            arrived.remove(each);
            step(each, core -> core.clusterIs(cluster));
            step(each, core -> core.inReach(running.navigableKeySet(), arrived));
        }
        step(node, core -> core.devicesAre(DhtSamples.devices(node, devices)));
    }

    void stop(String node) {
        running.remove(node);
        for (String each : running.keySet())
            step(each, core -> core.inReach(running.navigableKeySet(), new TreeSet<>()));
    }

    /** Switches a device off if it is on, and on if it is off. */
    void toggle(String device) {
        String node = device.substring(0, device.indexOf('/'));
        SortedSet<String> online = new TreeSet<>(core(node).host().roster.devicesOf(node));
        if (!online.remove(device)) online.add(device);
        step(node, core -> core.devicesAre(online));
    }

    DhtCore core(String node) {
        return requireNonNull(running.get(node)).core;
    }

    Map<Hash, EntryRow> disk(String node) {
        return disks.computeIfAbsent(node, none -> new LinkedHashMap<>());
    }

    Instant now() {
        return DhtSamples.START.plusNanos(nanos);
    }

    void step(String node, Consumer<DhtCore> input) {
        Running one = running.get(node);
        if (one == null) return;
        one.core.at(now(), nanos - one.started);
        input.accept(one.core);
        one.core.settle((to, message) -> {
            if (!loses.test(to, message))
                after(LINK_NANOS, () -> step(to, core -> core.heard(node, keys.epoch(), message)));
        });
        if (one.core.wantsCommit()) commit(node, one, one.core.beginCommit());
        long tickAt = one.started + one.core.nextTick();
        if (tickAt >= one.tickAt) return;
        one.tickAt = tickAt;
        after(tickAt - nanos, () -> {
            if (running.get(node) != one || one.tickAt != tickAt) return;
            one.tickAt = Long.MAX_VALUE;
            step(node, DhtCore::tick);
        });
    }

    private void commit(String node, Running one, List<EntryRow> rows) {
        after(COMMIT_NANOS, () -> {
            if (running.get(node) != one) return;
            for (EntryRow row : rows)
                if (row.spots().isEmpty()) disk(node).remove(row.entry().id());
                else disk(node).put(row.entry().id(), row);
            step(node, DhtCore::committed);
        });
    }

    void after(long delayNanos, Runnable action) {
        agenda.add(new Due(nanos + delayNanos, order++, action));
    }

    void pass(double seconds) {
        await(done -> after((long) (seconds * 1e9), () -> done.accept(true)));
    }

    private <T> T await(Consumer<Consumer<T>> request) {
        List<T> answer = new ArrayList<>();
        request.accept(answer::add);
        while (answer.isEmpty()) {
            Due next = agenda.remove();
            nanos = next.at();
            next.action().run();
        }
        return answer.getFirst();
    }

    /** Returns at the instant of the last acknowledgement, or with the first failure. */
    Optional<String> put(String node, List<DhtEntry> entries) {
        for (int from = 0; from < entries.size(); from += Dht.MOST_ENTRIES) {
            List<DhtEntry> some = entries.subList(from, Math.min(entries.size(), from + Dht.MOST_ENTRIES));
            Optional<String> failure = await(done -> step(node, core -> core.put(some, done)));
            if (failure.isPresent()) return failure;
        }
        return Optional.empty();
    }

    Found find(String node, String text) {
        return find(node, DhtSamples.vector(text));
    }

    Found find(String node, float[] vector) {
        return await(done -> step(
                node,
                core -> core.find(vector, 8, (matches, complete) -> done.accept(new Found(0, matches, complete)))));
    }

    /** The replies, until each query has had one. */
    List<List<Found>> findEach(String node, List<Dht.Query> queries) {
        List<List<Found>> replies = new ArrayList<>();
        return await(done -> step(
                node,
                core -> core.find(queries, found -> {
                    replies.add(found);
                    if (replies.stream().mapToInt(List::size).sum() == queries.size()) done.accept(replies);
                })));
    }

    /** The devices that are on and have this version durably under {@code key}. */
    List<String> holders(DhtEntry entry, int key) {
        List<String> holders = new ArrayList<>();
        running.forEach((node, one) -> {
            EntryRow row = disk(node).get(entry.id());
            if (row == null || !row.entry().equals(entry)) return;
            for (EntryRow.Spot spot : row.spots())
                if (spot.key() == key && one.core.host().roster.devicesOf(node).contains(spot.device()))
                    holders.add(spot.device());
        });
        return holders;
    }

    /** The numbers of holders that occur among all keys of these entries. */
    SortedSet<Integer> copies(List<DhtEntry> entries) {
        SortedSet<Integer> copies = new TreeSet<>();
        for (DhtEntry entry : entries)
            for (int key : keys.keysOf(entry)) copies.add(holders(entry, key).size());
        return copies;
    }
}
