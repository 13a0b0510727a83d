package dev.darm.sim.net;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.Terminated;
import akka.io.Tcp;
import dev.darm.sim.engine.Machine;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.List;

/** Accepts connections at one place. */
final class SimTcpListener extends AbstractActor {

    /** Before a place where connections are taken, to tell it from one where Akka's messages are. */
    static final String PREFIX = "tcp:";

    /** Where connections arrive; called between steps, at the moment of the arrival. */
    interface Door {
        void knock(SimTcpConnection.End client, InetSocketAddress from);
    }

    /** For the manager, which makes the connection. */
    record Accepted(
            SimTcpConnection.End client, InetSocketAddress from, Tcp.Bind bind, InetSocketAddress at, ActorRef listener)
            implements SocketMessage {}

    /** From a connection that is in the backlog of a listener in pull mode, until that answers with {@link Taken}. */
    record Waiting() implements SocketMessage {}

    record Taken() implements SocketMessage {}

    private final Wiring fabric;
    private final List<String> places;
    private final Door door;
    private final ArrayDeque<ActorRef> backlog = new ArrayDeque<>();

    /** So many connections the handler has asked for, in pull mode. */
    private int wanted;

    SimTcpListener(Wiring fabric, Machine machine, Tcp.Bind bind, InetSocketAddress address, ActorRef commander) {
        this.fabric = fabric;
        this.places = places(machine, address);
        int incarnation = machine.incarnation();
        ActorRef self = getSelf();
        ActorRef manager = getContext().getParent();
        this.door = (client, from) -> machine.submit(
                incarnation, () -> manager.tell(new Accepted(client, from, bind, address, self), ActorRef.noSender()));
        boolean free = true;
        for (String place : places) {
            fabric.place(place, machine);
            free &= fabric.listen(PREFIX + place, machine, door);
        }
        getContext().watch(bind.handler());
        if (free) commander.tell(new Tcp.Bound(address), self);
        else {
            silence();
            commander.tell(
                    new Tcp.CommandFailed(bind)
                            .withCause(new BindException("[" + address + "] Address already in use")),
                    self);
            getContext().stop(self);
        }
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Terminated.class, handler -> getContext().stop(getSelf()))
                .matchEquals(Tcp.Unbind$.MODULE$, unbind -> {
                    silence();
                    getSender().tell(Tcp.Unbound$.MODULE$, getSelf());
                    getContext().stop(getSelf());
                })
                .match(Waiting.class, connection -> {
                    backlog.add(getSender());
                    take();
                })
                .match(Tcp.ResumeAccepting.class, resume -> {
                    wanted = resume.batchSize();
                    take();
                })
                .matchAny(other -> {})
                .build();
    }

    private void take() {
        for (; wanted > 0 && !backlog.isEmpty(); wanted--) backlog.remove().tell(new Taken(), getSelf());
    }

    /** The machine's name and its localhost, where a server listens at all addresses. */
    static List<String> places(Machine machine, InetSocketAddress address) {
        return SimTcpConnection.isAny(address.getHostString())
                ? List.of(
                        machine.name() + ":" + address.getPort(),
                        SimTcpConnection.LOCAL + machine.name() + ":" + address.getPort())
                : List.of(SimTcpConnection.place(machine, address));
    }

    private void silence() {
        for (String place : places) fabric.silence(PREFIX + place, door);
    }

    @Override
    public void postStop() {
        silence();
    }
}
