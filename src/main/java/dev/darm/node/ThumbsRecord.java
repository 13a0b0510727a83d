package dev.darm.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.darm.branch.BranchLedger;
import dev.darm.branch.record.BranchRecord;
import dev.darm.branch.record.MergeRule;
import dev.darm.branch.record.SignedRecord;
import dev.darm.codec.Hash;
import dev.darm.memory.recall.Recall;
import dev.darm.memory.recall.Thumb;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Keeps the {@link Thumb}s of all nodes in a branch, so that an answer that was called wrong stays away everywhere and after a start. A record is "up" or
 * "down", the hash of a question and the id of a claim, which say nothing of what is forgotten. The later record counts.
 */
final class ThumbsRecord extends AbstractBehavior<ThumbsRecord.Command> {

    static final String BRANCH = "thumbs";

    private static final Pattern RECORD = Pattern.compile("(up|down) ([0-9a-f]{64}) ([0-9a-f]{64})");

    /** Between two readings: records come in bursts. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** After a record was refused, as by a node that still fetches its past. */
    private static final Duration AGAIN = Duration.ofMinutes(1);

    sealed interface Command {}

    private record Given(Thumb thumb) implements Command {}

    private record Answered(BranchLedger.AppendReply reply) implements Command {}

    private record Grown(long records) implements Command {}

    private record Came(BranchLedger.Records records) implements Command {}

    private record Next() implements Command {}

    private record Again() implements Command {}

    private final ActorRef<BranchLedger.Command> branches;
    private final ActorRef<Recall.Command> recall;
    private final TimerScheduler<Command> timers;
    private final ActorRef<BranchLedger.AppendReply> replies;
    private final ActorRef<BranchLedger.Records> pages;

    /** Those of this node that are not written yet, the oldest first. */
    private final ArrayDeque<Thumb> own = new ArrayDeque<>();

    private long records;
    private long read;

    static Behavior<Command> create(ActorRef<BranchLedger.Command> branches, ActorRef<Recall.Command> recall) {
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new ThumbsRecord(context, timers, branches, recall)));
    }

    private ThumbsRecord(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            ActorRef<BranchLedger.Command> branches,
            ActorRef<Recall.Command> recall) {
        super(context);
        this.branches = branches;
        this.recall = recall;
        this.timers = timers;
        this.replies = context.messageAdapter(BranchLedger.AppendReply.class, Answered::new);
        this.pages = context.messageAdapter(BranchLedger.Records.class, Came::new);
        context.getSystem()
                .eventStream()
                .tell(new EventStream.Subscribe<>(Thumb.class, context.messageAdapter(Thumb.class, Given::new)));
        branches.tell(new BranchLedger.Watch(BRANCH, context.messageAdapter(Long.class, Grown::new)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::on).build();
    }

    private Behavior<Command> on(Command command) {
        switch (command) {
            case Given(Thumb thumb) -> {
                if (own.size() < Thumb.MOST) own.add(thumb);
                else getContext().getLog().warn("a thumb holds at this node only: too many wait to be recorded");
                if (own.size() == 1) write();
            }
            case Answered(BranchLedger.Appended _) -> {
                own.poll();
                write();
            }
            case Answered(BranchLedger.Refused(String why)) -> {
                getContext().getLog().warn("a thumb holds at this node only, until it can be recorded: {}", why);
                timers.startSingleTimer(new Again(), AGAIN);
            }
            case Again() -> write();
            case Grown(long now) -> {
                records = now;
                if (!timers.isTimerActive(new Next())) read();
            }
            case Next() -> read();
            case Came(BranchLedger.Records(Optional<List<SignedRecord>> page)) -> heed(page.orElse(List.of()));
        }
        return this;
    }

    /** One at a time, so that they stand in the order in which they were given. */
    private void write() {
        Thumb thumb = own.peek();
        if (thumb == null) return;
        String text = "%s %s %s"
                .formatted(
                        thumb.good() ? "up" : "down",
                        thumb.question().hex(),
                        thumb.claim().hex());
        branches.tell(new BranchLedger.Append(
                BRANCH, MergeRule.TEXT.kind(0), List.of(text.getBytes(StandardCharsets.US_ASCII)), replies));
    }

    /** All of the latest, for a record from behind a cut takes its place among the others. */
    private void read() {
        if (read == records) return;
        read = records;
        branches.tell(new BranchLedger.GetRecords(BRANCH, Math.max(0, records - Thumb.MOST), Thumb.MOST, pages));
        timers.startSingleTimer(new Next(), PAUSE);
    }

    private void heed(List<SignedRecord> page) {
        Stream<Thumb> written = page.stream()
                .map(SignedRecord::record)
                .sorted(BranchRecord::compare)
                .map(record -> RECORD.matcher(new String(record.payload(), StandardCharsets.US_ASCII)))
                .filter(Matcher::matches)
                .map(found -> new Thumb(
                        Hash.ofHex(found.group(2)),
                        Hash.ofHex(found.group(3)),
                        found.group(1).equals("up")));
        recall.tell(new Recall.Thumbs(Stream.concat(written, own.stream()).toList()));
    }
}
