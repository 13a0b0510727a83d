package dev.darm.scenario;

import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The file of tasks on which a scenario has a team trained: a line of JSON for each. */
public final class TrainingTasks {

    private TrainingTasks() {}

    /** As {@code /darm/teams/train} takes them. */
    public static List<ObjectNode> read(Path file) throws IOException {
        try (MappingIterator<ObjectNode> lines =
                new ObjectMapper().readerFor(ObjectNode.class).readValues(Files.readString(file))) {
            return lines.readAll();
        }
    }
}
