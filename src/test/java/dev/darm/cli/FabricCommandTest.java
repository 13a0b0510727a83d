package dev.darm.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.deployment.NodeApi;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class FabricCommandTest {

    private static final long NOON = Instant.parse("2026-06-01T12:00:00Z").getEpochSecond();

    private static final String STATUS = """
            {"node": "node-1", "uptimeSeconds": 7200, "members": [
               {"name": "node-1", "roles": ["head", "edge"], "reachable": true},
               {"name": "node-3", "roles": ["compute"], "reachable": false}],
             "absent": ["node-2", "node-4"], "asleep": {"node-4": "2026-06-02T06:30:00Z"}, "counts": {"answers": 100, "abstentions": 28}}\
            """;

    private static final String POWER = """
            {"supply": "BATTERY", "watts": 4.24, "wattsFrom": "hwmon ina219", "charge": 0.81, "secondsLeft": 18000, "celsius": 48.2}\
            """;

    private static final String ENERGY = """
            {"joulesADay": 345600, "joulesAnAnswer": 400, "joulesAClaim": 240, "without": ["node-2"]}\
            """;

    /** A node with its last two moments, up to noon. */
    private static ObjectNode node(String name) {
        ObjectNode node = NodeApi.JSON.createObjectNode().put("name", name);
        node.putArray("times").add(NOON - 60).add(NOON);
        node.putArray("processor").add(0.5).add(0.12);
        node.putArray("uplinkMillis").add(3).add(0.84);
        return node;
    }

    private static List<String> table(String energy, ObjectNode... vitals) throws IOException {
        TreeMap<String, JsonNode> known = new TreeMap<>();
        for (ObjectNode node : vitals) known.put(node.path("name").asText(), node);
        return FabricTable.lines(
                FabricReport.of(List.of(NodeApi.JSON.readTree(STATUS)), known, NodeApi.JSON.readTree(energy)),
                Instant.ofEpochSecond(NOON).plusSeconds(7_200),
                ZoneOffset.UTC);
    }

    @Test
    void aNodeThatDidNotWakeStandsThereWithTheReasonThatAnyNodeKnows() throws IOException {
        ObjectNode waker = (ObjectNode) NodeApi.JSON.readTree(STATUS);
        waker.putObject("givenUp").put("node-4", "did not wake after 4 tries: the switch refuses");
        ObjectNode report = FabricReport.of(
                List.of(NodeApi.JSON.readTree(STATUS), waker), new TreeMap<>(), NodeApi.JSON.readTree(ENERGY));

        assertThat(FabricTable.lines(report, Instant.ofEpochSecond(NOON), ZoneOffset.UTC))
                .contains("node-4  did not wake after 4 tries: the switch refuses");
    }

    @Test
    void aWarningStandsOnceBehindAllNodesThatHaveIt() throws IOException {
        ObjectNode here = node("node-1");
        here.putObject("power").putArray("warnings").add("the supply is weak").add("the battery is silent");

        assertThat(table(ENERGY, here))
                .containsSubsequence("node-1  warning: the supply is weak", "node-1  warning: the battery is silent");
    }

    @Test
    void theTableShowsWhoIsHereAndSinceWhenTheOthersAreAway() throws IOException {
        ObjectNode here = node("node-1");
        here.set("power", NodeApi.JSON.readTree(POWER));

        assertThat(table(ENERGY, here, node("node-2")))
                .containsExactly(
                        "node    role       load  heat   watts  battery       uplink",
                        "node-1  head edge  12 %  48 °C  4.2 W  81 %, in use  0.8 ms",
                        "node-2  away since 2026-06-01 12:00, for about 2 h",
                        "node-3  away",
                        "node-4  sleeps until 2026-06-02 06:30",
                        "",
                        "node-1  battery lasts about 5 h",
                        "node-1  watts: hwmon ina219",
                        "",
                        "The fleet uses 345.6 kJ a day (0.10 kWh), 400 J an answer, 240 J a promoted claim; not measured: node-2.");
    }

    @Test
    void aNodeFarFromWhatIsUsualInTheFleetStandsOut() throws IOException {
        ObjectNode status = (ObjectNode) NodeApi.JSON.readTree(STATUS);
        status.withObject("counts")
                .put("usual of nodes", 4)
                .put("usual load percent", 45)
                .put("usual milliwatts", 4_100);
        TreeMap<String, JsonNode> known = new TreeMap<>();
        known.put("node-1", node("node-1").set("power", NodeApi.JSON.readTree("{\"watts\": 9.5}")));

        JsonNode report = FabricReport.of(List.of(status), known, MissingNode.getInstance());

        assertThat(report.path("nodes").path(0).path("standsOut")).hasToString("{\"load\":0.45,\"watts\":4.1}");
        assertThat(FabricTable.lines(report, Instant.ofEpochSecond(NOON), ZoneOffset.UTC))
                .contains("node-1  load stands out (usual: 45 %), watts stand out (usual: 4.1 W)");
        status.withObject("counts").put("usual load percent", 14).put("usual milliwatts", 8_000);
        assertThat(FabricReport.of(List.of(status), known, MissingNode.getInstance())
                        .toString())
                .doesNotContain("standsOut");
    }

    @Test
    void withAForecastItShowsUntilWhenABatteryLasts() throws IOException {
        ObjectNode dark = node("node-1");
        ObjectNode power = (ObjectNode) NodeApi.JSON.readTree(POWER);
        dark.set("power", power.put("leastCharge", 0).put("secondsToSun", 61_200));
        assertThat(table(ENERGY, dark)).contains("node-1  battery lasts until 19:00, sun at 07:00");

        power.remove("secondsLeft");
        power.put("leastCharge", 0.3).put("secondsToSun", 0);
        assertThat(table(ENERGY, dark)).contains("node-1  battery lasts the next 24 h");
    }

    @Test
    void ofMachinesThatShareABatteryItIsSaidOnceHowLongItLasts() throws IOException {
        ObjectNode report = NodeApi.JSON.createObjectNode();
        ArrayNode nodes = report.putArray("nodes");
        for (String name : List.of("hut-1", "hut-2"))
            nodes.addObject().put("name", name).put("here", true).set("power", NodeApi.JSON.readTree(POWER));

        assertThat(FabricTable.lines(report, Instant.ofEpochSecond(NOON), ZoneOffset.UTC))
                .contains("hut-1, hut-2  battery lasts about 5 h", "hut-1, hut-2  watts: hwmon ina219");
    }

    @Test
    void withoutSensorsTheTableSaysWhatNamesThem() throws IOException {
        assertThat(table("", node("node-1")))
                .containsExactly(
                        "node    role       load  uplink",
                        "node-1  head edge  12 %  0.8 ms",
                        "node-2  away",
                        "node-3  away",
                        "node-4  sleeps until 2026-06-02 06:30",
                        "",
                        "No node knows what its machine draws. darm.fabric.sensors names what tells it, such as \"profile:laptop\" for an estimate.");
    }

    @Test
    void oneNodeThatAnswersIsEnough() throws IOException {
        try (CannedNode node = new CannedNode()) {
            ObjectNode fleet = NodeApi.JSON.createObjectNode();
            fleet.putArray("nodes").add(node("node-1"));
            fleet.set("energy", NodeApi.JSON.readTree(ENERGY));
            node.says("/darm/status", 200, STATUS).says("/darm/fleet", 200, fleet.toString());

            CannedNode.Ran ran = node.darm("fabric", "--json");

            assertThat(ran.exit()).isZero();
            JsonNode report = NodeApi.JSON.readTree(ran.out());
            assertThat(report.path("energy").path("joulesADay").asLong()).isEqualTo(345_600);
            assertThat(report.path("nodes").path(0).path("load").asDouble()).isEqualTo(0.12);
            assertThat(node.darm("fabric").out()).contains("node-1", "The fleet uses 345.6 kJ a day");
        }
    }

    @Test
    void whenNoNodeAnswersThatIsSaid() {
        CannedNode.Ran ran = CannedNode.run("fabric", "--token", "none", "--node", "127.0.0.1:1");

        assertThat(ran.exit()).isEqualTo(69);
        assertThat(ran.err()).contains("no node answers at 127.0.0.1:1");
    }
}
