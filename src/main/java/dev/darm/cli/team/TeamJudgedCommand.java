package dev.darm.cli.team;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.agent.team.TeamControl;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.node.ExitCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Compares a team with one agent by the verdicts of HumanEval's own program, for DARM runs no code that a model wrote. */
@Command(
        name = "judged",
        mixinStandardHelpOptions = true,
        description =
                "Says whether a team or one agent is better, from what HumanEval's own program made of the two files of `team batch --control`. It needs no node, and stores nothing.",
        footerHeading = "%nExamples:%n",
        footer = {"  ./darm team judged team.jsonl_results.jsonl alone.jsonl_results.jsonl"})
final class TeamJudgedCommand implements Callable<Integer> {

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Parameters(
            index = "0",
            paramLabel = "TEAM",
            description = "The results of the team: lines with task_id and passed.")
    Path team = Path.of("");

    @Parameters(index = "1", paramLabel = "ALONE", description = "Those of the one agent.")
    Path alone = Path.of("");

    /** The samples of one task; that program hands on the other fields of a line, and so its tokens. */
    private record Samples(int count, int passed, long tokens) {

        Samples plus(Samples other) {
            return new Samples(count + other.count, passed + other.passed, tokens + other.tokens);
        }

        double quality() {
            return (double) passed / count;
        }
    }

    @Override
    public Integer call() {
        Map<String, Samples> ofTeam = read(team);
        Map<String, Samples> ofOne = read(alone);
        int lines = ofTeam.size() + ofOne.size();
        ofTeam.keySet().retainAll(ofOne.keySet());
        ofOne.keySet().retainAll(ofTeam.keySet());
        if (ofTeam.isEmpty())
            throw new Failure(ExitCode.BAD_INPUT, team + " and " + alone + " have no task that was done in both");
        int single = lines - 2 * ofTeam.size();
        String remarks = (single > 0 ? "; left out, for only one of the two did them: " + single : "")
                + (tokens(ofTeam) == 0 || tokens(ofOne) == 0 ? "; a file does not say its tokens" : "");
        List<TeamControl.Scores> scores = ofTeam.entrySet().stream()
                .map(task -> new TeamControl.Scores(
                        task.getValue().quality(),
                        Objects.requireNonNull(ofOne.get(task.getKey())).quality()))
                .toList();
        TeamControl control = TeamControl.ofScores(scores, tokens(ofTeam), tokens(ofOne), remarks, "");
        spec.commandLine()
                .getOut()
                .printf("Beside one agent, %s.%n", control.words())
                .flush();
        return ExitCode.OK.code();
    }

    private static long tokens(Map<String, Samples> tasks) {
        return tasks.values().stream().mapToLong(Samples::tokens).sum();
    }

    /** By their ids, without those that no node could do: they say nothing of who answers better. */
    private static Map<String, Samples> read(Path file) {
        Map<String, Samples> tasks = new TreeMap<>();
        List<String> lines = TeamFile.text(file).lines().toList();
        for (int at = 0; at < lines.size(); at++) {
            if (lines.get(at).isBlank()) continue;
            JsonNode one = judged(lines.get(at), file + ", line " + (at + 1));
            if (one.has("failure")) continue;
            tasks.merge(
                    one.path("task_id").asText(),
                    new Samples(
                            1,
                            one.path("passed").asBoolean() ? 1 : 0,
                            one.at("/cost/tokens").asLong()),
                    Samples::plus);
        }
        return tasks;
    }

    private static JsonNode judged(String line, String place) {
        String expected = "expected task_id and passed, as HumanEval's evaluate_functional_correctness writes them";
        try {
            JsonNode one = NodeApi.JSON.readTree(line);
            if (one.path("task_id").isTextual() && one.path("passed").isBoolean()) return one;
            throw new Failure(ExitCode.BAD_INPUT, place + ": " + expected);
        } catch (JsonProcessingException e) {
            throw new Failure(ExitCode.BAD_INPUT, place + ": this is no JSON; " + expected);
        }
    }
}
