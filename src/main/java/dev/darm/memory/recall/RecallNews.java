package dev.darm.memory.recall;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import dev.darm.memory.claim.MemoryNews;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** The way by which {@link Recall} hears what the tiers of memory publish. */
public final class RecallNews {

    private RecallNews() {}

    /**
     * Has {@code recall} hear of memory's news from now on. Whoever starts short-term and long-term memory after this call
     * can be sure that none of what they tell at their start is missed: a recall that subscribed itself could come late.
     */
    public static void listen(ActorSystem<?> system, ActorRef<Recall.Command> recall) {
        Behavior<Object> relay = Behaviors.receiveMessage(told -> {
            recall.tell(told instanceof MemoryNews news ? new Recall.Hear(news) : (Recall.GetStatistics) told);
            return Behaviors.same();
        });
        ActorRef<Object> listener = system.systemActorOf(relay, "recall-news", Props.empty());
        system.eventStream().tell(new EventStream.Subscribe<>(MemoryNews.class, listener.narrow()));
        system.eventStream().tell(new EventStream.Subscribe<>(Recall.GetStatistics.class, listener.narrow()));
    }

    /** The statistics of the recall that {@linkplain #listen listens}, once it has heard all that was published before this call; fails after {@code limit}. */
    public static CompletionStage<RecallStatistics> onceHeard(ActorSystem<?> system, Duration limit) {
        return AskPattern.<EventStream.Command, RecallStatistics>ask(
                system.eventStream(),
                replyTo -> new EventStream.Publish<>(new Recall.GetStatistics(replyTo)),
                limit,
                system.scheduler());
    }
}
