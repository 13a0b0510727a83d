package dev.darm.learning;

import dev.darm.codec.Hash;
import dev.darm.codec.Octets;
import dev.darm.codec.SplitMix64;
import dev.darm.learning.chain.SignedUpdate;
import dev.darm.learning.file.AdapterFile;
import dev.darm.learning.file.Example;
import dev.darm.learning.train.LocalTraining;
import dev.darm.memory.consolidation.HeadIdentity;
import dev.darm.neural.Lora;
import dev.darm.world.Deadline;
import dev.darm.world.EnergyUse;
import dev.darm.world.SideProcess;
import dev.darm.world.Stages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A head as a trainer: it learns its share of a round, step by step, while it has energy to spare and somebody waits for it. */
final class RoundTrainer {

    private static final Logger LOG = LoggerFactory.getLogger(RoundTrainer.class);

    /** A process has compiled its code in one round, and is kept so long for the next. */
    private static final Duration KEPT = Duration.ofMinutes(1);

    /** A process that takes longer hangs. */
    private static final Duration A_STEP = Duration.ofMinutes(10);

    private final LearningContext room;
    /** One at most, for it takes memory; a second head's round is trained within the node meanwhile. */
    private Optional<SideProcess> process = Optional.empty();

    private boolean taken;
    private Deadline ends = Deadline.NEVER;

    RoundTrainer(LearningContext room) {
        this.room = room;
    }

    CompletionStage<LearningMessage.Reply> train(String proposer, RoundPlan plan, BooleanSupplier abandoned) {
        HeadIdentity self = room.identity();
        List<Example> share = plan.share(self.name());
        return learn(proposer, plan, share, abandoned).thenApply(adapter -> {
            byte[] file = new AdapterFile(plan.base(), adapter.inSixteenBits()).bytes();
            return new LearningMessage.Trained(
                    plan.hash(), SignedUpdate.sign(self, plan.hash(), Hash.of(file), share.size()), Octets.of(file));
        });
    }

    CompletionStage<Lora> learn(String proposer, RoundPlan plan, List<Example> share, BooleanSupplier abandoned) {
        long seed = SplitMix64.at(plan.seed(), plan.trainers().indexOf(room.self()));
        return room.trainingSet()
                .texts(share, false)
                .thenCompose(fresh -> room.trainingSet()
                        .texts(plan.old(), false)
                        .thenCompose(old -> start(proposer, plan)
                                .thenCompose(start -> room.files()
                                        .get(plan.base().file(), proposer)
                                        .thenApply(base -> new TrainingTask(
                                                Octets.of(base),
                                                new AdapterFile(plan.base(), start),
                                                fresh,
                                                old,
                                                plan.hyperparameters(),
                                                seed)))))
                .thenCompose(task -> {
                    requireWanted(abandoned);
                    return taken || !room.settings().ownProcess() ? here(task, abandoned) : beside(task, abandoned);
                });
    }

    /** The adapter that all trainers of a round begin with. */
    CompletionStage<Lora> start(String proposer, RoundPlan plan) {
        return room.files()
                .model(plan.base(), proposer)
                .thenCompose(model -> room.files()
                        .adapter(plan.parent(), plan.base(), proposer)
                        .thenCompose(parent -> room.hands().compute(() -> plan.start(model, parent))));
    }

    private void requireWanted(BooleanSupplier abandoned) {
        Declined.unless(room.world().affords(EnergyUse.BACKGROUND), "it has no energy to spare");
        Declined.unless(!abandoned.getAsBoolean(), "nobody waits for it any more");
    }

    private Optional<SideProcess> started() {
        try {
            return room.world().workers().beside(TrainingProcess.class);
        } catch (IOException e) {
            LOG.warn("no process starts for training, so the node does it itself, more slowly: {}", e.toString());
            return Optional.empty();
        }
    }

    /** Where the process breaks down the node begins anew, and comes to the same. */
    private CompletionStage<Lora> beside(TrainingTask task, BooleanSupplier abandoned) {
        taken = true;
        return (process.isPresent()
                        ? CompletableFuture.completedStage(process)
                        : room.hands().compute(this::started))
                .thenCompose(found -> {
                    process = found;
                    return found.map(one -> steps(one, task::bytes, abandoned)).orElseGet(() -> here(task, abandoned));
                })
                .whenComplete((_, failure) -> {
                    taken = false;
                    ends = Deadline.after(room.world().elapsed(), KEPT);
                    if (failure != null) end();
                })
                .exceptionallyCompose(failure -> {
                    if (!(Stages.cause(failure) instanceof UncheckedIOException broken))
                        return CompletableFuture.failedStage(failure);
                    LOG.warn(
                            "the process that trains has ended, so the node does it itself, more slowly: {}",
                            Stages.words(broken));
                    return here(task, abandoned);
                });
    }

    private CompletionStage<Lora> steps(SideProcess side, Supplier<byte[]> request, BooleanSupplier abandoned) {
        ends = Deadline.after(room.world().elapsed(), A_STEP);
        return room.hands()
                .compute(() -> {
                    try {
                        return Optional.of(side.call(request.get()))
                                .filter(file -> file.length > 0)
                                .map(file -> AdapterFile.read(file).lora());
                    } catch (IOException e) {
                        throw new UncheckedIOException(e.getMessage(), e);
                    }
                })
                .thenCompose(adapter -> {
                    if (adapter.isPresent()) return CompletableFuture.completedStage(adapter.get());
                    requireWanted(abandoned);
                    return steps(side, () -> TrainingProcess.STEP, abandoned);
                });
    }

    private CompletionStage<Lora> here(TrainingTask task, BooleanSupplier abandoned) {
        return room.hands().compute(task::begin).thenCompose(training -> steps(training, abandoned));
    }

    private CompletionStage<Lora> steps(LocalTraining training, BooleanSupplier abandoned) {
        if (training.isOver()) return room.hands().compute(training::finish);
        requireWanted(abandoned);
        return room.hands()
                .compute(() -> {
                    LearningContext.spend(training.batch(), true);
                    return training.step();
                })
                .thenCompose(_ -> steps(training, abandoned));
    }

    /** Ends a process that hangs, or for which no further round has come. */
    void tidy() {
        if (ends.isOver(room.world().elapsed())) end();
    }

    private void end() {
        process.ifPresent(SideProcess::close);
        process = Optional.empty();
    }
}
