package dev.darm.memory.consolidation;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.actor.typed.receptionist.ServiceKey;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.javadsl.EventHandler;
import dev.darm.actor.Guard;
import dev.darm.actor.Peers;
import dev.darm.actor.Shell;
import dev.darm.codec.Hash;
import dev.darm.codec.WireMessage;
import dev.darm.journal.PersistentActor;
import dev.darm.ledger.Validator;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.memory.encoding.CorpusStatistics;
import dev.darm.memory.longterm.Edition;
import dev.darm.memory.longterm.EditionBallot;
import dev.darm.memory.longterm.LongTermMemory;
import dev.darm.memory.longterm.LongTermOutput;
import dev.darm.memory.longterm.MemoryRules;
import dev.darm.memory.longterm.StatisticsRecord;
import dev.darm.world.Effect;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.util.List;
import java.util.SortedMap;

/** Learns corpus statistics on one head: the persistent actor around {@link StatisticsLearnerCore}. */
public final class StatisticsLearner
        extends PersistentActor<StatisticsLearner.Command, EditionSigned, StatisticsLearner.State> {

    public static final ServiceKey<Command> KEY = ServiceKey.create(Command.class, "statistics-learner");

    public sealed interface Command {}

    /** From the head {@code proposer}: your ballot on this, if you learned the same. */
    public record Consider(String proposer, Edition edition) implements Command, WireMessage {
        @Override
        public String speaker() {
            return proposer;
        }
    }

    /** From a head: its ballot on what this head proposes. */
    public record CountBallot(EditionBallot ballot) implements Command, WireMessage {}

    private record PeersAre(SortedMap<String, ActorRef<Command>> peers) implements Command {}

    private record ToSelf(StatisticsLearnerInput input) implements Command {}

    private record ChainSays(LongTermOutput output) implements Command {}

    private record Submitted(Validator.SubmitReply reply) implements Command {}

    /** The core, which this actor's events change. */
    public static final class State {
        private final StatisticsLearnerCore core;

        private State(StatisticsLearnerCore core) {
            this.core = core;
        }
    }

    private final ActorContext<Command> context;
    private final Shell<Command, EditionSigned, StatisticsLearnerInput, StatisticsLearnerOutput> shell;
    private final HeadIdentity self;
    private final Quorum first;
    private final ConsolidationSettings settings;
    private final ActorRef<LongTermMemory.Command> longTerm;
    private final ActorRef<Validator.Command> ledger;
    private final World world;
    private final ActorRef<StatisticsLearnerInput> toSelf;
    private final ActorRef<Validator.SubmitReply> submitted;

    /** The learner of the head {@code self}, which is one of the {@code electorate}. */
    public static Behavior<Command> create(
            HeadIdentity self,
            ValidatorSet electorate,
            ActorRef<LongTermMemory.Command> longTerm,
            ActorRef<Validator.Command> ledger,
            ConsolidationSettings settings) {
        return Guard.before(
                Command.class,
                Behaviors.setup(context -> Behaviors.withTimers(timers -> {
                    timers.startTimerWithFixedDelay(
                            new ToSelf(new StatisticsLearnerInput.Tick()),
                            settings.pace().rebroadcastEvery());
                    Peers.watch(context, KEY, context.getSelf(), context.getSelf(), PeersAre::new);
                    return new StatisticsLearner(context, timers, self, electorate, longTerm, ledger, settings)
                            .inTurn();
                })));
    }

    private StatisticsLearner(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            HeadIdentity self,
            ValidatorSet electorate,
            ActorRef<LongTermMemory.Command> longTerm,
            ActorRef<Validator.Command> ledger,
            ConsolidationSettings settings) {
        super(Command.class, PersistenceId.ofUniqueId("learner|" + self.name()));
        this.context = context;
        this.shell = new Shell<>(self.name(), context, timers, ToSelf::new, new Hands());
        this.self = self;
        this.first = new Quorum(electorate, settings.agreement().tau(), 1);
        this.settings = settings;
        this.longTerm = longTerm;
        this.ledger = ledger;
        this.world = WorldExtension.of(context.getSystem());
        this.toSelf = context.messageAdapter(StatisticsLearnerInput.class, ToSelf::new);
        this.submitted = context.messageAdapter(Validator.SubmitReply.class, Submitted::new);
    }

    @Override
    public State emptyState() {
        return new State(
                new StatisticsLearnerCore(self, first, settings.statistics().takeOver()));
    }

    @Override
    public EventHandler<State, EditionSigned> eventHandler() {
        return (state, event) -> {
            state.core.apply(event);
            return state;
        };
    }

    @Override
    protected akka.persistence.typed.javadsl.Effect<EditionSigned, State> on(State state, Command command) {
        return switch (command) {
            case Consider(String proposer, Edition edition) ->
                change(state, new StatisticsLearnerInput.Asked(proposer, edition));
            case CountBallot(EditionBallot ballot) -> change(state, new StatisticsLearnerInput.BallotArrived(ballot));
            case PeersAre(SortedMap<String, ActorRef<Command>> now) -> {
                shell.peers().are(now);
                yield Effect().none();
            }
            case ToSelf(StatisticsLearnerInput input) -> change(state, input);
            case ChainSays(LongTermOutput output) -> follow(state, output);
            case Submitted(Validator.SubmitReply reply) -> {
                if (reply instanceof Validator.Refused(Hash payload, String why))
                    context.getLog().warn("the validator did not take statistics {}: {}", payload.brief(), why);
                yield Effect().none();
            }
        };
    }

    private akka.persistence.typed.javadsl.Effect<EditionSigned, State> follow(State state, LongTermOutput output) {
        return switch (output) {
            case LongTermOutput.StatisticsDue(Edition.Due due) ->
                change(state, new StatisticsLearnerInput.VersionDue(due));
            case LongTermOutput.StatisticsInEffect(CorpusStatistics statistics) ->
                change(state, new StatisticsLearnerInput.InEffect(statistics.version()));
            case LongTermOutput.RulesInForce(MemoryRules rules) ->
                change(state, new StatisticsLearnerInput.RulesAre(rules));
            case LongTermOutput.Learned _,
                    LongTermOutput.Promoted _,
                    LongTermOutput.Quarantined _,
                    LongTermOutput.RecordSeen _,
                    LongTermOutput.ChainAt _,
                    LongTermOutput.Erased _,
                    LongTermOutput.DestroyBodies _,
                    LongTermOutput.TombstoneSeen _,
                    LongTermOutput.FetchBodies _,
                    LongTermOutput.KeepBodies _ -> Effect().none();
        };
    }

    /** Everything else waits until the events are durable. */
    private akka.persistence.typed.javadsl.Effect<EditionSigned, State> change(
            State state, StatisticsLearnerInput input) {
        List<Effect<EditionSigned, StatisticsLearnerInput, StatisticsLearnerOutput>> effects =
                state.core.on(input, world.elapsed());
        return store(effects, () -> shell.carryOut(effects));
    }

    private final class Hands implements Shell.Hands<EditionSigned, StatisticsLearnerInput, StatisticsLearnerOutput> {

        @Override
        public void persist(EditionSigned event) {
            // stored before
        }

        @Override
        public void say(String head, StatisticsLearnerOutput output) {
            switch (output) {
                case StatisticsLearnerOutput.Ask(Edition edition) ->
                    shell.peers().tell(head, new Consider(self.name(), edition));
                case StatisticsLearnerOutput.Cast(EditionBallot ballot) ->
                    shell.peers().tell(head, new CountBallot(ballot));
                case StatisticsLearnerOutput.Learn _,
                        StatisticsLearnerOutput.Submit _,
                        StatisticsLearnerOutput.Refused _ ->
                    throw new IllegalStateException("not for another head: " + output);
            }
        }

        @Override
        public void publish(StatisticsLearnerOutput output) {
            act(output);
        }
    }

    private void act(StatisticsLearnerOutput output) {
        switch (output) {
            case StatisticsLearnerOutput.Learn(Edition.Due due) ->
                context.spawnAnonymous(
                        StatisticsLearning.create(
                                due, longTerm, settings.evidence().timeout(), toSelf),
                        DispatcherSelector.blocking());
            case StatisticsLearnerOutput.Submit(StatisticsRecord record) ->
                ledger.tell(new Validator.Submit(record.payload(), submitted));
            case StatisticsLearnerOutput.Refused(String from, String why) ->
                context.getLog().warn("refused from {}: {}", from, why);
            case StatisticsLearnerOutput.Ask _, StatisticsLearnerOutput.Cast _ ->
                throw new IllegalStateException("for another head: " + output);
        }
    }

    @Override
    protected void recovered(State state) {
        ActorRef<LongTermOutput> chain = context.messageAdapter(LongTermOutput.class, ChainSays::new);
        longTerm.tell(new LongTermMemory.Follow(chain));
        ledger.tell(new Validator.WatchValidators(context.messageAdapter(
                ValidatorSet.class, heads -> new ToSelf(new StatisticsLearnerInput.HeadsAre(heads)))));
    }
}
