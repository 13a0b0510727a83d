package dev.darm.gateway.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.codec.Hash;
import dev.darm.crypto.SigningKey;
import dev.darm.gateway.port.ProvenancePort.Word;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.claim.WordSignature;
import dev.darm.memory.encoding.ClaimExtractor;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ToldWordTest {

    private static final Instant NOW = Instant.parse("2026-03-04T09:15:00.250Z");
    private static final SigningKey KEY = SigningKey.ofSecret(new byte[SigningKey.LENGTH]);
    private static final String ALICE = WordSignature.name("alice", KEY.publicKey());

    private static ObjectNode body(String text) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("agent", ALICE)
                .put("session", "monday")
                .put("about", "Tern Relay")
                .put("text", text);
    }

    private static Word read(ObjectNode body) {
        return WordBody.read(body, new Caller(Optional.empty(), EnumSet.of(Right.WRITE)));
    }

    private static ObjectNode signed(String text) {
        ObjectNode body = body(text);
        return WordBody.with(body, ToldWord.sign(read(body), NOW, KEY).orElseThrow());
    }

    private static void refused(ObjectNode body, Instant now, String why) {
        assertThatExceptionOfType(Refusal.class)
                .isThrownBy(() -> ToldWord.taken(read(body), now, 0))
                .withMessageContaining(why);
    }

    @Test
    void aNodeTakesASignedWordAndEveryHeadReadsItsClaims() {
        ToldWord told = ToldWord.taken(read(signed("listens on port 4410")), NOW.plusSeconds(90), 0);

        assertThat(told.uri()).startsWith("agent:" + ALICE + "/-/monday/2026-03-04-");
        assertThat(told.passages())
                .singleElement()
                .satisfies(
                        passage -> assertThat(ClaimExtractor.extract(passage)).isNotEmpty());
    }

    @Test
    void headsReadNothingInAWordThatANodeMadeUp() {
        Passage told = ToldWord.taken(read(signed("listens on port 4410")), NOW, 0)
                .passages()
                .getFirst();
        Passage forged = new Passage(
                told.uri(), told.firstLine(), told.heading(), "Tern Relay listens on port 6666.", Optional.empty());

        assertThat(ClaimExtractor.extract(forged)).isEmpty();
    }

    @Test
    void aWordThatItsAgentDidNotSignLikeThisIsRefused() {
        refused(body("listens on port 4410"), NOW, "this is not signed");
        refused(signed("listens on port 4410").put("text", "listens on port 6666"), NOW, "not that of " + ALICE);
        refused(signed("listens on port 4410").put("agent", "alice"), NOW, "not that of alice");
        refused(signed("listens on port 4410"), NOW.plus(Duration.ofHours(1)), "here it is 2026-03-04T10:15:00Z");
    }

    @Test
    void aSignedWordHasARestToo() {
        ToldWord told = ToldWord.taken(read(signed("Tern Relay is old. Tern Relay has a mast.")), NOW, 0);
        Document word = new Document(told.uri(), NOW, told.passages());

        assertThat(ToldWord.rest(word, List.of(Claim.of("Tern Relay is old.").id())))
                .extracting(Word::text)
                .containsExactly("Tern Relay has a mast.");
    }

    private static ToldWord unsigned(String text, Instant now) {
        return ToldWord.taken(read(body(text).put("agent", "bob").put("kind", "radio")), now, 0);
    }

    @Test
    void aWordThatIsToldAgainHasTheSameAddressAndAnotherHasNot() {
        assertThat(unsigned("is old", NOW).uri())
                .isEqualTo(unsigned("is old", NOW.plusSeconds(40)).uri())
                .isNotEqualTo(unsigned("is new", NOW).uri());
    }

    @Test
    void theRestOfAWordMakesTheSameClaimsAboutTheSameThing() {
        ToldWord told = unsigned("Tern Relay listens on port 4410. Its key is in the shed. Ola has a second one.", NOW);
        Document word = new Document(told.uri(), NOW, told.passages());
        List<Hash> claims =
                ToldWord.claimsOf(word).stream().map(one -> one.claim().id()).toList();

        List<Word> rest = ToldWord.rest(word, claims.subList(0, 1));

        assertThat(rest).hasSize(2).allSatisfy(one -> {
            assertThat(one.about()).contains("Tern Relay");
            assertThat(one.kind()).contains("radio");
            assertThat(one.session()).contains("monday");
            assertThat(one.project()).isEmpty();
        });
        assertThat(ToldWord.taken(rest.getFirst(), NOW, 0)
                        .claims()
                        .getFirst()
                        .claim()
                        .text())
                .contains("Tern Relay", "key is in the shed")
                .doesNotContain("4410");
        assertThat(ToldWord.rest(word, claims)).isEmpty();
    }
}
