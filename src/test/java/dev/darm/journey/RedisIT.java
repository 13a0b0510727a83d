package dev.darm.journey;

import static dev.darm.journey.LocalCluster.ok;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.darm.journal.RedisServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real node whose short-term memory lies in Redis. */
@Tag("process")
class RedisIT {

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path temp;

    @Test
    void itOutlastsTheNodeAndTheServerAndALossIsMadeUpFor() throws Exception {
        try (RedisServer redis = new RedisServer(temp.resolve("redis"));
                LocalCluster cluster = LocalCluster.write(temp, 1, "")) {
            // nothing is old enough to be agreed on
            Files.writeString(cluster.file(0), """
                    darm.memory.short-term.store = redis
                    darm.journal.redis.uri = "%s"
                    darm.consolidation.min-age = 1 h
                    """.formatted(redis.uri()), StandardOpenOption.APPEND);
            ok(cluster.up());
            cluster.feed(0, "dome.md", "The dome of the observatory weighs 40 tonnes.");
            answers(cluster, "How much does the dome weigh?", "40 tonnes");

            redis.kill();
            cluster.feed(0, "kettle.md", "The kettle of the kitchen holds 2 litres of water.");
            LocalCluster.awaitCommands()
                    .atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(cluster.tell("status").out())
                            .contains("Redis at " + redis.uri() + " stores nothing"));
            answers(cluster, "How much does the dome weigh?", "40 tonnes");
            redis.start();
            answers(cluster, "How much water does the kettle hold?", "2 litres");

            cluster.kill(0);
            ok(cluster.up());
            answers(cluster, "How much water does the kettle hold?", "2 litres");

            ok(LocalCluster.darm("down", cluster.folder.toString()));
            redis.ask("flushall");
            ok(cluster.up());
            assertThat(cluster.log(0)).contains("while this node was down");
            answers(cluster, "How much does the dome weigh?", "40 tonnes");
            answers(cluster, "How much water does the kettle hold?", "2 litres");
        }
    }

    private static void answers(LocalCluster cluster, String question, String words) {
        await().atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(cluster.ask(0, question).path("text").asText())
                                .contains(words));
    }
}
