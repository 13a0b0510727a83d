package dev.darm.scenario;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;

/** The questions that the users of a simulated swarm ask, and what they take for a right answer. */
@FunctionalInterface
public interface Quiz {

    /** Of topics that a report shows by themselves. */
    int MOST_TOPICS = 12;

    /**
     * A question.
     *
     * @param answer words that a right answer has, in capitals or not
     * @param topic under which the report counts it
     */
    record Item(String question, String answer, String topic) {

        public boolean isAnsweredBy(String sentence) {
            return sentence.equals(answer)
                    || sentence.toLowerCase(Locale.ROOT).contains(answer.toLowerCase(Locale.ROOT));
        }
    }

    Item draw(RandomGenerator random);

    /**
     * Those of a file with lines such as {@code {"question": "…", "answer": "…", "topic": "…"}}, each as likely as any other; the topic may be left out.
     *
     * @throws IOException that names the line, also where it is no such object
     */
    static Quiz read(Path file) throws IOException {
        ObjectMapper json = new ObjectMapper();
        List<String> lines = Files.readAllLines(file);
        List<Item> items = new ArrayList<>();
        for (int at = 0; at < lines.size(); at++) {
            if (lines.get(at).isBlank()) continue;
            JsonNode line;
            try {
                line = json.readTree(lines.get(at));
            } catch (JsonProcessingException e) {
                line = json.missingNode();
            }
            Item item = new Item(
                    line.path("question").asText(),
                    line.path("answer").asText(),
                    line.path("topic").asText("other"));
            if (item.question().isBlank() || item.answer().isBlank())
                throw new IOException(
                        "%s, line %d: expected {\"question\": \"…\", \"answer\": \"…\"}".formatted(file, at + 1));
            items.add(item);
        }
        long topics = items.stream().map(Item::topic).distinct().count();
        if (items.isEmpty() || topics > MOST_TOPICS)
            throw new IOException("%s has %d questions on %d topics; expected one at least, on %d at most"
                    .formatted(file, items.size(), topics, MOST_TOPICS));
        return random -> items.get(random.nextInt(items.size()));
    }
}
