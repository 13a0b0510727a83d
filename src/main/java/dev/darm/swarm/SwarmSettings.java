package dev.darm.swarm;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValue;
import dev.darm.settings.Checked;
import dev.darm.swarm.answer.PollSettings;
import dev.darm.swarm.answer.Slate;
import dev.darm.swarm.genome.Heredity;
import dev.darm.swarm.life.LifeRules;
import java.time.Duration;
import java.util.Map;

/** The section {@code darm.swarm}; {@code reference/swarm.conf} gives each key's meaning and range. */
public record SwarmSettings(
        int devices,
        int capacity,
        long cacheBytes,
        Duration saveEvery,
        Duration censusEvery,
        PollSettings polls,
        Duration linger,
        Start start) {

    static final int MOST_DEVICES = 10_000;

    /** The first agents of a device are one record of its node's log. */
    static final int MOST_CAPACITY = 20_000;

    /** The part that holds for a whole swarm, and is fixed when it is started. */
    public record Start(
            int agents,
            int steps,
            Heredity.Core core,
            Heredity.Law law,
            double sigma,
            double memorySigma,
            LifeRules rules) {

        Heredity heredity(long seed) {
            return new Heredity(core, law, sigma, memorySigma, seed);
        }
    }

    /** @throws ConfigException that names the key and its range */
    public static SwarmSettings of(Config darm) {
        Checked swarm = Checked.section(darm, "swarm");
        Checked poll = swarm.section("poll");
        Duration second = Duration.ofSeconds(1);
        Duration day = Duration.ofDays(1);
        Duration deadline = poll.duration("deadline", second, Duration.ofSeconds(30));
        return new SwarmSettings(
                swarm.integer("devices", 0, MOST_DEVICES),
                swarm.integer("capacity", 1, MOST_CAPACITY),
                swarm.bytes("cache", 1 << 20, 64L << 30),
                swarm.duration("save-every", second, day),
                swarm.duration("census-every", second, day),
                new PollSettings(
                        poll.integer("nodes", 1, 50),
                        poll.integer("agents", 1, PollSettings.MOST_AGENTS),
                        poll.integer("candidates", 1, 64),
                        poll.integer("responses", 1, Slate.MOST),
                        poll.number("network-weight", 0.5, 100),
                        deadline,
                        poll.integer("awaiting-feedback", 256, 1_000_000),
                        poll.flag("remember")),
                poll.duration("linger", Duration.ZERO, deadline.dividedBy(3)),
                start(swarm.section("start")));
    }

    /** The same with {@code changes} of keys under {@code darm.swarm}; one that does not exist is refused. */
    public static SwarmSettings of(Config darm, Config changes) {
        for (Map.Entry<String, ConfigValue> change : changes.entrySet())
            if (!darm.hasPath("swarm." + change.getKey()))
                throw new ConfigException.BadValue(
                        change.getValue().origin(), "darm.swarm." + change.getKey(), "there is no such key");
        return of(changes.atKey("swarm").withFallback(darm));
    }

    private static Start start(Checked start) {
        return new Start(
                start.integer("agents", 1, 100_000_000),
                start.integer("steps", 1, 100_000),
                start.choice("core", Heredity.Core.class),
                start.choice("law", Heredity.Law.class),
                start.fraction("sigma"),
                start.fraction("memory-sigma"),
                new LifeRules(
                        start.whole("threshold", 1, 1_000_000_000),
                        start.integer("fitness-decay", 1, 1_000_000),
                        start.fraction("selection"),
                        start.duration("unused-after", Duration.ofMinutes(1), Duration.ofDays(36_500)),
                        start.whole("quota", 1, 1_000_000_000)));
    }
}
