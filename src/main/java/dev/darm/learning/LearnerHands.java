package dev.darm.learning;

import akka.actor.typed.ActorRef;
import dev.darm.ledger.block.Payload;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.memory.longterm.LongTermMemory;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** The things that the actor {@link Learner} does for the classes within it. Every stage completes in that actor. */
interface LearnerHands {

    /** Does arithmetic at the lowest priority, after what waits already. */
    <T> CompletionStage<T> compute(Supplier<T> work);

    /** Does a little arithmetic that a person waits for: at the usual priority, and beside that of {@link #compute}. */
    <T> CompletionStage<T> computeAtOnce(Supplier<T> work);

    CompletionStage<Boolean> after(Duration delay);

    /** The other nodes in reach, and this one. */
    SortedSet<String> inReach();

    /** May be lost. */
    void send(String node, long ticket, LearningMessage message);

    <T> CompletionStage<T> askMemory(Function<ActorRef<T>, LongTermMemory.Command> question);

    ValidatorSet heads();

    /** Hands a payload to the ledger; empty when it waits there, and otherwise why not. */
    CompletionStage<Optional<String>> submit(Payload payload);

    /** Sends a file to the nodes that are no heads, along the broadcast tree. */
    void spread(byte[] file);
}
