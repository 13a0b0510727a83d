package dev.darm.scenario.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.darm.scenario.report.RunSummary.Ask;
import dev.darm.scenario.report.RunSummary.Bar;
import dev.darm.scenario.report.RunSummary.Commit;
import dev.darm.scenario.report.RunSummary.Cost;
import dev.darm.scenario.report.RunSummary.Fault;
import dev.darm.scenario.report.RunSummary.Outcome;
import dev.darm.scenario.report.RunSummary.Point;
import dev.darm.scenario.report.RunSummary.Recall;
import dev.darm.scenario.report.RunSummary.Series;
import dev.darm.scenario.report.RunSummary.SiteEnergy;
import dev.darm.scenario.report.RunSummary.Tier;
import dev.darm.scenario.report.RunSummary.Verdict;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MeasureTest {

    private static final long SECOND = Summaries.SECOND;
    private static final long HOUR = 3_600 * SECOND;

    /** Two hours with a cut of an hour, three blocks, four questions, and a hut that is dark for the last half an hour. */
    private static RunSummary run() {
        return run(HOUR + SECOND);
    }

    /** @param peak the moment at which the most roots wait */
    private static RunSummary run(long peak) {
        RunSummary empty = Summaries.empty();
        Series charge = new Series("charge", List.of(new Point(0, 40), new Point(HOUR, 2)));
        return new RunSummary(
                empty.run(),
                new Cost(1, 1, 2 * HOUR, 1, 1, null),
                List.of(),
                List.of(
                        new Fault(0, HOUR, "split", "n1"),
                        new Fault(HOUR * 3 / 2, null, "blackout", "hut"),
                        new Fault(0, null, "recover", "n1")),
                List.of(
                        new Commit(10 * SECOND, 1, SECOND, 100, HOUR + SECOND),
                        new Commit(50 * SECOND, 2, 2 * SECOND, 200, HOUR + SECOND),
                        new Commit(HOUR + 20 * SECOND, 3, 3 * SECOND, 240, HOUR + 25 * SECOND)),
                new Recall(4, List.of(new Tier("LTM", 2))),
                List.of(),
                List.of(),
                List.of(),
                List.of(
                        new Ask(1, SECOND, "LTM", true),
                        new Ask(2, 2 * SECOND, "LTM", false),
                        new Ask(3, 3 * SECOND, "", true),
                        new Ask(4, 4 * SECOND, "", null)),
                List.of(),
                List.of(new Series(
                        "hut-1", List.of(new Point(0, 5), new Point(peak, 3_600), new Point(HOUR + 9 * SECOND, 36)))),
                List.of(),
                List.of(
                        new SiteEnergy("grid", 0, 20, 20, 1, 0, 0, 0, 0, null, List.of()),
                        new SiteEnergy("hut", 0, 0, 10, 2, -11, 1, 0, HOUR / 2, charge, List.of())),
                null,
                List.of(),
                List.of());
    }

    private static double of(Measure measure) {
        return measure.of(run(), run().sites()).orElseThrow();
    }

    @Test
    void blocksAreMeasuredFromTheirProposalAndPayloadsOverTheBusiestMinute() {
        assertThat(of(Measure.COMMIT_LATENCY_MEDIAN)).isEqualTo(2);
        assertThat(of(Measure.BLOCKS_PER_MINUTE)).isEqualTo(3 / 120.0);
        assertThat(of(Measure.PAYLOADS_PER_SECOND)).isEqualTo(5);
    }

    @Test
    void anAnswerWithOtherWordsIsWrongAndSilenceWhereNothingIsKnownIsRight() {
        assertThat(of(Measure.ANSWERED)).isEqualTo(0.5);
        assertThat(of(Measure.RIGHT)).isEqualTo(2 / 3.0);
        assertThat(of(Measure.WRONG)).isEqualTo(1 / 3.0);
        assertThat(of(Measure.ANSWER_LATENCY_MEDIAN)).isEqualTo(2.5);
    }

    @Test
    void aCutIsOverOnceEveryMachineHasALaterBlockAndItsBacklogOnceAHundredthWaits() {
        assertThat(of(Measure.RECOVERY_AFTER_CUT)).isEqualTo(25);
        assertThat(of(Measure.BACKLOG_DRAINED)).isEqualTo(9);
        assertThat(Measure.BACKLOG_DRAINED.of(run(HOUR - 30 * SECOND), List.of()))
                .as("where the node was last looked at during the cut")
                .hasValue(9);
    }

    @Test
    void electricityIsThatOfAllSitesOrOfOne() {
        assertThat(of(Measure.MEAN_WATTS)).isEqualTo(15);
        assertThat(of(Measure.JOULES_PER_ANSWER)).isEqualTo(30 * 3_600 / 2.0);
        assertThat(of(Measure.COMPUTING_JOULES_PER_ANSWER)).isEqualTo(3 * 3_600 / 2.0);
        assertThat(of(Measure.LOWEST_CHARGE)).isEqualTo(0.02);
        assertThat(of(Measure.DARK_HOURS)).isEqualTo(0.5);
        assertThat(of(Measure.HOURS_UNTIL_DARK)).isEqualTo(1.5);
        List<SiteEnergy> home = run().sites().subList(0, 1);
        assertThat(Measure.MEAN_WATTS.of(run(), home)).hasValue(10);
        assertThat(Measure.HOURS_UNTIL_DARK.of(run(), home)).hasValue(2);
    }

    @Test
    void searchesAreComparedWithoutWhatTheCacheAnswered() {
        List<Ask> asks = new ArrayList<>();
        for (int i = 1; i <= 9; i++) {
            asks.add(new Ask(i, i * SECOND, "LTM"));
            asks.add(new Ask(i, 1, "RRC"));
        }
        RunSummary run = run();
        RunSummary asked = new RunSummary(
                run.run(),
                run.cost(),
                run.invariants(),
                run.faults(),
                run.commits(),
                run.recall(),
                run.links(),
                run.members(),
                run.queues(),
                asks,
                run.chaos(),
                run.roots(),
                run.meters());

        assertThat(Measure.SEARCH_GROWTH.of(asked, List.of())).hasValue(4);
    }

    @Test
    void ofARunInWhichNothingHappenedNothingIsMeasured() {
        for (Measure measure : Measure.values())
            assertThat(measure.of(Summaries.empty(), List.of()))
                    .as(measure.word())
                    .isEmpty();
    }

    @Test
    void aMissedBarFailsTheRunAndStandsInTheFirstTable() throws IOException {
        Bar missed = new Bar(
                "commit-latency-p95", Measure.Unit.SECONDS, false, 0.5, 0.612, Verdict.MISSED, "chosen", "2 ms");
        Bar reached = new Bar("answered", Measure.Unit.SHARE, true, 0.5, 0.5, Verdict.REACHED, "chosen", "");

        RunSummary run = run().judged(List.of(missed, reached));

        assertThat(run.run().outcome()).isEqualTo(Outcome.FAILED);
        assertThat(run.run().reason()).isEqualTo("missed commit-latency-p95: 612 ms, asked for at most 500 ms");
        assertThat(run().judged(List.of(reached)).run().outcome()).isEqualTo(Outcome.PASSED);
        assertThat(TerminalReport.text(run))
                .containsSubsequence("Bars", "extrapolation", "Invariants checked")
                .containsPattern("commit-latency-p95 +at most 500 ms +612 ms +missed +chosen +2 ms");
        assertThat(HtmlReport.html(run)).contains("<td class=\"broken\">missed</td>");
        assertThat(new ObjectMapper().readValue(TerminalReport.json(run), RunSummary.class))
                .isEqualTo(run);
    }
}
