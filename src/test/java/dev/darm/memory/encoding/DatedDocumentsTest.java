package dev.darm.memory.encoding;

import static dev.darm.memory.encoding.ReadClaims.placed;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Which date is that of a whole document. */
class DatedDocumentsTest {

    @Test
    void whatIsNotReleasedHasNotTheDayOfTheReleaseBelowIt() {
        assertThat(placed(
                        "CHANGELOG.md",
                        "# Changes\n## [Unreleased]\n- Added a dimmer.\n## [1.2.0] - 2026-04-09\n- Fixed the wick.\n"))
                .contains(
                        "3 [Changes › [Unreleased]] Added a dimmer.",
                        "5 [Changes › [1.2.0] - 2026-04-09] Fixed the wick.");
    }

    @Test
    void anOlderReleaseHasNotTheDayOfTheLatest() {
        assertThat(placed(
                        "CHANGELOG.md",
                        "# Changes\n## v1.2 (2026-04-09)\n- Fixed the wick.\n## v1.1\n- Added a hook.\n"))
                .contains("5 [Changes › v1.1] Added a hook.");
    }

    @Test
    void theNotesOnOneReleaseHaveItsDay() {
        assertThat(placed("news.md", "## v1.2 (2026-04-09)\n## Mends\n- Fixed the wick.\n"))
                .contains("3 [Mends › 2026-04-09] Fixed the wick.");
    }
}
