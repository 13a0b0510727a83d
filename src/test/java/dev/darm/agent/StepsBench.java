package dev.darm.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.darm.cli.encoder.Sentences;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Counts the answers to questions that take two claims, and to those that only look so: {@code [--sentences] [--all] FILE…}. */
final class StepsBench {

    private StepsBench() {}

    public static void main(String[] args) throws IOException {
        List<String> given = List.of(args);
        Optional<Sentences> sentences = given.contains("--sentences") ? Optional.of(new Sentences()) : Optional.empty();
        Map<String, Integer> counts = new TreeMap<>();
        for (String file : given)
            if (!file.startsWith("--"))
                for (JsonNode world :
                        new ObjectMapper().readTree(Path.of(file).toFile()).path("worlds"))
                    ask(world, sentences, given.contains("--all"), counts);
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
                String what = one.path("kind").asText() + ": "
                        + (answer.abstained() ? "no answer" : right ? "right" : "wrong")
                        + (answer.path().isEmpty() ? "" : ", by steps");
                counts.merge(what, 1, Integer::sum);
                if (all)
                    System.out.println(
                            what + " | " + one.path("q").asText() + " | " + answer.text() + " | " + agent.followed());
            }
        }
    }
}
