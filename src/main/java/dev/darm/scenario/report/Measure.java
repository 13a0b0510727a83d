package dev.darm.scenario.report;

import dev.darm.scenario.report.RunSummary.SiteEnergy;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** A figure of a run for which a scenario can set a bar; {@code docs/scenarios.md} explains each. */
public enum Measure {
    COMMIT_LATENCY_MEDIAN(Unit.SECONDS, run -> Measured.commitLatency(run, 0.5)),
    COMMIT_LATENCY_P95(Unit.SECONDS, run -> Measured.commitLatency(run, 0.95)),
    BLOCKS_PER_MINUTE(Unit.NUMBER, Measured::blocksPerMinute),
    PAYLOADS_PER_SECOND(Unit.NUMBER, Measured::payloadsPerSecond),
    ANSWERED(Unit.SHARE, Measured::answered),
    RIGHT(Unit.SHARE, Measured::right),
    WRONG(Unit.SHARE, Measured::wrong),
    ANSWER_LATENCY_MEDIAN(Unit.SECONDS, run -> Measured.answerLatency(run, 0.5)),
    ANSWER_LATENCY_P95(Unit.SECONDS, run -> Measured.answerLatency(run, 0.95)),
    SEARCH_GROWTH(Unit.NUMBER, Measured::searchGrowth),
    CLAIMS(Unit.NUMBER, Measured::claims),
    RECOVERY_AFTER_CUT(Unit.SECONDS, Measured::recovery),
    BACKLOG_DRAINED(Unit.SECONDS, Measured::backlog),
    SWARM_AGENTS(Unit.NUMBER, ofSwarm(swarm -> swarm.end().agents())),
    SWARM_ANSWERED(Unit.SHARE, ofSwarm(swarm -> (double) swarm.answered() / Math.max(1, swarm.asked()))),
    SWARM_RIGHT(Unit.SHARE, ofSwarm(SwarmSummary::atLast)),
    SWARM_MADE_UP(Unit.SHARE, ofSwarm(SwarmSummary::madeUpAtLast)),
    ADAPTERS_DEPLOYED(
            Unit.NUMBER, run -> run.adapters().stream().mapToDouble(_ -> 1).reduce(Double::sum)),
    ADAPTER_GAIN(
            Unit.NUMBER,
            run -> run.adapters().stream()
                    .mapToDouble(RunSummary.AdapterRound::gained)
                    .reduce(Double::sum)),
    ADAPTER_FORGOTTEN(
            Unit.NUMBER,
            run -> run.adapters().stream()
                    .mapToDouble(RunSummary.AdapterRound::forgotten)
                    .max()),
    ADAPTER_SPREAD(
            Unit.SECONDS,
            run -> run.adapters().stream()
                    .flatMap(round -> Stream.ofNullable(round.spread()))
                    .mapToDouble(nanos -> nanos / 1e9)
                    .max()),
    MEAN_WATTS(Unit.NUMBER, MeasuredEnergy::meanWatts),
    JOULES_PER_ANSWER(Unit.NUMBER, MeasuredEnergy::perAnswer),
    COMPUTING_JOULES_PER_ANSWER(Unit.NUMBER, MeasuredEnergy::computingPerAnswer),
    LOWEST_CHARGE(Unit.SHARE, (run, sites) -> MeasuredEnergy.lowestCharge(sites)),
    DARK_HOURS(Unit.NUMBER, (run, sites) -> MeasuredEnergy.darkHours(sites)),
    HOURS_UNTIL_DARK(Unit.NUMBER, MeasuredEnergy::hoursUntilDark);

    /** The unit of a figure: seconds of virtual time, a part of 1, or a plain number. */
    public enum Unit {
        SECONDS,
        SHARE,
        NUMBER
    }

    /** Takes a figure from the summary of a run and the sites that count; absent when there was nothing to measure. */
    private interface AtSites {
        OptionalDouble of(RunSummary run, List<SiteEnergy> sites);
    }

    private final Unit unit;
    private final boolean electric;
    private final AtSites figure;

    Measure(Unit unit, Function<RunSummary, OptionalDouble> figure) {
        this.unit = unit;
        this.electric = false;
        this.figure = (run, sites) -> figure.apply(run);
    }

    Measure(Unit unit, AtSites figure) {
        this.unit = unit;
        this.electric = true;
        this.figure = figure;
    }

    private static Function<RunSummary, OptionalDouble> ofSwarm(ToDoubleFunction<SwarmSummary> figure) {
        return run ->
                run.swarm() == null ? OptionalDouble.empty() : OptionalDouble.of(figure.applyAsDouble(run.swarm()));
    }

    public Unit unit() {
        return unit;
    }

    /** Whether it is of sites, and so can be asked of one alone. */
    public boolean electric() {
        return electric;
    }

    /** As files write it: {@code commit-latency-p95}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * The figure of a run, in its {@link #unit}; absent when there was nothing to measure.
     *
     * @param sites those that count, where it is {@link #electric}
     */
    public OptionalDouble of(RunSummary run, List<SiteEnergy> sites) {
        return figure.of(run, sites);
    }
}
