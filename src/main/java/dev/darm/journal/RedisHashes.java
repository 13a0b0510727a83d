package dev.darm.journal;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.codec.StringCodec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Hashes in one Redis server, each with a {@link Stamp} that every change renews, so that a change that is sent twice is done once and a loss is noticed. Calls
 * block, and throw what Lettuce throws when the server does not answer or refuses. One thread at a time.
 */
final class RedisHashes implements AutoCloseable {

    private static final String STAMP = "stamp";

    /** Its first line makes a full server refuse it before anything is done. */
    private static final String ROOM_NEEDED = "#!lua\n";

    private static final String NO_ROOM_NEEDED = "#!lua flags=allow-oom\n";

    /** Arguments: the stamp before, or a star where all that is there goes; the new stamp; how many fields go; those; and the fields that come with their values. */
    private static final String CHANGE = """
            local found = redis.call('HGET', KEYS[1], 'stamp') or '0/'
            if found == ARGV[2] then return 1 end
            if ARGV[1] == '*' then redis.call('DEL', KEYS[1]) elseif found ~= ARGV[1] then return 0 end
            local kept = 4 + tonumber(ARGV[3])
            for at = 4, kept - 1 do redis.call('HDEL', KEYS[1], ARGV[at]) end
            for at = kept, #ARGV, 2 do redis.call('HSET', KEYS[1], ARGV[at], ARGV[at + 1]) end
            redis.call('HSET', KEYS[1], 'stamp', ARGV[2])
            return 1
            """;

    /**
     * Names one state of a hash.
     *
     * @param version how many changes it has had
     * @param writer the process that made the last one, for a server may come back with another history of the same length
     */
    record Stamp(long version, String writer) {

        /** Of a hash that is not there. */
        static final Stamp NONE = new Stamp(0, "");

        private static Stamp of(byte @Nullable [] stored) {
            if (stored == null) return NONE;
            String[] parts = new String(stored, StandardCharsets.UTF_8).split("/", 2);
            return new Stamp(Long.parseLong(parts[0]), parts[1]);
        }

        @Override
        public String toString() {
            return version + "/" + writer;
        }
    }

    record Contents(Stamp stamp, TreeMap<String, byte[]> fields) {}

    private final RedisSettings settings;
    private final RedisClient client;
    private @Nullable StatefulRedisConnection<String, byte[]> connection;

    RedisHashes(RedisSettings settings) {
        this.settings = settings;
        RedisURI uri = RedisURI.create(settings.uri());
        uri.setTimeout(settings.timeout());
        client = RedisClient.create(uri);
        // it is for the caller to say what is sent again
        client.setOptions(ClientOptions.builder()
                .autoReconnect(false)
                .socketOptions(SocketOptions.builder()
                        .connectTimeout(settings.timeout())
                        .build())
                .build());
    }

    /**
     * Refuses a server that may lose what it has acknowledged, unless the settings accept that.
     *
     * @throws IOException with what was found and what is expected
     */
    void requireDurable() throws IOException {
        String info = commands().info();
        if (info.matches("(?s).*\\bredis_version:[1-6]\\..*"))
            throw new IOException("Redis at " + settings + ": expected version 7 or later");
        List<String> found = new ArrayList<>();
        if (!info.contains("aof_enabled:1")) found.add("appendonly is no");
        if (info.contains("maxmemory_policy:allkeys")) found.add("its maxmemory-policy evicts any key");
        try {
            String sync = commands().configGet("appendfsync").getOrDefault("appendfsync", "always");
            if (!sync.equals("always")) found.add("appendfsync is " + sync);
        } catch (RedisCommandExecutionException hidden) {
            // servers that others run do not show their settings
        }
        if (!found.isEmpty() && !settings.acceptLoss())
            throw new IOException(
                    ("Redis at %s may lose what it has acknowledged: %s. Expected appendonly yes, appendfsync always and maxmemory-policy noeviction;"
                                    + " or say darm.journal.redis.accept-loss = on")
                            .formatted(settings, String.join(", ", found)));
    }

    Contents read(String key) {
        TreeMap<String, byte[]> fields = new TreeMap<>(commands().hgetall(key));
        return new Contents(Stamp.of(fields.remove(STAMP)), fields);
    }

    Stamp stamp(String key) {
        return Stamp.of(commands().hget(key, STAMP));
    }

    /** Brings a hash from one stamp to the next; false, and nothing is changed, when the server has it at neither. */
    boolean change(String key, Stamp before, Stamp after, Collection<String> gone, Map<String, byte[]> added) {
        return run(key, before.toString(), after, gone, added);
    }

    /** Puts {@code contents} in the place of whatever the server has. */
    void restore(String key, Contents contents) {
        run(key, "*", contents.stamp(), List.of(), contents.fields());
    }

    private boolean run(String key, String before, Stamp after, Collection<String> gone, Map<String, byte[]> added) {
        List<byte[]> arguments = new ArrayList<>(List.of(bytes(before), bytes(after), bytes(gone.size())));
        gone.forEach(field -> arguments.add(bytes(field)));
        added.forEach((field, value) -> arguments.addAll(List.of(bytes(field), value)));
        String script = (added.isEmpty() ? NO_ROOM_NEEDED : ROOM_NEEDED) + CHANGE;
        return commands()
                .<Boolean>eval(script, ScriptOutputType.BOOLEAN, new String[] {key}, arguments.toArray(byte[][]::new));
    }

    private RedisCommands<String, byte[]> commands() {
        if (connection != null && !connection.isOpen()) hangUp();
        if (connection == null) connection = client.connect(RedisCodec.of(StringCodec.UTF8, ByteArrayCodec.INSTANCE));
        return connection.sync();
    }

    /** The next call makes a new connection. */
    void hangUp() {
        if (connection != null) connection.close();
        connection = null;
    }

    @Override
    public void close() {
        client.shutdownAsync();
    }

    private static byte[] bytes(Object value) {
        return value.toString().getBytes(StandardCharsets.UTF_8);
    }
}
