package dev.darm.scenario;

import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The file of tasks on which a scenario has a team trained, or the router taught: a line of JSON for each. */
public final class TrainingTasks {

    private TrainingTasks() {}

    /** As {@code /darm/teams/train} takes them. */
    static List<ObjectNode> read(Path file) throws IOException {
        try (MappingIterator<ObjectNode> lines =
                new ObjectMapper().readerFor(ObjectNode.class).readValues(Files.readString(file))) {
            return lines.readAll();
        }
    }

    /** A request with these tasks, of a file that was read before. */
    public static ObjectNode request(Path file) {
        ObjectNode request = JsonNodeFactory.instance.objectNode();
        try {
            request.putArray("tasks").addAll(read(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return request;
    }
}
