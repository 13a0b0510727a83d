package dev.darm.cli.encoder;

import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtSession;
import dev.darm.memory.encoding.EncodingSettings;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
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
        private final String file;

        Published(String name) {
            this.file = name + "-q.onnx";
        }

        /** They lie outside the heap where the build unpacked them. */
        OnnxWeights weights() throws IOException {
            Optional<String> path = NativeLibraries.unpacked(file);
            if (path.isEmpty()) return OnnxWeights.of(ByteBuffer.wrap(bytes()));
            try (FileChannel channel = FileChannel.open(Path.of(path.get()))) {
                return OnnxWeights.of(channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size()));
            }
        }

        private byte[] bytes() throws IOException {
            try (InputStream all = resource(file)) {
                return all.readAllBytes();
            }
        }
    }

    private final OrtEnvironment environment;
    private final OrtSession session;
    private final List<OnnxTensor> changed;

    private Bert(OrtEnvironment environment, OrtSession session, List<OnnxTensor> changed) {
        this.environment = environment;
        this.session = session;
        this.changed = changed;
    }

    /** Loads the network for sentence vectors as it was published; a thread that reads with it waits idly. */
    static Bert load() throws IOException {
        return load(Published.MINI_LM, List.of());
    }

    /** Loads {@code model} with some weights changed. */
    static Bert load(Published model, List<Weights> changes) throws IOException {
        OrtEnvironment environment = NativeLibraries.onnxRuntime();
        List<OnnxTensor> tensors = new ArrayList<>();
        try (OrtSession.SessionOptions options = new OrtSession.SessionOptions()) {
            options.setIntraOpNumThreads(1);
            options.setInterOpNumThreads(1);
            // room that is kept saves a sixth of the time; for the long texts of the larger network it would be too
            // much
            options.setCPUArenaAllocator(model == Published.MINI_LM);
            options.setMemoryPatternOptimization(false);
            for (Weights change : changes) {
                OnnxTensor tensor = change.tensor(environment);
                tensors.add(tensor);
                options.addInitializer(change.name(), tensor);
            }
            return new Bert(environment, session(model, environment, options), tensors);
        } catch (OrtException e) {
            tensors.forEach(OnnxTensor::close);
            throw new IOException("the model cannot be loaded: " + e.getMessage(), e);
        }
    }

    private static OrtSession session(Published model, OrtEnvironment environment, OrtSession.SessionOptions options)
            throws IOException, OrtException {
        Optional<String> file = NativeLibraries.unpacked(model.file);
        return file.isPresent()
                ? environment.createSession(file.get(), options)
                : environment.createSession(model.bytes(), options);
    }

    static WordPieces wordPieces() throws IOException {
        try (InputStream tokenizer = resource(EncodingSettings.SENTENCE_MODEL + "-q-tokenizer.json")) {
            return new WordPieces(tokenizer);
        }
    }

    private static InputStream resource(String name) throws IOException {
        InputStream file = Bert.class.getResourceAsStream("/" + name);
        if (file == null) throw new FileNotFoundException(name + " is not on the class path");
        return file;
    }

    /** The meaning of {@code pieces}, a row each. */
    float[][] read(long[] pieces) throws IOException {
        long[] all = new long[pieces.length];
        Arrays.fill(all, 1);
        Map<String, OnnxTensor> given = new HashMap<>();
        try {
            given.put("input_ids", OnnxTensor.createTensor(environment, new long[][] {pieces}));
            given.put("attention_mask", OnnxTensor.createTensor(environment, new long[][] {all}));
            given.put("token_type_ids", OnnxTensor.createTensor(environment, new long[1][pieces.length]));
            given.keySet().retainAll(session.getInputNames());
            try (OrtSession.Result result = session.run(given)) {
                return ((float[][][]) result.get(0).getValue())[0];
            }
        } catch (OrtException e) {
            throw new IOException("the model failed: " + e.getMessage(), e);
        } finally {
            given.values().forEach(OnnxTensor::close);
        }
    }

    @Override
    public void close() throws IOException {
        try {
            session.close();
        } catch (OrtException e) {
            throw new IOException("the model does not close: " + e.getMessage(), e);
        } finally {
            changed.forEach(OnnxTensor::close);
        }
    }
}
