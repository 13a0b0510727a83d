package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The times, prices and amounts that a sentence names, and its words without them. Texts are without accents.
 *
 * @param named by what they are a value of, such as {@code month}, {@code money} or {@code amount:tb}; of a kind in the order of the sentence
 * @param words the sentence, in lower case, with a space for each value
 * @param recurring whether a day is one of every week: "on Sundays"
 */
record Givens(Map<String, List<String>> named, String words, boolean recurring) {

    static final String TIME = "time";
    static final String YEAR = "year";
    static final String WEEKDAY = "weekday";

    /** The kinds that together tell a day. */
    static final Set<String> DAY = Set.of(WEEKDAY, "day", "month", YEAR);

    /** Behind a time of day that may be one of the morning or of the evening. */
    private static final char UNSURE = '~';

    private static final int HALF_A_DAY = 12 * 60;

    private static final Map<String, Integer> MONTHS = numbered("""
            january jan januar janvier enero|february feb februar fevrier febrero|march marz mars marzo|april avril abril|may mai mayo|june juni juin junio
            |july juli juillet julio|august aout agosto|september sept septembre septiembre|october oktober octobre octubre|november novembre noviembre
            |december dezember decembre diciembre""");

    private static final Map<String, Integer> WEEKDAYS = numbered("""
            monday mondays montag montags lundi lunes|tuesday tuesdays dienstag dienstags mardi martes|wednesday wednesdays mittwoch mittwochs mercredi miercoles
            |thursday thursdays donnerstag donnerstags jeudi jueves|friday fridays freitag freitags vendredi viernes
            |saturday saturdays samstag samstags samedi sabado sabados|sunday sundays sonntag sonntags dimanche domingo domingos""");

    private static final Map<String, Integer> NUMBERS = numbered("""
            |two zwei deux dos|three drei trois tres|four vier quatre cuatro|five funf cinq cinco|six sechs seis|seven sieben siete|eight acht huit ocho
            |nine neun neuf nueve|ten zehn dix diez|eleven elf onze |twelve zwolf douze doce""");

    private static final List<String> NOON = List.of("noon", "midday", "mittags", "mittag", "midi", "mediodia");
    private static final List<String> MIDNIGHT = List.of("midnight", "mitternacht", "minuit", "medianoche");

    /** It gives nothing back, so that no length of it takes much stack or time. */
    private static final String NUMBER = "\\d++(?:[.,]\\d++)*+";

    private static final String MONTH = "(?:" + String.join("|", MONTHS.keySet()) + ")";

    /** Words that are a month only where they are written large, or beside a day. */
    private static final Set<String> ALSO_VERBS = Set.of("may", "march", "mars");

    /** Words that are one only beside a day. */
    private static final Set<String> SHORTENED = Set.of("jan", "feb", "sept");

    private static final Pattern VALUE = Pattern.compile("(?<![\\p{L}\\p{N}.,])(?:(?:"
            + "(?<iso>\\d{4}-\\d\\d-\\d\\d)"
            + "|(?<day>\\d{1,2})(?:st|nd|rd|th|er|\\.)? (?:of |de )?(?<month>" + MONTH
            + ")(?:,? (?:de |del )?(?<year>\\d{4}))?"
            + "|(?<first>" + MONTH + ") (?<second>\\d{1,2})(?:st|nd|rd|th)?(?![:.]?\\d)(?:,? (?<third>\\d{4}))?"
            + "|(?<only>" + MONTH + ")(?: (?<its>\\d{4}))?"
            + "|(?<dotted>\\d{1,2})\\.(?<dot>\\d{1,2})\\.(?:(?<last>\\d{4}))?"
            + "|(?<weekday>" + String.join("|", WEEKDAYS.keySet()) + ")"
            + "|(?<clock>\\d{1,2})(?::| ?h ?(?=\\d\\d)|\\.(?=\\d\\d ?(?:[ap]\\.?m\\b|uhr\\b)))(?<minutes>\\d\\d)(?: ?(?<half>[ap])\\.?m\\.?| ?uhr| ?h)?"
            + "|(?<hour>\\d{1,2}) ?(?:(?<noon>[ap])\\.?m\\.?|uhr|o'clock|heures?|horas)"
            + "|(?<=\\b(?:at|from|until|till|um|ab|bis|a|las) )(?<bare>\\d{1,2})(?: h)?(?= (?:in the|on|every|sharp|du|de la|des|jeden|todos|tous)\\b|[.!;,]?(?: ?$))"
            + "|(?<noon12>" + String.join("|", NOON) + ")|(?<night>" + String.join("|", MIDNIGHT) + ")"
            + "|(?<=\\b(?:in|since|year|seit|jahr|en|depuis|desde) )(?<alone>1\\d{3}|20\\d\\d)"
            + "|[\u00A3$\u20AC] ?(?<sum>" + NUMBER + ")"
            + "|(?<price>" + NUMBER
            + ") ?(?:[\u00A3$\u20AC]|(?:euros?|eur|pounds?|gbp|dollars?|usd|francs?|franken|chf|libras|dolares|pfund)(?!\\p{L}))"
            + "|(?<=\\b(?:is|are) )(?<share>0[.,]\\d++)(?= of\\b)"
            + "|(?<amount>" + NUMBER + ")(?<unit> \\p{L}[\\p{L}/]*|[kmgt]b|[km]?g|[kcm]?m|m?l|m?s|kwh?|[wvah]|min)"
            + ")(?![\\p{L}\\p{N}])|(?<percent>" + NUMBER + ") ?(?:%|\u00B0))");

    private static final Pattern NUMBER_WORD = Pattern.compile("(?<!\\p{L})\\p{L}+(?!\\p{L})");
    private static final Pattern HALF_PAST = Pattern.compile("half past (1[0-2]|[1-9])(?!\\d)");
    private static final Pattern HALF_TO = Pattern.compile("um halb (1[0-2]|[1-9])(?!\\d)");

    /** Words behind a number that are no unit of it. */
    private static final Set<String> NO_UNIT = StopWords.words(
            "and or is are in on at to for of from with by the und oder ist sind im am an auf mit von fur et ou est en pour avec y o es con para");

    /** @param plain a sentence without accents, in its own capitals */
    static Givens of(String plain) {
        String text = plain.toLowerCase(Locale.ROOT);
        boolean large = text.length() == plain.length();
        text = inFigures(text);
        large &= text.length() == plain.length();
        Map<String, List<String>> named = new TreeMap<>();
        StringBuilder words = new StringBuilder();
        boolean recurring = false;
        int end = 0;
        Matcher found = VALUE.matcher(text).useTransparentBounds(true);
        for (int from = 0; findsValue(found, text, from); from = found.end()) {
            String only = found.group("only");
            boolean verb = only != null
                    && ALSO_VERBS.contains(only)
                    && !(large && Character.isUpperCase(plain.charAt(found.start())));
            String unit = found.group("unit");
            if (verb
                    || only != null && SHORTENED.contains(only)
                    || unit != null && NO_UNIT.contains(unit.strip())
                    || !put(found, named)) continue;
            String weekday = found.group("weekday");
            recurring |= weekday != null
                    && weekday.endsWith("s")
                    && !weekday.matches("lunes|martes|miercoles|jueves|viernes");
            words.append(text, end, found.start()).append(' ');
            end = found.end();
        }
        return new Givens(named, words.append(text.substring(end)).toString(), recurring);
    }

    /** As {@link Matcher#find(int)}, but tries the two hundred alternatives only where a value can begin. */
    private static boolean findsValue(Matcher value, String text, int from) {
        for (int at = from; at < text.length(); ) {
            int end = Math.max(at + 1, Texts.wordEnd(text, at));
            if (mayBeginAValue(text.substring(at, end))
                    && value.region(at, text.length()).lookingAt()) return true;
            at = end;
        }
        return false;
    }

    private static boolean mayBeginAValue(String word) {
        return !Character.isLetter(word.charAt(0)) && !word.isBlank()
                || MONTHS.containsKey(word)
                || WEEKDAYS.containsKey(word)
                || NOON.contains(word)
                || MIDNIGHT.contains(word);
    }

    private static boolean put(Matcher found, Map<String, List<String>> named) {
        String iso = found.group("iso");
        if (iso != null)
            return day(named, iso.substring(8), Integer.parseInt(iso.substring(5, 7)), iso.substring(0, 4));
        if (found.group("day") != null)
            return day(named, found.group("day"), month(found.group("month")), found.group("year"));
        if (found.group("first") != null)
            return day(named, found.group("second"), month(found.group("first")), found.group("third"));
        if (found.group("only") != null) return day(named, null, month(found.group("only")), found.group("its"));
        if (found.group("dotted") != null)
            return day(named, found.group("dotted"), Integer.parseInt(found.group("dot")), found.group("last"));
        if (found.group("weekday") != null) return put(named, WEEKDAY, "" + WEEKDAYS.get(found.group("weekday")));
        if (found.group("clock") != null)
            return time(named, found.group("clock"), found.group("minutes"), found.group("half"));
        if (found.group("hour") != null) return time(named, found.group("hour"), "0", found.group("noon"));
        if (found.group("bare") != null) return time(named, found.group("bare"), "0", null);
        if (found.group("noon12") != null) return put(named, TIME, "" + HALF_A_DAY);
        if (found.group("night") != null) return put(named, TIME, "0");
        if (found.group("alone") != null) return put(named, YEAR, found.group("alone"));
        if (found.group("sum") != null) return put(named, "money", number(found.group("sum")));
        if (found.group("price") != null) return put(named, "money", number(found.group("price")));
        if (found.group("share") != null) return put(named, "share", number(found.group("share")));
        if (found.group("percent") != null) return put(named, "amount:%", number(found.group("percent")));
        return put(named, "amount:" + stem(found.group("unit").strip()), number(found.group("amount")));
    }

    private static int month(String name) {
        return MONTHS.getOrDefault(name, 0);
    }

    private static boolean day(
            Map<String, List<String>> named, @Nullable String day, int month, @Nullable String year) {
        if (day != null) put(named, "day", "" + Integer.parseInt(day));
        if (year != null) put(named, YEAR, year);
        return put(named, "month", "" + month);
    }

    private static boolean time(Map<String, List<String>> named, String hour, String minutes, @Nullable String half) {
        int hours = Integer.parseInt(hour);
        if (hours > 24) return false;
        int at = hours * 60 + Integer.parseInt(minutes);
        if (half != null) at = at % HALF_A_DAY + (half.equals("p") ? HALF_A_DAY : 0);
        return put(named, TIME, at + (half == null && hours > 0 && hours <= 12 ? "" + UNSURE : ""));
    }

    private static boolean put(Map<String, List<String>> named, String of, String value) {
        named.computeIfAbsent(of, none -> new ArrayList<>()).add(value);
        return true;
    }

    private static String stem(String unit) {
        return unit.length() > 3 && unit.endsWith("s") ? unit.substring(0, unit.length() - 1) : unit;
    }

    /** 1500 for "1,500" and "1.500"; 4.5 for "4,50". */
    private static String number(String written) {
        String plain = written.replaceAll("[.,](?=\\d{3}(?!\\d))", "").replace(',', '.');
        return plain.indexOf('.') < 0 ? plain : plain.replaceAll("0+$", "").replaceAll("\\.$", "");
    }

    /** "At eight" is "at 8", and "half past seven" "7:30". */
    private static String inFigures(String text) {
        String figures = NUMBER_WORD.matcher(text).replaceAll(word -> {
            Integer number = NUMBERS.get(word.group());
            return number == null ? word.group() : number.toString();
        });
        figures = figures.replace("sept heures", "7 heures");
        figures = HALF_PAST.matcher(figures).replaceAll("$1:30");
        return HALF_TO.matcher(figures).replaceAll(hour -> "um " + (Integer.parseInt(hour.group(1)) - 1) + ":30");
    }

    /** Whether two values of one kind may be the same: 6 o'clock and 18:00 may. */
    static boolean mayBeSame(String one, String other) {
        if (one.equals(other)) return true;
        boolean unsure = one.indexOf(UNSURE) > 0 || other.indexOf(UNSURE) > 0;
        return unsure && minutes(one) % HALF_A_DAY == minutes(other) % HALF_A_DAY;
    }

    private static int minutes(String time) {
        return Integer.parseInt(time.replace("" + UNSURE, ""));
    }

    /** The words of each part of {@code list}, with the number of the part from 1 on. */
    private static Map<String, Integer> numbered(String list) {
        Map<String, Integer> numbered = new TreeMap<>();
        String[] parts = list.replaceAll("\\s*\\|\\s*", "|").strip().split("\\|", -1);
        for (int i = 0; i < parts.length; i++)
            for (String word : parts[i].split("\\s+")) if (!word.isEmpty()) numbered.put(word, i + 1);
        return numbered;
    }
}
