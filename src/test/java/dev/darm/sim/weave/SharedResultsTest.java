package dev.darm.sim.weave;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SharedResultsTest {

    private final AtomicInteger computed = new AtomicInteger();

    private int of(String what, byte[]... inputs) {
        return SharedResults.of(what, computed::incrementAndGet, inputs);
    }

    @Test
    void onlyTheSameComputationOfTheSameInputsIsSpared() {
        assertThat(of("one", new byte[] {1, 2}, new byte[] {3})).isEqualTo(1);

        assertThat(of("one", new byte[] {1, 2}, new byte[] {3})).isEqualTo(1);
        assertThat(of("one", new byte[] {1}, new byte[] {2, 3})).isEqualTo(2);
        assertThat(of("other", new byte[] {1, 2}, new byte[] {3})).isEqualTo(3);
    }

    @Test
    void inputsThatChangeAfterwardsDoNotTakeTheResultAlong() {
        byte[] input = {1};
        of("changed", input);
        input[0] = 2;

        assertThat(of("changed", input)).isEqualTo(2);
    }
}
