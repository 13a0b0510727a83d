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
 * Hashes in one Redis server, each with a version that every change counts up, so that a change that is sent twice is done once and a loss is noticed. Calls
 * block, and throw what Lettuce throws when the server does not answer or refuses. One thread at a time.
 */
final class RedisHashes implements AutoCloseable {

    private static final String VERSION = "version";

    /** Its first line makes a full server refuse it before anything is done. */
    private static final String ROOM_NEEDED = "#!lua\n";

    private static final String NO_ROOM_NEEDED = "#!lua flags=allow-oom\n";

    /** Arguments: the new version, whether all that is there goes first, how many fields go, those, and the fields that come with their values. */
    private static final String CHANGE = """
            local found = tonumber(redis.call('HGET', KEYS[1], 'version') or 0)
            local version = tonumber(ARGV[1])
            if found >= version then return 1 end
            if ARGV[2] == 'true' then redis.call('DEL', KEYS[1]) elseif found ~= version - 1 then return 0 end
            local kept = 4 + tonumber(ARGV[3])
            for at = 4, kept - 1 do redis.call('HDEL', KEYS[1], ARGV[at]) end
            for at = kept, #ARGV, 2 do redis.call('HSET', KEYS[1], ARGV[at], ARGV[at + 1]) end
            redis.call('HSET', KEYS[1], 'version', ARGV[1])
            return 1
            """;

    /** The fields of a hash at a version; 0 is that of one that is not there. */
    record Contents(long version, TreeMap<String, byte[]> fields) {}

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
        return new Contents(number(fields.remove(VERSION)), fields);
    }

    long version(String key) {
        return number(commands().hget(key, VERSION));
    }

    /** Brings a hash from the version before to {@code version}; false, and nothing is changed, when the server has an older one. */
    boolean change(String key, long version, Collection<String> gone, Map<String, byte[]> added) {
        return run(key, version, false, gone, added);
    }

    /** Puts {@code contents} in the place of an older hash, or of none. */
    void restore(String key, Contents contents) {
        run(key, contents.version(), true, List.of(), contents.fields());
    }

    private boolean run(String key, long version, boolean anew, Collection<String> gone, Map<String, byte[]> added) {
        List<byte[]> arguments = new ArrayList<>(List.of(bytes(version), bytes(anew), bytes(gone.size())));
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

    private static long number(byte @Nullable [] digits) {
        return digits == null ? 0 : Long.parseLong(new String(digits, StandardCharsets.UTF_8));
    }
}
