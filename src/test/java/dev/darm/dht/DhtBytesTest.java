package dev.darm.dht;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.darm.codec.ByteReader;
import dev.darm.codec.Hash;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class DhtBytesTest {

    private static DhtEntry entry(float[] vector, int bytes, double fitness) {
        return DhtEntry.of(Hash.ZERO, vector, new byte[bytes], fitness, Instant.ofEpochSecond(0, 1_000_001), 0.5, true);
    }

    @Test
    void aRowKeepsItsBytes() {
        EntryRow row = new EntryRow(entry(new float[] {0.6f, 0, -0.8f}, 1, 1), List.of(new EntryRow.Spot(7, "a")));

        assertThat(HexFormat.of().formatHex(row.bytes()))
                .isEqualTo("a201a101" + "00".repeat(32) + "00000004fc05bc00" + "0000000100" + "3ff0000000000000"
                        + "0000000000000001" + "3fe0000000000000" + "01" + "00000001" + "00000007" + "0000000161");
        assertThat(row.entry().bytes()).hasSize(row.entry().sizeBytes());
    }

    /** Stored entries lie under these keys; other keys need another version of the key space. */
    @Test
    void aKeySpaceKeepsItsBytesAndItsKeys() {
        KeySpace keys =
                KeySpace.learn(Collections.nCopies(4, new float[] {1}), 1).inEpoch(2);

        assertThat(HexFormat.of().formatHex(keys.bytes()))
                .isEqualTo("a001" + "0000000000000002" + "01" + "80" + "ff".repeat(1023));
        assertThat(ByteReader.readAll(keys.bytes(), KeySpace::read)).isEqualTo(keys);
        assertThat(keys.keysNear(PackedVector.of(new float[] {0.8f, 0, -0.6f})))
                .containsExactly(1024, 5, 0, 1039, 1037, 1035, 1033);
    }

    @Property(tries = 100)
    void aVectorHasItsComponentsLargestFirstAndNoneThatRoundsToNothing(@ForAll long seed) {
        Random random = new Random(seed);
        float[] vector = new float[random.nextInt(1, 513)];
        float[] values = {0, -0f, 1, -1, 0.5f, 0.001f};
        for (int i = 0; i < vector.length; i++)
            vector[i] = random.nextBoolean() ? values[random.nextInt(values.length)] : random.nextFloat(-1, 1);
        vector[random.nextInt(vector.length)] = 1;
        List<Integer> expected = IntStream.range(0, vector.length)
                .mapToObj(i -> Math.round(Math.abs(vector[i]) * 63) * 1024 + 2 * i + (vector[i] < 0 ? 1 : 0))
                .filter(component -> component >= 1024)
                .sorted(Comparator.reverseOrder())
                .toList();

        PackedVector packed = PackedVector.of(vector);

        assertThat(IntStream.range(0, packed.size()).map(packed::component)).isEqualTo(expected);
    }

    @Property(tries = 50)
    void anEntryIsReadAsItWasWrittenAndKeepsItsCosines(@ForAll long seed) {
        Random random = new Random(seed);
        float[] one = DhtSamples.vector("Who founded " + DhtSamples.place(random.nextInt(500)));
        float[] other = DhtSamples.vector(DhtSamples.place(random.nextInt(500)) + " was founded in " + seed);
        DhtEntry entry = entry(one, random.nextInt(4097), random.nextDouble());
        SoughtVector sought = new SoughtVector().set(PackedVector.of(other));

        DhtEntry read = ByteReader.readAll(entry.bytes(), DhtEntry::read);

        assertThat(read).isEqualTo(entry);
        assertThat(entry.supersedes(read)).isFalse();
        assertThat((double) sought.cosine(read.vector()))
                .isCloseTo(
                        IntStream.range(0, 512)
                                .mapToDouble(i -> one[i] * other[i])
                                .sum(),
                        within(0.02));
    }

    @Test
    void whatIsOutOfRangeIsRefusedByName() {
        assertThatThrownBy(() -> entry(new float[513], 0, 1)).hasMessageContaining("512 dimensions");
        assertThatThrownBy(() -> entry(new float[1], 4097, 1)).hasMessageContaining("4096 bytes");
        assertThatThrownBy(() -> entry(new float[1], 0, Double.NaN)).hasMessageContaining("fitness");
        assertThatThrownBy(() -> DhtSamples.settings("read-quorum = 1")).hasMessageContaining("darm.dht.read-quorum");
    }
}
