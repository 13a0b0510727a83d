package dev.darm.node;

import dev.darm.fabric.FabricSettings;
import dev.darm.fabric.sensor.Sensors;
import dev.darm.fabric.wake.RtcAlarm;
import dev.darm.fabric.wake.WakeAddress;
import dev.darm.fabric.wake.WakeProfile;
import dev.darm.world.Deadline;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The time in which a node does nothing, so that its battery lasts. */
public record Nap(NodeConfig config) {

    private static final Logger LOG = LoggerFactory.getLogger(Nap.class);
    private static final Duration LOOK = Duration.ofSeconds(10);

    /** Stands in the command for the length of the nap. */
    private static final String SECONDS = "{seconds}";

    /** Returns when {@code nap} is over, also when the machine slept meanwhile, or somebody wakes the node. A signal ends the process at once. */
    void sleep(Duration nap) throws InterruptedException {
        // a clock that is set back makes nobody sleep longer
        Deadline over = Deadline.after(Instant.now(), nap);
        Instant end = over.until();
        CountDownLatch woken = new CountDownLatch(1);
        NapDoor door = null;
        try {
            String token = Files.readString(config.tokenFile()).strip();
            InetSocketAddress at = new InetSocketAddress(
                    config.network().bindHost(), config.network().self().httpPort());
            door = NapDoor.open(at, config.node().name(), end, token, woken::countDown);
        } catch (IOException e) {
            LOG.warn("nobody can wake this node before {}: {}", end, e.getMessage());
        }
        try {
            List<String> command =
                    FabricSettings.of(config.all().getConfig("darm")).sleepCommand();
            if (!command.isEmpty()) switchOff(command, nap, end);
            // by the clock and in short steps: a machine that sleeps too counts no time
            while (!over.isOver(Instant.now()) && !woken.await(LOOK.toSeconds(), TimeUnit.SECONDS)) LOG.debug("asleep");
        } finally {
            if (door != null) door.close();
        }
    }

    /** Whether the machine of this node is off while it sleeps: it has a command for that, and something to wake it. */
    public static boolean switchesOff(NodeConfig config) {
        FabricSettings fabric = FabricSettings.of(config.all().getConfig("darm"));
        WakeAddress wake = config.cluster().wake().get(config.node().name());
        return fabric.switchesOff()
                && whyNothingWakes(fabric.sleepCommand(), wake, Optional.empty())
                        .isEmpty();
    }

    /**
     * Why a machine that {@code command} switches off would stay so; empty where something wakes it.
     *
     * @param board the kind of this machine, where that is certain
     */
    static Optional<String> whyNothingWakes(List<String> command, @Nullable WakeAddress wake, Optional<String> board) {
        if (command.stream().anyMatch(word -> word.contains(SECONDS))) return Optional.empty();
        if (wake == null)
            return Optional.of(
                    "its entry in darm.cluster.nodes has no 'wake', and darm.fabric.sleep.command no " + SECONDS);
        // an alarm clock may be on a board that was added, and is tried before the machine goes off
        if (wake instanceof WakeAddress.Alarm) return Optional.empty();
        return board.flatMap(WakeProfile::named).flatMap(kind -> kind.refusal(wake));
    }

    /** @param command with {@code {seconds}} for the length of the nap */
    private void switchOff(List<String> command, Duration nap, Instant end) {
        WakeAddress wake = config.cluster().wake().get(config.node().name());
        Optional<String> why = whyNothingWakes(command, wake, Sensors.board(Path.of("/")));
        if (why.isPresent()) {
            LOG.warn("the machine stays on, for nothing would wake it: {}", why.get());
            return;
        }
        try {
            if (wake instanceof WakeAddress.Alarm) new RtcAlarm(RtcAlarm.FIRST, InstantSource.system(), end).wake();
        } catch (IOException e) {
            LOG.warn("the machine stays on, for nothing would wake it: {}", e.getMessage());
            return;
        }
        List<String> words = command.stream()
                .map(word -> word.replace(SECONDS, Long.toString(nap.toSeconds())))
                .toList();
        try {
            new ProcessBuilder(words).inheritIO().start().onExit().thenAccept(ended -> {
                if (ended.exitValue() != 0)
                    LOG.warn(
                            "darm.fabric.sleep.command ended with status {}, so the machine may be on; does the user {} have the right to run it?",
                            ended.exitValue(),
                            System.getProperty("user.name"));
            });
        } catch (IOException e) {
            LOG.warn("darm.fabric.sleep.command cannot be run, and the machine stays on: {}", e.getMessage());
        }
    }
}
