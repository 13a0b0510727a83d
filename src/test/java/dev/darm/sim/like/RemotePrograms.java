package dev.darm.sim.like;

import akka.actor.ActorIdentity;
import akka.actor.ActorRef;
import akka.actor.ActorSelection;
import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.actor.AllDeadLetters;
import akka.actor.Identify;
import akka.actor.PoisonPill;
import akka.actor.Terminated;
import akka.actor.typed.delivery.ConsumerController;
import akka.actor.typed.delivery.ProducerController;
import akka.actor.typed.javadsl.Adapter;
import akka.stream.SourceRef;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.stream.javadsl.StreamRefs;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Programs about messages between two machines. */
final class RemotePrograms {

    private static final int BURST = 500;

    private RemotePrograms() {}

    static List<Program> all() {
        return List.of(
                new Program("a burst to a busy receiver", RemotePrograms::busyReceiver, RemotePrograms::burst),
                new Program("remote death watch", echo("mortal"), RemotePrograms::deathWatch),
                new Program("messages before a system listens", RemotePrograms::lateStarter, RemotePrograms::early),
                new Program("messages after an oversized one", echo("sized"), RemotePrograms::oversized),
                new Program("an oversized message is published", echo("told"), RemotePrograms::oversizedEvents),
                new Program("a message that cannot be written", echo("unwritten"), RemotePrograms::unwritable),
                new Program("selections and Identify", RemotePrograms::family, RemotePrograms::selections),
                new Program("reliable delivery", RemotePrograms::consumer, RemotePrograms::producer),
                new Program("a stream by reference", RemotePrograms::streamOffer, RemotePrograms::streamRef));
    }

    private static Consumer<Node> echo(String name) {
        return node -> node.spawn(name, Reaction.ECHO);
    }

    /** Keeps its node at work: each number causes further messages. */
    private static void busyReceiver(Node node) {
        ActorRef helper = node.spawn("busy-helper", Reaction.ECHO);
        node.spawn("busy", (context, message) -> {
            if (!(message instanceof Integer)) return;
            for (int chore = 0; chore < 5; chore++) helper.tell("chore", context.self());
            Reaction.reply(context, message);
        });
    }

    private static Object burst(Node node) throws Exception {
        Object[] numbers = IntStream.range(0, BURST).boxed().toArray();
        return node.probe().send(node.find("busy"), numbers).next(BURST);
    }

    private static Object deathWatch(Node node) throws Exception {
        ActorRef mortal = node.find("mortal");
        Probe probe = node.probe().watch(mortal);
        // the answer may be overtaken by the news of the death, so it is waited for first
        Object answer = probe.send(mortal, "alive").next();
        Terminated death = probe.send(mortal, PoisonPill.getInstance()).next(Terminated.class);
        Terminated again = probe.watch(mortal).next(Terminated.class);
        return List.of(answer, death.actor().path().name(), death.addressTerminated(), again.addressTerminated());
    }

    /** Starts a second system on the far machine when it is asked to, and ends it when asked again. */
    private static void lateStarter(Node node) {
        CompletableFuture<ActorSystem> late = new CompletableFuture<>();
        node.spawn("late-starter", (context, message) -> {
            if (message.equals("start")) late.complete(lateSystem(node.sparePort()));
            else Node.end(Node.await(late));
            Reaction.reply(context, "done");
        });
    }

    private static ActorSystem lateSystem(int port) {
        return Node.newSystem("late", "akka.actor.provider = remote, akka.remote.artery.canonical.port = " + port);
    }

    private static Object early(Node node) throws Exception {
        ActorRef starter = node.find("late-starter");
        Probe probe = node.probe();
        // the guardian is there as soon as its system listens, which an actor of the program would not be
        ActorSelection guardian =
                node.system().actorSelection(new Address("akka", "late", node.farHost(), node.sparePort()) + "/user");
        for (int number = 1; number <= 3; number++) guardian.tell(new Identify(number), probe.ref());
        node.probe().send(starter, "start").next();
        try {
            return probe.next(3).stream()
                    .map(answer -> ((ActorIdentity) answer).correlationId())
                    .toList();
        } finally {
            node.probe().send(starter, "end").next();
        }
    }

    private static Object oversized(Node node) throws Exception {
        return node
                .probe()
                .send(node.find("sized"), new byte[60_000], new byte[70_000], new byte[1], "end")
                .before("end")
                .stream()
                .map(bytes -> ((byte[]) bytes).length)
                .toList();
    }

    private static Object oversizedEvents(Node node) throws Exception {
        return lossesPublished(node, node.find("told"), new byte[70_000]);
    }

    /** No serializer is bound to this class. */
    private static final class Unwritable {}

    private static Object unwritable(Node node) throws Exception {
        return lossesPublished(node, node.find("unwritten"), new Unwritable());
    }

    /** The kinds of event by which the sender's system says that {@code message} is lost. */
    private static Object lossesPublished(Node node, ActorRef echo, Object message) throws Exception {
        Probe listener = node.probe();
        node.system().getEventStream().subscribe(listener.ref(), AllDeadLetters.class);
        // the answer to a later message shows that this one has been dealt with
        node.probe().send(echo, message, "end").before("end");
        node.system().getEventStream().unsubscribe(listener.ref());
        return listener.send(listener.ref(), "end").before("end").stream()
                .filter(event -> ((AllDeadLetters) event).message() == message)
                .map(event -> event.getClass().getSimpleName())
                .toList();
    }

    private static void family(Node node) {
        node.spawn("family", (context, name) -> {
            context.actorOf(Reaction.props(Reaction.ECHO), (String) name);
            Reaction.reply(context, name);
        });
    }

    private static Object selections(Node node) throws Exception {
        Probe probe = node.probe();
        probe.send(node.find("family"), "ann", "bob").next(2);
        List<String> found = new ArrayList<>();
        for (String path : List.of("ann", "nobody", "ann/../bob", "b*", "z*", "ann/below")) {
            node.system().actorSelection(node.far() + "/user/family/" + path).tell(new Identify(path), probe.ref());
            Optional<ActorRef> actor = probe.next(ActorIdentity.class).getActorRef();
            found.add(path + " is " + actor.map(ref -> ref.path().name()).orElse("missing"));
        }
        return found;
    }

    /** Is sent the controller of a producer, and then tells the sender of each delivery. */
    private static void consumer(Node node) {
        var controller = Adapter.spawn(node.system(), ConsumerController.<String>create(), "consumer-controller");
        CompletableFuture<ActorRef> listener = new CompletableFuture<>();
        node.spawn("consumer", (context, message) -> {
            if (message instanceof ActorRef producer) {
                listener.complete(context.sender());
                controller.tell(new ConsumerController.Start<>(Adapter.toTyped(context.self())));
                controller.tell(new ConsumerController.RegisterToProducerController<>(Adapter.toTyped(producer)));
            } else if (message instanceof ConsumerController.Delivery<?> delivery) {
                Node.await(listener).tell(delivery.seqNr() + ":" + delivery.message(), context.self());
                delivery.confirmTo().tell(ConsumerController.confirmed());
            }
        });
    }

    private static Object producer(Node node) throws Exception {
        // more than the window of flow control, which is 50
        int count = 60;
        var controller = Adapter.spawn(
                node.system(), ProducerController.create(String.class, "producer", Optional.empty()), "producer");
        Probe demand = node.probe();
        Probe deliveries = node.probe().send(node.find("consumer"), Adapter.toClassic(controller));
        controller.tell(new ProducerController.Start<>(Adapter.toTyped(demand.ref())));
        for (int number = 0; number < count; number++) {
            ProducerController.RequestNext<?> request = demand.next(ProducerController.RequestNext.class);
            demand.send(Adapter.toClassic(request.sendNextTo()), "m" + number);
        }
        return deliveries.next(count);
    }

    private static void streamOffer(Node node) {
        node.spawn(
                "numbers",
                (context, asked) ->
                        Reaction.reply(context, Source.range(1, 100).runWith(StreamRefs.sourceRef(), node.system())));
    }

    private static Object streamRef(Node node) throws Exception {
        SourceRef<?> numbers = node.probe().send(node.find("numbers"), "offer").next(SourceRef.class);
        return Node.await(numbers.getSource().map(String::valueOf).runWith(Sink.seq(), node.system()));
    }
}
