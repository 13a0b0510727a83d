package dev.darm.memory.library;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.MemoryNews;
import dev.darm.memory.claim.SourceRef;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tells the library the documents of claims that changed, and the sources of withdrawn ones, many at a time, for a start tells of all that ever were. Old ones cannot be left out: the node may
 * have stopped before it studied what was put back.
 */
final class SourceNews {

    /** Sources in one message. Chosen. */
    private static final int AT_ONCE = 1_000;

    private static final Duration GATHERED = Duration.ofMillis(200);

    /** From a vote to its block, with a head that is away. Chosen. */
    private static final Duration VOTING = Duration.ofMinutes(1);

    private record Due() {}

    private final ActorRef<Library.Command> library;
    private final TimerScheduler<Object> timers;
    private final List<Library.Withdrawn> gathered = new ArrayList<>();

    private final Set<String> documents = new TreeSet<>();

    private SourceNews(ActorRef<Library.Command> library, TimerScheduler<Object> timers) {
        this.library = library;
        this.timers = timers;
    }

    static Behavior<MemoryNews.Learned> create(ActorRef<Library.Command> library) {
        return Behaviors.<Object>withTimers(timers -> Behaviors.receiveMessage(new SourceNews(library, timers)::on))
                .narrow();
    }

    private Behavior<Object> on(Object message) {
        if (message instanceof MemoryNews.Learned(LongTermEntry entry)) gather(entry);
        else send();
        return Behaviors.same();
    }

    private void gather(LongTermEntry entry) {
        boolean withdrawn = entry.standing() == LongTermEntry.Standing.WITHDRAWN
                && !entry.turns().isEmpty();
        for (SourceRef source : entry.sources()) {
            if (documents.isEmpty()) timers.startSingleTimer(new Due(), GATHERED);
            documents.add(source.uri());
            if (withdrawn) gathered.add(new Library.Withdrawn(source, since(entry), false));
            if (Math.max(gathered.size(), documents.size()) == AT_ONCE) send();
        }
    }

    private void send() {
        timers.cancelAll();
        library.tell(new Library.MemoryChanged(List.copyOf(gathered), List.copyOf(documents)));
        documents.clear();
        gathered.clear();
    }

    /** A version that was fed later may have come too late for those who voted to withdraw {@code entry}; one that it was learned from has not. */
    private static Instant since(LongTermEntry entry) {
        return Collections.max(
                List.of(entry.promotedAt(), entry.turns().getLast().minus(VOTING)));
    }
}
