package dev.darm.memory.recall;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.Behaviors;
import dev.darm.memory.claim.MemoryNews;

/** The way by which {@link Recall} hears what the tiers of memory publish. */
public final class RecallNews {

    private RecallNews() {}

    /**
     * Has {@code recall} hear of memory's news from now on. Whoever starts short-term and long-term memory after this call
     * can be sure that none of what they tell at their start is missed: a recall that subscribed itself could come late.
     */
    public static void listen(ActorSystem<?> system, ActorRef<Recall.Command> recall) {
        Behavior<MemoryNews> relay = Behaviors.receiveMessage(news -> {
            recall.tell(new Recall.Hear(news));
            return Behaviors.same();
        });
        ActorRef<MemoryNews> listener = system.systemActorOf(relay, "recall-news", Props.empty());
        system.eventStream().tell(new EventStream.Subscribe<>(MemoryNews.class, listener));
    }
}
