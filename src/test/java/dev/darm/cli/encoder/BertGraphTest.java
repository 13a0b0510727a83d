package dev.darm.cli.encoder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtSession;
import dev.darm.memory.encoding.WordPieces;
import dev.darm.memory.index.Direction;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The graph that is written anew, beside the published one. */
class BertGraphTest {

    private static final List<String> TEXTS = List.of(
            "Bees",
            "Who mends the boats before the winter comes?",
            "The pump of the north well was changed in May, and has run without a fault since. ".repeat(6));

    private static long[] pieces(WordPieces known, String text) {
        LongStream words = known.of(text).stream()
                .flatMapToLong(word -> Arrays.stream(word.pieces()).asLongStream());
        return LongStream.concat(
                        LongStream.concat(LongStream.of(known.id("[CLS]")), words), LongStream.of(known.id("[SEP]")))
                .toArray();
    }

    private static float[][] read(OrtEnvironment environment, OrtSession published, long[] pieces) throws OrtException {
        long[][] all = new long[1][pieces.length];
        Arrays.fill(all[0], 1);
        try (OnnxTensor ids = OnnxTensor.createTensor(environment, new long[][] {pieces});
                OnnxTensor mask = OnnxTensor.createTensor(environment, all);
                OnnxTensor segments = OnnxTensor.createTensor(environment, new long[1][pieces.length]);
                OrtSession.Result result =
                        published.run(Map.of("input_ids", ids, "attention_mask", mask, "token_type_ids", segments))) {
            return ((float[][][]) result.get(0).getValue())[0];
        }
    }

    @ParameterizedTest
    @EnumSource
    void eachPieceMeansWhatThePublishedGraphSays(Bert.Published model) throws IOException, OrtException {
        OrtEnvironment environment = NativeLibraries.onnxRuntime();
        WordPieces known = Bert.wordPieces();
        ByteBuffer file = model.file(Arena.ofAuto());
        byte[] bytes = new byte[file.remaining()];
        file.get(bytes);
        try (Bert anew = Bert.load(model, Optional.empty());
                OrtSession published = environment.createSession(bytes)) {
            for (String text : TEXTS) {
                long[] pieces = pieces(known, text);

                float[][] rows = anew.read(pieces);

                float[][] expected = read(environment, published, pieces);
                assertThat(rows).hasSameDimensionsAs(expected);
                // each layer rounds to bytes, so a last bit that differs grows
                for (int i = 0; i < rows.length; i++)
                    assertThat(Direction.cosine(Direction.of(rows[i]), Direction.of(expected[i])))
                            .as("piece %d of '%s'", i, text)
                            .isGreaterThan(0.98);
            }
        }
    }

    @Test
    void aFileOfAnotherModelSaysWhatItLacks() {
        assertThatThrownBy(() -> BertGraph.model(OnnxWeights.of(ByteBuffer.allocate(0))))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("no weights embeddings.word_embeddings");
    }
}
