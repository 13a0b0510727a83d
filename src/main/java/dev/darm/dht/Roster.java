package dev.darm.dht;

import dev.darm.codec.Hash;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The devices of each node, as it told them, and the nodes that are expected and silent. From both follows what a quorum is. */
final class Roster {

    /** After the name of its node; bounded, so that no node can fill the heap of others with devices. */
    private static final Pattern NUMBER = Pattern.compile("(/(\\d{1,4}|10000))?");

    private final HashRing ring;
    private final TreeMap<String, Set<String>> devices = new TreeMap<>();
    private final Map<String, Long> sums = new HashMap<>();
    private Set<String> expected = Set.of();
    private List<String> heard = List.of();
    private int silent;
    private boolean open;

    Roster(HashRing ring) {
        this.ring = ring;
    }

    static boolean hosts(String node, String device) {
        return device.startsWith(node)
                && NUMBER.matcher(device).region(node.length(), device.length()).matches();
    }

    /** A checksum of names, whatever their order. */
    static long sum(Collection<String> names) {
        return names.stream().mapToLong(name -> Hash.of(name).prefix()).sum();
    }

    long sumOf(String node) {
        return sums.getOrDefault(node, 0L);
    }

    Set<String> devicesOf(String node) {
        return devices.getOrDefault(node, Set.of());
    }

    boolean knows(String node) {
        return devices.containsKey(node);
    }

    /** The nodes that told their devices, by name. */
    List<String> heard() {
        return heard;
    }

    /** See {@link HashRing#change}; who is there already does not come, and who is not does not go. */
    SortedMap<Integer, List<HashRing.Device>> change(String node, List<String> came, List<String> went) {
        Set<String> known = devices.computeIfAbsent(node, none -> new LinkedHashSet<>());
        List<String> removed = new ArrayList<>();
        List<String> added = new ArrayList<>();
        for (String name : went) if (known.remove(name)) removed.add(name);
        for (String name : came) if (known.add(name)) added.add(name);
        sums.merge(node, sum(added) - sum(removed), Long::sum);
        if (heard.size() != devices.size()) count();
        return ring.change(node, added, removed);
    }

    SortedMap<Integer, List<HashRing.Device>> forget(String node) {
        SortedMap<Integer, List<HashRing.Device>> moved = change(node, List.of(), List.copyOf(devicesOf(node)));
        devices.remove(node);
        sums.remove(node);
        count();
        return moved;
    }

    /** The members of the cluster; none while this node is not among them. */
    void expect(Set<String> nodes) {
        expected = nodes;
        count();
    }

    private void count() {
        heard = List.copyOf(devices.keySet());
        silent = (int) expected.stream().filter(node -> !knows(node)).count();
        if (silent == 0) stopWaiting();
    }

    void stopWaiting() {
        if (!expected.isEmpty()) open = true;
    }

    /** Whether requests are carried out: all were heard once, or waited for long enough. */
    boolean isOpen() {
        return open && !expected.isEmpty();
    }

    /** Whether this node is in no cluster. */
    boolean standsAlone() {
        return expected.isEmpty();
    }

    int silent() {
        return silent;
    }

    /**
     * Whether so many copies on so many nodes are a quorum. It shrinks where there are fewer devices or nodes in all, but a silent node
     * counts as one with a device: who is cut off must not take itself for the whole table.
     */
    boolean suffice(int copies, int nodes, int quorum) {
        return copies > 0
                && copies >= Math.min(quorum, ring.devices() + silent)
                && nodes >= Math.min(quorum, ring.nodes() + silent);
    }
}
