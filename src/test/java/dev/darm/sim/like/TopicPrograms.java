package dev.darm.sim.like;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.cluster.pubsub.DistributedPubSub;
import akka.cluster.pubsub.DistributedPubSubMediator;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;

/** Programs about distributed publish and subscribe. */
final class TopicPrograms {

    private static final String TOPIC = "news";

    private TopicPrograms() {}

    static List<Program> all() {
        return List.of(new Program("a topic reaches another node", TopicPrograms::subscribe, TopicPrograms::publish));
    }

    private static ActorRef mediator(Node node) {
        return DistributedPubSub.get(node.system()).mediator();
    }

    private static void subscribe(Node node) {
        ActorRef subscriber = node.spawn("subscriber", Reaction.ECHO);
        mediator(node).tell(new DistributedPubSubMediator.Subscribe(TOPIC, subscriber), ActorRef.noSender());
    }

    private static Object publish(Node node) throws Exception {
        awaitTheTopic(node);
        Probe probe = node.probe();
        probe.send(mediator(node), new DistributedPubSubMediator.Publish("another topic", "unheard"));
        for (String text : List.of("a", "b", "last"))
            probe.send(mediator(node), new DistributedPubSubMediator.Publish(TOPIC, text));
        return probe.before("last");
    }

    /** A mediator tells nobody when it hears of a topic. */
    private static void awaitTheTopic(Node node) throws Exception {
        ActorSystem system = node.system();
        Probe probe = node.probe();
        Duration pause = Duration.ofMillis(100);
        Object count = DistributedPubSubMediator.getCountInstance();
        for (long tries = Node.PATIENCE.dividedBy(pause); tries > 0; tries--) {
            system.scheduler().scheduleOnce(pause, mediator(node), count, system.dispatcher(), probe.ref());
            if (probe.next(Integer.class) > 0) return;
        }
        throw new TimeoutException("the near node has not heard of the topic");
    }
}
