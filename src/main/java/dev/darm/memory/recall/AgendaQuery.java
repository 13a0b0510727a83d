package dev.darm.memory.recall;

import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.SaidAt;
import dev.darm.memory.encoding.NamedDate;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A list that a question asks for, and no single sentence answers: the open tasks, what is on some days, or what notes tell of days gone by. It is told by the whole wording, in English.
 *
 * @param days in their order, a week at most; none for the open tasks
 * @param past whether it looks back on them ({@link Diary})
 */
public record AgendaQuery(List<LocalDate> days, boolean past) implements Survey {

    private static final String TASK = "task";
    private static final String LEFT_TO_DO = "What is left to do?";
    private static final int WEEK = 7;
    private static final String HAPPENED = "What happened on ";
    private static final AgendaQuery TASKS_LEFT = new AgendaQuery(List.of(), false);

    private static final String WE = "(?:i|we)";
    private static final String OUR = "(?:(?:all )?(?:of )?(?:my|our|the) |all )?";
    private static final String SHOW = "(?:what (?:is|are) |(?:list|show|give|tell)(?: me)? )?";
    private static final String TASKS =
            "(?:(?:open|outstanding|remaining|pending|unfinished) )?(?:tasks|to[ -]?dos|action items)";

    /** "What are tasks?" asks what the word means. */
    private static final String TO_DO =
            "what(?: else)? (?:do " + WE + " (?:still )?(?:have|need) (?:left |still )?to do"
                    + "|(?:is|remains)(?: there)?(?: still| left)* to (?:do|be done)|(?:still )?needs (?:doing|to be done))"
                    + "|(?!what (?:is|are) (?:tasks|to|action))(?:(?:what is on |" + SHOW + ")" + OUR
                    + "(?:task|to[ -]?do)[ -]?list|" + SHOW + OUR + TASKS + ")"
                    + "|(?:what|which) " + TASKS + " (?:are (?:still )?(?:open|left|there|outstanding|pending)|do " + WE
                    + " (?:still )?have(?: left)?)"
                    + "|(?:are there|do " + WE + " have) any " + TASKS;

    private static final String PLANS = "(?:appointments|meetings|events|plans)";

    private static final String ON =
            "what (?:is|are)(?: there)?(?: (?:going on|happening|planned|scheduled|due|coming up|up))?"
                    + "|what is (?:on|in) " + OUR + "(?:calendar|agenda|schedule|diary)"
                    + "|what (?:do " + WE + " have|have " + WE + " got)(?: (?:planned|scheduled|going on))?"
                    + "|what (?:am i|are we) doing|what happens"
                    + "|(?:(?:what|which) " + PLANS + " (?:do " + WE + " have|are there))"
                    + "|(?:do " + WE + " have|is there|are there) (?:anything(?: planned| scheduled)?|any " + PLANS
                    + ")"
                    + "|" + SHOW + "(?:my|our) (?:" + PLANS + "|agenda|schedule)";

    private static final Pattern FOR_TASKS = Pattern.compile(TO_DO + "|what is still (?:open|outstanding|pending)");

    /** The words before a day. "What is today?" asks for the date. */
    private static final Pattern FOR_DAYS =
            Pattern.compile("(?!what (?:is|are) $)(?:" + TO_DO + "|" + ON + ")(?: on)?(?: (?:on|for|at))? ");

    private static final Pattern WEEKDAY = Pattern.compile("(?:(this|next) )?(mon|tues|wednes|thurs|fri|satur|sun)day");
    private static final Pattern IN_FIGURES =
            Pattern.compile("What (?:is|happened) on (\\d{4}-\\d\\d-\\d\\d)(?: to (\\d{4}-\\d\\d-\\d\\d))?\\?");
    private static final Pattern CLOCK =
            Pattern.compile("(?<![\\d:])([01]?\\d|2[0-3]):([0-5]\\d)(?!\\d)(?: ?([ap])m\\b)?");

    /** A heading for what is put away. */
    private static final Pattern NOT_MEANT =
            Pattern.compile("(?im)(?:^|\u203A )(?:archived?|done|completed?)(?:$| \u203A)");

    private static final DateTimeFormatter IN_WORDS = DateTimeFormatter.ofPattern("EEEE, d MMMM uuuu", Locale.ENGLISH);

    public AgendaQuery {
        days = List.copyOf(days);
    }

    /** The list that {@code question} asks for on the day {@code today}, if it does. */
    public static Optional<AgendaQuery> of(String question, LocalDate today) {
        return Question.wording(question).flatMap(asked -> worded(asked, today));
    }

    /** The same for its {@linkplain Question#wording wording}. */
    static Optional<AgendaQuery> worded(String asked, LocalDate today) {
        if (FOR_TASKS.matcher(asked).matches()) return Optional.of(TASKS_LEFT);
        return behind(FOR_DAYS, asked, words -> when(words, today))
                .or(() -> behind(Diary.ASKS, asked, words -> Diary.when(words, today))
                        .map(days -> new AgendaQuery(days, true)));
    }

    /** The first {@code reading} that there is of the rest of {@code asked} behind whole words which {@code opening} matches. */
    private static <T> Optional<T> behind(Pattern opening, String asked, Function<String, Optional<T>> reading) {
        for (int at = asked.indexOf(' ') + 1; at > 0; at = asked.indexOf(' ', at) + 1) {
            if (!opening.matcher(asked.substring(0, at)).matches()) continue;
            Optional<T> found = reading.apply(asked.substring(at));
            if (found.isPresent()) return found;
        }
        return Optional.empty();
    }

    /** Whether {@code question} asks for a list, on whatever day. */
    public static boolean isAskedBy(String question) {
        return of(question, LocalDate.EPOCH).isPresent();
    }

    /** The first day from {@code today} on that {@code claim} names; of a series only within a year. */
    public static Optional<LocalDate> nextDay(String claim, LocalDate today) {
        Occasion occasion = Occasion.of(claim, "");
        return Occasion.repeats(claim)
                ? today.datesUntil(today.plusYears(1).plusDays(1))
                        .filter(occasion::isOn)
                        .findFirst()
                : occasion.keys().stream()
                        .filter(key -> Character.isDigit(key.charAt(0)))
                        .flatMap(key -> Occasion.day(key).stream())
                        .filter(day -> !day.isBefore(today))
                        .min(Comparator.naturalOrder());
    }

    /** The list of which {@code text} is the {@link #question}. */
    static Optional<AgendaQuery> named(String text) {
        if (text.equals(LEFT_TO_DO)) return Optional.of(TASKS_LEFT);
        Matcher figures = IN_FIGURES.matcher(text);
        if (!figures.matches()) return Optional.empty();
        Optional<LocalDate> first = Occasion.day(figures.group(1));
        Optional<LocalDate> last = figures.group(2) == null ? first : Occasion.day(figures.group(2));
        if (first.isEmpty() || last.isEmpty()) return Optional.empty();
        long more = ChronoUnit.DAYS.between(first.get(), last.get());
        if (more < 0 || more >= WEEK) return Optional.empty();
        return Optional.of(new AgendaQuery(from(first.get(), last.get()).days, text.startsWith(HAPPENED)));
    }

    private static Optional<AgendaQuery> when(String words, LocalDate today) {
        LocalDate sunday = today.with(TemporalAdjusters.nextOrSame(DayOfWeek.SUNDAY));
        return switch (words) {
            case "today", "tonight", "this morning", "this afternoon", "this evening" -> on(today);
            case "tomorrow" -> on(today.plusDays(1));
            case "the day after tomorrow" -> on(today.plusDays(2));
            case "this week" -> Optional.of(from(today, sunday));
            case "next week" -> Optional.of(from(sunday.plusDays(1), sunday.plusDays(WEEK)));
            case "this weekend", "the weekend" ->
                Optional.of(from(today.equals(sunday) ? today : sunday.minusDays(1), sunday));
            default -> weekday(words, today).or(() -> date(words, today)).flatMap(AgendaQuery::on);
        };
    }

    /** People do not agree on "next Friday"; the reply names the day that was taken. */
    private static Optional<LocalDate> weekday(String words, LocalDate today) {
        Matcher named = WEEKDAY.matcher(words);
        if (!named.matches()) return Optional.empty();
        DayOfWeek day = DayOfWeek.valueOf(named.group(2).toUpperCase(Locale.ROOT) + "DAY");
        return Optional.of(today.with(
                "next".equals(named.group(1)) ? TemporalAdjusters.next(day) : TemporalAdjusters.nextOrSame(day)));
    }

    /** Without a year it is the first such day from {@code since} on. */
    static Optional<LocalDate> date(String words, LocalDate since) {
        String text = "on " + words.replaceFirst("^(?:\\p{L}{3,6}day,? )?(?:the )?", "");
        return NamedDate.in(text).stream()
                .filter(date -> date.day() > 0 && date.to() - date.from() == text.length() - "on ".length())
                .flatMap(date -> Occasion.day(date, since).stream())
                .findFirst();
    }

    private static Optional<AgendaQuery> on(LocalDate day) {
        return Optional.of(new AgendaQuery(List.of(day), false));
    }

    private static AgendaQuery from(LocalDate first, LocalDate last) {
        return new AgendaQuery(first.datesUntil(last.plusDays(1)).toList(), false);
    }

    /** The words under which the index of memory has {@code claim}, below {@code heading}, for lists; none for most claims without a date. */
    static Set<String> keysOf(String claim, String heading) {
        Set<String> keys = new TreeSet<>(Occasion.of(claim, heading).keys());
        // a ticked box tells that what stands behind it in its line is no task
        if (OpenTasks.isTask(claim, heading)
                || OpenTasks.headsTasks(heading) && OpenTasks.boxed(claim).isPresent()) keys.add(TASK);
        SaidAt.all(heading).forEach(said -> keys.add(Diary.key(said.day())));
        return keys;
    }

    /** Those under which all that belongs on this list stands. */
    Set<String> keys() {
        Set<String> keys = new TreeSet<>(days.isEmpty() ? Set.of(TASK) : Set.of());
        days.forEach(
                day -> keys.addAll(past ? Set.of(day.toString(), Diary.key(day.toString())) : Occasion.keysOf(day)));
        return keys;
    }

    /** A text that means this list on any day. */
    @Override
    public String question() {
        if (days.isEmpty()) return LEFT_TO_DO;
        return (past ? HAPPENED : "What is on ") + days.getFirst() + (days.size() == 1 ? "" : " to " + days.getLast())
                + "?";
    }

    /** Its days, such as "Tuesday, 5 January 2027"; empty for the open tasks. */
    public String daysInWords() {
        if (days.isEmpty()) return "";
        return IN_WORDS.format(days.getFirst()) + (days.size() == 1 ? "" : " to " + IN_WORDS.format(days.getLast()));
    }

    /** Those of {@code found} that belong on the list: by day and time, and else as their sources have them. "On Saturday" in a note without a date may mean any, and comes last. */
    public List<Candidate> among(List<Candidate> found) {
        record Item(Candidate claim, LocalDate day, boolean guessed, int minute) {}
        List<Candidate> believed = found.stream()
                .filter(one -> one.standing() != Standing.QUARANTINED)
                .toList();
        Dropped dropped = new Dropped(believed);
        // a further sentence in the line of a box is no task of its own
        Set<String> withBoxes = believed.stream()
                .filter(one -> OpenTasks.boxed(one.claim().text()).isPresent())
                .map(AgendaQuery::line)
                .collect(Collectors.toSet());
        List<Item> items = new ArrayList<>();
        for (Candidate one : believed) {
            String text = one.claim().text();
            boolean besideBoxes =
                    OpenTasks.headsTasks(one.heading()) && !OpenTasks.isMarked(text) && withBoxes.contains(line(one));
            if (besideBoxes
                    || NOT_MEANT
                            .matcher(one.sources().getFirst().uri() + "\n" + one.heading())
                            .find()
                    || NoteTemplates.have(one)) continue;
            Occasion occasion = Occasion.of(text, one.heading());
            Optional<LocalDate> day = dayOf(one, occasion);
            boolean planned = !days.isEmpty() && !past;
            if (day.isPresent() && !dropped.has(one))
                items.add(new Item(
                        one,
                        day.get(),
                        planned && occasion.isOfAnyWeek() && !Occasion.repeats(text),
                        planned ? minute(text) : 0));
        }
        return items.stream()
                .sorted(Comparator.comparing(Item::guessed)
                        .thenComparing(Item::day)
                        .thenComparingInt(Item::minute)
                        .thenComparing(item -> item.claim.sources().getFirst().uri())
                        .thenComparingInt(
                                item -> item.claim.sources().getFirst().line()))
                .map(Item::claim)
                .toList();
    }

    /** The first of its days for which {@code claim} belongs on this list. */
    private Optional<LocalDate> dayOf(Candidate claim, Occasion occasion) {
        if (past) return Diary.dayOf(claim, occasion, days);
        return days.isEmpty()
                ? Optional.of(LocalDate.MAX)
                        .filter(_ -> OpenTasks.isTask(claim.claim().text(), claim.heading()))
                : days.stream().filter(occasion::isOn).findFirst();
    }

    private static String line(Candidate claim) {
        return claim.sources().getFirst().line() + " "
                + claim.sources().getFirst().uri();
    }

    /** Of the day, by the first time in {@code text}; what has none comes last. */
    private static int minute(String text) {
        Matcher clock = CLOCK.matcher(text);
        if (!clock.find()) return Integer.MAX_VALUE;
        int hour = Integer.parseInt(clock.group(1));
        if (clock.group(3) != null) hour = hour % 12 + (clock.group(3).equals("p") ? 12 : 0);
        return hour * 60 + Integer.parseInt(clock.group(2));
    }
}
