package dev.darm.sim.net;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.NotInfluenceReceiveTimeout;
import akka.actor.ReceiveTimeout;
import akka.actor.Terminated;
import akka.io.Tcp;
import akka.util.ByteString;
import dev.darm.sim.engine.Engine;
import dev.darm.sim.engine.Machine;
import dev.darm.sim.link.StreamRules;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** One end of a connection: Akka's connection actor, whose socket is the other end's actor and the wire between. */
final class SimTcpConnection extends AbstractActor {

    /** Before the name of a machine, its own address that no other reaches. */
    static final String LOCAL = "localhost of ";

    /** Bytes of a segment beside its content. */
    static final int HEADER = 40;

    private static final int SEGMENT = 16 << 10;

    /** One end, as the other sees it. */
    static final class End {
        private final Machine machine;
        private final int incarnation;
        private final ActorRef actor;
        private final Inbox inbox;

        /** Whether its actor has ended, so that nobody reads what comes. */
        private boolean closed;

        /** Whether it has heard, or is about to hear, how its connecting has ended. */
        private boolean answered;

        /** Whether it sends again what a machine without power has not acknowledged. */
        private boolean retransmits;

        End(Machine machine, int incarnation, ActorRef actor) {
            this.machine = machine;
            this.incarnation = incarnation;
            this.actor = actor;
            this.inbox = new Inbox(machine, incarnation);
        }

        Machine machine() {
            return machine;
        }

        void tell(Object message) {
            inbox.add(() -> actor.tell(message, ActorRef.noSender()));
        }

        /** Tells it how its connecting has ended, unless it knows; whether it did not. */
        boolean answer(SocketMessage outcome) {
            if (answered) return false;
            answered = true;
            closed = outcome instanceof Refused;
            tell(outcome);
            return true;
        }

        boolean isAnswered() {
            return answered;
        }

        void reset() {
            tell(new Reset("Connection reset by peer"));
        }

        boolean gone() {
            return !machine.runs(incarnation);
        }
    }

    /** @param listener in whose backlog the connection has to wait; null where it does not */
    record Established(End own, End other, @Nullable ActorRef listener) implements SocketMessage {}

    record Refused(Tcp.CommandFailed failure) implements SocketMessage {}

    private record Segment(ByteString bytes) implements NotInfluenceReceiveTimeout, SocketMessage {}

    private record Finished() implements SocketMessage {}

    private record Reset(String why) implements SocketMessage {}

    private final Wiring fabric;
    private final Engine engine;
    private final Machine machine;
    private final InetSocketAddress remote;
    private final InetSocketAddress local;
    private final ActorRef commander;
    /** Whether the handler asks for each piece, as streams do. */
    private final boolean pulled;

    private @Nullable ActorRef handler;
    private @Nullable ActorRef closer;
    private @Nullable End own;
    private @Nullable End other;

    /** Is told behind the bytes that came before it, or at the next write. */
    private @Nullable Reset reset;

    private boolean keepOpenOnPeerClosed;
    private final ArrayDeque<ByteString> received = new ArrayDeque<>();
    private boolean wanted;
    private boolean peerFinished;
    private boolean peerToldFinished;
    private boolean finished;

    SimTcpConnection(
            Wiring fabric,
            Machine machine,
            InetSocketAddress remote,
            InetSocketAddress local,
            ActorRef commander,
            boolean pulled) {
        this.pulled = pulled;
        this.wanted = !pulled;
        this.fabric = fabric;
        this.engine = fabric.engine();
        this.machine = machine;
        this.remote = remote;
        this.local = local;
        this.commander = commander;
    }

    /** The place that {@code address} means on {@code machine}: each has a localhost of its own, at which one arrives who connects to all its addresses. */
    static String place(Machine machine, InetSocketAddress address) {
        String host = address.getHostString();
        if (isLocal(host) || isAny(host)) host = LOCAL + machine.name();
        else if (host.startsWith("10.")) {
            Machine named = machine.engine().machine(host);
            if (named != null) host = named.name();
        }
        return host + ":" + address.getPort();
    }

    static boolean isLocal(String host) {
        return host.equals("localhost")
                || host.startsWith("127.")
                || host.equals("::1")
                || host.equals("0:0:0:0:0:0:0:1");
    }

    /** Whether {@code host} stands for all addresses of a machine. */
    static boolean isAny(String host) {
        return host.equals("0.0.0.0") || host.equals("::") || host.equals("0:0:0:0:0:0:0:0");
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Established.class, established -> {
                    own = established.own();
                    other = established.other();
                    if (established.listener() instanceof ActorRef listener)
                        getContext().watch(listener).tell(new SimTcpListener.Waiting(), getSelf());
                    else announce();
                })
                .match(SimTcpListener.Taken.class, taken -> {
                    getContext().unwatch(getSender());
                    announce();
                })
                .match(
                        ReceiveTimeout.class,
                        any -> handler == null,
                        unregistered -> getContext().stop(getSelf()))
                .match(Refused.class, refused -> {
                    commander.tell(refused.failure(), getSelf());
                    getContext().stop(getSelf());
                })
                .match(Tcp.Register.class, register -> {
                    handler = register.handler();
                    keepOpenOnPeerClosed = register.keepOpenOnPeerClosed();
                    getContext().cancelReceiveTimeout();
                    getContext().unwatch(commander);
                    getContext().watch(register.handler());
                    hand();
                })
                .match(Tcp.WriteCommand.class, any -> takesWrites(), this::write)
                .matchEquals(Tcp.ResumeWriting$.MODULE$, resume -> {
                    if (takesWrites()) getSender().tell(Tcp.WritingResumed$.MODULE$, getSelf());
                })
                .matchEquals(Tcp.ResumeReading$.MODULE$, resume -> {
                    wanted = true;
                    hand();
                })
                .matchEquals(Tcp.SuspendReading$.MODULE$, suspend -> wanted = false)
                .match(Segment.class, segment -> {
                    received.add(segment.bytes());
                    hand();
                })
                .match(Finished.class, fin -> {
                    peerFinished = true;
                    hand();
                })
                .match(Reset.class, cause -> {
                    reset = cause;
                    hand();
                })
                .match(Tcp.CloseCommand.class, this::close)
                .match(Terminated.class, gone -> getContext().stop(getSelf()))
                .matchAny(ignored -> {})
                .build();
    }

    private void announce() {
        getContext().watch(commander);
        getContext()
                .setReceiveTimeout(Tcp.get(getContext().getSystem()).Settings().RegisterTimeout());
        commander.tell(new Tcp.Connected(remote, local), getSelf());
    }

    /** Akka drops all others without a word. */
    private boolean takesWrites() {
        return handler != null && !finished;
    }

    /** Gives the handler what has come, or the one piece that it asked for. */
    private void hand() {
        if (handler == null) return;
        while (wanted && !received.isEmpty()) {
            wanted = !pulled;
            handler.tell(new Tcp.Received(received.remove()), getSelf());
        }
        if (peerFinished && received.isEmpty() && !peerToldFinished) {
            peerToldFinished = true;
            if (finished) close(Tcp.ConfirmedClosed$.MODULE$);
            else if (keepOpenOnPeerClosed) handler.tell(Tcp.PeerClosed$.MODULE$, getSelf());
            else {
                send(new Finished(), 0);
                close(Tcp.PeerClosed$.MODULE$);
            }
        }
        // behind the end of the peer's half Akka reads no more
        if (reset != null && received.isEmpty() && !peerToldFinished) close(new Tcp.ErrorClosed(reset.why()));
    }

    private void write(Tcp.WriteCommand command) {
        if (reset != null) {
            close(new Tcp.ErrorClosed(reset.why()));
            return;
        }
        switch (command) {
            case Tcp.Write write -> {
                ByteString left = write.data();
                while (left.nonEmpty()) {
                    ByteString piece = left.take(SEGMENT);
                    left = left.drop(SEGMENT);
                    send(new Segment(piece), piece.size());
                }
                if (!(write.ack() instanceof Tcp.NoAck)) getSender().tell(write.ack(), getSelf());
            }
            case Tcp.CompoundWrite many -> {
                write(many.head());
                write(many.tailCommand());
            }
            default -> getSender().tell(new Tcp.CommandFailed(command), getSelf());
        }
    }

    private void send(Object message, int bytes) {
        End there = other;
        End here = own;
        if (there == null || here == null) return;
        Runnable refused = () -> here.tell(new Reset("Connection reset by peer"));
        Runnable late = () -> here.tell(new Reset("Connection timed out"));
        Runnable arrived = () -> {
            if (there.gone()) {
                if (there.machine().hasPower()) refused.run();
                else if (!here.retransmits) retransmit(here, there.machine(), 0, StreamRules.LINUX.rtoMinNanos());
            } else if (!there.closed) there.tell(message);
            // behind all that the other end has sent
            else if (message instanceof Segment)
                fabric.carry(there.machine(), machine, engine.now(), HEADER, refused, late);
        };
        fabric.carry(machine, there.machine(), engine.localNow(), HEADER + bytes, arrived, late);
    }

    /** A sender cannot tell a machine without power from a cut link: it tries for a quarter of an hour, and is reset if that one is back before. */
    private void retransmit(End here, Machine to, long waited, long pause) {
        here.retransmits = true;
        StreamRules rules = StreamRules.LINUX;
        engine.at(engine.now() + pause, () -> {
            if (here.closed || here.gone()) return;
            if (waited + pause >= rules.breakAfterNanos()) here.tell(new Reset("Connection timed out"));
            else if (to.hasPower()) here.tell(new Reset("Connection reset by peer"));
            else retransmit(here, to, waited + pause, Math.min(2 * pause, rules.rtoMaxNanos()));
        });
    }

    private void close(Tcp.CloseCommand command) {
        closer = getSender();
        if (command.equals(Tcp.Abort$.MODULE$)) {
            send(new Reset("Connection reset by peer"), 0);
            close(Tcp.Aborted$.MODULE$);
        } else if (command.equals(Tcp.ConfirmedClose$.MODULE$) && !peerToldFinished) {
            finished = true;
            send(new Finished(), 0);
            hand();
        } else {
            send(new Finished(), 0);
            close(command.event());
        }
    }

    /** One that ends with its handler or its actor system is reset. */
    @Override
    public void postStop() {
        if (own != null) own.closed = true;
        send(new Reset("Connection reset by peer"), 0);
    }

    /** Tells those concerned, and ends. */
    private void close(Tcp.ConnectionClosed event) {
        other = null;
        if (handler != null) handler.tell(event, getSelf());
        if (closer != null && !closer.equals(handler)) closer.tell(event, getSelf());
        if (handler == null) commander.tell(event, getSelf());
        getContext().stop(getSelf());
    }
}
