package dev.darm.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When the old objects of a node are worth a collection. */
class HeapKeeperTest {

    /** In MiB. */
    @ParameterizedTest
    @CsvSource({"10, 0, false", "30, 0, true", "80, 40, false", "90, 40, true", "500, 400, false", "630, 400, true"})
    void aCollectionIsDueWhenHalfAsMuchAgainHasComeTogether(long used, long left, boolean due) {
        assertThat(HeapKeeper.isMuch(used << 20, left << 20)).isEqualTo(due);
    }

    /** The looks after which it collects, where a node that keeps 40 MiB makes so many MiB from each to the next. */
    private static List<Integer> collections(int... made) {
        HeapKeeper keeper = new HeapKeeper(() -> {});
        List<Integer> looks = new ArrayList<>();
        long all = 0;
        for (int look = 0; look < made.length; look++) {
            all += (long) made[look] << 20;
            if (keeper.cameToRest(all, 40 << 20)) looks.add(look);
        }
        return looks;
    }

    @Test
    void muchWorkIsFollowedByOneCollectionOnceTheNodeRests() {
        assertThat(collections(200, 1, 1, 200, 1, 1, 1, 1, 1, 1, 1)).containsExactly(6);
    }

    @Test
    void aQuestionNowAndThenIsNot() {
        assertThat(collections(10, 1, 1, 1, 10, 1, 1, 1)).isEmpty();
    }

    /** In MiB. */
    @ParameterizedTest
    @CsvSource({"41, 40, true", "602, 600, false", "666, 600, true"})
    void aLargeHeapIsNotStoppedForNothing(long used, long left, boolean worth) {
        assertThat(HeapKeeper.isWorthAPause(used << 20, left << 20)).isEqualTo(worth);
    }
}
