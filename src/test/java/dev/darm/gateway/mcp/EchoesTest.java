package dev.darm.gateway.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EchoesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            agreed by 3 of 4                    | boat (old).md
            not agreed on yet                   | boat.md
            one agent's word: ann               | agent:ann/-/-/2026-01-05-1
            contested; the word of 2 agents: a  | agent:ann/yard/-/2026-01-05-1
            """)
    void aLineOfRecallIsNotToldAgain(String support, String uri) {
        ObjectNode reply = JsonNodeFactory.instance.objectNode();
        ObjectNode find = reply.putArray("found")
                .addObject()
                .put("text", "The boat (a yawl) is \"blue\".")
                .put("support", support);
        find.putArray("sources").addObject().put("uri", uri).put("line", 3).put("heading", "Boat");
        String line = ToolText.finds(reply);

        assertThat(Echoes.without(line)).isEmpty();
        assertThat(Echoes.without(line + "\nThe mast is new.")).isEqualTo("The mast is new.");
    }

    @Test
    void withinASentenceOnlyTheBracketGoes() {
        assertThat(Echoes.without(
                        "I doubt \u201CThe boat is blue.\u201D (agreed by 3 of 4; a.md, line 1) since May (or June)."))
                .isEqualTo("I doubt \u201CThe boat is blue.\u201D since May (or June).");
    }

    @Test
    void aLineStaysThatOtherWordsLeadIn() {
        assertThat(Echoes.without("This is wrong:\n\"It is 80.\" (agreed by 3 of 4; a.md, line 1)\nIt is 81."))
                .isEqualTo("This is wrong:\n\"It is 80.\"\nIt is 81.");
    }

    @Test
    void aSentenceInQuotationMarksIsThatSentence() {
        assertThat(Echoes.without("\u201CThe boat is blue.\u201D")).isEqualTo("The boat is blue.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\u201CBuy the boat.\u201D (agreed by the board)",
                "The purchase passed (agreed by 3 of 4 members).",
                "\u201CBuy the boat.\u201D (agreed by 3 of 4 members)",
                "\u201CBuy it,\u201D said Ann, \u201Cand soon.\u201D",
                "The board voted: \"We sell it.\" (agreed by 5 of 7; Ann and Bob voted against)",
                "\"We sell it.\" (not agreed on yet; vote on Friday)",
                "One.\r\nTwo.\n"
            })
    void allElseStaysAsItIs(String text) {
        assertThat(Echoes.without(text)).isEqualTo(text);
    }
}
