package dev.darm.memory.recall;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The number that is all of a cell, with its unit. Two can be compared where their units are equal.
 *
 * @param unit the smallest of its kind where it is one of bytes, length, weight, time, power or energy; else as written, or empty
 */
record CellNumber(double value, String unit) {

    private static final Pattern FORM = Pattern.compile(
            "[~\u2248]?(?<sign>[-\u2212+])?(?<money>\\p{Sc})? ?(?<figures>\\d(?:[.,' \u00A0\u202F]?\\d){0,24})(?: ?\u00B1 ?[\\d.,]{1,12})?"
                    + " ?(?<unit>[\\p{L}\\p{Sc}%\u00B0][\\p{L}\\p{Sc}/\u00B2\u00B3 ]{0,24})?\\.?");

    private static final Pattern SPACING = Pattern.compile("[' \u00A0\u202F]");
    private static final Pattern BY_COMMAS = Pattern.compile("[1-9]\\d{0,2}(?:,\\d{3})++(?:\\.\\d++)?");
    private static final Pattern BY_POINTS =
            Pattern.compile("[1-9]\\d{0,2}(?:(?:\\.\\d{3}){2,}+(?:,\\d++)?|\\.\\d{3},\\d++)");
    private static final Pattern PLAIN = Pattern.compile("\\d++(?:[.,]\\d++)?");
    private static final Pattern IN_DOUBT = Pattern.compile("[1-9]\\d{0,2}[.,]\\d{3}");

    /** Each line has units of one kind, with how many of its first they are. */
    private static final Map<String, CellNumber> UNITS = units("""
            B 1 kB 1e3 KB 1e3 MB 1e6 GB 1e9 TB 1e12 PB 1e15 KiB 1024 MiB 1048576 GiB 1073741824 TiB 1099511627776
            mm 1 cm 10 m 1e3 km 1e6
            mg 1 g 1e3 kg 1e6 t 1e9
            ms 1 s 1e3 second 1e3 min 6e4 minute 6e4 h 36e5 hour 36e5 day 864e5 week 6048e5 month 26298e5 year 315576e5
            W 1 kW 1e3 MW 1e6
            Wh 1 kWh 1e3 MWh 1e6""");

    private static Map<String, CellNumber> units(String kinds) {
        Map<String, CellNumber> units = new HashMap<>();
        for (String kind : kinds.lines().toList()) {
            String[] words = kind.split(" ", -1);
            for (int at = 0; at < words.length; at += 2)
                units.put(words[at], new CellNumber(Double.parseDouble(words[at + 1]), words[0]));
        }
        return Map.copyOf(units);
    }

    /** Empty where {@code cell} is anything else, a range or a date too. "1,200" is more than a thousand and "1.200" less, as in English. */
    static Optional<CellNumber> of(String cell) {
        Matcher form = FORM.matcher(cell);
        if (!form.matches()) return Optional.empty();
        double sign = form.group("sign") == null || form.group("sign").equals("+") ? 1 : -1;
        CellNumber unit = unit(form.group("money"), form.group("unit"));
        return number(SPACING.matcher(form.group("figures")).replaceAll(""))
                .map(number -> new CellNumber(sign * number * unit.value, unit.unit));
    }

    /** The mark in {@code cell} that may part thousands as well as decimals: a point or a comma before its only group of three figures. */
    static Optional<Character> markInDoubt(String cell) {
        Matcher form = FORM.matcher(cell);
        if (!form.matches() || !IN_DOUBT.matcher(form.group("figures")).matches()) return Optional.empty();
        return Optional.of(form.group("figures").contains(".") ? '.' : ',');
    }

    private static Optional<Double> number(String figures) {
        if (BY_COMMAS.matcher(figures).matches()) return Optional.of(Double.valueOf(figures.replace(",", "")));
        String plain = BY_POINTS.matcher(figures).matches() ? figures.replace(".", "") : figures;
        return PLAIN.matcher(plain).matches() ? Optional.of(Double.valueOf(plain.replace(',', '.'))) : Optional.empty();
    }

    private static CellNumber unit(@Nullable String before, @Nullable String behind) {
        String written = ((before == null ? "" : before) + (behind == null ? "" : behind)).strip();
        String one =
                written.length() > 3 && written.endsWith("s") ? written.substring(0, written.length() - 1) : written;
        return UNITS.getOrDefault(one, new CellNumber(1, one));
    }
}
