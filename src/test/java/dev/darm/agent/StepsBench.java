package dev.darm.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.darm.cli.encoder.Sentences;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Counts the answers to questions that take two claims, and to those that only look so: {@code [--sentences] [--all] FILE…}. A folder has
 * documents as for a {@link Quiz}, and its questions in {@code steps.json}. */
final class StepsBench {

    private StepsBench() {}

    public static void main(String[] args) throws IOException {
        List<String> given = List.of(args);
        Optional<Sentences> sentences = given.contains("--sentences") ? Optional.of(new Sentences()) : Optional.empty();
        Map<String, Integer> counts = new TreeMap<>();
        boolean all = given.contains("--all");
        for (String name : given) {
            if (name.startsWith("--")) continue;
            Path file = Path.of(name);
            if (Files.isDirectory(file)) askFolder(file, sentences, all, counts);
            else for (JsonNode world : read(file).path("worlds")) ask(world, sentences, all, counts);
        }
        counts.forEach((what, count) -> System.out.printf("%3d  %s%n", count, what));
    }

    private static void ask(JsonNode world, Optional<Sentences> sentences, boolean all, Map<String, Integer> counts)
            throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(sentences)) {
            for (Map.Entry<String, JsonNode> note : world.path("notes").properties())
                agent.learn(note.getKey(), note.getValue().asText());
            for (JsonNode one : world.path("questions")) {
                Answer answer = agent.ask(one.path("q").asText());
                boolean right = one.hasNonNull("answer")
                        && answer.text().contains(one.path("answer").asText());
                count(one.path("kind").asText(), answer, right, agent, all, counts);
            }
        }
    }

    private static void askFolder(Path folder, Optional<Sentences> sentences, boolean all, Map<String, Integer> counts)
            throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(sentences)) {
            Quiz.learn(folder, agent.memory);
            for (JsonNode one : read(folder.resolve("steps.json"))) {
                Answer answer = agent.ask(one.path("question").asText());
                String wanted = one.path("right").asText();
                boolean right = !wanted.isEmpty() && Quiz.matching(wanted).test(answer.text());
                count(one.path("type").asText(), answer, right, agent, all, counts);
            }
        }
    }

    private static void count(
            String kind, Answer answer, boolean right, AgentWithNotes agent, boolean all, Map<String, Integer> counts) {
        String what = kind + ": " + (answer.abstained() ? "no answer" : right ? "right" : "wrong")
                + (answer.path().isEmpty() ? "" : ", by steps");
        counts.merge(what, 1, Integer::sum);
        if (all)
            System.out.println(what + " | " + answer.question() + " | " + answer.text() + " | " + agent.followed());
    }

    private static JsonNode read(Path file) throws IOException {
        return new ObjectMapper().readTree(file.toFile());
    }
}
