package dev.darm.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A file of {@code bench/questions/notes}. A line {@code # title} begins a note, {@code sentence | question} is one of its sentences with a question that it answers (the question may be missing), and
 * {@code ? question} asks what no note says.
 */
final class NotesWithQuestions {

    private NotesWithQuestions() {}

    /** The file in the form of SQuAD, as {@link Quiz} takes it. */
    static JsonNode read(Path file) throws IOException {
        ObjectNode quiz = JsonNodeFactory.instance.objectNode();
        ArrayNode notes = quiz.putArray("data");
        ArrayNode unanswerable = quiz.putArray("unanswerable");
        ObjectNode note = quiz.objectNode();
        for (String line : Files.readAllLines(file)) {
            String[] parts = line.split(" \\| ", -1);
            if (line.startsWith("# "))
                note = notes.addObject()
                        .put("title", line.substring(2))
                        .putArray("paragraphs")
                        .addObject();
            else if (line.startsWith("? ")) unanswerable.add(line.substring(2));
            else if (parts.length == 2) add(parts[0], parts[1], note);
            else if (parts.length == 1 && line.endsWith("."))
                note.put("context", (note.path("context").asText() + " " + line).strip());
            else
                throw new IOException(
                        file + ": expected a title, a sentence with its question, or a question: " + line);
        }
        return quiz;
    }

    private static void add(String sentence, String question, ObjectNode note) {
        note.put("context", (note.path("context").asText() + " " + sentence).strip());
        // a claim may begin otherwise than its sentence, so it is known by the second half
        String end = sentence.substring(Math.max(0, sentence.lastIndexOf(' ', sentence.length() / 2)));
        note.withArrayProperty("qas")
                .addObject()
                .put("question", question)
                .putArray("answers")
                .addObject()
                .put("text", end);
    }
}
