package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.recall.Found;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The order in which {@code recall} shows what it found. */
class FindTest {

    private static final String CHAT = """
        [2026-03-04 18:07] Nora: How often do you go swimming these days?
        [2026-03-04 18:08] Emil: Three times a week, mostly before work.
        [2026-04-20 09:00] Emil: The bus was late again this morning.
        [2026-04-20 09:01] Nora: Mine broke down near the bridge.
        [2026-05-12 12:30] Emil: I cooked a lentil soup for the neighbours.
        [2026-05-12 12:31] Nora: They must have been glad of it.
        [2026-06-02 12:30] Emil: I cooked a mushroom stew for the choir.
        """;

    private static List<Find> recall(String text) throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn("chat.txt", CHAT);
            return Find.of(text, (Found.Context) agent.memory.look(text), 5);
        }
    }

    private static List<String> texts(List<Find> finds) {
        return finds.stream().map(find -> find.claim().claim().text()).toList();
    }

    @Test
    void aReplyGoesBeforeOtherWordsOfItsSpeaker() throws IOException {
        assertThat(texts(recall("How often does Emil go swimming?")).getFirst()).contains("Three times");
    }

    @Test
    void theMessageOfTheDayThatIsAskedAboutGoesFirst() throws IOException {
        assertThat(texts(recall("What did Emil cook on May 12?")).getFirst()).contains("lentil");
        assertThat(texts(recall("What did Emil cook in June?")).getFirst()).contains("mushroom");
    }

    @Test
    void scoresLieBetweenNoughtAndOneAndTellFindsApart() throws IOException {
        assertThat(recall("What did Emil cook for the choir?"))
                .extracting(Find::score)
                .hasSizeGreaterThan(2)
                .doesNotHaveDuplicates()
                .allSatisfy(score -> assertThat(score).isStrictlyBetween(0.0, 1.0));
    }
}
