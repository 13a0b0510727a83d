package dev.darm.ledger;

import dev.darm.codec.Hash;
import dev.darm.crypto.PublicKey;
import dev.darm.crypto.SigningKey;
import dev.darm.ledger.block.AbridgedBlock;
import dev.darm.ledger.block.Block;
import dev.darm.ledger.block.BlockContent;
import dev.darm.ledger.block.Certificate;
import dev.darm.ledger.block.CommittedBlock;
import dev.darm.ledger.block.ConsensusMessage;
import dev.darm.ledger.block.Evidence;
import dev.darm.ledger.block.Genesis;
import dev.darm.ledger.block.Payload;
import dev.darm.ledger.block.PayloadRules;
import dev.darm.ledger.block.Proposal;
import dev.darm.ledger.block.RoundStatement;
import dev.darm.ledger.block.RulesHistory;
import dev.darm.ledger.block.Tip;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.ledger.block.Vote;
import dev.darm.ledger.chain.ChainState;
import dev.darm.ledger.chain.ChainVerifier;
import dev.darm.ledger.consensus.ConsensusCore;
import dev.darm.ledger.consensus.ConsensusInput;
import dev.darm.ledger.consensus.ConsensusOutput;
import dev.darm.ledger.consensus.ConsensusRecord;
import dev.darm.ledger.consensus.FastPath;
import dev.darm.ledger.consensus.Offer;
import dev.darm.ledger.consensus.ProposerRotation;
import dev.darm.world.Effect;
import dev.darm.world.Effects;
import dev.darm.world.Party;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * The ledger of one node, without actor, disk or clock: what waits for a block, consensus on the next one, and catching
 * up with nodes that are ahead.
 *
 * <p>A height begins when there is something to propose, when another validator speaks of it, or when this one spoke of it
 * before a restart; so there are no empty blocks and an idle chain is silent. A node that is not a validator has no
 * consensus: it passes on what is submitted to it and follows the chain.
 *
 * <p>A committed block changes the state when its {@link Effect.Persist} is emitted, like the records of consensus: the
 * shell makes both durable in their order before it carries out anything else of the same list.
 */
public final class LedgerCore {

    private final String node;
    private final Genesis genesis;
    private final PayloadRules rules;
    private final LedgerSettings settings;
    private final RandomGenerator nonces;
    private final Hearing hearing;
    private final BlockValues values;
    private final Optional<SigningKey> key;
    private final List<ConsensusRecord<Block>> recalled = new ArrayList<>();

    /** Where the log of votes begins, if above the chain. The heights below are decided, and this node no longer knows what it signed there. */
    private long forgottenBelow;

    private Optional<ConsensusCore<Block>> consensus;
    private ProposerRotation rotation;
    private final Mempool mempool;

    /** One evidence for each validator that was caught and has its seat still. */
    private final Map<PublicKey, Evidence> accused = new LinkedHashMap<>();

    private final ForkWatch forks = new ForkWatch();
    private final Following following;
    private final Rejoining rejoining;
    private final RulesWatch watch;

    /** How high others were known to be at the last tick. */
    private long reachedAtTick;

    private final Serving serving = new Serving();
    private final Lull lull = new Lull();
    private final Resending resending = new Resending();
    private SortedSet<String> connected = Collections.emptySortedSet();
    private final Regossip regossip;
    private ChainState state;
    private Effects<LedgerEntry, ConsensusInput<Block>, Said> effects = new Effects<>();

    /**
     * The ledger of {@code node} at {@code state}.
     *
     * @param key with which this node votes; without one, or while it is not enrolled, it follows
     * @param nonces for the blocks that it proposes
     * @throws IllegalArgumentException when the key is enrolled for a node of another name
     */
    public LedgerCore(
            String node,
            Optional<SigningKey> key,
            ChainState state,
            PayloadRules rules,
            LedgerSettings settings,
            RandomGenerator nonces) {
        this.node = node;
        this.key = key;
        this.genesis = state.genesis();
        this.state = state;
        this.rules = rules;
        this.settings = settings;
        this.nonces = nonces;
        this.following = new Following(new Taking(), new ChainVerifier(genesis, rules, settings.trusted()), settings);
        this.rejoining = new Rejoining(node, following.catchUp());
        this.regossip = new Regossip(node);
        this.hearing = new Hearing(genesis);
        this.mempool = new Mempool(settings.mempool());
        this.values = new BlockValues(state, rules, mempool::waits, settings.clockDrift());
        this.rotation = ProposerRotation.of(state.validators());
        this.watch = new RulesWatch(rules, mempool, state);
        key.ifPresent(own -> state.validators().requireOwn(node, own.publicKey()));
        this.consensus = takeSeat();
    }

    /**
     * Consensus from the next height on, if this node has a seat. Below a trusted block there is nothing to decide, and who holds
     * the keys of then could lead this node astray by votes as well as by blocks.
     */
    private Optional<ConsensusCore<Block>> takeSeat() {
        if (following.ahead().isPresent() || watch.lack().isPresent()) return Optional.empty();
        return key.filter(own -> validators().enrols(node, own.publicKey())).map(own -> {
            ConsensusCore<Block> core = new ConsensusCore<>(
                    state.validators(),
                    rotation,
                    values,
                    new BlockSigner(genesis.chainId(), genesis.hasMedianTime(), own),
                    settings.timeouts(),
                    genesis.hasFastPath() ? Optional.of(FastPath.of(state.validators(), rotation)) : Optional.empty());
            core.on(new ConsensusInput.Settled<>(tip().height()), tip().time());
            recalled.forEach(core::recall);
            return core;
        });
    }

    /** Takes back a record of the log of votes, in order, before {@link #start}. */
    public void recall(ConsensusRecord<Block> record) {
        if (recalled.isEmpty()) forgottenBelow = record.height();
        recalled.add(record);
        consensus.ifPresent(core -> core.recall(record));
    }

    /** Takes back an evidence of the log of votes, before {@link #start}; one that has no effect any more is passed over. */
    public void recall(Evidence evidence) {
        Payload payload = evidence.payload();
        if (state.refusal(payload, rules).isPresent() || accused.putIfAbsent(evidence.validator(), evidence) != null)
            return;
        mempool.add(payload);
    }

    /** Takes back payloads committed lately, so that late copies of them are not committed again; before {@link #start}. */
    public void remember(BlockContent committed) {
        mempool.committed(committed.payloads());
    }

    /** Goes on where the last run ended. */
    public List<Effect<LedgerEntry, ConsensusInput<Block>, Said>> start(Instant now) {
        watch.warnings(state).forEach(effects::publish);
        return done(now);
    }

    /** The result of submitting payloads: a refusal or none for each in order, and the effects; the new ones are told in one message. */
    public record Submissions(
            List<Optional<String>> refusals, List<Effect<LedgerEntry, ConsensusInput<Block>, Said>> effects) {}

    /** Payloads that actors of this or other nodes want in a block. */
    public Submissions submit(List<Payload> payloads, Instant now) {
        List<Optional<String>> refusals = new ArrayList<>();
        List<Payload> fresh = new ArrayList<>();
        List<Optional<String>> byRules = state.refusals(payloads, rules);
        for (int i = 0; i < payloads.size(); i++) {
            Payload payload = payloads.get(i);
            Optional<String> refusal = byRules.get(i);
            Mempool.Added added = refusal.isPresent() ? Mempool.Added.KNOWN : admit(payload, Mempool.OWN);
            if (added == Mempool.Added.WAITS) fresh.add(payload);
            refusals.add(added == Mempool.Added.FULL ? Optional.of(mempool.full()) : refusal);
        }
        if (fresh.isEmpty() && effects.isEmpty()) return new Submissions(refusals, List.of());
        if (!fresh.isEmpty()) toValidators(new PeerMessage.Gossip(node, fresh));
        return new Submissions(refusals, done(now));
    }

    /** Lets a payload wait that nothing speaks against. Evidence waits in the log of votes as well. */
    private Mempool.Added admit(Payload payload, String from) {
        if (payload.kind() == Payload.EVIDENCE) {
            Evidence evidence = Evidence.of(payload);
            if (accused.putIfAbsent(evidence.validator(), evidence) == null)
                effects.persist(new LedgerEntry.Accuse(evidence));
        }
        watch.waits(payload);
        return mempool.add(payload, from);
    }

    /** A message of another node's ledger. */
    public List<Effect<LedgerEntry, ConsensusInput<Block>, Said>> hear(PeerMessage message, Instant now) {
        switch (message) {
            case PeerMessage.Spoken(String from, ConsensusMessage spoken) -> spoken(from, spoken, now);
            case PeerMessage.Polka(String from, List<Vote> votes) -> polka(votes, now);
            case PeerMessage.Stated(String from, RoundStatement statement, List<Block> blocks) ->
                stated(from, statement, blocks, now);
            case PeerMessage.Gossip(String from, List<Payload> payloads) -> {
                List<Payload> unknown = payloads.stream()
                        .filter(payload -> !mempool.knows(payload.hash()))
                        .toList();
                List<Optional<String>> refusals = state.refusals(unknown, rules);
                for (int i = 0; i < unknown.size(); i++) if (refusals.get(i).isEmpty()) admit(unknown.get(i), from);
            }
            case PeerMessage.Reached(String from, long height) -> {
                boolean met = following.catchUp().height(from) >= 0;
                following.catchUp().reached(from, height);
                // it may not have had this node in reach when it was told, and signs nothing until it knows
                if (!met && connected.contains(from)) tellHeight(from);
                // what was decided before this node was in reach is not on its way to it
                int onItsWay = !met ? 0 : consensus.isPresent() ? 1 : EarlyBlocks.MOST;
                if (height > tip().height() + onItsWay) following.askForBlocks();
            }
            case PeerMessage.BlockRequest(String from, long first) -> sendBlocks(from, first);
            case PeerMessage.BlockResponse(String from, long height, List<CommittedBlock> blocks) ->
                following.follow(from, height, blocks, now);
            case PeerMessage.RunResponse(String from, long height, List<AbridgedBlock> run) ->
                following.followRun(from, height, run, now);
            case PeerMessage.Keeps(String from, long oldest) ->
                following.catchUp().keeps(from, oldest);
        }
        return done(now);
    }

    /** A timer of consensus rang. */
    public List<Effect<LedgerEntry, ConsensusInput<Block>, Said>> rang(ConsensusInput<Block> timer, Instant now) {
        lull.rang(timer, isIdle()).ifPresent(due -> decideOn(due, now));
        return done(now);
    }

    /** On the fast path a block may be decided elsewhere of which this node has a prevote only. */
    private boolean isIdle() {
        return mempool.isEmpty()
                && !genesis.hasFastPath()
                && consensus.flatMap(ConsensusCore::valid).isEmpty();
    }

    /** The nodes whose ledgers can be reached now; this one may be among them. */
    public List<Effect<LedgerEntry, ConsensusInput<Block>, Said>> connected(SortedSet<String> nodes, Instant now) {
        SortedSet<String> others = new TreeSet<>(nodes);
        others.remove(node);
        SortedSet<String> before = connected;
        connected = Collections.unmodifiableSortedSet(others);
        following.connected(connected);
        for (String peer : connected) if (!before.contains(peer)) tellHeight(peer);
        if (!before.containsAll(connected)) {
            regossip.metAnother();
            resending.forgetProposals();
        }
        return done(now);
    }

    /** Time to tell the others how far the chain reaches, and what has waited for too long. */
    public List<Effect<LedgerEntry, ConsensusInput<Block>, Said>> tick(Instant now) {
        resending.tick();
        serving.tick().forEach(this::sendBlocks);
        following.tick();
        rejoining.tick(tip().height(), validators(), connected);
        following.catchUp().toTell(tip().height()).forEach(this::tellHeight);
        // what found the mempool full, or was dropped from it, is brought again
        accused.values().forEach(evidence -> mempool.add(evidence.payload()));
        TreeSet<String> seated = new TreeSet<>(validators().among(connected));
        regossip.tick(mempool, settings.blockBytes(), seated, (to, all) -> to(to, new PeerMessage.Gossip(node, all)));
        if (consensus.isPresent() || tip().height() < reachedAtTick) following.askForBlocks();
        reachedAtTick = following.catchUp().highest();
        return done(now);
    }

    private void tellHeight(String peer) {
        to(peer, new PeerMessage.Reached(node, tip().height()));
    }

    boolean hasWork() {
        if (!mempool.isEmpty()) return true;
        if (lull.holds(tip().height() + 1)) return false;
        return consensus.isPresent() ? consensus.get().height() > tip().height() : following.lags(connected.size());
    }

    public Tip tip() {
        return state.tip();
    }

    /** Who decides the next block. */
    public ValidatorSet validators() {
        return state.validators();
    }

    /** The rules of each height, as far as they are decided. */
    public RulesHistory rules() {
        return state.rules();
    }

    /** Whether all that was recorded belongs to heights that are committed, so that it may be forgotten. */
    public boolean remembersNothing() {
        return consensus
                .map(core -> core.recalledAll() && core.height() <= tip().height())
                .orElse(false);
    }

    /** The evidence that no block holds yet, at most one for each validator. */
    public List<Evidence> accusations() {
        return List.copyOf(accused.values());
    }

    /** The peers in reach that say that they keep all blocks whole. */
    public SortedSet<String> archives() {
        return following.catchUp().archives();
    }

    /** How the ledger stands; the two counts are the shell's. */
    public LedgerStatus status(long voteSyncs, long blockSyncs) {
        return new Standing(
                        node,
                        validators(),
                        connected,
                        tip(),
                        mempool,
                        following.catchUp(),
                        following.ahead(),
                        forks.first(),
                        following.strangers(),
                        consensus,
                        rotation,
                        values,
                        rejoins(),
                        watch.lack())
                .status(voteSyncs, blockSyncs);
    }

    /** Begins what can begin, and hands over all that is to be done. */
    private List<Effect<LedgerEntry, ConsensusInput<Block>, Said>> done(Instant now) {
        if (!isIdle()) lull.end().ifPresent(due -> decideOn(due, now));
        consensus.ifPresent(core -> {
            if (core.awaitsValue()) offer(core.height(), core.round(), now);
            if (rejoins() || tip().height() + 1 < forgottenBelow) return;
            while (core.height() <= tip().height() && (!mempool.isEmpty() || core.knowsOf(tip().height() + 1))) {
                rejoining.end();
                decideOn(new ConsensusInput.Begin<>(tip().height() + 1), now);
            }
        });
        List<Effect<LedgerEntry, ConsensusInput<Block>, Said>> taken = effects;
        effects = new Effects<>();
        return taken;
    }

    private boolean rejoins() {
        return rejoining.lasts(tip().height(), validators(), connected);
    }

    private void spoken(String from, ConsensusMessage message, Instant now) {
        if (message.height() <= tip().height()) {
            help(from, message.height());
            return;
        }
        boolean useless =
                consensus.map(core -> Hearing.known(core, message)).orElse(message.height() == tip().height() + 1);
        if (useless || !hearing.signed(message, validators())) return;
        if (message.height() > tip().height() + 1) following.catchUp().atLeast(from, message.height() - 1);
        if (!Hearing.whole(message) || !proven(message)) return;
        if (message instanceof Proposal proposal) lookForFork(from, proposal.block(), Optional.empty());
        decideOn(
                switch (message) {
                    case Proposal proposal -> new ConsensusInput.OfferHeard<>(BlockSigner.offer(proposal));
                    case Vote vote -> new ConsensusInput.VoteHeard<>(vote);
                },
                now);
    }

    private void lookForFork(String from, Block block, Optional<Certificate> certificate) {
        forks.look(state, from, block, certificate).ifPresent(fork -> {
            effects.publish(new Said.Forked(fork));
            fork.evidence().forEach(this::accuse);
        });
    }

    private boolean proven(ConsensusMessage message) {
        return !(message instanceof Proposal proposal)
                || proposal.because().size() <= validators().size()
                        && proposal.because().stream().allMatch(this::verifies);
    }

    /** Checks the signatures of a statement; consensus counts what it proves. */
    private boolean verifies(RoundStatement statement) {
        return hearing.verifies(statement, consensus, validators(), rotation.proposer(statement.height(), 0));
    }

    private void stated(String from, RoundStatement statement, List<Block> blocks, Instant now) {
        if (statement.height() <= tip().height()) {
            help(from, statement.height());
            return;
        }
        if (!genesis.hasFastPath()
                || consensus.isEmpty()
                || statement.height() != consensus.get().height()) return;
        boolean whole = blocks.size() <= 2
                && blocks.stream().allMatch(block -> block.rootRefusal().isEmpty());
        if (whole && verifies(statement)) decideOn(new ConsensusInput.StatementHeard<>(statement, blocks), now);
    }

    private void polka(List<Vote> votes, Instant now) {
        if (consensus.isEmpty() || votes.size() > validators().size()) return;
        ConsensusCore<Block> core = consensus.get();
        if (hearing.sound(votes, core, validators())) decideOn(new ConsensusInput.CertificateHeard<>(votes), now);
    }

    /** Lets consensus take an input in, and carries on with what it says. */
    private void decideOn(ConsensusInput<Block> input, Instant now) {
        consensus.ifPresent(core -> core.on(input, now).forEach(effect -> {
            switch (effect) {
                case Effect.Persist<ConsensusRecord<Block>, ConsensusInput<Block>, ConsensusOutput<Block>>(
                        var record) -> effects.persist(new LedgerEntry.Remember(record));
                case Effect.Send<ConsensusRecord<Block>, ConsensusInput<Block>, ConsensusOutput<Block>>(
                        Party to,
                        var output) -> said(output, now);
                case Effect.Publish<ConsensusRecord<Block>, ConsensusInput<Block>, ConsensusOutput<Block>>(
                        var output) -> said(output, now);
                case Effect.Schedule<ConsensusRecord<Block>, ConsensusInput<Block>, ConsensusOutput<Block>>(
                        var key,
                        var in,
                        var timer) -> effects.schedule(key, in, timer);
                case Effect.Cancel<ConsensusRecord<Block>, ConsensusInput<Block>, ConsensusOutput<Block>>(var key) ->
                    effects.cancel(key);
            }
        }));
    }

    private void said(ConsensusOutput<Block> output, Instant now) {
        switch (output) {
            case ConsensusOutput.Offered<Block>(var offer) -> {
                if (resending.sends(offer.signature()))
                    toValidators(new PeerMessage.Spoken(node, BlockSigner.proposal(offer)));
            }
            case ConsensusOutput.Voted<Block>(Vote vote) -> toValidators(new PeerMessage.Spoken(node, vote));
            case ConsensusOutput.Certified<Block>(List<Vote> votes) -> toValidators(new PeerMessage.Polka(node, votes));
            case ConsensusOutput.Stated<Block>(PublicKey proposer, RoundStatement statement, List<Block> blocks) ->
                validators()
                        .find(proposer)
                        .map(ValidatorSet.Member::name)
                        .filter(connected::contains)
                        .ifPresent(name -> to(name, new PeerMessage.Stated(node, statement, blocks)));
            case ConsensusOutput.NeedValue<Block>(long height, int round) -> offer(height, round, now);
            case ConsensusOutput.Decided<Block>(long height, int round, Block block, List<Vote> votes) -> {
                CommittedBlock decided = new CommittedBlock(
                        block,
                        Certificate.of(votes.getFirst().type(), height, round, block.hash(), votes, validators()));
                commit(decided);
                spread(decided);
            }
            case ConsensusOutput.Equivocated<Block>(Vote first, Vote second) -> {
                if (first.type() != Vote.Type.ENDORSE) accuse(Evidence.of(first, second));
            }
            case ConsensusOutput.EquivocatedOffer<Block>(Offer<Block> first, Offer<Block> second) ->
                accuse(Evidence.of(BlockSigner.proposal(first), BlockSigner.proposal(second)));
        }
    }

    /** Proposes what waits, if anything does; else when something comes. */
    private void offer(long height, int round, Instant now) {
        int most = Math.min(settings.blockPayloads(), Block.maxPayloads(genesis.blockVersion()));
        List<Payload> payloads = mempool.first(most, settings.blockBytes());
        if (payloads.isEmpty() || height != tip().height() + 1) return;
        Block block = state.propose(key.orElseThrow().publicKey(), now, nonces.nextLong(), payloads);
        if (block.payloads().isEmpty()) return;
        effects.publish(new Said.Made(new BlockProposed(height, block.hash())));
        decideOn(new ConsensusInput.ValueReady<>(height, round, block), now);
    }

    private void commit(CommittedBlock committed) {
        effects.persist(new LedgerEntry.Commit(committed));
        ChainState before = state;
        state = state.after(committed);
        values.follow(state);
        mempool.committed(committed.block().payloads());
        effects.publish(new Said.News(new LedgerNews.BlockCommitted(committed)));
        Said.Convicted.by(committed.block(), before.validators()).forEach(effects::publish);
        goOn(before);
    }

    /** Reacts to the blocks that were taken in since {@code before}. */
    private void goOn(ChainState before) {
        resending.forgetProposals();
        watch.follow(before, state).forEach(effects::publish);
        if (watch.lack().isPresent()) consensus = Optional.empty();
        if (!validators().equals(before.validators())) succeed(before.validators());
        else if (following.trusts() && consensus.isEmpty()) consensus = takeSeat();
        following.arrived();
    }

    /** A block that was pushed here under {@code id}; see {@link Following#pushed}. */
    public List<Effect<LedgerEntry, ConsensusInput<Block>, Said>> pushed(Hash id, CommittedBlock block, Instant now) {
        following.pushed(id, block, now);
        return done(now);
    }

    /** Takes in what others decided. */
    private final class Taking implements Following.Ledger {

        @Override
        public ChainState state() {
            return state;
        }

        @Override
        public void commit(CommittedBlock block, Instant now) {
            key.flatMap(own -> rejoining.loss(block, own.publicKey(), recalled)).ifPresent(effects::publish);
            // the others' block may overtake their last votes
            boolean deciding =
                    consensus.filter(core -> core.height() == block.height()).isPresent();
            LedgerCore.this.commit(block);
            if (deciding) spread(block);
            decideOn(new ConsensusInput.Settled<>(tip().height()), now);
        }

        @Override
        public void takeOver(ChainState next, List<AbridgedBlock> run, Instant now) {
            effects.persist(new LedgerEntry.Follow(run));
            ChainState before = state;
            state = next;
            values.follow(state);
            for (AbridgedBlock block : run) mempool.committed(block.payloads());
            goOn(before);
            decideOn(new ConsensusInput.Settled<>(tip().height()), now);
        }

        @Override
        public void ask(String peer, long first) {
            to(peer, new PeerMessage.BlockRequest(node, first));
        }

        @Override
        public void lookForFork(String from, CommittedBlock block) {
            LedgerCore.this.lookForFork(from, block.block(), Optional.of(block.certificate()));
        }

        @Override
        public void publish(Said said) {
            effects.publish(said);
        }
    }

    /** Sends a decided block on its way to the nodes without a seat, if that is up to this node. */
    private void spread(CommittedBlock decided) {
        SortedSet<String> to =
                Spreading.receivers(node, decided.block().header().proposer(), validators(), connected);
        if (!to.isEmpty()) effects.publish(new Said.Spread(decided, to));
    }

    /** Who was caught is named in a block, and loses its seat by it. */
    private void accuse(Evidence evidence) {
        effects.publish(new Said.Equivocation(evidence));
        Payload payload = evidence.payload();
        if (state.refusal(payload, rules).isPresent()) return;
        if (admit(payload, Mempool.OWN) == Mempool.Added.WAITS)
            toValidators(new PeerMessage.Gossip(node, List.of(payload)));
    }

    /** From the next height on other validators decide, this one perhaps among them for the first or the last time. */
    private void succeed(ValidatorSet before) {
        rotation = ProposerRotation.of(validators());
        recalled.removeIf(record -> record.height() <= tip().height());
        // what waits is known to keep the rules, so it must keep them under the new set too
        mempool.drop(payload -> state.refusal(payload, rules).isPresent());
        accused.values()
                .removeIf(evidence -> state.refusal(evidence.payload(), rules).isPresent());
        consensus = takeSeat();
        effects.publish(new Said.Succeeded(tip().height(), before, validators()));
    }

    private void help(String peer, long decided) {
        if (connected.contains(peer) && resending.helps(peer, decided, tip().height())) sendBlocks(peer, decided);
    }

    private void sendBlocks(String peer, long first) {
        if (first < 1 || first > tip().height() || !serving.admits(peer, first, connected)) return;
        effects.send(peer, new Said.BlocksFrom(first));
    }

    private void toValidators(PeerMessage message) {
        for (String name : validators().among(connected)) to(name, message);
    }

    private void to(String peer, PeerMessage message) {
        effects.send(peer, new Said.ToPeer(message));
    }
}
