package dev.darm.node;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorSignalInterceptor;
import akka.actor.typed.PostStop;
import akka.actor.typed.Signal;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import dev.darm.crypto.NativeCiphers;
import dev.darm.gateway.http.GatewayServer;
import dev.darm.gateway.port.ConversionPort;
import dev.darm.gateway.port.GatewayDoor;
import dev.darm.model.ModelEntry;
import dev.darm.world.FolderInUse;
import dev.darm.world.HttpCaller;
import dev.darm.world.Stages;
import dev.darm.world.shell.WorldExtension;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running node: the actor system of one node file, from its checks before the start to its orderly end. */
public final class DarmNode {

    private static final Logger LOG = LoggerFactory.getLogger(DarmNode.class);

    /** Warns that it was not made for the vector instructions of this Java, which it then does without. */
    private static final java.util.logging.Logger LUCENE =
            java.util.logging.Logger.getLogger("org.apache.lucene.internal.vectorization");

    private static final long START_TIMEOUT_SECONDS = 600;
    private static final long END_TIMEOUT_SECONDS = 30;

    /** Once the node's own actors have ended, what is left are Akka's connections, which at times never do. */
    private static final long CONNECTIONS_SECONDS = 5;

    private static final Duration LOOK_EVERY = Duration.ofSeconds(1);

    /** While a node starts, so many of its looks bring one at the heap. */
    private static final int LOOKS_AT_HEAP = 60;

    private static final String REASONS = "akka.coordinated-shutdown.reason-overrides";

    private final NodeConfig config;
    private final ActorSystem<NodeGuardian.Command> system;
    private final WayOut way;

    /**
     * @param leaves completes when nothing is left of the orderly shutdown but the end of the actor system
     * @param left completes when the guardian has ended, behind all of the node's own actors
     */
    private record WayOut(CompletableFuture<Done> leaves, CompletableFuture<Done> left) {}

    private DarmNode(NodeConfig config, ActorSystem<NodeGuardian.Command> system, WayOut way) {
        this.config = config;
        this.system = system;
        this.way = way;
    }

    /** Keeps warnings of libraries on which no user can act out of the output of this process. */
    public static void quietLibraries() {
        LUCENE.setLevel(java.util.logging.Level.SEVERE);
    }

    /**
     * Runs the node of {@code file} as this process until it ends. When it ended by itself, the last line of the process's
     * output says why, below whatever was logged on the way.
     *
     * @param conversion reads the files of other formats that are dropped into its console
     * @param models runs the language models that its file gives an address with {@code onnx:}
     * @return the code that the process should end with, see {@link ExitCode}
     * @throws StartFailure when it cannot start, or stops by itself while it starts
     */
    public static int run(Path file, ConversionPort conversion, HttpCaller models) throws InterruptedException {
        long begun = System.nanoTime();
        quietLibraries();
        CompletableFuture<Optional<String>> ciphers = CompletableFuture.supplyAsync(NativeCiphers::use);
        NodeConfig config = NodeConfig.load(file);
        ciphers.join()
                .ifPresent(why -> LOG.info("ciphers are the JDK's own, as BoringSSL does not load here: {}", why));
        Duration reading = Duration.ofNanos(System.nanoTime() - begun);
        if (reading.compareTo(AkkaSettings.SLOW_READING) >= 0)
            LOG.warn(
                    "this machine is slow or busy: it took {} s to read the settings, so this node waits longer for the others",
                    reading.toSeconds());
        else LOG.info("read the settings in {} ms", reading.toMillis());
        DarmNode node = start(config, AkkaSettings.forItsPace(config, reading), models);
        GatewayDoor.of(node.system).offer(conversion);
        node.awaitItsEnd();
        stopped(node.config, node.system).ifPresent(why -> System.err.println("darm: " + why.getMessage()));
        Optional<Duration> nap = node.nap();
        if (nap.isPresent()) new Nap(node.config).sleep(nap.get());
        return node.exitCode();
    }

    /** Waits for the end of the actor system, which has {@value END_TIMEOUT_SECONDS} s for it once all else has ended. */
    private void awaitItsEnd() throws InterruptedException {
        NodeAddress self = config.network().self();
        LOG.info(
                "node {} of {} listens on {}:{} (console {}/darm)",
                self.name(),
                config.cluster().name(),
                config.network().bindHost(),
                self.port(),
                self.httpAddress());
        CompletableFuture<Done> ended = ended().toCompletableFuture();
        CompletableFuture<Object> leaving = CompletableFuture.anyOf(way.leaves(), ended);
        HeapKeeper heap = new HeapKeeper(() -> FrameBuffers.renew(system));
        tellWhenReady(leaving, heap);
        while (!isDone(leaving)) heap.look();
        try {
            CompletableFuture.anyOf(way.left(), ended).get(END_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            ended.get(CONNECTIONS_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            if (way.left().isDone()) LOG.info("node {} has ended, and does not wait for its connections", self.name());
            else
                LOG.error(
                        "node {} did not come to its end within {} s, and its process ends",
                        self.name(),
                        END_TIMEOUT_SECONDS);
        } catch (ExecutionException e) {
            LOG.error("node {} did not come to its end, and its process ends", self.name(), e);
        }
    }

    /** Whether {@code future} is done within {@link #LOOK_EVERY}. */
    private static boolean isDone(CompletableFuture<Object> future) throws InterruptedException {
        try {
            future.get(LOOK_EVERY.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            throw new CompletionException(e.getCause());
        }
    }

    /** Says in the log when the node is ready, and makes the file by which {@code scripts/supervise} knows. */
    private void tellWhenReady(CompletableFuture<Object> leaving, HeapKeeper heap) throws InterruptedException {
        long begun = System.nanoTime();
        for (int looks = 1; ; looks++) {
            CompletableFuture<Boolean> ready = NodeHealth.of(system).isReady();
            CompletableFuture.anyOf(leaving, ready).join();
            if (leaving.isDone()) return;
            if (ready.join()) break;
            // a node that reads its memory makes little garbage
            if (looks % LOOKS_AT_HEAP == 0) heap.look();
            Thread.sleep(LOOK_EVERY);
        }
        LOG.info(
                "node {} is ready, {} s after it began to listen",
                config.node().name(),
                (System.nanoTime() - begun) / 1_000_000_000);
        String file = System.getenv("DARM_READY");
        if (file == null) return;
        try {
            Files.writeString(Path.of(file), "");
        } catch (IOException e) {
            LOG.warn("cannot write {}: {}", file, e.getMessage());
        }
    }

    /** The code that the configuration gives to the reason for which the node ended. */
    private int exitCode() {
        CoordinatedShutdown.Reason reason =
                CoordinatedShutdown.get(system).getShutdownReason().orElse(CoordinatedShutdown.unknownReason());
        if (reason.equals(CoordinatedShutdown.jvmExitReason())) return ExitCode.TERMINATED.code();
        String path = REASONS + "." + ConfigUtil.quoteString(reason.getClass().getName()) + ".exit-code";
        return config.all().hasPath(path) ? config.all().getInt(path) : ExitCode.OK.code();
    }

    /** Starts a node within this JVM, which it leaves running when it ends. */
    public static DarmNode start(NodeConfig config) {
        return start(
                config,
                ConfigFactory.parseString("akka.coordinated-shutdown.run-by-jvm-shutdown-hook = off"),
                ModelEntry.NO_RUNTIME);
    }

    private static DarmNode start(NodeConfig asked, Config process, HttpCaller models) {
        NodeMaterial material = NodeMaterial.load(asked);
        NodeConfig config = GenesisRules.under(asked, material.genesis());
        Preflight.check(config);
        DataFolder.open(config);
        DataFolder.Token token = DataFolder.token(config.tokenFile());
        if (token.made()) LOG.info("made the token for changing requests: {}", config.tokenFile());
        return start(config, process, guardian(config, material, token.value(), models));
    }

    /**
     * Starts a node with {@code material} and {@code token} as given, on a machine whose files and ports need no looking
     * into.
     *
     * @param over settings that go over all others
     */
    public static DarmNode start(NodeConfig asked, NodeMaterial material, String token, Config over) {
        NodeConfig config = GenesisRules.under(asked, material.genesis());
        return start(config, over, guardian(config, material, token, ModelEntry.NO_RUNTIME));
    }

    private static Behavior<NodeGuardian.Command> guardian(
            NodeConfig config, NodeMaterial material, String token, HttpCaller models) {
        return NodeGuardian.create(context -> NodeActors.start(context, config, material, token, models));
    }

    private static Behavior<NodeGuardian.Command> telling(WayOut way, Behavior<NodeGuardian.Command> guardian) {
        return Behaviors.setup(context -> {
            CoordinatedShutdown.get(context.getSystem())
                    .addTask(CoordinatedShutdown.PhaseBeforeActorSystemTerminate(), "tell-the-process", () -> {
                        way.leaves().complete(Done.getInstance());
                        return way.leaves();
                    });
            return Behaviors.intercept(
                    () -> new BehaviorSignalInterceptor<NodeGuardian.Command>() {
                        @Override
                        public Behavior<NodeGuardian.Command> aroundSignal(
                                TypedActorContext<NodeGuardian.Command> own,
                                Signal signal,
                                SignalTarget<NodeGuardian.Command> target) {
                            if (signal instanceof PostStop) way.left().complete(Done.getInstance());
                            return target.apply(own, signal);
                        }
                    },
                    guardian);
        });
    }

    /** Starts a node with other actors than DARM's own. */
    static DarmNode start(NodeConfig config, Config process, Behavior<NodeGuardian.Command> guardian) {
        ActorSystem<NodeGuardian.Command> system = null;
        WayOut way = new WayOut(new CompletableFuture<>(), new CompletableFuture<>());
        try {
            system = ActorSystem.create(
                    telling(way, guardian), config.cluster().name(), process.withFallback(config.all()));
            DarmNode node = new DarmNode(config, system, way);
            // opens the data folder, so that a folder in use is a failure to start and not of some actor
            WorldExtension.of(system);
            CompletableFuture<?> listens = GatewayServer.start(system).toCompletableFuture();
            // of an actor system that ends, the request for the port may never be answered
            CompletableFuture.anyOf(listens, way.leaves(), node.ended().toCompletableFuture())
                    .get(START_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (!listens.isDone() && stopped(config, system).isPresent())
                throw new IllegalStateException("it stopped before it listened");
            return node;
        } catch (RuntimeException | ExecutionException | TimeoutException e) {
            Optional<StartFailure> stopped = Optional.ofNullable(system).flatMap(started -> stopped(config, started));
            if (system != null) system.terminate();
            throw stopped.orElseGet(() -> failure(config, e));
        } catch (InterruptedException e) {
            system.terminate();
            Thread.currentThread().interrupt();
            throw failure(config, e);
        }
    }

    /** Why the node's own actors stopped it, if they did: what failed after that is a consequence. */
    private static Optional<StartFailure> stopped(NodeConfig config, ActorSystem<?> system) {
        return CoordinatedShutdown.get(system)
                .getShutdownReason()
                .flatMap(reason -> StopReason.why(reason)
                        .map(why -> new StartFailure(
                                reason instanceof StopReason own ? own.exitCode() : ExitCode.DATA,
                                "%s stopped: %s (its data folder: %s)"
                                        .formatted(config.node().name(), why, config.dataFolder()))));
    }

    private static StartFailure failure(NodeConfig config, Throwable error) {
        for (Throwable at = error; at != null; at = at.getCause()) {
            String why = String.valueOf(at.getMessage());
            if (at instanceof StartFailure known) return known;
            if (at instanceof FolderInUse) return new StartFailure(ExitCode.UNAVAILABLE, why, error);
            if (at instanceof BindException)
                return new StartFailure(
                        ExitCode.UNAVAILABLE,
                        "a port of node %s is in use (%s); see darm.network.port and darm.network.http-port"
                                .formatted(config.node().name(), why),
                        error);
            if (at instanceof akka.remote.artery.tcp.SslTransportException)
                return new StartFailure(
                        ExitCode.NO_PERMISSION,
                        "the keys in %s cannot be used: %s".formatted(config.keysFolder(), why),
                        error);
            if (at instanceof IOException) return new StartFailure(ExitCode.DATA, why, error);
        }
        Throwable cause = Stages.cause(error);
        return new StartFailure(ExitCode.SOFTWARE, "the node cannot start: " + cause, error);
    }

    public NodeConfig config() {
        return config;
    }

    public ActorSystem<NodeGuardian.Command> system() {
        return system;
    }

    /** Leaves the cluster and stops. */
    public CompletionStage<Done> stop() {
        return CoordinatedShutdown.get(system).runAll(CoordinatedShutdown.actorSystemTerminateReason());
    }

    /** How long the node is to sleep, when it ended for that. */
    public Optional<Duration> nap() {
        return CoordinatedShutdown.get(system)
                .getShutdownReason()
                .map(reason -> reason instanceof StopReason.Asleep asleep ? asleep.nap() : null);
    }

    /** Whether the node ended because somebody sent it away, so that it is not started again by itself. */
    public boolean isSentAway() {
        return CoordinatedShutdown.get(system)
                .getShutdownReason()
                .filter(StopReason.Drained.class::isInstance)
                .isPresent();
    }

    /** Ends the node as a power cut would, as far as the other nodes see: without leaving the cluster. */
    void cut() {
        akka.actor.typed.javadsl.Adapter.toClassic(system).terminate();
    }

    /** Completes when the node has ended. */
    public CompletionStage<Done> ended() {
        return system.getWhenTerminated();
    }
}
