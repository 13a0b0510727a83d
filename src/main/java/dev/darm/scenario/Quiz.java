package dev.darm.scenario;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.darm.memory.encoding.Terms;
import dev.darm.swarm.answer.Lesson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/** The questions that the users of a simulated swarm ask, and what they take for a right answer. */
@FunctionalInterface
public interface Quiz {

    /** Of topics that a report shows by themselves. */
    int MOST_TOPICS = 12;

    /**
     * A question.
     *
     * @param answer words of which a right answer has each, in any order, and in capitals or not
     * @param topic under which the report counts it
     */
    record Item(String question, String answer, String topic) {

        public boolean isAnsweredBy(String sentence) {
            return sentence.equals(answer) || words(sentence).containsAll(words(answer));
        }
    }

    private static Set<String> words(String text) {
        return new HashSet<>(Terms.english(text));
    }

    Item draw(RandomGenerator random);

    /**
     * Those of a file with lines such as {@code {"question": "…", "answer": "…", "topic": "…"}}, each as likely as any other; the topic may be left out.
     *
     * @param lessons the sentences of the swarm
     * @throws IOException that names the line, also where it is no such object, or no sentence has its answer: users would vote down whatever they get
     */
    static Quiz read(Path file, List<Lesson> lessons) throws IOException {
        List<Set<String>> sentences =
                lessons.stream().map(lesson -> words(lesson.text())).toList();
        ObjectMapper json = new ObjectMapper();
        List<String> lines = Files.readAllLines(file);
        List<Item> items = new ArrayList<>();
        for (int at = 0; at < lines.size(); at++) {
            if (lines.get(at).isBlank()) continue;
            JsonNode line;
            try {
                line = json.readTree(lines.get(at).getBytes(StandardCharsets.UTF_8));
            } catch (JsonProcessingException e) {
                line = json.missingNode();
            }
            Item item = new Item(
                    line.path("question").asText(""),
                    line.path("answer").asText(""),
                    line.path("topic").asText("other"));
            if (item.question().isBlank() || item.answer().isBlank())
                throw new IOException(
                        "%s, line %d: expected {\"question\": \"…\", \"answer\": \"…\"}".formatted(file, at + 1));
            Set<String> wanted = words(item.answer());
            if (wanted.isEmpty() || sentences.stream().noneMatch(sentence -> sentence.containsAll(wanted)))
                throw new IOException("%s, line %d: no sentence of the swarm has all words of \"%s\""
                        .formatted(file, at + 1, item.answer()));
            items.add(item);
        }
        long topics = items.stream().map(Item::topic).distinct().count();
        if (items.isEmpty() || topics > MOST_TOPICS)
            throw new IOException("%s has %d questions on %d topics; expected one at least, on %d at most"
                    .formatted(file, items.size(), topics, MOST_TOPICS));
        return random -> items.get(random.nextInt(items.size()));
    }
}
