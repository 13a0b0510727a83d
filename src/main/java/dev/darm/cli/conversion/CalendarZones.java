package dev.darm.cli.conversion;

import com.github.mangstadt.vinnie.VObjectProperty;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The time zones of one calendar, by which its times are read. */
final class CalendarZones {

    private final ZoneId own;

    /** That in which the calendar is kept, where it says so; else the reader's. */
    private final ZoneId home;

    /** Those under a name that Java does not know, as Outlook's: without their summer time, which hardly ever changes a day. */
    private final Map<String, ZoneId> defined = new HashMap<>();

    CalendarZones(List<VObject> calendar, ZoneId own) {
        this.own = own;
        this.home = known(calendar.getFirst().text("X-WR-TIMEZONE")).orElse(own);
        String name = "";
        for (VObject one : calendar) {
            if (one.kind().equals("VTIMEZONE")) name = one.text("TZID");
            if (!one.kind().equals("STANDARD")) continue;
            Optional<ZoneId> offset = known(one.text("TZOFFSETTO"));
            if (offset.isPresent()) defined.put(name, offset.get());
        }
    }

    private static Optional<ZoneId> known(String name) {
        try {
            return name.isEmpty() ? Optional.empty() : Optional.of(ZoneId.of(name));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** The times of a property as they are written. */
    Stream<CalendarTime> times(VObjectProperty property) {
        String name = VObject.parameter(property, "TZID");
        ZoneId rules = known(name).orElse(defined.getOrDefault(name, home));
        return Stream.of(property.getValue().split(",", -1))
                .flatMap(value -> CalendarTime.of(value, name.equals(own.getId()) ? "" : name, rules).stream());
    }

    /** A time in UTC as the owner of the calendar sees it; any other stays as its writer saw it. */
    CalendarTime atHome(CalendarTime time) {
        if (!time.zone().equals(CalendarTime.UTC) || home.normalized().equals(ZoneOffset.UTC)) return time;
        return time.in(home, home.equals(own) ? "" : home.getId());
    }
}
