package dev.darm.fabric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.LoggingTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.typed.ActorRef;
import com.typesafe.config.ConfigFactory;
import dev.darm.fabric.sensor.Sensor;
import dev.darm.world.EnergyUse;
import dev.darm.world.Power;
import dev.darm.world.Power.Gauge;
import dev.darm.world.Power.Supply;
import dev.darm.world.SheddingLadder;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PowerWatchTest {

    private static final Duration EVERY = Duration.ofSeconds(10);

    private final ActorTestKit kit =
            ActorTestKit.create(ManualTime.config().withFallback(ConfigFactory.defaultReference()));
    private final ManualTime time = ManualTime.get(kit.system());
    private final DialWorld world = new DialWorld();

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    private ActorRef<PowerWatch.Command> watch(Supplier<List<Sensor>> sensors) {
        return kit.spawn(PowerWatch.create(world, sensors, EVERY, Optional.empty()));
    }

    private void pass(Duration more) {
        world.pass(more);
        time.timePasses(more);
    }

    /** Lets a round pass, of which {@code heart} is the last to be read. */
    private void round(TestSensor heart) {
        int before = heart.readings.get();
        pass(EVERY);
        await().until(() -> heart.readings.get() == before + 1);
    }

    @Test
    void ofWhatSeveralSensorsSayTheFirstIsBelievedAndTheOthersAddToIt() {
        watch(() -> List.of(
                new TestSensor("ups", () -> world.watts(4)),
                new TestSensor("board", () -> world.watts(5).or(world.celsius(48)))));

        await().until(() -> world.power().celsius().isPresent());
        assertThat(world.power().watts().map(Gauge::value)).hasValue(4.0);
        assertThat(world.power().supply()).isEqualTo(Supply.BATTERY);
    }

    @Test
    void aSensorThatFailsIsNamedOnceAndAskedLessOften() {
        TestSensor broken = new TestSensor("ups", () -> {
            throw new IOException("no driver: start nut-driver");
        });
        TestSensor heart = new TestSensor("board", () -> world.watts(5));

        LoggingTestKit.warn("ups does not tell: no driver: start nut-driver")
                .withOccurrences(1)
                .expect(kit.system(), () -> {
                    watch(() -> List.of(broken, heart));
                    await().until(() -> heart.readings.get() == 1);
                    for (int i = 0; i < 9; i++) round(heart);
                    return null;
                });

        assertThat(broken.readings).hasValue(3);
        await().untilAsserted(() -> assertThat(world.power().watts()).isPresent());
    }

    @Test
    void aSensorThatHangsIsReadAloneAndWhatTheOthersSaidIsDropped() {
        CountDownLatch end = new CountDownLatch(1);
        TestSensor first = new TestSensor("board", () -> world.watts(5));
        TestSensor hangs = new TestSensor("inverter", () -> {
            try {
                end.await();
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
            return Power.UNKNOWN;
        });
        watch(() -> List.of(first, hangs));
        await().until(() -> hangs.readings.get() == 1 && world.power().watts().isPresent());

        LoggingTestKit.warn("inverter has not answered for a minute").expect(kit.system(), () -> {
            for (int i = 0; i < 7; i++) pass(EVERY);
            return null;
        });

        await().until(() -> world.power().equals(Power.UNKNOWN));
        assertThat(first.readings).hasValue(1);
        assertThat(hangs.readings).hasValue(1);

        end.countDown();
        await().until(() -> {
            pass(EVERY);
            return world.power().watts().isPresent();
        });
    }

    @Test
    void aBatteryWhoseCableIsPulledStaysAsLowAsItWasAndTheNodeSaysSo() {
        AtomicInteger plugged = new AtomicInteger(1);
        TestSensor monitor = new TestSensor("monitor", () -> {
            if (plugged.get() == 0) throw new IOException("no frame");
            return Power.UNKNOWN.onBattery(new Gauge(0.1, "test", world.now()));
        });
        TestSensor heart = new TestSensor("board", () -> world.watts(5));
        watch(() -> List.of(monitor, heart));
        await().until(() -> world.power().watts().isPresent());

        plugged.set(0);
        await().until(() -> {
            pass(EVERY);
            return world.power().warnings().size() == 2;
        });

        assertThat(world.power().warnings())
                .containsExactly(
                        "the battery tells its charge no more; the last that is known counts, 10 %",
                        "monitor does not tell: no frame");
        assertThat(SheddingLadder.of(ConfigFactory.defaultReference()).affords(EnergyUse.BACKGROUND, world.power()))
                .isFalse();
    }

    @Test
    void theLoadOfASharedBatteryIsThatOfItsMonitorAndNotOfThisMachine() {
        Optional<Gauge> charge = Optional.of(new Gauge(0.5, "test", world.now()));
        Power board = world.watts(3);
        Power charging = Power.UNKNOWN.onBattery(charge.orElseThrow());
        Power giving = charging.or(world.watts(45));
        Power timeAlone =
                new Power(Supply.BATTERY, Optional.empty(), charge, Optional.empty(), charge, Optional.empty());

        assertThat(PowerWatch.batteryLoad(List.of(board, giving), board.or(giving)))
                .isEqualTo(giving.watts());
        assertThat(PowerWatch.batteryLoad(List.of(board, charging), board.or(charging)))
                .isEmpty();
        assertThat(PowerWatch.batteryLoad(List.of(board, timeAlone), board.or(timeAlone)))
                .isEqualTo(board.watts());
    }

    @Test
    void itLooksForSensorsAgainUntilThereAreSome() {
        List<Sensor> plugged = new CopyOnWriteArrayList<>();
        AtomicInteger searches = new AtomicInteger();
        watch(() -> {
            searches.incrementAndGet();
            return List.copyOf(plugged);
        });
        await().until(() -> searches.get() == 1);

        plugged.add(new TestSensor("charger", () -> world.watts(3)));
        await().until(() -> {
            if (searches.get() == 1) pass(Duration.ofMinutes(5));
            return searches.get() == 2;
        });

        await().until(() -> world.power().watts().isPresent());
    }

    @Test
    void whenItEndsItsSensorsAreClosedAndNothingIsKnown() {
        TestSensor sensor = new TestSensor("board", () -> world.watts(5));
        ActorRef<PowerWatch.Command> watch = watch(() -> List.of(sensor));
        await().until(() -> world.power().watts().isPresent());

        kit.stop(watch);

        assertThat(sensor.closed).isTrue();
        assertThat(world.power()).isEqualTo(Power.UNKNOWN);
    }
}
