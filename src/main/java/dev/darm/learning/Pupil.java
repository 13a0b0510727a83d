package dev.darm.learning;

import dev.darm.codec.Hash;
import dev.darm.codec.Octets;
import dev.darm.codec.SplitMix64;
import dev.darm.learning.chain.SignedUpdate;
import dev.darm.learning.file.AdapterFile;
import dev.darm.learning.file.Example;
import dev.darm.learning.train.Lesson;
import dev.darm.memory.consolidation.HeadIdentity;
import dev.darm.neural.Lora;
import dev.darm.world.EnergyUse;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/** A head as a trainer: it learns its share of a round, step by step, while it has energy to spare and somebody waits for it. */
final class Pupil {

    private final Classroom room;

    Pupil(Classroom room) {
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
        return room.syllabus()
                .texts(share, false)
                .thenCompose(fresh -> room.syllabus().texts(plan.old(), false).thenCompose(old -> room.files()
                        .model(plan.base(), proposer)
                        .thenCompose(model -> room.files()
                                .adapter(plan.parent(), plan.base(), proposer)
                                .thenCompose(parent -> room.hands()
                                        .compute(() -> new Lesson(
                                                model, plan.start(model, parent), fresh, old, plan.manner(), seed))))))
                .thenCompose(lesson -> steps(lesson, abandoned));
    }

    private CompletionStage<Lora> steps(Lesson lesson, BooleanSupplier abandoned) {
        if (lesson.isOver()) return room.hands().compute(lesson::finish);
        Declined.unless(room.world().affords(EnergyUse.BACKGROUND), "it has no energy to spare");
        Declined.unless(!abandoned.getAsBoolean(), "nobody waits for it any more");
        return room.hands()
                .compute(() -> {
                    Classroom.spend(lesson.batch(), true);
                    return lesson.step();
                })
                .thenCompose(_ -> steps(lesson, abandoned));
    }
}
