package dev.darm.sim.net;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.io.Udp;
import akka.io.UdpConnected;
import dev.darm.sim.engine.Machine;

/** The manager of Akka's UDP in a world: the protocols of {@code akka.io.Udp} and {@code akka.io.UdpConnected} without sockets. */
public final class SimUdp extends AbstractActor {

    private final Wiring fabric;
    private final Machine machine;

    /** Called by Akka. */
    public SimUdp(Object extension) {
        Machine here = Swap.machine();
        Wiring connected = here == null ? null : here.belonging(Wiring.class);
        if (here == null || connected == null) throw new IllegalStateException("UDP of a machine without a fabric");
        this.machine = here;
        this.fabric = connected;
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Udp.Bind.class, this::open)
                .match(Udp.SimpleSender.class, this::open)
                .match(UdpConnected.Connect.class, this::open)
                .match(Udp.Command.class, other -> getSender().tell(new Udp.CommandFailed(other), getSelf()))
                .match(
                        UdpConnected.Command.class,
                        other -> getSender().tell(new UdpConnected.CommandFailed(other), getSelf()))
                .build();
    }

    private void open(Object command) {
        ActorRef commander = getSender();
        getContext()
                .actorOf(SocketMessage.props(
                        SimUdpSocket.class, () -> new SimUdpSocket(fabric, machine, command, commander)));
    }
}
