package dev.darm.memory.claim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.crypto.SigningKey;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class WordSignatureTest {

    private static final SigningKey KEY = key(1);
    private static final String ALICE = WordSignature.name("alice", KEY.publicKey());
    private static final String TEXT = "The key of the pump hangs in the shed.";

    private static SigningKey key(int seed) {
        byte[] secret = new byte[SigningKey.LENGTH];
        Arrays.fill(secret, (byte) seed);
        return SigningKey.ofSecret(secret);
    }

    private static Passage word(String agent, String session, String unique, String text) {
        String number = AgentSource.number("2026-03-04", unique, List.of("pump"));
        return new Passage(
                new AgentSource(agent, "farm", session, number).uri(),
                1,
                "2026-03-04T09:15:00Z",
                text,
                Optional.empty());
    }

    private static String signature(SigningKey key) {
        return WordSignature.of(key, word(ALICE, "monday", "", TEXT)).toString();
    }

    @Test
    void aWordHoldsWithTheSignatureOfItsAgentOnly() {
        assertThat(ALICE)
                .startsWith("alice.key-")
                .satisfies(name -> assertThat(AgentSource.isName(name)).isTrue());
        assertThat(WordSignature.holds(word(ALICE, "monday", signature(KEY), TEXT)))
                .isTrue();
        assertThat(WordSignature.holds(word(ALICE, "monday", signature(key(2)), TEXT)))
                .isFalse();
        assertThat(WordSignature.holds(word(ALICE, "monday", "3f9a", TEXT))).isFalse();
        assertThat(WordSignature.holds(word("alice", "monday", "3f9a", TEXT))).isTrue();
    }

    @Test
    void aSignatureHoldsForItsTextAgentAndSessionOnly() {
        String signature = signature(KEY);
        assertThat(WordSignature.holds(word(ALICE, "monday", signature, "The key of the pump is lost.")))
                .isFalse();
        assertThat(WordSignature.holds(word(ALICE, "tuesday", signature, TEXT))).isFalse();
        assertThat(WordSignature.holds(word("bob" + ALICE.substring(5), "monday", signature, TEXT)))
                .isFalse();
    }

    @Test
    void anAddressThatOnlyLooksLikeThatOfAWordIsNone() {
        assertThat(WordSignature.holds(new Passage("agent:" + ALICE + "/notes", 1, "", TEXT, Optional.empty())))
                .isFalse();
    }
}
