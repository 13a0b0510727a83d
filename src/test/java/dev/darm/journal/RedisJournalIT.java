package dev.darm.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import dev.darm.journal.RedisHashes.Stamp;
import dev.darm.world.Disk;
import dev.darm.world.ModelWorld;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An actor that persists in a real Redis, while that is killed, flushed, full, or evicts. */
@Tag("process")
@SuppressWarnings("NullAway.Init")
class RedisJournalIT {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    private RedisServer redis;
    private ActorTestKit node;
    private ActorRef<Counter.Command> counter;
    private TestProbe<Counter.Heard> replies;
    private final List<String> told = new ArrayList<>();

    @BeforeEach
    void start() throws Exception {
        redis = new RedisServer(folder);
        startNode("one");
    }

    @AfterEach
    void stop() throws Exception {
        if (redis == null) return;
        node.shutdownTestKit();
        redis.close();
    }

    private Config config(String disk) {
        return ConfigFactory.parseString("darm.journal.redis { uri = \"%s\", retry = 50 ms, look-every = 100 ms }"
                        .formatted(redis.uri()))
                .withFallback(SegmentJournalTest.config(folder.getFileName() + disk));
    }

    private void startNode(String disk) {
        node = ActorTestKit.create("redis", config(disk));
        replies = node.createTestProbe(Counter.Heard.class);
        counter = node.spawn(Counter.inRedis("counter"));
    }

    private void tell(String... words) {
        told.addAll(List.of(words));
        counter.tell(new Counter.Tell(List.of(words), replies.ref()));
    }

    private void acknowledged() {
        assertThat(replies.receiveMessage(PATIENCE).words()).isEqualTo(told);
    }

    private void store(int words) {
        for (int i = 0; i < words; i++) {
            tell("word " + told.size());
            acknowledged();
        }
    }

    private List<String> afterRestart(String disk) {
        node.shutdownTestKit();
        startNode(disk);
        counter.tell(new Counter.Ask(replies.ref()));
        return replies.receiveMessage(PATIENCE).words();
    }

    private void waitsFor(String why) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(RedisStore.of(node.system()).trouble())
                        .hasValueSatisfying(said -> assertThat(said).contains(why)));
        replies.expectNoMessage(Duration.ZERO);
    }

    private void writtenAnew() {
        await().atMost(PATIENCE).until(() -> redis.ask("dbsize").equals("1"));
    }

    /** Of twenty the first are deleted. */
    @ParameterizedTest
    @ValueSource(ints = {1, 20})
    void aSecondActorWithThatIdDoesNotOverwriteWhatWasAcknowledged(int words) {
        ActorRef<Counter.Command> second = node.spawn(Counter.inRedis("counter"));
        second.tell(new Counter.Ask(replies.ref()));
        acknowledged();
        store(words);

        second.tell(new Counter.Tell(List.of("another"), replies.ref()));

        replies.expectTerminated(second, PATIENCE);
        assertThat(afterRestart("one")).isEqualTo(told);
    }

    @Test
    void eventsAndSnapshotsOutlastBothProcessesAndOldOnesGo() throws Exception {
        store(20);
        tell("two", "at once");
        acknowledged();
        redis.kill();
        redis.start();

        assertThat(afterRestart("one")).isEqualTo(told);
        store(2);
        assertThat(afterRestart("one")).isEqualTo(told);
        // events go some time after a snapshot, and those that a restart kept from going go after the next
        store(3);
        await().atMost(PATIENCE).untilAsserted(() -> {
            assertThat(Integer.parseInt(redis.ask("hlen", redis.ask("randomkey"))))
                    .isLessThan(15);
        });
    }

    @Test
    void aWriteWaitsForAServerThatIsAway() throws Exception {
        store(2);
        redis.kill();
        tell("meanwhile");
        waitsFor(redis.uri());

        redis.start();

        acknowledged();
        assertThat(RedisStore.of(node.system()).trouble()).isEmpty();
        assertThat(afterRestart("one")).isEqualTo(told);
    }

    @Test
    void aWriteWaitsForRoomInAFullServer() throws Exception {
        store(2);
        redis.ask("config", "set", "maxmemory", "1");
        tell("too much");
        waitsFor("OOM");

        redis.ask("config", "set", "maxmemory", "0");

        acknowledged();
        assertThat(afterRestart("one")).isEqualTo(told);
    }

    @Test
    void whatIsEvictedOrFlushedIsWrittenAnew() throws Exception {
        store(7);
        redis.ask("config", "set", "maxmemory-policy", "allkeys-random", "maxmemory", "1");
        await().atMost(PATIENCE).until(() -> redis.ask("dbsize").equals("0"));
        redis.ask("config", "set", "maxmemory-policy", "noeviction", "maxmemory", "0");
        writtenAnew();
        assertThat(afterRestart("one")).isEqualTo(told);

        redis.ask("flushall");
        store(1);
        assertThat(afterRestart("one")).isEqualTo(told);
    }

    @Test
    void aServerThatComesBackWithALongerHistoryGetsThatOfTheNode() throws Exception {
        store(2);
        redis.ask("hset", redis.ask("randomkey"), "stamp", "5000/other");

        store(2);

        assertThat(afterRestart("one")).isEqualTo(told);
    }

    @Test
    void aChangeWhoseReplyWasLostIsDoneOnce() {
        try (RedisHashes hashes = new RedisHashes(RedisSettings.of(config("").getConfig("darm")))) {
            Stamp first = new Stamp(1, "p");
            Stamp second = new Stamp(2, "p");
            assertThat(hashes.change("key", Stamp.NONE, first, List.of(), Map.of("a", new byte[1])))
                    .isTrue();
            assertThat(hashes.change("key", first, second, List.of("a"), Map.of("b", new byte[1])))
                    .isTrue();

            assertThat(hashes.change("key", first, second, List.of("a"), Map.of("b", new byte[1])))
                    .isTrue();
            assertThat(hashes.change("key", Stamp.NONE, first, List.of(), Map.of("a", new byte[1])))
                    .isFalse();
            assertThat(hashes.change("key", first, new Stamp(2, "q"), List.of(), Map.of("c", new byte[1])))
                    .isFalse();
            assertThat(hashes.read("key").fields()).containsOnlyKeys("b");
        }
    }

    @Test
    void aNodeWithAnotherDataFolderFindsNothingAndTouchesNothing() throws IOException {
        store(4);
        // the secrets of a model world are all the same
        Disk other = ModelWorld.disk(folder.getFileName() + "wiped");
        other.createFolders("redis");
        other.replace("redis/name", new byte[] {'x'});

        assertThat(afterRestart("wiped")).isEmpty();
        assertThat(afterRestart("one")).isEqualTo(told);
    }

    @Test
    void aServerThatMayLoseWritesIsRefusedWithWhatToSet() throws Exception {
        store(1);
        redis.ask("config", "set", "maxmemory-policy", "allkeys-lru", "appendfsync", "everysec");

        try (RedisHashes hashes = new RedisHashes(RedisSettings.of(config("").getConfig("darm")))) {
            assertThatThrownBy(hashes::requireDurable)
                    .hasMessageContainingAll("evicts any key", "appendfsync is everysec", "accept-loss = on");
        }
    }

    @Test
    void noPasswordIsShown() {
        Config darm = ConfigFactory.parseString("journal.redis.uri = \"redis://:sesame@host:1\"")
                .withFallback(config("").getConfig("darm"));

        assertThat(RedisSettings.of(darm)).hasToString("redis://host:1");
        for (String password : List.of("ses^ame", "ses/ame"))
            assertThatThrownBy(() -> RedisSettings.of(darm.withValue(
                            "journal.redis.uri", ConfigValueFactory.fromAnyRef("redis://:" + password + "@host:1"))))
                    .hasMessageContaining("%2F")
                    .hasMessageNotContaining(password);
    }
}
