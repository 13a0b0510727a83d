package dev.darm.memory.library;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.Props;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.actor.typed.receptionist.ServiceKey;
import dev.darm.actor.Guard;
import dev.darm.actor.Peers;
import dev.darm.actor.Shell;
import dev.darm.codec.ByteReader;
import dev.darm.codec.Hash;
import dev.darm.codec.WireMessage;
import dev.darm.journal.RecordLog;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Asker;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.FedNames;
import dev.darm.memory.claim.MemoryNews;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.claim.SourceScope;
import dev.darm.memory.library.LibraryMessage.FeedReply;
import dev.darm.memory.library.LibraryMessage.Found;
import dev.darm.memory.library.LibraryMessage.Here;
import dev.darm.memory.library.LibraryMessage.Located;
import dev.darm.memory.library.LibraryMessage.Place;
import dev.darm.memory.library.LibraryMessage.Predecessor;
import dev.darm.memory.library.LibraryMessage.Study;
import dev.darm.world.EnergyUse;
import dev.darm.world.Unlikely;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * The actor around {@link LibraryCore}: it reads and writes the log, knows the other libraries, and hands documents to the
 * reader (the node's agent).
 *
 * <p>Group commit: effects that follow a Persist wait until the log is synced, and the sync happens once for all messages
 * that were waiting in the mailbox. It blocks on the disk, so it runs on the journal's dispatcher.
 */
public final class Library extends AbstractBehavior<Library.Command> {

    public static final ServiceKey<Command> KEY = ServiceKey.create(Command.class, "library");

    public sealed interface Command {}

    /** Takes a document in; answered once it is durable on two nodes, or on this one when it is alone. */
    public record Feed(Document document, Optional<Predecessor> last, ActorRef<FeedReply> replyTo) implements Command {

        public Feed(Document document, ActorRef<FeedReply> replyTo) {
            this(document, Optional.empty(), replyTo);
        }
    }

    /**
     * A passage of the document {@code uri} by its hash, from this node or another.
     *
     * @param reader a node that says that it has read it, and so is among the first that are asked
     */
    public record FetchPassage(String uri, Hash passage, String reader, ActorRef<Found> replyTo) implements Command {}

    /** A version of the document {@code uri} by its content hash, from this node or another. */
    public record FetchDocument(String uri, Hash content, ActorRef<Found> replyTo) implements Command {}

    /** The newest version of a document that this node has heard of. */
    public record CurrentVersion(String uri, ActorRef<Current> replyTo) implements Command {}

    /** @param at when it was fed; {@code replaces} is whether this node knows of a version before it */
    public record Current(Optional<Hash> content, Optional<Instant> at, boolean replaces) {}

    /** The documents of a source that say something, as far as this node has heard of them. */
    public record ListDocuments(SourceScope source, ActorRef<Documents> replyTo) implements Command {}

    /** @param documents the hash of the content of each, by its URI */
    public record Documents(SortedMap<String, Hash> documents) {}

    /**
     * The words of agents about {@code things}, or about anything when it is empty, as far as this node has heard of them: at most {@code most},
     * the newest of those that are for {@code asker}.
     */
    public record ListWords(List<String> things, Optional<Asker> asker, int most, ActorRef<Words> replyTo)
            implements Command {}

    /** The latest words of {@code agent} on {@code project}, about anything; answered with {@link Words}. */
    public record ListLatestWords(String agent, String project, int most, ActorRef<Words> replyTo) implements Command {}

    /** @param words the hash of the content of each, by its URI; the newest first */
    public record Words(Map<String, Hash> words) {}

    /** How much is kept here. */
    public record GetStatistics(ActorRef<Statistics> replyTo) implements Command {}

    /**
     * @param single documents that lie on this node only
     * @param lost documents that it has heard of and that no node in reach keeps
     */
    public record Statistics(int documents, int unstudied, int single, int lost, long records) {}

    /** How many versions of these documents this node has still to study. */
    public record CountUnstudied(FedNames fed, ActorRef<Integer> replyTo) implements Command {}

    /** From now on documents are kept on these nodes first: the heads of the chain. */
    public record HeadsAre(SortedSet<String> names) implements Command {}

    /** The battery of another node is low, as it says about once a minute. */
    public record SparesPower(String node) implements Command {}

    /** From now on documents are given to {@code reader} to study. */
    public record ReadBy(ActorRef<ToStudy> reader) implements Command {}

    /** The documents on which long-term memory rests. */
    public interface Sources {
        /** Some of their URIs in order, those next after {@code uri}; none at the end. */
        CompletionStage<List<String>> after(String uri);
    }

    /** Has the library look once, when all heads have told what they keep, whether one of {@code sources} is lost. */
    public record Audit(Sources sources) implements Command {}

    /** Short-term memory was lost, so what this node has studied is studied again. Answered once that is noted on the disk. */
    public record StudyAgain(ActorRef<Done> replyTo) implements Command {}

    /** A document for the agent; {@code previous} is the version it replaces, where known, or itself where that was dealt with before. */
    public record ToStudy(Document document, Optional<Document> previous, ActorRef<StudyResult> replyTo) {
        /** Whether it goes before new documents: an agent waits for its word, and memory is wrong until an edit or a withdrawal is read. */
        public boolean isUrgent() {
            return previous.isPresent() || document.uri().startsWith(AgentSource.SCHEME);
        }
    }

    /** The agent's answer: studied, or to be given again. */
    public record StudyResult(Hash content, boolean done) {}

    /** A message of another node's library. */
    public record FromPeer(LibraryMessage message) implements Command, WireMessage {
        @Override
        public String speaker() {
            return message instanceof WireMessage said ? said.speaker() : "";
        }
    }

    private record PeersAre(SortedMap<String, ActorRef<Command>> peers) implements Command {}

    private record ToSelf(LibraryMessage message) implements Command {}

    private record Flush() implements Command {}

    private record LookAtPower() implements Command {}

    /**
     * @param at after which a version must have been fed to be studied again
     * @param settled whether a study that was under way has had time to end, and news of a later version to come
     */
    record Withdrawn(SourceRef source, Instant at, boolean settled) implements Command {}

    /** @param documents the URIs of those of which long-term memory now says something else */
    record MemoryChanged(List<Withdrawn> withdrawn, List<String> documents) implements Command {}

    private record LookAgain(String uri) implements Command {}

    /** @param uris nothing where long-term memory has not answered */
    private record SourcesAre(Optional<List<String>> uris) implements Command {}

    /** Documents that are kept in heap, of at most 200 KiB each: as many large ones as fill short-term memory, whose claims are voted on in turns. */
    private static final int MOST_AT_HAND = 12;

    /** Chosen. */
    private static final Duration SETTLES = Duration.ofSeconds(5);

    /** For so long after an edit, votes on the versions before it are looked out for. Chosen. */
    private static final Duration UNSETTLED = Duration.ofHours(1);

    private static final Duration POWER_EVERY = Duration.ofMinutes(1);

    private final String self;
    private final World world;
    private final RecordLog log;
    private final LibraryCore core;
    private final Shell<Command, LibraryEvent, LibraryMessage, LibraryMessage> shell;
    private final Emptied emptied;
    private final TimerScheduler<Command> timers;
    private final CopyTickets copies = new CopyTickets();
    private final ActorRef<StudyResult> studied;

    /** The versions in whose place a newer one is being read, by that one. */
    private final Map<Hash, Hash> readFor = new HashMap<>();

    /** The versions that were studied, and wait to be compared with long-term memory once more. */
    private final Set<Hash> secondLooks = new HashSet<>();

    private Optional<ActorRef<ToStudy>> reader = Optional.empty();
    private boolean unsynced;
    private final SourceAudit audit;

    /** Documents that were read last, by their place in the log: each head fetches every passage of a document by itself. */
    private final LinkedHashMap<Long, Document> latest = new LinkedHashMap<>(16, 0.75f, true);

    /**
     * A library of the node {@code self} in a deployment with these heads, until {@link HeadsAre} tells of others, over its log, which this actor closes. Throws {@link UncheckedIOException} when
     * the log cannot be read.
     */
    public static Behavior<Command> create(String self, SortedSet<String> heads, RecordLog log) {
        return create(self, heads, log, (uri, empty) -> {});
    }

    /** The same, which tells {@code listener} of the documents that are {@link Emptied} here. */
    public static Behavior<Command> create(
            String self, SortedSet<String> heads, RecordLog log, Emptied.Listener listener) {
        return Guard.before(
                Command.class,
                Behaviors.setup(context ->
                        Behaviors.withTimers(timers -> new Library(context, timers, self, heads, log, listener))));
    }

    /** Has {@code library} hear of the claims that long-term memory takes in or lets go. */
    public static void listen(ActorSystem<?> system, ActorRef<Command> library) {
        Behavior<MemoryNews.Learned> relay = SourceNews.create(library);
        system.eventStream()
                .tell(new EventStream.Subscribe<>(
                        MemoryNews.Learned.class, system.systemActorOf(relay, "library-news", Props.empty())));
    }

    private Library(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            String self,
            SortedSet<String> heads,
            RecordLog log,
            Emptied.Listener listener) {
        super(context);
        this.emptied = new Emptied(listener);
        this.timers = timers;
        this.self = self;
        this.log = log;
        this.shell = new Shell<>(self, context, timers, ToSelf::new, new Hands());
        this.world = WorldExtension.of(context.getSystem());
        this.core = new LibraryCore(self, heads);
        this.audit = new SourceAudit(core, () -> core.hasHeardAll(world.now()));
        this.studied = context.messageAdapter(StudyResult.class, result -> {
            Hash read = Objects.requireNonNullElse(readFor.remove(result.content()), result.content());
            return new ToSelf(
                    result.done() ? new LibraryMessage.StudyDone(read) : new LibraryMessage.StudyFailed(read));
        });
        try {
            log.forEach(0, (number, record) -> core.apply(ByteReader.readAll(record, LibraryEvent::read), number));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the library's log: " + e.getMessage(), e);
        }
        Peers.watch(context, KEY, context.getSelf(), context.getSelf(), PeersAre::new);
        timers.startTimerWithFixedDelay(new LookAtPower(), POWER_EVERY);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Command.class, this::onCommand)
                .onSignal(PostStop.class, signal -> {
                    log.close();
                    return this;
                })
                .build();
    }

    private Behavior<Command> onCommand(Command command) {
        switch (command) {
            case Feed(Document document, Optional<Predecessor> last, ActorRef<FeedReply> replyTo) -> {
                emptied.fed(document, world.elapsed());
                tell(new LibraryMessage.Feed(document, last, shell.ticket(reply -> replyTo.tell((FeedReply) reply))));
            }
            case FetchPassage(String uri, Hash passage, String readBy, ActorRef<Found> replyTo) ->
                tell(new LibraryMessage.WantPassage(
                        uri, passage, readBy, shell.ticket(reply -> replyTo.tell(found(reply)))));
            case FetchDocument(String uri, Hash content, ActorRef<Found> replyTo) ->
                tell(new LibraryMessage.WantDocument(uri, content, shell.ticket(reply -> replyTo.tell(found(reply)))));
            case CurrentVersion(String uri, ActorRef<Current> replyTo) -> replyTo.tell(current(uri));
            case ListDocuments(SourceScope source, ActorRef<Documents> replyTo) ->
                replyTo.tell(new Documents(core.documentsOf(source)));
            case ListWords(List<String> things, Optional<Asker> asker, int most, ActorRef<Words> replyTo) ->
                replyTo.tell(new Words(core.newest().about(things, asker, most)));
            case ListLatestWords(String agent, String project, int most, ActorRef<Words> replyTo) ->
                replyTo.tell(new Words(core.newest().latest(agent, project, most)));
            case GetStatistics(ActorRef<Statistics> replyTo) ->
                replyTo.tell(
                        new Statistics(core.documents(), core.unstudied(), core.single(), core.lost(), log.next()));
            case CountUnstudied(FedNames fed, ActorRef<Integer> replyTo) -> replyTo.tell(core.unstudied(fed));
            case ReadBy(ActorRef<ToStudy> agent) -> {
                reader = Optional.of(agent);
                tell(new LibraryMessage.Review());
            }
            case StudyAgain(ActorRef<Done> replyTo) -> {
                append(new LibraryEvent.Unstudied());
                flush();
                replyTo.tell(Done.done());
                tell(new LibraryMessage.Review());
            }
            case HeadsAre(SortedSet<String> names) -> tell(new LibraryMessage.HeadsAre(names));
            case SparesPower(String node) -> tell(new LibraryMessage.Sparing(node));
            case FromPeer(LibraryMessage.KeptToo kept) ->
                copies.answered(kept)
                        .ifPresentOrElse(
                                this::tell,
                                () -> getContext()
                                        .getLog()
                                        .debug("{} was not asked to keep {}", kept.by(), kept.content()));
            case FromPeer(LibraryMessage message) -> onPeer(message);
            case PeersAre(SortedMap<String, ActorRef<Command>> now) -> {
                shell.peers().are(now);
                tell(new LibraryMessage.InReach(shell.peers().names()));
            }
            case ToSelf(LibraryMessage message) -> tell(message);
            case Withdrawn withdrawn -> onWithdrawn(withdrawn);
            case MemoryChanged(List<Withdrawn> withdrawn, List<String> documents) -> {
                withdrawn.forEach(this::onWithdrawn);
                documents.forEach(this::lookAgainSoon);
            }
            case LookAgain(String uri) -> lookAgain(uri);
            case Audit(Sources sources) -> audit.of(sources);
            case SourcesAre(Optional<List<String>> uris) -> {
                audit.take(uris).ifPresent(this::warn);
                if (uris.isPresent()) askForSources();
            }
            case LookAtPower() -> {
                tell(
                        world.affords(EnergyUse.BACKGROUND)
                                ? new LibraryMessage.Review()
                                : new LibraryMessage.Sparing(self));
                askForSources();
            }
            case Flush() -> {
                if (world.unlikely(Unlikely.LIBRARY_SYNC_LATER))
                    getContext().getSelf().tell(new Flush());
                else flush();
            }
        }
        return this;
    }

    private void askForSources() {
        audit.ask()
                .ifPresent(asked ->
                        getContext().pipeToSelf(asked, (uris, _) -> new SourcesAre(Optional.ofNullable(uris))));
    }

    private void warn(LibraryMessage.Lost lost) {
        getContext().getLog().warn("{}", lost.words());
    }

    /** A version that was put back had nothing new for a node whose chain still held its claims; their withdrawal was under way, or that node behind. */
    private void onWithdrawn(Withdrawn news) {
        core.putBack(news.source, news.at).ifPresent(content -> {
            if (news.settled && hasHeardOthers()) {
                core.studyAgain(content);
                tell(new LibraryMessage.Review());
            } else timers.startSingleTimer(content, new Withdrawn(news.source, news.at, true), SETTLES);
        });
    }

    /**
     * Votes on a version may end after the next one was studied, and undo that. So an edited document is compared with long-term memory again whenever that has
     * changed. Where the two agree nothing changes any more, and so it ends.
     */
    private void lookAgainSoon(String uri) {
        if (edited(uri).isPresent()) timers.startSingleTimer(new LookAgain(uri), SETTLES);
    }

    private void lookAgain(String uri) {
        edited(uri).ifPresent(content -> {
            if (!core.isStudied(content) || !hasHeardOthers()) {
                lookAgainSoon(uri);
                return;
            }
            secondLooks.add(content);
            core.studyAgain(content);
            tell(new LibraryMessage.Review());
        });
    }

    private boolean hasHeardOthers() {
        return core.hasHeardOthers(world.now());
    }

    private Optional<Hash> edited(String uri) {
        return core.edited(uri, world.now().minus(UNSETTLED));
    }

    private void onPeer(LibraryMessage message) {
        tell(message);
        if (message instanceof LibraryMessage.Catalogue catalogue)
            catalogue.entries().forEach(entry -> emptied.heardOf(entry.uri(), this::saysSomething));
        if (message instanceof LibraryMessage.Keep keep)
            emptied.heardOf(keep.document().uri(), this::saysSomething);
    }

    private boolean saysSomething(String uri) {
        return core.current(uri)
                .filter(newest -> !CurrentVersions.saysNothing(newest))
                .isPresent();
    }

    private void tell(LibraryMessage message) {
        shell.carryOut(core.on(message, world.now()));
    }

    private void append(LibraryEvent event) {
        try {
            core.apply(event, log.append(event.bytes()));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the library's log: " + e.getMessage(), e);
        }
        // the others become durable with the next document: until then a crash has it studied once more, which adds
        // nothing
        if (unsynced || !(event instanceof LibraryEvent.Kept)) return;
        unsynced = true;
        shell.hold();
        getContext().getSelf().tell(new Flush());
    }

    private void flush() {
        try {
            log.sync();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot sync the library's log: " + e.getMessage(), e);
        }
        unsynced = false;
        shell.release();
    }

    private final class Hands implements Shell.Hands<LibraryEvent, LibraryMessage, LibraryMessage> {

        @Override
        public void persist(LibraryEvent event) {
            append(event);
        }

        @Override
        public void say(String node, LibraryMessage message) {
            if (!node.equals(self)) sendTo(node, message);
            else if (message instanceof Study study) study(study);
            else getContext().getSelf().tell(new ToSelf(message));
        }

        @Override
        public void publish(LibraryMessage news) {
            if (!(news instanceof LibraryMessage.Lost lost))
                throw new IllegalStateException("the library publishes only losses: " + news);
            warn(lost);
        }

        @Override
        public Duration delay(LibraryMessage message, Duration asked) {
            return message instanceof LibraryMessage.Overdue && world.unlikely(Unlikely.LIBRARY_NEXT_PEER_EARLY)
                    ? asked.dividedBy(4)
                    : asked;
        }
    }

    private void sendTo(String name, LibraryMessage message) {
        if (!shell.peers().has(name)) return;
        shell.peers()
                .tell(
                        name,
                        new FromPeer(
                                switch (message) {
                                    case Located located -> here(located);
                                    case LibraryMessage.Copy(Place place, List<String> custodians, Instant at) ->
                                        ticketed(name, new LibraryMessage.Keep(self, read(place), custodians, at));
                                    case LibraryMessage.Keep keep -> ticketed(name, keep);
                                    default -> message;
                                }));
    }

    private LibraryMessage.Keep ticketed(String name, LibraryMessage.Keep keep) {
        long ticket = ByteBuffer.wrap(world.secret(Long.BYTES)).getLong();
        copies.asked(ticket, name, keep.document().content());
        return keep.with(ticket);
    }

    private Here here(Located located) {
        Found found = found(located);
        return new Here(located.request(), found.passage(), found.document());
    }

    /** The passage or document of a reply: read from this node's log, or sent by another node. */
    private Found found(LibraryMessage reply) {
        if (reply instanceof Found found) return found;
        Located located = (Located) reply;
        if (located.place().isEmpty()) return new Found(Optional.empty(), Optional.empty());
        Place place = located.place().get();
        Document document = read(place);
        if (located.document()) return new Found(Optional.empty(), Optional.of(document));
        return new Found(Optional.of(document.passages().get(place.passage())), Optional.empty());
    }

    private Document read(Place place) {
        Document known = latest.get(place.record());
        if (known != null) return known;
        try {
            LibraryEvent event = ByteReader.readAll(log.read(place.record()), LibraryEvent::read);
            if (event instanceof LibraryEvent.Kept kept) {
                latest.put(place.record(), kept.document());
                if (latest.size() > MOST_AT_HAND)
                    latest.remove(latest.keySet().iterator().next());
                return kept.document();
            }
            throw new IllegalStateException("record " + place.record() + " of the library's log holds no document");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the library's log: " + e.getMessage(), e);
        }
    }

    private void study(Study study) {
        if (reader.isEmpty() || world.unlikely(Unlikely.STUDY_PUT_OFF)) {
            tell(new LibraryMessage.StudyFailed(study.content()));
            return;
        }
        fetch(study.uri(), study.newest(), newest -> {
            if (newest.isEmpty() && study.newest().isPresent()) tell(new LibraryMessage.StudyFailed(study.content()));
            else fetch(study.uri(), study.previous(), previous -> handOver(study, newest, previous));
        });
    }

    private void fetch(String uri, Optional<Hash> content, Consumer<Optional<Document>> then) {
        if (content.isEmpty()) then.accept(Optional.empty());
        else
            tell(new LibraryMessage.WantDocument(
                    uri,
                    content.get(),
                    shell.ticket(reply -> then.accept(found(reply).document()))));
    }

    private void handOver(Study study, Optional<Document> newest, Optional<Document> previous) {
        newest.ifPresent(document -> readFor.put(document.content(), study.content()));
        Document document = newest.orElseGet(() -> read(study.place()));
        boolean again = secondLooks.remove(study.content()) && newest.isEmpty();
        // no news names a document whose claim stays with another
        if (!again) lookAgainSoon(document.uri());
        reader.ifPresent(agent -> agent.tell(new ToStudy(document, again ? Optional.of(document) : previous, studied)));
    }

    private Current current(String uri) {
        Optional<LibraryMessage.Entry> newest = core.current(uri);
        return new Current(
                newest.map(LibraryMessage.Entry::content),
                newest.map(LibraryMessage.Entry::at),
                core.newest().wasEdited(uri));
    }
}
