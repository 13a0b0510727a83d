package dev.darm.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.ShardingEnvelope;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import akka.japi.Pair;
import akka.persistence.cassandra.query.javadsl.CassandraReadJournal;
import akka.persistence.journal.EventSeq;
import akka.persistence.journal.ReadEventAdapter;
import akka.persistence.query.DurableStateChange;
import akka.persistence.query.EventEnvelope;
import akka.persistence.query.Offset;
import akka.persistence.query.PersistenceQuery;
import akka.persistence.query.Sequence;
import akka.persistence.query.UpdatedDurableState;
import akka.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import akka.persistence.query.javadsl.CurrentEventsByTagQuery;
import akka.persistence.query.javadsl.DurableStateStoreQuery;
import akka.persistence.query.javadsl.EventsByPersistenceIdQuery;
import akka.persistence.query.javadsl.EventsByTagQuery;
import akka.persistence.query.javadsl.PagedPersistenceIdsQuery;
import akka.persistence.query.javadsl.PersistenceIdsQuery;
import akka.persistence.query.javadsl.ReadJournal;
import akka.persistence.query.typed.javadsl.CurrentEventsBySliceQuery;
import akka.persistence.query.typed.javadsl.DurableStateStoreBySliceQuery;
import akka.persistence.query.typed.javadsl.EventTimestampQuery;
import akka.persistence.query.typed.javadsl.EventsBySliceQuery;
import akka.persistence.query.typed.javadsl.LoadEventQuery;
import akka.persistence.state.DurableStateStoreRegistry;
import akka.persistence.state.javadsl.DurableStateStore;
import akka.persistence.state.javadsl.DurableStateUpdateStore;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.SnapshotAdapter;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.state.javadsl.DurableStateBehavior;
import akka.serialization.JSerializer;
import akka.stream.javadsl.Source;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Akka Persistence of a user's actors on the modelled disk. */
@Tag("simulated")
class SimulatedPersistenceTest {

    private static final Duration SECOND = Duration.ofSeconds(1);

    private static class Ledger extends EventSourcedBehavior<String, String, String> {
        private final Map<String, String> shown;
        private final String node;

        Ledger(String node, Map<String, String> shown) {
            this(PersistenceId.ofUniqueId("ledger"), node, shown);
        }

        Ledger(PersistenceId id, String node, Map<String, String> shown) {
            super(id);
            this.node = node;
            this.shown = shown;
        }

        @Override
        public String emptyState() {
            return "";
        }

        @Override
        public CommandHandler<String, String, String> commandHandler() {
            return newCommandHandlerBuilder().forAnyState().onAnyCommand(line -> {
                return Effect().persist(line).thenRun((String state) -> shown.put(node, state));
            });
        }

        @Override
        public Set<String> tagsFor(String line) {
            return line.startsWith("!") ? Set.of("urgent") : Set.of();
        }

        @Override
        public boolean shouldSnapshot(String state, String line, long number) {
            return number == 2;
        }

        @Override
        public EventHandler<String, String> eventHandler() {
            return (state, line) -> state + line;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"left", "right"})
    void twoSystemsOfOneProgramEachKeepTheirEventsAndSnapshots(String second) {
        Map<String, String> shown = new TreeMap<>();
        try (SimulatedCluster cluster = SimulatedCluster.named("ledgers")
                .seed(3)
                .program("n1", _ -> {
                    ActorSystem<String> one = ActorSystem.create(new Ledger("one", shown), "left");
                    ActorSystem<String> other = ActorSystem.create(new Ledger("other", shown), second);
                    List.of("a", "b", "c").forEach(one::tell);
                    List.of("xx", "yy", "zz").forEach(other::tell);
                })
                .config("akka.actor.provider = local")
                .start()) {
            cluster.run(Duration.ofSeconds(5));
            cluster.crash("n1");
            cluster.run(SECOND).restart("n1");
            cluster.run(Duration.ofSeconds(5));

            assertThat(shown).isEqualTo(Map.of("one", "abcabc", "other", "xxyyzzxxyyzz"));
        }
    }

    @Test
    void whatWasConfirmedIsThereAfterACrash() {
        Map<String, String> shown = new TreeMap<>();
        try (SimulatedCluster cluster = SimulatedCluster.named("ledgers")
                .seed(3)
                .nodes(1, node -> new Ledger(node.name(), shown))
                .disk("sd-card")
                .config("akka.actor.provider = local")
                .start()) {
            tell(cluster, "n1", "a");
            tell(cluster, "n1", "b");
            cluster.run(SECOND);
            assertThat(shown).containsEntry("n1", "ab");

            cluster.crash("n1");
            cluster.run(SECOND).restart("n1");
            tell(cluster, "n1", "c");
            cluster.run(Duration.ofSeconds(5));

            assertThat(shown).containsEntry("n1", "abc");
        }
    }

    @Test
    void ofTwoActorsWithOneIdOnANodeTheSecondToWriteIsNotConfirmed() {
        Map<String, String> shown = new TreeMap<>();
        try (SimulatedCluster cluster = SimulatedCluster.named("ledgers")
                .nodes(
                        1,
                        node -> Behaviors.<String>setup(context -> {
                            var first = context.spawn(new Ledger("first", shown), "first");
                            var second = context.spawn(new Ledger("second", shown), "second");
                            return Behaviors.receiveMessage(line -> {
                                (line.equals("b") ? second : first).tell(line);
                                return Behaviors.same();
                            });
                        }))
                .config("akka.actor.provider = local")
                .start()) {
            for (String line : List.of("a", "b")) {
                cluster.run(SECOND);
                tell(cluster, "n1", line);
            }
            cluster.run(SECOND);
            assertThat(shown).containsOnlyKeys("first");

            cluster.crash("n1");
            cluster.run(SECOND).restart("n1");
            tell(cluster, "n1", "c");
            cluster.run(Duration.ofSeconds(5));

            assertThat(shown).containsExactly(Map.entry("first", "ac"));
        }
    }

    @Test
    void theJournalOfAServerIsOneForAllNodesAndRefusesASecondWriter() {
        sharedAndOfOneWriter(
                SimulatedCluster.named("ledgers").config("akka.persistence.journal.plugin = jdbc-journal"));
    }

    @Test
    void soIsTheOneThatATestAsksFor() {
        sharedAndOfOneWriter(SimulatedCluster.named("ledgers").sharedJournal());
    }

    @Test
    void anObjectInThePlaceOfTheJournalsNameIsNoFault() {
        sharedAndOfOneWriter(SimulatedCluster.named("ledgers")
                .config("akka.persistence.journal.plugin { class = none }")
                .sharedJournal());
    }

    /** Reads old lines in capitals. */
    public static final class Shouting implements ReadEventAdapter {
        @Override
        public EventSeq fromJournal(Object event, String manifest) {
            return EventSeq.single(event.toString().toUpperCase(Locale.ROOT));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc-journal", "akka.persistence.journal.inmem"})
    void theEventAdaptersOfTheJournalThatIsReplacedStay(String journal) {
        Map<String, String> shown = new TreeMap<>();
        try (SimulatedCluster cluster = SimulatedCluster.named("ledgers")
                .nodes(1, node -> new Ledger(node.name(), shown))
                .config("""
                        akka.actor.provider = local
                        akka.persistence.journal.plugin = %1$s
                        %1$s.event-adapters.loud = "%2$s"
                        %1$s.event-adapter-bindings { "java.lang.String" = loud }
                        """.formatted(journal, Shouting.class.getName()))
                .start()) {
            tell(cluster, "n1", "a");
            cluster.run(SECOND).crash("n1");
            cluster.run(SECOND).restart("n1");
            tell(cluster, "n1", "b");
            cluster.run(Duration.ofSeconds(5));

            assertThat(shown).containsEntry("n1", "Ab");
        }
    }

    /** Writes a text, and cannot read it again. */
    public static final class Forgetful extends JSerializer {
        @Override
        public int identifier() {
            return 4711;
        }

        @Override
        public boolean includeManifest() {
            return false;
        }

        @Override
        public byte[] toBinary(Object object) {
            return new byte[1];
        }

        @Override
        public Object fromBinaryJava(byte[] bytes, Class<?> manifest) {
            throw new IllegalArgumentException("unreadable");
        }
    }

    /** Its snapshots are builders, so that only these go to {@link Forgetful}. */
    private static final class UnreadableLedger extends Ledger {
        UnreadableLedger(String node, Map<String, String> shown) {
            super(node, shown);
        }

        @Override
        public SnapshotAdapter<String> snapshotAdapter() {
            return new SnapshotAdapter<>() {
                @Override
                public Object toJournal(String state) {
                    return new StringBuilder(state);
                }

                @Override
                public String fromJournal(Object stored) {
                    return stored.toString();
                }
            };
        }
    }

    @ParameterizedTest
    @CsvSource({
        "akka.persistence.journal.inmem, on, abc",
        "akka.persistence.journal.inmem, off, ab",
        "their-server, on, abc"
    })
    void aSnapshotThatCannotBeReadIsPassedOverWhereTheSettingsSaySo(String journal, String optional, String state) {
        Map<String, String> shown = new TreeMap<>();
        try (SimulatedCluster cluster = SimulatedCluster.named("ledgers")
                .nodes(1, node -> new UnreadableLedger(node.name(), shown))
                .config("""
                        akka.actor.provider = local
                        akka.actor.serializers.forgetful = "%3$s"
                        akka.actor.serialization-bindings { "java.lang.StringBuilder" = forgetful }
                        akka.persistence.journal { plugin = %1$s, auto-start-journals = [%1$s] }
                        akka.persistence.snapshot-store { plugin = their-store, auto-start-snapshot-stores = [their-store] }
                        their-store.snapshot-is-optional = %2$s
                        """.formatted(journal, optional, Forgetful.class.getName()))
                .start()) {
            tell(cluster, "n1", "a");
            tell(cluster, "n1", "b");
            cluster.run(SECOND).crash("n1");
            cluster.run(SECOND).restart("n1");
            tell(cluster, "n1", "c");
            cluster.run(Duration.ofSeconds(5));

            assertThat(shown).containsEntry("n1", state);
        }
    }

    @Test
    void aWaitMayHaveNoEnd() {
        try (SimulatedCluster cluster = writerAndReader().start()) {
            CompletableFuture<String> later = new CompletableFuture<>();
            cluster.in(SECOND, () -> later.complete("done"));

            assertThat(cluster.await(later, ChronoUnit.FOREVER.getDuration())).isEqualTo("done");
        }
    }

    private static ClusterPlan writerAndReader() {
        return SimulatedCluster.named("ledgers")
                .node("n1", node -> new Ledger(node.name(), new TreeMap<>()))
                .node("n2", node -> Behaviors.<String>empty())
                .config("""
                        akka.actor.provider = local
                        akka.persistence.journal.plugin = akka.persistence.cassandra.journal
                        akka.persistence.cassandra.journal.event-adapters.loud = "%s"
                        akka.persistence.cassandra.journal.event-adapter-bindings { "java.lang.String" = loud }
                        """.formatted(Shouting.class.getName()));
    }

    private static <Q extends ReadJournal> Q queries(ActorSystem<?> system, Class<Q> type) {
        return PersistenceQuery.get(system).getReadJournalFor(type, CassandraReadJournal.Identifier());
    }

    /** What a query of n2 gives, as it comes, and a full stop when it ends. */
    private static List<String> read(SimulatedCluster cluster, Function<ActorSystem<?>, Source<String, ?>> query) {
        List<String> read = new ArrayList<>();
        cluster.onNode(
                "n2",
                system -> query.apply(system).runForeach(read::add, system).thenRun(() -> read.add(".")));
        return read;
    }

    private static String words(EventEnvelope one) {
        return one.sequenceNr() + "=" + one.event() + "@" + ((Sequence) one.offset()).value();
    }

    @Test
    void theReadJournalOfAServerShowsAnotherNodeWhatIsWrittenThroughACrash() {
        try (SimulatedCluster cluster = writerAndReader().start()) {
            for (String line : List.of("!a", "b", "!c")) tell(cluster, "n1", line);
            cluster.run(SECOND);

            List<String> urgent = read(
                    cluster,
                    system -> queries(system, EventsByTagQuery.class)
                            .eventsByTag("urgent", Offset.noOffset())
                            .map(SimulatedPersistenceTest::words));
            List<String> resumed = read(
                    cluster,
                    system -> queries(system, CurrentEventsByTagQuery.class)
                            .currentEventsByTag("urgent", Offset.sequence(1))
                            .map(SimulatedPersistenceTest::words));
            List<String> some = read(
                    cluster,
                    system -> queries(system, EventsByPersistenceIdQuery.class)
                            .eventsByPersistenceId("ledger", 2, 4)
                            .map(SimulatedPersistenceTest::words));
            List<String> others = read(
                    cluster,
                    system -> queries(system, CurrentEventsByPersistenceIdQuery.class)
                            .currentEventsByPersistenceId("other", 0, Long.MAX_VALUE)
                            .map(SimulatedPersistenceTest::words));
            List<String> ids = read(
                    cluster,
                    system -> queries(system, PersistenceIdsQuery.class).persistenceIds());
            cluster.run(SECOND).crash("n1");
            cluster.run(SECOND).restart("n1");
            for (String line : List.of("!d", "!e")) tell(cluster, "n1", line);
            cluster.run(Duration.ofSeconds(5));

            assertThat(urgent).containsExactly("1=!A@1", "3=!C@3", "4=!D@4", "5=!E@5");
            assertThat(resumed).containsExactly("3=!C@3", ".");
            assertThat(some).containsExactly("2=B@2", "3=!C@3", "4=!D@4", ".");
            assertThat(others).containsExactly(".");
            assertThat(ids).containsExactly("ledger");
        }
    }

    private static void write(SimulatedCluster cluster, String type, String name) {
        cluster.onNode("n1", system -> {
            system.systemActorOf(
                            new Ledger(PersistenceId.of(type, name), "n1", new TreeMap<>()), type + name, Props.empty())
                    .tell(name);
            return true;
        });
        cluster.run(SECOND);
    }

    @Test
    void theRangesOfSlicesShareTheEventsOfOneTypeOfEntity() {
        try (SimulatedCluster cluster = writerAndReader().start()) {
            write(cluster, "Cart", "ada");
            write(cluster, "Order", "ben");
            List<List<String>> halves = new ArrayList<>();
            for (int half : List.of(0, 1))
                halves.add(read(cluster, system -> {
                    EventsBySliceQuery queries = queries(system, EventsBySliceQuery.class);
                    Pair<Integer, Integer> range = queries.sliceRanges(2).get(half);
                    return queries.<String>eventsBySlices("Cart", range.first(), range.second(), Offset.noOffset())
                            .map(one -> one.event() + " " + one.slice() / 512);
                }));
            write(cluster, "Cart", "eve");
            write(cluster, "Cart", "wilhelmina");
            List<String> resumed = read(
                    cluster,
                    system -> queries(system, CurrentEventsBySliceQuery.class)
                            .<String>currentEventsBySlices("Cart", 0, 1023, Offset.sequence(3))
                            .map(one -> one.persistenceId()));
            cluster.run(SECOND);

            for (int half : List.of(0, 1))
                assertThat(halves.get(half)).isNotEmpty().allMatch(one -> one.endsWith(" " + half));
            assertThat(halves.stream().flatMap(List::stream).map(one -> one.split(" ", -1)[0]))
                    .containsExactlyInAnyOrder("ADA", "EVE", "WILHELMINA");
            assertThat(resumed).containsExactly("Cart|wilhelmina", ".");
        }
    }

    /** Akka Projection's Java API takes no read journal for slices that lacks these two. */
    @Test
    void anEventIsLoadedByItsNumberAndHasItsTime() {
        try (SimulatedCluster cluster = writerAndReader().start()) {
            write(cluster, "Cart", "ada");

            List<String> loaded = read(
                    cluster,
                    system -> Source.completionStage(
                                    queries(system, LoadEventQuery.class).<String>loadEnvelope("Cart|ada", 1))
                            .map(one -> one.entityType() + " " + one.event()));
            List<String> timed = read(
                    cluster,
                    system -> Source.from(List.of(1, 2))
                            .mapAsync(
                                    1,
                                    number -> queries(system, EventTimestampQuery.class)
                                            .timestampOf("Cart|ada", number))
                            .map(time -> String.valueOf(time.isPresent())));
            cluster.run(SECOND);

            assertThat(loaded).containsExactly("Cart ADA", ".");
            assertThat(timed).containsExactly("true", "false", ".");
        }
    }

    @Test
    void idsComeInPages() {
        try (SimulatedCluster cluster = writerAndReader().start()) {
            tell(cluster, "n1", "a");
            cluster.run(SECOND);

            List<List<String>> pages = Stream.of("", "\uFFFF")
                    .map(after -> read(
                            cluster,
                            system -> queries(system, PagedPersistenceIdsQuery.class)
                                    .currentPersistenceIds(Optional.of(after), 5)))
                    .toList();
            cluster.run(SECOND);

            assertThat(pages.getFirst()).hasSize(2);
            assertThat(pages.getLast()).containsExactly(".");
        }
    }

    @Test
    void whoWantsTheVeryClassOfThatServerIsToldWhatToWriteInstead() {
        try (SimulatedCluster cluster = writerAndReader().start()) {
            assertThatThrownBy(() -> read(
                            cluster,
                            system ->
                                    queries(system, CassandraReadJournal.class).persistenceIds()))
                    .hasMessageContainingAll("CassandraReadJournal", "EventsByTagQuery");
        }
    }

    @Test
    void aServersJournalThatAnActorNamesIsTheSharedOneToo() {
        try (SimulatedCluster cluster = writerAndReader().start()) {
            tell(cluster, "n1", "a");
            cluster.run(SECOND);
            TreeMap<String, String> shown = new TreeMap<>();
            cluster.onNode("n2", system -> {
                system.systemActorOf(
                                new Ledger("n2", shown) {
                                    @Override
                                    public String journalPluginId() {
                                        return "akka.persistence.cassandra.journal";
                                    }

                                    @Override
                                    public String snapshotPluginId() {
                                        return "akka.persistence.cassandra.snapshot";
                                    }
                                },
                                "named",
                                Props.empty())
                        .tell("b");
                return true;
            });
            cluster.run(SECOND);

            assertThat(shown).containsEntry("n2", "Ab");
        }
    }

    private static final class Note extends DurableStateBehavior<String, String> {
        private final List<String> shown;

        Note(List<String> shown) {
            super(PersistenceId.ofUniqueId("note"));
            this.shown = shown;
        }

        @Override
        public String emptyState() {
            return "";
        }

        @Override
        public akka.persistence.typed.state.javadsl.CommandHandler<String, String> commandHandler() {
            return (state, line) -> Effect().persist(state + line).thenRun((String now) -> shown.add(now));
        }
    }

    @Test
    void durableStateOfAServerOutlivesItsNodeAndRefusesAWriterWhoHasMissedARevision() {
        List<String> shown = new ArrayList<>();
        try (SimulatedCluster cluster = SimulatedCluster.named("notes")
                .nodes(2, node -> new Note(shown))
                .config("""
                        akka.actor.provider = local
                        akka.persistence.state.plugin = jdbc-state
                        jdbc-state.class = "akka.persistence.jdbc.state.JdbcDurableStateStoreProvider"
                        """)
                .start()) {
            cluster.run(SECOND);
            tell(cluster, "n1", "a");
            cluster.run(SECOND).crash("n1");
            tell(cluster, "n2", "x");
            cluster.run(SECOND).restart("n1");
            tell(cluster, "n1", "b");
            cluster.run(SECOND);

            assertThat(shown).containsExactly("a", "ab");
        }
    }

    @SuppressWarnings("unchecked")
    private static <S extends DurableStateStore<String>> S states(ActorSystem<?> system) {
        return (S) DurableStateStoreRegistry.get(system).getDurableStateStoreFor(DurableStateStore.class, "jdbc-state");
    }

    private static String changed(DurableStateChange<String> change) {
        return change instanceof UpdatedDurableState<String> updated ? updated.value() : "no " + change.persistenceId();
    }

    @Test
    void changesOfDurableStateAreFollowedByTagAndBySlicesAndALateReaderGetsTheLatestOnly() {
        try (SimulatedCluster cluster = SimulatedCluster.named("notes")
                .nodes(2, node -> Behaviors.empty())
                .config("""
                        akka.actor.provider = local
                        akka.persistence.state.plugin = jdbc-state
                        jdbc-state.class = "akka.persistence.jdbc.state.JdbcDurableStateStoreProvider"
                        """)
                .start()) {
            List<String> tagged = read(
                    cluster,
                    system -> SimulatedPersistenceTest.<DurableStateStoreQuery<String>>states(system)
                            .changes("lit", Offset.noOffset())
                            .map(SimulatedPersistenceTest::changed));
            List<Function<DurableStateUpdateStore<String>, ?>> writes = List.of(
                    store -> store.upsertObject("Lamp|hall", 1, "dim", "lit"),
                    store -> store.upsertObject("Door|hall", 1, "shut", ""),
                    store -> store.upsertObject("Lamp|shed", 1, "on", "lit"),
                    store -> store.upsertObject("Lamp|hall", 2, "bright", "lit"),
                    store -> store.deleteObject("Lamp|shed", 2));
            for (var write : writes) {
                cluster.onNode("n1", system -> write.apply(states(system)));
                cluster.run(SECOND);
            }
            List<String> late = read(
                    cluster,
                    system -> SimulatedPersistenceTest.<DurableStateStoreBySliceQuery<String>>states(system)
                            .currentChangesBySlices("Lamp", 0, 1023, Offset.noOffset())
                            .map(SimulatedPersistenceTest::changed));
            cluster.run(SECOND);

            assertThat(tagged).containsExactly("dim", "on", "bright", "no Lamp|shed");
            assertThat(late).containsExactly("bright", "no Lamp|shed", ".");
        }
    }

    @Test
    void aRememberedEntityComesBackOnAnotherNodeAndAClientMayBeTheFirst() {
        EntityTypeKey<String> key = EntityTypeKey.create(String.class, "lamp");
        List<String> started = new ArrayList<>();
        ClusterPlan plan = SimulatedCluster.named("lamps")
                .node("client", node -> Behaviors.<String>empty())
                .config("client", "akka.actor.provider = local")
                .config(
                        "akka.cluster.sharding.remember-entities = on, akka.cluster.downing-provider-class = akka.cluster.sbr.SplitBrainResolverProvider");
        for (String name : List.of("n1", "n2", "n3"))
            plan.node(
                    name,
                    node -> Behaviors.<String>setup(context -> {
                        ActorRef<ShardingEnvelope<String>> region = ClusterSharding.get(context.getSystem())
                                .init(Entity.of(
                                        key,
                                        entity -> Behaviors.setup(own -> {
                                            started.add(name);
                                            return Behaviors.ignore();
                                        })));
                        return Behaviors.receiveMessage(id -> {
                            region.tell(new ShardingEnvelope<>(id, "on"));
                            return Behaviors.same();
                        });
                    }));
        try (SimulatedCluster cluster = plan.start()) {
            tell(cluster.awaitMembers(3, Duration.ofMinutes(1)), "n2", "hall");
            cluster.run(Duration.ofSeconds(20)).crash(started.getFirst());

            assertThat(cluster.runUntil(() -> started.size() == 2, Duration.ofMinutes(3)))
                    .isTrue();
        }
    }

    private static void sharedAndOfOneWriter(ClusterPlan plan) {
        Map<String, String> shown = new TreeMap<>();
        try (SimulatedCluster cluster = plan.nodes(2, node -> new Ledger(node.name(), shown))
                .config("akka.actor.provider = local")
                .start()) {
            for (String line : List.of("a", "b", "c")) tell(cluster.run(SECOND), "n1", line);
            cluster.run(SECOND).crash("n1");

            // it has read the ledger while that was empty
            tell(cluster, "n2", "x");
            cluster.run(Duration.ofSeconds(5));
            assertThat(shown).doesNotContainKey("n2");
            assertThat(cluster.node("n2").running()).isFalse();

            cluster.restart("n2");
            tell(cluster, "n2", "d");
            cluster.run(SECOND);
            assertThat(shown).containsEntry("n2", "abcd");
        }
    }

    @SuppressWarnings("unchecked")
    private static void tell(SimulatedCluster cluster, String node, String line) {
        cluster.onNode(node, system -> {
            ((ActorRef<String>) (ActorSystem<?>) system).tell(line);
            return true;
        });
    }

    @Test
    void aReadJournalThatOnlyALibraryNamesIsReplacedThoughTheProgramParsesItsSettings() {
        CompletableFuture<String> made = new CompletableFuture<>();
        try (SimulatedCluster cluster = SimulatedCluster.named("parsed")
                .program("n1", arguments -> {
                    var system =
                            akka.actor.ActorSystem.create("parsed", ConfigFactory.parseString("akka.loglevel = OFF"));
                    made.complete(PersistenceQuery.get(system)
                            .getReadJournalFor(ReadJournal.class, "akka.persistence.testkit.query")
                            .getClass()
                            .getName());
                })
                .sharedJournal()
                .start()) {
            assertThat(cluster.await(made, Duration.ofMinutes(1))).startsWith("dev.darm.journal.");
        }
    }
}
