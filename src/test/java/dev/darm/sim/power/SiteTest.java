package dev.darm.sim.power;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.darm.energy.Battery;
import dev.darm.energy.BatteryProfile;
import dev.darm.energy.Light;
import dev.darm.sim.engine.DeviceCosts;
import dev.darm.sim.engine.Engine;
import dev.darm.sim.engine.Machine;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulated")
class SiteTest implements Site.Listener {

    private static final long MINUTE = Site.TICK;

    private final Engine engine =
            new Engine(Engine.Options.of(1), (step, now, machine, kind, subject, detail, size) -> {});
    private final List<String> heard = new ArrayList<>();

    @AfterEach
    void close() {
        engine.close();
    }

    @Override
    public void dark(Site site) {
        heard.add("dark at " + engine.now() / MINUTE);
        site.machines().forEach(one -> one.machine().crash());
    }

    @Override
    public void light(Site site) {
        heard.add("light at " + engine.now() / MINUTE);
    }

    private Machine machine() {
        Machine machine = engine.machine("one", DeviceCosts.INSTANT);
        machine.start(() -> {});
        return machine;
    }

    /** A battery of 20 Wh that gives all, and a sun that gives 60 W from the half hour on. */
    private Site site(Machine machine) {
        BatteryProfile cells = new BatteryProfile("cells", 20, 1, 1, 1, 100, 100, -50, 0, 0, 1e9);
        Instant noon = Instant.EPOCH;
        Site.OffGrid supply = new Site.OffGrid(
                new Battery(cells, 0.5),
                Light::global,
                at -> new Light(at.isAfter(noon.plusSeconds(1_799)) ? 60 : 0, 0, 0, 20, 10, 180),
                noon,
                15);
        return new Site(engine, "hut", List.of(new MachineDraw(machine, 4, 1, 20, 60)), 10, Optional.of(supply), this);
    }

    @Test
    void anEmptyBatterySwitchesItsMachinesOffUntilTheSunHasFilledSomeOfIt() {
        site(machine()).start();
        engine.runUntil(60 * MINUTE);

        // 10 Wh at 30 W are 20 minutes, and 3 of 20 Wh are back after 3 more of 60 W
        assertThat(heard).containsExactly("dark at 21", "light at 34");
    }

    @Test
    void whatComesInIsUsedStoredLostOrLeftOver() {
        Site site = site(machine());
        site.start();
        engine.runUntil(300 * MINUTE);

        assertThat(site.totals().unaccounted()).isCloseTo(0, within(1e-6));
        assertThat(site.totals().spilled()).isPositive();
        assertThat(site.totals().used()).isPositive();
    }

    @Test
    void aMachineDrawsMoreTheMoreItsCoresWork() {
        Machine machine = machine();
        MachineDraw draw = new MachineDraw(machine, 4, 1, 20, 60);
        engine.runUntil(MINUTE);
        assertThat(draw.over(MINUTE)).isEqualTo(20);

        machine.submit(machine.incarnation(), () -> engine.compute(MINUTE));
        engine.runUntil(2 * MINUTE);
        assertThat(draw.over(MINUTE)).isCloseTo(30, within(1e-9));

        machine.crash();
        assertThat(draw.over(MINUTE)).isEqualTo(1);
    }

    @Test
    void aMachineThatRanForAQuarterOfAMinuteDrawsForThatQuarter() {
        Machine machine = machine();
        MachineDraw draw = new MachineDraw(machine, 4, 0, 20, 60);
        engine.runUntil(MINUTE / 4);
        machine.crash();
        engine.runUntil(MINUTE);
        assertThat(draw.over(MINUTE)).isCloseTo(5, within(1e-9));

        engine.runUntil(MINUTE + MINUTE * 3 / 4);
        machine.start(() -> {});
        engine.runUntil(2 * MINUTE);
        assertThat(draw.over(MINUTE)).isCloseTo(5, within(1e-9));
    }

    @Test
    void aGeneratorThatSomebodyBringsEndsTheDark() {
        Site site = site(machine());
        site.start();
        engine.runUntil(25 * MINUTE);
        site.plugIn();
        engine.runUntil(60 * MINUTE);

        assertThat(heard).containsExactly("dark at 21", "light at 25");
        assertThat(site.totals().grid()).isPositive();
    }

    @Test
    void aRadioDrawsWhileItsMachineIsOnAndForWhatItCarries() {
        Machine machine = machine();
        double[] joules = {0};
        MachineDraw draw = new MachineDraw(machine, 4, 0, 20, 60).beside(2, () -> joules[0]);
        engine.runUntil(MINUTE);
        joules[0] = 180;
        assertThat(draw.over(MINUTE)).isCloseTo(25, within(1e-9));

        machine.crash();
        engine.runUntil(2 * MINUTE);
        assertThat(draw.over(MINUTE)).isZero();
    }
}
