package dev.darm.gateway.port;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.gateway.port.VitalsKeeper.History;
import dev.darm.gateway.port.VitalsKeeper.Moment;
import dev.darm.world.Power;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class EnergyViewTest {

    private static final Instant NOON = Instant.parse("2026-06-01T12:00:00Z");

    private final TreeMap<String, List<Moment>> nodes = new TreeMap<>();

    /** A moment a minute, each with the same watts, a claim and an answer more; it started anew when half of them were over. */
    private EnergyViewTest node(String name, Instant last, int minutes, @Nullable Double watts) {
        List<Moment> moments = new ArrayList<>();
        for (int i = 0; i < minutes; i++)
            moments.add(new Moment(
                    last.minus(Duration.ofMinutes(minutes - 1 - i)),
                    new Vitals("1", 0.12, 1, 1, i, 1, 840, i < minutes / 2 ? 100 + i : i - minutes / 2),
                    watts,
                    null,
                    null,
                    null));
        nodes.put(name, moments);
        return this;
    }

    private @Nullable EnergyView energy() {
        return EnergyView.of(new History(nodes, new TreeMap<>()), "node-1");
    }

    @Test
    void allThatTheFleetDrawsCountsForItsAnswersAndClaims() {
        // 4 W + 6 W over 120 minutes, in which each node gave 59 answers twice
        assertThat(node("node-1", NOON, 120, 4.0).node("node-2", NOON, 120, 6.0).energy())
                .isEqualTo(new EnergyView(864_000, Math.round(10.0 * 7_200 / (4 * 59)), 600L, List.of()));
    }

    @Test
    void aMeterThatTwoNodesReadCountsOnce() {
        node("node-1", NOON, 1, 60.0).node("node-2", NOON, 1, 60.0).node("node-3", NOON, 1, 4.0);
        Power ups = Power.drawing(Optional.of(new Power.Gauge(60, "UPS cellar, at nas", NOON).shared()));

        assertThat(EnergyView.of(new History(nodes, new TreeMap<>(Map.of("node-1", ups, "node-2", ups))), "node-1"))
                .isEqualTo(new EnergyView(64 * 86_400, null, null, List.of()));
    }

    @Test
    void nodesWithoutASensorAreNamed() {
        assertThat(node("node-1", NOON, 1, 4.0).node("node-2", NOON, 1, null).energy())
                .isEqualTo(new EnergyView(345_600, null, null, List.of("node-2")));
    }

    @Test
    void aNodeThatSleptIsNamed() {
        assertThat(node("node-1", NOON, 120, 4.0).node("node-2", NOON, 60, 4.0).energy())
                .extracting(EnergyView::without)
                .isEqualTo(List.of("node-2 while it was away"));
    }

    /** Of each node the last 1,440 moments are remembered, however long ago they were. */
    @Test
    void aNodeThatHasBeenAwayForDaysIsNotCounted() {
        EnergyView alone = node("node-1", NOON, 120, 4.0).energy();

        assertThat(node("node-2", NOON.minus(Duration.ofDays(7)), 1_440, 9.0).energy())
                .isEqualTo(alone);
    }

    /** Of many nodes less than a day is kept, but of one that has left nothing goes while it is silent. */
    @Test
    void aNodeThatLeftBeforeAllThatIsRememberedOfTheOthersIsNotCounted() {
        EnergyView others =
                node("node-1", NOON, 300, 4.0).node("node-2", NOON, 300, 6.0).energy();

        assertThat(node("node-3", NOON.minus(Duration.ofHours(10)), 300, 9.0).energy())
                .isEqualTo(others);
    }

    @Test
    void whereNobodyKnowsItsWattsThereIsNoEnergy() {
        assertThat(node("node-1", NOON, 120, null).energy()).isNull();
    }
}
