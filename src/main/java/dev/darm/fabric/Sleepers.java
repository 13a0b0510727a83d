package dev.darm.fabric;

import dev.darm.fabric.wake.WakeAddress;
import dev.darm.fabric.wake.Waking;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * The nodes that sleep, as far as this node has heard, and those among them whose machines are switched off, which it wakes. Time is a
 * parameter: a monotonic clock in nanoseconds.
 *
 * <p>No other machine is ever sent a signal. One that is merely out of reach may be running, and some signals cut the power.
 */
final class Sleepers {

    /**
     * So long a machine may take to halt once its node has said that it goes, for a power cut would hit it. So long also a node that takes over
     * listens to what others have sent: then the one before has left the cluster, if it lives.
     */
    private static final Duration SETTLES = Duration.ofMinutes(2);

    private record Sleeper(long since, long until, boolean forWork) {}

    private final SortedMap<String, WakeAddress> addresses;
    private final int wakeAt;
    private final TreeMap<String, Sleeper> sleepers = new TreeMap<>();
    private final TreeMap<String, Waking> waking = new TreeMap<>();

    /** The nodes that sleep on machines that are on, each with the end of its nap. */
    private final TreeMap<String, Long> dozing = new TreeMap<>();

    /** The sleepers that are known only from before this node's start: any word of others is newer. */
    private final TreeSet<String> recalled = new TreeSet<>();

    /** Those whose signal is being sent. */
    private final TreeSet<String> busy = new TreeSet<>();

    /**
     * @param addresses of the signals that wake machines, by their nodes
     * @param wakeAt a machine is woken for each so many pieces of work, when more than that wait
     */
    Sleepers(SortedMap<String, WakeAddress> addresses, int wakeAt) {
        this.addresses = Collections.unmodifiableSortedMap(new TreeMap<>(addresses));
        this.wakeAt = wakeAt;
    }

    boolean isEmpty() {
        return sleepers.isEmpty();
    }

    /** Whether others can wake the machine of {@code node}, which its own alarm clock does not count for. */
    boolean canWake(String node) {
        WakeAddress address = addresses.get(node);
        return address != null && !(address instanceof WakeAddress.Alarm);
    }

    /** The node {@code node} itself says that it goes to sleep now. */
    void sleeps(String node, Duration left, boolean forWork, long now) {
        came(Set.of(node));
        heard(node, left, forWork, 0, now);
    }

    /** Another node says that {@code node} sleeps, and was sent so many signals to wake. */
    void heard(String node, Duration left, boolean forWork, int signals, long now) {
        if (recalled.remove(node)) sleepers.remove(node);
        sleepers.putIfAbsent(node, new Sleeper(now, now + left.toNanos(), forWork));
        WakeAddress address = addresses.get(node);
        if (address != null && signals > signals(node)) waking.put(node, Waking.told(signals, now, address.patience()));
    }

    /** {@code from} says that {@code node} sleeps on a machine that is on. Of its nap that node itself knows best. */
    void dozes(String from, String node, Duration left, long now) {
        if (recalled.contains(node)) came(Set.of(node));
        long end = now + left.toNanos();
        if (node.equals(from)) dozing.put(node, end);
        else dozing.putIfAbsent(node, end);
    }

    /** The signals that were sent to the machine of {@code node}, with the one that is being sent. */
    private int signals(String node) {
        Waking one = waking.get(node);
        return one == null ? 0 : one.tries() + (busy.contains(node) ? 1 : 0);
    }

    /** These have come, so they sleep no longer. */
    void came(Set<String> nodes) {
        sleepers.keySet().removeAll(nodes);
        waking.keySet().removeAll(nodes);
        dozing.keySet().removeAll(nodes);
        recalled.removeAll(nodes);
    }

    /** Before its start this node knew that {@code node} sleeps; {@code left} is negative where it is late. */
    void recall(String node, Duration left, boolean forWork, long now) {
        heard(node, left, forWork, 0, now);
        recalled.add(node);
    }

    /** The sleepers that can be woken and are not given up, where the clock shows {@code time} at {@code now}. */
    List<KeptSleepers.Nap> toKeep(Instant time, long now) {
        Set<String> lost = givenUp().keySet();
        return sleepers.entrySet().stream()
                .filter(one -> canWake(one.getKey()) && !lost.contains(one.getKey()))
                .map(one -> new KeptSleepers.Nap(
                        one.getKey(),
                        time.plusNanos(one.getValue().until() - now).truncatedTo(ChronoUnit.SECONDS),
                        one.getValue().forWork()))
                .toList();
    }

    /** When each that sleeps is to be back. */
    SortedMap<String, Long> ends() {
        TreeMap<String, Long> ends = new TreeMap<>(dozing);
        sleepers.forEach((node, sleeper) -> ends.put(node, sleeper.until()));
        return ends;
    }

    /** Those that did not wake, each with the reason. */
    SortedMap<String, String> givenUp() {
        TreeMap<String, String> all = new TreeMap<>();
        waking.forEach((node, one) -> {
            if (one.state() == Waking.State.GIVEN_UP) all.put(node, one.words());
        });
        return all;
    }

    /** All that sleep, as {@code self} tells others of them. */
    List<NapKeeper.Command> known(String self, long now) {
        List<NapKeeper.Command> known = new ArrayList<>();
        for (String node : sleepers.keySet()) known.add(told(self, node, now));
        dozing.forEach((node, end) -> {
            // who is late may be missing
            if (end - now > 0)
                known.add(new NapKeeper.Dozes(
                        self, node, Duration.ofNanos(end - now).toSeconds()));
        });
        return known;
    }

    /** The sleep of {@code node}, as {@code self} tells others of it. */
    NapKeeper.Sleeps told(String self, String node, long now) {
        Sleeper one = Objects.requireNonNull(sleepers.get(node));
        long left = Duration.ofNanos(Math.max(0, one.until() - now)).toSeconds();
        return new NapKeeper.Sleeps(self, node, left, one.forWork(), signals(node));
    }

    /**
     * The nodes whose signal is to be sent now; {@link #sent} must tell of each how that went.
     *
     * @param work that waits, in pieces
     * @param since when it is this node that wakes others: who did so before may just have sent a signal
     * @param givenUp is told of each that did not wake, and why; it is sent nothing more until its node has come and sleeps again
     */
    List<String> due(long work, long now, long since, BiConsumer<String, String> givenUp) {
        waking.replaceAll((node, one) -> {
            Waking later = one.at(now);
            if (later.state() != one.state()) givenUp.accept(node, later.words());
            return later;
        });
        if (now - since < SETTLES.toNanos()) return List.of();
        // who did not come at its first signal is not counted on
        long coming = waking.values().stream().filter(one -> one.tries() < 2).count();
        long wanted = (work > wakeAt ? Math.ceilDiv(work, wakeAt) : 0) - coming;
        for (var entry : sleepers.entrySet()) {
            String node = entry.getKey();
            Sleeper sleeper = entry.getValue();
            WakeAddress address = addresses.get(node);
            if (address == null || waking.containsKey(node) || !canWake(node)) continue;
            if (now - sleeper.since() < SETTLES.toNanos()) continue;
            // it may have woken by itself, and boot
            boolean late = now - sleeper.until() >= WakeAddress.BOOT.toNanos();
            boolean boots = now - sleeper.until() >= 0 && !address.isHarmless();
            if (!late && (boots || !sleeper.forWork() || wanted <= 0)) continue;
            wanted--;
            waking.put(node, Waking.asked(now, address.patience()));
        }
        List<String> due = waking.entrySet().stream()
                .filter(entry -> entry.getValue().due(now) && !busy.contains(entry.getKey()))
                .map(entry -> entry.getKey())
                .toList();
        busy.addAll(due);
        return due;
    }

    /** The signal was sent, or was not: then {@code trouble} says why. */
    void sent(String node, String trouble, long now) {
        busy.remove(node);
        waking.computeIfPresent(node, (any, one) -> trouble.isEmpty() ? one.sent(now) : one.failed(now, trouble));
    }
}
