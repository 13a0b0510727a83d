package dev.darm.agent;

import dev.darm.memory.recall.AgendaQuery;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.Question;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Of several events of one name in a calendar, a question in the present tense means the next: "When is the dentist?" */
final class Upcoming {

    private static final Pattern ASKS = Pattern.compile(
            "(?i)(?:when|where|what time|what day|which day) (?:is|do|does|am|will) (?!.*\\b(?:last|first|previous)\\b)");
    private static final Pattern NEXT = Pattern.compile(
            "(?i)\\b(?:next|upcoming) (?!(?:week|month|year|\\p{L}+day)\\b)|(?<!\\b(?:my|our|the|next)) appointment\\b");
    private static final Pattern EVENT = Pattern.compile("(?:^|: )Event: ([^;]++); Date: (?!cancelled)");

    private record Event(Candidate claim, String name, Optional<LocalDate> next) {}

    private Upcoming() {}

    /** {@code asked} without the events that have one of their name on an earlier day still to come, or are over beside one; and then without "next" and "appointment", which no such row has. */
    static TimeOfQuestion of(TimeOfQuestion asked, LocalDate today) {
        Found.Context found = asked.found();
        Question question = found.question(asked.question());
        if (!ASKS.matcher(question.text()).lookingAt() || !question.dates().isEmpty()) return asked;
        List<Event> events = found.candidates().stream()
                .flatMap(one -> event(one, today).stream())
                .toList();
        List<Candidate> others = events.stream()
                .filter(one -> soonest(one.name, events)
                        .filter(next -> !next.next.equals(one.next) && isAskedForAlike(question, next, one))
                        .isPresent())
                .map(Event::claim)
                .toList();
        boolean toCome = events.stream()
                .anyMatch(one ->
                        one.next.isPresent() && one.claim == found.candidates().getFirst());
        if (others.isEmpty() && !toCome) return asked;
        return new TimeOfQuestion(
                NEXT.matcher(asked.question()).replaceAll(""),
                found.with(found.candidates().stream()
                        .filter(one -> !others.contains(one))
                        .toList()));
    }

    private static Optional<Event> event(Candidate claim, LocalDate today) {
        String text = claim.claim().text();
        Matcher row = EVENT.matcher(text);
        return row.find()
                ? Optional.of(new Event(claim, row.group(1), AgendaQuery.nextDay(text, today)))
                : Optional.empty();
    }

    private static Optional<Event> soonest(String name, List<Event> events) {
        return events.stream()
                .filter(one -> one.name.equalsIgnoreCase(name) && one.next.isPresent())
                .min(Comparator.comparing(one -> one.next.orElseThrow()));
    }

    /** "When is the dentist in Celle?" means the one that is there. */
    private static boolean isAskedForAlike(Question question, Event next, Event other) {
        return question.terms().stream().filter(other.claim.terms()::contains).allMatch(next.claim.terms()::contains);
    }
}
