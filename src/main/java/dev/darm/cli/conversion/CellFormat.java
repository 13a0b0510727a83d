package dev.darm.cli.conversion;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoublePredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The meaning that a format of Excel gives a number (ECMA-376, part 1, 18.8.31): a day, a time, a share, an amount with its unit. It is
 * written in one way, whatever the country: days as in ISO 8601, a point before decimals, and nothing between thousands.
 */
final class CellFormat {

    /** The formats that files name by their number only, as far as they are more than a number. */
    private static final Map<Integer, String> BUILT_IN = Map.ofEntries(
            Map.entry(1, "0"),
            Map.entry(2, "0.00"),
            Map.entry(3, "0"),
            Map.entry(4, "0.00"),
            Map.entry(9, "0%"),
            Map.entry(10, "0.00%"),
            Map.entry(14, "y-m-d"),
            Map.entry(15, "y-m-d"),
            Map.entry(16, "m-d"),
            Map.entry(17, "y-m"),
            Map.entry(18, "h:m"),
            Map.entry(19, "h:m:s"),
            Map.entry(20, "h:m"),
            Map.entry(21, "h:m:s"),
            Map.entry(22, "y-m-d h:m"),
            Map.entry(45, "m:s"),
            Map.entry(46, "[h]:m:s"),
            Map.entry(47, "m:s"));

    /** Words in quotes, a sign behind a backslash, a currency in brackets; colours, conditions and padding; a currency by itself. */
    private static final Pattern NO_DIGIT =
            Pattern.compile("\"([^\"]*)\"|\\\\(.)|\\[\\$([^]-]*)[^]]*]|\\[(?![hmsHMS]+])[^]]*]|[_*].|(\\p{Sc})");

    private static final Pattern CONDITION = Pattern.compile("\\[(<[=>]?|>=?|=)(-?\\d{1,20}(?:\\.\\d{1,20})?)]");
    private static final Pattern SIGN = Pattern.compile("[-(\u2212]");

    /** A fourth is for text. */
    private static final int SECTIONS = 3;

    private static final LocalDate DAY_0 = LocalDate.of(1899, 12, 30);
    private static final LocalDate DAY_0_OF_1904 = LocalDate.of(1904, 1, 1);

    /** Excel counts a 29 February 1900. */
    private static final int FIRST_TRUE_DAY = 61;

    private static final int LAST_DAY = 2_958_465;
    private static final int SECONDS_A_DAY = 86_400;

    /** As many as Excel shows; those behind them are left over from sums. */
    private static final MathContext DIGITS = new MathContext(15);

    private final String pattern;
    private final String before;
    private final String behind;
    private final boolean isTime;

    /** The places of {@link #pattern}, with its point and commas. */
    private final String places;

    private final boolean pads;

    /** Whether it writes a minus or brackets, as the section for negative numbers mostly does. */
    private final boolean signed;

    /** For which numbers this section holds, where it says so. */
    private final Optional<DoublePredicate> condition;

    /** The sections behind the first. */
    private final List<CellFormat> others;

    /** @param code such as {@code #,##0.00 "kg"}, with up to three sections: for positive numbers, negative ones and zero, or each behind its condition */
    CellFormat(String code) {
        this(code, 1);
    }

    private CellFormat(String code, int section) {
        StringBuilder digits = new StringBuilder();
        StringBuilder[] words = {new StringBuilder(), new StringBuilder()};
        Matcher other = NO_DIGIT.matcher(code);
        int at = 0;
        while (at < code.length() && code.charAt(at) != ';') {
            if (!other.region(at, code.length()).lookingAt()) {
                digits.append(code.charAt(at++));
                continue;
            }
            for (int group = 1; group <= other.groupCount(); group++)
                if (other.group(group) != null) words[digits.toString().isBlank() ? 0 : 1].append(other.group(group));
            at = other.end();
        }
        pattern = digits.toString().toLowerCase(Locale.ROOT).strip();
        before = words[0].toString().stripLeading();
        behind = words[1].toString().replaceAll("^[\\s()-]+|[\\s()-]+$", "");
        isTime = !pattern.contains("general") && pattern.matches(".*[ymdhs].*");
        places = pattern.replaceAll("[^0#?.,]", "");
        // a postal code or a telephone number
        pads = places.matches("0[0#]*,*");
        signed = SIGN.matcher(words[0] + pattern).find() || words[1].toString().matches(".*-\\s*");
        condition = condition(code.substring(0, at));
        others = new ArrayList<>();
        if (at < code.length() && section < SECTIONS) {
            others.add(new CellFormat(code.substring(at + 1), section + 1));
            others.addAll(others.getFirst().others);
        }
    }

    private static Optional<DoublePredicate> condition(String section) {
        Matcher written = CONDITION.matcher(section);
        if (!written.find()) return Optional.empty();
        String signs = written.group(1);
        double bound = Double.parseDouble(written.group(2));
        return Optional.of(number -> signs.contains(number < bound ? "<" : number > bound ? ">" : "="));
    }

    static CellFormat builtIn(int number) {
        boolean eastAsianDay = number >= 27 && number <= 31 || number == 36 || number >= 50 && number <= 58;
        return new CellFormat(BUILT_IN.getOrDefault(eastAsianDay ? 14 : number, "General"));
    }

    /** @param from1904 whether the file counts days from 1904, as those of old Macs do */
    String shown(double number, boolean from1904) {
        if (!Double.isFinite(number)) return "";
        if (condition.isPresent())
            return Stream.concat(Stream.of(this), others.stream())
                    .filter(one ->
                            one.condition.map(holds -> holds.test(number)).orElse(true))
                    .findFirst()
                    .orElseGet(() -> builtIn(0))
                    .bySection(number, from1904);
        int own = number < 0 ? 0 : 1;
        // a colour, brackets or a dash for nothing say no more than the number; "Dr" beside "Cr" does
        if (number > 0
                || number < 0 && letters().isEmpty()
                || own >= others.size()
                || !others.get(own).hasOtherWordsThan(this))
            return pattern.isEmpty() && number <= 0 && !letters().isEmpty() ? "" : bySection(number, from1904);
        CellFormat section = others.get(own);
        return section.bySection(section.signed ? number : Math.abs(number), from1904);
    }

    private boolean hasOtherWordsThan(CellFormat other) {
        return !letters().isEmpty() && !letters().equals(other.letters());
    }

    private String letters() {
        return (before + behind).replaceAll("\\P{L}", "");
    }

    private String bySection(double number, boolean from1904) {
        if (isTime && Math.abs(number) <= LAST_DAY) return (number < 0 ? "-" : "") + time(Math.abs(number), from1904);
        if (pattern.isEmpty() && !letters().isEmpty()) return before.strip();
        BigDecimal value = new BigDecimal(number, DIGITS);
        if (pattern.contains("%")) value = value.movePointRight(2);
        String digits = places;
        // each comma at the end shows thousands
        for (; digits.endsWith(","); digits = digits.substring(0, digits.length() - 1)) value = value.movePointLeft(3);
        boolean rounds = !digits.isEmpty() && !pattern.contains("e") && !pattern.contains("/");
        String text =
                rounds ? rounded(value, digits) : value.stripTrailingZeros().toPlainString();
        String sign = text.startsWith("-") ? "-" : "";
        return sign
                + (sign.isEmpty() && !before.equals("(")
                        ? before
                        : SIGN.matcher(before).replaceFirst(""))
                + text.substring(sign.length())
                + (pattern.contains("%") ? " %" : "")
                + (behind.isEmpty() ? "" : " " + behind);
    }

    private String rounded(BigDecimal value, String digits) {
        int point = digits.indexOf('.');
        String decimals = point < 0 ? "" : digits.substring(point + 1);
        BigDecimal rounded = value.setScale(decimals.length(), RoundingMode.HALF_UP);
        String text = (decimals.endsWith("0") ? rounded : rounded.stripTrailingZeros()).toPlainString();
        return pads && value.signum() >= 0 ? "0".repeat(Math.max(0, digits.length() - text.length())) + text : text;
    }

    private String time(double days, boolean from1904) {
        long seconds = Math.round(days * SECONDS_A_DAY);
        boolean lasts = pattern.contains("[");
        boolean clock = lasts || pattern.contains("h") || pattern.contains("s");
        boolean dated = pattern.contains("y") || pattern.contains("d") || !clock;
        String hours = String.format(
                        Locale.ROOT,
                        "%02d:%02d",
                        (lasts ? seconds : seconds % SECONDS_A_DAY) / 3_600,
                        seconds / 60 % 60)
                + (pattern.contains("s") ? String.format(Locale.ROOT, ":%02d", seconds % 60) : "");
        if (!dated) return hours;
        // what a formula makes of an empty cell
        if (days < 1) return "";
        LocalDate first = from1904 ? DAY_0_OF_1904 : days < FIRST_TRUE_DAY ? DAY_0.plusDays(1) : DAY_0;
        String day = first.plusDays(seconds / SECONDS_A_DAY).toString();
        // the day of a month's name, and the year of a birthday, are only what the program has added
        if (!pattern.contains("d")) day = day.substring(0, pattern.contains("m") ? 7 : 4);
        else if (!pattern.contains("y") && pattern.contains("m"))
            day = LocalDate.parse(day).format(DateTimeFormatter.ofPattern("d MMMM", Locale.ENGLISH));
        return clock && seconds % SECONDS_A_DAY > 0 ? day + " " + hours : day;
    }
}
