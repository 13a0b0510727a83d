package dev.darm.swarm;

import akka.actor.Cancellable;
import akka.actor.typed.ActorRef;
import akka.actor.typed.DispatcherSelector;
import dev.darm.actor.Bundles;
import dev.darm.codec.Hash;
import dev.darm.dht.Dht;
import dev.darm.dht.DhtEntry;
import dev.darm.dht.KeySpace;
import dev.darm.journal.DamagedLog;
import dev.darm.swarm.answer.Lesson;
import dev.darm.swarm.answer.SwarmRefusal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A host's dealings with its part of the DHT: requests that wait for their replies, and the sentences that are still to be taught or erased. A DHT whose
 * store fails is started again after a while: that Cassandra is away must not stop a node's chain.
 */
final class DhtDesk {

    private static final int RESTING_TICKS = 6;

    private final HostGround ground;
    private final KeySpace keys;
    private final ActorRef<Dht.Findings> found;
    private final ActorRef<Dht.Stored> stored;
    private final Map<Long, Consumer<Optional<String>>> storing = new TreeMap<>();
    private final Map<Long, Consumer<SwarmReply>> scanning = new TreeMap<>();

    /** Those that wait for others, for {@code darm.swarm.poll.linger}. */
    private final List<Dht.Query> lingering = new ArrayList<>();

    private Cancellable lingered = Cancellable.alreadyCancelled();
    private Optional<ActorRef<Dht.Command>> dht = Optional.empty();
    private SortedSet<String> online = new TreeSet<>();
    private int resting;
    private long requests;
    private List<Lesson> lessons;
    private int taught;
    private boolean underWay;
    private String trouble = "";
    private Erasure erasure = new Erasure(this, Set.of());

    DhtDesk(HostGround ground, long epoch, Charter charter) {
        this.ground = ground;
        this.keys = charter.keys();
        this.found = ground.context().messageAdapter(Dht.Findings.class, SwarmCommand.DhtFound::new);
        this.stored = ground.context().messageAdapter(Dht.Stored.class, SwarmCommand.DhtStored::new);
        this.lessons =
                charter.stage() == Charter.Stage.FILLING ? ground.folder().lessons(epoch) : List.of();
        start();
    }

    private void start() {
        dht = Optional.of(ground.context()
                .spawnAnonymous(Dht.create(ground.node(), keys, ground.dht()), DispatcherSelector.sameAsParent()));
        dht.ifPresent(ground.context()::watch);
        trouble = "";
    }

    /** Gives the actor that is about to end; none when it has failed before. */
    Optional<ActorRef<Dht.Command>> stop() {
        refuseAll("the swarm has ended");
        dht.ifPresent(ground.context()::stop);
        return dht;
    }

    void failed(@Nullable Throwable cause) {
        dht = Optional.empty();
        resting = RESTING_TICKS;
        for (Throwable why = cause; why != null; why = why.getCause())
            if (why instanceof DamagedLog damage) {
                ground.folder().setDhtAside(keys.epoch(), damage);
                resting = 1;
                trouble = "the DHT of " + ground.node() + " starts anew";
                refuseAll(trouble);
                return;
            }
        trouble = "the DHT of " + ground.node() + " failed, and is started again every half minute: " + cause;
        refuseAll(trouble);
    }

    private void refuseAll(String why) {
        for (long request : List.copyOf(storing.keySet())) stored(new Dht.Stored(request, Optional.of(why)));
        SwarmReply refused = new SwarmReply.Refused(SwarmRefusal.Kind.UNAVAILABLE.because(why, "another try later"));
        scanning.values().forEach(waiting -> waiting.accept(refused));
        scanning.clear();
    }

    private void tell(Dht.Command command) {
        dht.ifPresentOrElse(actor -> actor.tell(command), () -> refuseAll(trouble));
    }

    /** To be called every five seconds. */
    void tick() {
        if (dht.isEmpty() && --resting == 0) {
            start();
            devicesAre(online);
        }
        tell(new Dht.GetStatistics(
                ground.context().messageAdapter(Dht.Statistics.class, SwarmCommand.DhtCounted::new)));
    }

    void devicesAre(SortedSet<String> now) {
        online = now;
        tell(new Dht.DevicesAre(now));
    }

    void find(long number, float[] vector, int most) {
        lingering.add(new Dht.Query(number, vector, most));
        Duration linger = ground.settings().linger();
        if (linger.isZero() || lingering.size() == Bundles.MOST) findLingering();
        else if (lingering.size() == 1)
            lingered = ground.context().scheduleOnce(linger, ground.context().getSelf(), SwarmCommand.Tick.LINGERED);
    }

    /** Has the DHT searched for all that wait. */
    void findLingering() {
        lingered.cancel();
        if (lingering.isEmpty()) return;
        if (dht.isPresent()) tell(new Dht.Find(lingering, found));
        else
            found.tell(new Dht.Findings(lingering.stream()
                    .map(query -> new Dht.Found(query.request(), List.of(), false))
                    .toList()));
        lingering.clear();
    }

    void store(List<DhtEntry> entries, Consumer<Optional<String>> failure) {
        storing.put(++requests, failure);
        tell(new Dht.Put(requests, entries, stored));
    }

    void stored(Dht.Stored reply) {
        Consumer<Optional<String>> waiting = storing.remove(reply.request());
        if (waiting != null) waiting.accept(reply.failure());
    }

    void scan(Optional<Hash> after, Consumer<SwarmReply> then) {
        scanning.put(++requests, then);
        tell(new Dht.Scan(
                requests,
                after,
                SwarmReply.PAGE,
                ground.context().messageAdapter(Dht.Scanned.class, SwarmCommand.DhtScanned::new)));
    }

    void scanned(Dht.Scanned reply) {
        Consumer<SwarmReply> waiting = scanning.remove(reply.request());
        if (waiting != null) waiting.accept(new SwarmReply.MemoryPage(reply.entries()));
    }

    /** Stores the sentences page by page, until all are stored or one page fails; the next call goes on from there. */
    void teach() {
        if (underWay || lessons.isEmpty() || dht.isEmpty()) return;
        underWay = true;
        List<DhtEntry> page = lessons.subList(taught, Math.min(lessons.size(), taught + SwarmReply.PAGE)).stream()
                .map(lesson -> lesson.entry(
                        ground.encoder().apply(lesson.text()), ground.world().now()))
                .toList();
        store(page, failure -> {
            underWay = false;
            trouble = failure.orElse("");
            if (failure.isPresent()) return;
            taught += page.size();
            if (taught == lessons.size()) {
                lessons = List.of();
                ground.context()
                        .getSelf()
                        .tell(new SwarmCommand.Filled(
                                ground.context().getSystem().ignoreRef()));
            }
            teach();
        });
    }

    /** Begins to go through this node's entries, and to empty those of the sentences with these marks. */
    void erase(Set<Long> marks) {
        erasure.stop();
        erasure = new Erasure(this, marks);
    }

    /** Goes on with that where it rests, as at its beginning and after a failure. */
    void eraseOn() {
        if (dht.isPresent()) erasure.goOn();
    }

    /** 0 when this node has nothing to teach. */
    int percentTaught() {
        return lessons.isEmpty() ? 0 : 100 * taught / lessons.size();
    }

    /** The reason for which the DHT does not run, or did not store the last sentences; empty when all is well. */
    String trouble() {
        return trouble;
    }
}
