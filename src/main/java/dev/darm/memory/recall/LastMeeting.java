package dev.darm.memory.recall;

import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.SaidAt;
import dev.darm.memory.encoding.Change;
import dev.darm.memory.encoding.Literals;
import dev.darm.memory.encoding.NoteMonth;
import dev.darm.memory.encoding.Terms;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A question on "the last board meeting". Minutes of one series say alike things, each of its own day, so only those of the latest answer it. In English.
 *
 * @param series the terms that the title or the file name of its minutes have
 * @param question without "last", which these do not say of themselves
 */
public record LastMeeting(Set<String> series, String question) {

    /** All minutes have it among their names. */
    private static final String ANY = "(meeting)";

    private static final String KINDS = "stand-?up|retro(?:spective)?";

    /** "The last sync" alone may be one of files, and "the last meeting template" is no meeting. */
    private static final Pattern ASKS = Pattern.compile("(?i)\\b(?:the|our|my) (?<last>(?:last|latest|most recent) )"
            + "(?<which>(?:[\\p{L}-]++ ){0,5}?(?:(?=meeting)|" + KINDS + "|(?<!st |nt )sync))(?:meeting)?"
            + "(?=\\W*+$|,| (?:held|take|begin|start|end|last|about|decide|agree|approve|discuss|elect|vote)\\b)");

    /** Words that make it another meeting, or the last of another time. */
    private static final Pattern OF_ANOTHER =
            Pattern.compile("(?i)\\b(?:before|since|after|until|than|prior|preceding|following|year|(?:19|20)\\d\\d|"
                    + Change.MONTHS + ")\\b");

    private static final Pattern SAYS_LAST = Pattern.compile("(?i)\\b(?:last|latest) (?:\\p{L}++ ){0,5}?meeting\\b");

    private static final Literals MAY_BE_MINUTES = Literals.of("meeting", "minutes", "sync", "stand", "retro");
    private static final Pattern OF_MINUTES =
            Pattern.compile("(?i)(?<!\\p{L})(?:meetings?|minutes|sync|" + KINDS + ")(?!\\p{L})");
    private static final Pattern NOT_HELD = Pattern.compile("(?i)\\b(?:cancell?ed|postponed)\\b");
    private static final Pattern SAYS_NOTHING = Pattern.compile("(?i)\\d++|sync");
    private static final Pattern JOINT = Pattern.compile("[/_.-]");

    /**
     * The meeting that a claim is of.
     *
     * @param day such as {@code 2026-03-04}, or {@code 2026-03}
     * @param names the terms by which its series is known
     */
    record Minutes(String day, Set<String> names) {

        /** By its title, its outermost date and its file: a section may be on another body, or on the next meeting. Empty unless these tell of minutes with a date. */
        static Optional<Minutes> of(String heading, String uri) {
            if (!MAY_BE_MINUTES.in(heading) && !MAY_BE_MINUTES.in(uri)) return Optional.empty();
            String title = Headings.outermost(heading);
            String dated = Headings.split(heading).stream()
                    .filter(part -> SaidAt.of(part).isPresent())
                    .findFirst()
                    .orElse("");
            String place = title + " " + dated + " "
                    + JOINT.matcher(withItsFolder(uri)).replaceAll(" ");
            if (!OF_MINUTES.matcher(place).find()
                    || NOT_HELD.matcher(title + " " + dated).find()) return Optional.empty();
            Set<String> names = new TreeSet<>(Terms.english(place));
            names.add(ANY);
            return SaidAt.of(uri)
                    .or(() -> SaidAt.of(dated))
                    .map(SaidAt::day)
                    .or(() -> NoteMonth.of(title, uri).map(YearMonth::toString))
                    .map(day -> new Minutes(day, names));
        }

        /** Folders further up name whatever else lies in them. A folder for a year is passed over, and Syncthing's is none of meetings. */
        private static String withItsFolder(String uri) {
            return Stream.of(uri.split("/")).toList().reversed().stream()
                    .filter(name -> !SAYS_NOTHING.matcher(name).matches())
                    .limit(2)
                    .collect(Collectors.joining(" "));
        }
    }

    public static Optional<LastMeeting> askedBy(String question) {
        Matcher asks = ASKS.matcher(question);
        if (!asks.find() || OF_ANOTHER.matcher(question).find()) return Optional.empty();
        Set<String> series = new TreeSet<>(Terms.english(asks.group("which")));
        series.add(ANY);
        return Optional.of(new LastMeeting(
                series, question.substring(0, asks.start("last")) + question.substring(asks.end("last"))));
    }

    /** Those of {@code found} that stand in the latest such minutes up to {@code today}; empty where none does, or where other finds leave in doubt which these are. */
    public Optional<List<Candidate>> among(List<Candidate> found, LocalDate today) {
        List<Find> finds = found.stream().map(this::find).toList();
        return finds.stream()
                .map(Find::day)
                .filter(day -> !day.isEmpty() && day.compareTo(today.toString()) <= 0)
                .max(Comparator.naturalOrder())
                .filter(latest -> finds.stream().noneMatch(one -> raisesDoubt(one, latest)))
                .map(latest -> finds.stream()
                        .filter(one -> one.day().equals(latest))
                        .map(Find::claim)
                        .toList());
    }

    /** @param day of its meeting; empty where that is not of this series */
    private record Find(Candidate claim, boolean inMinutes, String day) {}

    private Find find(Candidate one) {
        Optional<Minutes> minutes =
                Minutes.of(one.heading(), one.sources().getFirst().uri());
        String day = minutes.filter(its -> its.names().containsAll(series))
                .map(Minutes::day)
                .orElse("");
        return new Find(one, minutes.isPresent(), day);
    }

    /** Whether it may be of a later meeting whose minutes are not known as such, or of one in the same month, or speaks of the last one by itself. */
    private boolean raisesDoubt(Find find, String latest) {
        if (!find.day().isEmpty()) return !find.day().equals(latest) && latest.startsWith(find.day());
        Candidate one = find.claim();
        if (one.time().isEmpty()) return SAYS_LAST.matcher(one.claim().text()).find();
        return one.time().compareTo(latest) > 0
                && !find.inMinutes()
                && OF_MINUTES.matcher(one.claim().text()).find()
                && series.stream()
                        .allMatch(name -> name.equals(ANY) || one.terms().contains(name));
    }
}
