package dev.darm.gateway.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.memory.claim.ExtractedClaim;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExportedMemoryTest {

    private static ExtractedClaim told(ObjectNode body) {
        Caller ada = new Caller(Optional.of("ada"), EnumSet.of(Right.WRITE));
        return ToldWord.taken(WordBody.read(body, ada), Instant.parse("2026-03-04T09:15:00Z"), 0)
                .claims()
                .getFirst();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Mila_Roos | person |          | Repairs accordions
        Mila_Roos | person |          | Favourite colour is green
        Mila_Roos |        |          | Mila Roos lives in Emden.
        __init__  | method |          | Opens the socket
        Jonas_Roos | person |         | Favourite colour is green
        Mila_Roos |        | works_at | Nordwind_Yard
                  |        |          | The crane lifts two tonnes.
        """)
    void aWordComesBackAsTheSameClaimAboutTheSameThing(String about, String kind, String relation, String text) {
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("text", text);
        if (about != null) body.put("about", about);
        if (kind != null) body.put("kind", kind);
        if (relation != null) body.put("relation", relation);
        ExtractedClaim before = told(body);
        ObjectNode entry = JsonNodeFactory.instance
                .objectNode()
                .put("id", before.claim().id().hex())
                .put("text", before.claim().text())
                .put("standing", "HELD");
        before.claim()
                .triple()
                .ifPresent(triple -> entry.putObject("triple")
                        .put("subject", triple.subject())
                        .put("relation", triple.relation())
                        .put("object", triple.object()));
        entry.putArray("sources").addObject().put("uri", before.source().uri()).put("heading", before.heading());
        ExportedMemory memory = new ExportedMemory(Optional.empty());
        memory.add(entry);

        ExtractedClaim after = told(memory.words().getFirst().body());

        assertThat(after.claim()).isEqualTo(before.claim());
        assertThat(after.heading()).isEqualTo(before.heading());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        HELD      | agent:ina/-/-/2026-01-01-1 | KNOWN
        HELD      | agent:tom/-/-/2026-01-01-1 | NEW
        HELD      | agent:ina/shop/-/2026-01-01-1 | NEW
        WITHDRAWN | agent:ina/-/-/2026-01-01-1 | WITHDRAWN
        """)
    void onlyAWordThatIsNeitherSaidNorTakenBackIsNew(String standing, String uri, ExportedMemory.State state) {
        ObjectNode none = JsonNodeFactory.instance.objectNode();

        assertThat(new ExportedMemory.Word("id", "ina", "-", none, none).state(standing, Stream.of(uri)))
                .isEqualTo(state);
    }

    @ParameterizedTest
    @CsvSource({"agent:ann/-/-/2026-01-01-1", "notes/ports.md"})
    void aCopyOfWhatTheFleetHasFromTheSameSourceIsNoSecondWitness(String uri) {
        ObjectNode source = JsonNodeFactory.instance.objectNode().put("uri", uri);
        ExportedMemory.Word copy = new ExportedMemory.Word("id", "copier", "-", source, source);

        assertThat(copy.state("HELD", Stream.of(uri))).isEqualTo(ExportedMemory.State.KNOWN);
        assertThat(copy.state("HELD", Stream.of("agent:ben/-/-/2026-01-02-1"))).isEqualTo(ExportedMemory.State.NEW);
    }

    private static ObjectNode entry(String id, String text, String... times) {
        ObjectNode entry = JsonNodeFactory.instance
                .objectNode()
                .put("id", id.repeat(64))
                .put("text", text)
                .put("standing", "HELD");
        for (String time : times)
            entry.withArray("sources")
                    .addObject()
                    .put("uri", "agent:ina/-/-/2026-01-01-" + time.hashCode())
                    .put("heading", time);
        return entry;
    }

    @Test
    void wordsComeInTheOrderInWhichTheyWereLastTold() {
        ExportedMemory memory = new ExportedMemory(Optional.empty());
        memory.add(entry("a", "Ivo moved from Celle to Gotha.", "2026-01-01T10:00:02Z"));
        memory.add(entry("b", "Ivo lives in Celle.", "2026-01-01T10:00:01Z", "2026-01-01T10:00:03Z"));

        assertThat(memory.words())
                .map(word -> word.datedBody().path("said").asText() + " "
                        + word.body().path("text").asText())
                .containsExactly(
                        "2026-01-01T10:00:02Z Ivo moved from Celle to Gotha.",
                        "2026-01-01T10:00:03Z Ivo lives in Celle.");
    }

    @ParameterizedTest
    @CsvSource({
        "ina, 2026-01-01T10:00:00Z, cannot date",
        ", yesterday, 'said'",
        ", +12026-01-01T10:00:00Z, 'said'",
        ", 1969-01-01T10:00:00Z, 'said'"
    })
    void onlyTheOperatorDatesAWordAndOnlyByATime(String agent, String said, String why) {
        ObjectNode body = JsonNodeFactory.instance
                .objectNode()
                .put("agent", "ina")
                .put("text", "Ivo lives in Celle.")
                .put("said", said);

        assertThatThrownBy(() -> WordBody.read(body, new Caller(Optional.ofNullable(agent), EnumSet.of(Right.WRITE))))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining(why);
    }

    @ParameterizedTest
    @CsvSource({"mover, 0", "aide@gus, 0", "aide@ida, 1"})
    void anAgentImportsNoWordThatWasToldForAnotherUser(String importer, int taken) {
        ObjectNode entry = JsonNodeFactory.instance
                .objectNode()
                .put("id", "a".repeat(64))
                .put("text", "My bicycle is green.")
                .put("standing", "HELD");
        entry.putArray("sources").addObject().put("uri", "agent:helper@ida/-/-/2026-01-01-1");
        ExportedMemory memory = new ExportedMemory(Optional.of(importer));

        memory.add(entry);

        assertThat(memory.words()).hasSize(taken);
        assertThat(memory.ofOtherUsers()).isEqualTo(1 - taken);
    }

    @Test
    void aDocumentThatTheFleetHoldsIsNotFedAgainUnderAnotherName() {
        String id = "a".repeat(64);
        ObjectNode entry = JsonNodeFactory.instance
                .objectNode()
                .put("id", id)
                .put("text", "The pump is red.")
                .put("standing", "HELD");
        entry.putArray("sources").addObject().put("uri", "/notes/here.md");
        entry.withArray("sources").addObject().put("uri", "/notes/elsewhere.md");
        ExportedMemory memory = new ExportedMemory(Optional.empty());
        memory.add(entry);

        memory.passOver(id, "HELD", Stream.of("/notes/here.md", "imported/all.jsonl/notes/elsewhere.md"));

        assertThat(memory.documents("all.jsonl")).containsOnlyKeys("imported/all.jsonl/notes/elsewhere.md");
        assertThat(memory.known()).isOne();
    }

    @Test
    void whatAnAgentImportsStaysWithItsProjects() {
        ObjectNode entry = JsonNodeFactory.instance
                .objectNode()
                .put("id", "a".repeat(64))
                .put("text", "The pump is red.")
                .put("standing", "HELD");
        for (String teller : List.of("ina/shop", "tom/shop", "tom/blog"))
            entry.withArrayProperty("sources").addObject().put("uri", "agent:" + teller + "/-/2026-01-01-1");
        ExportedMemory memory = new ExportedMemory(Optional.of("ada"));

        memory.add(entry);

        assertThat(memory.words())
                .map(word -> word.agent() + "/" + word.project())
                .containsExactlyInAnyOrder("ada/shop", "ada/blog");
    }

    @Test
    void anObservationComesBackWithoutTheKindAndTheNameBeforeIt() {
        ExtractedClaim first = told(JsonNodeFactory.instance
                .objectNode()
                .put("about", "Otter")
                .put("kind", "person")
                .put("text", "Plays chess. Owns a boat."));
        ObjectNode entry =
                JsonNodeFactory.instance.objectNode().put("text", first.claim().text());
        ObjectNode source = entry.objectNode().put("uri", first.source().uri()).put("heading", first.heading());

        assertThat(new ExportedMemory.Word("id", "ada", "-", entry, source)
                        .body()
                        .path("text")
                        .asText())
                .isEqualTo("Plays chess.");
    }
}
