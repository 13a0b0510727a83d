package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChatRepliesTest {

    private static String headingOfTheReplyTo(String asked) {
        String chat = "[15:32] <mara> " + asked.replace("\n", "\n[15:33] <mara> ")
                + "\n[18:26] <lena> the boat is back\n[18:30] <tom> good to hear\n[22:40] <Osk> mara: none for me.";
        return ReadClaims.of("2024-03-03.txt", chat).getLast().heading();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "who wants rain jackets?\nOsk? tom? piet?",
                "who wants rain jackets? anyone?",
                "who wants rain jackets?\ntom?\nwhat about you, Osk?"
            })
    void aCallOnSomebodyStandsForTheQuestionBeforeIt(String asked) {
        assertThat(headingOfTheReplyTo(asked)).contains("who wants rain jackets?");
    }

    @Test
    void anotherQuestionEndsTheOneBefore() {
        assertThat(headingOfTheReplyTo("who wants rain jackets?\nlunch?")).doesNotContain("jackets");
        assertThat(headingOfTheReplyTo("who wants rain jackets?\nI have tickets to give away\nOsk?"))
                .doesNotContain("jackets");
    }

    @ParameterizedTest
    @ValueSource(strings = {"and you?", "how?", "what?"})
    void aShortQuestionThatCallsOnNobodyIsANewOne(String question) {
        assertThat(headingOfTheReplyTo("who wants rain jackets?\n" + question)).doesNotContain("jackets");
    }
}
