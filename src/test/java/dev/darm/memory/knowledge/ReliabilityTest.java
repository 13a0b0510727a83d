package dev.darm.memory.knowledge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.darm.codec.ByteReader;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class ReliabilityTest {

    @Test
    void answersThatAreTooSureAreCalibrated() {
        Random random = new Random(1);
        Reliability raw = Reliability.NONE;
        Reliability shown = Reliability.NONE;
        for (int i = 0; i < 1_500; i++) {
            double said = 0.5 + random.nextDouble() / 2;
            boolean right = random.nextDouble() < said * said;
            shown = shown.with(raw.calibrated(said), right);
            raw = raw.with(said, right);
        }

        assertThat(raw.error()).isCloseTo(1 / 6.0, within(0.03));
        assertThat(shown.error()).isLessThan(0.05);
        assertThat(raw.calibrated(0.7)).isCloseTo(0.49, within(0.06));
    }

    @Test
    void itFollowsAMemoryThatGotBetter() {
        Reliability seen = Reliability.NONE;
        for (int i = 0; i < 20_000; i++) seen = seen.with(0.9, i >= 14_000);

        assertThat(seen.calibrated(0.9)).isGreaterThan(0.9);
    }

    @Property(tries = 100)
    void moreConfidenceNeverMeansLessAndFewOutcomesChangeNothing(@ForAll long seed) {
        Random random = new Random(seed);
        Reliability seen = Reliability.NONE;
        for (int left = random.nextInt(120); left > 0; left--)
            seen = seen.with(random.nextInt(21) / 20.0, random.nextBoolean());
        List<Double> said =
                IntStream.rangeClosed(0, 50).mapToObj(step -> step / 50.0).toList();
        List<Double> calibrated = said.stream().map(seen::calibrated).toList();

        for (int at = 1; at < said.size(); at++)
            assertThat(calibrated.get(at)).isBetween(calibrated.get(at - 1) - 1e-12, 1.0);
        if (seen.outcomes() < Reliability.ENOUGH) assertThat(calibrated).isEqualTo(said);
        assertThat(ByteReader.readAll(seen.bytes(), Reliability::read)).isEqualTo(seen);
    }
}
