package dev.darm.agent;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.MalformedBytes;
import dev.darm.memory.knowledge.Reliability;
import dev.darm.metrics.Meter;
import dev.darm.world.World;
import java.io.IOException;
import org.slf4j.LoggerFactory;

/**
 * The calibration of a node's answers on what people said of earlier ones (DARM-ANN 6.0 §9.2, T12). All agents of the node share it; it is safe for threads. It
 * is kept in one small file, which a crash may leave an outcome behind.
 */
public final class Calibration {

    private static final String FILE = "calibration";
    private static final int PERCENT = 100;

    /** @param raw by the confidence that answers had before this calibrated it; {@code shown} by that which people saw */
    private record State(Reliability raw, Reliability shown) {}

    private final World world;
    private volatile State state = new State(Reliability.NONE, Reliability.NONE);

    public Calibration(World world) {
        this.world = world;
    }

    /** How likely an answer is right that its agent gives with {@code confidence}; both 0 to 1. */
    double of(double confidence) {
        return state.raw.calibrated(confidence);
    }

    /** Reads what was kept. Blocks. */
    void load() {
        try {
            if (world.disk().exists(FILE))
                become(ByteReader.readAll(
                        world.disk().read(FILE), from -> new State(Reliability.read(from), Reliability.read(from))));
        } catch (IOException | MalformedBytes e) {
            LoggerFactory.getLogger(Calibration.class)
                    .warn("the file {} cannot be read, so calibration begins anew: {}", FILE, e.getMessage());
        }
    }

    /** Takes in that an answer was right or wrong. Blocks; one caller at a time. */
    void learn(double raw, double shown, boolean right) {
        become(new State(state.raw.with(raw, right), state.shown.with(shown, right)));
        ByteWriter bytes = new ByteWriter();
        state.raw.write(bytes);
        state.shown.write(bytes);
        try {
            world.disk().replace(FILE, bytes.toBytes());
        } catch (IOException e) {
            LoggerFactory.getLogger(Calibration.class).warn("the file {} cannot be written: {}", FILE, e.getMessage());
        }
    }

    private void become(State next) {
        state = next;
        world.meters().set(Meter.JUDGED_ANSWERS, Math.round(next.shown.outcomes()));
        world.meters().set(Meter.CALIBRATION_ERROR, Math.round(next.shown.error() * PERCENT));
    }
}
