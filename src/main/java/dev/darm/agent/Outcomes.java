package dev.darm.agent;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.MemoryNews;
import dev.darm.metrics.Meter;
import dev.darm.metrics.Meters;
import dev.darm.world.shell.WorldExtension;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hears what came of the traces of a node's agents: keeps their {@link Calibration} and credits their {@link Rewards}. Each credit is a line of the log
 * {@value #LOG} at DEBUG. It writes a file, so it is started on a dispatcher that may block.
 */
public final class Outcomes extends AbstractBehavior<Outcomes.Command> {

    private static final String LOG = "dev.darm.reward";

    public sealed interface Command {}

    /** An answer was right or wrong that had the confidence {@code raw}, and was given with {@code shown}. */
    record Judged(double raw, double shown, boolean right, boolean highStakes) implements Command {}

    record Earned(Rewards.Credit credit) implements Command {}

    record Encoded(List<Trace> traces) implements Command {}

    private record Heard(MemoryNews news) implements Command {}

    private final Calibration calibration;
    private final Tuning tuning;
    private final Rewards rewards = new Rewards();
    private final Meters meters;
    private final Logger log = LoggerFactory.getLogger(LOG);

    public static Behavior<Command> create(Calibration calibration, Tuning tuning) {
        return Behaviors.setup(context -> new Outcomes(context, calibration, tuning));
    }

    private Outcomes(ActorContext<Command> context, Calibration calibration, Tuning tuning) {
        super(context);
        this.calibration = calibration;
        this.tuning = tuning;
        this.meters = WorldExtension.of(context.getSystem()).meters();
        ActorRef<MemoryNews> news = context.messageAdapter(MemoryNews.class, Heard::new);
        context.getSystem().eventStream().tell(new EventStream.Subscribe<>(MemoryNews.class, news));
        calibration.load();
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::on).build();
    }

    private Behavior<Command> on(Command command) {
        switch (command) {
            case Judged(double raw, double shown, boolean right, boolean highStakes) -> {
                calibration.learn(raw, shown, right);
                tuning.judged(highStakes, right);
            }
            case Earned(Rewards.Credit credit) -> credit(credit);
            case Encoded(List<Trace> traces) -> {
                for (Trace trace : traces) {
                    Claim claim = trace.claim().claim();
                    rewards.encoded(
                            claim.id(), new Rewards.Encoded(trace.signals(), tuning.isOfHighStakes(claim.text())));
                }
            }
            case Heard(MemoryNews.Learned(LongTermEntry entry)) -> {
                // every entry of the chain comes by here, and its id costs a hash
                if (rewards.waiting() && entry.standing().holds())
                    ended(entry.claim().id(), Rewards.Part.CONSOLIDATED);
            }
            case Heard(MemoryNews.Forgotten(Hash claim)) -> ended(claim, Rewards.Part.POLLUTED);
            case Heard(MemoryNews.Erased erased) -> rewards.erased(erased.claimId());
            case Heard _ -> {}
        }
        return this;
    }

    private void ended(Hash claim, Rewards.Part part) {
        rewards.ended(claim).ifPresent(encoded -> {
            credit(new Rewards.Credit(claim.hex(), part));
            tuning.ended(encoded.signals(), encoded.highStakes(), part);
        });
    }

    private void credit(Rewards.Credit credit) {
        int hundredths = credit.part().hundredths;
        meters.count(hundredths > 0 ? Meter.REWARD_EARNED : Meter.REWARD_LOST, Math.abs(hundredths));
        if (log.isDebugEnabled())
            log.debug("{} {}", credit.trace(), credit.part().words());
    }
}
