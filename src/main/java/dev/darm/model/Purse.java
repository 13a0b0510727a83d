package dev.darm.model;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/**
 * A {@link Budget} that calls draw on, also side by side, and that none of them overdraws: each sets aside the most that it can cost before it begins, and gives
 * back the rest. One that finds too little waits while others may give some back. Safe for threads.
 */
public final class Purse {

    /** An answer needs at least so many. */
    private static final int FEWEST_TOKENS = 16;

    /**
     * The share of one call.
     *
     * @param tokens that it may write
     * @param time that it may take
     * @param most that it can cost then
     * @param hurriedBy the limit for which it has less time than it wished
     */
    record Share(int tokens, Duration time, Cost most, Optional<Budget.Limit> hurriedBy) {}

    /** @param seconds that it is expected to take */
    private record Wish(
            ModelEntry model,
            long promptTokens,
            int tokens,
            double seconds,
            Duration time,
            CompletableFuture<Share> share) {}

    private final Budget budget;
    private final LongSupplier nanoTime;
    private final long begun;
    private final List<Share> underWay = new ArrayList<>();
    private final ArrayDeque<Wish> waiting = new ArrayDeque<>();
    private Cost spent = Cost.NONE;
    private boolean closed;
    private Optional<Budget.Limit> met = Optional.empty();

    /** @param nanoTime a monotonic clock; the time of the budget runs from now */
    public Purse(Budget budget, LongSupplier nanoTime) {
        this.budget = budget;
        this.nanoTime = nanoTime;
        this.begun = nanoTime.getAsLong();
    }

    /** With the most that the calls under way can cost. */
    public synchronized Cost spent() {
        return underWay.stream().map(Share::most).reduce(spent, Cost::plus);
    }

    public Duration passed() {
        return Duration.ofNanos(nanoTime.getAsLong() - begun);
    }

    public Budget left() {
        return budget.less(spent(), passed());
    }

    /** The same if the calls under way cost nothing. */
    synchronized Budget unspent() {
        return budget.less(spent, passed());
    }

    /** The limit for which a call was refused since this was last asked. */
    public synchronized Optional<Budget.Limit> metMeanwhile() {
        Optional<Budget.Limit> last = met;
        met = Optional.empty();
        return last;
    }

    /** The tokens that servers have counted beyond the budget, though they were told how many they may write; 0 as a rule. */
    public synchronized long overdraft() {
        return Math.max(0, spent.tokens() - budget.tokens());
    }

    /** Ends its time: no further call begins. */
    public void close() {
        synchronized (this) {
            closed = true;
        }
        serve();
    }

    /** At most {@code tokens} and {@code time} for a call; fails with {@link ModelFailed.Kind#BUDGET} when there is no room for it. */
    CompletionStage<Share> setAside(ModelEntry model, Prompt prompt, int tokens, double seconds, Duration time) {
        Wish wish = new Wish(model, prompt.mostTokens(), tokens, seconds, time, new CompletableFuture<>());
        synchronized (this) {
            waiting.add(wish);
        }
        serve();
        return wish.share;
    }

    void settle(Share share, Cost cost) {
        synchronized (this) {
            underWay.remove(share);
            spent = spent.plus(cost);
        }
        serve();
    }

    /** Those who wait go on outside the lock. */
    private void serve() {
        for (Optional<Runnable> answer = next(); answer.isPresent(); answer = next())
            answer.get().run();
    }

    private synchronized Optional<Runnable> next() {
        Wish wish = waiting.peek();
        if (wish == null) return Optional.empty();
        Budget left = left();
        double watts = wish.model.watts();
        int tokens = (int) Math.min(wish.tokens, left.tokens() - wish.promptTokens);
        long paidNanos = watts == 0 ? Long.MAX_VALUE : (long) (left.joules() / watts * 1e9);
        long nanos = closed ? 0 : Math.min(wish.time.toNanos(), left.time().toNanos());
        if (!underWay.isEmpty() && left.calls() > 0 && (tokens < wish.tokens || paidNanos < nanos))
            return Optional.empty();
        waiting.remove();
        Budget.Limit lacking = null;
        if (nanos <= 0) lacking = Budget.Limit.TIME;
        else if (left.calls() == 0) lacking = Budget.Limit.CALLS;
        else if (tokens < Math.min(FEWEST_TOKENS, wish.tokens)) lacking = Budget.Limit.TOKENS;
        else if (paidNanos <= wish.seconds * 1e9) lacking = Budget.Limit.JOULES;
        if (lacking != null) {
            met = Optional.of(lacking);
            ModelFailed failed = ModelFailed.budget(lacking, wish.model);
            return Optional.of(() -> wish.share.completeExceptionally(failed));
        }
        Duration time = Duration.ofNanos(Math.min(nanos, paidNanos));
        Share share = new Share(
                tokens,
                time,
                cost(wish.model, wish.promptTokens + tokens, time),
                Optional.of(paidNanos < nanos ? Budget.Limit.JOULES : Budget.Limit.TIME)
                        .filter(any -> time.compareTo(wish.time) < 0));
        underWay.add(share);
        return Optional.of(() -> wish.share.complete(share));
    }

    static Cost cost(ModelEntry model, long tokens, Duration time) {
        return new Cost(tokens, 1, model.watts() * time.toNanos() / 1e9, model.price() * tokens / 1e6);
    }
}
