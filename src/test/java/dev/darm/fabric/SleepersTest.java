package dev.darm.fabric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.darm.fabric.wake.WakeAddress;
import dev.darm.sim.disk.TestDisk;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SleepersTest {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration DAY = Duration.ofDays(1);
    private static final long MINUTE = Duration.ofMinutes(1).toNanos();

    /** Before all of these times, so that this node has long been the one that wakes others. */
    private static final long LONG_AGO = -HOUR.toNanos();

    private final List<String> lost = new ArrayList<>();
    private final Sleepers sleepers = new Sleepers(
            new TreeMap<>(Map.of(
                    "a", WakeAddress.parse("wol:00:11:22:33:44:55"),
                    "b", WakeAddress.parse("wol:00:11:22:33:44:66"),
                    "c", WakeAddress.parse("script:/opt/wake"),
                    "clock", WakeAddress.parse("rtc"))),
            100);

    private List<String> due(long work, long now) {
        return sleepers.due(work, now, LONG_AGO, (node, why) -> lost.add(node + " " + why));
    }

    @Test
    void oneMachineIsWokenForEachSoManyPiecesOfWork() {
        for (String node : List.of("a", "b", "c", "clock", "unknown")) sleepers.sleeps(node, DAY, true, LONG_AGO);

        assertThat(due(100, 0)).isEmpty();
        assertThat(due(101, 0)).containsExactly("a", "b");
        assertThat(due(101, 0)).as("while their signals are being sent").isEmpty();
        assertThat(due(250, 0)).containsExactly("c");
    }

    @Test
    void whoSleepsForItsBatteryIsNotWokenForWork() {
        sleepers.sleeps("a", HOUR, false, 0);

        assertThat(due(1_000, MINUTE)).isEmpty();
    }

    @Test
    void aMachineThatIsLateIsWokenAndAtLastGivenUp() {
        sleepers.sleeps("a", HOUR, false, 0);
        sleepers.sleeps("clock", HOUR, false, 0);

        assertThat(due(0, 79 * MINUTE)).isEmpty();
        int signals = 0;
        for (long now = 80 * MINUTE; now < 300 * MINUTE; now += MINUTE / 6) {
            for (String node : due(0, now)) {
                sleepers.sent(node, "", now);
                signals++;
            }
        }

        assertThat(signals).isEqualTo(4);
        assertThat(lost).singleElement().asString().startsWith("a did not wake after 4 tries");
    }

    @Test
    void whoHasComeIsLeftAlone() {
        sleepers.sleeps("a", DAY, true, LONG_AGO);
        assertThat(due(101, 0)).containsExactly("a");
        sleepers.came(Set.of("a"));
        sleepers.sent("a", "", 0);

        assertThat(due(101, 2 * HOUR.toNanos())).isEmpty();
        assertThat(sleepers.isEmpty()).isTrue();
    }

    /** Its node has gone, and the machine still writes to its disk. */
    @Test
    void aMachineThatHaltsIsLeftAloneUntilItIsOff() {
        sleepers.sleeps("c", HOUR, true, 0);

        assertThat(due(101, MINUTE)).isEmpty();
        assertThat(due(101, 2 * MINUTE)).containsExactly("c");
    }

    /** Such a word, reckoned with, would end the actor that hears it, and its node. */
    @Test
    void nobodySaysThatItSleepsForAges() {
        assertThatThrownBy(() -> new NapKeeper.Sleeps("a", "a", Long.MAX_VALUE, true, 0))
                .hasMessageContaining("expected 0 to 604800");
        assertThatThrownBy(() -> new NapKeeper.Sleeps("a", "a", -1, true, 0))
                .hasMessageContaining("expected 0 to 604800");
    }

    /** The script may cut its power, and the machine checks a large disk. */
    @Test
    void aMachineThatBootsIsLeftAloneForALongTime() {
        sleepers.sleeps("c", DAY, true, LONG_AGO);
        List<Long> signals = new ArrayList<>();
        for (long minute = 0; minute < 1_000; minute++) {
            for (String node : due(101, minute * MINUTE)) {
                sleepers.sent(node, "", minute * MINUTE);
                signals.add(minute);
            }
        }

        assertThat(signals).containsExactly(0L, 20L, 60L, 140L);
        assertThat(lost).singleElement().asString().startsWith("c did not wake after 4 tries");
    }

    @Test
    void workDoesNotCutThePowerOfAMachineThatBootsAfterItsNap() {
        sleepers.sleeps("c", HOUR, true, 0);

        assertThat(due(101, 61 * MINUTE)).isEmpty();
        assertThat(due(101, 80 * MINUTE)).containsExactly("c");
    }

    @Test
    void aMachineIsWokenByANodeThatHasStartedAgainUnlessOthersKnowBetter() {
        TestDisk disk = new TestDisk();
        for (String node : List.of("a", "b", "clock")) sleepers.sleeps(node, HOUR, false, 0);
        new KeptSleepers(disk, Runnable::run).keep(sleepers.toKeep(Instant.EPOCH, 0));
        sleepers.came(Set.of("a", "b", "clock"));
        disk.cutPower();

        for (KeptSleepers.Nap nap : new KeptSleepers(disk, Runnable::run).read())
            sleepers.recall(nap.node(), Duration.between(Instant.EPOCH.plus(DAY), nap.end()), nap.forWork(), 0);
        assertThat(sleepers.known("self", 0)).as("who wakes them may not know").hasSize(2);
        sleepers.heard("b", HOUR, false, 0, 0);

        assertThat(due(0, 2 * MINUTE)).containsExactly("a");
    }

    /** The one before may have cut the machine's power a moment ago. */
    @Test
    void whoTakesOverListensBeforeItSendsASignal() {
        sleepers.sleeps("c", DAY, true, LONG_AGO);

        assertThat(sleepers.due(101, MINUTE, 0, (node, why) -> lost.add(why))).isEmpty();
        assertThat(sleepers.due(101, 2 * MINUTE, 0, (node, why) -> lost.add(why)))
                .containsExactly("c");
    }

    @Test
    void whoTakesOverGoesOnWhereTheOneBeforeEnded() {
        sleepers.sleeps("c", HOUR, true, LONG_AGO);
        sleepers.heard("c", HOUR, true, 3, 0);

        assertThat(due(101, 79 * MINUTE)).isEmpty();
        assertThat(due(101, 80 * MINUTE)).containsExactly("c");
        assertThat(sleepers.known("me", 80 * MINUTE)).containsExactly(new NapKeeper.Sleeps("me", "c", 0, true, 4));
    }

    @Test
    void whoComesHearsOfNodesThatSleepOnMachinesThatAreOn() {
        sleepers.dozes("a", "a", HOUR, 0);
        sleepers.dozes("b", "a", Duration.ofMinutes(2), 0);
        sleepers.dozes("b", "c", Duration.ofMinutes(2), 0);

        assertThat(sleepers.known("me", MINUTE))
                .containsExactly(new NapKeeper.Dozes("me", "a", 59 * 60), new NapKeeper.Dozes("me", "c", 60));
        assertThat(sleepers.known("me", 2 * MINUTE)).as("c is late").hasSize(1);
        assertThat(due(1_000, 200 * MINUTE)).as("they need no signal").isEmpty();

        sleepers.came(Set.of("a"));
        assertThat(sleepers.ends()).containsOnlyKeys("c");
    }

    /** Nodes tell whoever comes whom they know to sleep, and a link that breaks and mends makes them come again and again. */
    @Test
    void aMachineThatWasGivenUpStaysSoUntilItsNodeHasCome() {
        sleepers.heard("c", Duration.ZERO, true, 4, LONG_AGO);
        assertThat(due(101, 200 * MINUTE)).isEmpty();
        sleepers.heard("c", HOUR, true, 0, 200 * MINUTE);
        assertThat(due(101, 1_000 * MINUTE)).isEmpty();
        assertThat(lost).hasSize(1);

        sleepers.sleeps("c", HOUR, true, 1_000 * MINUTE);
        assertThat(due(101, 1_002 * MINUTE)).containsExactly("c");
    }
}
