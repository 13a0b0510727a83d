package dev.darm.sim.net;

import dev.darm.sim.engine.Engine;
import dev.darm.sim.engine.Machine;
import dev.darm.sim.trace.EventKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** All that connects the machines of a run: who listens where, and the wire between them. */
public final class Wiring {

    /** Looks at each message before it is sent; a Byzantine node is one whose messages are tampered with. */
    public interface Tampering {
        /**
         * Sends parcels in place of {@code parcel}: the same, another, several, or none; each after a delay in
         * nanoseconds.
         */
        void tamper(Machine from, Machine to, Parcel parcel, Sending sending);
    }

    /** Sends a parcel after {@code delay} nanoseconds. */
    @FunctionalInterface
    public interface Sending {
        void send(Parcel parcel, long delay);
    }

    private record Endpoint(Machine machine, int incarnation, Object behind) {
        boolean up() {
            return machine.runs(incarnation);
        }
    }

    private static final int MOST_UNKNOWN = 100;
    private static final int MOST_NAMED = 10;

    private final Engine engine;
    private final Wire wire;

    /** Looked up for every message; its order counts nowhere. */
    private final Map<String, Endpoint> endpoints = new HashMap<>();

    private final Map<String, Machine> hosts = new HashMap<>();
    private final TreeSet<String> unknown = new TreeSet<>();

    /** By the name of a machine, the port that it gave out last. */
    private final Map<String, Integer> ports = new HashMap<>();

    private Tampering tampering = (from, to, parcel, sending) -> sending.send(parcel, 0);

    public Wiring(Engine engine, Wire wire) {
        this.engine = engine;
        this.wire = wire;
    }

    public Engine engine() {
        return engine;
    }

    public void tampering(Tampering other) {
        tampering = other;
    }

    /** Listens at {@code place} for the current incarnation of {@code machine}; false when the place is taken. */
    boolean listen(String place, Machine machine, Object behind) {
        Endpoint there = endpoints.get(place);
        if (there != null && there.up()) return false;
        endpoints.put(place, new Endpoint(machine, machine.incarnation(), behind));
        hosts.put(place, machine);
        return true;
    }

    /** The hosts and ports to which actors have sent messages, and at which no actor system ever listened. */
    public List<String> deadEnds() {
        return unknown.stream().filter(place -> !hosts.containsKey(place)).toList();
    }

    /** Somebody has found nobody at {@code place}. */
    void missed(String place) {
        if (unknown.size() < MOST_UNKNOWN) unknown.add(place);
    }

    /** A port of {@code machine} for whoever names none; all its actor systems take turns at one range. */
    int nextPort(Machine machine) {
        return ports.merge(
                machine.name(), SimTcp.EPHEMERAL, (last, first) -> last == SimTcp.LAST_EPHEMERAL ? first : last + 1);
    }

    /** Says which machine a place belongs to. */
    void place(String place, Machine machine) {
        hosts.put(place, machine);
    }

    void silence(String place, Object behind) {
        Endpoint there = endpoints.get(place);
        if (there != null && there.behind() == behind) endpoints.remove(place);
    }

    /** The object that listens at {@code place}, when its machine is up; null when there is none of {@code type}. */
    <T> @Nullable T at(String place, Class<T> type) {
        Endpoint there = endpoints.get(place);
        return there == null || !there.up() || !type.isInstance(there.behind()) ? null : type.cast(there.behind());
    }

    /** The first few places, in their order, at which an object of {@code type} listens. */
    List<String> places(Class<?> type) {
        return endpoints.keySet().stream()
                .filter(place -> at(place, type) != null)
                .sorted()
                .limit(MOST_NAMED)
                .toList();
    }

    /** The machine that listened last at {@code place}, or null. */
    @Nullable
    Machine host(String place) {
        return hosts.get(place);
    }

    /** Carries bytes of a connection; {@code arrived} or {@code lost} happens between steps. */
    void carry(Machine from, Machine to, long at, int bytes, Runnable arrived, Runnable lost) {
        wire.carry(from, to, at, bytes, Wire.Lane.STREAMS, delivery(arrived, lost));
    }

    /** Carries a datagram, for whose loss nobody is told; {@code arrived} happens between steps. */
    void datagram(Machine from, Machine to, int bytes, Runnable arrived) {
        wire.carry(from, to, engine.localNow(), bytes, Wire.Lane.DATAGRAMS, delivery(arrived, () -> {}));
    }

    private static Wire.Delivery delivery(Runnable arrived, Runnable lost) {
        return new Wire.Delivery() {
            @Override
            public void arrived() {
                arrived.run();
            }

            @Override
            public void lost() {
                lost.run();
            }
        };
    }

    /** Sends a message between actors; {@code arrived} or {@code lost} happens between steps. */
    void send(Machine from, String place, Parcel parcel, Runnable arrived, Runnable lost) {
        Machine to = hosts.get(place);
        if (to == null) {
            missed(place);
            engine.at(engine.localNow(), lost);
            return;
        }
        tampering.tamper(from, to, parcel, (sent, delay) -> {
            engine.happened(from, EventKind.SEND, place, sent.type(), sent.size());
            Wire.Delivery delivery = delivery(
                    () -> {
                        arrive(place, sent);
                        arrived.run();
                    },
                    () -> {
                        engine.happened(from, EventKind.DROP, place, sent.type(), sent.size());
                        lost.run();
                    });
            wire.carry(from, to, engine.localNow() + delay, sent.size(), Wire.Lane.MESSAGES, delivery);
        });
    }

    private void arrive(String place, Parcel parcel) {
        Endpoint there = endpoints.get(place);
        if (there == null || !there.up() || !(there.behind() instanceof SimTransport transport)) return;
        transport.arrived(parcel);
    }
}
