package dev.darm.memory.longterm;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import dev.darm.codec.Hash;
import dev.darm.journal.RecordLog;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.world.shell.WorldExtension;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * The actor around {@link Bodies}. It blocks on the disk, so it runs on a dispatcher for that; bodies that wait in its mailbox
 * together share one sync.
 */
public final class BodyStore extends AbstractBehavior<BodyStore.Command> {

    public sealed interface Command {}

    /** Keep these; the reply comes when they are durable, or says why they are not. */
    public record Stage(List<Disclosure> disclosures, ActorRef<Staged> replyTo) implements Command {}

    /** @param failure why nothing was kept; empty when all is durable */
    public record Staged(Optional<String> failure) {}

    public record Find(List<Hash> commitments, ActorRef<Found> replyTo) implements Command {}

    /** The bodies that are kept of those that were asked for, in the order of the request. */
    public record Found(List<Disclosure> disclosures) {}

    /** Make these bodies unreadable for good; {@code at} is the time of the block that says so. */
    public record Destroy(List<Hash> commitments, Instant at, ActorRef<Unmarked> replyTo) implements Command {}

    /** Destroyed bodies of which this node has no {@link Marks}; told only where there are any. */
    public record Unmarked(List<Hash> commitments) {}

    /** The marks that this node has of these destroyed bodies. */
    record FindMarks(List<Hash> commitments, ActorRef<LongTermMemory.Command> replyTo) implements Command {}

    /** Keep these marks of another node, where there are none yet. */
    record Adopt(List<Marks> marks) implements Command {}

    /** Which of these bodies say what was forgotten from all their documents, and when. */
    public record WhenForgotten(List<ClaimBody> bodies, ActorRef<ForgottenAt> replyTo) implements Command {}

    /** @param times of the tombstones, by the place of a body in the request */
    public record ForgottenAt(Map<Integer, Instant> times) {}

    /** Which of these claims were forgotten from the documents that they were read in. */
    public record WereForgotten(List<ExtractedClaim> claims, ActorRef<Forgotten> replyTo) implements Command {}

    /**
     * @param times of the latest tombstones, by the ids of the claims that were
     * @param ofWords the same for the claims whose own words were, perhaps behind another heading
     */
    public record Forgotten(SortedMap<Hash, Instant> times, SortedMap<Hash, Instant> ofWords) {

        /** The ids of those that were forgotten at {@code time} or later; the chain has its times to the millisecond. */
        public List<Hash> since(Instant time) {
            return times.entrySet().stream()
                    .filter(one -> one.getValue().toEpochMilli() >= time.toEpochMilli())
                    .map(Map.Entry::getKey)
                    .toList();
        }
    }

    private record Sync() implements Command {}

    private final Bodies bodies;

    /** Who waits for the next sync. */
    private final List<ActorRef<Staged>> staging = new ArrayList<>();

    /** A store over a log and the keys, which it closes; throws {@link UncheckedIOException} when they cannot be read. */
    public static Behavior<Command> create(RecordLog bodies, BodyKeys keys) {
        return Behaviors.setup(context -> {
            try {
                return new BodyStore(context, Bodies.open(bodies, keys, WorldExtension.of(context.getSystem())));
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read the bodies beside the chain: " + e.getMessage(), e);
            }
        });
    }

    private BodyStore(ActorContext<Command> context, Bodies bodies) {
        super(context);
        this.bodies = bodies;
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Command.class, this::onCommand)
                .onSignal(PostStop.class, signal -> {
                    bodies.close();
                    return this;
                })
                .build();
    }

    private Behavior<Command> onCommand(Command command) {
        switch (command) {
            case Stage(List<Disclosure> disclosures, ActorRef<Staged> replyTo) -> stage(disclosures, replyTo);
            case Sync() -> sync();
            case Find(List<Hash> commitments, ActorRef<Found> replyTo) -> replyTo.tell(find(commitments));
            case Destroy(List<Hash> commitments, Instant at, ActorRef<Unmarked> replyTo) -> {
                destroy(commitments, at);
                List<Hash> unmarked = commitments.stream()
                        .filter(one -> bodies.marks(one).isEmpty())
                        .toList();
                if (!unmarked.isEmpty()) replyTo.tell(new Unmarked(unmarked));
            }
            case FindMarks(List<Hash> commitments, ActorRef<LongTermMemory.Command> replyTo) ->
                replyTo.tell(new LongTermMemory.MarksFetched(commitments.stream()
                        .flatMap(one -> bodies.marks(one).stream())
                        .toList()));
            case Adopt(List<Marks> marks) -> adopt(marks);
            case WhenForgotten(List<ClaimBody> asked, ActorRef<ForgottenAt> replyTo) -> replyTo.tell(when(asked));
            case WereForgotten(List<ExtractedClaim> claims, ActorRef<Forgotten> replyTo) ->
                replyTo.tell(forgotten(claims));
        }
        return this;
    }

    private void stage(List<Disclosure> disclosures, ActorRef<Staged> replyTo) {
        try {
            bodies.stage(disclosures);
        } catch (IOException e) {
            replyTo.tell(failed(e));
            return;
        }
        if (staging.isEmpty()) getContext().getSelf().tell(new Sync());
        staging.add(replyTo);
    }

    private void sync() {
        Staged outcome = new Staged(Optional.empty());
        try {
            bodies.sync();
        } catch (IOException e) {
            outcome = failed(e);
        }
        for (ActorRef<Staged> waiting : staging) waiting.tell(outcome);
        staging.clear();
    }

    private Staged failed(IOException cause) {
        getContext().getLog().error("cannot keep bodies: {}", cause.getMessage());
        return new Staged(Optional.of("cannot keep the bodies: " + cause.getMessage()));
    }

    /** A disk that cannot destroy a key stops the node: a promise to forget is not kept by going on. */
    private void destroy(List<Hash> commitments, Instant at) {
        try {
            int before = bodies.destroyed();
            bodies.destroy(commitments, at);
            int now = bodies.destroyed() - before;
            if (now > 0) getContext().getLog().info("destroyed the keys of {} bodies that were to be forgotten", now);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot destroy the keys of forgotten bodies: " + e.getMessage(), e);
        }
    }

    private void adopt(List<Marks> marks) {
        try {
            bodies.adopt(marks);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot keep the marks of forgotten bodies: " + e.getMessage(), e);
        }
    }

    private ForgottenAt when(List<ClaimBody> asked) {
        Map<Integer, Instant> times = new TreeMap<>();
        for (int at = 0; at < asked.size() && bodies.destroyed() > 0; at++) {
            Optional<Instant> time = bodies.forgottenAt(asked.get(at));
            if (time.isPresent()) times.put(at, time.get());
        }
        return new ForgottenAt(times);
    }

    private Forgotten forgotten(List<ExtractedClaim> claims) {
        SortedMap<Hash, Instant> times = new TreeMap<>();
        SortedMap<Hash, Instant> ofWords = new TreeMap<>();
        if (bodies.destroyed() > 0)
            for (ExtractedClaim claim : claims) {
                bodies.forgottenAt(claim)
                        .ifPresent(at -> times.merge(claim.claim().id(), at, BinaryOperator.maxBy(Instant::compareTo)));
                bodies.wordsForgottenAt(claim)
                        .ifPresent(at -> ofWords.put(claim.claim().id(), at));
            }
        return new Forgotten(times, ofWords);
    }

    private Found find(List<Hash> commitments) {
        List<Disclosure> found = new ArrayList<>();
        for (Hash commitment : commitments) {
            try {
                bodies.find(commitment).ifPresent(found::add);
            } catch (IOException e) {
                getContext().getLog().error("cannot read a body: {}", e.getMessage());
            }
        }
        return new Found(List.copyOf(found));
    }
}
