package dev.darm.memory.encoding;

import static dev.darm.memory.encoding.ReadClaims.placed;
import static dev.darm.memory.encoding.ReadClaims.reading;
import static dev.darm.memory.encoding.ReadClaims.texts;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables of values, lists in JSON, and YAML: each record is one claim, on its own line. */
class RecordsTest {

    @ParameterizedTest
    @ValueSource(strings = {",", ";", "\t", "|"})
    void eachRowHasTheNamesOfItsColumns(String separator) {
        assertThat(placed("stock.csv", "Part,Shelf,Count\nWick,A2,40\n\nBurner,,3\n".replace(",", separator)))
                .containsExactly("2 [] Part: Wick; Shelf: A2; Count: 40", "4 [] Part: Burner; Count: 3");
    }

    @Test
    void quotesKeepCommasAndLinesTogether() {
        assertThat(placed(
                        "stock.csv",
                        "Part,Note,Price\nWick,\"flat, \"\"wide\"\"\nand long\",\"2,50\"\nBolt 5/8\",a | b,1\n"))
                .containsExactly(
                        "2 [] Part: Wick; Note: flat, \"wide\" and long; Price: 2,50",
                        "4 [] Part: Bolt 5/8\"; Note: a | b; Price: 1");
    }

    @Test
    void aDecimalCommaPartsNothing() {
        assertThat(texts("prices.csv", "Part;Price;Shelf\nWick;2,50;A2\nOil;11,90;B1\n"))
                .contains("Part: Oil; Price: 11,90; Shelf: B1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Stock of the shed,,\n", "Report,March\n"})
    void aTitleIsNoHead(String title) {
        assertThat(texts("stock.csv", title + "Part,Shelf,Count\nWick,A2,40\nOil,B1,1\n"))
                .contains("Part: Wick; Shelf: A2; Count: 40");
    }

    @Test
    void aFirstRowWithAnAmountIsNoHeadEither() {
        assertThat(texts("stock.csv", "Wick,A2,40\nOil,B1,1\n")).containsExactly("Wick — A2 — 40", "Oil — B1 — 1");
    }

    @Test
    void whereATableBreaksIsSaid() {
        assertThat(reading("stock.csv", "Part,Count,Shelf\nWick,40,A2\nOil,\"1,B1\n")
                        .leftOut())
                .hasValueSatisfying(why -> assertThat(why).startsWith("line 3 is left out: not CSV"));
    }

    @Test
    void soIsWhereItGetsTooLong() {
        assertThat(reading("log.csv", "Hour,Watts,Volts\n" + "1,2,3\n".repeat(200_000))
                        .leftOut())
                .hasValueSatisfying(why -> assertThat(why).startsWith("line 10002 is left out: so is all behind it"));
    }

    @Test
    void eachPartOfALongRecordHasItsName() {
        StringBuilder json = new StringBuilder("[{\"id\": 7, \"name\": \"Lantern\"");
        for (int i = 0; i < 60; i++) json.append(", \"property %d\": \"one of its many values\"".formatted(i));

        assertThat(texts("things.json", json + "}, {\"id\": 8, \"name\": \"Oil can\"}]"))
                .filteredOn(text -> text.contains("property"))
                .hasSize(2)
                .allMatch(text -> text.contains("name: Lantern"));
    }

    @Test
    void aListInJsonIsReadWhateverItsFields() {
        assertThat(placed("huts.json", """
                {"region": "Upper valley", "huts": [
                  {"name": "Larch", "beds": 12, "open": ["June", "July"], "water": {"source": "well"}, "keeper": null},
                  {"name": "Scree", "beds": 4, "paths": [{"to": "Larch", "hours": 3, "grade": "easy"}]}
                ]}"""))
                .containsExactly(
                        "1 [] region — Upper valley",
                        "2 [huts] name: Larch; beds: 12; open: June, July; water source: well",
                        "3 [huts] huts: name: Scree; beds: 4",
                        "3 [huts › Scree › paths] to: Larch; hours: 3; grade: easy");
    }

    @Test
    void jsonWithoutAListIsForPrograms() {
        assertThat(DocumentReader.read(
                        "package.json",
                        "{\"name\": \"wick\", \"scripts\": {\"test\": \"tap\"}}".getBytes(StandardCharsets.UTF_8),
                        Instant.EPOCH))
                .isInstanceOf(DocumentReader.Unreadable.class);
    }

    @Test
    void messagesHaveTheirSpeakerTheirTimeAndTheQuestionBeforeThem() {
        assertThat(placed("channel.json", """
                {"messages": [
                  {"id": "11", "timestamp": "2026-03-01T18:04:11.2+01:00", "content": "Who has the key of the shed?", "author": {"name": "m1", "nickname": "Marta"}},
                  {"sender_name": "Ivo", "timestamp_ms": 1772388360000, "content": "I left it with Rosa."}
                ]}"""))
                .containsExactly("3 [Ivo › Who has the key of the shed? › 2026-03-01 18:06] Ivo: I left it with Rosa.");
    }

    @Test
    void aBookingIsNoMessage() {
        assertThat(texts("cash.csv", "time,user,message,amount\n2026-03-01 10:00,Anna,Paid the rent,900\n"))
                .containsExactly("time: 2026-03-01 10:00; user: Anna; message: Paid the rent; amount: 900");
    }

    @Test
    void norIsAnItemOfAProgramme() {
        assertThat(texts("fair.csv", "time,speaker,content,room\n09:30,Anna,Opens the fair,Hall B\n"))
                .containsExactly("time: 09:30; speaker: Anna; content: Opens the fair; room: Hall B");
    }

    @Test
    void yamlHasRecordsSettingsAndComments() {
        assertThat(placed("shelf.yaml", """
                # The shelf stands in the cellar.
                # description: The shelf stands in the attic of the house
                gateway: &gate 10.0.0.1 # behind the door
                hosts:
                  basalt: {address: 10.0.0.7, route: *gate}
                  flint:
                    address: 10.0.0.8
                    disks: [sda, sdb]
                """))
                .containsExactly(
                        "1 [] The shelf stands in the cellar.",
                        "3 [] gateway — 10.0.0.1 (behind the door)",
                        "5 [hosts] basalt — address: 10.0.0.7; route: 10.0.0.1 (behind the door)",
                        "7 [hosts] flint — address: 10.0.0.8; disks: sda, sdb");
    }

    @Test
    void anAliasOfAListIsNamedAndNotFollowed() {
        assertThat(texts("a.yml", "days: &week [Mon, Tue]\nbackup: *week\nself: &me {again: *me}\n"))
                .contains("backup — as week", "self: again — as me");
    }

    @Test
    void whatIsNoYamlIsText() {
        assertThat(texts("chart.yaml", "{{ if .on }}: [\n\nThe chart needs two nodes.\n"))
                .contains("The chart needs two nodes.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "- {name: db, adminPassword: opensesame}",
                "- {name: DB_PASSWORD, value: opensesame}",
                "environment: [TZ=UTC, DB_PASSWORD=opensesame]",
                "passwords: {anna: opensesame, ivo: opensesame}",
                "secrets: {anna: {a: opensesame}}\nusers: {anna: {a: b}}",
                "store: postgres://keeper:opensesame@basalt/lamps",
                "client-key-data: opensesame",
                "- {Name: password, Value: opensesame}",
                "db: Server=basalt;Password=opensesame",
                "DB_PASS: opensesame"
            })
    void secretsAreNotRead(String yaml) {
        assertThat(reading("a.yaml", yaml).parts().getFirst().passages())
                .anyMatch(passage -> passage.text().contains("(not read)"))
                .noneMatch(passage -> passage.text().contains("opensesame"));
    }

    @Test
    void wordsThatOnlyLookLikeThemAre() {
        assertThat(texts("a.yaml", "- {tokenizer: words, max_tokens: 80, secretary: Rosa}"))
                .containsExactly("tokenizer: words; max_tokens: 80; secretary: Rosa");
    }

    @Provide
    Arbitrary<List<String>> marks() {
        return Arbitraries.of(
                        "a",
                        "b c",
                        "1",
                        ",",
                        ";",
                        "\"",
                        "\n",
                        "\n  ",
                        ": ",
                        "- ",
                        "[",
                        "]",
                        "{",
                        "}",
                        "&x ",
                        "*x",
                        "# ",
                        "|",
                        "`",
                        "\t",
                        "\uD83D\uDD11",
                        "\"a\":")
                .list()
                .ofMaxSize(40);
    }

    @Property(tries = 500)
    void anyTextIsReadOrRefused(@ForAll("marks") List<String> marks) {
        String text = String.join("", marks);
        for (String name : List.of("a.csv", "a.yaml", "a.json"))
            if (DocumentReader.read(name, text.getBytes(StandardCharsets.UTF_8), Instant.EPOCH)
                    instanceof DocumentReader.Readable)
                assertThat(ReadClaims.of(name, text))
                        .allMatch(claim -> claim.source().line() <= text.lines().count());
    }

    @Test
    void oneObjectOfJsonIsReadUnderItsName() {
        assertThat(ReadClaims.texts("boiler.json", """
                {
                  "model": "Vexa 24",
                  "service": {"firm": "Holm & Sons", "password": "tulip"}
                }
                """))
                .containsExactly(
                        "boiler: model \u2014 Vexa 24",
                        "boiler / service: firm \u2014 Holm & Sons",
                        "boiler / service: password \u2014 (not read)");
        assertThat(ReadClaims.texts("clock.json", "{\"name\": \"Hall clock\", \"made\": 1921}"))
                .contains("Hall clock: made \u2014 1921");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'dependencies': {'tallow': '1.0'}",
                "'mail': {'Authorization': 'none'}",
                "'MAPS_KEY': 'none'",
                "'auths': {}",
                "'store': 'AccountKey=none'"
            })
    void anObjectThatAProgramKeepsForItselfIsRefused(String field) {
        String object = ("{'name': 'wick', " + field + "}").replace('\'', '"');

        assertThat(DocumentReader.read("wick.json", object.getBytes(StandardCharsets.UTF_8), Instant.EPOCH))
                .isInstanceOf(DocumentReader.Unreadable.class);
    }
}
