package dev.darm.house;

import akka.actor.typed.ActorRef;
import dev.darm.actor.Introductions;
import dev.darm.actor.Letter;
import dev.darm.agent.Backlog;
import dev.darm.branch.BranchLeaves;
import dev.darm.branch.BranchLedger;
import dev.darm.branch.SyncMessage;
import dev.darm.branch.record.BranchRecord;
import dev.darm.branch.record.HybridTime;
import dev.darm.branch.record.Leaf;
import dev.darm.branch.record.RecordBatch;
import dev.darm.branch.record.Segment;
import dev.darm.branch.record.SignedRecord;
import dev.darm.branch.record.SignedRecords;
import dev.darm.broadcast.BroadcastMessage;
import dev.darm.broadcast.Broadcaster;
import dev.darm.broadcast.Manifest;
import dev.darm.codec.Hash;
import dev.darm.codec.Octets;
import dev.darm.codec.StoredEvent;
import dev.darm.codec.WireMessage;
import dev.darm.crypto.SigningKey;
import dev.darm.dht.DhtSamples;
import dev.darm.fabric.NapKeeper;
import dev.darm.fabric.group.GroupMessage;
import dev.darm.fabric.group.StateVector;
import dev.darm.fabric.group.UsualState;
import dev.darm.gateway.port.PowerFigures;
import dev.darm.gateway.port.Vitals;
import dev.darm.gateway.port.VitalsKeeper;
import dev.darm.gateway.port.VitalsWord;
import dev.darm.learning.Learner;
import dev.darm.learning.LearningMessage;
import dev.darm.learning.RoundPlan;
import dev.darm.learning.chain.AdapterCard;
import dev.darm.learning.chain.Endorsement;
import dev.darm.learning.chain.Losses;
import dev.darm.learning.chain.Motion;
import dev.darm.learning.chain.Purpose;
import dev.darm.learning.chain.SignedUpdate;
import dev.darm.learning.file.BaseModel;
import dev.darm.learning.file.Example;
import dev.darm.learning.train.Averaging;
import dev.darm.learning.train.LocalTraining;
import dev.darm.ledger.LedgerStatus;
import dev.darm.ledger.PeerMessage;
import dev.darm.ledger.Validator;
import dev.darm.ledger.block.AbridgedBlock;
import dev.darm.ledger.block.Block;
import dev.darm.ledger.block.Certificate;
import dev.darm.ledger.block.CommittedBlock;
import dev.darm.ledger.block.Genesis;
import dev.darm.ledger.block.Payload;
import dev.darm.ledger.block.Proposal;
import dev.darm.ledger.block.RoundStatement;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.ledger.block.Vote;
import dev.darm.ledger.chain.ChainState;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.Embedding;
import dev.darm.memory.claim.FedNames;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.claim.Triple;
import dev.darm.memory.consolidation.Consolidator;
import dev.darm.memory.consolidation.HeadIdentity;
import dev.darm.memory.consolidation.StatisticsLearner;
import dev.darm.memory.forgetting.Forgetting;
import dev.darm.memory.library.Library;
import dev.darm.memory.library.LibraryMessage;
import dev.darm.memory.longterm.Ballot;
import dev.darm.memory.longterm.ClaimBody;
import dev.darm.memory.longterm.Consent;
import dev.darm.memory.longterm.Disclosure;
import dev.darm.memory.longterm.Edition;
import dev.darm.memory.longterm.EditionBallot;
import dev.darm.memory.longterm.FetchedPassage;
import dev.darm.memory.longterm.ForgetRequest;
import dev.darm.memory.longterm.ItemVote;
import dev.darm.memory.longterm.LongTermMemory;
import dev.darm.memory.longterm.Marks;
import dev.darm.memory.longterm.Nomination;
import dev.darm.memory.longterm.NominationItem;
import dev.darm.memory.recall.Recall;
import dev.darm.memory.recall.RecallMessage;
import dev.darm.memory.shortterm.StmClock;
import dev.darm.node.ClockWatch;
import dev.darm.node.TauTuner;
import dev.darm.swarm.SwarmSamples;
import dev.darm.world.Power;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** One or more of each message between nodes, made by hand; {@link WireRoundTripTest} tells when one is missing. */
final class WireSamples {

    private static final Instant TIME = Instant.parse("2026-01-02T03:04:05.678Z");
    private static final String CHAIN = "home";

    private WireSamples() {}

    static List<WireMessage> all(ActorRef<?> anyone) {
        List<WireMessage> all = new java.util.ArrayList<>();
        for (LibraryMessage message : library()) both(all, (WireMessage) message, new Library.FromPeer(message));
        for (PeerMessage message : peers()) both(all, message, new Validator.FromPeer(message));
        for (RecallMessage message : recall()) both(all, (WireMessage) message, new Recall.FromPeer(message));
        all.add(new Validator.WithPass(peers().getLast(), Hash.of("pass")));
        all.add(new Validator.Greet("beta", Hash.of("pass"), Hash.ZERO));
        all.add(new Letter("beta", Hash.of("pass"), new Backlog.Tell("beta", 2, 30, 600)));
        all.add(new Introductions.Greet("beta", Hash.of("pass"), Hash.ZERO));
        for (BroadcastMessage message : broadcast()) both(all, message, new Broadcaster.FromPeer(message));
        all.add(new Backlog.CountOf(new FedNames(List.of("notes/")), anyone.unsafeUpcast()));
        all.add(new Backlog.Tell("beta", 2, 30, 600));
        all.add(new Backlog.AskedNearby("beta", true));
        PowerFigures power = new PowerFigures(
                "BATTERY", new TreeMap<>(Map.of("watts", new Power.Gauge(4.25, "hwmon ina219", TIME))));
        Vitals vitals = new Vitals("1.0", 0.25, 1L << 28, 1L << 36, 120, 7, 850, 6);
        all.add(new VitalsKeeper.Tell(
                "beta",
                List.of(
                        VitalsWord.of(CHAIN, "beta", TIME, vitals, power, Optional.of(key(1))),
                        VitalsWord.of(CHAIN, "alpha", TIME, vitals, power, Optional.empty())),
                3));
        all.add(new VitalsKeeper.Heard("beta", 3));
        for (LearningMessage message : learning()) all.add(new Learner.FromPeer("beta", 7, message));
        all.add(new NapKeeper.AskToSleep("beta", 1L << 40));
        all.add(new NapKeeper.Consent("alpha", 1L << 40));
        StateVector state = new StateVector(0.25, 4.5, Double.NaN, 1L << 36, 120);
        all.add(new GroupMessage.Tell("beta", 2, state, new TreeMap<>(Map.of(1, new UsualState(state, 4)))));
        all.add(new GroupMessage.Decline("alpha", 9));
        all.add(new NapKeeper.Dozes("beta", "gamma", 3_600));
        all.add(new NapKeeper.Sleeps("beta", "gamma", 3_600, true, 2));
        all.addAll(ledger(anyone));
        all.addAll(consolidation(anyone));
        all.addAll(branch(anyone));
        all.addAll(DhtSamples.messages());
        all.addAll(SwarmSamples.messages(anyone.unsafeUpcast()));
        all.add(new ClockWatch.Ask(3, anyone.unsafeUpcast()));
        all.add(new TauTuner.Proposed("beta", payload(6)));
        all.add(new TauTuner.Signed("beta", payload(7)));
        all.add(new ClockWatch.AskConfirmed(3, anyone.unsafeUpcast()));
        all.add(new ClockWatch.Reads(3, "beta", TIME.toEpochMilli(), TIME.toEpochMilli() + 1));
        return all;
    }

    private static void both(List<WireMessage> all, WireMessage bare, WireMessage wrapped) {
        all.add(bare);
        all.add(wrapped);
    }

    private static List<LibraryMessage> library() {
        Passage plain =
                new Passage("docs/a.md", 3, "Ports › Defaults", "Artery listens on port 25520. ż", Optional.empty());
        Passage row =
                new Passage("docs/a.md", 9, "", "the dome is red", Optional.of(new Triple("the dome", "is", "red")));
        Document document = new Document("docs/a.md", TIME, List.of(plain, row));
        return List.of(
                new LibraryMessage.Keep("alpha", document, List.of("alpha", "beta"), TIME, 7),
                new LibraryMessage.Keep("alpha", new Document("empty.md", TIME, List.of()), List.of("alpha"), TIME, -1),
                new LibraryMessage.KeptToo("beta", document.content(), 7),
                new LibraryMessage.Catalogue(
                        "beta", List.of(new LibraryMessage.Entry("docs/a.md", document.content(), TIME))),
                new LibraryMessage.Ask("gamma", 7, plain.hash(), false),
                new LibraryMessage.Ask("gamma", Long.MAX_VALUE, document.content(), true),
                new LibraryMessage.Here(7, Optional.of(row), Optional.empty()),
                new LibraryMessage.Here(8, Optional.empty(), Optional.of(document)),
                new LibraryMessage.Here(9, Optional.empty(), Optional.empty()));
    }

    private static List<PeerMessage> peers() {
        Vote nil = Vote.sign(CHAIN, Vote.Type.PREVOTE, 1, 0, Optional.empty(), key(1));
        CommittedBlock committed = committed();
        RoundStatement statement = RoundStatement.sign(
                CHAIN,
                1,
                2,
                Optional.of(
                        new RoundStatement.Claim(0, committed.block().hash(), Optional.of(nil.signature()), List.of())),
                Optional.of(new RoundStatement.Claim(1, committed.block().hash(), Optional.empty(), List.of(nil))),
                key(1));
        return List.of(
                new PeerMessage.Stated("beta", statement, List.of(committed.block())),
                new PeerMessage.Spoken("beta", nil),
                new PeerMessage.Spoken("beta", Proposal.sign(2, 1, committed.block(), key(1))),
                new PeerMessage.Polka("beta", List.of(nil, nil)),
                new PeerMessage.Gossip("beta", List.of(payload(0), payload(300))),
                new PeerMessage.Reached("beta", 7),
                new PeerMessage.BlockRequest("beta", 3),
                new PeerMessage.BlockResponse("beta", 9, List.of(committed)),
                new PeerMessage.RunResponse("beta", 9, List.of(AbridgedBlock.of(committed, true))),
                new PeerMessage.Keeps("beta", 3));
    }

    private static List<BroadcastMessage> broadcast() {
        Manifest manifest = new Manifest("adapter", 1_500, 1_024, List.of(Hash.of("first"), Hash.of("second")));
        return List.of(
                new BroadcastMessage.Push("beta", manifest, Octets.of(new byte[1_024]), List.of("gamma", "delta")),
                new BroadcastMessage.Want("beta", Hash.of("an item"), 1, 4),
                new BroadcastMessage.Piece("beta", Hash.of("an item"), 1, Octets.of(new byte[476])),
                new BroadcastMessage.Gone("beta", Hash.of("an item")),
                new BroadcastMessage.Holds(
                        "beta", List.of(new BroadcastMessage.Holding("adapter", Hash.of("an item")))));
    }

    private static List<RecallMessage> recall() {
        List<RecallMessage.Taught> taught = List.of(
                new RecallMessage.Taught("Which port? 港", Hash.of("a")), new RecallMessage.Taught("", Hash.ZERO));
        return List.of(
                new RecallMessage.Tell(taught),
                new RecallMessage.Want("gamma", 3, "after", 100),
                new RecallMessage.Page(3, taught, true),
                new RecallMessage.AskShard(
                        "gamma",
                        7,
                        "Which port? 港",
                        List.of(
                                new Embedding("ngram-3/1", new float[] {0.5f, -1, Float.MIN_VALUE}),
                                Embedding.unnamed(new float[] {1}))),
                new RecallMessage.AskShard("gamma", 8, "", List.of()),
                new RecallMessage.ShardAnswer("delta", 8, Optional.empty()),
                new RecallMessage.ShardAnswer(
                        "delta", 7, Optional.of(new RecallMessage.ShardHit(Hash.of("a"), 0.875, true, taught))),
                new RecallMessage.Keep("gamma", taught),
                new RecallMessage.Kept("delta", List.of(Hash.of("a"), Hash.ZERO)),
                new RecallMessage.WantMeanings("gamma", List.of(Hash.of("a"), Hash.ZERO)),
                new RecallMessage.Meanings("delta", List.of()),
                new RecallMessage.Meanings(
                        "delta",
                        List.of(new RecallMessage.Meant(
                                Hash.of("a"), Hash.of("text"), new Embedding("sentences/1", new float[] {0.5f, -1})))));
    }

    private static List<WireMessage> ledger(ActorRef<?> anyone) {
        return List.of(
                new Validator.Submit(payload(5), anyone.unsafeUpcast()),
                new Validator.Queued(Hash.of("p")),
                new Validator.Refused(Hash.of("p"), "too much waits"),
                new Validator.GetBlocks(1, 5, anyone.unsafeUpcast()),
                new Validator.Blocks(9, List.of(committed())),
                new Validator.GetStatus(anyone.unsafeUpcast()),
                new LedgerStatus(
                        "alpha",
                        3,
                        -1,
                        "idle",
                        List.of(new LedgerStatus.Seat("beta", key(2).publicKey(), 1, true, -1)),
                        "waits for news",
                        1,
                        2,
                        3,
                        4));
    }

    private static List<WireMessage> consolidation(ActorRef<?> anyone) {
        ClaimBody body = new ClaimBody(
                Claim.of("Artery listens on port 25520."),
                List.of(new SourceRef("docs/a.md", 3, Hash.of("passage"))),
                "Ports");
        Disclosure disclosure = new Disclosure(Hash.of("salt"), body);
        Hash commitment = disclosure.commitment();
        Nomination nomination = new Nomination(
                "alpha",
                key(1).publicKey(),
                TIME,
                12,
                List.of(
                        new NominationItem(NominationItem.Kind.PROMOTE, commitment, 7000, List.of()),
                        new NominationItem(
                                NominationItem.Kind.WITHDRAW, Hash.of("other"), 0, List.of(Hash.of("target")))));
        List<ItemVote> votes = List.of(
                new ItemVote(
                        ItemVote.Reason.AGREED,
                        9000,
                        List.of(new FetchedPassage(Hash.of("evidence"), Hash.of("passage")))),
                new ItemVote(ItemVote.Reason.LOW_SCORE, 100, List.of()));
        Edition edition = new Edition(3, Hash.of("before"), 12, Hash.of("statistics"));
        ForgetRequest request = new ForgetRequest(
                "alpha", key(1).publicKey(), TIME, 12, ForgetRequest.Reason.LEGAL, List.of(Hash.ZERO, commitment));
        Consent consent = Consent.sign(CHAIN, request.id(), key(1));
        return List.of(
                new Forgetting.AskConsent(request, consent),
                new Forgetting.GiveConsent(consent),
                new Consolidator.Consider(nomination, List.of(disclosure)),
                new Consolidator.CountBallot(Ballot.sign(CHAIN, nomination.id(), Hash.of("lineage"), votes, key(2))),
                new LongTermMemory.FetchBodies(List.of(commitment), anyone.unsafeUpcast()),
                new LongTermMemory.BodiesFetched(List.of(disclosure)),
                new LongTermMemory.BodiesFetched(List.of()),
                new LongTermMemory.FetchMarks(List.of(commitment), anyone.unsafeUpcast()),
                new LongTermMemory.MarksFetched(
                        List.of(new Marks(commitment, Hash.of("secret"), List.of(Hash.of("mark"))))),
                new LongTermMemory.Contains(List.of(commitment, Hash.ZERO), anyone.unsafeUpcast()),
                new LongTermMemory.Contained(List.of(commitment)),
                new StatisticsLearner.Consider("alpha", edition),
                new StatisticsLearner.CountBallot(EditionBallot.sign(CHAIN, edition, key(2))));
    }

    private static List<WireMessage> branch(ActorRef<?> anyone) {
        Leaf head = new Leaf(7, Hash.of("root"), 1000);
        String branch = "agents/alpha";
        BranchRecord first = BranchRecord.of(
                branch, key(1).publicKey(), 0, Optional.empty(), HybridTime.of(TIME), List.of(), 0x50, new byte[3]);
        BranchRecord second = BranchRecord.of(
                branch,
                key(1).publicKey(),
                1,
                Optional.of(first.id()),
                HybridTime.of(TIME).next(),
                List.of(Hash.of("parent")),
                0x10,
                new byte[0]);
        List<SignedRecord> records =
                RecordBatch.sign(List.of(first, second), key(1)).signed();
        SyncMessage.Point point = new SyncMessage.Point(key(1).publicKey(), 1, second.id());
        SyncMessage.Cursor cursor = SyncMessage.Cursor.of(3, second);
        return List.of(
                BranchLeaves.EMPTY,
                BranchLeaves.EMPTY
                        .put("agents/alpha", head)
                        .put("agents/beta", head)
                        .retire("agents/beta"),
                new SyncMessage.Announce(branch, "alpha", List.of(point), HybridTime.MAX, true),
                new SyncMessage.Pull(
                        branch,
                        "alpha",
                        9,
                        cursor,
                        List.of(
                                new SyncMessage.Known(false, List.of(point)),
                                new SyncMessage.Known(true, List.of(point, point)))),
                new SyncMessage.Push(branch, "beta", 9, new SignedRecords(records), cursor, false),
                new SyncMessage.Sealed(branch, "beta", 9, Segment.of(records), cursor, true),
                new SyncMessage.Want(branch, "alpha", List.of(first.id(), Hash.ZERO)),
                new SyncMessage.Bodies(branch, "beta", new SignedRecords(records.subList(0, 1))),
                new BranchLedger.FromPeer(new SyncMessage.Want(branch, "alpha", List.of(first.id()))),
                new BranchLedger.Greeting("alpha", List.of(branch, "b")),
                new BranchLedger.Prove(branch, first.id(), anyone.unsafeUpcast()),
                new BranchLedger.Proven(Octets.of(new byte[] {1, 2, 3}), "why"));
    }

    static List<StoredEvent> storedEvents() {
        return List.of(new StmClock(258));
    }

    private static SigningKey key(int fill) {
        byte[] secret = new byte[SigningKey.LENGTH];
        Arrays.fill(secret, (byte) fill);
        return SigningKey.ofSecret(secret);
    }

    private static Payload payload(int length) {
        return new Payload(Payload.CONSOLIDATION, new byte[length]);
    }

    private static CommittedBlock committed() {
        SigningKey key = key(1);
        ValidatorSet one = new ValidatorSet(List.of(new ValidatorSet.Member("alpha", key.publicKey(), 1)));
        Block block = ChainState.of(new Genesis(CHAIN, TIME, one))
                .propose(key.publicKey(), TIME.plusSeconds(1), 7, List.of(payload(3), payload(4)));
        Vote vote = Vote.sign(CHAIN, Vote.Type.PRECOMMIT, 1, 0, Optional.of(block.hash()), key);
        return new CommittedBlock(block, Certificate.of(1, 0, block.hash(), List.of(vote), one));
    }

    private static List<LearningMessage> learning() {
        HeadIdentity head = new HeadIdentity("beta", key(1), CHAIN);
        BaseModel base = new BaseModel(Hash.of("base"), "tiny", "llama", 4, 4);
        List<Example> examples = List.of(new Example(3, Hash.of("claim")));
        RoundPlan plan = new RoundPlan(
                base,
                Hash.ZERO,
                4,
                new LocalTraining.Hyperparameters(40, 0.003, true),
                new Averaging(Averaging.Rule.MEDIAN, 8),
                1,
                List.of("beta"),
                examples,
                List.of());
        SignedUpdate update = SignedUpdate.sign(head, plan.hash(), Hash.of("update"), 1);
        AdapterCard.Training round = new AdapterCard.Training(
                plan.hash(), Hash.ZERO, 1, 0, 3, 3, List.of(new AdapterCard.Part(update, 5, 4)));
        Motion motion = new Motion(
                Motion.Action.DEPLOY,
                base,
                true,
                Optional.of(new AdapterCard(Hash.of("file"), 4, 8, 9_088, Optional.of(round), Purpose.NONE)),
                Hash.ZERO,
                9,
                "beta");
        Octets bytes = Octets.of(new byte[] {1, 2, 3});
        return List.of(
                new LearningMessage.Fetch(Hash.of("file"), 0),
                new LearningMessage.Piece(3, bytes),
                new LearningMessage.Train(plan),
                new LearningMessage.Trained(plan.hash(), update, bytes),
                new LearningMessage.Examine(motion, Optional.of(plan), examples),
                new LearningMessage.Examine(
                        new Motion(
                                Motion.Action.KEEP,
                                base,
                                false,
                                Optional.of(new AdapterCard(
                                        Hash.of("file"),
                                        4,
                                        8,
                                        9_088,
                                        Optional.empty(),
                                        new Purpose("small", "minutes"))),
                                Hash.ZERO,
                                9,
                                "beta"),
                        Optional.empty(),
                        List.of()),
                new LearningMessage.Endorsed(Endorsement.sign(head, motion, new Losses(2, 1.5, 1, 1.1))),
                new LearningMessage.ListApproved(),
                new LearningMessage.Approved(List.of(Hash.of("claim"))),
                new LearningMessage.AtWork(),
                new LearningMessage.No("it has no energy to spare"));
    }
}
