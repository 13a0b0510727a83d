package dev.darm.agent.team;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import dev.darm.memory.encoding.Encoder;
import dev.darm.model.Budget;
import dev.darm.model.ModelRequest;
import dev.darm.model.ScriptedServers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** The real actors of teams before scripted model servers. */
final class TeamBench implements AutoCloseable {

    static final Budget AMPLE = new Budget(100_000_000, 1_000_000, 1e9, Duration.ofDays(1));

    final ScriptedServers world = new ScriptedServers();
    final SortedMap<String, TeamTool> tools = new TreeMap<>(Map.of("calculator", new Calculator()));
    final List<String> progress = new CopyOnWriteArrayList<>();
    final Cancellation cancellation = new Cancellation();
    final Workshop workshop;
    final TeamRunner runner;

    private final ActorTestKit kit =
            ActorTestKit.create(ConfigFactory.parseString("akka.actor.provider = local, akka.loglevel = WARNING"));

    /** @param overrides of {@code darm.team} */
    TeamBench(String overrides) {
        this(overrides, 1_000, Optional.empty());
    }

    /** @param share of the node in the fleet's quota of agents */
    TeamBench(String overrides, int share, Optional<Encoder> sentences) {
        this(overrides, share, sentences, "");
    }

    /** @param models overrides of {@code darm.model} */
    TeamBench(String overrides, int share, Optional<Encoder> sentences, String models) {
        workshop = new Workshop(
                settings(overrides),
                world.router(models),
                tools,
                new AgentPlaces(share, world.meters()),
                sentences,
                world);
        CompletableFuture<TeamRunner> spawned = new CompletableFuture<>();
        kit.spawn(Behaviors.setup(context -> {
            spawned.complete(TeamRunner.spawn(context, workshop));
            return Behaviors.ignore();
        }));
        runner = done(spawned);
    }

    static TeamSettings settings(String overrides) {
        return TeamSettings.of(ConfigFactory.parseString("training.pause = 0s\n" + overrides)
                .atPath("team")
                .withFallback(ConfigFactory.defaultReference().getConfig("darm")));
    }

    static Team team(String keys) {
        return Team.of(ConfigFactory.parseString("name = crew\n" + keys));
    }

    static <T> T done(CompletionStage<T> stage) {
        return stage.toCompletableFuture().orTimeout(2, TimeUnit.MINUTES).join();
    }

    TeamResult run(String keys, String task) {
        return done(runner.run(
                team(keys),
                new Errand(task, TeamTool.Client.of("ada"), ModelRequest.USUAL, AMPLE, false),
                cancellation,
                progress::add));
    }

    @Override
    public void close() {
        kit.shutdownTestKit();
    }
}
