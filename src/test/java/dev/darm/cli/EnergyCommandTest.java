package dev.darm.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EnergyCommandTest {

    private static CannedNode.Ran run(String line) {
        return CannedNode.run(line.split(" "));
    }

    private static JsonNode json(String line) throws IOException {
        CannedNode.Ran ran = run(line + " --json");
        assertThat(ran.err()).isEmpty();
        return new ObjectMapper().readTree(ran.out());
    }

    @Test
    void theRuleIsThatOfThePaper() throws IOException {
        String line = "energy --load 140W --psh 5.5 --autonomy 48h --battery 9600Wh --peak 223W";
        JsonNode answer = json(line);

        assertThat(run(line).out())
                .contains(
                        "719 W",
                        "8,400 Wh",
                        "175 Ah at 48 V",
                        "lasts 54.9 hours at 140 W",
                        "lasts 34.4 hours at 223 W");
        assertThat(answer.path("panelWatts").asDouble()).isEqualTo(718.72);
        assertThat(answer.path("batteryAmpereHours").asDouble()).isEqualTo(175);
    }

    @Test
    void aPlaceTellsWhereTheRuleFails() throws IOException {
        JsonNode year = json("energy --load 140W --psh 5.5 --place berlin").path("year");

        assertThat(year.path("darkHours").asDouble()).isGreaterThan(1_000);
        assertThat(year.path("panelWattsForNone").asDouble()).isGreaterThan(1_500);
        assertThat(run("energy --load 140W --place berlin --panel 2x400w").out())
                .contains(
                        "In berlin, with panels of 800 W at a tilt of 53°",
                        "hours of a year are dark",
                        "none in all the years would be");
        assertThat(run("energy --load 6W --lat -34 --lon 18 --panel 400W --battery lifepo4-12v-100ah")
                        .out())
                .contains("no hour is dark", "the clouds are those of las-vegas");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "energy --load 140W | expected --psh, the hours of full sun",
                "energy --load 140kg --psh 5 | expected a number of W such as 140W or 0.14kW, found '140kg'",
                "energy --load -3W --psh 5 | found '-3W'",
                "energy --load 140Wh --psh 5 | found '140Wh'",
                "energy --load 140W --psh 55 | expected 0.1 to 16 hours of full sun a day, found 55",
                "energy --load 140W --psh 5 --autonomy 48 | a time with its unit, such as 48h",
                "energy --load 140W --psh 5 --autonomy 3h | lasts 3.0 hours at 140 W, which is less than a night (12"
                        + " hours)",
                "energy --load 140W --place berlin --battery 500Wh | every night would be dark; expected",
                "energy --load 140W --place atlantis | no 'atlantis' in hardware/places; there are berlin",
                "energy --load 140W --lat 50 | --lat and --lon go together",
                "energy --load 140W --lat 500 --lon 0 | expected --lat from -90 to 90",
                "energy --load 140W --place berlin --tilt 120 | expected --tilt from 0 to 90",
                "energy --load 140W --place berlin --battery 2xcoal | no 'coal' in hardware/batteries; there are",
                "energy --load 140W --weather nothing.epw | no weather file",
                "energy --load 140W --weather README.md | README.md is no weather file that DARM knows",
            })
    void whatCannotBeIsNamedWithWhatWasExpected(String line, String said) {
        CannedNode.Ran ran = run(line);

        assertThat(ran.err()).startsWith("darm: ").contains(said).doesNotContain("\tat ");
        assertThat(ran.exit()).isBetween(64, 66);
    }

    @Test
    void aFleetIsSizedForItsWork() throws IOException {
        JsonNode small = json("size --questions 1 --board pi-5");
        assertThat(small.path("nodes").asInt()).isEqualTo(4);
        assertThat(small.path("replicas").asInt()).isEqualTo(2);
        assertThat(small.path("derived").asBoolean()).isTrue();
        assertThat(small.path("wattHoursOfDay").asDouble()).isBetween(384.0, 400.0);

        assertThat(json("size --questions 1 --board pi-5 --bear 3")
                        .path("nodes")
                        .asInt())
                .isEqualTo(10);
        assertThat(json("size --questions 200000 --board pi-5 --weights 0,1,0")
                        .path("nodes")
                        .asInt())
                .isGreaterThan(4);
        JsonNode writing = json("size --questions 0.1 --written 20 --latency 20s");
        assertThat(writing.path("writers").asInt()).isPositive();
        assertThat(writing.path("slowestAnswerMs").asDouble()).isLessThan(20_000);
        assertThat(run("size --questions 5").out())
                .contains("bears       1 that lie", "by cost", "Derived from hardware/devices, not measured.");
    }

    @Test
    void aFleetOfThePapersLoadGetsThePapersPanelsAndBatteryAndIsToldWhereTheyFail() {
        assertThat(run("size --questions 1 --load 140W --psh 5.5 --place las-vegas --battery 9600Wh --peak 223W")
                        .out())
                .contains("719 W", "8,400 Wh", "175 Ah", "54.9 hours", "34.4 hours", "dark");
    }

    @Test
    void noPointOfTheFrontIsWorseThanAnother() throws IOException {
        JsonNode front = json("size --questions 100 --documents 100000").path("front");
        assertThat(front.size()).isGreaterThan(2);
        for (JsonNode one : front) {
            for (JsonNode other : front) {
                boolean worse = one.path("answerMs").asDouble()
                                > other.path("answerMs").asDouble()
                        && one.path("wattHoursOfDay").asDouble()
                                > other.path("wattHoursOfDay").asDouble()
                        && one.path("replicas").asInt() > other.path("replicas").asInt();
                assertThat(worse).as("%s and %s", one, other).isFalse();
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "size --questions 1 --energy 100Wh | no fleet of these boards fits; this would: --energy",
                "size --questions 1 --written 50 --latency 1s --board pi-5 --board x86-mini-server | this would: --latency",
                "size --questions 1 --written 50 --latency 1s --board pi-5 --board x86-mini-server --energy 10Wh | with --energy",
                "size --questions 1e6 --written 100 --latency 1us --board pi-4 | are too few for so much work",
                "energy --load 140W --psh 5.5 --battery 9600W | --battery: ",
                "energy --load 140W --place berlin --panel 800Wh | --panel: ",
                "size --questions 0 | expected --questions from 0.001 to 1,000,000, found 0.0",
                "size --questions 1 --bear 40 | expected --bear from 0 to 33",
                "size --questions 1 --board cray | no device profile 'cray' in hardware/devices",
                "size --questions 1 --weights 1,2 | expected three numbers",
            })
    void whereNothingFitsItSaysWhatWould(String line, String said) {
        CannedNode.Ran ran = run(line);

        assertThat(ran.err()).startsWith("darm: ").contains(said).doesNotContain("\tat ");
        assertThat(ran.exit()).isBetween(64, 65);
    }

    @Test
    void batteriesAndPanelsMayBeNamedAsTheirLabelsDo() {
        String hut = "energy --load 20W --place berlin ";

        assertThat(run(hut + "--battery 2x100Ah --volts 12V --panel 2x430W").out())
                .isEqualTo(run(hut + "--battery 2400Wh --volts 12 --panel 860W").out())
                .contains("860 W", "Ah at 12 V");
        assertThat(run(hut + "--battery lead-acid-12v-100ah").out()).contains("Ah at 12 V");
        assertThat(run(hut + "--battery 100Ah").err()).contains("needs --volts");
    }
}
