package dev.darm.sim.like;

import akka.NotUsed;
import akka.actor.ActorIdentity;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Identify;
import akka.io.Tcp;
import akka.io.TcpMessage;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import scala.Option;

/** Programs about Akka's TCP. */
final class TcpPrograms {

    private enum Written implements Tcp.Event {
        ACK
    }

    /** One end of a connection, with the probe that hears of it. */
    private record End(Probe probe, ActorRef connection) {

        End send(Object... commands) {
            probe.send(connection, commands);
            return this;
        }

        /** Registers the probe, which keeps its half open when the other is closed. */
        End register() {
            return send(TcpMessage.register(probe.ref(), true, true));
        }

        String nextEvent() throws Exception {
            return name(probe.next());
        }

        /** All text that comes, in whatever pieces, and the event after it. */
        String readToTheEnd() throws Exception {
            StringBuilder text = new StringBuilder();
            Object event = probe.next();
            for (; event instanceof Tcp.Received received; event = probe.next())
                text.append(received.data().utf8String());
            return "'" + text + "' " + name(event);
        }
    }

    private record Ends(End client, End server) {}

    private TcpPrograms() {}

    static List<Program> all() {
        return List.of(
                new Program("a TCP echo after a half close", TcpPrograms::echoServer, TcpPrograms::echo),
                new Program("the events of a TCP half close", TcpPrograms::halfClose),
                new Program("a TCP connection that is aborted", TcpPrograms::abort),
                new Program("a TCP port that is taken", TcpPrograms::portTaken),
                new Program("a TCP write before Register", TcpPrograms::writeBeforeRegister),
                new Program("a TCP write after ConfirmedClose", TcpPrograms::writeAfterHalfClose),
                new Program("TCP's ResumeWriting is answered", TcpPrograms::resumeWriting),
                new Program("TCP writes to a peer that has closed", TcpPrograms::writeToClosedPeer),
                new Program("a TCP connection that nobody registers", TcpPrograms::neverRegistered),
                new Program("two systems of a machine bind any TCP port", TcpPrograms::twoSystemsBind),
                new Program("a TCP server that takes one connection at a time", TcpPrograms::backlog));
    }

    /** Says its port when asked. It echoes only when the client has closed its half. */
    private static void echoServer(Node node) {
        Flow<ByteString, ByteString, NotUsed> allAtOnce =
                Flow.of(ByteString.class).fold(ByteString.emptyByteString(), ByteString::concat);
        node.spawn("tcp-echo", (context, asked) -> {
            var binding = akka.stream.javadsl.Tcp.get(node.system())
                    .bind(node.farHost(), 0, 10, List.of(), true, Optional.empty())
                    .to(Sink.foreach(connection -> connection.handleWith(allAtOnce, node.system())))
                    .run(node.system());
            Reaction.reply(context, Node.await(binding).localAddress().getPort());
        });
    }

    private static Object echo(Node node) throws Exception {
        int port = node.probe().send(node.find("tcp-echo"), "port").next(Integer.class);
        List<ByteString> pieces = IntStream.range(0, 200)
                .mapToObj(number -> ByteString.fromString((number + ",").repeat(number)))
                .toList();
        ByteString echoed = Node.await(Source.from(pieces)
                .via(akka.stream.javadsl.Tcp.get(node.system()).outgoingConnection(node.farHost(), port))
                .runFold(ByteString.emptyByteString(), ByteString::concat, node.system()));
        ByteString sent = pieces.stream().reduce(ByteString.emptyByteString(), ByteString::concat);
        return echoed.size() + " bytes, as sent: " + echoed.equals(sent);
    }

    private static Object halfClose(Node node) throws Exception {
        Ends ends = connect(node);
        ends.client().register().send(write("question"), TcpMessage.confirmedClose());
        String question = ends.server().register().readToTheEnd();
        String closed = ends.server().send(write("answer"), TcpMessage.close()).nextEvent();
        return List.of(question, closed, ends.client().readToTheEnd());
    }

    private static Object abort(Node node) throws Exception {
        Ends ends = connect(node);
        ends.server().register();
        String aborted = ends.client().register().send(TcpMessage.abort()).nextEvent();
        return List.of(aborted, ends.server().nextEvent());
    }

    private static Object portTaken(Node node) throws Exception {
        Probe probe = node.probe();
        InetSocketAddress taken = listen(node, probe);
        Tcp.CommandFailed failed = probe.send(manager(node), TcpMessage.bind(probe.ref(), taken, 10))
                .next(Tcp.CommandFailed.class);
        return name(failed.cmd()) + " " + name(failed.cause().get());
    }

    private static Object writeBeforeRegister(Node node) throws Exception {
        Ends ends = connect(node);
        ends.client().send(write("early ")).register().send(write("late"), TcpMessage.confirmedClose());
        return ends.server().register().readToTheEnd();
    }

    private static Object writeAfterHalfClose(Node node) throws Exception {
        Ends ends = connect(node);
        End client = ends.client().register().send(TcpMessage.confirmedClose());
        ends.server().register().readToTheEnd();
        client.send(TcpMessage.write(ByteString.fromString("too late"), Written.ACK));
        return answers(client);
    }

    private static Object resumeWriting(Node node) throws Exception {
        Ends ends = connect(node);
        ends.server().register();
        return answers(ends.client().register().send(TcpMessage.resumeWriting()));
    }

    private static Object writeToClosedPeer(Node node) throws Exception {
        Ends ends = connect(node);
        End client = ends.client().register();
        ends.server().register().send(TcpMessage.close()).nextEvent();
        client.readToTheEnd();

        // the first write is taken; one of the next meets the reset with which it is answered
        String event = "Written";
        for (int writes = 0; writes < 1_000 && event.equals("Written"); writes++)
            event = client.send(TcpMessage.write(ByteString.fromString("?"), Written.ACK))
                    .nextEvent();
        return event;
    }

    private static Object neverRegistered(Node node) throws Exception {
        ActorSystem impatient = Node.newSystem("impatient", "akka.io.tcp.register-timeout = 100ms");
        try {
            Probe client = new Probe(impatient);
            client.send(Tcp.get(impatient).manager(), TcpMessage.connect(listen(node, node.probe())))
                    .next(Tcp.Connected.class);
            return name(client.watch(client.lastSender()).next());
        } finally {
            Node.end(impatient);
        }
    }

    private static Object twoSystemsBind(Node node) throws Exception {
        listen(node, node.probe());
        ActorSystem second = Node.newSystem("second", "");
        try {
            Probe server = new Probe(second);
            return name(server.send(Tcp.get(second).manager(), TcpMessage.bind(server.ref(), anyPort(), 10))
                    .next());
        } finally {
            Node.end(second);
        }
    }

    /** All clients are connected and have said all before the server asks for the first. */
    private static Object backlog(Node node) throws Exception {
        var server =
                akka.stream.javadsl.Tcp.get(node.system()).bind("127.0.0.1", 0, 10, List.of(), true, Optional.empty());
        CompletableFuture<Boolean> open = new CompletableFuture<>();
        var running = server.mapAsync(
                        1,
                        connection -> open.thenCompose(any -> Source.<ByteString>empty()
                                .via(connection.flow())
                                .runFold("", (text, bytes) -> text + bytes.utf8String(), node.system())))
                .take(4)
                .toMat(Sink.seq(), Keep.both())
                .run(node.system());
        InetSocketAddress address = Node.await(running.first()).localAddress();
        for (String word : List.of("a", "b", "c", "d")) {
            Probe client = node.probe();
            client.send(manager(node), TcpMessage.connect(address)).next(Tcp.Connected.class);
            new End(client, client.lastSender()).register().send(write(word), TcpMessage.confirmedClose());
        }
        open.complete(true);
        return Node.await(running.second()).stream().sorted().toList();
    }

    /** The answers to the commands so far: every actor answers an Identify, and does so after those. */
    private static List<String> answers(End end) throws Exception {
        ActorIdentity last = new ActorIdentity("last", Option.apply(end.connection()));
        return end.send(new Identify("last")).probe().before(last).stream()
                .map(TcpPrograms::name)
                .toList();
    }

    /** A connection within the near machine, at which nobody is registered yet. */
    private static Ends connect(Node node) throws Exception {
        Probe server = node.probe();
        Probe client = node.probe();
        client.send(manager(node), TcpMessage.connect(listen(node, server))).next(Tcp.Connected.class);
        server.next(Tcp.Connected.class);
        return new Ends(new End(client, client.lastSender()), new End(server, server.lastSender()));
    }

    private static InetSocketAddress listen(Node node, Probe server) throws Exception {
        return server.send(manager(node), TcpMessage.bind(server.ref(), anyPort(), 10))
                .next(Tcp.Bound.class)
                .localAddress();
    }

    private static InetSocketAddress anyPort() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    }

    private static ActorRef manager(Node node) {
        return Tcp.get(node.system()).manager();
    }

    private static Tcp.Command write(String text) {
        return TcpMessage.write(ByteString.fromString(text));
    }

    private static String name(Object event) {
        return event.getClass().getSimpleName().replace("$", "");
    }
}
