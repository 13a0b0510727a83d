package dev.darm.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.metrics.Meter.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The catalogue of meters, its table in docs/metrics.md, and the keys of the status. */
class MeterTest {

    private static final Path PAGE = Path.of("docs/metrics.md");

    @Test
    void theTableOfThePageIsTheCatalogue() throws IOException {
        List<String> rows = Files.readAllLines(PAGE).stream()
                .filter(line -> line.startsWith("| `darm_"))
                .toList();

        assertThat(rows)
                .as("rows of %s; those of the catalogue are what it expects", PAGE)
                .containsExactlyElementsOf(
                        Arrays.stream(Meter.values()).map(MeterTest::row).toList());
    }

    private static String row(Meter meter) {
        return "| `%s` | %s | %s | %s | %s |"
                .formatted(
                        meter,
                        meter.kind().name().toLowerCase(java.util.Locale.ROOT),
                        meter.unit(),
                        meter.key().map(key -> "`" + key + "`").orElse(""),
                        meter.sentence());
    }

    /** Programs read them: a key that is gone or has another name breaks them. */
    @Test
    void theKeysOfTheStatusStayAsTheyAre() {
        assertThat(Arrays.stream(Meter.values()).map(Meter::key).flatMap(Optional::stream))
                .containsExactlyInAnyOrder(
                        "documents",
                        "documents to study",
                        "documents here only",
                        "documents lost",
                        "team agents",
                        "model calls",
                        "router outcomes",
                        "traces",
                        "policy states",
                        "branches",
                        "ltm claims",
                        "ltm bodies missing",
                        "ltm contests",
                        "voting refused",
                        "heads discounted",
                        "advised tau-c",
                        "advised high-stakes tau-c",
                        "ltm bodies forgotten",
                        "ltm held",
                        "ltm contested",
                        "ltm withdrawn",
                        "ltm superseded",
                        "ltm quarantined",
                        "questions",
                        "rrc hits",
                        "rrc hits from shards",
                        "rrc entries",
                        "rrc questions",
                        "vectors outdated",
                        "sentence vectors due",
                        "rrc shard entries",
                        "rrc shard questions",
                        "rrc shard lookups",
                        "rrc shard lookups late",
                        "broadcast copies",
                        "broadcast copy bytes",
                        "broadcast overhead bytes",
                        "broadcast requests",
                        "broadcast taken",
                        "broadcast repaired",
                        "broadcast refused",
                        "messages over quota",
                        "knowledge claims",
                        "stm claims",
                        "payloads waiting",
                        "vote syncs",
                        "block syncs",
                        "disk syncs",
                        "answers",
                        "recalls",
                        "jobs",
                        "jobs ended",
                        "judged answers",
                        "calibration error",
                        "reward earned",
                        "reward lost",
                        "replay cycles",
                        "replayed claims",
                        "ballots passed over",
                        "suspect claims",
                        "merged claims",
                        "postdated claims",
                        "vectors refused",
                        "abstentions",
                        "usual load percent",
                        "usual milliwatts",
                        "usual charge percent",
                        "usual free disk bytes",
                        "usual claims",
                        "usual of nodes");
    }

    @Test
    void namesFollowTheRulesOfPrometheus() {
        assertThat(Meter.values()).extracting(Meter::toString).doesNotHaveDuplicates();
        for (Meter meter : Meter.values()) {
            assertThat(meter.id()).matches("darm_[a-z]+(_[a-z]+)*");
            assertThat(meter.id().endsWith("_total"))
                    .as(meter + " ends in _total")
                    .isEqualTo(meter.kind() == Kind.COUNTER);
            for (String unit : List.of("bytes", "seconds"))
                assertThat(meter.id().replace("_total", "").endsWith("_" + unit))
                        .as(meter + " is in " + unit)
                        .isEqualTo(meter.unit().equals(unit));
            assertThat(meter.sentence()).matches("[A-Z].*\\.").doesNotContain("|", "\n");
        }
    }

    /** Prometheus has one type and one sentence for all that share a name. */
    @Test
    void metersOfOneNameDifferByTheValueOfOneLabel() {
        Map<String, List<Meter>> families = new HashMap<>();
        for (Meter meter : Meter.values())
            families.computeIfAbsent(meter.id(), none -> new ArrayList<>()).add(meter);

        for (List<Meter> family : families.values()) {
            assertThat(family)
                    .extracting(Meter::kind)
                    .containsOnly(family.getFirst().kind());
            assertThat(family)
                    .extracting(Meter::unit)
                    .containsOnly(family.getFirst().unit());
            assertThat(family)
                    .extracting(Meter::sentence)
                    .containsOnly(family.getFirst().sentence());
            assertThat(family)
                    .extracting(meter -> meter.label().map(Meter.Label::name))
                    .containsOnly(family.getFirst().label().map(Meter.Label::name));
        }
    }

    @Test
    void everyPartHasAMeterThatSaysWhetherItAnswers() {
        for (Part part : Part.values())
            assertThat(Meter.up(part)).hasToString("darm_part_up{part=\"" + part.word() + "\"}");
    }
}
