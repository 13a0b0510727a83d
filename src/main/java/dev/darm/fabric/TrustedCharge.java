package dev.darm.fabric;

import dev.darm.world.Power;
import dev.darm.world.Power.Gauge;
import dev.darm.world.Power.Supply;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The charge that a node goes by when the sensor of its battery falls silent, jumps or stands still. Whether the node sheds load and sleeps hangs on this
 * one figure, so a fault of the sensor must neither end the saving nor begin it; each is told as a {@linkplain Power#warnings warning}.
 */
final class TrustedCharge {

    /** Chosen: no battery that feeds a computer gains or loses so much of its charge between two readings. */
    private static final double JUMP = 0.2;

    /** A jump that lasts so long is believed: monitors set themselves to full when the charger says so, and batteries are exchanged. */
    private static final Duration LASTING = Duration.ofMinutes(1);

    /** Chosen: many devices tell the charge in steps, but not in larger ones. */
    private static final double STUCK = 0.15;

    /** Chosen. Some monitors count the time down to a floor, such as half of the charge, and tell next to none there while the charge falls as ever. */
    private static final Duration STILL = Duration.ofHours(1);

    /** Chosen: a machine that has taken so many times what was left, and still runs, is not fed as its sensor says. */
    private static final double REFUTED = 1.25;

    private static final String JUMPS =
            "the charge of the battery has jumped; the one before counts until the new one has lasted a minute";
    private static final String STANDS =
            "the charge of the battery stands still though it is being emptied; it is reckoned from the time that is left";

    /** The figure that was believed last, while a battery fed the machine. */
    private @Nullable Gauge believed;

    private @Nullable Instant jumped;
    private Instant looked = Instant.MIN;
    private Instant changed = Instant.MIN;

    /** The share of the battery that must have been used since its charge changed last. */
    private double used;

    /**
     * {@code measured} with the charge to go by.
     *
     * @param now by a clock that is never set
     */
    Power of(Power measured, Instant now) {
        Gauge before = believed;
        double seconds = before == null ? 0 : Duration.between(looked, now).toMillis() / 1e3;
        looked = now;
        if (measured.supply() == Supply.GRID || before == null) return believe(measured);
        if (measured.charge().isEmpty())
            return measured.onBattery(reckoned(before))
                    .warning(String.format(
                            Locale.ROOT,
                            "the battery tells its charge no more; the last that is known counts, %.0f %%",
                            100 * reckoned(before).value()));
        Gauge said = measured.charge().get();
        if (Math.abs(said.value() - before.value()) > JUMP && !isStuck()) {
            if (jumped == null) jumped = now;
            if (now.isBefore(jumped.plus(LASTING)))
                return measured.onBattery(before).warning(JUMPS);
        }
        if (said.value() != before.value()) return believe(measured);
        jumped = null;
        // devices tell a time that is left only while the battery gives
        double left = measured.secondsLeft().map(Gauge::value).orElse(0.0);
        used = left > 0 ? used + said.value() * seconds / left : 0;
        return isStuck() ? measured.onBattery(reckoned(said)).warning(STANDS) : measured;
    }

    private Power believe(Power measured) {
        Optional<Gauge> charge = measured.charge().filter(any -> measured.supply() == Supply.BATTERY);
        believed = charge.orElse(null);
        jumped = null;
        used = 0;
        changed = looked;
        return measured;
    }

    /** Never a full battery: some UPSes say that they discharge while the grid feeds them. */
    private boolean isStuck() {
        double said = believed == null ? 1 : believed.value();
        return said < 1 && used > STUCK && used < REFUTED * said && !looked.isBefore(changed.plus(STILL));
    }

    private Gauge reckoned(Gauge said) {
        return isStuck()
                ? new Gauge(Math.max(0, said.value() - used), said.origin() + ", reckoned", said.measured())
                : said;
    }
}
