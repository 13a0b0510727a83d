package dev.darm.memory.recall;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.darm.codec.Hash;
import dev.darm.memory.claim.Embedding;
import dev.darm.memory.encoding.Encoder;
import dev.darm.memory.recall.RecallMessage.Encode;
import dev.darm.memory.recall.RecallMessage.Purpose;
import dev.darm.world.EnergyUse;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The actor that gives claims their sentence vectors: from the {@link VectorFile} where it has them, else from the encoder. It runs on the dispatcher for
 * blocking work. The first claims after a start go to the encoder in any case: that tells whether it is there, and the first question finds it warm.
 *
 * <p>A disk that fails ends it, and with it the node: it could not overwrite what is to be forgotten.
 */
final class KeptVectors extends AbstractBehavior<KeptVectors.Command> {

    /** By then a node has asked for all that it knows; the rest is of claims that went while it was down, or that another machine has taken over. */
    static final Duration SWEEP_AFTER = Duration.ofHours(1);

    private static final Duration SYNC_AFTER = Duration.ofSeconds(1);

    sealed interface Command {}

    /** Orders with a {@link Purpose.ForMeaning}; the next is sent when this one is answered. */
    record Make(List<Encode> orders, ActorRef<Made> replyTo) implements Command {}

    /** The sentence vectors of these claims, in their order; none when the encoder did not answer. */
    record Made(List<Encode> orders, List<Embedding> vectors) {}

    /** These claims are gone. */
    record Remove(List<Hash> claimIds) implements Command {}

    /** @param made for each order that has nothing {@code kept}; none when the encoder did not answer */
    private record Encoded(Make make, List<Optional<Embedding>> kept, List<Embedding> made) implements Command {}

    private record Sync() implements Command {}

    private record Sweep() implements Command {}

    private final Encoder encoder;
    private final World world;
    private final TimerScheduler<Command> timers;
    private final VectorFile file;

    /** The claims at the encoder that are still wanted. */
    private final Set<Hash> underWay = new HashSet<>();

    private boolean asked;
    private boolean encoderAnswers;

    static Behavior<Command> create(Encoder encoder) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new KeptVectors(context, timers, encoder)));
    }

    private KeptVectors(ActorContext<Command> context, TimerScheduler<Command> timers, Encoder encoder) {
        super(context);
        this.encoder = encoder;
        this.timers = timers;
        this.world = WorldExtension.of(context.getSystem());
        try {
            this.file = new VectorFile(world.disk(), encoder.version(), encoder.dimensions());
        } catch (IOException e) {
            throw failed(e);
        }
        timers.startSingleTimer(new Sweep(), SWEEP_AFTER);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Command.class, this::onCommand)
                .onSignal(PostStop.class, signal -> {
                    file.close();
                    return this;
                })
                .build();
    }

    private Behavior<Command> onCommand(Command command) {
        try {
            switch (command) {
                case Make make -> make(make);
                case Encoded encoded -> onEncoded(encoded);
                case Remove(List<Hash> claimIds) -> remove(claimIds);
                case Sync() -> file.sync();
                case Sweep() -> sweep();
            }
        } catch (IOException e) {
            throw failed(e);
        }
        return this;
    }

    private void make(Make make) throws IOException {
        List<Optional<Embedding>> kept = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        for (Encode order : make.orders()) {
            kept.add(encoderAnswers ? file.get(claimOf(order), order.text()) : Optional.empty());
            if (kept.getLast().isPresent()) continue;
            missing.add(order.text());
            underWay.add(claimOf(order));
        }
        asked = true;
        if (missing.isEmpty()) onEncoded(new Encoded(make, kept, List.of()));
        else
            getContext()
                    .pipeToSelf(
                            encoder.embedLater(missing),
                            (made, failure) -> new Encoded(make, kept, failure == null ? made : List.of()));
    }

    private void onEncoded(Encoded encoded) throws IOException {
        List<Encode> orders = encoded.make().orders();
        encoderAnswers = encoded.made().stream()
                        .filter(one -> one.dimensions() == encoder.dimensions())
                        .count()
                == encoded.kept().stream().filter(Optional::isEmpty).count();
        List<Embedding> vectors = new ArrayList<>();
        Iterator<Embedding> made = encoded.made().iterator();
        for (int i = 0; encoderAnswers && i < orders.size(); i++) {
            Encode order = orders.get(i);
            Optional<Embedding> kept = encoded.kept().get(i);
            vectors.add(kept.orElseGet(made::next));
            if (kept.isEmpty() && underWay.contains(claimOf(order)))
                file.put(claimOf(order), order.text(), vectors.getLast());
        }
        underWay.clear();
        encoded.make().replyTo().tell(new Made(orders, vectors));
    }

    private void remove(List<Hash> claimIds) throws IOException {
        for (Hash claimId : claimIds) {
            underWay.remove(claimId);
            if (file.remove(claimId) && !timers.isTimerActive(new Sync()))
                timers.startSingleTimer(new Sync(), SYNC_AFTER);
        }
    }

    /** Without power or without an encoder the node has not come to ask for its vectors. */
    private void sweep() throws IOException {
        if (asked && !encoderAnswers || !world.affords(EnergyUse.BACKGROUND)) {
            timers.startSingleTimer(new Sweep(), SWEEP_AFTER);
            return;
        }
        file.removeUnasked();
        file.sync();
    }

    static Hash claimOf(Encode order) {
        return ((Purpose.ForMeaning) order.purpose()).claimId();
    }

    private static UncheckedIOException failed(IOException cause) {
        return new UncheckedIOException("the file of sentence vectors failed: " + cause.getMessage(), cause);
    }
}
