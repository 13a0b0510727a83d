package dev.darm.memory.recall;

import dev.darm.memory.encoding.Literals;
import dev.darm.memory.encoding.NoteMonth;
import dev.darm.memory.encoding.Terms;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A question on "the last board meeting". Minutes of one series say alike things, each of its own day, so only those of the latest answer it. In English.
 *
 * @param series the terms that the headings or the name of its minutes have
 * @param question without "last", which these do not say of themselves
 */
public record LastMeeting(Set<String> series, String question) {

    /** All minutes have it among their {@linkplain #namesOf names}. */
    private static final String ANY = "(meeting)";

    private static final String KINDS = "stand-?up|retro(?:spective)?";

    /** "The last sync" alone may be one of files. */
    private static final Pattern ASKS = Pattern.compile(
            "(?i)(?<!\\b(?:before|since|after|until|than) )\\b(?:the|our|my) (?<last>(?:last|latest|most recent) )"
                    + "(?<which>(?:[\\p{L}\\d-]++ ){0,5}?(?:(?=meeting)|" + KINDS
                    + "|(?<!st |nt )sync))(?:meeting)?(?![\\p{L}-]| (?:of|in|before|with|on|about|that|where|when) )");

    private static final Literals MAY_BE_MINUTES = Literals.of("meeting", "minutes", "sync", "stand", "retro");
    private static final Pattern OF_MINUTES =
            Pattern.compile("(?i)(?<!\\p{L})(?:meetings?|minutes|sync|" + KINDS + ")(?!\\p{L})");
    private static final Pattern JOINT = Pattern.compile("[/_.-]");
    private static final Pattern SAYS_LAST =
            Pattern.compile("(?i)\\b(?:last|latest) (?:\\p{L}++ ){0,5}?meeting (?:was|took)\\b");

    /** The letters of a day in figures. */
    private static final int DAY = 10;

    public static Optional<LastMeeting> askedBy(String question) {
        Matcher asks = ASKS.matcher(question);
        if (!asks.find()) return Optional.empty();
        Set<String> series = new TreeSet<>(Terms.english(asks.group("which")));
        series.add(ANY);
        return Optional.of(new LastMeeting(
                series, question.substring(0, asks.start("last")) + question.substring(asks.end("last"))));
    }

    /** Those of {@code found} that stand in the latest such minutes up to {@code today}, or say when that meeting was; empty where none stands in any. */
    public Optional<List<Candidate>> among(List<Candidate> found, LocalDate today) {
        List<String> days = found.stream().map(this::day).toList();
        return days.stream()
                .filter(day -> !day.isEmpty() && day.compareTo(today.toString()) <= 0)
                .max(Comparator.naturalOrder())
                .map(latest -> found.stream()
                        .filter(one -> day(one).equals(latest)
                                || one.time().isEmpty()
                                        && SAYS_LAST.matcher(one.claim().text()).find())
                        .toList());
    }

    /** Empty where it is of no such meeting. */
    private String day(Candidate one) {
        String uri = one.sources().getFirst().uri();
        return namesOf(one.heading(), uri).containsAll(series) ? day(one.heading(), uri) : "";
    }

    /** The terms by which the meeting is known on which a claim below {@code heading} is; none unless it stands in minutes with a date. */
    static Set<String> namesOf(String heading, String uri) {
        if (!MAY_BE_MINUTES.in(heading) && !MAY_BE_MINUTES.in(uri)) return Set.of();
        String place = heading + " " + JOINT.matcher(uri).replaceAll(" ");
        if (!OF_MINUTES.matcher(place).find() || day(heading, uri).isEmpty()) return Set.of();
        Set<String> names = new TreeSet<>(Terms.english(place));
        names.add(ANY);
        return names;
    }

    /** Such as {@code 2026-03-04}, or {@code 2026-03}; empty where there is none. */
    static String day(String heading, String uri) {
        String time = NoteMonth.orExactTime(heading, uri).orElse("");
        return time.substring(0, Math.min(DAY, time.length()));
    }
}
