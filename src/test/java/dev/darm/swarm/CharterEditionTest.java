package dev.darm.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CharterEditionTest {

    private final CharterEdition own = new CharterEdition(5, 2, Optional.empty());

    @ParameterizedTest
    @CsvSource({
        "5, 3, true",
        "6, 0, true",
        "5, 2, false",
        "4, 9, false",
        "9223372036854775807, 0, false",
        "5, 9223372036854775807, false"
    })
    void anEditionIsAskedForExactlyWhenItWouldBeTaken(long epoch, long revision, boolean taken) {
        assertThat(own.admits(epoch, revision)).isEqualTo(taken);
        assertThat(own.admits(new CharterEdition(epoch, revision, Optional.empty())))
                .isEqualTo(taken);
    }
}
