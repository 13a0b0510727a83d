package dev.darm.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.fabric.wake.WakeAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A machine is switched off only where something can switch it on again. */
class NapTest {

    private static final List<String> OFF = List.of("poweroff");
    private static final WakeAddress PACKET = WakeAddress.parse("wol:00:11:22:33:44:55");

    @Test
    void aBoardThatItsSignalCannotWakeStaysOnThoughNobodyNamedItsKind() {
        assertThat(Nap.whyNothingWakes(OFF, PACKET, Optional.of("pi-4")).orElseThrow())
                .contains("cannot wake a pi-4");
        assertThat(Nap.whyNothingWakes(OFF, null, Optional.empty()).orElseThrow())
                .contains("has no 'wake'");
    }

    @Test
    void anotherGoesOff() {
        assertThat(Nap.whyNothingWakes(OFF, PACKET, Optional.empty())).isEmpty();
        assertThat(Nap.whyNothingWakes(OFF, WakeAddress.parse("rtc"), Optional.of("pi-5")))
                .isEmpty();
        assertThat(Nap.whyNothingWakes(List.of("relay", "{seconds}"), PACKET, Optional.of("pi-4")))
                .isEmpty();
    }
}
