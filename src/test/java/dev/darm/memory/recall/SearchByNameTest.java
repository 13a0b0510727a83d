package dev.darm.memory.recall;

import static dev.darm.memory.recall.RecallCoreTest.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.claim.LongTermEntry.Standing;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A quick search for a rare name goes by the words, and every other one by vectors as well. */
class SearchByNameTest {

    private static List<String> found(Bench memory, String text) throws IOException {
        return ((Found.Context) memory.glance(text, MemoryFilter.NONE))
                .candidates().stream().map(one -> one.claim().text()).toList();
    }

    private static Bench workshop() throws IOException {
        Bench memory = new Bench();
        memory.learn(entry("Pelliness repairs accordions.", Standing.HELD));
        memory.learn(entry("Pellinor keeps bees.", Standing.HELD));
        memory.learn(entry("Ada Pelliness opens at nine.", Standing.HELD));
        for (int i = 0; i < 40; i++) memory.learn(entry("Marlow owns boat " + i + ".", Standing.HELD));
        return memory;
    }

    @ParameterizedTest
    @ValueSource(strings = {"What does Pelliness do?", "Pelliness", "Ada Pelliness", "what does Pelliness repair"})
    void allThatIsSaidOfARareNameIsFoundWithoutTheEncoder(String text) throws IOException {
        try (Bench memory = workshop()) {
            assertThat(found(memory, text))
                    .containsExactlyInAnyOrder("Pelliness repairs accordions.", "Ada Pelliness opens at nine.");
            assertThat(memory.encodedQuestions()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Which instruments does Pelliness mend?", // other words
                "What does Marlow own?", // a name that many claims have
                "who keeps bees", // no name
                "What does Pelinor do?" // a slip of the pen
            })
    void theEncoderIsAskedOnceWhereWordsMayMissSomething(String text) throws IOException {
        try (Bench memory = workshop()) {
            assertThat(found(memory, text)).isNotEmpty();
            assertThat(memory.encodedQuestions()).isOne();
        }
    }

    @Test
    void whoeverWaitsForTheRerankerGetsVectorsToo() throws IOException {
        try (Bench memory = workshop()) {
            memory.look("What does Pelliness do?");

            assertThat(memory.encodedQuestions()).isOne();
        }
    }

    @Test
    void aQuickSearchLooksAtTenForEachThatIsWantedAndAtFiftyAtLeast() throws IOException {
        try (Bench memory = workshop()) {
            for (int i = 40; i < 120; i++) memory.learn(entry("Marlow owns boat " + i + ".", Standing.HELD));
            List<Integer> sizes = new ArrayList<>();
            for (int most : new int[] {1, 5, 8, Integer.MAX_VALUE}) {
                var found = (Found.Context) memory.glance("Who owns boat 119?", Care.quickFor(most), MemoryFilter.NONE);
                assertThat(found.candidates().getFirst().claim().text()).isEqualTo("Marlow owns boat 119.");
                sizes.add(found.candidates().size());
            }
            assertThat(sizes).containsExactly(50, 50, 80, 100);
        }
    }
}
