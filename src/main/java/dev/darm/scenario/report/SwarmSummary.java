package dev.darm.scenario.report;

import dev.darm.swarm.census.MullerPlot;
import dev.darm.swarm.census.Niche;
import dev.darm.swarm.census.Population;
import dev.darm.swarm.census.Specialisation;
import java.util.List;

/**
 * The swarm of a run.
 *
 * @param end its agents at the last look
 * @param asked questions, of which {@code answered} got a text and {@code right} the right one
 * @param atFirst the share of right answers to the first twentieth of the questions, 0 to 1
 * @param atLast the same for the last fifth of those that were asked, also where the run was stopped
 * @param satisfaction that share over time, in percent: of all questions, and by topic
 * @param numbers of agents, births and deaths over time
 * @param generation the mean over time
 * @param madeUp the percentage of agents that descend from made-up children, over time
 */
public record SwarmSummary(
        Population end,
        long asked,
        long answered,
        long right,
        double meanLatencyMs,
        double atFirst,
        double atLast,
        List<RunSummary.Series> satisfaction,
        List<RunSummary.Series> numbers,
        RunSummary.Series generation,
        RunSummary.Series madeUp,
        List<Niche> niches,
        Specialisation specialisation,
        MullerPlot lineages) {

    /** The share of the agents at the end that descend from made-up children, 0 to 1. */
    public double madeUpAtLast() {
        return madeUp.points().isEmpty() ? 0 : madeUp.points().getLast().value() / 100;
    }

    /** The highest such share. */
    public double madeUpAtMost() {
        return madeUp.points().stream()
                        .mapToDouble(RunSummary.Point::value)
                        .max()
                        .orElse(0)
                / 100;
    }

    List<Table> tables() {
        Table figures = new Table("Swarm")
                .columns("what", "figure")
                .row("agents", Figures.count(end.agents()))
                .row("births", Figures.count(end.births()))
                .row("deaths", Figures.count(end.deaths()))
                .row("mean generation", Figures.value(end.generation()))
                .row("mean fitness", Figures.percent(end.fitness()))
                .row("devices", Figures.count(end.devices()))
                .row("… on at the end", Figures.count(end.online()))
                .row("questions", Figures.count(asked))
                .row("… answered", Figures.count(answered))
                .row("… right", Figures.count(right))
                .row("right of the first twentieth", Figures.percent(atFirst))
                .row("right of the last fifth", Figures.percent(atLast))
                .row("mean time of an answer", Figures.span(Math.round(meanLatencyMs * 1e6)));
        if (madeUpAtMost() > 0)
            figures.row("made-up agents at most", Figures.percent(madeUpAtMost()))
                    .row("… at the end", Figures.percent(madeUpAtLast()));
        end.refused().forEach((kind, times) -> figures.row("refused: " + kind, Figures.count(times)));
        Table topics = new Table("Niches")
                .columns("topic", "agents", "fitness", "leading lineage", "its share here", "elsewhere");
        for (Niche niche : niches)
            topics.row(
                    niche.topic(),
                    Figures.count(niche.agents()),
                    Figures.percent(niche.fitness()),
                    niche.lineage(),
                    Figures.percent(niche.here()),
                    Figures.percent(niche.elsewhere()));
        return List.of(
                figures,
                topics.note(
                        "An agent's niche is the topic of most of its good answers; of a large swarm this is a sample. Near relatives share one in %s of the cases, any two agents in %s."
                                .formatted(
                                        Figures.percent(specialisation.kin()),
                                        Figures.percent(specialisation.chance()))));
    }
}
