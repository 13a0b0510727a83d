package dev.darm.sim.like;

import akka.actor.ActorRef;
import akka.io.Udp;
import akka.io.UdpConnected;
import akka.io.UdpConnectedMessage;
import akka.io.UdpMessage;
import akka.util.ByteString;
import java.net.InetSocketAddress;
import java.util.List;

/** Programs about Akka's UDP, within one machine, where no datagram is lost. */
final class UdpPrograms {

    private record Socket(Probe probe, ActorRef actor, InetSocketAddress address) {

        static Socket bind(Node node) throws Exception {
            Probe probe = node.probe();
            probe.send(manager(node), UdpMessage.bind(probe.ref(), new InetSocketAddress("127.0.0.1", 0)));
            InetSocketAddress address = probe.next(Udp.Bound.class).localAddress();
            return new Socket(probe, probe.lastSender(), address);
        }

        Socket send(int bytes, InetSocketAddress to) {
            probe.send(actor, UdpMessage.send(ByteString.fromArray(new byte[bytes]), to));
            return this;
        }

        Udp.Received next() throws Exception {
            return probe.next(Udp.Received.class);
        }
    }

    private UdpPrograms() {}

    static List<Program> all() {
        return List.of(
                new Program("a datagram is answered to its sender", UdpPrograms::answered),
                new Program("a UDP port that is taken", UdpPrograms::portTaken),
                new Program("an empty datagram is not sent", UdpPrograms::empty),
                new Program("a datagram that is too large ends its socket", UdpPrograms::tooLarge),
                new Program("connected UDP hears its peer only", UdpPrograms::connected));
    }

    private static ActorRef manager(Node node) {
        return Udp.get(node.system()).getManager();
    }

    private static Object answered(Node node) throws Exception {
        Socket server = Socket.bind(node);
        Socket client = Socket.bind(node).send(1, server.address());
        Udp.Received question = server.next();
        server.send(2, question.sender());
        Udp.Received answer = client.next();
        return List.of(
                question.data().size(), answer.data().size(), answer.sender().equals(server.address()));
    }

    private static Object portTaken(Node node) throws Exception {
        Probe probe = node.probe();
        probe.send(manager(node), UdpMessage.bind(probe.ref(), Socket.bind(node).address()));
        return probe.next().getClass().getSimpleName();
    }

    private static Object empty(Node node) throws Exception {
        Socket server = Socket.bind(node);
        Socket.bind(node).send(0, server.address()).send(1, server.address());
        return server.next().data().size();
    }

    private static Object tooLarge(Node node) throws Exception {
        Socket socket = Socket.bind(node);
        socket.probe().watch(socket.actor());
        return socket.send(70_000, socket.address()).probe().next().getClass().getSimpleName();
    }

    private static Object connected(Node node) throws Exception {
        Socket peer = Socket.bind(node);
        Probe probe = node.probe();
        probe.send(
                        UdpConnected.get(node.system()).getManager(),
                        UdpConnectedMessage.connect(probe.ref(), peer.address()))
                .next(UdpConnected.Connected.class);
        probe.send(probe.lastSender(), UdpConnectedMessage.send(ByteString.fromString("hello")));
        InetSocketAddress address = peer.next().sender();
        Socket stranger = Socket.bind(node).send(1, address);
        stranger.send(1, stranger.address()).next();
        peer.send(2, address);
        return probe.next(UdpConnected.Received.class).data().size();
    }
}
