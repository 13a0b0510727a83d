package dev.darm.scenario.run;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.gateway.port.GatewayDoor;
import dev.darm.gateway.port.JobView;
import dev.darm.learning.LearningSettings;
import dev.darm.learning.chain.Losses;
import dev.darm.learning.file.AdapterFile;
import dev.darm.neural.Lora;
import dev.darm.neural.WeightMatrix;
import dev.darm.node.DarmNode;
import dev.darm.node.learning.AdapterViews;
import dev.darm.node.learning.LearningDoor;
import dev.darm.scenario.Work;
import dev.darm.scenario.report.RunSummary;
import dev.darm.sim.engine.Engine;
import dev.darm.sim.trace.EventKind;
import dev.darm.world.Stages;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An operator who has adapters trained, rolled back or verified, and checks what comes of it from the files themselves. A job whose node goes down meanwhile
 * is lost, and one that is refused is an event of the run: neither breaks an invariant.
 */
final class AdapterUser {

    static final String BOUNDED = "adapters-bounded";
    static final String AGREE = "adapters-agree";

    private static final long LOOK_EVERY = Duration.ofMillis(100).toNanos();
    /** A node that has not got the file by then is counted with that time. */
    private static final long SPREAD_PATIENCE = Duration.ofMinutes(2).toNanos();

    private final Work.Adapt work;
    private final RunningFleet fleet;
    private final SimulatedNode node;
    private final Engine engine;
    private final Observations seen;

    AdapterUser(Work.Adapt work, RunningFleet fleet, Observations seen) {
        this.work = work;
        this.fleet = fleet;
        this.node = fleet.node(work.node());
        this.engine = fleet.engine();
        this.seen = seen;
    }

    void begin() {
        ObjectNode request = JsonNodeFactory.instance.objectNode();
        at(node, door -> {
            switch (work.action()) {
                case TRAIN -> {
                    work.documents().forEach(request.putArray("sources")::add);
                    request.put("rounds", work.rounds())
                            .put("steps", work.steps())
                            .put("rank", work.rank());
                    follow(door, door.train(request));
                }
                case ROLLBACK -> follow(door, door.rollBack(request));
                case VERIFY ->
                    door.status()
                            .thenAccept(own -> outside(() -> fleet.names().forEach(name -> verify(name, own.bases()))));
            }
        });
    }

    /** As a step of its machine; nothing where no node is ready. */
    private static void at(SimulatedNode node, Consumer<LearningDoor> what) {
        node.machine().submit(node.machine().incarnation(), () -> {
            DarmNode running = node.node();
            if (running != null && node.port() != null)
                what.accept((LearningDoor) GatewayDoor.of(running.system()).learning());
        });
    }

    private void outside(Runnable what) {
        engine.at(engine.localNow(), what);
    }

    private void follow(LearningDoor door, CompletionStage<JobView> asked) {
        asked.whenComplete((job, refused) -> {
            if (job != null && !job.done()) follow(door, door.job(job.id(), 0, JobView.LONGEST_WAIT));
            else if (job != null && job.result() instanceof List<?> decisions)
                for (Object one : decisions) decided(door, (AdapterViews.DecisionView) one, one == decisions.getLast());
            else happened("refused: " + (job == null ? Stages.words(refused) : job.failure()));
        });
    }

    private void happened(String what) {
        engine.happened(node.machine(), EventKind.NODE, "adapters", what, 0);
    }

    private void decided(LearningDoor door, AdapterViews.DecisionView decision, boolean last) {
        happened(decision.action() + " " + Objects.requireNonNullElse(decision.adapter(), "base"));
        String hash = decision.adapter();
        Losses losses = decision.losses();
        if (hash == null || losses == null) return;
        long at = engine.localNow();
        door.adapter(hash).thenCompose(details -> {
            AdapterViews.TrainingView round =
                    Objects.requireNonNull(details.adapter().training());
            return file(door, hash)
                    .thenCombine(file(door, round.parent()), AdapterUser::distance)
                    .thenAccept(moved -> {
                        double bound = 2
                                * LearningSettings.of(node.config().all().getConfig("darm"))
                                        .averaging()
                                        .clip();
                        seen.told.merge(BOUNDED, 1L, Long::sum);
                        if (moved > bound || losses.gained() <= 0)
                            seen.broken.putIfAbsent(
                                    BOUNDED,
                                    "block %d moved the adapter by %s of %s, and gained %s"
                                            .formatted(decision.block(), moved, bound, losses.gained()));
                        String farthest = Collections.max(
                                        round.trainers(),
                                        Comparator.comparingDouble(AdapterViews.TrainerView::distance))
                                .node();
                        seen.adapters.add(new RunSummary.AdapterRound(
                                at, decision.block(), losses.gained(), losses.forgotten(), moved, farthest, null));
                        int place = seen.adapters.size() - 1;
                        if (last)
                            outside(() -> watch(
                                    hash,
                                    place,
                                    new TreeSet<>(fleet.names().stream()
                                            .filter(fleet::hosts)
                                            .toList())));
                    });
        });
    }

    private static CompletionStage<Optional<Lora>> file(LearningDoor door, @Nullable String hash) {
        return hash == null
                ? CompletableFuture.completedStage(Optional.empty())
                : pieces(door, hash, new ByteArrayOutputStream())
                        .thenApply(bytes -> Optional.of(AdapterFile.read(bytes).lora()));
    }

    private static CompletionStage<byte[]> pieces(LearningDoor door, String hash, ByteArrayOutputStream sofar) {
        return door.download(hash, sofar.size()).thenCompose(piece -> {
            sofar.writeBytes(Base64.getDecoder().decode(piece.piece()));
            return sofar.size() < piece.size()
                    ? pieces(door, hash, sofar)
                    : CompletableFuture.completedStage(sofar.toByteArray());
        });
    }

    /** Between the products of two adapters. */
    private static double distance(Optional<Lora> child, Optional<Lora> parent) {
        SortedMap<String, WeightMatrix> before = parent.map(Lora::products).orElseGet(TreeMap::new);
        double squares = 0;
        for (Map.Entry<String, WeightMatrix> product :
                child.orElseThrow().products().entrySet()) {
            float[] now = product.getValue().values();
            WeightMatrix then = before.get(product.getKey());
            float[] from = then == null ? new float[now.length] : then.values();
            for (int i = 0; i < now.length; i++) squares += (double) (now[i] - from[i]) * (now[i] - from[i]);
        }
        return Math.sqrt(squares);
    }

    /** Until all that run have the file. */
    private void watch(String hash, int place, SortedSet<String> lacking) {
        RunSummary.AdapterRound round = seen.adapters.get(place);
        long since = engine.now() - round.at();
        lacking.removeIf(name -> fleet.node(name).node() == null);
        if (lacking.isEmpty() || since >= SPREAD_PATIENCE) {
            seen.adapters.set(place, round.spreadIn(since));
            return;
        }
        for (String name : lacking)
            at(
                    fleet.node(name),
                    door -> door.adapters().thenAccept(all -> {
                        if (all.getOrDefault("adapters", List.of()).stream()
                                .anyMatch(one -> one.hash().equals(hash) && one.here()))
                            outside(() -> lacking.remove(name));
                    }));
        engine.at(engine.now() + LOOK_EVERY, () -> watch(hash, place, lacking));
    }

    private void verify(String name, List<AdapterViews.BaseView> expected) {
        if (!fleet.hosts(name)) return;
        at(
                fleet.node(name),
                door -> door.verify()
                        .thenAcceptBoth(door.status(), (verified, status) -> {
                            seen.told.merge(AGREE, 1L, Long::sum);
                            if (!status.bases().equals(expected))
                                seen.broken.putIfAbsent(
                                        AGREE,
                                        name + " has " + status.bases() + ", and " + node.name() + " " + expected);
                            verified.files().stream()
                                    .filter(file -> !file.state().equals("verified"))
                                    .forEach(file ->
                                            seen.broken.putIfAbsent(AGREE, name + " had not the file " + file.hash()));
                        })
                        .exceptionally(failure -> {
                            seen.broken.putIfAbsent(AGREE, name + ": " + Stages.words(failure));
                            return null;
                        }));
    }
}
