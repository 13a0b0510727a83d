package dev.darm.journal;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.actor.typed.javadsl.Adapter;
import dev.darm.codec.Hash;
import dev.darm.journal.RedisHashes.Contents;
import dev.darm.journal.RedisHashes.Stamp;
import dev.darm.world.Disk;
import dev.darm.world.FieldStore;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import io.lettuce.core.RedisException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import scala.concurrent.ExecutionContextExecutor;

/**
 * The events and snapshots of a node's actors in Redis, one hash an actor, under {@link RedisJournal} and {@link RedisSnapshotStore}.
 *
 * <p>Requests are carried out in their order. One that finds the server away or full is tried again until it is done, and its actor waits as for a slow disk. The
 * node keeps a copy of each hash in heap and writes it anew when the server has lost it, by an eviction, a flush or a restart. On its own disk it keeps only a random
 * name, which stands in every key, so that neither another fleet nor a wiped node finds these hashes; and a version that each hash has reached, by which a loss
 * is told that came while the node was down.
 */
final class RedisStore implements Extension, FieldStore {

    private static final String FOLDER = "redis";
    private static final String NAME = FOLDER + "/name";
    /** There from a loss until it is made up for. */
    private static final String LOST = FOLDER + "/lost";

    private static final int NAME_BYTES = 8;

    private static final ExtensionId<RedisStore> ID = new ExtensionId<>() {
        @Override
        public RedisStore createExtension(ActorSystem<?> system) {
            return new RedisStore(system);
        }
    };

    private interface Request<T> {
        T run() throws IOException;
    }

    private final ActorSystem<?> system;
    private final World world;
    private final RedisSettings settings;
    private final ExecutionContextExecutor executor;
    private final RedisHashes server;
    private final String process;
    private final TreeMap<String, Contents> copies = new TreeMap<>();
    private final CompletableFuture<Void> lost = new CompletableFuture<>();
    private CompletableFuture<?> last = CompletableFuture.completedFuture(null);
    private String name = "";

    /** Why requests wait; empty while they do not. */
    private volatile String trouble = "";

    private RedisStore(ActorSystem<?> system) {
        this.system = system;
        this.world = WorldExtension.of(system);
        this.settings = RedisSettings.of(system.settings().config().getConfig("darm"));
        this.executor = system.dispatchers().lookup(DispatcherSelector.fromConfig("darm.journal.dispatcher"));
        this.process = randomName();
        this.server = new RedisHashes(settings);
        Adapter.toClassic(system).registerOnTermination(server::close);
        inTurn(this::open).thenRun(this::lookLater);
    }

    static RedisStore of(ActorSystem<?> system) {
        return ID.apply(system);
    }

    /** Why nothing can be stored at the moment, for people; empty when all is well. */
    Optional<String> trouble() {
        return Optional.of(trouble).filter(why -> !why.isEmpty());
    }

    /** See {@link Keeping#afterLoss}. */
    void afterLoss(Supplier<CompletionStage<?>> makeUp) {
        lost.thenCompose(none -> makeUp.get())
                .thenCompose(done -> inTurn(() -> {
                    world.disk().delete(LOST);
                    return true;
                }))
                .whenComplete((done, failure) -> {
                    if (failure != null)
                        system.log().error("what Redis lost is made up for at the next start: {}", failure.toString());
                });
    }

    @Override
    public <T> CompletionStage<T> read(String id, Function<SortedMap<String, byte[]>, T> reading) {
        return inTurn(() -> reading.apply(Collections.unmodifiableSortedMap(copy(id).fields())));
    }

    /** Of a snapshot the node notes on its own disk how far the hash has come. */
    @Override
    public CompletionStage<Void> put(String id, Map<String, byte[]> added, boolean snapshot) {
        Function<Map<String, byte[]>, List<String>> none = fields -> {
            if (!snapshot && FieldStore.isTaken(fields, added)) throw FieldStore.secondWriter(id);
            return List.of();
        };
        return change(id, none, added, snapshot);
    }

    @Override
    public CompletionStage<Void> remove(String id, Predicate<String> gone) {
        return change(id, fields -> fields.keySet().stream().filter(gone).toList(), Map.of(), false);
    }

    private CompletionStage<Void> change(
            String id, Function<Map<String, byte[]>, List<String>> gone, Map<String, byte[]> added, boolean marked) {
        return inTurn(() -> {
                    Contents before = copy(id);
                    List<String> going = gone.apply(before.fields());
                    Stamp after = new Stamp(before.stamp().version() + 1, process);
                    if (!server.change(key(id), before.stamp(), after, going, added)) {
                        restore(id, before);
                        if (!server.change(key(id), before.stamp(), after, going, added))
                            throw new RedisException("it loses what it is given at once");
                    }
                    going.forEach(before.fields()::remove);
                    before.fields().putAll(added);
                    copies.put(id, new Contents(after, before.fields()));
                    if (marked || after.version() == 1) mark(id, after.version());
                    return after;
                })
                .thenAccept(stamp -> {});
    }

    private boolean open() throws IOException {
        server.requireDurable();
        Disk disk = world.disk();
        if (!disk.exists(NAME)) {
            disk.createFolders(FOLDER);
            disk.syncFolder("");
            disk.replace(NAME, randomName().getBytes(StandardCharsets.UTF_8));
        }
        name = new String(disk.read(NAME), StandardCharsets.UTF_8);
        system.log().info("Redis at {} has this node's keys under {}*", settings, key(""));
        if (disk.exists(LOST)) lost.complete(null);
        return true;
    }

    private Contents copy(String id) throws IOException {
        if (name.isEmpty()) throw new IOException("Redis at " + settings + " was refused");
        Contents known = copies.get(id);
        if (known != null) return known;
        Contents found = server.read(key(id));
        long reached = world.disk().exists(mark(id))
                ? ByteBuffer.wrap(world.disk().read(mark(id))).getLong()
                : 0;
        if (found.stamp().version() < reached) {
            system.log()
                    .error(
                            "Redis at {} lost what {} had stored, while this node was down: it has version {}, and had {} at least. The node goes on with that, and reads its documents again",
                            settings,
                            id,
                            found.stamp().version(),
                            reached);
            if (!lost.isDone()) world.disk().replace(LOST, new byte[0]);
            lost.complete(null);
            mark(id, found.stamp().version());
        }
        copies.put(id, found);
        return found;
    }

    private void restore(String id, Contents copy) {
        server.restore(key(id), copy);
        system.log()
                .warn(
                        "Redis at {} no longer had what {} stored; it was written anew from this node's copy",
                        settings,
                        id);
    }

    private void lookLater() {
        system.scheduler()
                .scheduleOnce(settings.look(), () -> inTurn(this::look).thenRun(this::lookLater), executor);
    }

    private boolean look() {
        copies.forEach((id, copy) -> {
            if (!server.stamp(key(id)).equals(copy.stamp())) restore(id, copy);
        });
        return true;
    }

    private String randomName() {
        return HexFormat.of().formatHex(world.secret(NAME_BYTES));
    }

    private String key(String id) {
        return "darm:" + name + ":" + id;
    }

    private static String mark(String id) {
        return FOLDER + "/" + Hash.of(id).hex();
    }

    private void mark(String id, long version) throws IOException {
        world.disk()
                .replace(
                        mark(id),
                        ByteBuffer.allocate(Long.BYTES).putLong(version).array());
    }

    private synchronized <T> CompletionStage<T> inTurn(Request<T> request) {
        CompletableFuture<T> done = new CompletableFuture<>();
        last.whenCompleteAsync((value, failure) -> attempt(request, done), executor);
        last = done;
        return done;
    }

    private <T> void attempt(Request<T> request, CompletableFuture<T> done) {
        try {
            T result = request.run();
            if (!trouble.isEmpty()) system.log().info("Redis at {} is well again", settings);
            trouble = "";
            done.complete(result);
        } catch (RedisException e) {
            Throwable cause = e.getCause() instanceof RedisException told ? told : e;
            String why = "Redis at %s stores nothing: %s".formatted(settings, cause.getMessage());
            if (trouble.isEmpty()) system.log().warn("{}. Short-term memory waits for it", why);
            trouble = why;
            server.hangUp();
            system.scheduler().scheduleOnce(settings.retry(), () -> attempt(request, done), executor);
        } catch (IOException e) {
            JournalFolder.of(system).stopNode(e);
            done.completeExceptionally(e);
        } catch (RuntimeException e) {
            done.completeExceptionally(e);
        }
    }
}
