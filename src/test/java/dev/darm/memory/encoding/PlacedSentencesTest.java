package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.memory.claim.ExtractedClaim;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is read of an agent's word of several sentences. */
class PlacedSentencesTest {
    @Test
    void eachSentenceKeepsItsHeadings() {
        assertThat(
                        texts(
                                told(
                                        "# Flats\n## Larch\nThe deposit is\n1400 euros. The rent is 700 euros.\n\n## Maple\n\nThe deposit is 1800 euros.")))
                .containsExactly(
                        "Flats / Larch: The deposit is 1400 euros.",
                        "Flats / Larch: The rent is 700 euros.",
                        "Flats / Maple: The deposit is 1800 euros.");
        assertThat(texts(told("## Rejected ideas\n\n- Sorrel stores its orders in a spreadsheet.")))
                .containsExactly("Rejected ideas: Sorrel stores its orders in a spreadsheet.");
    }

    @Test
    void aSentenceThatNamesItsHeadingStaysAsItIs() {
        assertThat(texts(told("# Notes\n## Lumen\nLumen listens on port 8443.")))
                .containsExactly("Lumen listens on port 8443.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Never do the following:\n- Delete the backups\n- Restart the database",
                "Warning: you must never\nrestart the database at night.",
                "Thanks! The database is never restarted by Dr.\nMeier.",
                "Name | Restart\n---|---\nweb | Ask Ida. Never at night"
            })
    void aHeadingPartsNothingThatBelongsTogether(String text) {
        assertThat(texts(told("# Ops\n\n" + text)))
                .isNotEmpty()
                .allSatisfy(claim -> assertThat(claim)
                        .startsWith("Ops")
                        .containsOnlyOnce("Ops")
                        .containsIgnoringCase("never"));
    }

    @Test
    void aCommentInCodeIsNoHeading() {
        String text = "```sh\n# warm start\nurdal boot\n```\nUrdal stands in rack #4.";

        assertThat(PlacedSentences.placed(text)).isEqualTo(text);
    }

    @Test
    void eachSentenceOfAnObservationNamesItsThing() {
        ObjectNode word = JsonNodeFactory.instance.objectNode().put("name", "Sol");
        word.putArray("observations").add("Lives in Visby. Plays solitaire. She works as a vet.");

        assertThat(texts(claims(word))).hasSize(3).allMatch(text -> text.startsWith("Sol"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Lives in Visby.  Plays the harp.",
                "Sol sings. Plays too. Why? It pays.",
                "A note on Sol: she sings. Plays too.",
                "Sings.\nPlays too."
            })
    void anObservationIsGivenBackAsItWasTold(String words) {
        assertThat(PlacedSentences.asTold("Sol", PlacedSentences.about("Sol", words)))
                .isEqualTo(words);
    }

    @Test
    void whatGivesNoClaimIsNamed() {
        String text = "Pelle is our baker. Pelle resigned. Pelle lives in Ystad.\n\n```\noven boot --warm\n```";

        assertThat(TextCoverage.sentencesLeftOut(text, told(text)))
                .containsExactly("Pelle resigned.", "oven boot --warm");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "The roofer comes tomorrow.",
                "The **gate** is described in [the wiki](https://example.org/a/b/c/d/e/f/gate).",
                "## Ports\n\n| Service | Port |\n|---|---|\n| Lumen | 8443 |",
                "The trip needs these things:\n- a tent\n- two mats"
            })
    void whatIsRememberedIsNotCalledLeftOut(String text) {
        assertThat(TextCoverage.sentencesLeftOut(text, told(text))).isEmpty();
    }

    private static List<ExtractedClaim> told(String text) {
        return claims(JsonNodeFactory.instance.objectNode().put("text", text));
    }

    private static List<ExtractedClaim> claims(ObjectNode word) {
        return JsonPassages.ofLines(
                        "agent:ada/-/-/1",
                        List.of(word.put("time", "2026-03-04T10:00:00Z").toString()))
                .passages()
                .stream()
                .flatMap(passage -> ClaimExtractor.extract(passage).stream())
                .toList();
    }

    private static List<String> texts(List<ExtractedClaim> claims) {
        return claims.stream().map(one -> one.claim().text()).toList();
    }

    @Test
    void eachSentenceThatGoesOnAboutAThingHasItsName() {
        assertThat(
                        PlacedSentences.placed(
                                "Ladle listens on port 6100. It is written in Go. Its owner is Pia. She lives in Rome. The roof leaks. It is old. It is red."))
                .isEqualTo(
                        "Ladle listens on port 6100. It is written in Go. Ladle: Its owner is Pia. She lives in Rome. The roof leaks. It is old. It is red.");
    }
}
