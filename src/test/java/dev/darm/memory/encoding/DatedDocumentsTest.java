package dev.darm.memory.encoding;

import static dev.darm.memory.encoding.ReadClaims.placed;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The date of a whole document, and those of its sections. */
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

    @ParameterizedTest
    @ValueSource(strings = {"$Date: 2019-05-14 08:10:00 +0000 (Tue, 14 May 2019) $", "$Date: 2019/05/14 08:10:00 $"})
    void theDateOfAVersionControlSystemDatesRestructuredTextAndIsNoClaim(String date) {
        assertThat(placed(
                        "a.rst",
                        "Pier\n====\n:Date: " + date + "\n:Author: Ann Lee\n:Version: $Revision$\n\nThe fee is low.\n"))
                .containsExactly(
                        "4 [Pier › 2019-05-14] Pier: Author: Ann Lee", "7 [Pier › 2019-05-14] The fee is low.");
    }

    @Test
    void aDateThatSomebodyWroteStaysWithoutItsMarks() {
        assertThat(placed("a.rst", "Pier\n====\n\n:Date: 14 May 2019\n\nThe fee is low.\n"))
                .containsExactly(
                        "4 [Pier › 2019-05-14] Pier: Date: 14 May 2019", "6 [Pier › 2019-05-14] The fee is low.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ":toc:\n:revdate: 2019-05-14",
                ":toc:\n:date: $Date: 2019-05-14 08:10:00 $",
                "Ann Lee\nv1.2, May 14, 2019: first print"
            })
    void theHeaderOfAsciiDocDatesIt(String header) {
        assertThat(placed("a.adoc", "= Pier\n" + header + "\n\nThe fee is low.\n"))
                .contains("5 [Pier › 2019-05-14] The fee is low.");
    }

    @Test
    void aStampAboveMarkdownDatesIt() {
        assertThat(placed("a.md", "Date: 2019-05-14T08:10:00\n\n# Pier\n\nThe fee is low.\n"))
                .containsExactly("5 [Pier › 2019-05-14] The fee is low.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"**Date:** May 14, 2019  \n**Time:** 11:00", "- **Date**: 2019-05-14", "Datum: 14. Mai 2019"})
    void aFieldBelowTheTitleOfMinutesDatesThem(String field) {
        assertThat(placed("a.md", "# Minutes\n## Pier board\n" + field + "\n\nThe fee is low.\n"))
                .anyMatch(claim -> claim.endsWith("2019-05-14] The fee is low."));
    }

    @ParameterizedTest
    @ValueSource(strings = {"14 May 2019 Harbour Hall, Husum", "Tuesday, May 14, 2019 at 7 pm"})
    void soDoesADayWithItsPlaceRightBelowTheTitle(String line) {
        assertThat(placed("a.md", "# Pier AGM 2019 minutes\n\n" + line + "\n\nThe fee is low.\n"))
                .anyMatch(claim -> claim.endsWith("2019-05-14] The fee is low."));
        assertThat(placed("a.md", "# Minutes\n\nNext meeting:\n\n" + line + "\n\nThe fee is low.\n"))
                .noneMatch(claim -> claim.contains("2019-05-14"));
    }

    @Test
    void theDateOfAPartyIsNotThatOfItsNote() {
        assertThat(placed("a.md", "# Pier party\n**Date:** May 14, 2019\n\nThe fee is low.\n"))
                .contains("4 [Pier party] The fee is low.");
    }

    @Test
    void aFieldBelowTheTextDatesNothing() {
        assertThat(placed("a.rst", "Pier\n====\n\nThe fee is low.\n\n:Date: 2019-05-14\n"))
                .contains("4 [Pier] The fee is low.");
        assertThat(placed("a.adoc", "= Pier\n\nThe fee is low.\n\n:date: 2019-05-14\n"))
                .contains("3 [Pier] The fee is low.");
    }

    @Test
    void theNotesOnOneReleaseHaveItsDay() {
        assertThat(placed("news.md", "## v1.2 (2026-04-09)\n## Mends\n- Fixed the wick.\n"))
                .contains("3 [Mends › 2026-04-09] Fixed the wick.");
    }

    @Test
    void theFirstRecordOfALogDoesNotDateTheOthers() {
        String log =
                "Host: db1\nDate: 2019-05-14T08:10:00\n\nHost: db2\nDate: 2019-06-02T09:00:00\nError: fan is broken\n";

        assertThat(placed("a.md", log)).contains("2 [] Date: 2019-05-14T08:10:00", "6 [] Error: fan is broken");
    }
}
