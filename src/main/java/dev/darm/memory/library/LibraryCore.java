package dev.darm.memory.library;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.FedNames;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.claim.SourceScope;
import dev.darm.memory.library.LibraryMessage.Ask;
import dev.darm.memory.library.LibraryMessage.Catalogue;
import dev.darm.memory.library.LibraryMessage.Copy;
import dev.darm.memory.library.LibraryMessage.Entry;
import dev.darm.memory.library.LibraryMessage.Feed;
import dev.darm.memory.library.LibraryMessage.FeedReply;
import dev.darm.memory.library.LibraryMessage.Found;
import dev.darm.memory.library.LibraryMessage.HeadsAre;
import dev.darm.memory.library.LibraryMessage.Here;
import dev.darm.memory.library.LibraryMessage.InReach;
import dev.darm.memory.library.LibraryMessage.Keep;
import dev.darm.memory.library.LibraryMessage.KeptToo;
import dev.darm.memory.library.LibraryMessage.Located;
import dev.darm.memory.library.LibraryMessage.Lost;
import dev.darm.memory.library.LibraryMessage.Outcome;
import dev.darm.memory.library.LibraryMessage.Overdue;
import dev.darm.memory.library.LibraryMessage.Place;
import dev.darm.memory.library.LibraryMessage.Predecessor;
import dev.darm.memory.library.LibraryMessage.Review;
import dev.darm.memory.library.LibraryMessage.Sparing;
import dev.darm.memory.library.LibraryMessage.Study;
import dev.darm.memory.library.LibraryMessage.StudyDone;
import dev.darm.memory.library.LibraryMessage.StudyFailed;
import dev.darm.memory.library.LibraryMessage.WantDocument;
import dev.darm.memory.library.LibraryMessage.WantPassage;
import dev.darm.world.Deadline;
import dev.darm.world.Effect;
import dev.darm.world.Effects;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state and the decisions of the library: which versions it keeps and where in its log, who keeps a copy, what is
 * still to be studied, and what it waits for from other nodes. It holds hashes and places, never texts.
 */
public final class LibraryCore {

    /** How long another node may take to answer before the next one is asked. */
    static final Duration PATIENCE = Duration.ofSeconds(3);

    /** How often documents without a steward in reach are looked for. */
    static final Duration REVIEW = Duration.ofSeconds(5);

    /** Entries in one catalogue message. */
    static final int CATALOGUE_MAX = 500;

    /** Documents handed to the agent at one time, in each lane of {@link Studies}. */
    public static final int STUDIES_MAX = 4;

    /** How many heads are to keep each version. */
    public static final int COPIES = 2;

    /** How long the heads and who is in reach must not have changed before missing copies are made. */
    static final Duration CALM = Duration.ofSeconds(30);

    /** Copies that are asked for and not confirmed yet. */
    static final int COPIES_AT_ONCE = 16;

    private final String self;
    private SortedSet<String> heads;
    private final KeptVersions versions = new KeptVersions();
    private final CurrentVersions current = new CurrentVersions();
    private final LinkedHashSet<Hash> unstudied = new LinkedHashSet<>();
    private final Studies studies = new Studies(versions);
    private final TreeMap<Long, Request> requests = new TreeMap<>();
    private final Map<Hash, List<FeedWaiter>> waiters = new HashMap<>();
    private final Map<Hash, String> givenBy = new HashMap<>();
    private final SparingNodes sparing = new SparingNodes();
    private final Stewards stewards;
    private SortedSet<String> inReach;
    private final MissingCopies missing;
    private final LostDocuments lost;
    private final Fetches fetches;

    /** When what is away, put off or lacks copies is looked through again. */
    private Deadline round = Deadline.PASSED;

    private long nextRequest = 1;

    /** A second copy that is asked of other nodes, one after the other. */
    private record Request(Hash content, Document document, ArrayDeque<String> next) {}

    private record FeedWaiter(long ticket, Outcome outcome, Instant at) {}

    /** @param heads the names of the nodes that may nominate, until others are told: they come first among custodians, so that a steward is one */
    public LibraryCore(String self, SortedSet<String> heads) {
        this.self = self;
        this.heads = new TreeSet<>(heads);
        this.inReach = new TreeSet<>(List.of(self));
        this.missing = new MissingCopies(self, versions, sparing, studies, this::isStudied);
        this.stewards = new Stewards(self, versions);
        this.lost = new LostDocuments(self, versions, current);
        this.fetches = new Fetches(self, () -> nextRequest++);
    }

    // ------------------------------------------------------------------ state

    /** Takes in an event that stands in the log as {@code record}; also at recovery. */
    public void apply(LibraryEvent event, long record) {
        switch (event) {
            case LibraryEvent.Kept kept -> applyKept(kept, record);
            case LibraryEvent.Replicated replicated -> {
                Version version = versions.get(replicated.content());
                if (version != null) version.copies().add(replicated.by());
            }
            case LibraryEvent.Studied studied -> {
                unstudied.remove(studied.content());
                studies.done(studied.content());
            }
            case LibraryEvent.Unstudied() ->
                versions.all().forEach((content, version) -> {
                    if (replacement(version, content).isEmpty() && unstudied.add(content)) studies.add(content);
                });
        }
    }

    private void applyKept(LibraryEvent.Kept kept, long record) {
        Document document = kept.document();
        Hash content = document.content();
        Optional<Hash> previous = current.before(document.uri(), content);
        TreeSet<String> copies = new TreeSet<>(List.of(self));
        String giver = givenBy.remove(content);
        if (giver != null) copies.add(giver);
        Version version = new Version(document.uri(), kept.at(), record, kept.custodians(), copies, previous);
        versions.put(content, version, document.passages());
        current.note(new Entry(document.uri(), content, kept.at()));
        unstudied.addLast(content);
        if (isReader(version, content)) studies.add(content);
    }

    public int documents() {
        return current.size();
    }

    /** Documents whose newest version lies on this node only; some seconds late. */
    int single() {
        return missing.single();
    }

    /** Documents that no node in reach keeps; a minute late. */
    int lost() {
        return lost.count();
    }

    /** The documents of {@code source} of which this node has heard, by URI; without those that have no passage any more. */
    public SortedMap<String, Hash> documentsOf(SourceScope source) {
        return current.of(source);
    }

    /** To be read only. */
    CurrentVersions newest() {
        return current;
    }

    /** Versions that this node is to study, studies, or will take over from a steward who is away; not those of one in reach. */
    public int unstudied() {
        return studies.size() + stewards.orphans();
    }

    /** Those of them that are of {@code fed}, and all that it will take over. */
    int unstudied(FedNames fed) {
        return versions.count(studies.all(), fed) + stewards.orphans();
    }

    /** The newest version of {@code uri} that this node has heard of. */
    public Optional<Entry> current(String uri) {
        return current.find(uri);
    }

    /** The current version, where it was fed after {@code since} and says {@code source} again, and this node was to study it. */
    Optional<Hash> putBack(SourceRef source, Instant since) {
        return current.find(source.uri())
                .map(Entry::content)
                .filter(content -> versions.saying(content, source.passage(), since)
                        .anyMatch(version -> isReader(version, content)));
    }

    /** The current version of {@code uri}, where it replaced another after {@code since} and this node was to study it. */
    Optional<Hash> edited(String uri, Instant since) {
        return current.find(uri)
                .map(Entry::content)
                .filter(content -> versions.fed(content, since)
                        .anyMatch(version -> isReader(version, content)
                                && (version.previous().isPresent() || current.wasEdited(uri))));
    }

    /** Whether the others have had the time to tell what they keep. Until then a node that has started takes the newest version that it keeps for the newest of all. */
    boolean hasHeardOthers(Instant now) {
        return missing.wasCalm(now);
    }

    /** Whether every head and every node in reach has told all that it keeps. */
    boolean hasHeardAll(Instant now) {
        return missing.isCalm(now) && missing.hasHeard(heads) && missing.hasHeard(inReach);
    }

    /** Takes those of {@code sources} for lost of which it has not heard, once it {@linkplain #hasHeardAll has heard all}, and gives them. */
    List<String> unheardOf(List<String> sources) {
        return lost.unheardOf(sources);
    }

    boolean isStudied(Hash content) {
        return !unstudied.contains(content);
    }

    /** Whether this node is the first to study it, or has done so in the place of another. */
    private boolean isReader(Version version, Hash content) {
        return isStudied(content) || headsFirst(version.custodians()).getFirst().equals(self);
    }

    /** Has that version studied at the next review, whether or not it was before. */
    void studyAgain(Hash content) {
        unstudied.add(content);
        studies.add(content);
    }

    /** Handles a message. Records are numbered by the shell's log, so a Persist comes before the effects that depend on it. */
    public List<Effect<LibraryEvent, LibraryMessage, LibraryMessage>> on(LibraryMessage message, Instant now) {
        Effects<LibraryEvent, LibraryMessage, LibraryMessage> out = new Effects<>();
        if (sparing.forget(now)) missing.powerChanged();
        switch (message) {
            case Feed feed -> onFeed(feed, now, out);
            case WantPassage want ->
                onWant(want.uri(), Optional.of(want.reader()), want.passage(), false, want.ticket(), out);
            case WantDocument want -> onWant(want.uri(), Optional.empty(), want.content(), true, want.ticket(), out);
            case InReach reach -> onInReach(reach, now, out);
            case StudyDone done -> onStudyDone(done, out);
            case StudyFailed failed -> studies.failed(failed.content());
            case Overdue overdue -> onOverdue(overdue.request(), out);
            case Review review -> onReview(now, out);
            case Keep keep -> onKeep(keep, out);
            case KeptToo kept -> onKeptToo(kept, out);
            case Catalogue catalogue -> onCatalogue(catalogue, now, out);
            case HeadsAre are -> onHeads(are.names(), now, out);
            case Sparing(String from) -> onSparing(from, now, out);
            case Ask ask -> onAsk(ask, out);
            case Here here -> fetches.answered(here, out);
            case FeedReply _, Located _, Found _, Copy _, Study _, Lost _ ->
                throw new IllegalArgumentException("the library says this and is never told it: " + message);
        }
        return out;
    }

    private void onFeed(Feed feed, Instant now, Effects<LibraryEvent, LibraryMessage, LibraryMessage> out) {
        Hash content = feed.document().content();
        Optional<Entry> known = current.find(feed.document().uri());
        Optional<Predecessor> unheard = feed.last()
                .filter(last ->
                        known.map(entry -> entry.at().isBefore(last.at())).orElse(true));
        // a revert is a change, though this node knows nothing of what lay between
        boolean unchanged = current.isUnchanged(feed.document().uri(), content, now)
                && unheard.map(Predecessor::same).orElse(true);
        Instant at = unchanged ? known.orElseThrow().at() : timeOf(known, unheard, now);
        Version version = versions.get(content);
        // who told of it may have died before there was a second copy
        boolean mayBeLost = unchanged && version == null && !current.isKept(known.orElseThrow(), inReach);
        if (unchanged && !mayBeLost && (version == null || version.copies().size() > 1 || inReach.size() == 1)) {
            int copies = version == null ? 1 : version.copies().size();
            out.reply(feed.ticket(), new FeedReply(Outcome.UNCHANGED, content, at, copies, ""));
            return;
        }
        List<FeedWaiter> waiting = waiters.computeIfAbsent(content, hash -> new ArrayList<>());
        waiting.add(new FeedWaiter(feed.ticket(), unchanged ? Outcome.UNCHANGED : Outcome.ACCEPTED, at));
        if (waiting.size() > 1) return;
        ArrayDeque<String> replicas = othersThan(self, content);
        Document document = feed.document();
        // it keeps the time that it had, by which readers and voters tell whether it was fed before a tombstone
        if (unchanged && document.time().isAfter(at)) document = new Document(document.uri(), at, document.passages());
        if (mayBeLost) {
            out.persist(new LibraryEvent.Kept(document, custodians(replicas.peek(), Optional.empty()), at));
            out.sendOthers(new Catalogue(self, List.of(new Entry(feed.document().uri(), content, at))));
        } else if (!unchanged) {
            // whoever studied the version before still has what this one no longer says
            Optional<String> reader = known.flatMap(entry -> Optional.ofNullable(versions.get(entry.content())))
                    .map(before -> headsFirst(before.custodians()).getFirst());
            reader.filter(heads::contains).filter(replicas::remove).ifPresent(replicas::addFirst);
            List<String> custodians = custodians(replicas.peek(), reader);
            out.persist(new LibraryEvent.Kept(feed.document(), custodians, at));
            out.sendOthers(new Catalogue(self, List.of(new Entry(feed.document().uri(), content, at))));
        }
        if (replicas.isEmpty() && heads.size() > 1) missing.lookAgain();
        if (replicas.isEmpty()) acknowledge(content, 1, out);
        else askToKeep(new Request(content, document, replicas), out);
        out.send(self, new Review());
    }

    /** A version that is only news here keeps its time, or it would replace newer ones. Any other needs a later time than the one that it replaces. */
    private static Instant timeOf(Optional<Entry> known, Optional<Predecessor> unheard, Instant now) {
        return unheard.filter(last -> last.same() && last.at().isBefore(now))
                .map(Predecessor::at)
                .or(() -> known.map(Entry::at)
                        .filter(before -> !now.isAfter(before))
                        .map(before -> before.plusMillis(1)))
                .orElse(now);
    }

    private void acknowledge(Hash content, int copies, Effects<LibraryEvent, LibraryMessage, LibraryMessage> out) {
        List<FeedWaiter> waiting = waiters.remove(content);
        if (waiting == null) return;
        for (FeedWaiter waiter : waiting)
            out.reply(waiter.ticket(), new FeedReply(waiter.outcome(), content, waiter.at(), copies, ""));
    }

    private void onKeep(Keep keep, Effects<LibraryEvent, LibraryMessage, LibraryMessage> out) {
        Hash content = keep.document().content();
        if (versions.has(content, keep.at())) {
            versions.isAt(keep.from(), content);
        } else {
            givenBy.put(content, keep.from());
            missing.lookAgain();
            out.persist(new LibraryEvent.Kept(keep.document(), keep.custodians(), keep.at()));
            out.send(self, new Review());
        }
        out.send(keep.from(), new KeptToo(self, content, keep.ticket()));
    }

    private void onKeptToo(KeptToo kept, Effects<LibraryEvent, LibraryMessage, LibraryMessage> out) {
        requests.entrySet().removeIf(entry -> {
            boolean answered = entry.getValue().content().equals(kept.content());
            if (answered) out.cancel(timer(entry.getKey()));
            return answered;
        });
        Version version = versions.get(kept.content());
        if (version == null) return;
        if (version.copies().add(kept.by()) && !version.custodians().contains(kept.by()))
            out.persist(new LibraryEvent.Replicated(kept.content(), kept.by()));
        acknowledge(kept.content(), 2, out);
        missing.confirmed(kept.content(), out);
    }

    private void onWant(
            String uri,
            Optional<String> reader,
            Hash hash,
            boolean document,
            long ticket,
            Effects<LibraryEvent, LibraryMessage, LibraryMessage> out) {
        Optional<Place> place = versions.place(hash, document);
        if (place.isPresent()) out.reply(ticket, new Located(-1, place, document));
        else fetches.begin(hash, document, ticket, keepersFirst(uri, reader, hash), out);
    }

    /**
     * The other nodes in reach, in the order in which they are asked for something of the document {@code uri}. First come the heads that are likely to keep it: its {@code
     * reader}, the one that said so of the newest version, and the one that this would have given a copy. {@code hash} picks which of the first two begins, so that they share the work.
     */
    private SequencedSet<String> keepersFirst(String uri, Optional<String> reader, Hash hash) {
        Optional<String> keeper = current.keeper(uri);
        Optional<String> copy = keeper.map(node ->
                othersThan(node, current.find(uri).orElseThrow().content()).peek());
        List<String> likely = Stream.of(reader, keeper, copy)
                .flatMap(Optional::stream)
                .distinct()
                .filter(node -> !node.equals(self) && heads.contains(node) && inReach.contains(node))
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.rotate(likely.subList(0, Math.min(COPIES, likely.size())), hash.hashCode());
        SequencedSet<String> nodes = new LinkedHashSet<>(sparing.last(likely));
        nodes.addAll(othersThan(self, hash));
        return nodes;
    }

    private void onAsk(Ask ask, Effects<LibraryEvent, LibraryMessage, LibraryMessage> out) {
        out.send(ask.from(), new Located(ask.request(), versions.place(ask.hash(), ask.document()), ask.document()));
    }

    /** Asks the next node, or gives up when none is left. */
    private void onOverdue(long number, Effects<LibraryEvent, LibraryMessage, LibraryMessage> out) {
        Request request = requests.remove(number);
        if (request == null) {
            fetches.overdue(number, out);
            return;
        }
        // the other node was perhaps to study it, and may not have it
        if (heads.contains(self) && unstudied.contains(request.content())) studies.add(request.content());
        if (!request.next().isEmpty()) {
            askToKeep(request, out);
            return;
        }
        for (FeedWaiter waiter : Objects.requireNonNullElse(waiters.remove(request.content()), List.<FeedWaiter>of()))
            out.reply(
                    waiter.ticket(),
                    new FeedReply(
                            Outcome.FAILED,
                            request.content(),
                            waiter.at(),
                            1,
                            "no other node confirmed a copy; try it again"));
    }

    private void askToKeep(Request request, Effects<LibraryEvent, LibraryMessage, LibraryMessage> out) {
        String node = request.next().remove();
        long number = nextRequest++;
        requests.put(number, request);
        out.schedule(timer(number), PATIENCE, new Overdue(number));
        LibraryEvent.Kept kept = keptNow(out).orElseGet(() -> {
            Version version = Objects.requireNonNull(versions.get(request.content()), "a copy of what is not kept");
            return new LibraryEvent.Kept(request.document(), version.custodians(), version.at());
        });
        boolean read = headsFirst(kept.custodians()).getFirst().equals(self);
        List<String> custodians = read ? headsFirst(List.of(self, node)) : List.of(node, self);
        out.send(node, new Keep(self, request.document(), custodians, kept.at()));
    }

    /** The document that came with this very message, which is not applied yet. */
    private static Optional<LibraryEvent.Kept> keptNow(
            List<Effect<LibraryEvent, LibraryMessage, LibraryMessage>> effects) {
        for (var effect : effects.reversed())
            if (effect instanceof Effect.Persist<LibraryEvent, LibraryMessage, LibraryMessage>(LibraryEvent.Kept kept))
                return Optional.of(kept);
        return Optional.empty();
    }

    static String timer(long request) {
        return "request-" + request;
    }

    /**
     * This node and {@code other}, where there is one. First comes who is to study: a head, then the {@code reader} of the version before, then this
     * node, unless only its own battery is low.
     */
    private List<String> custodians(@Nullable String other, Optional<String> reader) {
        if (other == null) return List.of(self);
        boolean theirs = heads.contains(other) == heads.contains(self)
                ? reader.map(other::equals).orElse(sparing.has(self) && !sparing.has(other))
                : heads.contains(other);
        return theirs ? List.of(other, self) : List.of(self, other);
    }

    /** The nodes in reach but {@code asker}, in the order in which that asks them for {@code hash}, or to keep it. */
    private ArrayDeque<String> othersThan(String asker, Hash hash) {
        return sparing.inTurn(
                inReach.stream().filter(node -> !node.equals(asker)).toList(), heads, hash);
    }

    private void onInReach(InReach reach, Instant now, Effects<LibraryEvent, LibraryMessage, LibraryMessage> out) {
        SortedSet<String> arrived = new TreeSet<>(reach.names());
        arrived.removeAll(inReach);
        arrived.remove(self);
        for (String node : inReach) if (!reach.names().contains(node)) current.left(node, now);
        inReach = new TreeSet<>(reach.names());
        inReach.add(self);
        stewards.inReach(inReach);
        for (String node : arrived) sendCatalogue(node, out);
        for (Request request : requests.values()) request.next().addAll(arrived);
        fetches.mayAsk(arrived);
        missing.lookWhenCalm(now);
        assign(now);
        onReview(now, out);
    }

    /** A withdrawal of what this node studied is kept and studied here too: whoever took it in may know neither that text, nor what still waits of it. */
    private void onCatalogue(
            Catalogue catalogue, Instant now, Effects<LibraryEvent, LibraryMessage, LibraryMessage> out) {
        if (catalogue.beginsAnew()) {
            missing.heard(catalogue.from());
            if (lost.forget(catalogue.from(), now)) missing.lookWhenCalm(now);
            if (lost.isDue()) out.send(self, new Review());
        }
        for (Entry entry : catalogue.entries()) {
            boolean readHere = current.withdrawnBy(entry)
                    .flatMap(content ->
                            Optional.ofNullable(versions.get(content)).filter(version -> isReader(version, content)))
                    .isPresent();
            if (readHere && !versions.has(entry.content(), entry.at())) {
                givenBy.put(entry.content(), catalogue.from());
                out.persist(new LibraryEvent.Kept(
                        new Document(entry.uri(), entry.at(), List.of()), List.of(self), entry.at()));
                out.send(self, new Review());
            } else current.note(entry);
            lost.isAt(catalogue.from(), entry);
        }
    }

    // ----------------------------------------------------------------- copies

    /** Copies are kept where the heads are: a head that came gets some, and one that left does not count. */
    private void onHeads(SortedSet<String> now, Instant at, Effects<LibraryEvent, LibraryMessage, LibraryMessage> out) {
        if (heads.equals(now)) return;
        heads = new TreeSet<>(now);
        missing.lookWhenCalm(at);
        assign(at);
        onReview(at, out);
    }

    /** Notes that a node has a low battery; the copies that it was to make may be another's turn now. */
    private void onSparing(String node, Instant now, Effects<LibraryEvent, LibraryMessage, LibraryMessage> out) {
        if (sparing.add(node, now)) missing.powerChanged();
        onReview(now, out);
    }

    private List<String> headsFirst(List<String> nodes) {
        return MissingCopies.headsFirst(nodes, heads);
    }

    private void sendCatalogue(String node, Effects<LibraryEvent, LibraryMessage, LibraryMessage> out) {
        out.send(node, Catalogue.anew(self));
        for (Catalogue part : Catalogue.inParts(self, versions.entries(), CATALOGUE_MAX)) out.send(node, part);
    }

    // ---------------------------------------------------------------- studies

    private void onReview(Instant now, Effects<LibraryEvent, LibraryMessage, LibraryMessage> out) {
        boolean again = round.isOver(now);
        if (again) {
            round = Deadline.after(now, REVIEW);
            // while some are away, and once when it is known what others keep
            if (stewards.isOneAway() || missing.isFirstLook(now)) assign(now);
            else studies.rested();
            lost.look(now, out);
            missing.look(heads, inReach, this::isAcknowledgedNewest, now, out);
        }
        // with a low battery slowly, but nothing stays unread for ever
        int most = !sparing.has(self) ? Integer.MAX_VALUE : again ? 1 : 0;
        for (int begun = 0; begun < most; begun++) {
            Optional<Hash> next = studies.next(Math.min(most, STUDIES_MAX), this::documentToStudy);
            if (next.isEmpty()) break;
            Version version = Objects.requireNonNull(versions.get(next.get()));
            Optional<Hash> newest = replacement(version, next.get());
            out.send(
                    self,
                    new Study(version.uri(), new Place(version.record(), -1), next.get(), version.previous(), newest));
        }
        if (unstudied.isEmpty() && !missing.mayLack() && !lost.isDue()) out.cancel("review");
        else out.schedule("review", REVIEW, new Review());
    }

    private boolean isAcknowledgedNewest(Hash content, Version version) {
        return current.says(version.uri(), content) && !waiters.containsKey(content);
    }

    /** Finds all that this node is the steward of. */
    private void assign(Instant now) {
        Predicate<Hash> known = content -> missing.isCalm(now) && !waiters.containsKey(content);
        studies.setAll(stewards.mine(unstudied, heads, inReach, known, now));
    }

    private Optional<String> documentToStudy(Hash content) {
        return Optional.ofNullable(versions.get(content))
                .filter(version -> !stale(version, content))
                .map(Version::uri);
    }

    /** A replaced version that another node was to study. */
    private boolean stale(Version version, Hash content) {
        return !version.custodians().getFirst().equals(self)
                && replacement(version, content).isPresent();
    }

    /** The newest version, unless it is this one. */
    private Optional<Hash> replacement(Version version, Hash content) {
        return current.find(version.uri()).map(Entry::content).filter(newest -> !newest.equals(content));
    }

    private void onStudyDone(StudyDone done, Effects<LibraryEvent, LibraryMessage, LibraryMessage> out) {
        studies.done(done.content());
        if (unstudied.contains(done.content())) out.persist(new LibraryEvent.Studied(done.content()));
        out.send(self, new Review());
    }
}
