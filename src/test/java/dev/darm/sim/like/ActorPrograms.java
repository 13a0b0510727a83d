package dev.darm.sim.like;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.PoisonPill;
import akka.actor.Props;
import akka.actor.Terminated;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.dispatch.Dispatcher;
import akka.dispatch.DispatcherPrerequisites;
import akka.dispatch.MessageDispatcher;
import akka.dispatch.MessageDispatcherConfigurator;
import akka.dispatch.UnboundedStablePriorityMailbox;
import akka.pattern.Patterns;
import akka.persistence.AbstractPersistentActor;
import akka.persistence.RecoveryCompleted;
import akka.persistence.SaveSnapshotSuccess;
import akka.persistence.SnapshotOffer;
import akka.routing.BalancingPool;
import akka.routing.BroadcastPool;
import akka.routing.Pool;
import akka.routing.RoundRobinPool;
import akka.testkit.CallingThreadDispatcher;
import com.typesafe.config.Config;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import scala.concurrent.duration.FiniteDuration;

/** Programs about the actors of one system: mailboxes, dispatchers, supervision, routers and persistence. */
final class ActorPrograms {

    static final String SETTINGS = """
            like {
              pinned { type = PinnedDispatcher, executor = thread-pool-executor }
              own { type = "dev.darm.sim.like.ActorPrograms$OwnDispatcher", executor = fork-join-executor }
              priority.mailbox-type = "dev.darm.sim.like.ActorPrograms$SmallestFirst"
              bounded { mailbox-type = akka.dispatch.NonBlockingBoundedMailbox, mailbox-capacity = 3 }
            }
            """;

    private ActorPrograms() {}

    static List<Program> all() {
        return List.of(
                new Program("stashed messages come before later ones", ActorPrograms::stash),
                new Program("a restart loses the state and keeps the mailbox", ActorPrograms::restart),
                new Program("messages wait during a backoff", ActorPrograms::backoff),
                new Program("the calling-thread dispatcher works within tell", ActorPrograms::callingThread),
                new Program("a pinned actor that blocks holds up no other", ActorPrograms::pinned),
                new Program("a dispatcher of the user's own class", ActorPrograms::ownDispatcher),
                new Program("a priority mailbox", node -> queuedUp(node, "like.priority", 5)),
                new Program("a bounded mailbox", node -> queuedUp(node, "like.bounded", 3)),
                new Program("a round-robin pool", node -> routed(node, new RoundRobinPool(3), 6)),
                new Program("a broadcast pool", node -> routed(node, new BroadcastPool(2), 12)),
                new Program("a balancing pool goes round a busy routee", ActorPrograms::balancing),
                new Program("an ask that times out", ActorPrograms::askTimeOut),
                new Program("recovery from a snapshot and later events", ActorPrograms::recovery));
    }

    private static Object stash(Node node) throws Exception {
        Probe probe = node.probe();
        Behavior<String> open = Behaviors.receiveMessage(word -> {
            probe.send(probe.ref(), word);
            return Behaviors.same();
        });
        Behavior<String> closed = Behaviors.withStash(
                10,
                stash -> Behaviors.receiveMessage(word -> {
                    if (word.equals("open")) return stash.unstashAll(open);
                    stash.stash(word);
                    return Behaviors.same();
                }));
        ActorRef door = Adapter.toClassic(Adapter.spawn(node.system(), closed, "door"));
        return probe.send(door, "a", "b", "c", "open", "d", "e").next(5);
    }

    private static Object restart(Node node) throws Exception {
        return countedAcrossAFailure(node, SupervisorStrategy.restart());
    }

    private static Object backoff(Node node) throws Exception {
        Duration pause = Duration.ofMillis(50);
        return countedAcrossAFailure(node, SupervisorStrategy.restartWithBackoff(pause, pause.multipliedBy(4), 0.2));
    }

    private static Object countedAcrossAFailure(Node node, SupervisorStrategy strategy) throws Exception {
        Probe probe = node.probe();
        Behavior<String> counter = Behaviors.setup(context -> {
            AtomicInteger count = new AtomicInteger();
            return Behaviors.receiveMessage(word -> {
                if (word.equals("fail")) throw new IllegalStateException("as asked");
                probe.send(probe.ref(), word + count.incrementAndGet());
                return Behaviors.same();
            });
        });
        Behavior<String> supervised = Behaviors.supervise(counter).onFailure(strategy.withLoggingEnabled(false));
        ActorRef actor = Adapter.toClassic(Adapter.spawnAnonymous(node.system(), supervised));
        return probe.send(actor, "a", "b", "fail", "c", "d").next(4);
    }

    private static Object callingThread(Node node) throws Exception {
        List<Object> order = new CopyOnWriteArrayList<>();
        Props child =
                Reaction.props((context, message) -> order.add(message)).withDispatcher(CallingThreadDispatcher.Id());
        // a child is started within actorOf, while an actor at the top is started later
        ActorRef parent = node.spawn("calling", (context, message) -> {
            context.actorOf(child).tell("received", context.self());
            order.add("tell returned");
            Reaction.reply(context, List.copyOf(order));
        });
        return node.probe().send(parent, "call").next();
    }

    private static Object pinned(Node node) throws Exception {
        CompletableFuture<Object> gift = new CompletableFuture<>();
        Props taker = Reaction.props((context, message) -> {
            Reaction.reply(context, "waiting");
            Reaction.reply(context, Node.await(gift));
        });
        Props giver = Reaction.props((context, message) -> gift.complete(message));
        Probe probe = node.probe();
        Object first = probe.send(node.system().actorOf(taker.withDispatcher("like.pinned")), "take")
                .next();
        probe.send(node.system().actorOf(giver.withDispatcher("like.pinned")), "gift");
        return List.of(first, probe.next());
    }

    /** Made by Akka, which knows it by its name in the settings. */
    public static final class OwnDispatcher extends MessageDispatcherConfigurator {

        private final MessageDispatcher dispatcher;

        public OwnDispatcher(Config config, DispatcherPrerequisites prerequisites) {
            super(config, prerequisites);
            FiniteDuration second = FiniteDuration.create(1, TimeUnit.SECONDS);
            dispatcher = new Dispatcher(this, config.getString("id"), 1, second, configureExecutor(), second) {
                @Override
                public String toString() {
                    return "the user's own " + id();
                }
            };
        }

        @Override
        public MessageDispatcher dispatcher() {
            return dispatcher;
        }
    }

    private static Object ownDispatcher(Node node) throws Exception {
        Props props = Reaction.props((context, message) -> Reaction.reply(context, context.dispatcher()));
        return node.probe()
                .send(node.system().actorOf(props.withDispatcher("like.own")), "where")
                .next();
    }

    /** Made by Akka, which knows it by its name in the settings. */
    public static final class SmallestFirst extends UnboundedStablePriorityMailbox {

        public SmallestFirst(ActorSystem.Settings settings, Config config) {
            super(Comparator.comparingInt(envelope -> envelope.message() instanceof Integer number ? number : 0));
        }
    }

    /** An actor sends five numbers to itself, so all are in its mailbox before it takes one. */
    private static Object queuedUp(Node node, String mailbox, int kept) throws Exception {
        Props props = Reaction.props((context, message) -> {
            if (!message.equals("fill")) Reaction.reply(context, message);
            else for (int number : List.of(4, 2, 5, 1, 3)) context.self().forward(number, context);
        });
        ActorRef actor = node.system().actorOf(props.withMailbox(mailbox));
        Probe probe = node.probe();
        List<Object> taken = probe.send(actor, "fill").next(kept);
        return taken + ", then " + probe.send(actor, 99).before(99);
    }

    private static Object routed(Node node, Pool pool, int answers) throws Exception {
        Props routee = Reaction.props((context, message) ->
                Reaction.reply(context, context.self().path().name() + message));
        Probe probe = node.probe();
        ActorRef router = node.system().actorOf(pool.props(routee));
        return probe.send(router, 1, 2, 3, 4, 5, 6).next(answers).stream()
                .map(String::valueOf)
                .sorted()
                .toList();
    }

    private static Object balancing(Node node) throws Exception {
        CompletableFuture<Object> free = new CompletableFuture<>();
        Props routee = Reaction.props((context, message) -> {
            Reaction.reply(context, message);
            if (message.equals("block")) Reaction.reply(context, Node.await(free));
        });
        ActorRef router = node.system().actorOf(new BalancingPool(2).props(routee), "balancing");
        Probe probe = node.probe();
        probe.send(router, "block").next();
        List<Object> meanwhile = probe.send(router, 1, 2, 3, 4).next(4);
        free.complete("freed");
        return meanwhile + ", " + probe.next();
    }

    private static Object askTimeOut(Node node) throws Exception {
        ActorRef silent = node.spawn("silent", (context, message) -> {});
        return Node.await(Patterns.ask(silent, "anybody?", Duration.ofMillis(50))
                .handle((answer, failure) -> String.valueOf(failure).replaceAll("#-?\\d+", "")));
    }

    /** Adds up numbers, and tells its listener of all that its journal and its snapshot store say. */
    private static final class Sum extends AbstractPersistentActor {

        private final ActorRef listener;
        private int sum;

        Sum(ActorRef listener) {
            this.listener = listener;
        }

        @Override
        public String persistenceId() {
            return "sum";
        }

        @Override
        public Receive createReceiveRecover() {
            return receiveBuilder()
                    .match(SnapshotOffer.class, offer -> add("snapshot", (Integer) offer.snapshot()))
                    .match(Integer.class, number -> add("replayed", number))
                    .match(RecoveryCompleted.class, completed -> listener.tell("recovered", getSelf()))
                    .build();
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(Integer.class, number -> persist(number, stored -> add("stored", stored)))
                    .matchEquals("snapshot", asked -> saveSnapshot(sum))
                    .match(SaveSnapshotSuccess.class, saved -> listener.tell("saved", getSelf()))
                    .build();
        }

        private void add(String how, int number) {
            sum += number;
            listener.tell(how + " " + number + " as no. " + lastSequenceNr() + " makes " + sum, getSelf());
        }
    }

    private static Object recovery(Node node) throws Exception {
        Probe probe = node.probe();
        Props props = Props.create(Sum.class, () -> new Sum(probe.ref()));
        ActorRef first = node.system().actorOf(props);
        List<Object> heard = probe.send(first, 10, 20, "snapshot").before("saved");
        heard.addAll(probe.send(first, 30, 40).next(2));
        probe.watch(first).send(first, PoisonPill.getInstance()).next(Terminated.class);

        heard.addAll(probe.send(node.system().actorOf(props), 50).before("recovered"));
        heard.add(probe.next());
        return heard;
    }
}
