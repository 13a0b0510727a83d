package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.cli.encoder.Sentences;
import dev.darm.memory.recall.Care;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.MemoryFilter;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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

    @Test
    void aWordThatOccursNowhereFindsNothing() throws IOException {
        assertThat(texts(recall("Xylqorv"))).isEmpty();
    }

    /** The vectors of these lie so close that the nearest is any of them. */
    @Test
    void anAgentsWordOnACodeGoesBeforeWhatDocumentsSayOfOthers() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.of(new Sentences()))) {
            agent.learn(
                    "stations.md",
                    IntStream.of(160, 1610, 1620, 1670, 2160, 6120, 1260)
                            .mapToObj(one -> "Station Q%d listens on port %d.".formatted(one, 20_000 + one))
                            .collect(Collectors.joining("\n\n")));
            agent.learn("agent:bob/-/-/1", "Station Z162 was sold.");
            agent.learn("agent:ann/-/-/1", "Station Q162 listens on port 20162.");
            String question = "Which port does Station Q162 listen on?";

            Found found = agent.memory.glance(question, Care.quickFor(5), MemoryFilter.NONE);

            assertThat(texts(Find.of(question, (Found.Context) found, 5)).getFirst())
                    .contains("Q162 ");
        }
    }

    @Test
    void aDocumentGoesBeforeAnAgentThatSaysAsMuch() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn("agent:ann/-/-/1", "The boiler stands in the attic.");
            agent.learn("house.txt", "The boiler stands in the cellar.");
            String question = "Where does the boiler stand?";

            assertThat(texts(Find.of(question, (Found.Context) agent.memory.look(question), 5)))
                    .containsExactly("The boiler stands in the cellar.", "The boiler stands in the attic.");
        }
    }
}
