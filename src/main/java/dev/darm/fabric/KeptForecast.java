package dev.darm.fabric;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Hash;
import dev.darm.codec.MalformedBytes;
import dev.darm.energy.ClearSky;
import dev.darm.energy.EnergyForecast;
import dev.darm.world.Power;
import dev.darm.world.World;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A {@link PowerForecast} that goes on after a restart where it was: what it has learned stands in the data folder, an hour old at most when the
 * power was cut. Whoever calls it may have to wait for the disk.
 */
final class KeptForecast {

    /** In the data folder: what was learned, and the hash of that. */
    static final String FILE = "forecast";

    private static final Duration EVERY = Duration.ofHours(1);

    private static final Logger LOG = LoggerFactory.getLogger(KeptForecast.class);

    private final World world;
    private final PowerForecast forecast;
    private Instant kept;
    private boolean saidFailed;

    KeptForecast(ClearSky clear, World world) {
        this.world = world;
        this.forecast = new PowerForecast(clear);
        this.kept = world.elapsed();
        try {
            if (world.disk().exists(FILE)) forecast.resume(read(world.disk().read(FILE)), world.now());
        } catch (IOException | MalformedBytes e) {
            LOG.warn("what was learned of sun and load is lost, and is learned anew: {}: {}", FILE, e.getMessage());
        }
    }

    private static EnergyForecast.Learned read(byte[] bytes) {
        ByteReader from = new ByteReader(bytes);
        EnergyForecast.Learned learned = EnergyForecast.Learned.read(from);
        Hash found = from.hash();
        from.end();
        if (!found.equals(learned.hash())) throw from.malformed("the hash is that of something else");
        return learned;
    }

    /** See {@link PowerForecast#with(Power, Optional, Instant)}. */
    Power with(Power measured, Optional<Power.Gauge> load) {
        Power power = forecast.with(measured, load, world.now());
        if (!world.elapsed().isBefore(kept.plus(EVERY))) keep();
        return power;
    }

    /** Writes down what was learned until now. */
    void keep() {
        kept = world.elapsed();
        Optional<EnergyForecast.Learned> learned = forecast.learned();
        if (learned.isEmpty()) return;
        ByteWriter to = new ByteWriter();
        learned.get().write(to);
        try {
            world.disk().replace(FILE, to.hash(learned.get().hash()).toBytes());
            saidFailed = false;
        } catch (IOException e) {
            if (!saidFailed) LOG.warn("what is learned of sun and load is not kept: {}", e.getMessage());
            saidFailed = true;
        }
    }
}
