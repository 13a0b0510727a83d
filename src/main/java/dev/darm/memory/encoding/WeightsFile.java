package dev.darm.memory.encoding;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;

/** A file of weights in JSON, which the jar has beside the class that uses them. */
public final class WeightsFile {

    private WeightsFile() {}

    /** @throws IllegalStateException where it is missing or damaged */
    public static JsonNode beside(Class<?> user, String name) {
        try (InputStream file = user.getResourceAsStream(name)) {
            if (file == null) throw new IllegalStateException(name + " is missing from the jar");
            return new ObjectMapper().readTree(file);
        } catch (IOException e) {
            throw new IllegalStateException(name + " cannot be read: " + e.getMessage(), e);
        }
    }
}
