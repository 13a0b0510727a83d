package dev.darm.cli.conversion;

import com.github.mangstadt.vinnie.VObjectProperty;
import com.github.mangstadt.vinnie.io.SyntaxRules;
import dev.darm.memory.encoding.Secrets;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jsoup.Jsoup;

/** A calendar (RFC 5545) as Markdown: a row for each event, an item for each task, and below them what either describes at length. */
final class CalendarMarkdown {

    private static final List<String> HEAD = List.of("Event", "Date", "Time", "Location", "Repeats", "With", "Notes");

    private static final int LONGEST_NOTE = 200;
    private static final int MOST_NAMED = 8;

    /** Apple gives it to a birthday of which nobody knows the year. */
    private static final int NO_YEAR = 1604;

    private static final Pattern DURATION = Pattern.compile(
            "\\+?P(?=.)(?:(\\d{1,3})W|(?:\\d{1,4}D)?(?:T(?=.)(?:\\d{1,5}H)?(?:\\d{1,5}M)?(?:\\d{1,5}S)?)?)");

    /** Between two such lines Google and Microsoft tell how to dial in. */
    private static final Pattern DIALLING = Pattern.compile(
            "(?s)-::~:~::~[-:~]*+.*?(?:-::~:~::~[-:~]*+|$)|(?<!_)_{20,}+\\s++(?:Join )?Microsoft Teams.*?(?:_{20,}+|$)");

    private final VObject calendar;
    private final CalendarZones zones;
    private final List<List<String>> rows = new ArrayList<>();
    private final List<String> tasks = new ArrayList<>();
    private final List<String> sections = new ArrayList<>();

    /** By the id of a series, the events that take the place of some of its own. */
    private final Map<String, List<VObject>> changes = new HashMap<>();

    /** By the id of a series, its beginning, where that names a time zone. */
    private final Map<String, CalendarTime> beginnings = new HashMap<>();

    private CalendarMarkdown(List<VObject> all, ZoneId own) {
        this.calendar = all.getFirst();
        this.zones = new CalendarZones(all, own);
        for (VObject one : all)
            if (one.first("RECURRENCE-ID").isPresent()) {
                // some programs copy the rule of the series into a change that holds for one day
                if (!holdsOnwards(one))
                    for (String rule : List.of("RRULE", "RDATE"))
                        one.properties().removeAll(one.all(rule));
                changes.computeIfAbsent(one.text("UID"), _ -> new ArrayList<>()).add(one);
            } else if (one.first("RRULE").isPresent())
                written(one, "DTSTART")
                        .filter(start -> start.timed() && !start.zone().equals(CalendarTime.UTC))
                        .findFirst()
                        .ifPresent(start -> beginnings.put(one.text("UID"), start));
    }

    static void read(Path file, ZoneId own, TextSink out) throws IOException, NotConverted {
        List<VObject> all = VObject.in(file, SyntaxRules.iCalendar());
        if (all.isEmpty()) throw new NotConverted("it is no calendar, whatever its name says");
        CalendarMarkdown writing = new CalendarMarkdown(all, own);
        for (VObject one : all) {
            if (one.kind().equals("VEVENT")) writing.event(one);
            if (one.kind().equals("VTODO") && !writing.isCancelled(one)) writing.task(one);
            if (one.kind().equals("VJOURNAL") && !writing.isCancelled(one)) writing.journal(one);
        }
        List<String> blocks = new ArrayList<>();
        for (int from = 0; from < writing.rows.size(); from += MarkdownText.ROWS_OF_A_TABLE)
            blocks.add(table(
                    writing.rows.subList(from, Math.min(writing.rows.size(), from + MarkdownText.ROWS_OF_A_TABLE))));
        if (!writing.tasks.isEmpty()) blocks.add(String.join("\n", writing.tasks));
        blocks.addAll(writing.sections);
        if (blocks.isEmpty()) throw NotConverted.empty();
        out.markdown("", FrontMatter.NONE, String.join("\n\n", blocks));
    }

    /** Without the columns that are empty. */
    private static String table(List<List<String>> rows) {
        List<Integer> filled = IntStream.range(0, HEAD.size())
                .filter(at ->
                        at < 2 || rows.stream().anyMatch(row -> !row.get(at).isEmpty()))
                .boxed()
                .toList();
        return MarkdownText.table(
                filled.stream().map(HEAD::get).toList(),
                rows.stream().map(row -> filled.stream().map(row::get).toList()).toList(),
                filled.size());
    }

    private boolean isCancelled(VObject one) {
        return one.text("STATUS").equalsIgnoreCase("CANCELLED")
                || calendar.text("METHOD").equalsIgnoreCase("CANCEL");
    }

    /** The days of a series, and of its exceptions, are those of the zone that it is written in. */
    private Optional<CalendarTime> time(VObject one, String name) {
        return written(one, name).findFirst().map(time -> {
            if (one.first("RRULE").isPresent()) return time;
            CalendarTime series = one.first("RECURRENCE-ID").isPresent() ? beginnings.get(one.text("UID")) : null;
            return series != null && time.zone().equals(CalendarTime.UTC)
                    ? time.inTheZoneOf(series)
                    : zones.atHome(time);
        });
    }

    private Stream<CalendarTime> written(VObject one, String name) {
        return one.all(name).stream().flatMap(zones::times);
    }

    private void event(VObject event) {
        Optional<CalendarTime> begins = time(event, "DTSTART").or(() -> time(event, "RECURRENCE-ID"));
        String name = event.text("SUMMARY").isEmpty() ? "Without a name" : event.text("SUMMARY");
        if (isCancelled(event)) {
            String was = "cancelled, was " + from(event)
                    + begins.map(CalendarTime::day).orElse("not set");
            rows.add(cells(name, was, "", "", "", "", ""));
            return;
        }
        String text = description(event);
        boolean brief = text.length() <= LONGEST_NOTE && !text.contains("\n");
        rows.add(cells(
                name + (isMovedOnce(event) ? " (as an exception)" : "") + doubt(event),
                begins.filter(start -> start.at().getYear() != NO_YEAR)
                        .map(start -> from(event) + date(event, start))
                        .orElse(""),
                begins.map(start -> clock(event, start)).orElse(""),
                Secrets.without(String.join(", ", event.text("LOCATION").lines().toList())),
                begins.map(start -> repeats(event, start)).orElse(""),
                people(event)));
        rows.getLast().add(brief ? text.replace("|", "\\|") : "");
        if (!brief) section(event, text);
    }

    /** Else its time would pass for that of the whole series. */
    private boolean isMovedOnce(VObject event) {
        return !holdsOnwards(event)
                && written(event, "RECURRENCE-ID")
                        .anyMatch(usual -> written(event, "DTSTART")
                                .anyMatch(now -> !now.at().isEqual(usual.at())));
    }

    private static String from(VObject event) {
        return event.first("RRULE").isPresent() || holdsOnwards(event) ? "first on " : "";
    }

    private static boolean holdsOnwards(VObject change) {
        return change.first("RECURRENCE-ID")
                .filter(id -> !VObject.parameter(id, "RANGE").isEmpty())
                .isPresent();
    }

    /** Google calls a calendar by the address of its owner. */
    private String doubt(VObject event) {
        String owner = "mailto:" + calendar.text("X-WR-CALNAME");
        if (event.all("ATTENDEE").stream()
                .anyMatch(one -> hasDeclined(one) && one.getValue().equalsIgnoreCase(owner))) return " (declined)";
        if (calendar.text("METHOD").equalsIgnoreCase("COUNTER")) return " (proposed)";
        return event.text("STATUS").equalsIgnoreCase("TENTATIVE") ? " (tentative)" : "";
    }

    private static boolean hasDeclined(VObjectProperty person) {
        return VObject.parameter(person, "PARTSTAT").equalsIgnoreCase("DECLINED");
    }

    private static List<String> cells(String... texts) {
        return Stream.of(texts).map(MarkdownText::cell).collect(Collectors.toCollection(ArrayList::new));
    }

    private Optional<CalendarTime> end(VObject event, CalendarTime start) {
        Matcher length = DURATION.matcher(event.text("DURATION"));
        if (event.first("DTEND").isPresent() || !length.matches()) return time(event, "DTEND");
        ZonedDateTime begins = start.at();
        Duration lasts = length.group(1) != null
                ? Duration.ofDays(7L * Integer.parseInt(length.group(1)))
                : Duration.parse(length.group());
        // a day may have 23 or 25 hours
        ZonedDateTime end = length.group().contains("T") ? begins.plus(lasts) : begins.plusDays(lasts.toDays());
        return Optional.of(new CalendarTime(end, start.timed(), start.zone()));
    }

    /** An event ends before its end: one of whole days on the day before. */
    private String date(VObject event, CalendarTime start) {
        return end(event, start)
                .map(end -> new CalendarTime(end.at().minusSeconds(1), false, ""))
                .filter(last -> last.at().toLocalDate().isAfter(start.at().toLocalDate()))
                .map(last -> start.weekdayAndDay() + " to " + last.weekdayAndDay())
                .orElse(start.weekdayAndDay());
    }

    /** A flight ends in another zone than it begins. */
    private String clock(VObject event, CalendarTime start) {
        if (!start.timed()) return "";
        CalendarTime end = end(event, start).filter(CalendarTime::timed).orElse(start);
        if (end.equals(start)) return start.clock() + zone(start);
        return start.clock() + (start.zone().equals(end.zone()) ? "" : zone(start)) + " to " + end.clock() + zone(end);
    }

    private static String zone(CalendarTime time) {
        return time.zone().isEmpty() ? "" : " (" + time.zone() + ")";
    }

    private String repeats(VObject event, CalendarTime start) {
        List<String> words = new ArrayList<>();
        for (VObjectProperty rule : event.all("RRULE")) words.add(Recurrence.words(rule.getValue(), start));
        days("also on ", written(event, "RDATE").toList(), start, words);
        if (words.isEmpty()) return "";
        List<CalendarTime> dropped = new ArrayList<>(written(event, "EXDATE").toList());
        List<CalendarTime> shifted = new ArrayList<>();
        List<CalendarTime> ended = new ArrayList<>();
        for (VObject change : changes.getOrDefault(event.text("UID"), List.of()))
            for (CalendarTime id : written(change, "RECURRENCE-ID").toList()) {
                CalendarTime usual = id.inTheZoneOf(start);
                CalendarTime now =
                        written(change, "DTSTART").findFirst().orElse(id).inTheZoneOf(start);
                if (holdsOnwards(change)) ended.add(usual);
                else if (isCancelled(change) || !now.day().equals(usual.day())) dropped.add(usual);
                else if (!now.clock().equals(usual.clock())) shifted.add(usual);
            }
        days(
                "only before ",
                ended.stream()
                        .sorted(Comparator.comparing(CalendarTime::at))
                        .limit(1)
                        .toList(),
                start,
                words);
        days("but not on ", dropped, start, words);
        days("at another time on ", shifted, start, words);
        return String.join(", ", words);
    }

    /** Adds them to {@code words}, of many the latest. */
    private static void days(String before, List<CalendarTime> times, CalendarTime start, List<String> words) {
        List<String> days = times.stream()
                .sorted(Comparator.comparing(CalendarTime::at))
                .map(time -> time.inTheZoneOf(start).day())
                .distinct()
                .toList();
        if (days.isEmpty()) return;
        int earlier = Math.max(0, days.size() - MOST_NAMED);
        words.add(before
                + String.join(", ", days.subList(earlier, days.size()))
                + (earlier > 0 ? " and " + earlier + " earlier days" : ""));
    }

    private static String people(VObject event) {
        List<String> names = Stream.concat(event.all("ORGANIZER").stream(), event.all("ATTENDEE").stream())
                .filter(one -> !hasDeclined(one))
                .map(one -> VObject.parameter(one, "CN"))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        return String.join(" / ", names.subList(0, Math.min(MOST_NAMED, names.size())))
                + (names.size() > MOST_NAMED ? " and others" : "");
    }

    private void task(VObject task) {
        boolean done = task.text("STATUS").equalsIgnoreCase("COMPLETED")
                || task.first("COMPLETED").isPresent();
        String due = time(task, "DUE")
                .map(day -> " (due on " + day.day()
                        + task.first("RRULE")
                                .map(rule -> ", then " + Recurrence.words(rule.getValue(), day))
                                .orElse("") + ")")
                .orElse("");
        tasks.add(MarkdownText.task(done, task.text("SUMMARY") + due));
        section(task, description(task));
    }

    private void journal(VObject entry) {
        String text = description(entry);
        section(entry, text.isEmpty() ? MarkdownText.paragraphs(entry.text("SUMMARY")) : text);
    }

    private void section(VObject one, String text) {
        if (text.isEmpty()) return;
        String day = time(one, "DTSTART")
                .filter(_ -> one.first("RRULE").isEmpty())
                .map(start -> ", " + start.day())
                .orElse("");
        sections.add("## " + MarkdownText.cell(one.text("SUMMARY")) + day + "\n\n" + text);
    }

    /** As Markdown; Google writes HTML there. */
    private static String description(VObject one) {
        String text = Secrets.without(DIALLING.matcher(one.text("DESCRIPTION")).replaceAll("\n"));
        if (!text.matches("(?s).*(?:<br ?/?>|</[abp]>|</li>).*")) return MarkdownText.paragraphs(text);
        var page = Jsoup.parseBodyFragment(text.replace("\n", "<br>"));
        page.select("h1, h2, h3").tagName("h4");
        return HtmlMarkdown.of(page.body());
    }
}
