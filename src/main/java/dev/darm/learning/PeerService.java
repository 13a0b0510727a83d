package dev.darm.learning;

import dev.darm.codec.Hash;
import dev.darm.world.Deadline;
import dev.darm.world.Stages;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The answers of a node to other nodes' requests. It works for each head on one thing at a time, and stops when that head has not asked for a while. */
final class PeerService {

    private static final Logger LOG = LoggerFactory.getLogger(PeerService.class);
    private static final Duration ABANDONED = Duration.ofSeconds(35);

    private static final class Task {
        final long ticket;
        Runnable begin = () -> {};
        Deadline wanted = Deadline.NEVER;
        LearningMessage.Reply reply = new LearningMessage.AtWork();

        Task(long ticket) {
            this.ticket = ticket;
        }
    }

    private final LearningContext room;
    private final RoundTrainer trainer;
    private final Examiner examiner;
    private final ApprovedClaims approved;
    /** The latest of each head. It waits while the one before it is still at work. */
    private final Map<String, Task> tasks = new HashMap<>();

    private final Set<String> busy = new HashSet<>();

    PeerService(LearningContext room, RoundTrainer trainer, Examiner examiner, ApprovedClaims approved) {
        this.room = room;
        this.trainer = trainer;
        this.examiner = examiner;
        this.approved = approved;
    }

    void serve(String from, long ticket, LearningMessage.Request request) {
        Consumer<LearningMessage.Reply> answer = reply -> room.hands().send(from, ticket, reply);
        switch (request) {
            case LearningMessage.Fetch(Hash file, int offset) ->
                reply(() -> CompletableFuture.completedStage(room.shelf().piece(file, offset)))
                        .thenAccept(answer);
            case LearningMessage.ListApproved() -> answer.accept(new LearningMessage.Approved(approved.all()));
            case LearningMessage.Train(RoundPlan plan) ->
                work(from, ticket, answer, abandoned -> trainer.train(from, plan, abandoned));
            case LearningMessage.Examine asked ->
                work(from, ticket, answer, _ -> {
                    Declined.unless(asked.motion().proposer().equals(from), "the motion is in another head's name");
                    return examiner.examine(asked);
                });
        }
    }

    private void work(
            String from,
            long ticket,
            Consumer<LearningMessage.Reply> answer,
            Function<BooleanSupplier, CompletionStage<LearningMessage.Reply>> work) {
        if (room.hands().heads().find(from).isEmpty()) {
            answer.accept(new LearningMessage.No(from + " is no head"));
            return;
        }
        Task before = tasks.get(from);
        Task task = before != null && before.ticket == ticket ? before : new Task(ticket);
        task.wanted = Deadline.after(room.world().elapsed(), ABANDONED);
        answer.accept(task.reply);
        if (task == before) return;
        tasks.put(from, task);
        task.begin = () -> reply(() -> work.apply(() -> tasks.get(from) != task
                        || task.wanted.isOver(room.world().elapsed())))
                .thenAccept(reply -> {
                    task.reply = reply;
                    answer.accept(reply);
                    Task next = tasks.get(from);
                    if (next == null || next == task) busy.remove(from);
                    else next.begin.run();
                });
        if (busy.add(from)) task.begin.run();
    }

    private static CompletionStage<LearningMessage.Reply> reply(Supplier<CompletionStage<LearningMessage.Reply>> work) {
        return CompletableFuture.completedStage(work).thenCompose(Supplier::get).exceptionally(failure -> {
            Throwable cause = Stages.cause(failure);
            if (!(cause instanceof Declined || cause instanceof IllegalArgumentException))
                LOG.warn("a request on adapters failed", cause);
            return new LearningMessage.No(String.valueOf(cause.getMessage()));
        });
    }

    /** Lets go of replies that nobody asks for any more, and of an idle process. */
    void tidy() {
        trainer.tidy();
        tasks.values().removeIf(task -> task.wanted.isOver(room.world().elapsed()));
    }
}
