package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.knowledge.Deception;
import org.junit.jupiter.api.Test;

/** Words that say where others belong without being a heading of Markdown: tags, labels, and rows that name rows. */
class LabelsAndTagsTest {

    @Test
    void sectionsHeadingsAndListsInHtmlAreReadAsSuchAndKeepTheirLines() {
        assertThat(ReadClaims.placed("skittles.md", """
                # Skittles

                <section class="wide">
                    <!-- the first -->
                    <article>
                        <h3 class="title">June meeting</h3>
                        <p>
                            <strong>Present:</strong> Rita, Sven<br />
                        </p>

                        <ol>
                            <li class="item">
                                The alley needs new lamps
                                and a door.
                                <ul>
                                    <li>Rita said that lamps are cheap.</li>
                                </ul>
                            </li>
                        </ol>
                    </article>
                    <h3>July meeting</h3>
                    <p>Apologies: Urs</p>
                </section>
                """))
                .containsExactly(
                        "8 [Skittles › June meeting] Skittles / June meeting: Present: Rita, Sven",
                        "13 [Skittles › June meeting] The alley needs new lamps and a door.",
                        "16 [Skittles › June meeting] Rita said that lamps are cheap.",
                        "22 [Skittles › July meeting] Skittles / July meeting: Apologies: Urs");
    }

    @Test
    void htmlThatIsShownAsCodeSaysNothing() {
        assertThat(ReadClaims.texts("page.md", """
                ```html
                <p>The fenced lamp is red.</p>
                ```

                    <p>The indented lamp is green.</p>

                <div>

                    The lamp between tags is blue.

                </div>
                """)).isEmpty();
    }

    @Test
    void aLabelOnALineOfItsOwnNamesTheLinesBelowItUntilASentenceComes() {
        assertThat(ReadClaims.texts("pv.md", """
                # Présences

                Membres :

                M. Jean Blanc, pêcheur

                M. Luc Petit, apiculteur

                Archiviste :

                Mme Eva Morel

                La séance est ouverte à dix heures.
                """))
                .containsExactly(
                        "Présences: Membres: M. Jean Blanc, pêcheur",
                        "Présences: Membres: M. Luc Petit, apiculteur",
                        "Présences: Archiviste: Mme Eva Morel",
                        "La séance est ouverte à dix heures.");
    }

    @Test
    void rowsThatNameOthersHeadThemButRowsWithoutValuesDoNot() {
        String head = "| Region | Now | Before |\n|---|---|---|\n";
        String rows = "| North | 1 | 2 |\n| South | 3 | 4 |\n";

        assertThat(ReadClaims.placed(
                        "a.md",
                        head + "| Apples | | |\n" + rows + "| Pears | | |\n" + rows + "| **Total** | 8 | 12 |\n"))
                .containsExactly(
                        "4 [Apples] Apples: Region: North; Now: 1; Before: 2",
                        "5 [Apples] Apples: Region: South; Now: 3; Before: 4",
                        "7 [Pears] Pears: Region: North; Now: 1; Before: 2",
                        "8 [Pears] Pears: Region: South; Now: 3; Before: 4",
                        "9 [] Region: Total; Now: 8; Before: 12");
        assertThat(ReadClaims.placed(
                        "a.md", head + "| West | | |\n| North | 1 | 2 |\n| West End | | |\n| South | 3 | 4 |\n"))
                .noneMatch(claim -> claim.contains("West"));
        assertThat(ReadClaims.placed("a.md", head + "| **West** | | |\n| **North** | 1 | 2 |\n"))
                .noneMatch(claim -> claim.contains("West"));
        assertThat(ReadClaims.placed("a.md", head + rows + "| **Pears** | | |\n" + rows)
                        .getLast())
                .contains("[Pears]");
    }

    @Test
    void groupsDoNotMultiplyALongHead() {
        String table = "| " + "name ".repeat(400) + "| n |\n|---|---|\n" + "|a||\n|b|1|\n|c|2|\n".repeat(500);

        assertThat(ReadClaims.reading("a.md", table).parts().stream()
                        .flatMap(part -> part.passages().stream())
                        .mapToInt(passage -> passage.text().length())
                        .sum())
                .isLessThan(5 * table.length());
    }

    @Test
    void aLabelEndsWithItsValueAndADayHeadsWhatFollowsIt() {
        assertThat(
                        ReadClaims.texts(
                                "a.md",
                                "Rejected:\n\nPostgres\n\nWe use SQLite for the cache\n\nAbsent:\n\nBob Miller\n\n---\n\nAda Smith\n\nWent swimming\n\n2024-03-05\n"))
                .containsExactly("Rejected: Postgres", "We use SQLite for the cache", "Absent: Bob Miller");
    }

    @Test
    void withinHtmlWhatIsStruckOutStaysSoCodeKeepsItsTagsAndASentenceInLargeLettersIsAClaim() {
        assertThat(ReadClaims.texts("a.md", """
                <h3 align="center">Wick is a fast store for lamps.</h3>

                <div>
                <del>
                <p>
                The pump is red.
                </p>
                </del>
                </div>

                <p>Use the `<div>` element to group items.</p>
                """))
                .containsExactly("Wick is a fast store for lamps.", "Use the `<div>` element to group items.");
    }

    @Test
    void anItemOfSpacesThatDoNotBreakIsNoClaim() {
        assertThat(ReadClaims.texts("a.md", "- ## |---|---|\n<div>\u00a0\\|\n\t1. \u00a0\u00a0\n\n|\n"))
                .noneMatch(String::isBlank);
    }

    @Test
    void aHeadingMayLackItsSpaceAndEndWithAColonButATagIsNone() {
        assertThat(ReadClaims.placed(
                        "a.md", "# Warden:\n\n##During the party\n#Urgent\n\nThe guests are counted at the gate.\n"))
                .containsExactly("6 [Warden › During the party] The guests are counted at the gate.");
    }

    @Test
    void soMayOneWithASmallLetterOrALinkButAChannelIsNone() {
        assertThat(
                        ReadClaims.placed(
                                "a.md",
                                "###[Gate bot](gate.md)\nIt is kept by Ada.\n###pumpbot\nIt is kept by Ivo.\n\n##pumps\n\nIt talks at noon.\n"))
                .containsExactly(
                        "2 [Gate bot] Gate bot: It is kept by Ada.",
                        "4 [pumpbot] pumpbot: It is kept by Ivo.",
                        "8 [pumpbot] pumpbot: It talks at noon.");
    }

    @Test
    void theNumberOfAClauseInAsciiDocIsNoTerm() {
        assertThat(ReadClaims.texts("a.adoc", "== Fees\n\n(1):: The fee is 10 euros a month.\n"))
                .containsExactly("(1) The fee is 10 euros a month.");
    }

    @Test
    void theTitleOfASectionStaysWithItsFirstSentence() {
        assertThat(
                        ReadClaims.texts(
                                "a.md",
                                "Section 2.: Quorum. Twelve rowers must be present.\n\nSection 3. Notice of Meetings. It is posted in the hall.\n"))
                .satisfiesExactly(
                        one -> assertThat(one).endsWith("Quorum: Twelve rowers must be present."),
                        one -> assertThat(one).endsWith("Notice of Meetings: It is posted in the hall."));
    }

    @Test
    void anAbbreviationDoesNotMakeALeadInTooShortToKeep() {
        assertThat(
                        ReadClaims.texts(
                                "a.md",
                                "Make out the voucher to Garden Society Inc. and mail it to the following address:\n\nPlot Office  \nPO Box 12\n"))
                .anyMatch(claim -> claim.startsWith("Make out the voucher to Garden Society"));
    }

    @Test
    void aMessageMayTouchTheNameOfItsSpeaker() {
        assertThat(ReadClaims.texts("2026-03-04.log", """
                10:44 AM <ada> The pump is green.
                10:45 AM <ivo> The gate is red.
                10:46 AM <\u2022ada>The weir is closed.
                10:47 AM <ivo> The lock is old.
                """))
                .contains("ada: The weir is closed.", "ivo: The gate is red.");
    }

    @Test
    void theOptionsOfAFormAreNoKeyAndItsValue() {
        assertThat(ReadClaims.texts("a.md", """
                # Dues

                <select name="what">
                  <option value="a">Annual $60.00 USD</option>
                  <option value="b">Late Fee $4.00 USD</option>
                </select>
                """)).isNotEmpty().noneMatch(claim -> claim.contains("USD: Late"));
    }

    @Test
    void neitherAValueNorASentenceBehindThreeMarksIsAHeading() {
        assertThat(ReadClaims.placed(
                        "a.md",
                        "# Shed\n\n###colour: green\n\n###the rake hangs behind the door\n\nThe roof is new.\n"))
                .endsWith("7 [Shed] The roof is new.");
    }

    @Test
    void aHeadingWithinATagOfSeveralLinesIsOne() {
        assertThat(ReadClaims.placed("a.md", """
                <h3>
                  <button
                    type="button"
                  >
                    Oil
                  </button>
                </h3>
                <p>The can stands in the shed.</p>
                """)).containsExactly("8 [Oil] The can stands in the shed.");
    }

    @Test
    void anItemThatNamesWhatFollowsWithinItselfIsAClaim() {
        assertThat(
                        ReadClaims.texts(
                                "a.md",
                                "- The following people were elected: Ada Holt, Ben Voss, Ida Lund and Per Dahl.\n- The meeting closed at nine.\n"))
                .containsExactly(
                        "The following people were elected: Ada Holt, Ben Voss, Ida Lund and Per Dahl",
                        "The meeting closed at nine.");
    }

    @Test
    void shortLinesAreCaptionsLabelsItemsOrAllThatAHeadingHas() {
        assertThat(ReadClaims.placed("a.md", """
                # Fair

                ## Treasurer

                Ida Lund

                ## Who brings what

                Lemonade - Ben Okafor

                ## Hall

                Booking ID

                481 2290 77

                Day 2

                - Knots are taught at nine.

                ## Kitchen opens 12 to 8
                """))
                .containsExactly(
                        "5 [Fair › Treasurer] Fair / Treasurer: Ida Lund",
                        "9 [Fair › Who brings what] Fair / Who brings what: Lemonade - Ben Okafor",
                        "15 [Fair › Hall] Fair / Hall: Booking ID: 481 2290 77",
                        "19 [Fair › Hall › Day 2] Knots are taught at nine.",
                        "21 [Fair] Kitchen opens 12 to 8");
    }

    @Test
    void aKeyMayEndWithTheSignForANumber() {
        assertThat(ReadClaims.texts("a.md", "Invoice #: 123\n")).containsExactly("Invoice number: 123");
    }

    @Test
    void aGroupMayBeginWithManyWhoJoin() {
        String joined = "25/07/2026, 20:00 - Ada joined using this group's invite link\n".repeat(70);
        String said = "26/07/2026, 09:00 - Mara: The hall opens at %d.\n";

        assertThat(ReadClaims.texts("chat.txt", joined + said.formatted(7) + said.formatted(8) + said.formatted(9)))
                .hasSize(3)
                .allMatch(claim -> claim.startsWith("Mara: The hall"));
    }

    @Test
    void anOrdinalOrAnAbbreviationBeforeANumberEndsNoSentence() {
        assertThat(
                        ReadClaims.texts(
                                "a.md",
                                "Die Jugend leitet der 2. Vorsitzende. Die Steuer-Nr. 044 gilt ab dem 3. Mai.\n\nI am 30. Nobody knows that.\n"))
                .containsExactly(
                        "Die Jugend leitet der 2\u2024 Vorsitzende.",
                        "Die Steuer-Nr\u2024 044 gilt ab dem 3. Mai.",
                        "I am 30.",
                        "Nobody knows that.")
                .noneMatch(Deception::marks);
        assertThat(Terms.of("der 2\u2024 Vorsitzende")).isEqualTo(Terms.of("der 2. Vorsitzende"));
    }

    @Test
    void aPriceAloneAnAnswerBesideItsQuestionAndAPairInTheHeadOfATableAreClaims() {
        assertThat(ReadClaims.texts("a.md", """
                # Club

                ## Junior ticket

                **£5/month**

                Q: Can I bring my dog? A: Yes, when it wears a vest.

                | Tickets printed | 300 |
                |---|---|
                | Tickets sold | 240 |
                """))
                .containsExactly(
                        "Club / Junior ticket: £5/month",
                        "Club / Junior ticket: Can I bring my dog: Yes, when it wears a vest.",
                        "Club / Junior ticket: Tickets printed — 300",
                        "Club / Junior ticket: Tickets sold — 240");
    }
}
