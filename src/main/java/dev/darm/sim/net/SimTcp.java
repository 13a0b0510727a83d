package dev.darm.sim.net;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.io.Tcp;
import akka.io.TcpExt;
import dev.darm.sim.engine.Engine;
import dev.darm.sim.engine.Machine;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.function.Function;

/**
 * The manager of Akka's TCP in a world: the protocol of {@code akka.io.Tcp} without sockets. What it does not know (UDP
 * style options, writing files) no user of it in Akka HTTP asks for; such a command fails as Akka's own would.
 */
public final class SimTcp extends AbstractActor {

    /** The ports given to connections that name none, in turn: Linux's {@code ip_local_port_range}. */
    static final int EPHEMERAL = 32_768;

    static final int LAST_EPHEMERAL = 60_999;

    private final Wiring fabric;
    private final Machine machine;

    /** Called by Akka. */
    public SimTcp(TcpExt tcp) {
        Machine here = Swap.machine();
        Wiring connected = here == null ? null : here.belonging(Wiring.class);
        if (here == null || connected == null) throw new IllegalStateException("TCP of a machine without a fabric");
        this.machine = here;
        this.fabric = connected;
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Tcp.Bind.class, this::bind)
                .match(Tcp.Connect.class, this::connect)
                .match(SimTcpListener.Accepted.class, this::accept)
                .match(Tcp.Command.class, other -> getSender().tell(new Tcp.CommandFailed(other), getSelf()))
                .build();
    }

    /** One at which nobody listens, if there is any. */
    private InetSocketAddress anyPort(InetAddress host) {
        for (int left = LAST_EPHEMERAL - EPHEMERAL; ; left--) {
            InetSocketAddress address = new InetSocketAddress(host, fabric.nextPort(machine));
            boolean free = SimTcpListener.places(machine, address).stream()
                    .allMatch(place -> fabric.at(SimTcpListener.PREFIX + place, SimTcpListener.Door.class) == null);
            if (free || left == 0) return address;
        }
    }

    private void bind(Tcp.Bind bind) {
        ActorRef commander = getSender();
        InetSocketAddress asked = bind.localAddress();
        InetSocketAddress address = asked.getPort() == 0 ? anyPort(asked.getAddress()) : asked;
        getContext()
                .actorOf(SocketMessage.props(
                        SimTcpListener.class, () -> new SimTcpListener(fabric, machine, bind, address, commander)));
    }

    /** A connection outlives its listener, so it is no child of that. */
    private void accept(SimTcpListener.Accepted accepted) {
        Tcp.Bind bind = accepted.bind();
        SimTcpConnection.End client = accepted.client();
        ActorRef connection = getContext()
                .actorOf(SocketMessage.props(
                        SimTcpConnection.class,
                        () -> new SimTcpConnection(
                                fabric, machine, accepted.from(), accepted.at(), bind.handler(), bind.pullMode())));
        SimTcpConnection.End here = new SimTcpConnection.End(machine, machine.incarnation(), connection);
        connection.tell(
                new SimTcpConnection.Established(here, client, bind.pullMode() ? accepted.listener() : null),
                getSelf());
        fabric.carry(
                machine,
                client.machine(),
                fabric.engine().localNow(),
                SimTcpConnection.HEADER,
                () -> {
                    if (!client.answer(new SimTcpConnection.Established(client, here, null)))
                        fabric.carry(
                                client.machine(),
                                machine,
                                fabric.engine().now(),
                                SimTcpConnection.HEADER,
                                here::reset,
                                () -> {});
                },
                () -> {});
    }

    /** Whether {@code host} is an address, or a name that has one in the run. */
    static boolean resolves(Engine engine, String host) {
        return SimTcpConnection.isLocal(host) || engine.machine(host) != null || host.matches("[\\d.]+|.*:.*");
    }

    /** A connection begins with a packet there and one back. */
    private void connect(Tcp.Connect connect) {
        Engine engine = fabric.engine();
        ActorRef commander = getSender();
        String place = SimTcpConnection.place(machine, connect.remoteAddress());
        String host = connect.remoteAddress().getHostString();
        boolean own = SimTcpConnection.isLocal(host);
        InetSocketAddress local = new InetSocketAddress(
                own ? InetAddress.getLoopbackAddress() : machine.address(), fabric.nextPort(machine));
        ActorRef connection = getContext()
                .actorOf(SocketMessage.props(
                        SimTcpConnection.class,
                        () -> new SimTcpConnection(
                                fabric, machine, connect.remoteAddress(), local, commander, connect.pullMode())));
        Machine to = fabric.host(place) == null && !own ? engine.machine(host) : fabric.host(place);
        SimTcpConnection.End here = new SimTcpConnection.End(machine, machine.incarnation(), connection);
        long limit = connect.timeout().isDefined() ? connect.timeout().get().toNanos() : 60_000_000_000L;
        Function<IOException, Runnable> failing = cause ->
                () -> here.answer(new SimTcpConnection.Refused(new Tcp.CommandFailed(connect).withCause(cause)));
        Runnable failed =
                () -> failing.apply(new ConnectException("Connection refused")).run();
        if (to == null) {
            boolean known = resolves(engine, host);
            engine.at(engine.localNow(), known ? failed : failing.apply(new UnknownHostException(host)));
            return;
        }
        // a cut holds a packet, and does not lose it
        engine.at(engine.localNow() + limit, failing.apply(new ConnectException("Connection timed out")));
        Runnable arrived = () -> {
            if (here.isAnswered()) return;
            SimTcpListener.Door door = fabric.at(SimTcpListener.PREFIX + place, SimTcpListener.Door.class);
            if (door != null) door.knock(here, local);
            else if (to.alive()) fabric.carry(to, machine, engine.now(), SimTcpConnection.HEADER, failed, () -> {});
        };
        fabric.carry(machine, to, engine.localNow(), SimTcpConnection.HEADER, arrived, () -> {});
    }
}
