package dev.darm.swarm;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The places of a swarm's first agents. They are numbered from 0 and spread over the devices in proportion to capacity, so each node knows its own
 * without asking.
 *
 * @param sizes of the nodes that were there at the start
 * @param agents 1 or more, and no more than there are places
 */
public record Allotment(List<Size> sizes, int agents) implements Canonical {

    /**
     * The devices of a node, and the agents that each can hold.
     *
     * @param start drawn at each start of the node. Only that start makes its first agents: one that comes back with an empty disk would make them
     *     a second time
     */
    public record Size(String node, int devices, int capacity, long start) {

        public Size {
            if (devices < 1
                    || devices > SwarmSettings.MOST_DEVICES
                    || capacity < 1
                    || capacity > SwarmSettings.MOST_CAPACITY)
                throw new IllegalArgumentException(
                        "%s with %d devices of %d agents".formatted(node, devices, capacity));
        }

        long places() {
            return (long) devices * capacity;
        }

        /** The first device bears the node's name, so that it keeps its agents when others are added. */
        public static List<String> deviceNames(String node, int devices) {
            return IntStream.rangeClosed(1, devices)
                    .mapToObj(i -> i == 1 ? node : node + "/" + i)
                    .toList();
        }
    }

    /** The agents {@code from} up to, and without, {@code to} live on that device. */
    public record Share(String node, String device, int from, int to) {}

    public Allotment {
        sizes = List.copyOf(sizes);
        if (agents < 1 || agents > places(sizes))
            throw new IllegalArgumentException(
                    "%d agents, but the nodes in reach have places for %d".formatted(agents, places(sizes)));
    }

    private static long places(List<Size> sizes) {
        return sizes.stream().mapToLong(Size::places).sum();
    }

    public static Allotment read(ByteReader from) {
        return from.valid(() ->
                new Allotment(from.list(one -> new Size(one.text(), one.i32(), one.i32(), one.i64())), from.i32()));
    }

    @Override
    public void write(ByteWriter to) {
        to.list(
                        sizes,
                        (out, size) -> out.text(size.node())
                                .i32(size.devices())
                                .i32(size.capacity())
                                .i64(size.start()))
                .i32(agents);
    }

    /** One for each device. */
    public List<Share> shares() {
        List<Share> shares = new ArrayList<>();
        long most = mostBelieved();
        long all = believed(most);
        long before = 0;
        for (Size size : sizes) {
            long own = Math.min(most, size.places());
            List<String> devices = Size.deviceNames(size.node(), size.devices());
            for (int i = 0; i < devices.size(); i++) {
                long from = before + own * i / devices.size();
                long to = before + own * (i + 1) / devices.size();
                shares.add(
                        new Share(size.node(), devices.get(i), (int) (from * agents / all), (int) (to * agents / all)));
            }
            before += own;
        }
        return shares;
    }

    /** A node may say anything of its size: it counts up to twice the median, or as far beyond as the agents need. */
    private long mostBelieved() {
        long most = 2 * sizes.stream().mapToLong(Size::places).sorted().toArray()[(sizes.size() - 1) / 2];
        while (believed(most) < agents) most *= 2;
        return most;
    }

    private long believed(long most) {
        return sizes.stream().mapToLong(size -> Math.min(most, size.places())).sum();
    }

    /** The most agents on a device of that node: its part of the swarm's quota, rounded up. */
    int limit(Size node, long quota) {
        long most = mostBelieved();
        return (int) Math.min(
                node.capacity(), Math.ceilDiv(Math.min(most, node.places()) * quota, believed(most) * node.devices()));
    }
}
