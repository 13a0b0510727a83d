package dev.darm.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("simulated")
class InjectedClaimsSimTest {

    @Test
    void twoLiarsGetNothingInNorDoesOneForgedDocumentWhereTwoAreAskedFor(@TempDir Path folder) throws IOException {
        assertThat(InjectedClaims.promoted(25, 2, "min-independent = 2", folder))
                .containsExactly(25, 0, 0, 0, 0);
    }

    /** So the misread claims do reach the heads. */
    @Test
    void aQuorumOfLiarsGetsWhatWasMisreadIntoTheChain(@TempDir Path folder) throws IOException {
        assertThat(InjectedClaims.promoted(25, 5, "", folder)).containsExactly(25, 0, 0, 25, 50);
    }
}
