package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.recall.Breadth;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.MemoryFilter;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A large memory answers a question in its own words from a few claims, and as it would from all. */
class NarrowSearchTest {

    private static final String HOME = "Where does Jorun live?";

    private static AgentWithNotes memory(int narrowFrom) throws IOException {
        AgentWithNotes agent =
                new AgentWithNotes(Optional.empty(), Optional.empty(), "darm.recall.narrow-from = " + narrowFrom);
        agent.learn("2026-01-05.md", "Jorun lives in Celle.\n");
        for (String thing : List.of("harp", "canoe", "kiln", "loom", "lathe", "tuba", "tandem", "scythe"))
            agent.learn(thing + ".md", "Jorun owns a " + thing + ".\n");
        return agent;
    }

    @Test
    void onlyALargeMemoryIsSearchedNarrowly() throws IOException {
        try (AgentWithNotes small = memory(10);
                AgentWithNotes large = memory(9)) {
            assertThat(large.ask(HOME).text()).isEqualTo(small.ask(HOME).text()).contains("Celle");
            assertThat(large.narrow).containsExactly(true);
            assertThat(small.narrow).containsExactly(false);
        }
    }

    @Test
    void theEndOfAStateIsFoundThoughItHasOnlyTheName() throws IOException {
        try (AgentWithNotes agent = memory(0)) {
            agent.learn("2026-06-09.md", "Jorun has just moved from Celle to Gotha.\n");

            assertThat(agent.ask(HOME).text()).contains("Gotha");
            assertThat(agent.narrow).containsExactly(true, false);
            assertThat(agent.memory.statistics().lookups()).isEqualTo(1);
            assertThat(agent.memory.statistics().rrcMisses()).isEqualTo(1);
        }
    }

    @Test
    void claimsWithOnlyTheNameAreNotJudged() throws IOException {
        try (AgentWithNotes agent = memory(0)) {
            Found found = agent.memory.askUnread(HOME, MemoryFilter.NONE, Breadth.NARROW);

            assertThat(((Found.Context) found).candidates())
                    .extracting(one -> one.claim().text())
                    .containsExactly("Jorun lives in Celle.");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"The Tarn Regatta begins at 8 pm.", "The Tarn Regatta was cancelled."})
    void butOneThatSaysOtherwiseInOtherWordsIs(String later) throws IOException {
        try (AgentWithNotes agent = memory(0)) {
            agent.learn("2026-02-01.md", "The Tarn Regatta starts at 6 pm.\n");
            agent.learn("2026-03-01.md", later + "\n");

            Found found =
                    agent.memory.askUnread("When does the Tarn Regatta start?", MemoryFilter.NONE, Breadth.NARROW);

            assertThat(((Found.Context) found).narrow()).isTrue();
            assertThat(((Found.Context) found).candidates())
                    .anyMatch(one -> one.claim().text().equals(later));
        }
    }

    @Test
    void whereTooManyStatesMayHaveEndedAllOfMemoryIsSearched() throws IOException {
        try (AgentWithNotes agent = memory(0)) {
            for (int shelf = 1; shelf <= 9; shelf++)
                agent.learn("shelf" + shelf + ".md", "Jorun fixed shelf " + shelf + " of the barn.\n");

            assertThat(agent.ask(HOME).text()).contains("Celle");
            assertThat(agent.narrow).containsExactly(false);
        }
    }

    @Test
    void soItIsForAnotherValueAWordThatNoClaimOnTheNameHasAndAThingOfNoKind() throws IOException {
        try (AgentWithNotes agent = memory(0)) {
            agent.learn("2026-06-09.md", "Jorun lives in Gotha.\n");
            agent.learn("fees.md", "The fee is twelve euros.\n");

            assertThat(agent.ask(HOME).text()).contains("Gotha");
            assertThat(agent.narrow).containsExactly(true, false);
            agent.ask("How much is the fee of Jorun?");
            assertThat(agent.narrow).containsExactly(false);
            agent.ask("Which harp does Jorun own?");
            assertThat(agent.narrow).containsExactly(false);
        }
    }
}
