package dev.darm.memory.knowledge;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value of a {@link Trait}. Only values of one kind exclude each other, and none does that is the other in another form or more exactly. Part of the
 * fourth version of the claim reader: what it makes of a text must never change.
 */
sealed interface TraitValue {

    boolean excludes(TraitValue other);

    /** A value, and the words behind it. */
    record Read(TraitValue value, String rest) {}

    /** A value that rules out no other: that of some time that is not named, or one of several. */
    record Unbinding() implements TraitValue {

        @Override
        public boolean excludes(TraitValue other) {
            return false;
        }
    }

    /** Whether the sentence is affirmed or denied. */
    record Truth(boolean affirmed) implements TraitValue {

        @Override
        public boolean excludes(TraitValue other) {
            return other instanceof Truth(boolean too) && too != affirmed;
        }
    }

    /** A number or sign that names something, in lower case: a port, a version, an address. Version 2.4 may be 2.4.1. */
    record Code(String text) implements TraitValue {

        private static final Pattern FIRST = Pattern.compile(
                "[\"\u201C]?(?:[vV](?=\\d))?([\\p{L}\\p{N}#][^\\s\"\u201D]*?)(?:\\.x)?[\"\u201D]?,?(?: |$)");

        static Optional<Read> first(String words) {
            Matcher code = FIRST.matcher(words);
            return code.lookingAt()
                    ? Optional.of(
                            new Read(new Code(code.group(1).toLowerCase(Locale.ROOT)), words.substring(code.end())))
                    : Optional.empty();
        }

        @Override
        public boolean excludes(TraitValue other) {
            return other instanceof Code(String its)
                    && !(text + ".").startsWith(its + ".")
                    && !(its + ".").startsWith(text + ".");
        }
    }

    /**
     * A value in words. "Vardby" and "Vardby, a town in Norland" may be the same, and so may that and "Norland".
     *
     * @param first the words of the value itself
     * @param all with those of the names behind it
     */
    record Named(Set<String> first, Set<String> all) implements TraitValue {

        private static final Pattern NAME = Pattern.compile("\\p{Lu}[\\p{L}'.-]*+(?: \\p{Lu}[\\p{L}'.-]*+)*+");
        private static final Pattern PREPOSITION =
                Pattern.compile(",? (?=(?:in|on|at|for|with|without|under|during|by|since|until|from|as) )");
        private static final Pattern BETWEEN = Pattern.compile("[^\\p{L}\\p{N}]+");
        /** A town may lie in any of them. */
        private static final Set<String> REGIONS =
                Set.of("kingdom", "republic", "empire", "province", "county", "state", "region", "district");

        private static final Set<String> SMALL = Set.of("", "the", "a", "an", "saint", "st");

        /** By the words that are written large; none without such. */
        static Optional<TraitValue> place(String words) {
            List<String> names =
                    NAME.matcher(words).results().map(name -> name.group()).toList();
            return names.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Named(words(names.getFirst()), words(String.join(" ", names))));
        }

        /** By all words before the first preposition. */
        static Read phrase(String words) {
            String[] parts = PREPOSITION.split(words, 2);
            return new Read(new Named(words(parts[0]), words(parts[0])), parts.length > 1 ? parts[1] : "");
        }

        private static Set<String> words(String text) {
            List<String> words = new ArrayList<>(List.of(BETWEEN.split(text.toLowerCase(Locale.ROOT))));
            words.removeAll(SMALL);
            return Set.copyOf(words);
        }

        @Override
        public boolean excludes(TraitValue other) {
            return other instanceof Named its
                    && !all.containsAll(its.first)
                    && !its.all.containsAll(first)
                    && Collections.disjoint(first, REGIONS) == Collections.disjoint(its.first, REGIONS)
                    && !abbreviates(its)
                    && !its.abbreviates(this);
        }

        /** "UTC" may be "Coordinated Universal Time". */
        private boolean abbreviates(Named other) {
            String word = String.join("", first);
            return first.size() == 1
                    && word.length() == other.first.size()
                    && other.first.stream().allMatch(one -> word.indexOf(one.charAt(0)) >= 0);
        }
    }

    /**
     * A day, a month or a year; 0 for what is not said.
     *
     * @param either whether month and day may be meant the other way round, as in 03/04/1990
     */
    record Dated(int year, int month, int day, boolean either) implements TraitValue {

        private static final String MONTHS = "janfebmaraprmayjunjulaugsepoctnovdec";
        private static final String MONTH =
                "(?:Jan(?:uary)?|Feb(?:ruary)?|Mar(?:ch)?|Apr(?:il)?|May|June?|July?|Aug(?:ust)?|Sep(?:t|tember)?|Oct(?:ober)?|Nov(?:ember)?|Dec(?:ember)?)";
        private static final String ORDINAL = "(?:st|nd|rd|th)?";
        private static final Pattern DATE = Pattern.compile(
                "(?:^|(?<= |^)(?:in|on) )(?:(?<isoYear>\\d{4})[-/](?<isoMonth>0\\d|1[0-2])(?:[-/](?<isoDay>\\d\\d))?"
                        + "|(?<one>\\d\\d?)(?<mark>[./])(?<two>\\d\\d?)[./](?<year>\\d{4})"
                        + "|(?:the )?(?:(?<before>\\d\\d?)" + ORDINAL + " (?:of )?)?(?<month>" + MONTH
                        + ")\\.?(?: (?<behind>\\d\\d?)" + ORDINAL + ")?(?:,? (?:of )?(?<named>\\d{4}))?"
                        + "|(?<alone>\\d{4}))(?=[ ,]|$)(?! (?:BC|B\\.C))");

        /** The first date of {@code words} that begins them or follows "in" or "on", and all other words. */
        static Optional<Read> in(String words) {
            Matcher date = DATE.matcher(words);
            if (!date.find()) return Optional.empty();
            return Optional.of(
                    new Read(of(date), (words.substring(0, date.start()) + words.substring(date.end())).strip()));
        }

        private static Dated of(Matcher date) {
            if (date.group("isoYear") != null)
                return new Dated(number(date, "isoYear"), number(date, "isoMonth"), number(date, "isoDay"), false);
            if (date.group("mark") != null)
                return new Dated(
                        number(date, "year"),
                        number(date, "two"),
                        number(date, "one"),
                        date.group("mark").equals("/"));
            if (date.group("month") == null) return new Dated(number(date, "alone"), 0, 0, false);
            int month = MONTHS.indexOf(date.group("month").substring(0, 3).toLowerCase(Locale.ROOT)) / 3 + 1;
            return new Dated(
                    number(date, "named"), month, Math.max(number(date, "before"), number(date, "behind")), false);
        }

        private static int number(Matcher date, String group) {
            return date.group(group) == null ? 0 : Integer.parseInt(date.group(group));
        }

        private List<Dated> readings() {
            return either ? List.of(this, new Dated(year, day, month, false)) : List.of(this);
        }

        @Override
        public boolean excludes(TraitValue other) {
            return other instanceof Dated its
                    && readings().stream()
                            .allMatch(one -> its.readings().stream()
                                    .allMatch(two -> differ(one.year, two.year)
                                            || differ(one.month, two.month)
                                            || differ(one.day, two.day)));
        }

        private static boolean differ(int one, int other) {
            return one != 0 && other != 0 && one != other;
        }
    }

    /**
     * A number of some unit.
     *
     * @param step the worth of its last digit: 1.2 kg may be 1.24 kg
     */
    record Measured(double number, double step, Unit unit) implements TraitValue {

        /** @param size in the first unit of its {@code kind} */
        record Unit(String kind, double size) {}

        /** Two units leave this share of doubt: a month has 28 to 31 days, and a terabyte may be a tebibyte. */
        private static final double BETWEEN_UNITS = 0.1;

        private static final Pattern AMOUNT = Pattern.compile(
                "(?<money>[$\u20AC\u00A3])?(?<whole>\\d{1,3}(?:,\\d{3}){1,4}|\\d{1,15})(?:\\.(?<part>\\d{1,9}))? ?(?<unit>[\\p{L}%\u00B0][\\p{L}/]{0,20})?(?:,? |$)");

        private static final Pattern ONE =
                Pattern.compile("^(?:one|an?) (?=(?:second|minute|hour|day|week|month|year)\\b)");
        private static final Pattern FEET_AND_INCHES =
                Pattern.compile("(\\d\\d?) (?:feet|foot|ft) (\\d\\d?) (?:inches|inch|in)(?: |$)");

        private static final Map<String, Unit> UNITS = units("""
                mass 1 g gram|0.001 mg|1000 kg kilo kilogram|1000000 t tonne|453.592 lb lbs|28.3495 oz ounce
                length 1 m metre meter|0.001 mm millimetre millimeter|0.01 cm centimetre centimeter|1000 km kilometre kilometer|0.3048 ft foot feet|0.0254 inch inches|1609.344 mile
                time 1 s sec second|0.001 ms millisecond|60 min minute|3600 h hr hour|86400 day|604800 week|2629800 month|31557600 year
                data 1 byte|1000 kb kilobyte|1024 kib|1e6 mb megabyte|1048576 mib|1e9 gb gigabyte|1073741824 gib|1e12 tb terabyte|1099511627776 tib
                volume 1 l litre liter|0.001 ml
                power 1 w watt|1000 kw kilowatt
                dollars 1 $ usd dollar
                euros 1 \u20AC eur euro
                pounds 1 \u00A3 gbp
                share 1 % percent
                """);

        private static Map<String, Unit> units(String table) {
            Map<String, Unit> units = new HashMap<>();
            for (String line : table.lines().toList()) {
                String[] kind = line.split(" ", 2);
                for (String sized : kind[1].split("\\|", -1)) {
                    List<String> words = List.of(sized.split(" "));
                    Unit unit = new Unit(kind[0], Double.parseDouble(words.getFirst()));
                    for (String name : words.subList(1, words.size())) units.put(name, unit);
                }
            }
            return Map.copyOf(units);
        }

        /** The amount that {@code said} begins with. A word that is no known unit is one of its own: "8 cores". */
        static Optional<Read> first(String said) {
            String words = ONE.matcher(said).replaceFirst("1 ");
            Matcher tall = FEET_AND_INCHES.matcher(words);
            if (tall.lookingAt())
                return Optional.of(new Read(
                        new Measured(
                                12 * Integer.parseInt(tall.group(1)) + Integer.parseInt(tall.group(2)),
                                1,
                                unit("inch")),
                        words.substring(tall.end())));
            Matcher amount = AMOUNT.matcher(words);
            if (!amount.lookingAt()) return Optional.empty();
            String part = Optional.ofNullable(amount.group("part")).orElse("");
            double number = Double.parseDouble(amount.group("whole").replace(",", "") + "." + part + "0");
            double step = Double.parseDouble("1e-" + part.length());
            String word = Optional.ofNullable(amount.group("unit")).orElse("").toLowerCase(Locale.ROOT);
            String rest = words.substring(amount.end());
            if (amount.group("money") != null)
                return Optional.of(
                        new Read(new Measured(number, step, unit(amount.group("money"))), word + " " + rest));
            return Optional.of(new Read(new Measured(number, step, unit(word)), rest));
        }

        private static Unit unit(String word) {
            String one = word.length() > 2 && word.endsWith("s") ? word.substring(0, word.length() - 1) : word;
            return UNITS.getOrDefault(word, UNITS.getOrDefault(one, new Unit(one, 1)));
        }

        @Override
        public boolean excludes(TraitValue other) {
            if (!(other instanceof Measured its) || !unit.kind.equals(its.unit.kind)) return false;
            double one = number * unit.size;
            double two = its.number * its.unit.size;
            double rounding = Math.max(step * unit.size, its.step * its.unit.size) / 2;
            boolean loose = !unit.equals(its.unit) && (unit.kind.equals("time") || unit.kind.equals("data"));
            return Math.abs(one - two) > Math.max(rounding, loose ? BETWEEN_UNITS * Math.max(one, two) : 0);
        }
    }
}
