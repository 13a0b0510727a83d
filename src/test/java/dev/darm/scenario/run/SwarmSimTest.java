package dev.darm.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.darm.scenario.Scenario;
import dev.darm.scenario.report.HtmlReport;
import dev.darm.scenario.report.RunSummary;
import dev.darm.scenario.report.SwarmSummary;
import dev.darm.swarm.census.Niche;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Swarms on whole nodes in virtual time. {@link ShippedRuns} has the one of ten thousand agents, twice. */
@Tag("simulated")
class SwarmSimTest {

    private static SwarmSummary run(String name, long seed) {
        RunResult result =
                Simulation.run(Scenario.read(Path.of("sim", name)).shortened().orElseThrow(), seed, RunOptions.quiet());
        assertThat(result.violation()).isEmpty();
        return Objects.requireNonNull(result.summary().swarm());
    }

    /** Single runs scatter widely; to tell selection from its controls takes the twenty seeds of {@code bench/evolution.sh}. */
    @Test
    void aSwarmThatRemembersNoAnswerLearnsWhatItsUsersMean() {
        double gain = LongStream.rangeClosed(1, 3)
                        .mapToObj(seed -> run("swarm-evolution.conf", seed))
                        .mapToDouble(swarm -> swarm.atLast() - swarm.atFirst())
                        .sum()
                / 3;

        assertThat(gain).isGreaterThan(0.08);
    }

    @Test
    void liarsAreOutvotedAndTheirChildrenStarve() {
        SwarmSummary swarm = run("swarm-liars.conf", 1);

        assertThat(swarm.madeUpAtMost()).isGreaterThan(0.1);
        assertThat(swarm.madeUpAtLast()).isLessThan(0.03);
        assertThat((double) swarm.right() / swarm.asked()).isGreaterThan(0.95);
        assertThat(swarm.end().refused()).containsKey("forged-fitness");
    }

    @Test
    void lineagesKeepToTopicsOfTheirOwnAndTogetherAnswerWhatNoneCouldGuess() {
        SwarmSummary swarm = run("swarm-niches.conf", 1);

        assertThat(swarm.specialisation().kin() - swarm.specialisation().chance())
                .isGreaterThan(0.3);
        assertThat(swarm.niches()).map(Niche::lineage).doesNotHaveDuplicates().hasSize(4);
        assertThat(swarm.atLast()).as("where guessing gets 0.25").isGreaterThan(0.55);
    }

    @Test
    void questionsThatLingerShareMessagesAndAreAnsweredBesideALiarAndThroughACrash(@TempDir Path folder)
            throws IOException {
        String swarm = """
                places = 80, other-words = 0, questions = 2000, from = 30 s, feedback = 0.05
                settings { devices = 5, start { agents = 400, steps = 20 } }
                liars { answers = [n4], children = [], until = 1 m }
                """;
        String more = "duration = 70 s\ntimeline = [{ at = 58 s, fault = crash, nodes = n2, for = 5 s }]";

        RunResult atOnce = Simulation.run(scenario(folder, "4", swarm, more), 1, RunOptions.quiet());
        Scenario lingering = scenario(folder, "4", swarm + "settings.poll.linger = 500 ms", more);
        RunResult result = Simulation.run(lingering, 1, RunOptions.quiet());

        assertThat(result.violation()).isEmpty();
        SwarmSummary seen = Objects.requireNonNull(result.summary().swarm());
        assertThat(seen.answered()).isGreaterThan(1950);
        assertThat((double) seen.right() / seen.answered()).isGreaterThan(0.9);
        assertThat(seen.meanLatencyMs()).isBetween(200.0, 600.0);
        assertThat(messages(atOnce) - messages(result))
                .as("of some eight a question")
                .isGreaterThan(6 * 2000);
        assertThat(Simulation.run(lingering, 1, RunOptions.quiet()).trace().hash())
                .isEqualTo(result.trace().hash());
        assertThat(HtmlReport.html(result.summary())).contains("Niches", "<svg");
        assertThatThrownBy(() -> scenario(folder, "1", "questions = 1, settings.poll.linger = 2 s", ""))
                .hasMessageContaining("linger");
    }

    private static long messages(RunResult run) {
        return run.summary().links().stream()
                .mapToLong(RunSummary.Link::messages)
                .sum();
    }

    private static Scenario scenario(Path folder, String nodes, String swarm, String more) throws IOException {
        Path file = Files.writeString(
                folder.resolve("swarm.conf"),
                "duration = 2 m\nnodes = [{ count = %s, prefix = n, roles = [head, edge], device = pi-5 }]\nswarm { %s }\n%s"
                        .formatted(nodes, swarm, more));
        return Scenario.read(file, Path.of(""), Set.of());
    }

    @Test
    void aRunThatEndsEarlyTellsOfTheLastFifthOfWhatWasAsked(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("club.md"), "The boathouse door is green. The rent is 90 euros.\n");
        Files.writeString(
                folder.resolve("quiz.jsonl"), "{\"question\": \"What is the rent?\", \"answer\": \"90 euros\"}\n");
        String swarm =
                "quiz = quiz.jsonl, questions = 200, from = 20 s, text = club.md, settings.start { agents = 20, steps = 5 }";

        RunResult cut = Simulation.run(
                scenario(folder, "1", swarm, ""), 1, RunOptions.quiet().until(Duration.ofSeconds(50)));

        SwarmSummary half = Objects.requireNonNull(cut.summary().swarm());
        assertThat(half.asked()).isBetween(20L, 150L);
        assertThat(half.atLast()).isGreaterThan(0.9);
    }

    @Test
    void aSavedSwarmGoesOnWithWhatItHasLearnedOnOtherNodesAndThroughACrash(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("club.md"), """
                The boathouse key hangs behind the bar. The boathouse roof was mended in May.
                The boathouse rent is 90 euros. The boathouse door is green.
                """);
        Files.writeString(folder.resolve("quiz.jsonl"), """
                {"question": "How dear is the boathouse?", "answer": "90 Euros"}
                {"question": "What colour has the boathouse?", "answer": "green", "topic": "paint"}
                """);
        String asked = "quiz = quiz.jsonl, questions = 200, ";
        RunResult taught = Simulation.run(
                scenario(
                        folder,
                        "1",
                        asked
                                + "text = club.md, settings { capacity = 400, start { agents = 300, steps = 20, threshold = 4 } }",
                        ""),
                1,
                RunOptions.quiet().savingSwarm(folder.resolve("club.swarm"), Assertions::fail));
        SwarmSummary first = Objects.requireNonNull(taught.summary().swarm());

        RunResult again = Simulation.run(
                scenario(
                        folder,
                        "3",
                        asked + "saved = club.swarm, feedback = 0, from = 80 s, settings.start.threshold = 100000",
                        "timeline = [{ at = 9 s, fault = crash, nodes = n2, for = 5 s }]"),
                2,
                RunOptions.quiet());

        assertThat(again.violation()).isEmpty();
        SwarmSummary second = Objects.requireNonNull(again.summary().swarm());
        assertThat(first.atFirst()).as("before any feedback").isLessThan(1);
        assertThat(second.right()).isEqualTo(200);
        assertThat(second.end().agents()).isEqualTo(first.end().agents()).isGreaterThan(300);
        assertThat(second.end().generation()).isEqualTo(first.end().generation(), within(1e-9));

        // its votes bear dates that lie in the future of the next run
        Files.writeString(folder.resolve("other.jsonl"), """
                {"question": "How dear is the boathouse?", "answer": "behind the bar"}
                """);
        RunResult retaught = Simulation.run(
                scenario(
                        folder,
                        "3",
                        "quiz = other.jsonl, questions = 60, saved = club.swarm, from = 20 s",
                        "duration = 55 s"),
                3,
                RunOptions.quiet());
        SwarmSummary third = Objects.requireNonNull(retaught.summary().swarm());
        assertThat(third.answered() - third.right()).as("wrong answers").isBetween(2L, 10L);

        assertThatThrownBy(() -> scenario(folder, "3", "saved = club.swarm, questions = 1", ""))
                .hasMessageContaining("missing key 'quiz'");
        assertThatThrownBy(() -> scenario(folder, "1", asked + "saved = club.swarm", ""))
                .hasMessageContaining("allow 256");
        assertThatThrownBy(() -> scenario(folder, "1", asked + "saved = club.swarm, ancestor = \"999\"", ""))
                .hasMessageContaining("of which an agent was saved");
        assertThatThrownBy(() -> scenario(folder, "1", asked + "saved = club.md", ""))
                .hasMessageContaining("is no saved swarm");
        assertThatThrownBy(() -> scenario(folder, "3", asked + "saved = club.swarm, settings.start.sigma = 1", ""))
                .hasMessageContaining("that of the saved founder");
        Files.writeString(folder.resolve("odd.jsonl"), "{\"question\": \"How dear?\", \"answer\": \"9 euros\"}");
        assertThatThrownBy(() -> scenario(folder, "3", "quiz = odd.jsonl, questions = 1, saved = club.swarm", ""))
                .hasMessageContaining("line 1: no sentence of the swarm has all words");
    }
}
