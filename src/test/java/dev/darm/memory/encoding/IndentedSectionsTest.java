package dev.darm.memory.encoding;

import static dev.darm.memory.encoding.ReadClaims.placed;
import static dev.darm.memory.encoding.ReadClaims.texts;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Paragraphs that are indented below a name, with or without a letter before it. */
class IndentedSectionsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {"a.md|A.  ", "a.md|(b) ", "a.md|IV. ", "a.md|1.  ", "a.txt|A.  ", "a.txt|1.  ", "a.rst|A.  "})
    void anItemHeadsItsParagraphsAndNoOthers(String kind) {
        assertThat(placed(kind.substring(0, kind.indexOf('|')), kind.substring(kind.indexOf('|') + 1) + """
                Robes Committee report

                    Olga wondered if we need to order
                    new robes for the altos before
                    the winter concert.

                    The tailor is away.

                We closed at nine.
                """))
                .containsExactly(
                        "3 [Robes Committee report] Olga wondered if we need to order new robes for the altos before the winter concert.",
                        "7 [Robes Committee report] The tailor is away.",
                        "9 [] We closed at nine.");
    }

    @Test
    void theNameOfAnItemMayBeWrapped() {
        assertThat(placed("a.md", "C.  Library\n    ([attached](a.pdf))\n\n    Piet has sorted the scores.\n"))
                .containsExactly("4 [Library (attached)] Piet has sorted the scores.");
    }

    @Test
    void anItemThatSaysSomethingStaysAClaim() {
        assertThat(texts("a.md", "A.  The fee rises to 40 euros\n\n    Piet will write to\n    all members.\n"))
                .containsExactly("A. The fee rises to 40 euros", "Piet will write to all members.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.txt", "a.md"})
    void aNameHeadsAllSentencesThatAreIndentedBelowIt(String file) {
        assertThat(placed(file, """
                Ann Lee
                    Keeps the keys of the hall.
                    Phone 555 0101.
                Bo Lund
                    Runs the bar on Fridays.
                """))
                .containsExactly(
                        "2 [Ann Lee] Ann Lee: Keeps the keys of the hall.",
                        "3 [Ann Lee] Ann Lee: Phone 555 0101.",
                        "5 [Bo Lund] Bo Lund: Runs the bar on Fridays.");
    }

    @Test
    void aLetterThatMayBeAnInitialStays() {
        assertThat(texts("a.txt", "J. Lee\n    Keeps the keys of the hall.\n"))
                .containsExactly("J. Lee: Keeps the keys of the hall.");
    }

    @Test
    void aSentenceThatHangsIsOne() {
        assertThat(texts("a.txt", "The hall belongs to\n    Ann Lee and her two sons.\n"))
                .containsExactly("The hall belongs to Ann Lee and her two sons.");
    }

    @Test
    @Timeout(60)
    void manySectionsAreReadInTime() {
        assertThat(texts("a.txt", "Ann Lee\n    Keeps the keys of the hall.\n".repeat(10_000)))
                .hasSize(10_000);
    }

    @Test
    void codeWithinASectionLosesItsSecrets() {
        assertThat(
                        texts(
                                "a.md",
                                "A.  Server\n\n    It needs these settings.\n\n    password: hunter2x9\n    DB_PASSWORD=hunter3x9\n"))
                .isNotEmpty()
                .noneMatch(claim -> claim.contains("hunter"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Yesterday Ann Lee met",
                "The Treasurer thanked",
                "Our new treasurer",
                "Ann Lee resigns",
                "Una owes Ivo",
                "Hall closed"
            })
    void aLineThatTellsSomethingIsStillLearned(String line) {
        assertThat(texts("a.txt", line + "\n    Bo Lund starts in May.\n")).anyMatch(claim -> claim.contains(line));
    }

    @Test
    void anItemThatTellsSomethingIsAClaimAndHeadsItsParagraph() {
        assertThat(placed(
                        "a.md", "b) Motion carried\n\n    We buy a kiln.\n\nc) Option one\n\n    We sell the boat.\n"))
                .anyMatch(claim -> claim.startsWith("1 ") && claim.endsWith("Motion carried"))
                .contains("3 [Motion carried] We buy a kiln.", "7 [Option one] We sell the boat.");
    }
}
