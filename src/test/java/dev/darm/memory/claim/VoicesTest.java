package dev.darm.memory.claim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.codec.Hash;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VoicesTest {

    private static Voices voices(String... uris) {
        return Voices.of(Arrays.stream(uris)
                .map(uri -> new SourceRef(uri, 1, Hash.of(uri)))
                .toList());
    }

    private static String word(String agent, int number) {
        return new AgentSource(agent, AgentSource.NONE, "monday", "2026-03-04-" + number).uri();
    }

    @Test
    void anAgentThatRepeatsItselfIsOneVoice() {
        assertThat(voices(word("alice", 1), word("alice", 2), "a.md", "a.md#part-2"))
                .isEqualTo(voices(word("alice", 3), "a.md"));
    }

    @Test
    void oneAgentDoesNotContestWhatADocumentSays() {
        Voices document = voices("a.md");

        assertThat(voices(word("mallory", 1), word("mallory", 2)).mayContest(document))
                .isFalse();
        assertThat(voices(word("alice", 1), word("bob", 1)).mayContest(document))
                .isTrue();
        assertThat(document.mayContest(voices(word("alice", 1), word("bob", 1))))
                .isTrue();
    }

    @Test
    void agentsContestNoMoreAgentsThanTheyAre() {
        Voices two = voices(word("alice", 1), word("bob", 1));

        assertThat(voices(word("mallory", 1)).mayContest(two)).isFalse();
        assertThat(voices(word("mallory", 1)).mayContest(voices(word("alice", 1))))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "notes/a.md, notes/a.md, true",
        "notes/a.md, notes/a.md#part-2, true",
        "notes/a, notes/a.md, false",
        "in.mbox, in.mbox#a@b, true",
        "book, book#volume-2, true",
        "notes/C, notes/C#/a.md, false",
        "Inbox, Inbox#2026-03-02-9f3a, true",
        "notes/, notes/a.md, true",
        "notes, notes/a.md, true",
        "agent:al, agent:alice/-/-/1, false",
        "agent:alice, agent:alice/-/-/1, true",
        "agent:, agent:alice/-/-/1, true",
        "notes/a.md, notes/b.md, false"
    })
    void aScopeCoversWhatLiesInIt(String scope, String uri, boolean covered) {
        assertThat(new SourceScope(scope).covers(uri)).isEqualTo(covered);
    }
}
