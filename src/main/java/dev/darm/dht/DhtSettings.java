package dev.darm.dht;

import com.typesafe.config.Config;
import dev.darm.settings.Checked;
import java.time.Duration;
import java.util.Optional;

/** The keys {@code darm.dht.*}; {@code reference/dht.conf} explains them. */
public record DhtSettings(
        int replicas,
        int writeQuorum,
        int readQuorum,
        int virtualNodes,
        int capacity,
        int unfitCapacity,
        Duration lifetime,
        Duration findTimeout,
        Duration putTimeout,
        Duration antiEntropy,
        int hotFinds,
        Optional<InCassandra> cassandra) {

    /** The keys {@code darm.dht.cassandra.*}, where that is the store. */
    public record InCassandra(String keyspace, boolean autocreate, int replicationFactor) {}

    private enum Store {
        EMBEDDED,
        CASSANDRA
    }

    /** Reads the keys of the {@code darm} section; one out of range is refused with what was expected. */
    public static DhtSettings of(Config darm) {
        Checked dht = Checked.section(darm, "dht");
        int replicas = dht.integer("replicas", 1, 9);
        int writeQuorum = dht.integer("write-quorum", 1, replicas);
        return new DhtSettings(
                replicas,
                writeQuorum,
                dht.integer("read-quorum", replicas - writeQuorum + 1, replicas),
                dht.integer("virtual-nodes", 1, 1024),
                dht.integer("capacity", 1, Shelf.DEPTH),
                dht.integer("unfit-capacity", 1, Shelf.DEPTH),
                dht.duration("lifetime", Duration.ZERO, Duration.ofDays(3650)),
                dht.duration("find-timeout", Duration.ofMillis(500), Duration.ofMinutes(1)),
                dht.duration("put-timeout", Duration.ofSeconds(1), Duration.ofMinutes(10)),
                dht.duration("anti-entropy", Duration.ofSeconds(1), Duration.ofHours(1)),
                dht.integer("hot-finds", 1, Integer.MAX_VALUE),
                dht.choice("store", Store.class) == Store.CASSANDRA
                        ? Optional.of(cassandra(dht.section("cassandra")))
                        : Optional.empty());
    }

    private static InCassandra cassandra(Checked cassandra) {
        String keyspace = cassandra.text("keyspace");
        if (!keyspace.matches("[a-z][a-z0-9_]{0,47}"))
            throw cassandra.bad("keyspace", "1 to 48 of a to z, 0 to 9 and _, a letter first");
        return new InCassandra(
                keyspace, cassandra.flag("keyspace-autocreate"), cassandra.integer("replication-factor", 1, 100));
    }
}
