package dev.darm.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.ConfigFactory;
import dev.darm.crypto.SigningKey;
import dev.darm.journey.FreePorts;
import dev.darm.ledger.block.Genesis;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.metrics.Meter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One running node: its page for Prometheus, its status, and what either says of the other. */
class MetricsIT {

    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    @TempDir
    static Path folder;

    private static DarmNode node;

    @BeforeAll
    static void start() {
        SigningKey key = SigningKey.ofSecret(new byte[SigningKey.LENGTH]);
        NodeConfig config = NodeConfig.of(
                ConfigFactory.parseString("""
                    akka.loglevel = ERROR
                    akka.coordinated-shutdown.run-by-jvm-shutdown-hook = off
                    darm.node.name = measured
                    darm.network { port = %d, http-port = %d, tls = off }
                    """.formatted(FreePorts.take(), FreePorts.take())),
                folder.resolve("measured.conf"));
        Genesis genesis = Genesis.of(
                "measured",
                Instant.parse("2026-01-01T00:00:00Z"),
                new ValidatorSet(List.of(new ValidatorSet.Member("measured", key.publicKey(), 1))),
                GenesisRules.asked(config));
        node = DarmNode.start(
                config,
                new NodeMaterial(
                        genesis,
                        Optional.of(key),
                        Optional.of(key),
                        new TreeMap<>(Map.of("measured", List.of(key.publicKey())))),
                "a-token-of-the-measured-node",
                ConfigFactory.empty());
        await().atMost(Duration.ofMinutes(2)).until(() -> get("/ready").statusCode() == 200);
    }

    @AfterAll
    static void stop() {
        CLIENT.shutdownNow();
        node.stop().toCompletableFuture().join();
    }

    /** A machine for tests may have sensors or none. */
    private static final Set<Meter> OF_SENSORS = Set.of(Meter.MACHINE_DRAW, Meter.BATTERY_CHARGE);

    @Test
    void thePageHasEveryMeterAndTheStatusTheSameValues() throws Exception {
        JsonNode counts =
                new ObjectMapper().readTree(get("/darm/status").body()).path("counts");
        Exposition page = Exposition.parse(get("/metrics").body());

        for (Meter meter : Meter.values()) {
            if (OF_SENSORS.contains(meter) || Meter.USUAL.contains(meter)) continue;
            Map<String, Double> samples = page.family(meter.id()).samples();
            if (meter.kind() == Meter.Kind.TIMER) continue;
            assertThat(samples).containsKey(meter.toString());
            // a count may have gone up between the two looks
            meter.key()
                    .filter(counts::has)
                    .ifPresent(key -> assertThat(samples.get(meter.toString()))
                            .as(key)
                            .isGreaterThanOrEqualTo(counts.path(key).asDouble()));
        }
        assertThat(counts.size()).isGreaterThan(25);
        assertThat(page.family("darm_part_up").samples().values()).containsOnly(1.0);
        assertThat(page.family("darm_ready").samples()).containsValue(1.0);
    }

    private static HttpResponse<String> get(String path) throws Exception {
        URI address = URI.create(node.config().network().self().httpAddress() + path);
        return CLIENT.send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString());
    }
}
