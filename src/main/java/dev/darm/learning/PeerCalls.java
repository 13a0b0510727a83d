package dev.darm.learning;

import dev.darm.world.Deadline;
import dev.darm.world.World;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/** The requests that wait for the replies of other nodes. Each is sent again now and then, for it may be lost, or the other node may have started anew. */
final class PeerCalls {

    private static final Duration AGAIN = Duration.ofSeconds(10);
    /** So many requests in a row without a sign of life, and the node is given up. */
    private static final int SILENT = 4;

    private static final class Call {
        final String node;
        final LearningMessage.Request request;
        final Deadline deadline;
        final CompletableFuture<LearningMessage.Reply> reply = new CompletableFuture<>();
        int unanswered;

        Call(String node, LearningMessage.Request request, Deadline deadline) {
            this.node = node;
            this.request = request;
            this.deadline = deadline;
        }
    }

    private final LearnerHands hands;
    private final World world;
    private final Duration patience;
    private final Map<Long, Call> open = new HashMap<>();
    private long tickets;

    PeerCalls(LearnerHands hands, World world, Duration patience) {
        this.hands = hands;
        this.world = world;
        this.patience = patience;
        // a late reply to an earlier start of this node must fit no request of this one
        tickets = world.random("learning.tickets").nextLong();
    }

    /** Fails with {@link Declined}, which names the node, when that says no or nothing. */
    <R extends LearningMessage.Reply> CompletionStage<R> call(
            String node, LearningMessage.Request request, Class<R> expected) {
        return call(node, request, expected, () -> false);
    }

    /** @param over whether nobody waits for the reply any more; the node then hears no more of it, and stops its work */
    <R extends LearningMessage.Reply> CompletionStage<R> call(
            String node, LearningMessage.Request request, Class<R> expected, BooleanSupplier over) {
        Call call = new Call(node, request, Deadline.after(world.elapsed(), patience));
        open.put(++tickets, call);
        send(tickets, over);
        return call.reply.thenApply(reply -> {
            if (expected.isInstance(reply)) return expected.cast(reply);
            // another node's words go to a terminal
            String why = reply instanceof LearningMessage.No(String words)
                    ? words.replaceAll("\\p{C}", " ")
                    : "it answered something else";
            throw new Declined(node + ": " + why.substring(0, Math.min(400, why.length())));
        });
    }

    private void send(long ticket, BooleanSupplier over) {
        Call call = open.get(ticket);
        if (call == null) return;
        if (call.unanswered++ == SILENT || !hands.inReach().contains(call.node))
            hear(call.node, ticket, new LearningMessage.No("it does not answer"));
        else if (over.getAsBoolean() || call.deadline.isOver(world.elapsed()))
            hear(call.node, ticket, new LearningMessage.No("it was not done in time"));
        else {
            hands.send(call.node, ticket, call.request);
            hands.after(AGAIN).thenRun(() -> send(ticket, over));
        }
    }

    void hear(String from, long ticket, LearningMessage.Reply reply) {
        Call call = open.get(ticket);
        if (call == null || !call.node.equals(from)) return;
        if (reply instanceof LearningMessage.AtWork) {
            // all else is answered at once
            if (call.request instanceof LearningMessage.Train || call.request instanceof LearningMessage.Examine)
                call.unanswered = 0;
            return;
        }
        open.remove(ticket);
        call.reply.complete(reply);
    }
}
