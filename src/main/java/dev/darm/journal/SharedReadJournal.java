package dev.darm.journal;

import akka.NotUsed;
import akka.actor.ExtendedActorSystem;
import akka.persistence.query.EventEnvelope;
import akka.persistence.query.Offset;
import akka.persistence.query.ReadJournalProvider;
import akka.persistence.query.scaladsl.CurrentEventsByPersistenceIdQuery;
import akka.persistence.query.scaladsl.CurrentEventsByTagQuery;
import akka.persistence.query.scaladsl.CurrentPersistenceIdsQuery;
import akka.persistence.query.scaladsl.EventsByPersistenceIdQuery;
import akka.persistence.query.scaladsl.EventsByTagQuery;
import akka.persistence.query.scaladsl.PersistenceIdsQuery;
import akka.persistence.query.scaladsl.ReadJournal;
import akka.stream.scaladsl.Source;

/** The read journal that a simulated node has in place of a server's: {@link SharedQueries}, for Java and for Scala. */
public final class SharedReadJournal implements ReadJournalProvider {

    private final SharedQueries queries;

    /** Called by Akka, which knows the class by its name in the configuration. */
    public SharedReadJournal(ExtendedActorSystem system) {
        this.queries = new SharedQueries(system);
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
                    PersistenceIdsQuery,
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
        public Source<String, NotUsed> persistenceIds() {
            return queries.persistenceIds().asScala();
        }

        @Override
        public Source<String, NotUsed> currentPersistenceIds() {
            return queries.currentPersistenceIds().asScala();
        }
    }
}
