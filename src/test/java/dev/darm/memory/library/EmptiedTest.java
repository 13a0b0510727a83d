package dev.darm.memory.library;

import static dev.darm.memory.library.LibraryFleet.document;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class EmptiedTest {

    @Test
    void onlyTheNamesOfRecentWithdrawalsAreKept() {
        List<String> told = new ArrayList<>();
        Emptied emptied = new Emptied((uri, empty) -> told.add(uri));
        emptied.fed(document("twice"), Instant.EPOCH);
        emptied.fed(document("old"), Instant.EPOCH);
        emptied.fed(document("twice"), Instant.EPOCH.plusSeconds(60));
        emptied.fed(document("new"), Instant.EPOCH.plus(Emptied.KEPT).plusSeconds(1));
        told.clear();

        for (String uri : List.of("old", "twice", "new")) emptied.heardOf(uri, any -> true);

        assertThat(told).containsExactly("twice", "new");
    }
}
