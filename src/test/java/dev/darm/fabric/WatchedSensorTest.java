package dev.darm.fabric;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.world.Power;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WatchedSensorTest {

    private final DialWorld world = new DialWorld();
    private final WatchedSensor sensor = new WatchedSensor(new TestSensor("test", () -> Power.UNKNOWN), world);

    @Test
    void aFigureCountsForAMinute() {
        sensor.said(world.watts(4));

        world.pass(Duration.ofSeconds(60));
        assertThat(sensor.power().watts()).isPresent();
        world.pass(Duration.ofSeconds(1));
        assertThat(sensor.power()).isEqualTo(Power.UNKNOWN);
    }

    /** Such as a UPS whose driver hangs: the server goes on telling what it knew. */
    @Test
    void aFigureThatWasOldWhenItCameDoesNotCount() {
        Power old = world.watts(4);
        world.pass(Duration.ofMinutes(2));

        sensor.said(old.or(world.celsius(48)));

        assertThat(sensor.power().watts()).isEmpty();
        assertThat(sensor.power().celsius()).isPresent();
    }

    @Test
    void afterEachFailureItSitsOutTwiceAsManyRoundsUpToAMost() {
        List<Integer> asked = new ArrayList<>();
        for (int round = 0; round < 40; round++) {
            if (!sensor.takesPart()) continue;
            asked.add(round);
            sensor.failed("away", 8);
        }
        assertThat(asked).containsExactly(0, 2, 5, 10, 19, 28, 37);

        sensor.said(world.watts(4));
        assertThat(sensor.takesPart()).isTrue();
        assertThat(sensor.takesPart()).isTrue();
    }

    @Test
    void aReasonIsNewOnce() {
        assertThat(sensor.failed("away", 8)).isTrue();
        assertThat(sensor.failed("away", 8)).isFalse();
        assertThat(sensor.failed("no permission", 8)).isTrue();
    }

    private int timesFrozen(Duration time, double... loads) {
        int told = 0;
        for (int i = 0; i < time.toSeconds() / 10; i++) {
            world.load = loads[i / 30 % loads.length];
            boolean before = !sensor.power().warnings().isEmpty();
            sensor.said(world.watts(4.2));
            if (!before && !sensor.power().warnings().isEmpty()) told++;
            world.pass(Duration.ofSeconds(10));
        }
        return told;
    }

    @Test
    void aFigureThatStandsStillWhileTheLoadChangesIsToldOnceAfterAnHour() {
        assertThat(timesFrozen(Duration.ofMinutes(59), 0.1, 0.6)).isZero();
        assertThat(timesFrozen(Duration.ofHours(3), 0.1, 0.6)).isOne();
    }

    @Test
    void aFigureMayStandStillWhileTheLoadDoes() {
        assertThat(timesFrozen(Duration.ofHours(5), 0.1, 0.2)).isZero();
    }

    @Test
    void aFigureThatChangedInTheLastHourIsNotFrozen() {
        assertThat(timesFrozen(Duration.ofMinutes(50), 0.1, 0.6)).isZero();
        sensor.said(world.watts(4.3));
        assertThat(timesFrozen(Duration.ofMinutes(50), 0.1, 0.6)).isZero();
    }
}
