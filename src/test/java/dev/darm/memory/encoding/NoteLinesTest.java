package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Notes with a line for each thing, and no marks. */
class NoteLinesTest {

    private static final List<String> PROSE = List.of(
            "Guests must never leave the gate of the Old Mill open after dark, since the goats of Mrs Reed know the way.",
            "The boiler was serviced on 3 May by Tom Healy and needs a new valve before the winter comes.");

    @ParameterizedTest
    @ValueSource(strings = {"a.txt", "a.md"})
    void statementsWithoutFullStopsAreOneEach(String name) {
        assertThat(ReadClaims.placed(name, "shed code is 4471\nspare key is with Niamh\nis the pump off?\n"))
                .containsExactly("1 [] shed code is 4471", "2 [] spare key is with Niamh");
    }

    @Test
    void thingsAreOneListBehindTheirLabelAndTheNameOfTheNote() {
        assertThat(ReadClaims.texts("pancakes.txt", """
                        For ten:

                        3 eggs
                        50 gr. sugar
                        salt

                        Sunday
                            Baked beans
                            Toast
                        """))
                .containsExactly(
                        "pancakes: For ten: 3 eggs; 50 gr\u2024 sugar; salt", "pancakes: Sunday: Baked beans; Toast");
    }

    @Test
    void whatALabelForbidsIsNoOrder() {
        assertThat(ReadClaims.texts(
                        "a.txt",
                        "Never:\nleave the gate open at night\nfeed the goats with bread\nuse the big oven alone\n"))
                .isNotEmpty()
                .allMatch(claim -> claim.startsWith("Never: "));
    }

    @Test
    void theDayOfALogHeadsItsEntries() {
        assertThat(ReadClaims.placed("a.txt", "2026-03-04\nrun: 5 km\nswim: 40 lengths\n2026-03-06\nrun: 7 km\n"))
                .containsExactly(
                        "2 [2026-03-04] 2026-03-04: run: 5 km",
                        "3 [2026-03-04] 2026-03-04: swim: 40 lengths",
                        "5 [2026-03-06] 2026-03-06: run: 7 km");
    }

    @Test
    void anIndentedReplyBelongsToItsOwnQuestion() {
        assertThat(ReadClaims.texts(
                        "a.txt", "Wo liegt der Schlüssel?\n    im Flur\nWer gießt die Blumen?\n    Tante Erna\n"))
                .containsExactly("Wo liegt der Schlüssel: im Flur", "Wer gießt die Blumen: Tante Erna");
    }

    @Test
    void fieldsBelowATitleAreOneEachAndAnEmptyOneHeadsNothing() {
        assertThat(ReadClaims.texts("a.md", "**Workout**\ntraining::\nsitups:: 13\nsteps:: 8422\n"))
                .containsExactly("Workout: situps: 13", "Workout: steps: 8422");
    }

    @Property
    void proseStaysWholeHoweverItIsWrapped(@ForAll @IntRange(min = 45, max = 140) int width) {
        List<String> lines = new ArrayList<>(List.of(""));
        for (String word : String.join(" ", PROSE).split(" "))
            if (lines.getLast().length() + 1 + word.length() > width) lines.add(word);
            else lines.add((lines.removeLast() + " " + word).strip());

        assertThat(ReadClaims.texts("a.txt", String.join("\n", lines))).isEqualTo(PROSE);
    }

    @Test
    void proseWithAClauseOnEachLineStaysWhole() {
        assertThat(ReadClaims.texts("a.md", "Please remember that guests\nmust never leave doors\nopen at night.\n"))
                .containsExactly("Please remember that guests must never leave doors open at night.");
    }

    @Test
    void aNoteHasItsFirstLineOrItsFileForATitle() {
        assertThat(ReadClaims.texts("soup.txt", "Leek Soup\n\nYield: 6\n\nTime: 1 hour\n"))
                .contains("Leek Soup: Yield: 6");
        assertThat(ReadClaims.texts("broth.txt", "Yield: 6\n")).containsExactly("broth: Yield: 6");
        assertThat(ReadClaims.texts("harvest/2021.txt", "Guests: 9\n")).containsExactly("harvest 2021: Guests: 9");
        assertThat(ReadClaims.texts("notes.txt", "Guests: 9\n")).containsExactly("Guests: 9");
    }

    @Test
    void aNameBetweenRulesIsAHeading() {
        assertThat(ReadClaims.placed("a.txt", "---------- Anna ----------\nThe cake was very good.\n"))
                .containsExactly("2 [Anna] The cake was very good.");
    }

    @Test
    void theNameOfAFileStaysAboveSeveralSectionsOfTheFirstLevel() {
        assertThat(ReadClaims.placed("Kiln.md", "# Safety\n\nThe lid stays shut.\n\n# Firing\n\nHours: 9\n"))
                .containsExactly(
                        "3 [Kiln \u203A Safety] The lid stays shut.", "7 [Kiln \u203A Firing] Kiln / Firing: Hours: 9");
        assertThat(ReadClaims.placed("Kiln.md", "# The old kiln\n\nThe lid stays shut.\n\n# Firing\n"))
                .containsExactly("3 [The old kiln] The lid stays shut.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "The committee did not agree that\nTom Hill is the new treasurer",
                "we do not think\nthe roof is safe to walk on",
                "If the alarm goes off\nThe door is locked by the guard\nThe lift is kept on the ground floor",
                "the deposit is paid back in full\nunless the flat is damaged",
                "Members may bring guests\n    only on Sundays",
                "Things the kids must never do\nTom opens the front door alone\nLisa uses the oven without help",
                "Tom is allergic to\nPenicillin"
            })
    void aDenialOrAConditionStaysWithWhatItIsOn(String text) {
        assertThat(ReadClaims.texts("a.txt", text)).containsExactly(text.replaceAll("\\s+", " "));
    }

    @Test
    void eachNameHeadsItsOwnLines() {
        assertThat(ReadClaims.texts(
                        "a.txt", "Rita Vogel\nPhone: 0171 111\nTom Hill\nPhone: 0171 222\nEmail: tom@example.org\n"))
                .containsExactly(
                        "Rita Vogel: Phone: 0171 111", "Tom Hill: Phone: 0171 222", "Tom Hill: Email: tom@example.org");
        assertThat(ReadClaims.texts("a.txt", "Rita Vogel\n\nPhone: 0171 111\n\nTom Hill\n\nPhone: 0171 222\n"))
                .noneMatch(claim -> claim.contains("Rita") && claim.contains("222"));
    }

    @Test
    void aLabelEndsAtARuleAndAQuestionWithItsReply() {
        assertThat(ReadClaims.texts("a.txt", "Not allowed:\ndogs\nbikes\n-----\nprams\nfolding wheelchairs\n"))
                .containsExactly("Not allowed: dogs; bikes", "prams; folding wheelchairs.");
        assertThat(ReadClaims.texts("a.txt", "Is it heated?\nOnly in May\nAre dogs allowed?\nNever\n"))
                .containsExactly("Is it heated: Only in May", "Are dogs allowed: Never");
    }

    @Test
    void aCrossStaysWithItsLine() {
        assertThat(ReadClaims.texts("diet.txt", "Peanuts\n\u274C\nMilk\n\u2705\n"))
                .containsExactly("diet: Peanuts \u274C; Milk \u2705");
    }

    @Test
    void aTitleMayEndWithANumberOrARemark() {
        assertThat(ReadClaims.texts("a.txt", "Flat 1\nRent: 800 euros\nFlat 2 (attic)\nRent: 950 euros\n"))
                .containsExactly("Flat 1: Rent: 800 euros", "Flat 2 (attic): Rent: 950 euros");
    }

    @Property(tries = 3000)
    void everyClaimOfAnyLinesStandsOnOneOfThem(@ForAll("lines") List<String> lines) {
        assertThat(ReadClaims.placed("shed.txt", String.join("\n", lines)))
                .allMatch(claim -> Integer.parseInt(claim.substring(0, claim.indexOf(' '))) <= lines.size());
    }

    @Provide
    Arbitrary<List<String>> lines() {
        Arbitrary<String> words = Arbitraries.of(
                "Flat 1",
                "Never:",
                "Why?",
                "?",
                ":",
                "---",
                "+",
                "\u00A0",
                "\u2705",
                "x::",
                "2026-03-04",
                "salt",
                "Rent: 800",
                "the pump is in the shed",
                "It is red.",
                "- item",
                "(",
                "only at night",
                "...",
                "");
        return Combinators.combine(Arbitraries.of("", " ", "    ", "\t"), words)
                .as(String::concat)
                .list()
                .ofMaxSize(8);
    }
}
