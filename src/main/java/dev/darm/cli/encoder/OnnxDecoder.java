package dev.darm.cli.encoder;

import ai.onnxruntime.NodeInfo;
import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtSession;
import ai.onnxruntime.TensorInfo;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * A network that says how likely each token comes next, in the form in which Optimum exports one "with past": it takes {@code input_ids} and the keys and values of
 * what it has read, as {@code past_key_values.*}, and gives {@code logits} and these anew, as {@code present.*}.
 */
final class OnnxDecoder implements AutoCloseable {

    private static final String PAST = "past_key_values.";
    private static final String PRESENT = "present.";
    private static final String LOGITS = "logits";
    private static final Set<String> INPUTS =
            Set.of("input_ids", "attention_mask", "position_ids", "use_cache_branch", "num_logits_to_keep");

    /** Tokens of a prompt that are read at once; the memory that they take grows with their number. */
    static final int AT_ONCE = 128;

    private final OrtEnvironment environment;
    private final OrtSession session;

    /** Each input of the past, as it is before the first token. */
    private final Map<String, OnnxTensor> nothing = new TreeMap<>();

    private OnnxDecoder(OrtEnvironment environment, OrtSession session) {
        this.environment = environment;
        this.session = session;
    }

    /**
     * @param config of the model, for the sizes that its file leaves open
     * @throws IOException where it is no such network
     */
    static OnnxDecoder load(Path file, JsonNode config, int threads) throws IOException {
        OrtEnvironment environment = NativeLibraries.onnxRuntime();
        try (OrtSession.SessionOptions options = new OrtSession.SessionOptions()) {
            options.setIntraOpNumThreads(threads);
            // the nodes of the machine have use for a processor that it waits on
            options.addConfigEntry("session.intra_op.allow_spinning", "0");
            options.setMemoryPatternOptimization(false);
            OnnxDecoder decoder = new OnnxDecoder(environment, environment.createSession(file.toString(), options));
            try {
                decoder.prepare(file, config);
            } catch (IOException | OrtException e) {
                decoder.close();
                throw e;
            }
            return decoder;
        } catch (OrtException e) {
            throw new IOException(file + " cannot be loaded: " + e.getMessage(), e);
        }
    }

    private void prepare(Path file, JsonNode config) throws IOException, OrtException {
        List<String> unknown = new ArrayList<>();
        for (NodeInfo input : session.getInputInfo().values()) {
            String name = input.getName();
            if (name.startsWith(PAST)
                    && session.getOutputNames().contains(present(name))
                    && input.getInfo() instanceof TensorInfo tensor
                    && tensor.getShape().length == 4) nothing.put(name, empty(tensor, config));
            else if (!INPUTS.contains(name)) unknown.add(name);
        }
        if (!unknown.isEmpty() || nothing.isEmpty() || !session.getOutputNames().contains(LOGITS))
            throw new IOException("%s %s; expected an export for the task text-generation-with-past"
                    .formatted(
                            file,
                            unknown.isEmpty() ? "keeps no keys and values, or gives no logits" : "wants " + unknown));
    }

    /** Of one text, some heads, no token, and the numbers of a head. */
    private OnnxTensor empty(TensorInfo tensor, JsonNode config) throws OrtException {
        long[] shape = tensor.getShape();
        int heads = Math.max(1, config.path("num_attention_heads").asInt());
        return OnnxTensor.createTensor(
                environment,
                ByteBuffer.allocateDirect(0).order(ByteOrder.nativeOrder()),
                new long[] {
                    1,
                    shape[1] > 0 ? shape[1] : config.path("num_key_value_heads").asInt(heads),
                    0,
                    shape[3] > 0
                            ? shape[3]
                            : config.path("head_dim")
                                    .asInt(config.path("hidden_size").asInt() / heads)
                },
                tensor.type);
    }

    private static String present(String past) {
        return PRESENT + past.substring(PAST.length());
    }

    /** A text that is read on, token by token; for one thread. */
    final class Reading implements AutoCloseable {
        private OrtSession.@Nullable Result last;
        private int read;

        /** Reads one token or more; returns the logit of each token as the next. */
        float[] on(long[] tokens) throws IOException {
            // logits are asked for the last alone: they are 600 kB a token for a large vocabulary
            int before = tokens.length - 1;
            try {
                for (int from = 0; from < before; from += AT_ONCE)
                    run(Arrays.copyOfRange(tokens, from, Math.min(before, from + AT_ONCE)), false);
                FloatBuffer logits = ((OnnxTensor) run(new long[] {tokens[before]}, true)
                                .get(LOGITS)
                                .orElseThrow())
                        .getFloatBuffer();
                float[] all = new float[logits.remaining()];
                logits.get(all);
                return all;
            } catch (OrtException e) {
                throw new IOException("the model failed: " + e.getMessage(), e);
            }
        }

        private OrtSession.Result run(long[] tokens, boolean withLogits) throws OrtException {
            Map<String, OnnxTensor> made = new HashMap<>();
            try {
                for (String name : session.getInputNames())
                    if (INPUTS.contains(name))
                        made.put(name, OnnxTensor.createTensor(environment, value(name, tokens)));
                Map<String, OnnxTensor> given = new HashMap<>(made);
                Set<String> wanted = new HashSet<>(withLogits ? Set.of(LOGITS) : Set.of());
                nothing.forEach((name, none) -> {
                    given.put(
                            name,
                            last == null
                                    ? none
                                    : (OnnxTensor) last.get(present(name)).orElseThrow());
                    wanted.add(present(name));
                });
                OrtSession.Result result = session.run(given, wanted);
                close();
                last = result;
                read += tokens.length;
                return result;
            } finally {
                made.values().forEach(OnnxTensor::close);
            }
        }

        private Object value(String input, long[] tokens) {
            return switch (input) {
                case "attention_mask" ->
                    new long[][] {
                        LongStream.generate(() -> 1)
                                .limit((long) read + tokens.length)
                                .toArray()
                    };
                case "position_ids" ->
                    new long[][] {
                        LongStream.range(read, (long) read + tokens.length).toArray()
                    };
                case "use_cache_branch" -> new boolean[] {read > 0};
                case "num_logits_to_keep" -> 1L;
                default -> new long[][] {tokens};
            };
        }

        @Override
        public void close() {
            if (last != null) last.close();
        }
    }

    Reading reading() {
        return new Reading();
    }

    @Override
    public void close() throws IOException {
        nothing.values().forEach(OnnxTensor::close);
        try {
            session.close();
        } catch (OrtException e) {
            throw new IOException("the model does not close: " + e.getMessage(), e);
        }
    }
}
