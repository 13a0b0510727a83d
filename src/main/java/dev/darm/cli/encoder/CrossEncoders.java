package dev.darm.cli.encoder;

import dev.darm.memory.encoding.Reranker;
import dev.darm.memory.encoding.WordPieces;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The {@linkplain CrossEncoder cross-encoders} for the tasks of a reranker. Each is loaded when it is first wanted: a machine whose agents tell nothing needs no judge of updates. Safe for threads. */
final class CrossEncoders implements AutoCloseable {

    private final WordPieces wordPieces;
    private final Map<Reranker.Task, CrossEncoder> loaded = new ConcurrentHashMap<>();

    CrossEncoders(WordPieces wordPieces) {
        this.wordPieces = wordPieces;
    }

    CrossEncoder of(Reranker.Task task) throws IOException {
        CrossEncoder there = loaded.get(task);
        return there == null ? load(task) : there;
    }

    private synchronized CrossEncoder load(Reranker.Task task) throws IOException {
        CrossEncoder there = loaded.get(task);
        if (there != null) return there;
        CrossEncoder fresh = CrossEncoder.load(task, wordPieces);
        loaded.put(task, fresh);
        return fresh;
    }

    @Override
    public synchronized void close() throws IOException {
        for (CrossEncoder one : loaded.values()) one.close();
    }
}
