package dev.darm.scenario.report;

import dev.darm.metrics.Meter;
import dev.darm.scenario.report.RunSummary.Ask;
import dev.darm.scenario.report.RunSummary.Commit;
import dev.darm.scenario.report.RunSummary.Fault;
import dev.darm.scenario.report.RunSummary.Point;
import dev.darm.scenario.report.RunSummary.Series;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;

/** The arithmetic behind the figures of {@link Measure} that have to do with blocks and answers. */
final class Measured {

    private static final double SECOND = 1e9;
    private static final long MINUTE = 60_000_000_000L;

    /** Faults that part machines from each other. */
    private static final Set<String> PARTING = Set.of("cut", "split", "isolate");

    /** The tier that answers without a search. */
    private static final String CACHE = "RRC";

    /** With fewer answers a third of them says nothing. */
    private static final int FEWEST_THIRDS = 9;

    private Measured() {}

    static OptionalDouble commitLatency(RunSummary run, double share) {
        return quantile(run.commits().stream().mapToDouble(Commit::latencyNanos), share);
    }

    static OptionalDouble answerLatency(RunSummary run, double share) {
        return quantile(run.asks().stream().mapToDouble(Ask::latencyNanos), share);
    }

    private static OptionalDouble quantile(DoubleStream nanos, double share) {
        double[] sorted = nanos.sorted().toArray();
        return sorted.length == 0
                ? OptionalDouble.empty()
                : OptionalDouble.of(Percentiles.quantile(sorted, share) / SECOND);
    }

    static OptionalDouble blocksPerMinute(RunSummary run) {
        return share(run.commits().size(), run.cost().virtualNanos() / (double) MINUTE);
    }

    /** Over the busiest minute. */
    static OptionalDouble payloadsPerSecond(RunSummary run) {
        List<Commit> commits = run.commits();
        long most = 0;
        long within = 0;
        int first = 0;
        for (Commit commit : commits) {
            within += commit.payloads();
            while (commits.get(first).atNanos() <= commit.atNanos() - MINUTE)
                within -= commits.get(first++).payloads();
            most = Math.max(most, within);
        }
        return commits.isEmpty() ? OptionalDouble.empty() : OptionalDouble.of(most * SECOND / MINUTE);
    }

    static OptionalDouble answered(RunSummary run) {
        return share(run.recall().hits(), run.recall().asked());
    }

    static OptionalDouble right(RunSummary run) {
        return judged(run, Ask::judgedRight);
    }

    static OptionalDouble wrong(RunSummary run) {
        return judged(run, ask -> !ask.judgedRight() && !ask.tier().isEmpty());
    }

    private static OptionalDouble judged(RunSummary run, Predicate<Ask> counts) {
        List<Ask> known = run.asks().stream().filter(ask -> ask.right() != null).toList();
        return share(known.stream().filter(counts).count(), known.size());
    }

    /** The median time of questions that no cache answered: of their last third, as a multiple of the first third's. */
    static OptionalDouble searchGrowth(RunSummary run) {
        List<Ask> searched = run.asks().stream()
                .filter(ask -> !ask.tier().equals(CACHE))
                .sorted(Comparator.comparingLong(Ask::atNanos))
                .toList();
        int third = searched.size() / 3;
        if (searched.size() < FEWEST_THIRDS) return OptionalDouble.empty();
        double before = median(searched.subList(0, third));
        return share(median(searched.subList(searched.size() - third, searched.size())), before);
    }

    private static double median(List<Ask> asks) {
        return Percentiles.quantile(
                asks.stream().mapToDouble(Ask::latencyNanos).sorted().toArray(), 0.5);
    }

    /** In long-term memory at the end, on the node that knows the fewest. */
    static OptionalDouble claims(RunSummary run) {
        return run.meters().stream()
                .map(node -> node.values().get(Meter.LTM_CLAIMS.toString()))
                .filter(Objects::nonNull)
                .mapToDouble(Long::doubleValue)
                .min();
    }

    /** From the end of a cut until every machine had a block that was committed after it: the longest of all cuts. */
    static OptionalDouble recovery(RunSummary run) {
        double longest = -1;
        for (Fault fault : run.faults()) {
            Long until = fault.untilNanos();
            if (until == null || !PARTING.contains(fault.kind())) continue;
            OptionalLong back = run.commits().stream()
                    .filter(commit -> commit.atNanos() > until)
                    .map(Commit::everywhereNanos)
                    .filter(Objects::nonNull)
                    .mapToLong(Long::longValue)
                    .min();
            if (back.isEmpty()) return OptionalDouble.empty();
            longest = Math.max(longest, (back.getAsLong() - until) / SECOND);
        }
        return longest < 0 ? OptionalDouble.empty() : OptionalDouble.of(longest);
    }

    /**
     * From the end of the cut before or around it, or else from the moment at which the most roots waited, until a hundredth of them
     * did: the longest of all nodes that a stream writes to.
     */
    static OptionalDouble backlog(RunSummary run) {
        double longest = -1;
        for (Series series : run.roots()) {
            Optional<Long> after = drained(series);
            if (after.isEmpty()) return OptionalDouble.empty();
            long most = highest(series).atNanos();
            long healed = run.faults().stream()
                    .filter(fault -> PARTING.contains(fault.kind()) && fault.atNanos() <= most)
                    .map(Fault::untilNanos)
                    .filter(until -> until != null && until <= most + after.get())
                    .mapToLong(Long::longValue)
                    .max()
                    .orElse(most);
            longest = Math.max(longest, (most + after.get() - healed) / SECOND);
        }
        return longest < 0 ? OptionalDouble.empty() : OptionalDouble.of(longest);
    }

    /** How long after the highest point of a series no more than a hundredth of it was left, in nanoseconds. */
    static Optional<Long> drained(Series series) {
        Point highest = highest(series);
        return series.points().stream()
                .filter(point -> point.atNanos() > highest.atNanos() && point.value() <= highest.value() / 100)
                .findFirst()
                .map(point -> point.atNanos() - highest.atNanos());
    }

    private static Point highest(Series series) {
        return series.points().stream()
                .max(Comparator.comparingDouble(Point::value))
                .orElseThrow();
    }

    /** A part of something, or so much a unit of it; absent where there is nothing to share. */
    static OptionalDouble share(double part, double of) {
        return of > 0 ? OptionalDouble.of(part / of) : OptionalDouble.empty();
    }
}
