package dev.darm.learning;

import dev.darm.codec.Hash;
import dev.darm.codec.SplitMix64;
import dev.darm.learning.chain.AdapterCard;
import dev.darm.learning.chain.AdapterRecord;
import dev.darm.learning.chain.AdapterRegistry;
import dev.darm.learning.chain.Endorsement;
import dev.darm.learning.chain.Motion;
import dev.darm.learning.chain.Purpose;
import dev.darm.learning.chain.SignedUpdate;
import dev.darm.learning.file.AdapterFile;
import dev.darm.learning.file.BaseModel;
import dev.darm.learning.file.Example;
import dev.darm.learning.train.Averaging;
import dev.darm.learning.train.LocalTraining;
import dev.darm.learning.train.RankCurve;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.neural.Lora;
import dev.darm.world.Deadline;
import dev.darm.world.Stages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** A head as the one who leads: it plans rounds, collects updates and endorsements, and sees a motion into a block. */
final class Proposer {

    private static final Duration LOOK = Duration.ofMillis(500);
    private static final int LOOKS_A_SUBMISSION = 20;
    private static final int LOOKS_FOR_HEADS = 20;
    private static final Duration FOR_A_BLOCK = Duration.ofMinutes(5);

    private final LearningContext room;
    private final RoundTrainer trainer;
    private final Examiner examiner;

    Proposer(LearningContext room, RoundTrainer trainer, Examiner examiner) {
        this.room = room;
        this.trainer = trainer;
        this.examiner = examiner;
    }

    /** The rounds that were agreed on. It fails only where the first does; why a later one did is told as progress. */
    CompletionStage<List<AdapterRegistry.Decided>> train(BaseModel base, NodeAdapters.Order order, JobControl job) {
        return wanted(order).thenCompose(wanted -> rounds(base, order, wanted, job, new ArrayList<>()));
    }

    CompletionStage<Void> gathered(JobControl job) {
        return gathered(job, LOOKS_FOR_HEADS);
    }

    private CompletionStage<Void> gathered(JobControl job, int looks) {
        Declined.unless(!job.cancelled().getAsBoolean(), "it was cancelled");
        if (looks == 0 || (heads().size() >= room.enoughTrainers() && isQuorum(heads())))
            return CompletableFuture.allOf();
        return room.hands().after(LOOK).thenCompose(_ -> gathered(job, looks - 1));
    }

    private boolean isQuorum(Collection<String> names) {
        ValidatorSet seats = room.hands().heads();
        return names.stream()
                        .flatMap(name -> seats.find(name).stream())
                        .mapToLong(ValidatorSet.Member::power)
                        .sum()
                >= seats.quorumPower();
    }

    /** The claims to learn, and those that are like them. */
    private record Wanted(Predicate<LongTermEntry> learned, Predicate<LongTermEntry> alike) {}

    private CompletionStage<Wanted> wanted(NodeAdapters.Order order) {
        if (!order.feedback()) {
            Predicate<LongTermEntry> covered = entry -> order.sources().isEmpty()
                    || entry.sources().stream()
                            .anyMatch(source -> order.sources().stream().anyMatch(scope -> scope.covers(source.uri())));
            return CompletableFuture.completedStage(new Wanted(covered, covered));
        }
        return Stages.all(room.hands().inReach().stream()
                        .map(node -> room.calls()
                                .call(node, new LearningMessage.ListApproved(), LearningMessage.Approved.class)
                                .thenApply(LearningMessage.Approved::claims)
                                .exceptionally(_ -> List.of()))
                        .toList())
                .thenCompose(all -> room.trainingSet()
                        .entries(all.stream().flatMap(List::stream).distinct().toList()))
                .thenApply(found -> {
                    Set<Hash> approved = found.values().stream()
                            .map(LongTermEntry::commitment)
                            .collect(Collectors.toSet());
                    Set<String> documents = found.values().stream()
                            .map(entry -> entry.sources().getFirst().uri())
                            .collect(Collectors.toSet());
                    return new Wanted(
                            entry -> approved.contains(entry.commitment()),
                            entry -> documents.contains(
                                    entry.sources().getFirst().uri()));
                });
    }

    private CompletionStage<List<AdapterRegistry.Decided>> rounds(
            BaseModel base,
            NodeAdapters.Order order,
            Wanted wanted,
            JobControl job,
            List<AdapterRegistry.Decided> done) {
        if (done.size() == order.rounds()) return CompletableFuture.completedStage(done);
        job.say("round %d of %d", done.size() + 1, order.rounds());
        return round(base, order, wanted, job)
                .handle((decided, failure) -> {
                    if (failure == null) {
                        done.add(decided);
                        return rounds(base, order, wanted, job, done);
                    }
                    if (done.isEmpty() || !(Stages.cause(failure) instanceof Declined || isLate(failure)))
                        return CompletableFuture.<List<AdapterRegistry.Decided>>failedStage(failure);
                    job.say("it ends after round %d: %s", done.size(), Stages.words(failure));
                    return CompletableFuture.completedStage(done);
                })
                .thenCompose(next -> next);
    }

    private CompletionStage<AdapterRegistry.Decided> round(
            BaseModel base, NodeAdapters.Order order, Wanted wanted, JobControl job) {
        Hash follows = room.registry().last(base.file());
        return room.incumbent(base, room.self()).thenCompose(incumbent -> {
            if (!incumbent.deployed().equals(incumbent.adapter()))
                job.say(
                        "the deployed adapter has learned what is forgotten since, so this one begins with the base alone");
            return room.trainingSet()
                    .holding(incumbent.deployed().map(AdapterFile::examples).orElse(List.of()), false)
                    .thenCompose(holding -> room.trainingSet()
                            .choose(
                                    wanted.learned,
                                    wanted.alike,
                                    Set.copyOf(incumbent
                                            .adapter()
                                            .map(AdapterFile::examples)
                                            .orElse(holding)),
                                    mostFresh(order))
                            .thenCompose(choice -> planned(base, order, incumbent, holding, choice, job)
                                    .thenCompose(plan ->
                                            carriedOut(plan, purpose(order, plan), choice.heldOut(), follows, job))));
        });
    }

    private Purpose purpose(NodeAdapters.Order order, RoundPlan plan) {
        String inherited = room.registry()
                .find(plan.parent())
                .flatMap(one -> one.motion().adapter())
                .map(card -> card.purpose().task())
                .orElse("");
        return Purpose.tiny(order.task().isEmpty() ? inherited : order.task());
    }

    /** No more than the trainers have steps for. */
    private int mostFresh(NodeAdapters.Order order) {
        return Math.min(
                room.settings().examples(),
                order.steps().orElse(room.settings().steps()) * LocalTraining.FRESH * heads().size());
    }

    private static String lack(BaseModel base, NodeAdapters.Order order, TrainingSet.Choice choice, int trainers) {
        if (choice.full())
            return "the adapter has learned as many claims as one can name; " + RoundPlan.beginAnew(base);
        String found = "%d claims to learn and %d to test on; expected %d and %d at least"
                .formatted(choice.fresh().size(), choice.heldOut().size(), trainers, TrainingSet.LEAST_HELD_OUT);
        if (order.feedback())
            return "answers with a thumb up, and their documents, give " + found
                    + ". `./darm feedback` judges an answer";
        if (order.sources().isEmpty())
            return "long-term memory has " + found
                    + ", which some 50 sentences give. `./darm ingest --wait` feeds documents";
        return "these documents have " + found
                + ", which some 50 sentences give. Name them as answers do, or their folder; they must have been fed";
    }

    private CompletionStage<RoundPlan> planned(
            BaseModel base,
            NodeAdapters.Order order,
            LearningContext.Incumbent incumbent,
            List<Example> learned,
            TrainingSet.Choice choice,
            JobControl job) {
        List<String> trainers = heads();
        Declined.unless(
                trainers.size() >= room.enoughTrainers(),
                "%d heads are in reach, and %d must train".formatted(trainers.size(), room.enoughTrainers()));
        Declined.unless(
                choice.fresh().size() >= trainers.size() && choice.heldOut().size() >= TrainingSet.LEAST_HELD_OUT,
                lack(base, order, choice, trainers.size()));
        if (choice.full()) job.say("the adapter has no room for further claims; %s", RoundPlan.beginAnew(base));
        long seed = room.world().random("learning.round").nextLong();
        Set<Example> fresh = Set.copyOf(choice.fresh());
        List<Example> old = learned.stream()
                .filter(one -> !fresh.contains(one))
                .sorted(Comparator.comparingLong(
                        one -> SplitMix64.mix(seed ^ one.commitment().prefix())))
                .limit(room.settings().examples())
                .toList();
        job.say(
                "%d claims to learn (%d for the first time), %d old ones to draw replay from, %d held out",
                fresh.size(), choice.unlearned(), old.size(), choice.heldOut().size());
        LocalTraining.Hyperparameters hyperparameters = new LocalTraining.Hyperparameters(
                order.steps().orElse(room.settings().steps()), room.settings().learningRate(), order.fourBits());
        IntFunction<RoundPlan> ofRank = rank -> new RoundPlan(
                base,
                incumbent.file(),
                rank,
                hyperparameters,
                room.settings().averaging(),
                seed,
                trainers,
                choice.fresh(),
                old);
        Optional<Integer> rank =
                order.rank().or(() -> incumbent.adapter().map(one -> one.lora().rank()));
        return rank.isPresent()
                ? CompletableFuture.completedStage(ofRank.apply(rank.get()))
                : knee(base, ofRank, choice.heldOut(), job).thenApply(ofRank::apply);
    }

    private CompletionStage<Integer> knee(
            BaseModel base, IntFunction<RoundPlan> ofRank, List<Example> heldOut, JobControl job) {
        job.say("measuring which rank will do");
        return room.files()
                .model(base, room.self())
                .thenCompose(model -> {
                    RoundPlan trial = ofRank.apply(RoundPlan.highestRank(model, RankCurve.WIDEST));
                    return trainer.learn(room.self(), trial, trial.fresh(), job.cancelled())
                            .thenCompose(widest -> room.trainingSet()
                                    .texts(heldOut, true)
                                    .thenCompose(
                                            texts -> room.hands().compute(() -> RankCurve.of(model, widest, texts))));
                })
                .thenApply(curve -> {
                    job.say("held-out loss by rank: %s", curve);
                    return curve.knee();
                });
    }

    private CompletionStage<AdapterRegistry.Decided> carriedOut(
            RoundPlan plan, Purpose purpose, List<Example> heldOut, Hash follows, JobControl job) {
        job.say(
                "%s train rank %d for %d steps",
                String.join(", ", plan.trainers()),
                plan.rank(),
                plan.hyperparameters().steps());
        return trainer.start(room.self(), plan)
                .thenCompose(start -> new Canvass<SignedUpdate>(
                                room, plan.trainers(), done -> done.size() >= room.enoughTrainers(), job)
                        .run("too few heads have trained", (head, over) -> update(head, plan, start, over)))
                .thenCompose(updates -> examiner.averaged(room.self(), plan, List.copyOf(updates.values()), heldOut))
                .thenApply(card -> new Motion(
                        Motion.Action.DEPLOY,
                        plan.base(),
                        true,
                        Optional.of(card.serving(purpose)),
                        follows,
                        room.registry().height(),
                        room.self()))
                .thenCompose(motion ->
                        putOrRepeat(new LearningMessage.Examine(motion, Optional.of(plan), heldOut), plan, job));
    }

    /** A round that the gate would refuse for what it forgets is trained again with more replay, as long as there is more. */
    private CompletionStage<AdapterRegistry.Decided> putOrRepeat(
            LearningMessage.Examine asked, RoundPlan plan, JobControl job) {
        Optional<RoundPlan> next = plan.withMoreReplay();
        if (next.isEmpty()) return put(asked, job);
        return room.files()
                .adapter(asked.motion().file(), plan.base(), room.self())
                .thenCompose(adapter -> examiner.losses(asked, adapter.orElseThrow()))
                .thenCompose(losses -> {
                    if (losses.forgotten() <= room.settings().mostForgotten()) return put(asked, job);
                    job.say(
                            "it forgets %.3f nats a byte of what was learned before; again, with %d old claims to %d fresh ones",
                            losses.forgotten(), next.get().hyperparameters().replayed(), LocalTraining.FRESH);
                    return carriedOut(
                            next.get(),
                            asked.motion().adapter().orElseThrow().purpose(),
                            asked.heldOut(),
                            asked.motion().follows(),
                            job);
                });
    }

    /** A head's update, on the shelf; one that the others would refuse the round for is left out. */
    private CompletionStage<SignedUpdate> update(String head, RoundPlan plan, Lora start, BooleanSupplier over) {
        return room.calls()
                .call(head, new LearningMessage.Train(plan), LearningMessage.Trained.class, over)
                .thenCompose(trained -> {
                    byte[] file = trained.file().toBytes();
                    Declined.unless(
                            trained.update().trainer().equals(head)
                                    && trained.update().file().equals(Hash.of(file)),
                            head + ": it sent another file than it signed");
                    examiner.requireSigned(plan, trained.update());
                    return room.hands()
                            .compute(() -> Averaging.update(
                                    start, AdapterFiles.of(plan.base(), file).lora()))
                            .handle((_, failure) -> {
                                if (failure != null)
                                    throw new Declined(
                                            head + ": " + Stages.cause(failure).getMessage());
                                room.shelf().put(file);
                                return trained.update();
                            });
                });
    }

    /** Has an adapter that is there already kept, deployed or rolled back to. */
    CompletionStage<AdapterRegistry.Decided> move(
            Motion.Action action, BaseModel base, boolean runnable, Optional<AdapterCard> card, JobControl job) {
        Motion motion = new Motion(
                action,
                base,
                runnable,
                card,
                room.registry().last(base.file()),
                room.registry().height(),
                room.self());
        CompletionStage<List<Example>> heldOut = runnable && action != Motion.Action.ROLL_BACK
                ? room.trainingSet().choose(_ -> true, _ -> true, Set.of(), 0).thenApply(TrainingSet.Choice::heldOut)
                : CompletableFuture.completedStage(List.of());
        return heldOut.thenCompose(claims -> put(new LearningMessage.Examine(motion, Optional.empty(), claims), job));
    }

    private CompletionStage<AdapterRegistry.Decided> put(LearningMessage.Examine asked, JobControl job) {
        Motion motion = asked.motion();
        room.registry().objection(motion).ifPresent(why -> {
            throw new Declined(why);
        });
        job.say("the heads examine it");
        ValidatorSet seats = room.hands().heads();
        String chainId = room.identity().chainId();
        return new Canvass<Endorsement>(room, heads(), this::isQuorum, job)
                .run(
                        "too few heads agree",
                        (head, over) -> room.calls()
                                .call(head, asked, LearningMessage.Endorsed.class, over)
                                .thenApply(reply -> {
                                    Endorsement given = reply.endorsement();
                                    Declined.unless(
                                            given.head().equals(head) && given.verifies(chainId, motion.hash(), seats),
                                            head + ": its signature is wrong");
                                    return given;
                                }))
                .thenCompose(given -> inBlock(
                        new AdapterRecord(motion, List.copyOf(given.values())),
                        Deadline.after(room.world().elapsed(), FOR_A_BLOCK),
                        0))
                .thenApply(decided -> {
                    job.say("agreed in block %d", decided.height());
                    if (room.registry().find(motion.file()).equals(Optional.of(decided)))
                        room.shelf().load(motion.file()).ifPresent(room.hands()::spread);
                    return decided;
                });
    }

    private CompletionStage<AdapterRegistry.Decided> inBlock(AdapterRecord record, Deadline deadline, int looks) {
        Motion motion = record.motion();
        Optional<String> objection = room.registry().objection(motion);
        if (objection.isPresent())
            return CompletableFuture.completedStage(room.registry().history().reversed().stream()
                    .filter(one -> one.motion().equals(motion))
                    .findFirst()
                    .orElseThrow(() -> new Declined(objection.get())));
        Declined.unless(
                !deadline.isOver(room.world().elapsed()),
                "the heads agree, but no block has come for five minutes; it may still come, which `./darm adapter list` would show");
        CompletionStage<Optional<String>> submitted = looks % LOOKS_A_SUBMISSION == 0
                ? room.hands()
                        .submit(record.payload())
                        .exceptionallyCompose(failure -> isLate(failure)
                                ? CompletableFuture.completedStage(Optional.empty())
                                : CompletableFuture.failedStage(failure))
                : CompletableFuture.completedStage(Optional.empty());
        return submitted.thenCompose(refusal -> {
            Declined.unless(refusal.isEmpty(), "the ledger refuses it: " + refusal.orElse(""));
            return room.hands().after(LOOK).thenCompose(_ -> inBlock(record, deadline, looks + 1));
        });
    }

    private static boolean isLate(Throwable failure) {
        return Stages.cause(failure) instanceof TimeoutException;
    }

    /** Those in reach. */
    private List<String> heads() {
        ValidatorSet seats = room.hands().heads();
        return room.hands().inReach().stream()
                .filter(name -> seats.find(name).isPresent())
                .toList();
    }
}
