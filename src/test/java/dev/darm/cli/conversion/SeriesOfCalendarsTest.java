package dev.darm.cli.conversion;

import static java.time.format.DateTimeFormatter.BASIC_ISO_DATE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.recall.AgendaQuery;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Assume;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import org.dmfs.rfc5545.DateTime;
import org.dmfs.rfc5545.recur.RecurrenceRule;
import org.dmfs.rfc5545.recur.RecurrenceRuleIterator;

/** A rule of a calendar becomes words in a claim, and lists read its days back from these: they are those that lib-recur finds for the rule. */
class SeriesOfCalendarsTest {

    private static final LocalDate SINCE = LocalDate.of(2027, 1, 1);
    private static final int COMPARED = 12;

    @Property(tries = 400, seed = "5545")
    void aSeriesIsOnTheDaysOfItsRule(@ForAll("rules") String rule, @ForAll @IntRange(max = 400) int later)
            throws Exception {
        // RFC 5545 leaves open what a series is whose first day does not follow its rule
        List<LocalDate> ahead = days(rule, SINCE.plusDays(later));
        Assume.that(!ahead.isEmpty());
        List<LocalDate> expected = days(rule, ahead.getFirst());
        String claim = claim(rule, expected.getFirst());

        LocalDate from = expected.getFirst();
        for (LocalDate next : expected) {
            // a list looks a year ahead
            if (next.isAfter(from.plusYears(1))) from = next.minusYears(1).plusDays(1);
            assertThat(AgendaQuery.nextDay(claim, from))
                    .as("%s from %s", claim, from)
                    .isEqualTo(Optional.of(next));
            from = next.plusDays(1);
        }
        if (expected.size() < COMPARED)
            assertThat(AgendaQuery.nextDay(claim, from)).as(claim).isEmpty();
    }

    /** Those that the dialogs of calendar programs make. */
    @Provide
    Arbitrary<String> rules() {
        Arbitrary<String> day = Arbitraries.of("MO", "TU", "WE", "TH", "FR", "SA", "SU");
        Arbitrary<String> days = some(day);
        Arbitrary<String> nth = Arbitraries.of("1", "2", "3", "4", "-1", "-2");
        Arbitrary<String> inAMonth = Arbitraries.oneOf(
                Arbitraries.just(""),
                some(Arbitraries.of("1", "15", "28", "-1", "-2")).map(dates -> ";BYMONTHDAY=" + dates),
                some(Combinators.combine(nth, day).as(String::concat)).map(those -> ";BYDAY=" + those),
                Combinators.combine(days, nth).as((those, at) -> ";BYDAY=" + those + ";BYSETPOS=" + at),
                nth.map(at -> ";BYDAY=MO,TU,WE,TH,FR;BYSETPOS=" + at),
                nth.map(at -> ";BYDAY=MO,TU,WE,TH,FR,SA,SU;BYSETPOS=" + at));
        Arbitrary<String> frequency = Arbitraries.oneOf(
                Arbitraries.of("DAILY", "WEEKLY", "YEARLY", "DAILY;BYDAY=MO,TU,WE,TH,FR"),
                Combinators.combine(days, Arbitraries.of("", ";WKST=SU", ";WKST=MO", ";WKST=SA"))
                        .as((those, week) -> "WEEKLY;BYDAY=" + those + week),
                inAMonth.map(which -> "MONTHLY" + which),
                Combinators.combine(Arbitraries.of("3", "10", "1,7"), inAMonth)
                        .filter((months, which) -> !months.contains(",") || !which.contains("BYSETPOS"))
                        .as((months, which) -> "YEARLY;BYMONTH=" + months + which));
        return Combinators.combine(
                        frequency,
                        Arbitraries.of("", ";INTERVAL=2", ";INTERVAL=3"),
                        Arbitraries.of("", ";COUNT=5", ";UNTIL=20280615"))
                .as((often, apart, end) -> "FREQ=" + often + apart + end);
    }

    private static Arbitrary<String> some(Arbitrary<String> values) {
        return values.set().ofMinSize(1).ofMaxSize(3).map(SeriesOfCalendarsTest::listed);
    }

    private static String listed(Set<String> values) {
        return values.stream().sorted().collect(Collectors.joining(","));
    }

    private static List<LocalDate> days(String rule, LocalDate start) throws Exception {
        RecurrenceRuleIterator all = new RecurrenceRule(rule).iterator(DateTime.parse(BASIC_ISO_DATE.format(start)));
        List<LocalDate> days = new ArrayList<>();
        while (all.hasNext() && days.size() < COMPARED)
            days.add(LocalDate.parse(all.nextDateTime().toString(), BASIC_ISO_DATE));
        return days;
    }

    private static String claim(String rule, LocalDate first) throws Exception {
        Path file = Files.createTempFile("series", ".ics");
        try {
            Files.writeString(
                    file,
                    "BEGIN:VCALENDAR~VERSION:2.0~BEGIN:VEVENT~SUMMARY:Choir~DTSTART;VALUE=DATE:%s~RRULE:%s~END:VEVENT~END:VCALENDAR~"
                            .formatted(BASIC_ISO_DATE.format(first), rule)
                            .replace("~", "\r\n"));
            List<ConvertedText> texts = new ArrayList<>();
            CalendarMarkdown.read(file, ZoneOffset.UTC, SampleFiles.sink(texts));
            return EverydayFormatsTest.claims(texts.getFirst().text()).getFirst();
        } finally {
            Files.delete(file);
        }
    }
}
