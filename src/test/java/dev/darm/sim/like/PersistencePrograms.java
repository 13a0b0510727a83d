package dev.darm.sim.like;

import akka.actor.ActorRef;
import akka.actor.Props;
import akka.actor.Terminated;
import akka.persistence.AbstractPersistentActor;
import akka.persistence.Recovery;
import akka.persistence.RecoveryCompleted;
import akka.persistence.SnapshotOffer;
import akka.persistence.SnapshotSelectionCriteria;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Programs about Akka Persistence. */
final class PersistencePrograms {

    private interface Command extends Consumer<Writer> {}

    /** Does what it is told, and tells its probe of all else. */
    private static final class Writer extends AbstractPersistentActor {

        private final String id;
        private final Recovery recovery;
        private final ActorRef probe;

        Writer(String id, Recovery recovery, ActorRef probe) {
            this.id = id;
            this.recovery = recovery;
            this.probe = probe;
        }

        @Override
        public String persistenceId() {
            return id;
        }

        @Override
        public Recovery recovery() {
            return recovery;
        }

        void say(Object message) {
            probe.tell(message, getSelf());
        }

        @Override
        public void onPersistRejected(Throwable cause, Object event, long number) {
            say("rejected " + number);
        }

        @Override
        public Receive createReceiveRecover() {
            return receiveBuilder()
                    .match(SnapshotOffer.class, offer -> say(offer.snapshot()))
                    .match(RecoveryCompleted.class, completed -> {
                        say("at " + lastSequenceNr());
                        say("recovered");
                    })
                    .matchAny(this::say)
                    .build();
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(Command.class, command -> command.accept(this))
                    .matchAny(message -> say(message.getClass().getSimpleName()))
                    .build();
        }
    }

    /** One life of a writer, with all that it has said. */
    private record Life(Probe probe, ActorRef writer, List<Object> said) {

        static Life begin(Node node, String id, Recovery recovery) throws Exception {
            Probe probe = node.probe();
            ActorRef writer =
                    node.system().actorOf(Props.create(Writer.class, () -> new Writer(id, recovery, probe.ref())));
            return new Life(probe, writer, probe.before("recovered"));
        }

        static Life begin(Node node, String id) throws Exception {
            return begin(node, id, Recovery.create());
        }

        Life then(int answers, Command... commands) throws Exception {
            said.addAll(probe.send(writer, (Object[]) commands).next(answers));
            return this;
        }

        Life persist(String... events) throws Exception {
            return then(events.length, actor -> actor.persistAll(List.of(events), actor::say));
        }

        Life snapshot(String state) throws Exception {
            return then(1, actor -> actor.saveSnapshot(state));
        }

        List<Object> end() throws Exception {
            probe.watch(writer);
            then(0, actor -> actor.getContext().stop(writer));
            probe.next(Terminated.class);
            return said;
        }
    }

    private PersistencePrograms() {}

    static List<Program> all() {
        return List.of(
                new Program("the order of persist, persistAsync and defer", PersistencePrograms::order),
                new Program("recovery after some events were deleted", node -> deleted(node, 2)),
                new Program("recovery after all events were deleted", node -> deleted(node, Long.MAX_VALUE)),
                new Program("recovery within bounds", PersistencePrograms::bounds),
                new Program("snapshots are selected and deleted", PersistencePrograms::snapshots));
    }

    private static Object order(Node node) throws Exception {
        Command first = writer -> {
            writer.persistAsync("async", writer::say);
            writer.persist("outer", event -> {
                writer.say(event);
                writer.persist("inner", writer::say);
            });
            writer.defer("deferred", writer::say);
            writer.say("first command");
        };
        return List.of(
                Life.begin(node, "order")
                        .then(6, first, writer -> writer.say("second command"))
                        .end(),
                Life.begin(node, "order").end());
    }

    private static Object deleted(Node node, long upTo) throws Exception {
        String id = "deleted-" + upTo;
        return List.of(
                Life.begin(node, id)
                        .persist("a", "b", "c")
                        .then(1, writer -> writer.deleteMessages(upTo))
                        .end(),
                Life.begin(node, id).persist("d").end(),
                Life.begin(node, id).end());
    }

    private static Object bounds(Node node) throws Exception {
        Life.begin(node, "bounds").persist("a").persist("b").persist("c").end();
        var none = SnapshotSelectionCriteria.none();
        List<Object> lives = new ArrayList<>();
        for (Recovery recovery : List.of(Recovery.create(2), Recovery.create(none, 9, 1), Recovery.none()))
            lives.add(Life.begin(node, "bounds", recovery).end());
        return lives;
    }

    private static Object snapshots(Node node) throws Exception {
        Life first = Life.begin(node, "snapshots");
        for (int n = 1; n <= 4; n++) first.persist("event " + n).snapshot("snapshot " + n);
        List<Object> lives = new ArrayList<>(List.of(first.end()));
        for (long most : List.of(0L, 1L, 3L)) {
            Recovery recovery = Recovery.create(SnapshotSelectionCriteria.create(most, Long.MAX_VALUE));
            lives.add(Life.begin(node, "snapshots", recovery).end());
        }
        lives.add(Life.begin(node, "snapshots")
                .then(1, writer -> writer.deleteSnapshot(4))
                .end());
        lives.add(Life.begin(node, "snapshots")
                .then(1, writer -> writer.deleteSnapshots(SnapshotSelectionCriteria.create(3, Long.MAX_VALUE)))
                .end());
        lives.add(Life.begin(node, "snapshots").end());
        return lives;
    }
}
