package dev.darm.memory.forgetting;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.actor.typed.receptionist.ServiceKey;
import dev.darm.actor.Guard;
import dev.darm.actor.Peers;
import dev.darm.actor.Shell;
import dev.darm.codec.Hash;
import dev.darm.codec.WireMessage;
import dev.darm.ledger.Validator;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.memory.consolidation.ConsolidationSettings;
import dev.darm.memory.consolidation.HeadIdentity;
import dev.darm.memory.longterm.Consent;
import dev.darm.memory.longterm.ForgetRequest;
import dev.darm.memory.longterm.LongTermMemory;
import dev.darm.memory.longterm.LongTermOutput;
import dev.darm.memory.longterm.MemoryRules;
import dev.darm.memory.longterm.Once;
import dev.darm.memory.longterm.Tombstone;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/** The actor around {@link ForgettingCore}: forgetting on one head. */
public final class Forgetting extends AbstractBehavior<Forgetting.Command> {

    public static final ServiceKey<Command> KEY = ServiceKey.create(Command.class, "forgetting");

    public sealed interface Command {}

    /** An operator who was let in wants forgotten what this commitment or claim id names. */
    public record Forget(
            Hash commitmentOrClaimId, ForgetRequest.Reason reason, ActorRef<ForgettingMessage.Outcome> replyTo)
            implements Command {}

    /** From a head: consent to this. */
    public record AskConsent(ForgetRequest request, Consent own) implements Command, WireMessage {}

    /** From a head: it consents. */
    public record GiveConsent(Consent consent) implements Command, WireMessage {}

    private record FactsCame(Forget wish, LongTermMemory.Facts facts) implements Command {}

    private record StandingCame(AskConsent asked, LongTermMemory.Standing standing) implements Command {}

    private record PeersAre(SortedMap<String, ActorRef<Command>> peers) implements Command {}

    private record ToSelf(ForgettingMessage message) implements Command {}

    private record ChainSays(LongTermOutput output) implements Command {}

    private record GoOn(Forget wish, List<Hash> all, int from) implements Command {}

    private record Submitted(Validator.SubmitReply reply) implements Command {}

    private final ActorRef<LongTermMemory.Command> longTerm;
    private final ActorRef<Validator.Command> ledger;
    private final Shell<Command, Void, ForgettingMessage, ForgettingMessage> shell;
    private final World world;
    private final ForgettingCore core;
    private final ActorRef<Validator.SubmitReply> submitted;

    /** Forgetting on the head {@code self}, which must be enrolled. */
    public static Behavior<Command> create(
            HeadIdentity self,
            ValidatorSet electorate,
            ActorRef<LongTermMemory.Command> longTerm,
            ActorRef<Validator.Command> ledger,
            ConsolidationSettings settings) {
        return Guard.before(
                Command.class,
                Behaviors.setup(context -> Behaviors.withTimers(
                        timers -> new Forgetting(context, timers, self, electorate, longTerm, ledger, settings))));
    }

    private Forgetting(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            HeadIdentity self,
            ValidatorSet electorate,
            ActorRef<LongTermMemory.Command> longTerm,
            ActorRef<Validator.Command> ledger,
            ConsolidationSettings settings) {
        super(context);
        this.longTerm = longTerm;
        this.ledger = ledger;
        this.shell = new Shell<>(self.name(), context, timers, ToSelf::new, new Hands());
        this.world = WorldExtension.of(context.getSystem());
        this.core = new ForgettingCore(self, electorate, settings);
        this.submitted = context.messageAdapter(Validator.SubmitReply.class, Submitted::new);
        Peers.watch(context, KEY, context.getSelf(), context.getSelf(), PeersAre::new);
        ledger.tell(new Validator.WatchValidators(context.messageAdapter(
                ValidatorSet.class, heads -> new ToSelf(new ForgettingMessage.HeadsAre(heads)))));
        longTerm.tell(new LongTermMemory.Follow(context.messageAdapter(LongTermOutput.class, ChainSays::new)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::onCommand).build();
    }

    private Behavior<Command> onCommand(Command command) {
        ActorRef<Command> me = getContext().getSelf();
        switch (command) {
            case Forget wish ->
                longTerm.tell(new LongTermMemory.GetFacts(
                        wish.commitmentOrClaimId(),
                        getContext()
                                .spawnAnonymous(Once.<LongTermMemory.Facts>create(
                                        facts -> me.tell(new FactsCame(wish, facts))))));
            case FactsCame(Forget wish, LongTermMemory.Facts facts) -> begin(wish, facts);
            case GoOn(Forget wish, List<Hash> all, int from) -> run(next(wish, all, from));
            case AskConsent asked ->
                longTerm.tell(new LongTermMemory.Stand(
                        asked.request().commitments(),
                        getContext()
                                .spawnAnonymous(Once.<LongTermMemory.Standing>create(
                                        standing -> me.tell(new StandingCame(asked, standing))))));
            case StandingCame(AskConsent(ForgetRequest request, Consent own), LongTermMemory.Standing(boolean all)) ->
                run(new ForgettingMessage.Asked(request, own, all));
            case GiveConsent(Consent consent) -> run(new ForgettingMessage.Consented(consent));
            case PeersAre(SortedMap<String, ActorRef<Command>> now) ->
                shell.peers().are(now);
            case ToSelf(ForgettingMessage message) -> run(message);
            case ChainSays(LongTermOutput.TombstoneSeen(Hash request, long height)) ->
                run(new ForgettingMessage.Seen(request, height));
            case ChainSays(LongTermOutput.ChainAt(long applied, boolean caughtUp)) ->
                run(new ForgettingMessage.ChainAt(applied));
            case ChainSays(LongTermOutput.RulesInForce(MemoryRules rules)) ->
                run(new ForgettingMessage.RulesAre(rules));
            case ChainSays other -> {}
            case Submitted(Validator.SubmitReply reply) -> {
                if (reply instanceof Validator.Refused(Hash payload, String why))
                    getContext().getLog().warn("the validator did not take tombstone {}: {}", payload.brief(), why);
            }
        }
        return this;
    }

    private void begin(Forget wish, LongTermMemory.Facts facts) {
        if (facts.commitments().isEmpty()) {
            wish.replyTo()
                    .tell(new ForgettingMessage.Outcome.Unknown(
                            facts.forgottenAt().orElse(0L)));
            return;
        }
        List<Hash> all = new ArrayList<>(facts.commitments());
        // the named one last, so that it still leads to the others where this is cut short
        if (all.size() > ForgetRequest.MAX_COMMITMENTS && all.remove(wish.commitmentOrClaimId()))
            all.add(wish.commitmentOrClaimId());
        run(next(wish, List.copyOf(all), 0));
    }

    /** A tombstone names only so many, so those of {@code all} from {@code from} on take one after the other. */
    private ForgettingMessage.Wanted next(Forget wish, List<Hash> all, int from) {
        int end = Math.min(all.size(), from + ForgetRequest.MAX_COMMITMENTS);
        ActorRef<Command> me = getContext().getSelf();
        long ticket = shell.ticket(answer -> {
            if (!(answer instanceof ForgettingMessage.Outcome.Forgotten(var _, long height)))
                wish.replyTo().tell((ForgettingMessage.Outcome) answer);
            else if (end < all.size()) me.tell(new GoOn(wish, all, end));
            else wish.replyTo().tell(new ForgettingMessage.Outcome.Forgotten(all, height));
        });
        return new ForgettingMessage.Wanted(ticket, all.subList(from, end), wish.reason());
    }

    private void run(ForgettingMessage message) {
        shell.carryOut(core.on(message, world.now()));
    }

    private final class Hands implements Shell.Hands<Void, ForgettingMessage, ForgettingMessage> {

        @Override
        public void say(String node, ForgettingMessage said) {
            if (said instanceof ForgettingMessage.Ask(ForgetRequest request, Consent own))
                shell.peers().tell(node, new AskConsent(request, own));
            if (said instanceof ForgettingMessage.Give(Consent consent))
                shell.peers().tell(node, new GiveConsent(consent));
        }

        @Override
        public void publish(ForgettingMessage said) {
            if (said instanceof ForgettingMessage.Submit(Tombstone tombstone))
                ledger.tell(new Validator.Submit(tombstone.payload(), submitted));
            if (said instanceof ForgettingMessage.Refused(String from, String why))
                getContext().getLog().warn("refused from {}: {}", from, why);
        }
    }
}
