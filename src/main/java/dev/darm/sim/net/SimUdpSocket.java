package dev.darm.sim.net;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.Terminated;
import akka.io.Udp;
import akka.io.UdpConnected;
import akka.util.ByteString;
import dev.darm.sim.engine.Engine;
import dev.darm.sim.engine.Machine;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A socket for datagrams: Akka's actor for one, which may lose them, repeat them and change their order as the link does. */
final class SimUdpSocket extends AbstractActor {

    /** Before a place where datagrams are taken. */
    private static final String PREFIX = "udp:";

    /** Bytes of a datagram beside its content, and the most that it can hold. */
    private static final int HEADER = 28;

    private static final int MOST = 65_507;

    private static final InetSocketAddress ANY = new InetSocketAddress(0);

    /** Where datagrams arrive; called between steps, at the moment of the arrival. */
    private interface Slot {
        void drop(ByteString data, InetSocketAddress from);
    }

    private record Datagram(ByteString data, InetSocketAddress from) implements SocketMessage {}

    private final Wiring fabric;
    private final Machine machine;
    private final Slot slot;
    private final @Nullable ActorRef handler;

    /** The only one that is spoken to, or null. */
    private final @Nullable InetSocketAddress remote;

    private final ArrayDeque<Datagram> received = new ArrayDeque<>();
    private boolean suspended;
    private List<String> places = List.of();
    private int port;

    /** @param command one that opens a socket; {@code commander} is told of the outcome */
    SimUdpSocket(Wiring fabric, Machine machine, Object command, ActorRef commander) {
        this.fabric = fabric;
        this.machine = machine;
        int incarnation = machine.incarnation();
        ActorRef self = getSelf();
        slot = (data, from) ->
                machine.submit(incarnation, () -> self.tell(new Datagram(data, from), ActorRef.noSender()));
        switch (command) {
            case Udp.Bind bind -> {
                handler = bind.handler();
                remote = null;
                boolean free = listen(bind.localAddress());
                commander.tell(free ? new Udp.Bound(at(bind.localAddress())) : new Udp.CommandFailed(bind), self);
                if (!free) getContext().stop(self);
            }
            case UdpConnected.Connect connect -> {
                handler = connect.handler();
                remote = connect.remoteAddress();
                boolean free = listen(
                        connect.localAddress().isDefined()
                                ? connect.localAddress().get()
                                : ANY);
                commander.tell(free ? UdpConnected.Connected$.MODULE$ : new UdpConnected.CommandFailed(connect), self);
                if (!free) getContext().stop(self);
            }
            default -> {
                handler = null;
                remote = null;
                listen(ANY);
                commander.tell(Udp.SimpleSenderReady$.MODULE$, self);
            }
        }
        if (handler != null) getContext().watch(handler);
    }

    private InetSocketAddress at(InetSocketAddress wanted) {
        return wanted.isUnresolved()
                ? InetSocketAddress.createUnresolved(wanted.getHostString(), port)
                : new InetSocketAddress(wanted.getAddress(), port);
    }

    /** Takes the port that is wanted, or the first that is free where none is named. */
    private boolean listen(InetSocketAddress wanted) {
        port = wanted.getPort() == 0 ? SimTcp.EPHEMERAL : wanted.getPort();
        while (!take(SimTcpListener.places(machine, at(wanted)))) {
            if (wanted.getPort() != 0 || port == SimTcp.LAST_EPHEMERAL) return false;
            port++;
        }
        return true;
    }

    private boolean take(List<String> wanted) {
        places = wanted;
        for (String place : wanted)
            if (!fabric.listen(PREFIX + place, machine, slot)) {
                postStop();
                return false;
            }
        return true;
    }

    @Override
    public void postStop() {
        for (String place : places) fabric.silence(PREFIX + place, slot);
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Datagram.class, datagram -> {
                    received.add(datagram);
                    hand();
                })
                // the system refuses it, and Akka's actor does not outlive that
                .match(
                        Udp.Send.class,
                        send -> send.payload().size() > MOST,
                        send -> getContext().stop(getSelf()))
                .match(
                        UdpConnected.Send.class,
                        send -> send.payload().size() > MOST,
                        send -> getContext().stop(getSelf()))
                .match(Udp.Send.class, send -> {
                    if (!send(send.payload(), send.target())) getSender().tell(new Udp.CommandFailed(send), getSelf());
                    else if (send.wantsAck()) getSender().tell(send.ack(), getSelf());
                })
                .match(UdpConnected.Send.class, send -> {
                    if (remote == null || !send(send.payload(), remote))
                        getSender().tell(new UdpConnected.CommandFailed(send), getSelf());
                    else if (send.wantsAck()) getSender().tell(send.ack(), getSelf());
                })
                .matchEquals(Udp.SuspendReading$.MODULE$, suspend -> suspended = true)
                .matchEquals(UdpConnected.SuspendReading$.MODULE$, suspend -> suspended = true)
                .matchEquals(Udp.ResumeReading$.MODULE$, resume -> resume())
                .matchEquals(UdpConnected.ResumeReading$.MODULE$, resume -> resume())
                .matchEquals(Udp.Unbind$.MODULE$, unbind -> end(Udp.Unbound$.MODULE$))
                .matchEquals(UdpConnected.Disconnect$.MODULE$, close -> end(UdpConnected.Disconnected$.MODULE$))
                .match(Terminated.class, gone -> getContext().stop(getSelf()))
                .build();
    }

    private void end(Object event) {
        getSender().tell(event, getSelf());
        getContext().stop(getSelf());
    }

    private void resume() {
        suspended = false;
        hand();
    }

    private void hand() {
        if (handler == null || suspended) return;
        for (Datagram next = received.poll(); next != null; next = received.poll()) {
            if (remote == null) handler.tell(new Udp.Received(next.data(), next.from()), getSelf());
            else if (place(remote).equals(place(next.from())))
                handler.tell(new UdpConnected.Received(next.data()), getSelf());
        }
    }

    private String place(InetSocketAddress address) {
        return SimTcpConnection.place(machine, address);
    }

    /** Whether datagrams to {@code address} are for several machines; in a large fleet one may end in 255 itself. */
    static boolean isOfMany(Engine engine, InetAddress address) {
        String text = address.getHostAddress();
        return address.isMulticastAddress() || text.endsWith(".255") && engine.machine(text) == null;
    }

    /** Sends it on its way, whether anybody is there or not; false when its host is not known. As in Akka, an empty one goes nowhere. */
    private boolean send(ByteString data, InetSocketAddress target) {
        InetAddress address = target.getAddress();
        if (address != null && isOfMany(fabric.engine(), address))
            throw fabric.engine().leak("a datagram to many, " + target + ",");
        if (data.isEmpty()) return true;
        String place = PREFIX + place(target);
        Machine to = fabric.host(place);
        if (to == null) return SimTcp.resolves(fabric.engine(), target.getHostString()) || !target.isUnresolved();
        InetAddress own =
                SimTcpConnection.isLocal(target.getHostString()) ? InetAddress.getLoopbackAddress() : machine.address();
        InetSocketAddress from = new InetSocketAddress(own, port);
        fabric.datagram(machine, to, HEADER + data.size(), () -> {
            Slot there = fabric.at(place, Slot.class);
            if (there != null) there.drop(data, from);
        });
        return true;
    }
}
