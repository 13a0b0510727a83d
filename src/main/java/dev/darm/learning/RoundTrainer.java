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
import dev.darm.world.EnergyUse;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/** A head as a trainer: it learns its share of a round, step by step, while it has energy to spare and somebody waits for it. */
final class RoundTrainer {

    private final LearningContext room;

    RoundTrainer(LearningContext room) {
        this.room = room;
    }

    CompletionStage<LearningMessage.Reply> train(String proposer, RoundPlan plan, BooleanSupplier abandoned) {
        HeadIdentity self = room.identity();
        List<Example> share = plan.share(self.name());
        return learn(proposer, plan, share, abandoned).thenApply(adapter -> {
            byte[] file = new AdapterFile(plan.base(), adapter).bytes();
            return new LearningMessage.Trained(
                    plan.hash(), SignedUpdate.sign(self, plan.hash(), Hash.of(file), share.size()), Octets.of(file));
        });
    }

    CompletionStage<Lora> learn(String proposer, RoundPlan plan, List<Example> share, BooleanSupplier abandoned) {
        long seed = SplitMix64.at(plan.seed(), plan.trainers().indexOf(room.self()));
        return room.trainingSet()
                .texts(share, false)
                .thenCompose(
                        fresh -> room.trainingSet().texts(plan.old(), false).thenCompose(old -> room.files()
                                .model(plan.base(), proposer)
                                .thenCompose(model -> room.files()
                                        .adapter(plan.parent(), plan.base(), proposer)
                                        .thenCompose(parent -> room.hands()
                                                .compute(() -> new LocalTraining(
                                                        model,
                                                        plan.start(model, parent),
                                                        fresh,
                                                        old,
                                                        plan.hyperparameters(),
                                                        seed))))))
                .thenCompose(training -> steps(training, abandoned));
    }

    private CompletionStage<Lora> steps(LocalTraining training, BooleanSupplier abandoned) {
        if (training.isOver()) return room.hands().compute(training::finish);
        Declined.unless(room.world().affords(EnergyUse.BACKGROUND), "it has no energy to spare");
        Declined.unless(!abandoned.getAsBoolean(), "nobody waits for it any more");
        return room.hands()
                .compute(() -> {
                    LearningContext.spend(training.batch(), true);
                    return training.step();
                })
                .thenCompose(_ -> steps(training, abandoned));
    }
}
