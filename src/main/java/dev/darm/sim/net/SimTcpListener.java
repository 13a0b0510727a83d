package dev.darm.sim.net;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.Props;
import akka.io.Tcp;
import dev.darm.sim.engine.Machine;
import java.net.InetSocketAddress;
import java.util.List;

/** Accepts connections at one place. */
final class SimTcpListener extends AbstractActor {

    /** Before a place where connections are taken, to tell it from one where Akka's messages are. */
    static final String PREFIX = "tcp:";

    /** Where connections arrive; called between steps, at the moment of the arrival. */
    interface Door {
        void knock(SimTcpConnection.End client, InetSocketAddress from);
    }

    private record Knock(SimTcpConnection.End client, InetSocketAddress from) {}

    private final Wiring fabric;
    private final Machine machine;
    private final Tcp.Bind bind;
    private final InetSocketAddress address;
    private final List<String> places;
    private final Door door;

    SimTcpListener(Wiring fabric, Machine machine, Tcp.Bind bind, InetSocketAddress address, ActorRef commander) {
        this.address = address;
        this.fabric = fabric;
        this.machine = machine;
        this.bind = bind;
        this.places = places(machine, address);
        int incarnation = machine.incarnation();
        ActorRef self = getSelf();
        this.door = (client, from) ->
                machine.submit(incarnation, () -> self.tell(new Knock(client, from), ActorRef.noSender()));
        boolean free = true;
        for (String place : places) {
            fabric.place(place, machine);
            free &= fabric.listen(PREFIX + place, machine, door);
        }
        if (free) commander.tell(new Tcp.Bound(address), self);
        else {
            silence();
            commander.tell(new Tcp.CommandFailed(bind), self);
            getContext().stop(self);
        }
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Knock.class, this::accept)
                .matchEquals(Tcp.Unbind$.MODULE$, unbind -> {
                    silence();
                    getSender().tell(Tcp.Unbound$.MODULE$, getSelf());
                    getContext().stop(getSelf());
                })
                .matchAny(other -> {}) // ResumeAccepting: there is always room
                .build();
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

    private void accept(Knock knock) {
        ActorRef connection = getContext()
                .actorOf(Props.create(
                        SimTcpConnection.class,
                        () -> new SimTcpConnection(
                                fabric, machine, knock.from(), address, bind.handler(), bind.pullMode())));
        SimTcpConnection.End here = new SimTcpConnection.End(machine, machine.incarnation(), connection);
        connection.tell(new SimTcpConnection.Established(knock.client()), getSelf());
        fabric.carry(
                machine,
                knock.client().machine(),
                fabric.engine().localNow(),
                SimTcpConnection.HEADER,
                () -> knock.client().tell(new SimTcpConnection.Established(here)),
                () -> {});
    }
}
