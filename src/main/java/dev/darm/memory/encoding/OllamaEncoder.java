package dev.darm.memory.encoding;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.memory.claim.Embedding;
import dev.darm.world.HttpCaller;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Vectors from a model server: Ollama's {@code POST /api/embed} with {@code {"model", "input"}}, which answers
 * {@code {"embeddings": [[…]]}}. The vector is brought to length 1. Text without a letter or digit is the zero vector and
 * asks nobody. A text that can wait has a {@code "priority"} of 1, by which servers that know priorities read it after others.
 *
 * <p>It fails as {@link ModelServer} does, and when the vectors have another length than configured.
 */
public final class OllamaEncoder implements Encoder {

    /** A vector as Base64 of a signed byte a coordinate, the largest 127: a tenth of the text of numbers. Only DARM's own encoder knows it. */
    public static final String BYTES = "int8";

    private final EncodingSettings.Ollama settings;
    private final ModelServer server;
    private final Runnable refused;

    /** @param refused is run for each vector that cannot be one */
    public OllamaEncoder(EncodingSettings.Ollama settings, HttpCaller http, Runnable refused) {
        this.refused = refused;
        this.settings = settings;
        this.server = new ModelServer(settings, "/api/embed", http);
    }

    @Override
    public String version() {
        return version(settings.model(), settings.dimensions());
    }

    static String version(String model, int dimensions) {
        return "ollama-" + model + "-" + dimensions;
    }

    @Override
    public int dimensions() {
        return settings.dimensions();
    }

    @Override
    public CompletionStage<float[]> encode(String text) {
        return ask(
                        List.of(text),
                        ModelServer.JSON.createObjectNode(),
                        embedding -> embedding.isTextual()
                                ? new Embedding(version(), bytes(embedding)).vector()
                                : vector(embedding),
                        new float[settings.dimensions()])
                .thenApply(List::getFirst);
    }

    @Override
    public CompletionStage<List<Embedding>> embedLater(List<String> texts) {
        return ask(
                texts,
                ModelServer.JSON.createObjectNode().put("priority", 1),
                embedding -> embedding.isTextual()
                        ? new Embedding(version(), bytes(embedding))
                        : new Embedding(version(), vector(embedding)),
                new Embedding(version(), new byte[settings.dimensions()]));
    }

    /** @param nothing for a text that says nothing, of which nobody is asked */
    private <T> CompletionStage<List<T>> ask(
            List<String> texts, ObjectNode request, ModelServer.Reading<T> reading, T nothing) {
        List<String> saying = texts.stream().filter(OllamaEncoder::says).toList();
        if (saying.isEmpty()) return CompletableFuture.completedStage(Collections.nCopies(texts.size(), nothing));
        if (saying.size() == 1) request.put("input", saying.getFirst());
        else saying.forEach(request.withArray("input")::add);
        // a server that does not know this form answers with numbers
        request.put("encoding_format", BYTES);
        return server.ask(request, answer -> {
            JsonNode embeddings = answer.path("embeddings");
            if (embeddings.size() != saying.size())
                throw server.failure("%d embeddings in the answer, of %d texts: %s"
                        .formatted(embeddings.size(), saying.size(), ModelServer.brief(answer.toString())));
            Iterator<JsonNode> next = embeddings.iterator();
            List<T> all = new ArrayList<>();
            try {
                for (String text : texts) all.add(says(text) ? reading.of(next.next()) : nothing);
            } catch (IOException e) {
                refused.run();
                throw e;
            }
            return all;
        });
    }

    private static boolean says(String text) {
        return text.codePoints().anyMatch(Character::isLetterOrDigit);
    }

    private byte[] bytes(JsonNode embedding) throws IOException {
        byte[] direction;
        try {
            direction = embedding.binaryValue();
        } catch (IOException e) {
            throw server.failure("an embedding that is no Base64: " + ModelServer.brief(embedding.asText()));
        }
        if (direction.length != settings.dimensions()) throw wrongLength(direction.length);
        return direction;
    }

    private IOException wrongLength(int found) {
        return server.failure("expected %d dimensions (darm.encoding.ollama.dimensions), found %d"
                .formatted(settings.dimensions(), found));
    }

    private float[] vector(JsonNode embedding) throws IOException {
        if (embedding.size() != settings.dimensions()) throw wrongLength(embedding.size());
        double square = 0;
        for (JsonNode value : embedding) {
            if (!value.isNumber() || !Double.isFinite(value.asDouble()))
                throw server.failure("a coordinate that is no number: " + ModelServer.brief(value.toString()));
            square += value.asDouble() * value.asDouble();
        }
        if (square == 0) throw server.failure("a vector of length 0");
        double length = Math.sqrt(square);
        float[] vector = new float[embedding.size()];
        for (int i = 0; i < vector.length; i++)
            vector[i] = (float) (embedding.get(i).asDouble() / length);
        return vector;
    }
}
