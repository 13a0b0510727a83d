package dev.darm.energy;

import dev.darm.energy.WeatherFile.Row;
import java.time.LocalDate;
import java.time.Month;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** The light and the warmth of 365 days by the hour. The 29th of February is left out. */
final class WeatherYear {

    static final int HOURS = 8_760;

    /** Three days in a row are filled in from the days beside them. */
    private static final int LONGEST_GAP = 72;

    private static final int MOST_FILLED = HOURS / 20;

    /** In °C; about the mean of the Earth. */
    private static final int MILD = 15;

    /** Any year that is no leap year. */
    private static final int PLAIN_YEAR = 2025;

    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("d MMMM", Locale.ENGLISH);

    final double[] global = nothing();
    final double[] diffuse = nothing();
    final double[] direct = nothing();
    final double[] celsius = nothing();
    private final int[] parts = new int[HOURS];

    private static double[] nothing() {
        double[] values = new double[HOURS];
        Arrays.fill(values, Double.NaN);
        return values;
    }

    static int slot(int month, int day, int hour) {
        Month name = Month.of(month);
        return (name.firstDayOfYear(false) + Math.min(day, name.length(false)) - 2) * 24 + hour;
    }

    /** Files with several rows an hour give their mean. */
    void add(Row row) {
        if (row.month() == 2 && row.day() == 29) return;
        int slot = slot(row.month(), row.day(), row.hour());
        int before = parts[slot]++;
        mix(global, slot, before, row.global());
        mix(diffuse, slot, before, row.diffuse());
        mix(direct, slot, before, row.direct());
        mix(celsius, slot, before, row.celsius());
    }

    private static void mix(double[] values, int slot, int before, double value) {
        values[slot] = before == 0 ? value : (values[slot] * before + value) / (before + 1);
    }

    boolean has(int slot) {
        return parts[slot] > 0;
    }

    /** A whole day without any light, though the sun shone: a gap that the file does not own up to. */
    void forgetDay(int day) {
        Arrays.fill(global, day * 24, day * 24 + 24, Double.NaN);
    }

    /** Of the hours that are known. */
    double lightOfDay(int day) {
        double sum = 0;
        for (int slot = day * 24; slot < day * 24 + 24; slot++) if (!Double.isNaN(global[slot])) sum += global[slot];
        return sum;
    }

    /**
     * Fills short gaps with the same hours of the nearest day that has them.
     *
     * @return a sentence for each gap that was filled
     * @throws UnusableWeather when a gap is long, or there are many
     */
    List<String> fill(String name) {
        List<String> said = new ArrayList<>(fill(name, "light", global, diffuse, direct));
        if (Arrays.stream(celsius).allMatch(Double::isNaN)) {
            Arrays.fill(celsius, MILD);
            said.add(
                    "it has no temperatures, so the air is taken to have %d °C all year, and frost is not reckoned with"
                            .formatted(MILD));
        }
        said.addAll(fill(name, "temperature", celsius));
        return said;
    }

    private static List<String> fill(String name, String what, double[] leading, double[]... others) {
        List<String> said = new ArrayList<>();
        double[] known = leading.clone();
        int filled = 0;
        for (int slot = 0; slot < HOURS; slot++) {
            if (!Double.isNaN(known[slot])) continue;
            int end = slot;
            while (end < HOURS && Double.isNaN(known[end])) end++;
            String from = DAY.format(LocalDate.ofYearDay(PLAIN_YEAR, slot / 24 + 1));
            filled += end - slot;
            if (end - slot > LONGEST_GAP || filled > MOST_FILLED)
                throw new UnusableWeather(String.format(
                        Locale.ROOT,
                        "%s has no %s for %,d hours from %s on%s; at most %d hours in a row are filled in, so take a"
                                + " file of a whole year",
                        name,
                        what,
                        end - slot,
                        from,
                        filled > end - slot ? " and for others before" : "",
                        LONGEST_GAP));
            for (int hour = slot; hour < end; hour++)
                if (!copied(known, hour, leading, others))
                    throw new UnusableWeather(
                            "%s has no %s from %d to %d h on any day".formatted(name, what, hour % 24, hour % 24 + 1));
            said.add("%d hours from %s on have no %s, and were filled in from the days beside them"
                    .formatted(end - slot, from, what));
            slot = end;
        }
        return said;
    }

    /** Whether any day has this hour. */
    private static boolean copied(double[] known, int hour, double[] leading, double[]... others) {
        for (int days = 1; days <= 365; days++) {
            for (int there : new int[] {hour - 24 * days, hour + 24 * days}) {
                int from = Math.floorMod(there, HOURS);
                if (Double.isNaN(known[from])) continue;
                leading[hour] = leading[from];
                for (double[] other : others) other[hour] = other[from];
                return true;
            }
        }
        return false;
    }
}
