package dev.darm.journal;

import akka.NotUsed;
import akka.actor.ExtendedActorSystem;
import akka.persistence.Persistence;
import akka.persistence.query.EventEnvelope;
import akka.persistence.query.Offset;
import akka.persistence.query.ReadJournalProvider;
import akka.persistence.query.scaladsl.CurrentEventsByPersistenceIdQuery;
import akka.persistence.query.scaladsl.CurrentEventsByTagQuery;
import akka.persistence.query.scaladsl.CurrentPersistenceIdsQuery;
import akka.persistence.query.scaladsl.EventsByPersistenceIdQuery;
import akka.persistence.query.scaladsl.EventsByTagQuery;
import akka.persistence.query.scaladsl.PagedPersistenceIdsQuery;
import akka.persistence.query.scaladsl.PersistenceIdsQuery;
import akka.persistence.query.scaladsl.ReadJournal;
import akka.persistence.query.typed.scaladsl.CurrentEventsBySliceQuery;
import akka.persistence.query.typed.scaladsl.EventTimestampQuery;
import akka.persistence.query.typed.scaladsl.EventsBySliceQuery;
import akka.persistence.query.typed.scaladsl.LoadEventQuery;
import akka.stream.scaladsl.Source;
import java.time.Instant;
import scala.Option;
import scala.collection.immutable.Range;
import scala.collection.immutable.Seq;
import scala.concurrent.Future;
import scala.jdk.javaapi.OptionConverters;

/** The read journal that a simulated node has in place of a server's: {@link SharedQueries}, for Java and for Scala. */
public final class SharedReadJournal implements ReadJournalProvider {

    private final SharedQueries queries;
    private final Persistence persistence;

    /** Called by Akka, which knows the class by its name in the configuration. */
    public SharedReadJournal(ExtendedActorSystem system) {
        this.queries = new SharedQueries(system);
        this.persistence = Persistence.get(system);
    }

    @Override
    public akka.persistence.query.javadsl.ReadJournal javadslReadJournal() {
        return queries;
    }

    @Override
    public ReadJournal scaladslReadJournal() {
        return new ForScala();
    }

    private final class ForScala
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

        @Override
        public Source<EventEnvelope, NotUsed> eventsByPersistenceId(String id, long from, long to) {
            return queries.eventsByPersistenceId(id, from, to).asScala();
        }

        @Override
        public Source<EventEnvelope, NotUsed> currentEventsByPersistenceId(String id, long from, long to) {
            return queries.currentEventsByPersistenceId(id, from, to).asScala();
        }

        @Override
        public Source<EventEnvelope, NotUsed> eventsByTag(String tag, Offset offset) {
            return queries.eventsByTag(tag, offset).asScala();
        }

        @Override
        public Source<EventEnvelope, NotUsed> currentEventsByTag(String tag, Offset offset) {
            return queries.currentEventsByTag(tag, offset).asScala();
        }

        @Override
        public <E> Source<akka.persistence.query.typed.EventEnvelope<E>, NotUsed> eventsBySlices(
                String entityType, int least, int most, Offset offset) {
            return queries.<E>eventsBySlices(entityType, least, most, offset).asScala();
        }

        @Override
        public <E> Source<akka.persistence.query.typed.EventEnvelope<E>, NotUsed> currentEventsBySlices(
                String entityType, int least, int most, Offset offset) {
            return queries.<E>currentEventsBySlices(entityType, least, most, offset)
                    .asScala();
        }

        @Override
        public Future<Option<Instant>> timestampOf(String id, long sequenceNr) {
            return PluginFuture.of(queries.timestampOf(id, sequenceNr).thenApply(OptionConverters::toScala));
        }

        @Override
        public <E> Future<akka.persistence.query.typed.EventEnvelope<E>> loadEnvelope(String id, long sequenceNr) {
            return PluginFuture.of(queries.<E>loadEnvelope(id, sequenceNr));
        }

        @Override
        public int sliceForPersistenceId(String id) {
            return persistence.sliceForPersistenceId(id);
        }

        @Override
        public Seq<Range> sliceRanges(int count) {
            return persistence.sliceRanges(count);
        }

        @Override
        public Source<String, NotUsed> persistenceIds() {
            return queries.persistenceIds().asScala();
        }

        @Override
        public Source<String, NotUsed> currentPersistenceIds() {
            return queries.currentPersistenceIds().asScala();
        }

        @Override
        public Source<String, NotUsed> currentPersistenceIds(Option<String> after, long most) {
            return queries.currentPersistenceIds(OptionConverters.toJava(after), most)
                    .asScala();
        }
    }
}
