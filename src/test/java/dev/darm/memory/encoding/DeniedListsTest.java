package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An item below "Never:" must not be learned as advice. */
class DeniedListsTest {

    private static final String ITEM = "Leave the saw running when you go out of the room.";

    private static List<String> read(String file, String lead) {
        return ReadClaims.texts(
                file, lead + "\n\n- " + ITEM + "\n- Put your hand near the blade while it is turning.\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Do not",
                "Members must never",
                "If you are alone, don't",
                "You are not allowed to",
                "It is forbidden to",
                "Il est interdit",
                "Things to avoid",
                "Common mistakes to avoid",
                "You agree not to do any of the following",
                "You must not, at any time",
                "When using the saw do not",
                "No member may",
                "Under no circumstances should you"
            })
    void eachItemKeepsWhatForbidsIt(String lead) {
        for (String file : List.of("a.md", "a.txt", "a.rst"))
            assertThat(read(file, lead + ":")).as(file).hasSize(2).allMatch(claim -> claim.contains(lead + ": "));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "THE TENANT WILL NOT",
                "**Members must not**",
                "## The tenant will not",
                "Guests are not allowed to ...",
                "Es ist verboten",
                "The following statements are false:",
                "These claims turned out to be wrong:",
                "## Rejected ideas"
            })
    void soItDoesWithoutAColonAndWhereItIsCalledFalse(String lead) {
        String words = lead.replaceAll("[#*:.]", "").strip();

        assertThat(read("a.md", lead)).hasSize(2).allMatch(claim -> claim.contains(words + ": "));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Some do, and we do not.",
                "## Why you should not",
                "The flag is false:",
                "## Ready or not",
                "Ada will come, Ben will not",
                "## What we can and cannot",
                "This is wrong:"
            })
    void otherWordsThatEndLikeThatTurnNothing(String lead) {
        assertThat(read("a.md", lead)).contains(ITEM);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "## Don'ts",
                "## Prohibited activities",
                "**Not allowed**",
                "## What not to do",
                "## 4.2 Prohibited uses",
                "Never\n-----"
            })
    void soItDoesBelowAHeading(String heading) {
        assertThat(read("a.md", heading))
                .anyMatch(claim -> claim.endsWith(heading.replaceAll("## (4.2 )?|\\*|\n-+", "") + ": " + ITEM));
    }

    @Test
    void ofALongLeadInItKeepsTheEnd() {
        assertThat(
                        read(
                                "a.md",
                                "While the workshop is open to the public on the first Saturday of a month and guests are in the hall members must never:"))
                .anyMatch(claim -> claim.endsWith("members must never: " + ITEM));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "## Dos and don'ts",
                "If the dust does not settle:",
                "Do not forget:",
                "This includes but is not limited to:",
                "To avoid a queue:"
            })
    void wordsThatDenyNothingOfTheListLeaveItAsItIs(String lead) {
        assertThat(read("a.md", lead)).contains(ITEM);
    }

    @Test
    void aLeadInMayEndWithAFullStopAndBeBrokenIntoLines() {
        assertThat(read("a.md", "The following are not permitted."))
                .anyMatch(claim -> claim.contains("not permitted: Leave the saw"));
        assertThat(read("a.txt", "Guests without an induction must\nnever:"))
                .contains("Guests without an induction must never: " + ITEM);
    }

    @Test
    void shortItemsAndSecondSentencesAreDeniedTooAndNoneTwice() {
        assertThat(ReadClaims.texts("a.md", """
                ## Don'ts

                - Smoke
                - Leave the door open
                - Use the lathe alone.
                  Lend it to guests.
                - Never run in the hall.
                """))
                .containsExactly(
                        "Don'ts: Smoke",
                        "Don'ts: Leave the door open",
                        "Don'ts: Use the lathe alone\u2024 Lend it to guests.",
                        "Never run in the hall.");
    }

    @Test
    void aListOfThingsStaysOneClaim() {
        assertThat(ReadClaims.texts(
                        "a.md",
                        "Do not put these disks into:\n\n- Pools (a repair of them is very slow)\n- Databases\n"))
                .containsExactly("Do not put these disks into: Pools (a repair of them is very slow); Databases.");
    }
}
