package dev.darm.memory.encoding;

import dev.darm.memory.claim.SaidAt;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The day on which a note was written, by which "tomorrow" is a date.
 *
 * @param day empty when the note does not say
 * @param daily whether the note is of that day: its title or its file's name is the date. "Today" means no such day in an essay.
 */
record NoteDate(Optional<LocalDate> day, boolean daily) {

    private static final int LINES_FOR_A_TITLE = 5;

    private static final Pattern DATE = Pattern.compile("(?<!\\d)(\\d{4})[-_.]?(\\d{2})[-_.]?(\\d{2})(?!\\d)");

    private static final Pattern YEAR_LAST =
            Pattern.compile("(?<![\\dv]|\\d[-_./])(\\d\\d?)([-_./])(\\d\\d?)\\2(\\d{4})(?![-_./]?\\d)");

    /** Also as CVS and Jekyll write it: "2026/03/04", "2026-3-4". */
    private static final Pattern YEAR_FIRST = Pattern.compile("(\\d{4})([-/.])(\\d\\d?)\\2(\\d\\d?)(?!\\d)");

    /** A figure behind one letter or two is a version or a quarter, and letters behind a figure may be the "st" of "1st". */
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[-_.]|(?<=\\p{L}{3})(?=\\d)|(?<=\\d)(?=\\p{L}{3})");

    private static final Pattern OF_NOTES = Pattern.compile(
            "(?i)(?:^|(?:minutes|meeting|notes|agenda|journal|diary|standup|protokoll|sitzung|acta) ++)"
                    + "(?:(?<whole>(?:\\d\\d?\\p{L}{0,2} ++\\p{L}{3,10}|\\p{L}{3,10} \\d\\d?\\p{L}{0,2}),? ?\\d{4})|(?<year>\\d{4}) (?<day>\\p{L}{3,10} \\d\\d?))(?!\\d)");

    /** The months in English, German, French and Spanish, January first. */
    static final List<Set<String>> MONTHS = List.of(
            Set.of("january", "jan", "januar", "janvier", "enero"),
            Set.of("february", "feb", "februar", "f\u00E9vrier", "febrero"),
            Set.of("march", "mar", "m\u00E4rz", "mars", "marzo"),
            Set.of("april", "apr", "avril", "abril"),
            Set.of("may", "mai", "mayo"),
            Set.of("june", "jun", "juni", "juin", "junio"),
            Set.of("july", "jul", "juli", "juillet", "julio"),
            Set.of("august", "aug", "ao\u00FBt", "agosto"),
            Set.of("september", "sep", "sept", "septembre", "septiembre"),
            Set.of("october", "oct", "oktober", "octobre", "octubre"),
            Set.of("november", "nov", "novembre", "noviembre"),
            Set.of("december", "dec", "dezember", "d\u00E9cembre", "diciembre"));

    /** "2 October 2026" and "October 2, 2026", with the word before it that makes it the day of something else than the note: "party on 12 June 2026". */
    private static final Pattern IN_WORDS = Pattern.compile(
            "(?:(?<!\\p{L})(?<other>on|until|till|by|for|to|and|before|after|since|am|bis|zum|und|vor|nach|seit|hasta)\\s+(?:the\\s+|\\p{L}+(?:day|tag|di),?\\s+)?)?"
                    + "(?<![\\p{L}\\d\u2013-])(?:(?<day>\\d{1,2})(?:st|nd|rd|th|er|\\.)?\\s+(?:de\\s+|of\\s+)?(?<month>\\p{L}{3,10})\\.?,?\\s+(?:de\\s+)?"
                    + "|(?<first>\\p{L}{3,10})\\.?\\s+(?<second>\\d{1,2})(?:st|nd|rd|th)?,?\\s+)(?<year>\\d{4})(?!\\d)",
            Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);

    private static final Pattern SHORT_YEAR = Pattern.compile(
            "(?<weekday>\\p{L}{3,9})\\.?,? (?<day>\\d\\d?(?:st|nd|rd|th)? \\p{L}{3,9}\\.?),? ['\u2019]?(?<year>\\d\\d)");

    /** Minutes are of the day of their meeting. */
    private static final Pattern MINUTES =
            Pattern.compile("(?i).{0,60}\\b(?:minutes|protokoll)\\b.{0,80} (?:on|for|am)");

    /** Below such a title "**Date:** 2 October 2026" is the day of the note; below another it may be that of a party or a flight. */
    private static final Pattern MEETING =
            Pattern.compile("(?i)\\b(?:(?<!(?<!\\d{3})\\d )minutes|meeting notes|protokoll|compte[- ]rendu|acta)\\b");

    private static final Pattern DATE_FIELD = Pattern.compile(
            "(?i)(?:[-*] )?[*_]{0,2}(?:(?:meeting )?date(?: of (?:the )?meeting| (?:and|&) time|/time)?|datum|fecha)[*_]{0,2} ?:[*_]{0,2}");

    private static final Pattern OPENING_DAY = Pattern.compile(
            "(?:\\p{L}{3,9}day,? )?(?:\\d\\d?(?:st|nd|rd|th|\\.)? \\p{L}{3,10},?|\\p{L}{3,10} \\d\\d?(?:st|nd|rd|th)?,) \\d{4},? (?:[-\u2013|] |at |in )?(?:the )?[\\p{Lu}\\d](?!.*: )");

    private static final Pattern UNRELEASED =
            Pattern.compile("(?i)\\[?(?:unreleased|not yet released|(?:upcoming|next) (?:release|version))\\b");

    /** The line of a letter that has its date: "Husum, 2 October 2026". */
    private static final Pattern DATELINE =
            Pattern.compile("(?:[^.!?:|]{1,60},\\s+)?(?:le\\s+|den\\s+)?[\\p{L}\\d., ]{8,25}\\d");

    /** Days from the note's own, by the words for them. Words that mean something else as well ("morgen früh", "por la mañana") count in their plain use. */
    private static final Map<String, Integer> DAYS = Map.ofEntries(
            Map.entry("day after tomorrow", 2),
            Map.entry("day before yesterday", -2),
            Map.entry("heute morgen", 0),
            Map.entry("gestern morgen", -1),
            Map.entry("vorgestern", -2),
            Map.entry("pasado ma\u00F1ana", 2),
            Map.entry("today", 0),
            Map.entry("tonight", 0),
            Map.entry("tomorrow", 1),
            Map.entry("yesterday", -1),
            Map.entry("last night", -1),
            Map.entry("heute", 0),
            Map.entry("morgen", 1),
            Map.entry("\u00FCbermorgen", 2),
            Map.entry("gestern", -1),
            Map.entry("aujourd'hui", 0),
            Map.entry("demain", 1),
            Map.entry("apr\u00E8s-demain", 2),
            Map.entry("hier", -1),
            Map.entry("avant-hier", -2),
            Map.entry("anteayer", -2),
            Map.entry("hoy", 0),
            Map.entry("ma\u00F1ana", 1),
            Map.entry("ayer", -1));

    /** Small words that Dutch has not. */
    private static final Pattern FRENCH =
            Pattern.compile("(?iU)\\b(?:le|la|les|est|a|ai|ont|avons|nous|il|elle|une?|au)\\b");

    private static final Pattern RELATIVE = Pattern.compile(
            "(?<![\\p{L}\\p{N}=-])(?<!--[a-z]{2,12} )(?:([Dd]ay after tomorrow|[Dd]ay before yesterday|(?:[Hh]eute|[Gg]estern) [Mm]orgen|[Vv]orgestern|[Pp]asado ma\u00F1ana"
                    + "|[Tt]oday|[Tt]onight|[Tt]omorrow|[Yy]esterday|(?<!(?i:the|our|my|his|her|their|its|your|a|s) )[Ll]ast night|[Hh]eute|[Gg]estern|[\u00DC\u00FC]bermorgen|[Dd]emain|[Aa]ujourd'hui"
                    + "|[Aa]pr\u00E8s-demain|(?:[Aa]vant-h|[Hh])ier|[Aa]nteayer|(?<=^|\\n|[.!?:*-] )(?:Morgen|Ma\u00F1ana)(?= \\p{Ll})"
                    + "|[Hh]oy|[Aa]yer|(?<!(?i:am|jeden|guten|der|den|tag|mittwoch) )morgen|(?<!(?i:la|una|cada|esta|esa) )ma\u00F1ana)"
                    + "|(?<!(?:[Tt]he|[Ee]very|[Ee]ach) )(this|last) (Monday|Tuesday|Wednesday|Thursday|Friday|Saturday|Sunday)(?! of ))(?:'s)?+(?![\\p{L}\\p{N}'-]| ?\\()");

    /** Each such word has one, or is "mañana". */
    private static final Literals OF_DAYS = Literals.of(
            "day", "night", "tomorrow", "heute", "gestern", "morgen", "demain", "aujourd", "hier", "ayer", "hoy");

    static NoteDate of(String uri, List<String> lines, NoteFacts front) {
        Optional<LocalDate> named = named(uri);
        boolean ofAMeeting = false;
        boolean belowItsTitle = false;
        for (int i = front.begin(), seen = 0; named.isEmpty() && i < front.end() && seen < LINES_FOR_A_TITLE; i++) {
            if (lines.get(i).isBlank()) continue;
            seen++;
            String line = lines.get(i);
            if (beginsReleases(lines, i)) break;
            Optional<String> title = BlockMarks.heading(line).map(heading -> heading.text());
            named = title.flatMap(NoteDate::said).or(() -> dateline(line));
            if (named.isEmpty() && ofAMeeting) named = dateField(line);
            if (named.isEmpty() && belowItsTitle) named = dayAndPlace(line);
            belowItsTitle = title.filter(MEETING.asPredicate()).isPresent();
            ofAMeeting |= belowItsTitle;
        }
        return named.isPresent() ? new NoteDate(named, true) : new NoteDate(front.date(), false);
    }

    /** Whether the line at {@code at} heads what is not released yet, or one release of several: a date from there on is that of its own section alone. */
    private static boolean beginsReleases(List<String> lines, int at) {
        return headsChanges(lines.get(at)) && lines.stream().skip(at + 1L).anyMatch(NoteDate::headsChanges);
    }

    private static boolean headsChanges(String line) {
        return BlockMarks.heading(line)
                .map(heading -> MarkdownInline.plain(heading.text()).strip())
                .filter(words -> UNRELEASED.matcher(words).lookingAt()
                        || ReleaseNotes.version(words).isPresent())
                .isPresent();
    }

    /** The same for a text without marks, whose first lines may be those of a letter. */
    static NoteDate of(String uri, List<String> lines) {
        Optional<LocalDate> named = named(uri)
                .or(() -> lines.stream()
                        .filter(line -> !line.isBlank())
                        .limit(LINES_FOR_A_TITLE)
                        .flatMap(line -> dateline(line).stream())
                        .findFirst());
        return new NoteDate(named, named.isPresent());
    }

    /** The same for what stands under {@code headings}, of which the innermost with a date says when that part was written. */
    NoteDate under(List<String> headings) {
        for (String heading : headings.reversed()) {
            Optional<LocalDate> named = said(heading).or(() -> withShortYear(heading));
            if (named.isPresent()) return new NoteDate(named, true);
        }
        return this;
    }

    /** This, or {@code other} where it has no day. */
    NoteDate or(NoteDate other) {
        return day.isPresent() ? this : other;
    }

    /** The one date in {@code text}, in figures or in words. */
    static Optional<LocalDate> said(String text) {
        return in(text).or(() -> inWords(text));
    }

    /** The day that is the {@code value} of a field, perhaps with a time; empty also where day and month cannot be told apart, as in "03/04/2026". */
    static Optional<LocalDate> ofField(String value) {
        Matcher figures = YEAR_FIRST.matcher(value);
        if (figures.lookingAt())
            return day(figures.group(1), Integer.parseInt(figures.group(3)), Integer.parseInt(figures.group(4)));
        // proposals write "04-Mar-2026"
        return said(value.replaceFirst("-(\\p{L}{3,10})-", " $1 ")).or(() -> yearLast(value));
    }

    private static Optional<LocalDate> day(String year, int month, int day) {
        return in(String.format(Locale.ROOT, "%s-%02d-%02d", year, month, day));
    }

    /** The day of the week tells that two figures are a year of this century: "Tues 10 Apr 18". */
    private static Optional<LocalDate> withShortYear(String heading) {
        Matcher date = SHORT_YEAR.matcher(heading);
        if (!date.matches()) return Optional.empty();
        String weekday = date.group("weekday").toUpperCase(Locale.ROOT);
        return inWords(date.group("day") + " 20" + date.group("year"))
                .filter(day -> day.getDayOfWeek().name().startsWith(weekday));
    }

    private static Optional<LocalDate> dateField(String line) {
        Matcher field = DATE_FIELD.matcher(line);
        return field.lookingAt() ? ofField(line.substring(field.end()).strip()) : Optional.empty();
    }

    /** The line below the title of minutes: "Tuesday 26 April 2022, Church Hall". */
    private static Optional<LocalDate> dayAndPlace(String line) {
        String words = MarkdownInline.plain(line).strip();
        return OPENING_DAY.matcher(words).lookingAt() && !Assertion.closed(words) ? inWords(words) : Optional.empty();
    }

    private static Optional<LocalDate> dateline(String line) {
        return DATELINE.matcher(line.strip()).matches() ? inWords(line) : Optional.empty();
    }

    /** The date in the name of a file. */
    static Optional<LocalDate> named(String uri) {
        String name = uri.substring(uri.lastIndexOf('/') + 1);
        return in(name).or(() -> yearLast(name)).or(() -> withMonthInWords(name));
    }

    /** The date with which the {@code name} of a file begins, or that follows a word for notes: behind another the first number is of a week or a chapter. */
    private static Optional<LocalDate> withMonthInWords(String name) {
        Matcher date = OF_NOTES.matcher(BETWEEN_WORDS.matcher(name).replaceAll(" "));
        if (!date.find()) return Optional.empty();
        return inWords(date.group("year") == null ? date.group("whole") : date.group("day") + " " + date.group("year"));
    }

    /** The one date in {@code name} that ends with its year. With points the day comes first; otherwise it must be plain which number is the month. */
    private static Optional<LocalDate> yearLast(String name) {
        List<MatchResult> found = YEAR_LAST.matcher(name).results().limit(2).toList();
        if (found.size() != 1) return Optional.empty();
        MatchResult date = found.getFirst();
        int one = Integer.parseInt(date.group(1));
        int two = Integer.parseInt(date.group(3));
        if (date.group(2).equals(".") && two <= MONTHS.size()) return day(date.group(4), two, one);
        if (one != two && Math.max(one, two) <= MONTHS.size()) return Optional.empty();
        return day(date.group(4), Math.min(one, two), Math.max(one, two));
    }

    /** The one date in {@code text}, as {@code 2026-03-04}, {@code 2026_03_04} or {@code 20260304}. */
    private static Optional<LocalDate> in(String text) {
        if (text.length() > 300) return Optional.empty();
        Matcher date = DATE.matcher(text);
        if (!date.find()) return Optional.empty();
        try {
            LocalDate day = LocalDate.of(
                    Integer.parseInt(date.group(1)), Integer.parseInt(date.group(2)), Integer.parseInt(date.group(3)));
            return date.find() || day.getYear() < 1900 || day.getYear() > 2200 ? Optional.empty() : Optional.of(day);
        } catch (DateTimeException e) {
            // eight digits of something else
            return Optional.empty();
        }
    }

    /** The one date in {@code text} that is written in words, unless it is the day of what the text speaks of. */
    private static Optional<LocalDate> inWords(String text) {
        if (text.length() > 300) return Optional.empty();
        Matcher date = IN_WORDS.matcher(text);
        Optional<LocalDate> found = Optional.empty();
        while (date.find()) {
            boolean dayFirst = date.group("day") != null;
            String name = date.group(dayFirst ? "month" : "first").toLowerCase(Locale.ROOT);
            int month = 1;
            while (month <= MONTHS.size() && !MONTHS.get(month - 1).contains(name)) month++;
            if (month > MONTHS.size()) continue;
            boolean ofSomethingElse = date.group("other") != null
                    && !MINUTES.matcher(text.substring(0, date.end("other"))).matches();
            if (found.isPresent() || ofSomethingElse) return Optional.empty();
            int day = Integer.parseInt(date.group(dayFirst ? "day" : "second"));
            YearMonth of = YearMonth.of(Integer.parseInt(date.group("year")), month);
            if (of.getYear() < 1900 || of.getYear() > 2200 || !of.isValidDay(day)) return Optional.empty();
            found = Optional.of(of.atDay(day));
        }
        return found;
    }

    /** {@code text} with the date behind each "tomorrow". "Next Friday" stays: people do not agree on which it is. */
    String resolve(String text) {
        if (day.isEmpty()) return text;
        String[] parts = text.split("```", -1);
        // every other part is code
        for (int at = 0; at < parts.length; at += 2) {
            String prose = resolveProse(parts[at]);
            parts[at] = daily ? CountedDays.dated(prose, day.get()) : prose;
        }
        return String.join("```", parts);
    }

    private String resolveProse(String text) {
        if (!OF_DAYS.in(text) && text.indexOf('\u00F1') < 0) return text;
        return RELATIVE.matcher(text).replaceAll(found -> {
            if (meansNoDay(found.group(), text)) return found.group();
            LocalDate meant = found.group(1) == null
                    ? weekday(found.group(2), DayOfWeek.valueOf(found.group(3).toUpperCase(Locale.ROOT)))
                    : day.get().plusDays(DAYS.getOrDefault(found.group(1).toLowerCase(Locale.ROOT), 0));
            boolean now = meant.equals(day.get()) && !daily;
            return Matcher.quoteReplacement(now ? found.group() : found.group() + " (" + meant + ")");
        });
    }

    /** In German and Dutch "hier" is "here", and "tomorrow's engineers" in an essay are not those of the next day. */
    private boolean meansNoDay(String word, String text) {
        if (word.endsWith("'s")) return !daily;
        return word.equalsIgnoreCase("hier")
                && (Language.of(text) != Language.FRENCH
                        || !FRENCH.matcher(text).find());
    }

    private LocalDate weekday(String which, DayOfWeek weekday) {
        return day.get()
                .with(
                        which.equals("last")
                                ? TemporalAdjusters.previous(weekday)
                                : TemporalAdjusters.nextOrSame(weekday));
    }

    /** The date, unless a part of {@code path} says it already in a way that is read as one: "2026-11-03-Key note" does not. */
    Optional<String> unlessIn(List<String> path) {
        return day.map(LocalDate::toString)
                .filter(date -> path.stream()
                        .noneMatch(
                                part -> part.contains(date) && SaidAt.of(part).isPresent()));
    }
}
