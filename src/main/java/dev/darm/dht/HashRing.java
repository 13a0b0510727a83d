package dev.darm.dht;

import dev.darm.codec.Hash;
import dev.darm.codec.SplitMix64;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The owners of each key, by consistent hashing with virtual nodes (Karger et al. 1997): the first devices after the key's point that are on
 * distinct nodes, and where nodes are too few, the first others. They depend on who is a member, not on who came first.
 */
final class HashRing {

    /** A member, on the node that hosts it. */
    record Device(String node, String name) {}

    private final int replicas;
    private final int virtualNodes;
    private final TreeMap<Long, Device> points = new TreeMap<>();
    private final Map<String, Integer> devicesByNode = new HashMap<>();
    private final List<List<Device>> owners = new ArrayList<>(Collections.nCopies(KeySpace.KEYS, List.of()));

    /** For each key the distance to its last owner, unsigned: a device that has no point within it changes nothing. */
    private final long[] spans = new long[KeySpace.KEYS];

    private final int[] revisions = new int[KeySpace.KEYS];
    private int devices;

    HashRing(int replicas, int virtualNodes) {
        this.replicas = replicas;
        this.virtualNodes = virtualNodes;
    }

    List<Device> owners(int key) {
        return owners.get(key);
    }

    /** A number that is another whenever the owners of {@code key} were worked out anew. */
    int revision(int key) {
        return revisions[key];
    }

    boolean owns(String device, int key) {
        for (Device owner : owners(key)) if (owner.name().equals(device)) return true;
        return false;
    }

    int devices() {
        return devices;
    }

    /** The number of nodes that have a device. */
    int nodes() {
        return devicesByNode.size();
    }

    /** Adds devices that were no members and removes some that were. Returns the former owners of each key that has others now. */
    SortedMap<Integer, List<Device>> change(String node, List<String> came, List<String> went) {
        int devicesBefore = devices;
        int nodesBefore = nodes();
        TreeSet<Long> touched = new TreeSet<>();
        for (String name : went) touched.addAll(pointsOf(name));
        touched.forEach(points::remove);
        for (String name : came) {
            Device device = new Device(node, name);
            for (Long point : pointsOf(name)) {
                points.put(point, device);
                touched.add(point);
            }
        }
        devices += came.size() - went.size();
        if (devicesByNode.merge(node, came.size() - went.size(), Integer::sum) == 0) devicesByNode.remove(node);

        SortedMap<Integer, List<Device>> moved = new TreeMap<>();
        boolean all = nodes() != nodesBefore || Math.min(devices, devicesBefore) < replicas;
        long[] sorted = touched.stream().mapToLong(Long::longValue).toArray();
        for (int key = 0; key < KeySpace.KEYS && sorted.length > 0; key++) {
            if (!all && !spansAny(key, sorted)) continue;
            List<Device> before = owners.set(key, walk(key));
            revisions[key]++;
            if (!before.equals(owners(key))) moved.put(key, before);
        }
        return moved;
    }

    private boolean spansAny(int key, long[] sorted) {
        int at = Arrays.binarySearch(sorted, pointOf(key));
        return at >= 0 || Long.compareUnsigned(sorted[~at % sorted.length] - pointOf(key), spans[key]) <= 0;
    }

    private List<Device> walk(int key) {
        int wanted = Math.min(replicas, devices);
        int sharing = Math.max(0, wanted - nodes());
        List<Device> found = new ArrayList<>(wanted);
        List<String> hosts = new ArrayList<>(wanted);
        Iterator<Map.Entry<Long, Device>> ahead =
                points.tailMap(pointOf(key)).entrySet().iterator();
        while (found.size() < wanted) {
            if (!ahead.hasNext()) ahead = points.entrySet().iterator();
            Map.Entry<Long, Device> point = ahead.next();
            Device device = point.getValue();
            if (!hosts.contains(device.node())) hosts.add(device.node());
            else if (sharing > 0 && !found.contains(device)) sharing--;
            else continue;
            found.add(device);
            spans[key] = point.getKey() - pointOf(key);
        }
        return List.copyOf(found);
    }

    /** Keys are evenly spaced, so that only the points of devices are left to chance. */
    private static long pointOf(int key) {
        return key * Long.divideUnsigned(-1, KeySpace.KEYS);
    }

    private List<Long> pointsOf(String device) {
        long seed = Hash.of(device).prefix();
        return IntStream.rangeClosed(1, virtualNodes)
                .mapToObj(i -> SplitMix64.at(seed, i))
                .toList();
    }
}
