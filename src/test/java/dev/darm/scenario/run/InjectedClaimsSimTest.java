package dev.darm.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("simulated")
class InjectedClaimsSimTest {

    /** Five show that the misread claims do reach the heads. */
    @ParameterizedTest
    @CsvSource({"2, 2, 0, 0", "5, 1, 50, 25"})
    void whatANodeMisreadsNeedsAQuorumOfLiars(int colluding, int origins, int misread, int forged, @TempDir Path folder)
            throws IOException {
        assertThat(InjectedClaims.promoted(25, colluding, origins, folder)).containsExactly(25, 0, 0, forged, misread);
    }
}
