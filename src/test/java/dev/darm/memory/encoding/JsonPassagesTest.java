package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.claim.Passage;
import dev.darm.memory.encoding.DocumentReader.Readable;
import dev.darm.memory.encoding.DocumentReader.Unreadable;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** JSON gives the claims that it holds and is never a claim itself. Claims are written as line, heading in brackets, text. */
class JsonPassagesTest {

    private static DocumentReader.Reading read(String uri, String text) {
        return DocumentReader.read(uri, text.getBytes(StandardCharsets.UTF_8), Instant.EPOCH);
    }

    private static List<String> claims(String uri, String text) {
        return switch (read(uri, text)) {
            case Unreadable refused -> List.of();
            case Readable readable ->
                readable.parts().stream()
                        .flatMap(part -> part.passages().stream())
                        .flatMap(passage -> ClaimExtractor.extract(passage).stream())
                        .map(claim -> claim.source().line() + " [" + claim.heading() + "] "
                                + claim.claim().text())
                        .toList();
        };
    }

    private static final String GRAPH_IN_LINES = """
        {"type":"entity","name":"Nell_Ashby","entityType":"person","observations":["Mends clocks","Moved to Corrie in 2011"]}
        {"type":"entity","name":"Tide_House","entityType":"project","observations":["Small museum at the quay"]}
        {"type":"relation","from":"Nell_Ashby","to":"Tide_House","relationType":"works_for"}
        """;

    @ParameterizedTest
    @ValueSource(strings = {"memory.jsonl", "memory.json", "memory.txt"})
    void aMemoryGraphInLinesSaysWhatItsEntitiesAreSaidToDo(String uri) {
        assertThat(claims(uri, GRAPH_IN_LINES))
                .containsExactly(
                        "1 [person] Nell Ashby mends clocks",
                        "1 [person] Nell Ashby moved to Corrie in 2011",
                        "2 [project] Tide House: Small museum at the quay",
                        "3 [] Nell Ashby works for Tide House");
    }

    @Test
    void aMemoryGraphInOneObjectSaysTheSame() {
        String entities =
                GRAPH_IN_LINES.lines().limit(2).reduce((a, b) -> a + "," + b).orElseThrow();
        String relation = GRAPH_IN_LINES.lines().skip(2).findFirst().orElseThrow();

        assertThat(claims("graph.json", "{\"entities\":[%s],\"relations\":[%s]}".formatted(entities, relation)))
                .extracting(claim -> claim.substring(2))
                .containsExactlyElementsOf(claims("memory.jsonl", GRAPH_IN_LINES).stream()
                        .map(claim -> claim.substring(2))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Repairs accordions        | Ida repairs accordions
        Has two brothers          | Ida has two brothers
        Birthday: 3 March         | Ida: Birthday: 3 March
        Speed reader              | Ida: Speed reader
        Ida lives in Oslo         | Ida lives in Oslo
        Swims                     | Ida: Swims
        """)
    void anObservationIsSaidOfItsEntity(String observation, String claim) {
        assertThat(claims("m.jsonl", "{\"name\":\"Ida\",\"observations\":[\"%s\"]}".formatted(observation)))
                .containsExactly("1 [] " + claim);
    }

    @Test
    void aListOverSeveralLinesGivesAClaimAnObject() {
        String text = """
            [
              {
                "subject": "the weather mast",
                "relation": "has number",
                "object": "WM-12"
              },
              { "text": "The weather mast is painted red." },
              { "colour": "red" }
            ]
            """;

        assertThat(claims("facts.json", text))
                .containsExactly("2 [] the weather mast has number WM-12", "7 [] The weather mast is painted red.");
        assertThat(((Readable) read("facts.json", text)).leftOut())
                .hasValueSatisfying(
                        said -> assertThat(said).startsWith("line 8 is left out: expected a text, or a subject"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        package.json | {"name": "kettle", "port": 80}
        log.txt      | {"level": "info", "msg": "The pump started at ten."}
        facts.jsonl  | {"level": "info", "msg": "The pump started at ten."}
        cut.json     | [{"name": "kettle
        """)
    void jsonOfWhichNothingCanBeReadIsRefusedWithTheReason(String uri, String text) {
        assertThat(read(uri, text))
                .isInstanceOfSatisfying(
                        Unreadable.class,
                        refused -> assertThat(refused.reason()).startsWith("line 1 is left out: "));
    }

    @Test
    void severalEntriesThatAreLeftOutAreCounted() {
        assertThat(read("facts.jsonl", "[1]\n{\n{}\n"))
                .isInstanceOfSatisfying(
                        Unreadable.class,
                        refused -> assertThat(refused.reason())
                                .isEqualTo("3 of 3 entries are left out, the first on line 1: expected a JSON object"));
    }

    @Test
    void aTextThatOnlyBeginsLikeJsonStaysAText() {
        assertThat(Stream.of("{a} stands for the first of the letters.", "[1] The mast is painted red.")
                        .map(text -> claims("notes.txt", text).size()))
                .containsExactly(1, 1);
    }

    @Test
    void tomorrowIsADateWhereTheTimeIsKnown() {
        PassagesRead read = JsonPassages.ofLines(
                "a.jsonl",
                List.of("{\"text\": \"Nora: I was at the mill yesterday.\", \"time\": \"2026-05-08T19:20:00Z\"}"));

        assertThat(read.passages())
                .extracting(Passage::text)
                .containsExactly("Nora: I was at the mill yesterday (2026-05-07).");
    }

    /** A time is a part of the text by which a claim is known, and of no other length than others. */
    @Test
    void aFactOfAnotherAgeIsLeftOutAndTheOthersAreRead() {
        String facts = """
                {"text": "The pier is 9 m long.", "time": "+999999999-12-31T23:59:59Z"}
                {"text": "The quay is 30 m long.", "time": "2026-12-31T23:59:59Z"}
                {"text": "The mole is 70 m long.", "time": "-000001-12-31T23:59:59Z"}
                """;

        assertThat(claims("harbour.jsonl", facts)).singleElement().asString().contains("The quay is 30 m long");
    }
}
