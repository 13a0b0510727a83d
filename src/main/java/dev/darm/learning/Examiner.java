package dev.darm.learning;

import dev.darm.codec.Hash;
import dev.darm.learning.chain.AdapterCard;
import dev.darm.learning.chain.Endorsement;
import dev.darm.learning.chain.Losses;
import dev.darm.learning.chain.Motion;
import dev.darm.learning.chain.Purpose;
import dev.darm.learning.chain.SignedUpdate;
import dev.darm.learning.file.AdapterFile;
import dev.darm.learning.file.Example;
import dev.darm.learning.train.Averaging;
import dev.darm.memory.consolidation.HeadIdentity;
import dev.darm.neural.Llama;
import dev.darm.world.Stages;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A head as a judge of motions. It takes nobody's word: it averages the updates itself, and tests on the texts of its own memory. */
final class Examiner {

    private static final int TRIES = 10;
    private static final Duration CATCHING_UP = Duration.ofSeconds(2);

    private final LearningContext room;

    Examiner(LearningContext room) {
        this.room = room;
    }

    /** Fails with {@link Declined} and the reason, or with what reading a damaged file throws. */
    CompletionStage<LearningMessage.Reply> examine(LearningMessage.Examine asked) {
        HeadIdentity self = room.identity();
        Motion motion = asked.motion();
        Declined.unless(
                motion.runnable()
                        || !motion.base().file().equals(AdapterFiles.builtIn().file()),
                "the built-in base can be run");
        return inStep(motion, TRIES)
                .thenCompose(_ -> motion.runnable()
                        ? room.files().model(motion.base(), motion.proposer()).thenCompose(_ -> confirmed(asked))
                        : confirmed(asked))
                .thenCompose(_ -> room.files().adapter(motion.file(), motion.base(), motion.proposer()))
                .thenCompose(adapter -> adapter.isEmpty()
                        ? CompletableFuture.completedStage(Losses.NONE)
                        : judged(asked, adapter.get()))
                .thenApply(losses -> new LearningMessage.Endorsed(Endorsement.sign(self, motion, losses)));
    }

    /** Waits a while for the blocks that the proposer had, and until memory has read the last tombstone: other nodes may have deleted the adapter for it. */
    private CompletionStage<Boolean> inStep(Motion motion, int tries) {
        if (room.registry().height() < motion.height())
            return later(motion, tries, "it has not got block " + motion.height() + " yet");
        room.registry().objection(motion).ifPresent(why -> {
            throw new Declined(why);
        });
        long forgottenAt = room.registry().forgottenAt();
        if (forgottenAt == 0) return CompletableFuture.completedStage(true);
        return room.trainingSet()
                .height()
                .thenCompose(read -> read < forgottenAt
                        ? later(motion, tries, "its memory has not read block " + forgottenAt + " yet")
                        : CompletableFuture.completedStage(true));
    }

    private CompletionStage<Boolean> later(Motion motion, int tries, String why) {
        Declined.unless(tries > 0, why);
        return room.hands().after(CATCHING_UP).thenCompose(_ -> inStep(motion, tries - 1));
    }

    /** An adapter that is new, and said to be trained here, must be what its signed updates come to. */
    private CompletionStage<Void> confirmed(LearningMessage.Examine asked) {
        Motion motion = asked.motion();
        Optional<AdapterCard.Training> training = motion.adapter().flatMap(AdapterCard::training);
        if (training.isEmpty() || room.registry().find(motion.file()).isPresent()) return CompletableFuture.allOf();
        RoundPlan plan = asked.plan().orElseThrow(() -> new Declined("the plan of the round is missing"));
        Declined.unless(plan.base().equals(motion.base()) && motion.runnable(), "the plan is for another base");
        Declined.unless(
                plan.averaging().equals(room.settings().averaging()),
                "its darm.learning.averaging or clip is another than the proposer's");
        List<SignedUpdate> updates =
                training.get().parts().stream().map(AdapterCard.Part::update).toList();
        return room.trainingSet()
                .texts(Stream.concat(plan.fresh().stream(), plan.old().stream()).toList(), false)
                .thenCompose(_ -> averaged(motion.proposer(), plan, updates, asked.heldOut()))
                .thenAccept(own -> Declined.unless(
                        motion.adapter().map(card -> card.serving(Purpose.NONE)).equals(Optional.of(own)),
                        "the updates come to another adapter than the one proposed"));
    }

    /** Refuses an update that its trainer has not signed for this plan, or that boasts of more examples than were its share. */
    void requireSigned(RoundPlan plan, SignedUpdate update) {
        Declined.unless(
                update.verifies(
                        room.identity().chainId(), plan.hash(), room.hands().heads()),
                "the update of " + update.trainer() + " has not a head's signature");
        int share = plan.share(update.trainer()).size();
        Declined.unless(
                share > 0 && update.examples() == share,
                "%s says it trained on %d examples; its share was %d"
                        .formatted(update.trainer(), update.examples(), share));
    }

    /** The card of the adapter that the updates come to, without a purpose; its file is on the shelf then. */
    CompletionStage<AdapterCard> averaged(
            String proposer, RoundPlan plan, List<SignedUpdate> updates, List<Example> heldOut) {
        List<String> trainers = updates.stream().map(SignedUpdate::trainer).toList();
        Declined.unless(
                trainers.equals(List.copyOf(new TreeSet<>(trainers))) && trainers.size() >= room.enoughTrainers(),
                "expected updates of " + room.enoughTrainers() + " heads or more, one each");
        updates.forEach(update -> requireSigned(plan, update));
        int liars = room.liars();
        AdapterFiles files = room.files();
        return room.incumbent(plan.base(), proposer).thenCompose(incumbent -> {
            Declined.unless(
                    incumbent.file().equals(plan.parent()),
                    "the round did not go on from the adapter that is deployed, or that has learned what is forgotten since");
            return files.model(plan.base(), proposer)
                    .thenCompose(model -> Stages.all(updates.stream()
                                    .map(update -> files.adapter(update.file(), plan.base(), proposer)
                                            .thenApply(file -> new Averaging.Trained(
                                                    file.orElseThrow(() -> new Declined("an update is missing"))
                                                            .lora(),
                                                    update.examples())))
                                    .toList())
                            .thenCompose(all -> room.hands()
                                    .compute(() ->
                                            plan.averaging().of(plan.start(model, incumbent.adapter()), all, liars))))
                    .thenApply(average -> shelved(plan, updates, average, incumbent, heldOut));
        });
    }

    private AdapterCard shelved(
            RoundPlan plan,
            List<SignedUpdate> updates,
            Averaging.Average average,
            LearningContext.Incumbent incumbent,
            List<Example> heldOut) {
        Set<Example> taught = new LinkedHashSet<>(plan.old());
        updates.forEach(update -> taught.addAll(plan.share(update.trainer())));
        LongSummaryStatistics blocks =
                taught.stream().mapToLong(Example::height).summaryStatistics();
        int fresh = updates.stream().mapToInt(SignedUpdate::examples).sum();
        incumbent.adapter().ifPresent(parent -> taught.addAll(parent.examples()));
        Hash file = room.shelf()
                .put(new AdapterFile(
                                plan.base(),
                                average.adapter().inSixteenBits(),
                                List.copyOf(taught),
                                tested(heldOut, incumbent))
                        .bytes());
        List<AdapterCard.Part> parts = IntStream.range(0, updates.size())
                .mapToObj(i -> new AdapterCard.Part(
                        updates.get(i),
                        average.lengths().get(i),
                        average.distances().get(i)))
                .toList();
        return AdapterCard.of(
                file,
                average.adapter(),
                Optional.of(new AdapterCard.Training(
                        plan.hash(), plan.parent(), fresh, plan.old().size(), blocks.getMin(), blocks.getMax(), parts)),
                Purpose.NONE);
    }

    /** The claims that later adapters are tested on: those of now, and of the earlier ones some of every age. */
    private static List<Example> tested(List<Example> heldOut, LearningContext.Incumbent incumbent) {
        return Stream.concat(
                        heldOut.stream(),
                        earlier(heldOut, incumbent).stream()
                                .sorted(Comparator.comparing(Example::commitment))
                                .limit(TrainingSet.HELD_OUT))
                .toList();
    }

    private static List<Example> earlier(List<Example> heldOut, LearningContext.Incumbent incumbent) {
        return incumbent.deployed().stream()
                .flatMap(one -> one.heldOut().stream())
                .filter(one -> !heldOut.contains(one))
                .toList();
    }

    private CompletionStage<Losses> judged(LearningMessage.Examine asked, AdapterFile adapter) {
        Motion motion = asked.motion();
        AdapterCard card = motion.adapter().orElseThrow();
        Declined.unless(
                adapter.base().equals(motion.base())
                        && card.equals(AdapterCard.of(card.file(), adapter.lora(), card.training(), card.purpose())),
                "the adapter has another base, rank or size than is said of it");
        return room.trainingSet().requireUnforgotten(adapter.examples()).thenCompose(_ -> {
            if (!motion.runnable() || motion.action() == Motion.Action.ROLL_BACK)
                return CompletableFuture.completedStage(Losses.NONE);
            return losses(asked, adapter)
                    .thenApply(losses -> motion.action() == Motion.Action.DEPLOY ? passed(asked, losses) : losses);
        });
    }

    CompletionStage<Losses> losses(LearningMessage.Examine asked, AdapterFile adapter) {
        Motion motion = asked.motion();
        TrainingSet trainingSet = room.trainingSet();
        Declined.unless(
                asked.heldOut().size() <= TrainingSet.HELD_OUT
                        && Set.copyOf(asked.heldOut()).size() == asked.heldOut().size(),
                "too many held-out claims, or one twice");
        return room.incumbent(motion.base(), motion.proposer())
                .thenCompose(incumbent -> trainingSet
                        .texts(asked.heldOut(), true)
                        .thenCompose(fresh -> trainingSet
                                .holding(earlier(asked.heldOut(), incumbent), true)
                                .thenCompose(earlier -> trainingSet.texts(earlier, true))
                                .thenCompose(old -> room.files()
                                        .model(motion.base(), motion.proposer())
                                        .thenCompose(model -> room.hands()
                                                .compute(() -> losses(model, incumbent, adapter, fresh, old))))));
    }

    private static Losses losses(
            Llama model,
            LearningContext.Incumbent incumbent,
            AdapterFile adapter,
            List<String> fresh,
            List<String> old) {
        Llama before = incumbent.adapter().map(one -> model.with(one.lora())).orElse(model);
        Llama after = model.with(adapter.lora());
        for (List<String> texts : List.of(fresh, fresh, old, old)) LearningContext.spend(texts, false);
        return new Losses(before.loss(fresh), after.loss(fresh), before.loss(old), after.loss(old));
    }

    /** The gate. */
    private Losses passed(LearningMessage.Examine asked, Losses losses) {
        Declined.unless(
                asked.heldOut().size() >= TrainingSet.LEAST_HELD_OUT,
                "memory has too few claims to test an adapter on; feed more");
        Declined.unless(
                losses.gained() > 0,
                String.format(
                        Locale.ROOT,
                        "it gains nothing on held-out claims: %.3f nats a byte, and %.3f without it",
                        losses.freshAfter(),
                        losses.freshBefore()));
        Declined.unless(
                losses.forgotten() <= room.settings().mostForgotten(),
                String.format(
                        Locale.ROOT,
                        "it forgets too much of what was learned before: %.3f nats a byte, and %.3f without it (darm.learning.most-forgotten)",
                        losses.oldAfter(),
                        losses.oldBefore()));
        return losses;
    }
}
