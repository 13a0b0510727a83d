package dev.darm.memory.recall;

import dev.darm.memory.claim.Headings;
import dev.darm.memory.encoding.Change;
import dev.darm.memory.encoding.Literals;
import dev.darm.memory.encoding.NamedDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tells which items of an {@link AgendaQuery} another claim has taken off it: the task was ticked in a later note, or the event moved or called off. */
final class Dropped {

    private static final Literals OF_A_CHANGE = Literals.of("moved", "postponed", "rescheduled", "shifted", "cancel");
    private static final int LONGEST_THING = 200;

    private final Map<String, List<Candidate>> changes = new HashMap<>();

    /** @param found the items, and whatever {@linkplain #thingChangedBy changes} their {@linkplain #thingOf things} */
    Dropped(List<Candidate> found) {
        for (Candidate one : found)
            thingChangedBy(one.claim().text(), one.heading())
                    .ifPresent(thing -> changes.computeIfAbsent(thing, _ -> new ArrayList<>())
                            .add(one));
    }

    /** The words by which the item {@code claim} and a change of it meet; empty where it is not plain what it speaks of. */
    static Optional<String> thingOf(String claim) {
        return OpenTasks.boxed(claim)
                .or(() -> Change.in(claim).map(Change::thing))
                .or(() -> Optional.of(Change.subject(claim)))
                .filter(Dropped::isAThing);
    }

    /** The same where {@code claim} ticks a task off, or tells of a change. */
    static Optional<String> thingChangedBy(String claim, String heading) {
        return OpenTasks.boxed(claim)
                .filter(_ -> !OpenTasks.isTask(claim, heading))
                .or(() -> OF_A_CHANGE.in(claim) ? Change.in(claim).map(Change::thing) : Optional.empty())
                .filter(Dropped::isAThing);
    }

    private static boolean isAThing(String words) {
        return !words.isEmpty() && words.length() <= LONGEST_THING;
    }

    boolean has(Candidate item) {
        String text = item.claim().text();
        return thingOf(text).map(thing -> changes.getOrDefault(thing, List.of())).orElse(List.of()).stream()
                .anyMatch(other -> other != item && drops(other, item));
    }

    /** A series stays, for one day of it may be meant. A task that was ticked on the day of the open one, or under another heading, may be a second one. */
    private static boolean drops(Candidate other, Candidate item) {
        boolean dated = !item.time().isEmpty() && !other.time().isEmpty();
        int order = other.time().compareTo(item.time());
        String text = item.claim().text();
        String change = other.claim().text();
        if (OpenTasks.boxed(text).isPresent())
            return dated && order > 0 && topic(other).equals(topic(item));
        boolean elsewhere = !topic(other).isEmpty()
                && !topic(item).isEmpty()
                && !topic(other).equals(topic(item));
        if (elsewhere || Occasion.repeats(text) || dated && order < 0) return false;
        return Change.outdates(change, text)
                || dated && order > 0 && Change.in(text).isPresent();
    }

    /** The innermost heading, unless that is a date or only says that tasks follow. */
    private static String topic(Candidate claim) {
        return Headings.split(claim.heading()).reversed().stream()
                .filter(name ->
                        NamedDate.in(name).isEmpty() && !OpenTasks.headsTasks(name) && !name.matches("(?i)tasks|done"))
                .findFirst()
                .orElse("");
    }
}
