package dev.darm.ledger.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.darm.Thorough;
import dev.darm.ledger.consensus.ConsensusDriver.Machine;
import dev.darm.ledger.consensus.ConsensusDriver.Violation;
import dev.darm.ledger.consensus.FaultRun.Kind;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A few seeds of what {@code scripts/bft-sweep} runs thousands of. */
@Tag("computing")
class FaultRunsTest {

    private static final int SEEDS = Thorough.or(3, 10);

    @ParameterizedTest
    @CsvSource({"4, 1, false", "7, 2, false", "10, 3, false", "4, 1, true", "7, 2, true", "10, 3, true"})
    void lessThanAThirdNeitherDividesNorStopsTheOthers(int n, int byzantine, boolean fastPath) {
        int inTheStorm = 0;
        int caught = 0;

        for (Kind kind : Kind.values()) {
            // an hour of virtual time costs as much as ten other runs and more
            int seeds = kind == Kind.OUTAGE ? 1 : SEEDS;
            for (long seed = 0; seed < seeds; seed++) {
                FaultRun.Result result = FaultRun.run(n, byzantine, kind, seed, fastPath);
                inTheStorm += result.inTheStorm();
                if (result.caught()) caught++;
            }
        }

        assertThat(inTheStorm).isPositive();
        assertThat(caught).isPositive();
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void norDoFourOfThirteen(boolean fastPath) {
        lessThanAThirdNeitherDividesNorStopsTheOthers(13, 4, fastPath);
    }

    /** The checks can fail: with one Byzantine validator more, these seeds, found by trying, divide the others. */
    @ParameterizedTest
    @CsvSource({"TWINS, false, 5", "STOLEN_KEYS, false, 2551", "STOLEN_KEYS, true, 115"})
    void twoByzantineOfFourDivideTheOthersInASeedThatWasFoundByTrying(Kind kind, boolean fastPath, long seed) {
        assertThatThrownBy(() -> FaultRun.run(4, 2, kind, seed, fastPath))
                .isInstanceOf(Violation.class)
                .hasMessageContaining("and, by");
    }

    /** Sizes with one Byzantine validator more than the paper allows, on both paths. */
    static Stream<Arguments> oneMoreThanMayBe() {
        return Stream.of(false, true)
                .flatMap(fastPath -> Stream.of(4, 7, 10, 13).map(n -> Arguments.of(n, (n - 1) / 3 + 1, fastPath)));
    }

    /** Where chance would take long: the others in two halves, with a twin of each liar in either. */
    @ParameterizedTest
    @MethodSource("oneMoreThanMayBe")
    void moreThanAThirdOfTwinsDividesTwoHalves(int n, int byzantine, boolean fastPath) {
        ConsensusDriver driver = new ConsensusDriver(1, n, 1, fastPath);
        for (int i = 1; i <= n - byzantine; i++) driver.honest(i);
        for (int i = n - byzantine + 1; i <= n; i++) {
            driver.twin(i, "a");
            driver.twin(i, "b");
        }
        driver.connected = (from, to) -> left(from, n - byzantine) == left(to, n - byzantine);
        driver.start();

        assertThatThrownBy(() -> driver.run(3_600_000)).isInstanceOf(Violation.class);
    }

    private static boolean left(Machine machine, int honest) {
        if (!machine.honest) return machine.name.endsWith("a");
        return Integer.parseInt(machine.name.substring(1)) <= honest / 2;
    }
}
