package dev.darm.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Scheduler;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.receptionist.ServiceKey;
import dev.darm.actor.Guard;
import dev.darm.actor.PeerGroup;
import dev.darm.actor.Peers;
import dev.darm.agent.Tuning;
import dev.darm.codec.MalformedBytes;
import dev.darm.codec.WireMessage;
import dev.darm.ledger.LedgerStatus;
import dev.darm.ledger.Validator;
import dev.darm.ledger.block.Payload;
import dev.darm.ledger.block.RulesChange;
import dev.darm.ledger.block.RulesHistory;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.memory.consolidation.HeadIdentity;
import dev.darm.metrics.Meter;
import dev.darm.metrics.Meters;
import dev.darm.world.shell.WorldExtension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The actor around {@link TauSteps}, on a head whose tuning is on. It asks the others to sign the changes that it wants, signs theirs when it wants the same, and
 * gives a change to the ledger when heads with more than two thirds of the power have. Nothing is stored: what is lost is asked again at the next look.
 */
public final class TauTuner extends AbstractBehavior<TauTuner.Command> {

    private static final ServiceKey<Command> KEY = ServiceKey.create(Command.class, "tau-tuner");
    private static final Duration EVERY = Duration.ofSeconds(30);
    private static final int POINTS_A_PERCENT = 100;

    public sealed interface Command {}

    /** From a head: sign this {@link RulesChange}, if you want it too. */
    public record Proposed(String speaker, Payload change) implements Command, WireMessage {}

    /** From a head: that change with its approval. */
    public record Signed(String speaker, Payload change) implements Command, WireMessage {}

    private record Look() implements Command {}

    /** @param asked the change of another head that it was looked at for; empty at this head's own look */
    private record ChainAt(RulesHistory history, LedgerStatus status, Optional<Proposed> asked) implements Command {}

    private record LedgerSilent() implements Command {}

    private record HeadsAre(ValidatorSet heads) implements Command {}

    private record PeersAre(SortedMap<String, ActorRef<Command>> peers) implements Command {}

    private record Submitted(Validator.SubmitReply reply) implements Command {}

    private final HeadIdentity self;
    private final TauSteps steps;
    private final Tuning tuning;
    private final ActorRef<Validator.Command> ledger;
    private final PeerGroup<Command> peers;
    private final Meters meters;

    /** This head's own changes since the last look, with the approvals that have come. */
    private final List<RulesChange> proposed = new ArrayList<>();

    static Behavior<Command> create(
            HeadIdentity self, ChainTerms terms, Tuning tuning, ActorRef<Validator.Command> ledger) {
        return Guard.before(
                Command.class,
                Behaviors.setup(context -> Behaviors.withTimers(timers -> {
                    timers.startTimerWithFixedDelay(new Look(), EVERY);
                    return new TauTuner(context, self, new TauSteps(terms), tuning, ledger);
                })));
    }

    private TauTuner(
            ActorContext<Command> context,
            HeadIdentity self,
            TauSteps steps,
            Tuning tuning,
            ActorRef<Validator.Command> ledger) {
        super(context);
        this.self = self;
        this.steps = steps;
        this.tuning = tuning;
        this.ledger = ledger;
        this.peers = new PeerGroup<>(self.name(), context);
        this.meters = WorldExtension.of(context.getSystem()).meters();
        Peers.watch(context, KEY, context.getSelf(), context.getSelf(), PeersAre::new);
        ledger.tell(new Validator.WatchValidators(context.messageAdapter(ValidatorSet.class, HeadsAre::new)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::on).build();
    }

    private Behavior<Command> on(Command command) {
        switch (command) {
            case Look() -> look(Optional.empty());
            case Proposed asked -> look(Optional.of(asked));
            case ChainAt(RulesHistory history, LedgerStatus status, Optional<Proposed> asked) -> {
                long inReach = status.validators().stream()
                        .filter(LedgerStatus.Seat::connected)
                        .count();
                steps.see(history, status.height(), (int) inReach, tuning.pulls());
                asked.ifPresentOrElse(this::answer, this::propose);
            }
            case LedgerSilent() ->
                getContext().getLog().info("tau-c is not tuned this time: the ledger did not answer");
            case Signed(String head, Payload change) -> read(head, change).ifPresent(this::count);
            case HeadsAre(ValidatorSet heads) -> steps.headsAre(heads);
            case PeersAre(SortedMap<String, ActorRef<Command>> now) -> peers.are(now);
            case Submitted(Validator.Refused refused) ->
                getContext().getLog().info("the ledger did not take a step of tau-c: {}", refused.why());
            case Submitted _ ->
                getContext().getLog().info("the heads have signed a step of tau-c; `./darm rules list` shows it");
        }
        return this;
    }

    private void look(Optional<Proposed> asked) {
        Scheduler scheduler = getContext().getSystem().scheduler();
        getContext()
                .pipeToSelf(
                        AskPattern.ask(ledger, Validator.GetRules::new, EVERY, scheduler)
                                .thenCombine(
                                        AskPattern.ask(ledger, Validator.GetStatus::new, EVERY, scheduler),
                                        (history, status) -> new ChainAt(history, status, asked)),
                        (seen, failure) -> seen == null ? new LedgerSilent() : seen);
    }

    private void answer(Proposed asked) {
        read(asked.speaker(), asked.change())
                .filter(steps::wants)
                .ifPresent(wanted -> peers.tell(asked.speaker(), new Signed(self.name(), signed(wanted))));
    }

    private void propose() {
        meters.set(Meter.ADVISED_TAU, Math.round(steps.advised(false) / POINTS_A_PERCENT));
        meters.set(Meter.ADVISED_TAU_OF_HIGH_STAKES, Math.round(steps.advised(true) / POINTS_A_PERCENT));
        proposed.clear();
        proposed.addAll(steps.wanted());
        for (RulesChange change : proposed)
            for (String head : peers.names()) peers.tell(head, new Proposed(self.name(), change.payload()));
    }

    /** Whatever approvals the proposer has put under it are left out. */
    private Payload signed(RulesChange wanted) {
        return new RulesChange(wanted.base(), wanted.from(), wanted.rules(), List.of())
                .approve(self.chainId(), self.key())
                .payload();
    }

    private void count(RulesChange signed) {
        ValidatorSet heads = steps.heads();
        proposed.replaceAll(own -> own.withApprovalsOf(signed, heads, self.chainId()));
        proposed.stream()
                .filter(own -> own.power(heads) >= heads.quorumPower())
                .findFirst()
                .ifPresent(this::submit);
    }

    /** The other class waits for its turn: both changes replace the same rules. */
    private void submit(RulesChange approved) {
        proposed.clear();
        ledger.tell(new Validator.Submit(
                approved.payload(), getContext().messageAdapter(Validator.SubmitReply.class, Submitted::new)));
    }

    private Optional<RulesChange> read(String head, Payload change) {
        try {
            return Optional.of(RulesChange.of(change));
        } catch (MalformedBytes e) {
            getContext().getLog().warn("{} sent no change of the rules: {}", head, e.getMessage());
            return Optional.empty();
        }
    }
}
