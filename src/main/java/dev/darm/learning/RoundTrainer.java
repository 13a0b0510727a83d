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

    private record Idle(SideProcess process, Deadline until) {}

    private final LearningContext room;
    private Optional<Idle> idle = Optional.empty();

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
                .thenCompose(
                        fresh -> room.trainingSet().texts(plan.old(), false).thenCompose(old -> start(proposer, plan)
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
                    return process().thenCompose(process -> process.map(one -> beside(one, task, abandoned))
                            .orElseGet(() -> here(task, abandoned)));
                });
    }

    /** The adapter that all trainers of a round begin with. */
    CompletionStage<Lora> start(String proposer, RoundPlan plan) {
        return room.files().model(plan.base(), proposer).thenCompose(model -> room.files()
                .adapter(plan.parent(), plan.base(), proposer)
                .thenCompose(parent -> room.hands().compute(() -> plan.start(model, parent))));
    }

    private void requireWanted(BooleanSupplier abandoned) {
        Declined.unless(room.world().affords(EnergyUse.BACKGROUND), "it has no energy to spare");
        Declined.unless(!abandoned.getAsBoolean(), "nobody waits for it any more");
    }

    private CompletionStage<Optional<SideProcess>> process() {
        Optional<SideProcess> kept = idle.map(Idle::process);
        idle = Optional.empty();
        if (kept.isPresent() || !room.settings().ownProcess()) return CompletableFuture.completedStage(kept);
        return room.hands().compute(() -> {
            try {
                return room.world().workers().beside(TrainingProcess.class);
            } catch (IOException e) {
                LOG.warn("no process starts for training, so the node does it itself, more slowly: {}", e.toString());
                return Optional.empty();
            }
        });
    }

    /** Where the process breaks down the node begins anew, and comes to the same. */
    private CompletionStage<Lora> beside(SideProcess process, TrainingTask task, BooleanSupplier abandoned) {
        return steps(process, task::bytes, abandoned)
                .whenComplete((_, failure) -> {
                    if (failure != null || idle.isPresent()) process.close();
                    else
                        idle = Optional.of(
                                new Idle(process, Deadline.after(room.world().elapsed(), KEPT)));
                })
                .exceptionallyCompose(failure -> {
                    if (!(Stages.cause(failure) instanceof UncheckedIOException broken))
                        return CompletableFuture.failedStage(failure);
                    LOG.warn(
                            "the process that trains has ended, so the node does it itself, more slowly: {}",
                            String.valueOf(broken.getCause()));
                    return here(task, abandoned);
                });
    }

    private CompletionStage<Lora> steps(SideProcess process, Supplier<byte[]> request, BooleanSupplier abandoned) {
        return room.hands()
                .compute(() -> {
                    try {
                        return Optional.of(process.call(request.get()))
                                .filter(file -> file.length > 0)
                                .map(file -> AdapterFile.read(file).lora());
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                })
                .thenCompose(adapter -> {
                    if (adapter.isPresent()) return CompletableFuture.completedStage(adapter.get());
                    requireWanted(abandoned);
                    return steps(process, () -> TrainingProcess.STEP, abandoned);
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

    /** Ends a process for which no further round has come. */
    void tidy() {
        idle.filter(one -> one.until.isOver(room.world().elapsed())).ifPresent(one -> {
            one.process.close();
            idle = Optional.empty();
        });
    }
}
