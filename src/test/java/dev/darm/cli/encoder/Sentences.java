package dev.darm.cli.encoder;

import dev.darm.memory.encoding.Encoder;
import dev.darm.memory.encoding.Reranker;
import dev.darm.memory.encoding.Sketch;
import dev.darm.memory.encoding.WordPieces;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** The sentence encoder and the cross-encoder in this JVM, for tests and benches that ask it much; it reads each text once. Not for two threads. */
public final class Sentences implements Encoder, Reranker {

    private final SentenceModel model;
    private final WordPieces wordPieces = Bert.wordPieces();
    private final CrossEncoders crossEncoders = new CrossEncoders(wordPieces);
    private final Map<String, float[]> known = new HashMap<>();
    private final Map<String, Double> judged = new ConcurrentHashMap<>();

    public Sentences() throws IOException {
        this.model = new SentenceModel(Bert.load(), wordPieces);
    }

    @Override
    public String version() {
        return Sketch.ENCODER;
    }

    @Override
    public int dimensions() {
        return SentenceModel.DIMENSIONS;
    }

    @Override
    public CompletionStage<float[]> encode(String text) {
        return CompletableFuture.completedStage(known.computeIfAbsent(text, this::read));
    }

    /** Of each passage by itself, so the same passages give the same numbers in any order. */
    @Override
    public CompletionStage<List<Double>> judge(Task task, String question, List<String> passages) {
        try {
            CrossEncoder reader = crossEncoders.of(task);
            return CompletableFuture.completedStage(passages.parallelStream()
                    .map(passage -> judged.computeIfAbsent(
                            task + question + "\n" + passage, both -> judge(reader, question, passage)))
                    .toList());
        } catch (IOException e) {
            return CompletableFuture.failedStage(e);
        }
    }

    private static double judge(CrossEncoder reader, String question, String passage) {
        try {
            return reader.judge(question, passage);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private float[] read(String text) {
        try {
            return model.encode(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
