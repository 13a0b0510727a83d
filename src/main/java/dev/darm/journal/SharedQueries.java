package dev.darm.journal;

import akka.NotUsed;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.japi.Pair;
import akka.persistence.Persistence;
import akka.persistence.PersistentRepr;
import akka.persistence.journal.EventAdapters;
import akka.persistence.query.EventEnvelope;
import akka.persistence.query.Offset;
import akka.persistence.query.Sequence;
import akka.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import akka.persistence.query.javadsl.CurrentEventsByTagQuery;
import akka.persistence.query.javadsl.CurrentPersistenceIdsQuery;
import akka.persistence.query.javadsl.EventsByPersistenceIdQuery;
import akka.persistence.query.javadsl.EventsByTagQuery;
import akka.persistence.query.javadsl.PagedPersistenceIdsQuery;
import akka.persistence.query.javadsl.PersistenceIdsQuery;
import akka.persistence.query.typed.javadsl.CurrentEventsBySliceQuery;
import akka.persistence.query.typed.javadsl.EventTimestampQuery;
import akka.persistence.query.typed.javadsl.EventsBySliceQuery;
import akka.persistence.query.typed.javadsl.LoadEventQuery;
import akka.stream.javadsl.Source;
import com.typesafe.config.ConfigFactory;
import dev.darm.journal.JournalEntry.Written;
import dev.darm.world.SharedStore;
import dev.darm.world.shell.WorldExtension;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import scala.Option;
import scala.jdk.javaapi.CollectionConverters;

/** The queries of Akka Persistence on the {@link SharedJournal}. Offsets are {@link Sequence}s, counted over the events of all actors. */
final class SharedQueries
        implements EventsByPersistenceIdQuery,
                CurrentEventsByPersistenceIdQuery,
                EventsByTagQuery,
                CurrentEventsByTagQuery,
                EventsBySliceQuery,
                CurrentEventsBySliceQuery,
                EventTimestampQuery,
                LoadEventQuery,
                PersistenceIdsQuery,
                PagedPersistenceIdsQuery,
                CurrentPersistenceIdsQuery {

    /** Between two looks of a query that goes on. Chosen. */
    static final Duration REFRESH = Duration.ofMillis(500);

    /** @param written one event */
    private record Stored(long offset, Written written) {}

    private final SharedStore store;
    private final StoredObjects payloads;
    private final Persistence persistence;
    private final EventAdapters adapters;

    SharedQueries(ExtendedActorSystem system) {
        this.store = WorldExtension.of(Adapter.toTyped(system)).database().orElseThrow();
        this.payloads = new StoredObjects(system);
        this.persistence = Persistence.get(system);
        // the adapters of a journal are known once it has started
        persistence.journalFor("", ConfigFactory.empty());
        this.adapters = persistence.adaptersFor("");
    }

    @Override
    public Source<EventEnvelope, NotUsed> eventsByPersistenceId(String id, long from, long to) {
        return between(live(0, id::equals), from, to);
    }

    @Override
    public Source<EventEnvelope, NotUsed> currentEventsByPersistenceId(String id, long from, long to) {
        return between(current(0, id::equals), from, to);
    }

    @Override
    public Source<EventEnvelope, NotUsed> eventsByTag(String tag, Offset offset) {
        return tagged(live(number(offset), any -> true), tag);
    }

    @Override
    public Source<EventEnvelope, NotUsed> currentEventsByTag(String tag, Offset offset) {
        return tagged(current(number(offset), any -> true), tag);
    }

    @Override
    public <E> Source<akka.persistence.query.typed.EventEnvelope<E>, NotUsed> eventsBySlices(
            String entityType, int least, int most, Offset offset) {
        return live(number(offset), inSlices(persistence, entityType, least, most))
                .mapConcat(this::envelopes)
                .map(this::typed);
    }

    @Override
    public <E> Source<akka.persistence.query.typed.EventEnvelope<E>, NotUsed> currentEventsBySlices(
            String entityType, int least, int most, Offset offset) {
        return current(number(offset), inSlices(persistence, entityType, least, most))
                .mapConcat(this::envelopes)
                .map(this::typed);
    }

    @Override
    public int sliceForPersistenceId(String id) {
        return persistence.sliceForPersistenceId(id);
    }

    @Override
    public List<Pair<Integer, Integer>> sliceRanges(int count) {
        return persistence.getSliceRanges(count);
    }

    @Override
    public CompletionStage<Optional<Instant>> timestampOf(String id, long sequenceNr) {
        return event(id, sequenceNr).thenApply(found -> found.map(one -> Instant.ofEpochMilli(one.timestamp())));
    }

    /** Fails with {@link NoSuchElementException} where there is no such event. */
    @Override
    public <E> CompletionStage<akka.persistence.query.typed.EventEnvelope<E>> loadEnvelope(String id, long sequenceNr) {
        return event(id, sequenceNr)
                .thenApply(found -> typed(found.orElseThrow(
                        () -> new NoSuchElementException("the journal has no event " + sequenceNr + " of " + id))));
    }

    private CompletionStage<Optional<EventEnvelope>> event(String id, long sequenceNr) {
        return store.events(0, id::equals)
                .thenApply(page -> read(page).stream()
                        .filter(one -> one.written.firstSequence() == sequenceNr)
                        .flatMap(one -> envelopes(one).stream())
                        .findFirst());
    }

    /** Tells the ids of that type whose slices are from {@code least} to {@code most}. */
    static Predicate<String> inSlices(Persistence persistence, String entityType, int least, int most) {
        return id -> entityType(id).equals(entityType)
                && persistence.sliceForPersistenceId(id) >= least
                && persistence.sliceForPersistenceId(id) <= most;
    }

    /** An id without a bar is of the type without a name. */
    private static String entityType(String id) {
        return id.substring(0, Math.max(0, id.indexOf('|')));
    }

    @SuppressWarnings("unchecked") // the caller names the type of its own events
    private <E> akka.persistence.query.typed.EventEnvelope<E> typed(EventEnvelope one) {
        return new akka.persistence.query.typed.EventEnvelope<>(
                one.offset(),
                one.persistenceId(),
                one.sequenceNr(),
                Option.apply((E) one.event()),
                one.timestamp(),
                one.eventMetadata(),
                entityType(one.persistenceId()),
                sliceForPersistenceId(one.persistenceId()));
    }

    @Override
    public Source<String, NotUsed> persistenceIds() {
        return ids(live(0, any -> true));
    }

    @Override
    public Source<String, NotUsed> currentPersistenceIds() {
        return ids(current(0, any -> true));
    }

    /** In the order of the alphabet. */
    @Override
    public Source<String, NotUsed> currentPersistenceIds(Optional<String> after, long most) {
        return currentPersistenceIds()
                .filter(id -> after.map(last -> id.compareTo(last) > 0).orElse(true))
                .grouped(Integer.MAX_VALUE)
                .mapConcat(ids -> ids.stream().sorted().limit(most).toList());
    }

    static long number(Offset offset) {
        if (offset instanceof Sequence sequence) return sequence.value();
        if (offset.equals(Offset.noOffset())) return 0;
        throw new IllegalArgumentException("the simulated read journal takes no offset or a Sequence, not " + offset);
    }

    private Source<Stored, NotUsed> current(long after, Predicate<String> actors) {
        return Source.single(after)
                .mapAsync(1, from -> store.events(from, actors))
                .mapConcat(SharedQueries::read);
    }

    private Source<Stored, NotUsed> live(long after, Predicate<String> actors) {
        return Source.unfoldAsync(
                        after,
                        from -> store.events(from, actors)
                                .thenApply(page -> Optional.of(Pair.create(page.end(), page))))
                .throttle(1, REFRESH)
                .mapConcat(SharedQueries::read);
    }

    private static List<Stored> read(SharedStore.Page page) {
        return page.events().stream()
                .map(one -> new Stored(one.offset(), FieldJournal.event(one.bytes())))
                .toList();
    }

    private Source<EventEnvelope, NotUsed> between(Source<Stored, NotUsed> events, long from, long to) {
        if (to < Math.max(1, from)) return Source.empty();
        return events.takeWhile(one -> one.written.firstSequence() < to, true)
                .filter(one -> one.written.firstSequence() >= from && one.written.firstSequence() <= to)
                .mapConcat(this::envelopes);
    }

    private Source<EventEnvelope, NotUsed> tagged(Source<Stored, NotUsed> events, String tag) {
        return events.filter(one -> one.written.events().getFirst().tags().contains(tag))
                .mapConcat(this::envelopes);
    }

    private static Source<String, NotUsed> ids(Source<Stored, NotUsed> events) {
        return events.map(one -> one.written.persistenceId()).statefulMapConcat(() -> {
            Set<String> seen = new HashSet<>();
            return id -> seen.add(id) ? List.of(id) : List.of();
        });
    }

    private List<EventEnvelope> envelopes(Stored one) {
        PersistentRepr event = payloads.first(one.written);
        return CollectionConverters.asJava(adapters.get(event.payload().getClass())
                        .fromJournal(event.payload(), event.manifest())
                        .events())
                .stream()
                .map(adapted -> new EventEnvelope(
                        Offset.sequence(one.offset),
                        event.persistenceId(),
                        event.sequenceNr(),
                        adapted,
                        event.timestamp(),
                        event.metadata()))
                .toList();
    }
}
