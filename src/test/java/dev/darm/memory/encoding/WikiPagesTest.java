package dev.darm.memory.encoding;

import static dev.darm.memory.encoding.ReadClaims.placed;
import static dev.darm.memory.encoding.ReadClaims.texts;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pages of MediaWiki as projects keep them: with templates for names, boxes, and lists in tables. */
class WikiPagesTest {

    @ParameterizedTest
    @ValueSource(strings = {"mw", "wikitext", "txt"})
    void aPageIsKnownByItsEndingOrItsMarks(String ending) {
        assertThat(placed(
                        "Kiln." + ending,
                        "== Cooling ==\nIt stays shut after a [[Firing|firing]].<ref>A book.</ref>\n"))
                .containsExactly("2 [Kiln › Cooling] Kiln / Cooling: It stays shut after a firing.");
    }

    @Test
    void aHeadingOfTheFirstLevelStandsAboveThoseOfTheSecond() {
        assertThat(placed(
                        "Kiln.mw", "= Firing =\n== Glaze ==\nLet the glaze dry.\n= Cooling =\nThe door stays shut.\n"))
                .containsExactly(
                        "3 [Kiln › Firing › Glaze] Let the glaze dry.", "5 [Kiln › Cooling] The door stays shut.");
    }

    @Test
    void aTemplateThatStandsForANameLeavesNoHole() {
        assertThat(texts("a.mw", """
                {{Header}} {{Banners}}
                Any potter can join {{club_name_short}}, also a child.{{citation needed}} {{Fees}}

                The kiln is old. {{Landlord}} pays for it{{cn}} each year.

                Ask at the {{place
                |floor=2
                |text=desk}} for a key.
                """))
                .containsExactly(
                        "Any potter can join [Club], also a child.",
                        "The kiln is old.",
                        "[Landlord] pays for it each year.",
                        "Ask at the desk for a key.");
    }

    @Test
    void theTextOfABoxIsLearnedAndItsLookIsNot() {
        assertThat(texts("a.mw", """
                {{#seo:
                |description=All about our kiln
                }}
                {{mbox
                | image = [[File:Sign.png|40px]]
                | type = warning
                | text = Guests of [[Club|{{club_name}}]] never open the kiln.
                }}

                {{Note|The gloves hang by the door.
                They are shared.}}

                {{mbox|type=notice|text=The key is kept by {{warden_name}}.}}
                """))
                .containsExactly(
                        "Guests of [Club] never open the kiln.",
                        "The gloves hang by the door.",
                        "They are shared.",
                        "The key is kept by [Warden].");
    }

    @Test
    void theHeadOfARowNamesTheListBesideItAlsoBehindAnInnerTable() {
        assertThat(texts("a.mw", """
                {|
                ! Minimum
                |
                * 2 shelves.
                * 1 cone.
                {|
                ! Cone !! Heat
                |-
                | Six || 1220
                |}
                |-
                ! For Best Results
                |
                * 6 shelves.
                |}
                """))
                .containsExactly(
                        "Minimum — 2 shelves, 1 cone.", "For Best Results — 6 shelves.", "Cone: Six; Heat: 1220");
    }

    @Test
    void theOtherFieldsOfABoxAreLearned() {
        assertThat(
                        texts(
                                "a.mw",
                                "{{Warning\n|title=Never fire it wet\n|text=The door is hot.\n|type=red\n}}\n\n{{Info\n|owner=Ann Lee\n}}\n"))
                .containsExactly("title: Never fire it wet", "The door is hot.", "owner: Ann Lee");
    }
}
