package dev.darm.learning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.darm.codec.Hash;
import dev.darm.world.FleetWorkers;
import dev.darm.world.SideProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Training in a process beside the node's. */
class TrainingProcessTest {

    private final Heads heads = new Heads();
    private final List<Scripted> started = new ArrayList<>();

    /** The program of the process, within this one. */
    private static final class Scripted implements SideProcess {
        private final TrainingProcess program = new TrainingProcess();
        private final Runnable atStep;
        private int replies;
        private boolean closed;

        Scripted(int replies, Runnable atStep) {
            this.replies = replies;
            this.atStep = atStep;
        }

        @Override
        public byte[] call(byte[] request) throws IOException {
            if (closed || replies-- == 0) throw new IOException("killed");
            if (request.length == 0) atStep.run();
            return program.answer(request);
        }

        @Override
        public void close() {
            closed = true;
        }
    }

    private void eachProcessGives(int replies, Runnable atStep) {
        heads.processes = () -> {
            started.add(new Scripted(replies, atStep));
            return Optional.of(started.getLast());
        };
    }

    private static Hash afterTwoRounds(Heads heads) {
        heads.train();
        return heads.train().motion().file();
    }

    @Test
    void oneProcessServesRoundAfterRoundAndTheAdapterIsThatOfANodeAlone() {
        eachProcessGives(100, () -> {});

        assertThat(afterTwoRounds(heads)).isEqualTo(afterTwoRounds(new Heads()));
        assertThat(started).hasSize(4).allMatch(process -> process.replies == 100 - 2 * (1 + 3));
    }

    @Test
    void whenItIsKilledHalfWayTheNodeComesToTheSameItself() {
        eachProcessGives(2, () -> {});

        assertThat(afterTwoRounds(heads)).isEqualTo(afterTwoRounds(new Heads()));
        assertThat(started).hasSize(8).allMatch(process -> process.closed);
    }

    @Test
    void itEndsWhenTheBatteryHasNothingToSpare() {
        eachProcessGives(100, () -> heads.dark.addAll(Heads.NAMES));

        assertThatThrownBy(heads::train).hasMessageContaining("no energy to spare");
        assertThat(started).isNotEmpty().allMatch(process -> process.closed && process.replies >= 98);
    }

    @Test
    void itEndsWhenNoFurtherRoundComes() {
        eachProcessGives(100, () -> {});
        heads.train();
        tidy();
        assertThat(started).noneMatch(process -> process.closed);

        heads.skipped += Duration.ofMinutes(2).toNanos();
        tidy();
        assertThat(started).hasSize(4).allMatch(process -> process.closed);
    }

    private void tidy() {
        Heads.NAMES.forEach(name -> heads.node(name).service.tidy());
    }

    @Test
    @Tag("process")
    void aRealOneWithVectorsGivesTheSameBits() throws IOException {
        try (FleetWorkers workers = new FleetWorkers(1);
                SideProcess real = workers.beside(TrainingProcess.class).orElseThrow()) {
            List<SideProcess> once = new ArrayList<>(List.of(real));
            heads.processes = () -> once.isEmpty() ? Optional.empty() : Optional.of(once.removeFirst());

            assertThat(afterTwoRounds(heads)).isEqualTo(afterTwoRounds(new Heads()));
            // one that had failed would be closed; this one ends on a step of no training
            assertThat(ProcessHandle.current().children())
                    .anyMatch(child -> child.info().commandLine().orElse("").contains("-Xlog:disable"));
            assertThatThrownBy(() -> real.call(TrainingProcess.STEP))
                    .isInstanceOf(IOException.class)
                    .hasMessageContainingAll("exit code 1", "NullPointerException");
        }
    }
}
