package dev.darm.energy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class HourlyWeatherTest {

    private static final String NSRDB = "Year,Month,Day,Hour,Minute,DHI,Temperature,DNI,GHI";

    /** In kWh/m² over the year 2026. */
    private static double year(Sky sky) {
        Instant moment = Instant.parse("2026-01-01T00:30:00Z");
        double sum = 0;
        for (int hour = 0; hour < 8_760; hour++)
            sum += sky.at(moment.plus(Duration.ofHours(hour))).global() / 1_000;
        return sum;
    }

    /** The light through a summer's day is that of the sky which the file was written from, at the right hours. */
    private static void sameDay(Sky read, WeatherText text, int minute) {
        for (int hour = 0; hour < 24; hour++) {
            Instant moment = Instant.parse("2026-07-10T00:00:00Z").plusSeconds(hour * 3_600L + minute * 60L);
            Light real = text.sky().at(moment);
            Light light = read.at(moment);
            assertThat(light.global()).as("hour %d", hour).isCloseTo(real.global(), within(6.0));
            assertThat(light.diffuse()).as("hour %d", hour).isCloseTo(real.diffuse(), within(12.0));
            assertThat(light.celsius()).isCloseTo(real.celsius(), within(1.0));
            assertThat(light.elevation()).isCloseTo(real.elevation(), within(0.5));
        }
    }

    private static List<String> edited(List<String> lines, int from, int to, UnaryOperator<String> edit) {
        List<String> edited = new ArrayList<>(lines);
        for (int line = from; line < to; line++) edited.set(line, edit.apply(edited.get(line)));
        return edited;
    }

    @Test
    void anEpwHoldsTheLightOfTheHourBeforeInTheZoneOfItsHeader() {
        HourlyWeather weather = HourlyWeather.read("a.epw", WeatherText.NEVADA.epw("TMY3", -8, -8));

        sameDay(weather, WeatherText.NEVADA, 30);
        assertThat(weather.remarks()).isEmpty();
        assertThat(weather.years()).isEqualTo(1);
        assertThat(year(weather)).isCloseTo(year(WeatherText.NEVADA.sky()), within(10.0));
    }

    @Test
    void aClockThatIsAnHourOffIsSetByTheSun() {
        HourlyWeather weather = HourlyWeather.read("a.epw", WeatherText.PIEDMONT.epw("station", 1, 0));

        sameDay(weather, WeatherText.PIEDMONT, 30);
        assertThat(weather.remarks()).singleElement().asString().contains("1 h off the time zone");
    }

    @Test
    void theEpwOfPvgisIsInUtcWhateverItSays() {
        HourlyWeather weather = HourlyWeather.read("a.epw", WeatherText.PIEDMONT.epw("ECMWF/ERA", 1, 0));

        assertThat(weather.remarks()).singleElement().asString().contains("in UTC");
        Instant noon = Instant.parse("2026-07-10T11:30:00Z");
        assertThat(weather.at(noon).global())
                .isCloseTo(WeatherText.PIEDMONT.sky().at(noon).global(), within(10.0));
    }

    @Test
    void aLongitudeThatCannotBeIsNoticed() {
        List<String> lines = WeatherText.NEVADA.epw("TMY3", -8, -8);
        lines.set(0, lines.get(0).replace("-115.0", "115.0"));

        assertThatThrownBy(() -> HourlyWeather.read("a.epw", lines))
                .isInstanceOf(UnusableWeather.class)
                .hasMessageContaining("hours from the noon of 36.00, 115.00; is its longitude or its time zone wrong?");
    }

    @Test
    void hourlyDataOfPvgisMayHoldSeveralYears() {
        HourlyWeather weather = HourlyWeather.read("a.csv", WeatherText.PIEDMONT.pvgis(2019, 2, 0));

        assertThat(weather.years()).isEqualTo(2);
        sameDay(weather, WeatherText.PIEDMONT, 10);
        assertThat(year(weather)).isCloseTo(year(WeatherText.PIEDMONT.sky()), within(10.0));
    }

    @Test
    void lightOnATiltedPlaneIsReckonedBackToFlatGround() {
        HourlyWeather read = HourlyWeather.read("a.csv", WeatherText.PIEDMONT.pvgis(2019, 1, 38));
        Panel plane = new Panel(1_000, 38, 180, 0, 0);
        double[] sums = new double[4];
        for (int hour = 0; hour < 8_760; hour++) {
            Instant moment = Instant.parse("2019-01-01T00:10:00Z").plusSeconds(hour * 3_600L);
            Light real = WeatherText.PIEDMONT.sky().at(moment);
            sums[0] += plane.watts(read.at(moment));
            sums[1] += plane.watts(real);
            sums[2] += read.at(moment).global();
            sums[3] += real.global();
        }

        assertThat(sums[0] / sums[1]).isCloseTo(1, within(0.01));
        assertThat(sums[2] / sums[3]).isCloseTo(1, within(0.03));
        assertThat(read.remarks()).singleElement().asString().contains("a plane of 38 degrees");
    }

    @Test
    void theNsrdbNamesItsZoneAndItsColumnsInAnyOrder() {
        sameDay(HourlyWeather.read("a.csv", WeatherText.NEVADA.nsrdb(-8, NSRDB)), WeatherText.NEVADA, 30);
        sameDay(
                HourlyWeather.read("a.csv", WeatherText.NEVADA.nsrdb(0, "Year,Month,Day,Hour,Minute,GHI,DNI,DHI,Tdry")),
                WeatherText.NEVADA,
                30);
        assertThatThrownBy(() -> HourlyWeather.read(
                        "a.csv", WeatherText.NEVADA.nsrdb(-8, "Year,Month,Day,Hour,Minute,DNI,Temperature")))
                .hasMessage("a.csv:3: no column 'GHI'; choose it when you download");
        assertThat(HourlyWeather.read("a.csv", WeatherText.NEVADA.nsrdb(-8, "Year,Month,Day,Hour,Minute,GHI"))
                        .remarks())
                .singleElement()
                .asString()
                .startsWith("it has no temperatures");
    }

    @Test
    void aShortGapIsFilledFromTheDaysBesideItAndSaidSo() {
        List<String> missing = edited(
                WeatherText.NEVADA.epw("TMY3", -8, -8),
                8 + 190 * 24,
                8 + 192 * 24,
                row -> row.replaceFirst("(300),[\\d.]+,[\\d.]+,[\\d.]+", "$1,9999,9999,9999"));
        HourlyWeather weather = HourlyWeather.read("a.epw", missing);

        assertThat(weather.remarks())
                .containsExactly(
                        "48 hours from 10 July on have no light, and were filled in from the days beside them");
        sameDay(weather, WeatherText.NEVADA, 30);
    }

    @Test
    void ofADayThatLacksTwoHoursTheOthersStay() {
        List<String> missing = edited(
                WeatherText.NEVADA.epw("TMY3", -8, -8),
                8 + 190 * 24 + 11,
                8 + 190 * 24 + 13,
                row -> row.replaceFirst("(300),[\\d.]+,[\\d.]+,[\\d.]+", "$1,9999,9999,9999"));

        assertThat(HourlyWeather.read("a.epw", missing).remarks())
                .containsExactly("2 hours from 10 July on have no light, and were filled in from the days beside them");
    }

    @Test
    void daysWithoutAnyLightAreGapsToo() {
        List<String> dark = edited(
                WeatherText.PIEDMONT.pvgis(2023, 1, 0),
                9 + 136 * 24,
                9 + 138 * 24,
                row -> row.replaceFirst(",[\\d.]+,", ",0.00,"));

        assertThat(HourlyWeather.read("a.csv", dark).remarks())
                .singleElement()
                .asString()
                .contains("48 hours from 17 May");
    }

    @Test
    void aLongGapIsRefusedWithWhereItIs() {
        List<String> lines = new ArrayList<>(WeatherText.NEVADA.nsrdb(-8, NSRDB));
        lines.subList(3 + 59 * 24, 3 + 90 * 24).clear();

        assertThatThrownBy(() -> HourlyWeather.read("a.csv", lines))
                .isInstanceOf(UnusableWeather.class)
                .hasMessageContaining("a.csv has no light for 744 hours from 1 March")
                .hasMessageContaining("take a file of a whole year");
    }

    @Test
    void aYearThatIsNotWholeIsLeftOutOfSeveral() {
        List<String> lines = new ArrayList<>(WeatherText.PIEDMONT.pvgis(2018, 2, 0));
        lines.subList(9 + 12_000, lines.size()).clear();
        HourlyWeather weather = HourlyWeather.read("a.csv", lines);

        assertThat(weather.years()).isEqualTo(1);
        assertThat(weather.remarks()).containsExactly("the year 2019 is left out, for it is not whole");
    }

    @Test
    void whatIsCutShortOrSomethingElseIsNamedWithItsLine() {
        List<String> cut = edited(WeatherText.NEVADA.epw("TMY3", -8, -8), 100, 101, row -> row.substring(0, 20));
        List<String> odd = edited(
                WeatherText.NEVADA.epw("TMY3", -8, -8), 100, 101, row -> row.replaceFirst("^\\d+,1,", "1991,13,"));

        assertThatThrownBy(() -> HourlyWeather.read("a.epw", cut)).hasMessageContaining("a.epw:101: ");
        assertThatThrownBy(() -> HourlyWeather.read("a.epw", odd))
                .hasMessage("a.epw:101: expected a whole number from 1 to 12, found '13'");
        assertThatThrownBy(() -> HourlyWeather.read("a.epw", edited(odd, 100, 101, row -> row.replace(",13,", ",1f,"))))
                .hasMessage("a.epw:101: expected a number, found '1f'");
        assertThatThrownBy(() -> HourlyWeather.read("a.json", List.of("{\"inputs\": {}}")))
                .hasMessageContaining("this is JSON, so choose CSV there");
        assertThatThrownBy(() -> HourlyWeather.read("empty", List.of())).hasMessageContaining("expected EPW");
        assertThatThrownBy(() -> HourlyWeather.read(
                        "head.csv", WeatherText.PIEDMONT.pvgis(2019, 1, 0).subList(0, 9)))
                .hasMessageContaining("head.csv has no light for 8,760 hours from 1 January");
    }

    /** 365 gaps of an hour are short, and no day can fill them. */
    @Test
    void anHourThatNoDayHasIsRefused() {
        List<String> lines = new ArrayList<>(WeatherText.PIEDMONT.pvgis(2019, 1, 0));
        lines.removeIf(line -> line.matches("\\d{8}:0510.*"));

        assertThatThrownBy(() -> HourlyWeather.read("a.csv", lines))
                .isInstanceOf(UnusableWeather.class)
                .hasMessage("a.csv has no light from 5 to 6 h on any day");
    }

    @Test
    void aPlaceThatIsNoneIsRefused() {
        List<String> epw = WeatherText.NEVADA.epw("TMY3", -8, -8);
        for (String wrong : List.of("NaN", "1e308", "91")) {
            List<String> lines = edited(epw, 0, 1, head -> head.replace(",36.0,", "," + wrong + ","));
            assertThatThrownBy(() -> HourlyWeather.read("a.epw", lines))
                    .isInstanceOf(UnusableWeather.class)
                    .hasMessageStartingWith("a.epw: expected a latitude from -90 to 90, found ");
        }
    }

    @Test
    void aDayThatItsMonthHasNotIsRefused() {
        List<String> lines = edited(
                WeatherText.NEVADA.nsrdb(-8, NSRDB),
                3 + 100 * 24,
                3 + 100 * 24 + 1,
                row -> row.replaceFirst("^2023,4,\\d+,", "2023,4,31,"));

        assertThatThrownBy(() -> HourlyWeather.read("a.csv", lines))
                .hasMessage("a.csv:2404: expected a whole number from 1 to 30, found '31'");
    }

    @Test
    void aRowThatIsBrokenDoesNotEndTheTable() {
        List<String> lines =
                edited(WeatherText.PIEDMONT.pvgis(2018, 3, 0), 9 + 10_000, 9 + 10_001, row -> row.substring(3));

        assertThatThrownBy(() -> HourlyWeather.read("a.csv", lines))
                .isInstanceOf(UnusableWeather.class)
                .hasMessageStartingWith("a.csv:10010: expected a row that begins like 20190131:1200, found '");
    }

    @Test
    void aRowWithoutTheColumnThatItsHeadNamesIsCut() {
        assertThatThrownBy(() -> HourlyWeather.read(
                        "a.csv",
                        List.of(
                                "Source,Location ID,Latitude,Longitude,Time Zone",
                                "NSRDB,1,36,-115,-8,,,",
                                "Year,Month,Day,Hour,,GHI,,Temperature",
                                "2023,7,1,0,,3,0")))
                .hasMessage("a.csv:4: 7 fields, expected 8 or more; is the file whole?");
    }

    @Test
    void lightThatTheSunDoesNotGiveIsAGap() {
        List<String> bright = edited(
                WeatherText.PIEDMONT.pvgis(2019, 1, 0),
                9 + 190 * 24 + 12,
                9 + 190 * 24 + 13,
                row -> row.replaceFirst(",[\\d.]+,", ",8000,"));

        assertThat(HourlyWeather.read("a.csv", bright).remarks())
                .containsExactly("1 hours from 10 July on have no light, and were filled in from the days beside them");
    }

    @Test
    void moreYearsThanMemoryHoldsAreRefused() {
        List<String> lines = new ArrayList<>(WeatherText.PIEDMONT.pvgis(2019, 1, 0));
        for (int year = 0; year < 8_000; year++)
            lines.set(
                    9 + year,
                    "%04d".formatted(1_000 + year) + lines.get(9 + year).substring(4));

        assertThatThrownBy(() -> HourlyWeather.read("a.csv", lines))
                .hasMessage("a.csv has rows of more than 100 years");
    }

    @Test
    void aTypicalYearOfPvgisIsReadAsItComes() throws IOException {
        Path file = Path.of(
                System.getProperty("darm.shared.data", "../shared/data"), "swarm-fleet", "pvgis-tmy-hourly-45N-8E.csv");
        assumeThat(file).as("the data set is not on this machine").exists();
        HourlyWeather weather = HourlyWeather.read("tmy.csv", Files.readAllLines(file));

        assertThat(weather.remarks()).singleElement().asString().contains("48 hours from 17 May");
        assertThat(weather.years()).isEqualTo(1);
        assertThat(year(weather)).isCloseTo(1_447, within(20.0));
        assertThat(weather.at(Instant.parse("2026-12-31T23:30:00Z")).celsius()).isCloseTo(2.1, within(0.01));
    }
}
