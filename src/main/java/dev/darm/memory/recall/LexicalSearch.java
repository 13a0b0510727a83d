package dev.darm.memory.recall;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.darm.memory.recall.RecallMessage.Index;
import dev.darm.memory.recall.RecallMessage.Search;
import dev.darm.memory.recall.RecallMessage.Searched;
import dev.darm.memory.recall.RecallMessage.Unindex;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.apache.lucene.store.ByteBuffersDirectory;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.NIOFSDirectory;

/**
 * The actor around {@link LexicalIndex}. It has an actor of its own because it may read and write files: it runs on the
 * dispatcher for blocking work, and no hit of the cache waits for it.
 *
 * <p>A disk that fails ends it, and with it the recall and the node: an index that lacks entries would answer as if they
 * had never been. It is derived, so the next start puts all of memory into it again.
 */
final class LexicalSearch extends AbstractBehavior<LexicalSearch.Command> {

    /** A purge may write the whole index anew, so one does for all that is forgotten within so long, in both tiers. */
    private static final Duration GATHER = Duration.ofSeconds(2);

    /** Changes are written after so long, for a start after a crash. Chosen: each time wears a memory card. */
    private static final Duration KEEP = Duration.ofMinutes(10);

    private final TimerScheduler<Command> timers;
    private final ActorRef<RecallMessage> searched;
    private final LexicalIndex index;

    /** Whether the next run can use this index. */
    private final boolean lasts;

    private boolean purgeDue;
    private boolean keepDue;
    private boolean swept;
    private boolean failed;

    /** Whether a memory was put since the index was last written. */
    private boolean filling;

    sealed interface Command {}

    record Put(Index memory) implements Command {}

    record Remove(Unindex memory) implements Command {}

    record Purge() implements Command {}

    private record PurgeNow() implements Command {}

    private record KeepNow() implements Command {}

    record Find(Search search) implements Command {}

    /** Answered after all that came before. */
    record Await(ActorRef<Done> replyTo) implements Command {}

    /** Throws {@link UncheckedIOException} when the index cannot be opened. */
    static Behavior<Command> create(ActorRef<RecallMessage> searched) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new LexicalSearch(context, timers, searched)));
    }

    private LexicalSearch(
            ActorContext<Command> context, TimerScheduler<Command> timers, ActorRef<RecallMessage> searched) {
        super(context);
        this.timers = timers;
        this.searched = searched;
        World world = WorldExtension.of(context.getSystem());
        Optional<Path> folder = world.indexFolder("lexical");
        Optional<String> build = folder.flatMap(_ -> world.build());
        this.lasts = build.isPresent();
        keepLater();
        try {
            this.index = new LexicalIndex(directory(folder), build);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot open the lexical index: " + e.getMessage(), e);
        }
    }

    private static Directory directory(Optional<Path> folder) throws IOException {
        return folder.isPresent() ? new NIOFSDirectory(folder.get()) : new ByteBuffersDirectory();
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Command.class, this::onCommand)
                .onSignal(PostStop.class, signal -> {
                    try (index) {
                        if (!failed && index.sweep() || purgeDue) index.purge();
                        if (keepDue && !failed) keepAtTheEnd();
                    }
                    return this;
                })
                .build();
    }

    private Behavior<Command> onCommand(Command command) {
        try {
            switch (command) {
                case Put(Index memory) -> {
                    index.put(memory.key(), memory.claim(), memory.heading(), memory.uri(), memory.line());
                    filling = true;
                    keepLater();
                }
                case Remove(Unindex memory) -> index.remove(memory.key());
                case Purge() -> purgeSoon();
                case KeepNow() -> keep();
                case PurgeNow() -> {
                    purgeDue = false;
                    index.purge();
                }
                case Await(ActorRef<Done> replyTo) -> replyTo.tell(Done.getInstance());
                case Find(Search search) -> {
                    sweep();
                    searched.tell(new Searched(
                            search.ticket(),
                            Optional.of(index.search(
                                    search, () -> searched.tell(new RecallMessage.Searching(search.ticket()))))));
                }
            }
        } catch (IOException e) {
            failed = true;
            if (command instanceof Find(Search search)) searched.tell(new Searched(search.ticket(), Optional.empty()));
            throw new UncheckedIOException(
                    "the lexical index failed, and the next start makes good what it lacks: " + e.getMessage(), e);
        }
        return this;
    }

    private void purgeSoon() {
        if (!purgeDue) timers.startSingleTimer(new PurgeNow(), GATHER);
        purgeDue = true;
    }

    private void keepLater() {
        if (!lasts || keepDue) return;
        timers.startSingleTimer(new KeepNow(), KEEP);
        keepDue = true;
    }

    /** Where nobody asks, what was forgotten meanwhile must still leave the disk: once no more memories come. */
    private void keep() throws IOException {
        keepDue = false;
        if (!filling) sweep();
        if (!swept) keepLater();
        filling = false;
        index.keep();
    }

    private void sweep() throws IOException {
        if (!swept && index.sweep()) purgeSoon();
        swept = true;
    }

    private void keepAtTheEnd() {
        try {
            index.keep();
        } catch (IOException e) {
            getContext()
                    .getLog()
                    .warn("the index of words was not written, so the next start takes longer: {}", e.toString());
        }
    }
}
