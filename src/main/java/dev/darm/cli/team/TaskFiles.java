package dev.darm.cli.team;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.dataformat.csv.CsvMapper;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import dev.darm.agent.team.TeamTask;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.codec.Hash;
import dev.darm.node.ExitCode;
import dev.darm.node.files.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Files of tasks: DARM's own lines of JSON, and the benchmarks MMLU, BIG-Bench Hard, GSM8K and MATH as their makers publish them. Those are judged exactly. */
final class TaskFiles {

    private static final String TASK = "expected a line such as {\"task\": \"…\", \"answer\": \"…\"}";
    private static final String BOXED = "\\boxed";

    /** In GSM8K, between the way and the result. */
    private static final String RESULT = "#### ";

    private TaskFiles() {}

    /** The tasks of a file, or of all below a folder; of more than {@code most} the same ones each time, drawn by their hashes. */
    static List<TeamTask> read(Path named, int most) {
        List<TeamTask> tasks =
                files(named).stream().flatMap(file -> of(file).stream()).toList();
        if (tasks.size() <= most) return tasks;
        record Lot(Hash hash, TeamTask task) {}
        // not by the hash that parts the tasks into thirds
        return tasks.stream()
                .map(task -> new Lot(Hash.of("drawn " + task.task()), task))
                .sorted(Comparator.comparing(Lot::hash))
                .limit(most)
                .map(Lot::task)
                .toList();
    }

    /**
     * A task of a batch.
     *
     * @param code HumanEval's name of it, where it is the beginning of a function; empty for any other
     */
    record Item(TeamTask task, String code) {}

    /** The same for a batch, in which nothing needs a judge: HumanEval's file is read too. */
    static List<Item> items(Path named, int most) {
        List<String> lines = Files.isDirectory(named)
                ? List.of()
                : TeamFile.text(named).lines().filter(line -> !line.isBlank()).toList();
        if (lines.isEmpty() || !lines.getFirst().contains("\"entry_point\""))
            return read(named, most).stream().map(task -> new Item(task, "")).toList();
        return lines.stream().limit(most).map(line -> function(named, line)).toList();
    }

    private static Item function(Path file, String line) {
        Failure bad = new Failure(
                ExitCode.BAD_INPUT, file + ": expected task_id and prompt in each line, as HumanEval has them");
        try {
            JsonNode one = NodeApi.JSON.readTree(line);
            if (!one.path("task_id").isTextual() || !one.path("prompt").isTextual()) throw bad;
            return new Item(
                    new TeamTask(
                            "Complete this function in Python. The answer is the whole function, on as many lines as it takes.\n"
                                    + one.path("prompt").asText(),
                            ""),
                    one.path("task_id").asText());
        } catch (JsonProcessingException e) {
            throw bad;
        }
    }

    private static List<Path> files(Path named) {
        if (!Files.isDirectory(named)) return List.of(named);
        try (Stream<Path> all = Files.walk(named)) {
            return all.filter(file -> file.toString().matches(".*\\.(?:csv|jsonl?)"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new Failure(ExitCode.NO_INPUT, "cannot read " + named + ": " + Reason.of(e));
        }
    }

    private static List<TeamTask> of(Path file) {
        String text = TeamFile.text(file);
        List<TeamTask> tasks = new ArrayList<>();
        try {
            if (file.toString().endsWith(".csv")) rows(file, text, tasks);
            else values(file, text, tasks);
        } catch (IOException e) {
            String line = e instanceof JsonProcessingException bad && bad.getLocation() != null
                    ? ", line " + bad.getLocation().getLineNr()
                    : "";
            throw new Failure(ExitCode.BAD_INPUT, file + line + ": this is no JSON or CSV; " + TASK);
        }
        return tasks;
    }

    /** A question, its choices, and the letter of the right one. Copies that went through Hugging Face's datasets have a header, and count from 0. */
    private static void rows(Path file, String text, List<TeamTask> tasks) throws IOException {
        try (MappingIterator<List<String>> rows = new CsvMapper()
                .readerForListOf(String.class)
                .withFeatures(CsvParser.Feature.WRAP_AS_ARRAY, CsvParser.Feature.SKIP_EMPTY_LINES)
                .readValues(text)) {
            while (rows.hasNextValue()) {
                List<String> row = rows.nextValue();
                if (tasks.isEmpty() && row.getLast().equalsIgnoreCase("answer")) continue;
                int right = row.getLast().matches("[A-Z]") ? row.getLast().charAt(0) - 'A' : -1;
                if (row.getLast().matches("\\d")) right = Integer.parseInt(row.getLast());
                if (right < 0 || right >= row.size() - 2)
                    throw new Failure(
                            ExitCode.BAD_INPUT,
                            file + ", row " + (tasks.size() + 1)
                                    + ": expected a question, its choices and the letter of the right one, as MMLU has them");
                tasks.add(choice(row.getFirst(), row.subList(1, row.size() - 1), right));
            }
        }
    }

    private static void values(Path file, String text, List<TeamTask> tasks) throws IOException {
        try (MappingIterator<JsonNode> values =
                NodeApi.JSON.readerFor(JsonNode.class).readValues(text)) {
            while (values.hasNextValue()) {
                String place = file + ", line "
                        + values.getParser().currentTokenLocation().getLineNr() + ": ";
                JsonNode value = values.nextValue();
                if (value.has("entry_point"))
                    throw new Failure(
                            ExitCode.BAD_INPUT,
                            place
                                    + "code is judged by its tests, which DARM does not run; `./darm team batch` writes the answers for a program that does, and `./darm team judged` compares its verdicts");
                for (JsonNode one : value.has("examples") ? value.path("examples") : List.of(value))
                    tasks.add(task(one).orElseThrow(() -> new Failure(ExitCode.BAD_INPUT, place + TASK)));
            }
        }
    }

    private static Optional<TeamTask> task(JsonNode one) {
        JsonNode answer = one.path(one.has("target") ? "target" : "answer");
        return Stream.of("task", "question", "problem", "input")
                .filter(key -> one.path(key).isTextual() && !answer.isContainerNode())
                .findFirst()
                .flatMap(key -> task(one, one.path(key).asText(), answer));
    }

    private static Optional<TeamTask> task(JsonNode one, String task, JsonNode answer) {
        String right = answer.asText("");
        if (one.path("choices").isArray()) {
            List<String> choices = new ArrayList<>();
            one.path("choices").forEach(choice -> choices.add(choice.asText()));
            return Optional.of(answer.asInt(-1))
                    .filter(at -> at >= 0 && at < choices.size())
                    .map(at -> choice(task, choices, at));
        }
        if (right.isEmpty() && one.has("solution"))
            return boxed(one.path("solution").asText()).map(boxed -> new TeamTask(task, boxed, true));
        if (right.contains("\n" + RESULT))
            return Optional.of(new TeamTask(
                    task + "\nAnswer with the number alone.",
                    right.substring(right.lastIndexOf(RESULT) + RESULT.length()),
                    true));
        return Optional.of(
                new TeamTask(task, right, one.path("exact").asBoolean(one.has("target") || one.has("problem"))));
    }

    private static TeamTask choice(String question, List<String> choices, int right) {
        StringBuilder task = new StringBuilder(question.strip());
        for (int at = 0; at < choices.size(); at++)
            task.append("\n(").append((char) ('A' + at)).append(") ").append(choices.get(at));
        return new TeamTask(task + "\nAnswer with the letter.", String.valueOf((char) ('A' + right)), true);
    }

    /** The content of the last box of a solution, whose braces nest; one sign may stand without them. */
    private static Optional<String> boxed(String solution) {
        int box = solution.lastIndexOf(BOXED);
        if (box < 0) return Optional.empty();
        String rest = solution.substring(box + BOXED.length()).stripLeading();
        int depth = 0;
        for (int at = 0; at < rest.length(); at++) {
            if (rest.charAt(at) == '{') depth++;
            if (rest.charAt(at) == '}') depth--;
            if (depth == 0) return Optional.of(at == 0 ? rest.substring(0, 1) : rest.substring(1, at));
        }
        return Optional.empty();
    }
}
