package dev.darm.cli.encoder;

import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtSession;
import dev.darm.memory.encoding.EncodingSettings;
import dev.darm.memory.encoding.WordPieces;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.FloatBuffer;
import java.nio.LongBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/**
 * A small network of the kind of BERT, with a byte for each weight: it reads word pieces, at most 512, and
 * says of each what it means where it stands, in {@value #DIMENSIONS} numbers. Several threads may read at once.
 */
final class Bert implements AutoCloseable {

    static final int DIMENSIONS = EncodingSettings.SENTENCE_DIMENSIONS;

    /** The networks that the build brings; they know the same word pieces. */
    enum Published {
        /** all-MiniLM-L6-v2 (Reimers and Gurevych 2019, Wang et al. 2020), of six layers. */
        MINI_LM(EncodingSettings.SENTENCE_MODEL),
        /** e5-small-v2 (Wang et al. 2022), of twelve. */
        E5("e5-small-v2");

        /** In the form of ONNX. */
        private final String name;

        Published(String name) {
            this.name = name + "-q.onnx";
        }

        /** The file; outside the heap, and no longer than {@code arena}, where the build unpacked it. */
        ByteBuffer file(Arena arena) throws IOException {
            Optional<String> path = NativeLibraries.unpacked(name);
            if (path.isEmpty())
                try (InputStream all = resource(name)) {
                    return ByteBuffer.wrap(all.readAllBytes());
                }
            try (FileChannel channel = FileChannel.open(Path.of(path.get()))) {
                return channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), arena)
                        .asByteBuffer();
            }
        }
    }

    private final OrtEnvironment environment;
    private final OrtSession session;

    private Bert(OrtEnvironment environment, OrtSession session) {
        this.environment = environment;
        this.session = session;
    }

    /** Loads the network for sentence vectors as it was published; a thread that reads with it waits idly. */
    static Bert load() throws IOException {
        return load(Published.MINI_LM, Optional.empty());
    }

    /** Loads {@code model} with the weights that {@code adapter} changes. */
    static Bert load(Published model, Optional<Adapter> adapter) throws IOException {
        OrtEnvironment environment = NativeLibraries.onnxRuntime();
        // the runtime keeps a copy in a layout of its own
        try (Arena arena = Arena.ofConfined();
                OrtSession.SessionOptions options = new OrtSession.SessionOptions()) {
            options.setIntraOpNumThreads(1);
            options.setInterOpNumThreads(1);
            // room that is kept saves a sixth of the time; for the long texts of the larger one it would be too much
            options.setCPUArenaAllocator(model == Published.MINI_LM);
            options.setMemoryPatternOptimization(false);
            OnnxWeights weights = OnnxWeights.of(model.file(arena));
            if (adapter.isPresent()) weights.replace(adapter.get().on(weights, arena));
            return new Bert(
                    environment,
                    environment.createSession(BertGraph.model(weights).whole(arena), options));
        } catch (OrtException e) {
            throw new IOException("the model cannot be loaded: " + e.getMessage(), e);
        }
    }

    static WordPieces wordPieces() throws IOException {
        try (InputStream tokenizer = resource(EncodingSettings.SENTENCE_MODEL + "-q-tokenizer.json")) {
            return WordPieces.read(tokenizer);
        }
    }

    private static InputStream resource(String name) throws IOException {
        InputStream file = Bert.class.getResourceAsStream("/" + name);
        if (file == null) throw new FileNotFoundException(name + " is not on the class path");
        return file;
    }

    /** The meaning of {@code pieces}, a row each. */
    float[][] read(long[] pieces) throws IOException {
        long[] shape = {1, pieces.length};
        long[] positions = new long[pieces.length];
        Arrays.setAll(positions, i -> i);
        try (OnnxTensor which = OnnxTensor.createTensor(environment, LongBuffer.wrap(pieces), shape);
                OnnxTensor where = OnnxTensor.createTensor(environment, LongBuffer.wrap(positions), shape);
                OrtSession.Result result = session.run(Map.of(BertGraph.PIECES, which, BertGraph.POSITIONS, where))) {
            FloatBuffer all = ((OnnxTensor) result.get(0)).getFloatBuffer();
            float[][] rows = new float[pieces.length][DIMENSIONS];
            for (float[] row : rows) all.get(row);
            return rows;
        } catch (OrtException e) {
            throw new IOException("the model failed: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() throws IOException {
        try {
            session.close();
        } catch (OrtException e) {
            throw new IOException("the model does not close: " + e.getMessage(), e);
        }
    }
}
