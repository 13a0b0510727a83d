package dev.darm.energy;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Weather files without clouds, as the services write them.
 *
 * @param from the hour of the first year with which they begin
 * @param most rows that they have
 */
record WeatherText(ClearSky sky, int from, int most) {

    static final WeatherText NEVADA = new WeatherText(new ClearSky(36, -115, 600, months(), 10), 0, Integer.MAX_VALUE);
    static final WeatherText PIEDMONT = new WeatherText(new ClearSky(45, 8, 250, months(), 10), 0, Integer.MAX_VALUE);

    /** The head of such a file, and a day in July. */
    WeatherText ofADay() {
        return new WeatherText(sky, 190 * 24, 24);
    }

    private long end(long hours) {
        return Math.min(hours, (long) from + most);
    }

    private static List<Double> months() {
        return List.of(1.0, 2.0, 5.0, 10.0, 14.0, 18.0, 20.0, 19.0, 15.0, 10.0, 5.0, 2.0);
    }

    /** One hour by the clock of the file; {@code minute} is when its light was measured. */
    private Light at(int year, int hour, double zone, int minute) {
        return sky.at(moment(year, hour).plusSeconds(minute * 60L - (long) (zone * 3_600)));
    }

    private static Instant moment(int year, int hour) {
        return LocalDateTime.of(year, 1, 1, 0, 0).plusHours(hour).toInstant(ZoneOffset.UTC);
    }

    private static String row(String form, Object... values) {
        return String.format(Locale.ROOT, form, values);
    }

    /**
     * EPW: hours from 1 to 24, each month of another year.
     *
     * @param said the zone in the header
     * @param real the zone of the rows
     */
    List<String> epw(String source, double said, double real) {
        List<String> lines = new ArrayList<>();
        lines.add(row(
                "LOCATION,Anywhere,-,XXX,%s,unknown,%.1f,%.1f,%.1f,250.0",
                source, sky.latitude(), sky.longitude(), said));
        for (int line = 2; line <= 8; line++) lines.add("COMMENTS " + line + ",of no interest");
        for (int hour = from; hour < end(8_760); hour++) {
            LocalDateTime time = LocalDateTime.of(2025, 1, 1, 0, 0).plusHours(hour);
            Light light = at(2025, hour, real, 30);
            lines.add(row(
                    "%d,%d,%d,%d,60,?9?9,%.1f,1.0,80,99000,9999,9999,300,%.1f,%.1f,%.1f,999999,999999",
                    1990 + time.getMonthValue(),
                    time.getMonthValue(),
                    time.getDayOfMonth(),
                    time.getHour() + 1,
                    light.celsius(),
                    light.global(),
                    light.direct(),
                    light.diffuse()));
        }
        return lines;
    }

    /** PVGIS's hourly data: in UTC, ten minutes past the hour, with a legend at the end. */
    List<String> pvgis(int firstYear, int years, int slope) {
        List<String> lines = new ArrayList<>(List.of(
                "Latitude (decimal degrees):\t" + sky.latitude(),
                "Longitude (decimal degrees):\t" + sky.longitude(),
                "Elevation (m):\t250",
                "Radiation database:\tPVGIS-SARAH3",
                "",
                "",
                "Slope: " + slope + " deg. ",
                "Azimuth: 0 deg. ",
                "time,G(i),H_sun,T2m,WS10m,Int"));
        long hours = (moment(firstYear + years, 0).getEpochSecond()
                        - moment(firstYear, 0).getEpochSecond())
                / 3_600;
        for (int hour = from; hour < end(hours); hour++) {
            LocalDateTime time = LocalDateTime.of(firstYear, 1, 1, 0, 0).plusHours(hour);
            Light light = at(firstYear, hour, 0, 10);
            lines.add(row(
                    "%tY%<tm%<td:%<tH10,%.2f,%.2f,%.2f,1.0,0.0",
                    time,
                    slope == 0 ? light.global() : new Panel(1_000, slope, 180, 0, 0).watts(light),
                    0.0,
                    light.celsius()));
        }
        lines.addAll(List.of("", "G(i): Global irradiance", "", "PVGIS (c) European Union, 2001-2025"));
        return lines;
    }

    /** The NSRDB's data: the zone is in the second line, the names in the third. */
    List<String> nsrdb(int zone, String names) {
        List<String> lines = new ArrayList<>(List.of(
                "Source,Location ID,City,State,Country,Latitude,Longitude,Time Zone,Elevation,Local Time Zone,Units",
                row("NSRDB,1,-,-,-,%s,%s,%d,600,-8,w/m2", sky.latitude(), sky.longitude(), zone),
                names));
        for (int hour = from; hour < end(8_760); hour++) {
            LocalDateTime time = LocalDateTime.of(2023, 1, 1, 0, 0).plusHours(hour);
            Light light = at(2023, hour, zone, 30);
            lines.add(Stream.of(names.split(","))
                    .map(name -> switch (name) {
                        case "Year" -> "2023";
                        case "Month" -> "" + time.getMonthValue();
                        case "Day" -> "" + time.getDayOfMonth();
                        case "Hour" -> "" + time.getHour();
                        case "Minute" -> "30";
                        case "GHI" -> row("%.0f", light.global());
                        case "DHI" -> row("%.0f", light.diffuse());
                        case "DNI" -> row("%.0f", light.direct());
                        default -> row("%.1f", light.celsius());
                    })
                    .collect(Collectors.joining(",")));
        }
        return lines;
    }
}
