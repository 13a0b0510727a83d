package dev.darm.energy;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The rows of a weather file, whatever its format.
 *
 * @param name of the file
 * @param zone hours by which the clock of its rows is ahead of UTC
 * @param middle of an hour, to which its light belongs, as a share of the hour: 0.5 when it is the mean of the whole hour
 * @param remarks on what is odd about it, as sentences
 */
record WeatherFile(
        String name,
        double latitude,
        double longitude,
        double zone,
        double middle,
        List<Row> rows,
        List<String> remarks) {

    WeatherFile {
        expect(name, "a latitude", latitude, 90);
        expect(name, "a longitude", longitude, 180);
        expect(name, "a time zone", zone, 15);
        expect(name, "a time offset", middle, 1);
    }

    /**
     * The light on flat ground, where these rows have that on a plane.
     *
     * @param tilt of the plane, 0 to 90 degrees
     * @param azimuth to which it faces, in degrees from north over east
     */
    WeatherFile laidFlat(double tilt, double azimuth) {
        expect(name, "a slope", tilt, 90);
        Panel plane = new Panel(1, Math.abs(tilt), azimuth, 0, 0);
        List<Row> flat = new ArrayList<>();
        for (Row row : rows) {
            Instant moment = LocalDate.of(row.year, row.month, 1)
                    .atStartOfDay(ZoneOffset.UTC)
                    .toInstant()
                    .plusSeconds((long) (3_600 * (24 * (row.day - 1) + row.hour + middle - zone)));
            double global =
                    row.global > 0 ? plane.onFlatGround(row.global, Sun.at(moment, latitude, longitude)) : row.global;
            flat.add(new Row(row.year, row.month, row.day, row.hour, global, Double.NaN, Double.NaN, row.celsius));
        }
        String remark = String.format(
                Locale.ROOT,
                "its light is that on a plane of %.0f degrees, and was reckoned back to flat ground; for panels that stand otherwise a file with slope 0 is surer",
                tilt);
        return new WeatherFile(name, latitude, longitude, zone, middle, flat, List.of(remark));
    }

    private static void expect(String name, String what, double value, double most) {
        if (!(Math.abs(value) <= most))
            throw new UnusableWeather(String.format(
                    Locale.ROOT, "%s: expected %s from -%.0f to %.0f, found %s", name, what, most, most, value));
    }

    /**
     * One hour, or a part of it. What is missing is {@code NaN}.
     *
     * @param hour from 0 to 23, at which it begins
     * @param global on flat ground, in W/m², as the others
     */
    record Row(int year, int month, int day, int hour, double global, double diffuse, double direct, double celsius) {}
}
