package dev.darm.sim.like;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.PoisonPill;
import akka.actor.Props;
import akka.actor.Terminated;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import akka.cluster.Cluster;
import akka.cluster.ddata.DistributedData;
import akka.cluster.ddata.GSet;
import akka.cluster.ddata.GSetKey;
import akka.cluster.ddata.Key;
import akka.cluster.ddata.Replicator;
import akka.cluster.sharding.ClusterSharding;
import akka.cluster.sharding.ClusterShardingSettings;
import akka.cluster.sharding.ShardRegion;
import akka.cluster.singleton.ClusterSingletonManager;
import akka.cluster.singleton.ClusterSingletonManagerSettings;
import akka.cluster.singleton.ClusterSingletonProxy;
import akka.cluster.singleton.ClusterSingletonProxySettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/** Programs about the tools of a cluster. */
final class ClusterPrograms {

    private static final ServiceKey<String> SERVICE = ServiceKey.create(String.class, "service");
    private static final Key<GSet<String>> WORDS = GSetKey.create("words");

    /** The first letter of a message names its entity. */
    private static final ShardRegion.MessageExtractor BY_LETTER = new ShardRegion.HashCodeMessageExtractor(4) {
        @Override
        public String entityId(Object message) {
            return ((String) message).substring(0, 1);
        }
    };

    private ClusterPrograms() {}

    static List<Program> all() {
        return List.of(
                new Program("the receptionist's listings", ClusterPrograms::service, ClusterPrograms::listings),
                new Program("write to all and read from all", ClusterPrograms::replica, ClusterPrograms::replicated),
                new Program("a singleton by its proxy", ClusterPrograms::singleton, ClusterPrograms::singletonProxy),
                new Program("a sharded entity is passivated", ClusterPrograms::region, ClusterPrograms::passivation));
    }

    private static void service(Node node) {
        ActorRef service = node.spawn("service", Reaction.ECHO);
        receptionist(node).tell(Receptionist.register(SERVICE, Adapter.toTyped(service)), ActorRef.noSender());
    }

    private static Object listings(Node node) throws Exception {
        Probe probe = node.probe();
        probe.send(receptionist(node), Receptionist.subscribe(SERVICE, Adapter.toTyped(probe.ref())));
        List<String> listed = List.of();
        while (listed.isEmpty()) listed = nextListing(node, probe);

        probe.send(node.find("service"), PoisonPill.getInstance());
        List<String> later = listed;
        while (later.equals(listed)) later = nextListing(node, probe);
        return listed + ", then " + later;
    }

    private static List<String> nextListing(Node node, Probe probe) throws Exception {
        return probe.next(Receptionist.Listing.class).getServiceInstances(SERVICE).stream()
                .map(service -> service.path().toString().replace(node.far().toString(), "far"))
                .toList();
    }

    private static ActorRef receptionist(Node node) {
        return Adapter.toClassic(Adapter.toTyped(node.system()).receptionist());
    }

    private static void replica(Node node) {
        ActorRef replicator = DistributedData.get(node.system()).replicator();
        node.spawn("replica", (context, message) -> replicator.forward(message, context));
    }

    private static Object replicated(Node node) throws Exception {
        ActorRef near = DistributedData.get(node.system()).replicator();
        ActorRef far = node.find("replica");
        Probe probe = node.probe();
        for (ActorRef replicator : List.of(near, far)) awaitBothReplicas(node, replicator);

        var all = new Replicator.WriteAll(Node.PATIENCE);
        probe.send(near, new Replicator.Update<>(WORDS, GSet.create(), all, words -> words.add("written")))
                .next(Replicator.UpdateSuccess.class);
        Object farAlone = words(probe.send(far, new Replicator.Get<>(WORDS, Replicator.readLocal())));
        Object ofAll = words(probe.send(near, new Replicator.Get<>(WORDS, new Replicator.ReadAll(Node.PATIENCE))));
        return List.of(farAlone, ofAll);
    }

    /** "All" are those that a replicator has heard of, and it tells nobody when it hears of one. */
    private static void awaitBothReplicas(Node node, ActorRef replicator) throws Exception {
        ActorSystem system = node.system();
        Probe probe = node.probe();
        Duration pause = Duration.ofMillis(50);
        for (long tries = Node.PATIENCE.dividedBy(pause); tries > 0; tries--) {
            system.scheduler()
                    .scheduleOnce(pause, replicator, Replicator.getReplicaCount(), system.dispatcher(), probe.ref());
            if (probe.next(Replicator.ReplicaCount.class).n() == 2) return;
        }
        throw new TimeoutException(replicator + " does not know both nodes");
    }

    private static Object words(Probe probe) throws Exception {
        Replicator.GetSuccess<?> answer = probe.next(Replicator.GetSuccess.class);
        return answer.get(WORDS).getElements();
    }

    /** Numbers its answers and says where it runs. As an entity it asks for its end when a message says so. */
    private static Props counter() {
        return Reaction.fresh(() -> {
            AtomicInteger count = new AtomicInteger();
            return (context, message) -> {
                if (message.toString().endsWith("rest"))
                    context.parent().tell(new ShardRegion.Passivate(PoisonPill.getInstance()), context.self());
                else {
                    Set<String> roles = Cluster.get(context.system()).getSelfRoles();
                    Reaction.reply(context, message + " " + count.incrementAndGet() + " far=" + roles.contains("far"));
                }
            };
        });
    }

    private static void singleton(Node node) {
        var settings = ClusterSingletonManagerSettings.create(node.system());
        node.system().actorOf(ClusterSingletonManager.props(counter(), PoisonPill.getInstance(), settings), "single");
    }

    /** Both nodes offer to run the singleton; the far one is the older. */
    private static Object singletonProxy(Node node) throws Exception {
        singleton(node);
        var settings = ClusterSingletonProxySettings.create(node.system());
        ActorRef proxy = node.system().actorOf(ClusterSingletonProxy.props("/user/single", settings));
        return node.probe().send(proxy, "a", "b", "c").next(3);
    }

    private static void region(Node node) {
        var settings = ClusterShardingSettings.create(node.system()).withRole("far");
        ClusterSharding.get(node.system()).start("counter", counter(), settings, BY_LETTER);
    }

    private static Object passivation(Node node) throws Exception {
        ActorRef region = ClusterSharding.get(node.system()).startProxy("counter", Optional.of("far"), BY_LETTER);
        Probe probe = node.probe();
        List<Object> heard = probe.send(region, "b").next(1);
        heard.addAll(probe.send(region, "a", "a").next(2));
        probe.watch(probe.lastSender()).send(region, "a rest").next(Terminated.class);
        heard.add(probe.send(region, "a").next());
        heard.add(probe.send(region, "b").next());
        return heard;
    }
}
