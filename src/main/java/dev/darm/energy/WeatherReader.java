package dev.darm.energy;

import dev.darm.energy.WeatherFile.Row;
import java.time.Month;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the three formats of weather by the hour that can be had for nothing: EPW, and the CSV of PVGIS and of the NSRDB. */
final class WeatherReader {

    /** In W/m²; above the air there are 1,412. What is missing is 9,999 or so. */
    private static final double MOST_LIGHT = 1_500;

    /** Nobody ever measured colder or warmer air. What is missing is 99.9 or so. */
    private static final double COLDEST = -90;

    private static final double WARMEST = 60;
    private static final int EPW_HEADER = 8;

    /** PVGIS looks at the satellite's picture some ten minutes past the hour. */
    private static final double PVGIS_MIDDLE = 0.17;

    /** Some programs begin a file with the mark of its encoding. */
    private static final Pattern BEFORE_IT = Pattern.compile("^[^A-Za-z{]+");

    private static final Pattern PVGIS_ROW = Pattern.compile("\\d{8}:\\d{4},.*");

    /** A number of the header, with its unit behind it or nothing. */
    private static final Pattern NUMBER = Pattern.compile("\\s*(-?\\d{1,9}(\\.\\d{1,9})?)(?![\\w.,]).*");

    private static final Pattern FIGURE =
            Pattern.compile("[-+]?(\\d{1,20}(\\.\\d{0,20})?|\\.\\d{1,20})([eE][-+]?\\d{1,3})?|NaN");

    private static final int SHOWN = 40;

    private final String name;
    private final List<String> lines;

    private WeatherReader(String name, List<String> lines) {
        this.name = name;
        this.lines = lines;
    }

    static WeatherFile read(String name, List<String> lines) {
        WeatherReader reader = new WeatherReader(name, lines);
        String first = lines.isEmpty() ? "" : BEFORE_IT.matcher(lines.get(0)).replaceFirst("");
        if (first.startsWith("LOCATION,")) return reader.epw();
        if (first.startsWith("Latitude (decimal degrees)")) return reader.pvgis();
        if (first.startsWith("Source,Location ID")) return reader.nsrdb();
        throw new UnusableWeather(
                name + " is no weather file that DARM knows; expected EPW, or the CSV of PVGIS (hourly data"
                        + " or typical year) or of the NSRDB"
                        + (first.startsWith("{") ? "; this is JSON, so choose CSV there" : ""));
    }

    /** Hours from 1 to 24, each with the light of the hour that ends then; the header names the zone. */
    private WeatherFile epw() {
        String[] place = fields(0, 9);
        double zone = number(0, place[8]);
        double middle = 0.5;
        List<String> remarks = new ArrayList<>();
        if (place[4].equals("ECMWF/ERA")) {
            remarks.add(
                    "its rows are in UTC, as in each EPW file of PVGIS, though it names the zone " + shown(place[8]));
            zone = 0;
            middle = PVGIS_MIDDLE;
        }
        List<Row> rows = new ArrayList<>();
        for (int line = EPW_HEADER; line < lines.size(); line++) {
            if (lines.get(line).isBlank()) continue;
            String[] row = fields(line, 16);
            int month = whole(line, row[1], 1, 12);
            rows.add(new Row(
                    whole(line, row[0], 1, 9_999),
                    month,
                    day(line, month, row[2]),
                    whole(line, row[3], 1, 24) - 1,
                    light(line, row[13]),
                    light(line, row[15]),
                    light(line, row[14]),
                    celsius(line, row[6])));
        }
        return new WeatherFile(name, number(0, place[6]), number(0, place[7]), zone, middle, rows, remarks);
    }

    /** In UTC, with a header of eight lines or more before the names, and a legend after the rows. */
    private WeatherFile pvgis() {
        Map<String, Double> header = new HashMap<>();
        int line = 0;
        for (; line < lines.size() && !lines.get(line).startsWith("time"); line++) {
            String[] entry = BEFORE_IT.matcher(lines.get(line)).replaceFirst("").split(":", 2);
            Matcher number = NUMBER.matcher(entry.length < 2 ? "" : entry[1]);
            if (number.matches()) header.put(entry[0].replaceFirst(" \\(.*", ""), Double.parseDouble(number.group(1)));
        }
        if (line == lines.size())
            throw new UnusableWeather(name + ": no line that begins with 'time' names its columns");
        Map<String, Integer> columns = columns(line);
        boolean anyPlane = !columns.containsKey("G(h)");
        List<Row> rows = new ArrayList<>();
        double minutes = 0;
        for (line++; row(line); line++) {
            String[] row = fields(line, columns.size());
            double global = light(line, row, columns, anyPlane ? "G(i)" : "G(h)");
            double diffuse = light(line, row, columns, anyPlane ? "Gd(i)" : "Gd(h)");
            if (anyPlane && !columns.containsKey("G(i)"))
                global = light(line, row, columns, "Gb(i)")
                        + diffuse
                        + (columns.containsKey("Gr(i)") ? light(line, row, columns, "Gr(i)") : 0);
            int month = whole(line, row[0].substring(4, 6), 1, 12);
            rows.add(new Row(
                    whole(line, row[0].substring(0, 4), 1, 9_999),
                    month,
                    day(line, month, row[0].substring(6, 8)),
                    whole(line, row[0].substring(9, 11), 0, 23),
                    global,
                    diffuse,
                    light(line, row, columns, "Gb(n)"),
                    columns.containsKey("T2m") ? celsius(line, field(line, row, columns, "T2m")) : Double.NaN));
            minutes += whole(line, row[0].substring(11, 13), 0, 59);
        }
        for (int after = line; after < lines.size(); after++)
            if (row(after))
                throw new UnusableWeather(String.format(
                        Locale.ROOT,
                        "%s:%d: expected a row that begins like 20190131:1200, found '%s'",
                        name,
                        line + 1,
                        shown(lines.get(line))));
        double middle = header.getOrDefault("Irradiance Time Offset", 0.0) + minutes / Math.max(1, rows.size()) / 60;
        WeatherFile file = new WeatherFile(
                name, named(header, "Latitude"), named(header, "Longitude"), 0, middle, rows, List.of());
        // its azimuth counts from the south
        return anyPlane && named(header, "Slope") != 0
                ? file.laidFlat(named(header, "Slope"), 180 + named(header, "Azimuth"))
                : file;
    }

    private boolean row(int line) {
        return line < lines.size() && PVGIS_ROW.matcher(lines.get(line)).matches();
    }

    private double named(Map<String, Double> header, String key) {
        Double value = header.get(key);
        if (value == null) throw new UnusableWeather(name + ": its header names no " + key);
        return value;
    }

    /** The first line names what the second says of the place, the third names the columns, in any order. */
    private WeatherFile nsrdb() {
        Map<String, Integer> about = columns(0);
        String[] place = fields(1, 8);
        Map<String, Integer> columns = columns(2);
        String celsius = columns.containsKey("Tdry") ? "Tdry" : "Temperature";
        for (String needed : List.of("Year", "Month", "Day", "Hour", "GHI"))
            if (!columns.containsKey(needed))
                throw new UnusableWeather(name + ":3: no column '" + needed + "'; choose it when you download");
        List<Row> rows = new ArrayList<>();
        double minutes = 0;
        for (int line = 3; line < lines.size(); line++) {
            if (lines.get(line).isBlank()) continue;
            String[] row = fields(line, columns.size());
            int month = whole(line, field(line, row, columns, "Month"), 1, 12);
            rows.add(new Row(
                    whole(line, field(line, row, columns, "Year"), 1, 9_999),
                    month,
                    day(line, month, field(line, row, columns, "Day")),
                    whole(line, field(line, row, columns, "Hour"), 0, 23),
                    light(line, row, columns, "GHI"),
                    light(line, row, columns, "DHI"),
                    light(line, row, columns, "DNI"),
                    columns.containsKey(celsius) ? celsius(line, field(line, row, columns, celsius)) : Double.NaN));
            minutes += columns.containsKey("Minute") ? whole(line, field(line, row, columns, "Minute"), 0, 59) : 30;
        }
        return new WeatherFile(
                name,
                number(1, field(1, place, about, "Latitude")),
                number(1, field(1, place, about, "Longitude")),
                number(1, field(1, place, about, "Time Zone")),
                minutes / Math.max(1, rows.size()) / 60,
                rows,
                List.of());
    }

    private Map<String, Integer> columns(int line) {
        Map<String, Integer> columns = new HashMap<>();
        String[] names = fields(line, 2);
        for (int i = 0; i < names.length; i++) columns.putIfAbsent(names[i].strip(), i);
        return columns;
    }

    private String[] fields(int line, int least) {
        String[] fields = line < lines.size() ? lines.get(line).split(",", -1) : new String[0];
        if (fields.length < least) throw cut(line, fields, least);
        return fields;
    }

    private UnusableWeather cut(int line, String[] fields, int least) {
        return new UnusableWeather(String.format(
                Locale.ROOT,
                "%s:%d: %d fields, expected %d or more; is the file whole?",
                name,
                line + 1,
                fields.length,
                least));
    }

    /** Empty where the file has no such column. */
    private String field(int line, String[] row, Map<String, Integer> columns, String column) {
        Integer index = columns.get(column);
        if (index == null) return "";
        if (index >= row.length) throw cut(line, row, index + 1);
        return row[index];
    }

    /** {@code NaN} where the file has no such column. */
    private double light(int line, String[] row, Map<String, Integer> columns, String column) {
        return columns.containsKey(column) ? light(line, field(line, row, columns, column)) : Double.NaN;
    }

    private double light(int line, String text) {
        double value = number(line, text);
        return value >= 0 && value <= MOST_LIGHT ? value + 0.0 : value < 0 && value > -50 ? 0 : Double.NaN;
    }

    private double celsius(int line, String text) {
        double value = number(line, text);
        return value >= COLDEST && value <= WARMEST ? value : Double.NaN;
    }

    private int day(int line, int month, String text) {
        return whole(line, text, 1, Month.of(month).maxLength());
    }

    private int whole(int line, String text, int least, int most) {
        double value = number(line, text);
        if (value >= least && value <= most && value == Math.rint(value)) return (int) value;
        throw new UnusableWeather(String.format(
                Locale.ROOT,
                "%s:%d: expected a whole number from %d to %d, found '%s'",
                name,
                line + 1,
                least,
                most,
                shown(text)));
    }

    private double number(int line, String text) {
        String number = text.strip();
        // Java would take "81f" for 81
        if (FIGURE.matcher(number).matches()) return Double.parseDouble(number);
        throw new UnusableWeather(
                String.format(Locale.ROOT, "%s:%d: expected a number, found '%s'", name, line + 1, shown(text)));
    }

    /** Words of the file, fit to stand in an error. */
    private static String shown(String text) {
        String line = text.replaceAll("\\p{IsControl}", " ");
        return line.length() <= SHOWN ? line : line.substring(0, SHOWN) + "…";
    }
}
