package dev.darm.journal;

import akka.actor.ActorRef;
import akka.actor.ExtendedActorSystem;
import akka.persistence.AtomicWrite;
import akka.persistence.PersistentRepr;
import akka.persistence.SelectedSnapshot;
import akka.persistence.SnapshotMetadata;
import akka.persistence.journal.Tagged;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import akka.serialization.Serializer;
import akka.serialization.Serializers;
import dev.darm.journal.JournalEntry.Event;
import dev.darm.journal.JournalEntry.Payload;
import dev.darm.journal.JournalEntry.Written;
import dev.darm.journal.SnapshotFolder.Key;
import dev.darm.journal.SnapshotFolder.Snapshot;
import java.io.NotSerializableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import scala.Option;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.OptionConverters;

/** Turns events and snapshots into stored bytes and back with the serializers that the actor system is configured with. */
final class StoredObjects {

    private final Serialization serialization;

    StoredObjects(ExtendedActorSystem system) {
        this.serialization = SerializationExtension.get(system);
    }

    /** {@link NotSerializableException}, or what the serializer throws, when there is no way to store {@code object}. */
    Payload write(Object object) throws NotSerializableException {
        Serializer serializer = serialization.findSerializerFor(object);
        String manifest = Serializers.manifestFor(serializer, object);
        byte[] bytes = serialization.serialize(object).get();
        return new Payload(serializer.identifier(), manifest, bytes);
    }

    Object read(Payload payload) {
        return serialization
                .deserialize(payload.bytes(), payload.serializer(), payload.manifest())
                .get();
    }

    Written written(AtomicWrite message) throws NotSerializableException {
        List<Event> events = new ArrayList<>();
        String writer = "";
        for (PersistentRepr event : CollectionConverters.asJava(message.payload())) {
            events.add(event(event));
            writer = event.writerUuid();
        }
        return new Written(message.persistenceId(), message.lowestSequenceNr(), writer, events);
    }

    private Event event(PersistentRepr event) throws NotSerializableException {
        Object payload = event.payload();
        List<String> tags = List.of();
        if (payload instanceof Tagged tagged) {
            payload = tagged.payload();
            tags = List.copyOf(new TreeSet<>(CollectionConverters.asJava(tagged.tags())));
        }
        @Nullable Object metadata = OptionConverters.toJava(event.metadata()).orElse(null);
        return new Event(
                event.timestamp(),
                event.manifest(),
                write(payload),
                metadata == null ? Optional.empty() : Optional.of(write(metadata)),
                tags);
    }

    PersistentRepr first(Written batch) {
        return persistent(batch, batch.firstSequence(), batch.events().getFirst());
    }

    PersistentRepr persistent(Written batch, long sequence, Event event) {
        PersistentRepr plain = PersistentRepr.apply(
                        read(event.payload()),
                        sequence,
                        batch.persistenceId(),
                        event.manifest(),
                        false,
                        ActorRef.noSender(),
                        batch.writer())
                .withTimestamp(event.timestamp());
        Optional<Payload> metadata = event.metadata();
        return metadata.isPresent() ? plain.withMetadata(read(metadata.get())) : plain;
    }

    SelectedSnapshot selected(Snapshot snapshot) {
        Option<Object> metadata = OptionConverters.toScala(snapshot.metadata().map(this::read));
        SnapshotMetadata about = SnapshotMetadata.apply(
                snapshot.persistenceId(),
                snapshot.key().sequence(),
                snapshot.key().timestamp(),
                metadata);
        return SelectedSnapshot.create(about, read(snapshot.payload()));
    }

    Snapshot snapshot(SnapshotMetadata metadata, Object state) throws NotSerializableException {
        @Nullable Object extra = OptionConverters.toJava(metadata.metadata()).orElse(null);
        return new Snapshot(
                metadata.persistenceId(),
                new Key(metadata.sequenceNr(), metadata.timestamp()),
                write(state),
                extra == null ? Optional.empty() : Optional.of(write(extra)));
    }
}
