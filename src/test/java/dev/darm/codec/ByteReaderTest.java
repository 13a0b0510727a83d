package dev.darm.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ByteReaderTest {

    /** A lone byte that should follow another, one that is cut short, one that is too long, and half of a pair of surrogates. */
    @ParameterizedTest
    @ValueSource(strings = {"0000000180", "00000001c3", "00000002c0af", "00000003eda080"})
    void bytesThatAreNoTextAreRefused(String hex) {
        assertThatThrownBy(() -> text(hex)).hasMessageContaining("invalid UTF-8");
    }

    @Test
    void theMarkOfWhatCouldNotBeReadIsTextItself() {
        assertThat(text("0000000461efbfbd")).isEqualTo("a\uFFFD");
    }

    private static String text(String hex) {
        return ByteReader.readAll(HexFormat.of().parseHex(hex), ByteReader::text);
    }
}
