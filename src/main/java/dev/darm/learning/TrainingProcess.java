package dev.darm.learning;

import dev.darm.codec.ByteReader;
import dev.darm.learning.file.AdapterFile;
import dev.darm.learning.train.LocalTraining;
import dev.darm.world.SideProcess;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The program of the {@link SideProcess} in which a node trains. A request is a {@link TrainingTask} to begin, or {@link #STEP}. The reply is empty, but for
 * that to the last step, which is the adapter's file.
 */
final class TrainingProcess {

    static final byte[] STEP = {};

    private record Begun(AdapterFile start, LocalTraining training) {}

    private @Nullable Begun begun;

    public static void main(String[] arguments) throws IOException {
        SideProcess.serve(new TrainingProcess()::answer);
    }

    byte[] answer(byte[] request) {
        if (request.length > 0) {
            TrainingTask task = ByteReader.readAll(request, TrainingTask::read);
            begun = new Begun(task.start(), task.begin());
            return new byte[0];
        }
        Begun now = Objects.requireNonNull(begun);
        now.training.step();
        if (!now.training.isOver()) return new byte[0];
        begun = null;
        return new AdapterFile(now.start.base(), now.training.finish()).bytes();
    }
}
