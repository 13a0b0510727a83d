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
import dev.darm.branch.record.HybridTime;
import dev.darm.branch.record.MergeRule;
import dev.darm.branch.record.SignedRecord;
import dev.darm.codec.Hash;
import dev.darm.memory.recall.Recall;
import dev.darm.memory.recall.Thumb;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link Thumb}s of all nodes in a branch, so that an answer that was called wrong stays away everywhere and after a start. A record is "up" or
 * "down", the hash of a question and the id of a claim, which tell only whoever has guessed their words. The later record counts.
 */
final class ThumbsRecord extends AbstractBehavior<ThumbsRecord.Command> {

    static final String BRANCH = "thumbs";

    private static final Pattern RECORD = Pattern.compile("(up|down) ([0-9a-f]{64}) ([0-9a-f]{64})");

    /** Between two readings: records come in bursts. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** After a record was refused, as by a node that still fetches its past. It is short, for a crash meanwhile loses the thumb. */
    private static final Duration AGAIN = Duration.ofSeconds(3);

    private static final int PAGE = 1_000;

    private record Written(HybridTime time, Hash id) {}

    private static final Comparator<Written> ORDER =
            Comparator.comparing(Written::time).thenComparing(Written::id);

    sealed interface Command {}

    private record Given(Thumb thumb) implements Command {}

    private record Answered(BranchLedger.AppendReply reply) implements Command {}

    private record Grown(BranchLedger.Size size) implements Command {}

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

    /** By question and claim, the latest record; those that were heard of first come first. */
    private final LinkedHashMap<String, Written> latest = new LinkedHashMap<>();

    /** The size that the branch has grown to since a reading last began. */
    private BranchLedger.@Nullable Size grown;

    /** So many were sealed when it began. All others are read each time, for a record from behind a cut takes its place among them. */
    private long sealed;

    /** The number of the first record of the page that is being read. */
    private long read;

    private boolean reading;

    /** Whether the last try to write was in vain, which the log says once. */
    private boolean refused;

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
        branches.tell(new BranchLedger.Watch(BRANCH, context.messageAdapter(BranchLedger.Size.class, Grown::new)));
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
                refused = false;
                own.poll();
                write();
            }
            case Answered(BranchLedger.Refused(String why)) -> {
                if (!refused)
                    getContext().getLog().warn("a thumb holds at this node only, until it can be recorded: {}", why);
                refused = true;
                timers.startSingleTimer(new Again(), AGAIN);
            }
            case Again() -> write();
            case Grown(BranchLedger.Size size) -> {
                grown = size;
                if (!reading) read();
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

    private void read() {
        reading = grown != null;
        if (grown == null) return;
        read = sealed;
        sealed = grown.sealed();
        grown = null;
        branches.tell(new BranchLedger.GetRecords(BRANCH, read, PAGE, pages));
    }

    private void heed(List<SignedRecord> page) {
        recall.tell(new Recall.Thumbs(page.stream()
                .map(SignedRecord::record)
                .flatMap(record -> news(record).stream())
                .toList()));
        read += page.size();
        if (page.size() == PAGE) branches.tell(new BranchLedger.GetRecords(BRANCH, read, PAGE, pages));
        else timers.startSingleTimer(new Next(), PAUSE);
    }

    /** Empty for a record that is none of a thumb, or not later than one that was read. */
    private Optional<Thumb> news(BranchRecord record) {
        Matcher said = RECORD.matcher(new String(record.payload(), StandardCharsets.US_ASCII));
        if (!said.matches()) return Optional.empty();
        String key = said.group(2) + said.group(3);
        Written written = new Written(record.time(), record.id());
        Written before = latest.get(key);
        if (before != null && ORDER.compare(written, before) <= 0) return Optional.empty();
        latest.putLast(key, written);
        if (latest.size() > Thumb.MOST) latest.pollFirstEntry();
        return Optional.of(new Thumb(
                Hash.ofHex(said.group(2)),
                Hash.ofHex(said.group(3)),
                said.group(1).equals("up")));
    }
}
