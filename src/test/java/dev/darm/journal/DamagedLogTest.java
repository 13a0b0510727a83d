package dev.darm.journal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DamagedLogTest {

    private static DamagedLog in(String folder) {
        return DamagedLog.at(folder + "/00000000000000000000.seg", 24, 0, "its checksum does not match");
    }

    @Test
    void onlyALogThatNoOtherNodeHasCostsAValidatorItsKey() {
        assertThat(in("branches/open")).hasMessageContainingAll("keeps its key", "only while all others run");
        assertThat(in("library")).hasMessageContainingAll("keeps its key", "must be fed again");
        assertThat(in("bodies")).hasMessageContainingAll("keeps its key", "the folder `bodies`", "alone");
        assertThat(in("body-keys-2")).hasMessageContainingAll("keeps its key", "`body-keys`", "Delete");
        assertThat(DamagedLog.shorter("bodies", 0, 0, 0, 7)).hasMessageContaining("keeps its key");
        assertThat(in("journal")).hasMessageContainingAll("only under a new key", "./darm validators join");
        assertThat(in("votes")).hasMessageContainingAll("only under a new key", "never be taken from an older copy");
    }
}
