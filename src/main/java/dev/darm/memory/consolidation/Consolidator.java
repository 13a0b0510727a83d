package dev.darm.memory.consolidation;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.actor.typed.receptionist.ServiceKey;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.SnapshotAdapter;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.RetentionCriteria;
import dev.darm.actor.Guard;
import dev.darm.actor.Peers;
import dev.darm.actor.Shell;
import dev.darm.codec.Hash;
import dev.darm.codec.WireMessage;
import dev.darm.journal.PersistentActor;
import dev.darm.ledger.Validator;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.longterm.Ballot;
import dev.darm.memory.longterm.BodyStore;
import dev.darm.memory.longterm.ClaimBody;
import dev.darm.memory.longterm.ConsolidationRecord;
import dev.darm.memory.longterm.Disclosure;
import dev.darm.memory.longterm.LongTermMemory;
import dev.darm.memory.longterm.LongTermOutput;
import dev.darm.memory.longterm.MemoryRules;
import dev.darm.memory.longterm.Nomination;
import dev.darm.memory.shortterm.StmShard;
import dev.darm.memory.shortterm.StmShards;
import dev.darm.metrics.Meter;
import dev.darm.world.Effect;
import dev.darm.world.Unlikely;
import dev.darm.world.World;
import dev.darm.world.shell.Dispatchers;
import dev.darm.world.shell.WorldExtension;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Consolidation on one head: the persistent actor around {@link ConsolidatorCore}. It nominates what short-term memory
 * holds long enough, votes on what other heads nominate, and gives what a quorum agreed on to the validator.
 */
public final class Consolidator extends PersistentActor<Consolidator.Command, ConsolidatorEvent, ConsolidatorCore> {

    public static final ServiceKey<Command> KEY = ServiceKey.create(Command.class, "consolidator");

    /** The most looks for claims that are left out in a row: a shard that starts anew may have forgotten whom to tell. */
    private static final int LONGEST_REST = 30;

    public sealed interface Command {}

    /** A newer version of the stated sources no longer makes these claims; the reply comes when that is durable. */
    public record Retract(List<ExtractedClaim> claims, ActorRef<Noted> replyTo) implements Command {}

    /** @param taken false when too many wait already: none was noted, and they must be given again */
    public record Noted(boolean taken) {}

    /** The newest version of the document {@code uri} says these claims: the heads would never agree to a retraction of one. */
    public record StillSaid(List<Hash> claimIds, String uri) implements Command {}

    /** How many claims of the documents whose URIs pass this test wait to be withdrawn. */
    public record CountRetractions(Predicate<String> documents, ActorRef<Integer> replyTo) implements Command {}

    public record GetStatus(ActorRef<Status> replyTo) implements Command {}

    /**
     * @param openNominations nominations of this node that are voted on or not in the chain yet
     * @param headsInReach enrolled heads that this one can talk to, itself included
     * @param headsNeeded heads that must say YES
     */
    public record Status(int openNominations, int headsInReach, int headsNeeded) {}

    /** Asks why the heads refused a claim that this one nominated. */
    public record GetRejection(Hash claimId, ActorRef<Rejected> replyTo) implements Command {}

    /** @param rejection the latest; empty when this head remembers none */
    public record Rejected(Optional<Rejection> rejection) {}

    /** From a head: vote on this. */
    public record Consider(Nomination nomination, List<Disclosure> disclosures) implements Command, WireMessage {
        @Override
        public String speaker() {
            return nomination.proposer();
        }
    }

    /** From a head: its votes on a nomination of this node. */
    public record CountBallot(Ballot ballot) implements Command, WireMessage {}

    private record PeersAre(SortedMap<String, ActorRef<Command>> peers) implements Command {}

    private record ToSelf(ConsolidatorInput input) implements Command {}

    private record HeadsAre(ValidatorSet heads) implements Command {}

    private record ChainSays(LongTermOutput output) implements Command {}

    private record NothingToDo() implements Command {}

    private record ClaimWaits() implements Command {}

    private record Submitted(Validator.SubmitReply reply) implements Command {}

    /**
     * The parts of its node that a consolidator works with.
     *
     * @param electorate the enrolled heads, until the ledger tells of others
     * @param passages the source from which evidence is fetched
     */
    public record Surroundings(
            ValidatorSet electorate,
            StmShards shortTerm,
            ActorRef<LongTermMemory.Command> longTerm,
            ActorRef<BodyStore.Command> bodies,
            ActorRef<Validator.Command> ledger,
            PassageSource passages,
            Knowledge knowledge) {}

    private final ActorContext<Command> context;
    private final Shell<Command, ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput> shell;
    private final HeadIdentity self;
    private final Surroundings around;
    private final ConsolidationSettings settings;
    private final World world;
    private Quorum quorum;
    private Knowledge knowledge;
    private final ActorRef<ConsolidatorInput> toSelf;
    private final ActorRef<Validator.SubmitReply> submitted;
    private final ActorRef<Scout.FoundNothing> nothingToDo;
    private final ActorRef<StmShard.Waiting> claimWaits;

    /** How many looks for claims are still left out, since the last found nothing and nothing has happened. */
    private int resting;

    /** Whether a record of the chain has come since the last scout set out; it may have opened a contest that this one did not see. */
    private boolean chainMoved;

    /** The consolidator of the head {@code self}, which must be enrolled under that name and key. */
    public static Behavior<Command> create(HeadIdentity self, Surroundings around, ConsolidationSettings settings) {
        return Guard.before(
                Command.class,
                Behaviors.setup(context -> Behaviors.withTimers(timers -> {
                    timers.startTimerWithFixedDelay(
                            "tick",
                            new ToSelf(new ConsolidatorInput.Tick()),
                            settings.pace().nominateEvery());
                    Peers.watch(context, KEY, context.getSelf(), context.getSelf(), PeersAre::new);
                    return new Consolidator(context, timers, self, around, settings).inTurn();
                })));
    }

    private Consolidator(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            HeadIdentity self,
            Surroundings around,
            ConsolidationSettings settings) {
        super(Command.class, PersistenceId.ofUniqueId("consolidator|" + self.name()));
        this.context = context;
        this.shell = new Shell<>(self.name(), context, timers, ToSelf::new, new Hands());
        this.self = self;
        this.around = around;
        this.settings = settings;
        this.world = WorldExtension.of(context.getSystem());
        this.quorum = settings.agreement().among(around.electorate());
        this.knowledge = around.knowledge();
        this.toSelf = context.messageAdapter(ConsolidatorInput.class, ToSelf::new);
        this.submitted = context.messageAdapter(Validator.SubmitReply.class, Submitted::new);
        this.nothingToDo = context.messageAdapter(Scout.FoundNothing.class, any -> new NothingToDo());
        this.claimWaits = context.messageAdapter(StmShard.Waiting.class, any -> new ClaimWaits());
    }

    @Override
    public ConsolidatorCore emptyState() {
        return new ConsolidatorCore(
                self, around.electorate(), settings, around.knowledge().contradiction());
    }

    @Override
    public EventHandler<ConsolidatorCore, ConsolidatorEvent> eventHandler() {
        return (core, event) -> {
            core.apply(event);
            return core;
        };
    }

    @Override
    protected akka.persistence.typed.javadsl.Effect<ConsolidatorEvent, ConsolidatorCore> on(
            ConsolidatorCore core, Command command) {
        return switch (command) {
            case Retract(List<ExtractedClaim> claims, ActorRef<Noted> replyTo) ->
                core.takesRetractions()
                        ? change(
                                core,
                                new ConsolidatorInput.Retract(bodies(claims)),
                                () -> replyTo.tell(new Noted(true)))
                        : Effect().reply(replyTo, new Noted(false));
            case StillSaid(List<Hash> claimIds, String uri) ->
                change(core, new ConsolidatorInput.NothingToRetract(core.retractionsOf(claimIds, uri)));
            case CountRetractions(Predicate<String> documents, ActorRef<Integer> replyTo) ->
                Effect().reply(replyTo, core.retractionsDue(documents));
            case GetStatus(ActorRef<Status> replyTo) ->
                Effect().reply(replyTo, new Status(core.openNominations(), headsInReach(), quorum.needed()));
            case GetRejection(Hash claimId, ActorRef<Rejected> replyTo) ->
                Effect().reply(replyTo, new Rejected(core.rejection(claimId)));
            case Consider(Nomination nomination, List<Disclosure> disclosures) ->
                change(core, new ConsolidatorInput.Nominated(nomination, disclosures));
            case CountBallot(Ballot ballot) -> change(core, new ConsolidatorInput.BallotArrived(ballot));
            case PeersAre(SortedMap<String, ActorRef<Command>> now) ->
                change(core, new ConsolidatorInput.Met(shell.peers().are(now)));
            case HeadsAre(ValidatorSet heads) -> {
                quorum = quorum.of(heads);
                yield change(core, new ConsolidatorInput.HeadsAre(heads));
            }
            case ToSelf(ConsolidatorInput.Eligible found) -> change(core, fewer(found));
            case ToSelf(ConsolidatorInput input) -> change(core, input);
            case ChainSays(LongTermOutput output) -> follow(core, output);
            case NothingToDo() -> {
                if (!chainMoved) {
                    resting = LONGEST_REST;
                    around.shortTerm().tellAll(new StmShard.WhenWaiting(claimWaits));
                }
                yield Effect().none();
            }
            case ClaimWaits() -> {
                resting = 0;
                yield Effect().none();
            }
            case Submitted(Validator.SubmitReply reply) -> {
                if (reply instanceof Validator.Refused(Hash payload, String why))
                    context.getLog().warn("the validator did not take record {}: {}", payload.brief(), why);
                yield Effect().none();
            }
        };
    }

    private ConsolidatorInput.Eligible fewer(ConsolidatorInput.Eligible found) {
        return found.candidates().size() > 1 && world.unlikely(Unlikely.NOMINATION_OF_ONE)
                ? new ConsolidatorInput.Eligible(found.candidates().subList(0, 1), found.salts())
                : found;
    }

    private static List<ClaimBody> bodies(List<ExtractedClaim> claims) {
        return claims.stream()
                .map(claim -> new ClaimBody(claim.claim(), List.of(claim.source()), ""))
                .toList();
    }

    private akka.persistence.typed.javadsl.Effect<ConsolidatorEvent, ConsolidatorCore> follow(
            ConsolidatorCore core, LongTermOutput output) {
        return switch (output) {
            case LongTermOutput.RecordSeen(Hash nomination, long height, List<Integer> inEffect) -> {
                chainMoved = true;
                resting = 0;
                yield change(core, new ConsolidatorInput.RecordSeen(nomination, height, inEffect));
            }
            case LongTermOutput.ChainAt(long applied, boolean caughtUp) ->
                change(core, new ConsolidatorInput.ChainAt(applied, caughtUp));
            case LongTermOutput.RulesInForce(MemoryRules rules) -> {
                quorum = quorum.under(rules);
                knowledge = knowledge.under(rules);
                yield change(core, new ConsolidatorInput.RulesAre(rules));
            }
            case LongTermOutput.Erased(Hash commitment, Hash claimId) ->
                change(core, new ConsolidatorInput.Forgotten(claimId));
            case LongTermOutput.DestroyBodies destroy -> Effect().none();
            case LongTermOutput.TombstoneSeen seen -> Effect().none();
            case LongTermOutput.Learned learned -> Effect().none();
            case LongTermOutput.Promoted promoted -> Effect().none();
            case LongTermOutput.Quarantined quarantined -> Effect().none();
            case LongTermOutput.StatisticsInEffect switched -> Effect().none();
            case LongTermOutput.StatisticsDue due -> Effect().none();
            case LongTermOutput.FetchBodies fetch -> Effect().none();
            case LongTermOutput.KeepBodies keep -> Effect().none();
        };
    }

    private akka.persistence.typed.javadsl.Effect<ConsolidatorEvent, ConsolidatorCore> change(
            ConsolidatorCore core, ConsolidatorInput input) {
        return change(core, input, () -> {});
    }

    /** Everything else waits until the events are durable. */
    private akka.persistence.typed.javadsl.Effect<ConsolidatorEvent, ConsolidatorCore> change(
            ConsolidatorCore core, ConsolidatorInput input, Runnable then) {
        List<Effect<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput>> effects = core.on(input, world.now());
        return store(effects, () -> {
            shell.carryOut(effects);
            then.run();
        });
    }

    private final class Hands implements Shell.Hands<ConsolidatorEvent, ConsolidatorInput, ConsolidatorOutput> {

        @Override
        public void persist(ConsolidatorEvent event) {
            // stored before
        }

        @Override
        public void say(String head, ConsolidatorOutput output) {
            switch (output) {
                case ConsolidatorOutput.Nominate(Nomination nomination, List<Disclosure> disclosures) ->
                    shell.peers().tell(head, new Consider(nomination, disclosures));
                case ConsolidatorOutput.Cast(Ballot ballot) -> shell.peers().tell(head, new CountBallot(ballot));
                case ConsolidatorOutput.FindEligible local -> throw local(local);
                case ConsolidatorOutput.Judge local -> throw local(local);
                case ConsolidatorOutput.Submit local -> throw local(local);
                case ConsolidatorOutput.Mark local -> throw local(local);
                case ConsolidatorOutput.Refused local -> throw local(local);
                case ConsolidatorOutput.PassedOver local -> throw local(local);
            }
        }

        @Override
        public void publish(ConsolidatorOutput output) {
            act(output);
        }

        @Override
        public Duration delay(ConsolidatorInput input, Duration asked) {
            boolean repeats =
                    input instanceof ConsolidatorInput.Rebroadcast || input instanceof ConsolidatorInput.Resubmit;
            return repeats && world.unlikely(Unlikely.CONSOLIDATION_REPEATS_EARLY) ? asked.dividedBy(4) : asked;
        }
    }

    private static IllegalStateException local(ConsolidatorOutput output) {
        return new IllegalStateException("not for another head: " + output);
    }

    private void act(ConsolidatorOutput output) {
        switch (output) {
            case ConsolidatorOutput.FindEligible order -> scout(order);
            case ConsolidatorOutput.Judge judge ->
                context.spawnAnonymous(Judgement.create(judge, sources(), toSelf), Dispatchers.STUDY);
            case ConsolidatorOutput.Submit(ConsolidationRecord record) ->
                around.ledger().tell(new Validator.Submit(record.payload(), submitted));
            case ConsolidatorOutput.Mark(ConsolidatorOutput.Standing standing, List<Hash> claims) ->
                mark(standing, claims);
            case ConsolidatorOutput.PassedOver() -> world.meters().count(Meter.BALLOTS_PASSED_OVER, 1);
            case ConsolidatorOutput.Refused(String from, String why) -> {
                world.meters().count(Meter.VOTING_REFUSED, 1);
                context.getLog().warn("refused from {}: {}", from, why);
            }
            case ConsolidatorOutput.Nominate remote -> throw new IllegalStateException("for a head: " + remote);
            case ConsolidatorOutput.Cast remote -> throw new IllegalStateException("for a head: " + remote);
        }
    }

    private void mark(ConsolidatorOutput.Standing standing, List<Hash> claims) {
        if (claims.isEmpty()) return;
        around.shortTerm()
                .tellAll(
                        switch (standing) {
                            case VOTING -> new StmShard.MarkVoting(claims);
                            case PENDING -> new StmShard.MarkPending(claims);
                            case REJECTED -> new StmShard.MarkRejected(claims);
                        });
    }

    /** Two at most: on a machine that is too slow for one a second, each further one would keep all others waiting until none is in time. */
    private void scout(ConsolidatorOutput.FindEligible order) {
        if (resting > 0 && order.retractions().isEmpty()) {
            resting--;
            return;
        }
        chainMoved = false;
        Stream.of("scout-1", "scout-2")
                .filter(name -> context.getChild(name).isEmpty())
                .findFirst()
                .ifPresent(name -> context.spawn(Scout.create(order, places(), toSelf), name));
    }

    private Scout.Places places() {
        return new Scout.Places(
                around.shortTerm().shards(),
                around.longTerm(),
                knowledge,
                world,
                settings.pace().minAge(),
                settings.evidence().timeout(),
                settings.pace().voteTimeout().multipliedBy(rank()),
                nothingToDo);
    }

    private Judgement.Sources sources() {
        return new Judgement.Sources(
                around.passages(),
                knowledge,
                around.longTerm(),
                around.bodies(),
                settings.evidence().timeout());
    }

    /** The place of this head among the enrolled; the first moves first where any one suffices. */
    private int rank() {
        return Math.max(
                0,
                quorum.electorate().members().stream()
                        .map(ValidatorSet.Member::name)
                        .toList()
                        .indexOf(self.name()));
    }

    private int headsInReach() {
        return (int) quorum.electorate().members().stream()
                .filter(head -> head.name().equals(self.name()) || shell.peers().has(head.name()))
                .count();
    }

    @Override
    protected void recovered(ConsolidatorCore core) {
        shell.carryOut(core.resume());
        around.ledger().tell(new Validator.WatchValidators(context.messageAdapter(ValidatorSet.class, HeadsAre::new)));
        around.longTerm().tell(new LongTermMemory.Follow(context.messageAdapter(LongTermOutput.class, ChainSays::new)));
    }

    @Override
    public boolean shouldSnapshot(ConsolidatorCore core, ConsolidatorEvent event, long sequence) {
        return world.unlikely(Unlikely.CONSOLIDATOR_SNAPSHOT_NOW);
    }

    @Override
    public RetentionCriteria retentionCriteria() {
        return RetentionCriteria.snapshotEvery(settings.snapshotEvery(), 2).withDeleteEventsOnSnapshot();
    }

    @Override
    public SnapshotAdapter<ConsolidatorCore> snapshotAdapter() {
        return new SnapshotAdapter<>() {
            @Override
            public Object toJournal(ConsolidatorCore core) {
                return core.snapshot();
            }

            @Override
            public ConsolidatorCore fromJournal(Object stored) {
                ConsolidatorCore core = emptyState();
                core.restore((ConsolidatorSnapshot) stored);
                return core;
            }
        };
    }
}
