package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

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
    void rowsThatNameOthersHeadThemButARowWithoutValuesDoesNot() {
        String head = "| Region | Now | Before |\n|---|---|---|\n";

        assertThat(ReadClaims.placed(
                        "a.md", head + "| Apples | | |\n| North | 1 | 2 |\n| Pears | | |\n| North | 3 | 4 |\n"))
                .containsExactly(
                        "4 [Apples] Apples: Region: North; Now: 1; Before: 2",
                        "6 [Pears] Pears: Region: North; Now: 3; Before: 4");
        assertThat(ReadClaims.placed("a.md", head + "| West | | |\n| North | 1 | 2 |\n"))
                .noneMatch(claim -> claim.contains("West"));
        assertThat(ReadClaims.placed("a.md", head + "| South | 5 | 6 |\n| **Pears** | | |\n| North | 1 | 2 |\n")
                        .getLast())
                .contains("[Pears]");
    }

    @Test
    void aHeadingMayLackItsSpaceAndEndWithAColonButATagIsNone() {
        assertThat(ReadClaims.placed(
                        "a.md", "# Warden:\n\n##During the party\n#Urgent\n\nThe guests are counted at the gate.\n"))
                .containsExactly("6 [Warden › During the party] The guests are counted at the gate.");
    }
}
