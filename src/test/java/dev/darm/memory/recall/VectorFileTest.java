package dev.darm.memory.recall;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Embedding;
import dev.darm.sim.disk.TestDisk;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class VectorFileTest {

    private static final String PATH = "index/sentence-vectors-384";
    private static final int SLOT = 452;

    private final TestDisk disk = new TestDisk();

    private static Hash id(int claim) {
        return Hash.of("claim " + claim);
    }

    private static Embedding vector(int claim) {
        byte[] direction = new byte[384];
        Arrays.fill(direction, (byte) (1 + claim % 100));
        direction[0] = (byte) (claim / 100);
        return new Embedding("model", direction);
    }

    private static VectorFile open(TestDisk disk) throws IOException {
        return new VectorFile(disk, "model", 384);
    }

    private static void put(VectorFile file, int claim) throws IOException {
        file.put(id(claim), "text " + claim, vector(claim));
    }

    private static Optional<Embedding> get(VectorFile file, int claim) throws IOException {
        return file.get(id(claim), "text " + claim);
    }

    private void fill(int claims) throws IOException {
        try (VectorFile file = open(disk)) {
            for (int claim = 0; claim < claims; claim++) put(file, claim);
            file.sync();
        }
    }

    @Test
    void aVectorIsThereAgainForItsOwnTextAndEncoderOnly() throws IOException {
        fill(600);
        try (VectorFile file = open(disk)) {
            for (int claim = 0; claim < 600; claim++)
                assertThat(get(file, claim)).contains(vector(claim));
            assertThat(file.get(id(3), "text 3 under another heading")).isEmpty();
        }
        try (VectorFile file = new VectorFile(disk, "another model", 384)) {
            assertThat(get(file, 3)).isEmpty();
        }
        new VectorFile(disk, "a larger model", 768).close();
        assertThat(disk.exists(PATH)).isFalse();
    }

    @Test
    void nothingStaysOfWhatIsRemovedOrNotAskedForAndItsRoomIsUsedAgain() throws IOException {
        fill(3);
        try (VectorFile file = open(disk)) {
            get(file, 0);
            get(file, 1);
            assertThat(file.remove(id(1))).isTrue();
            file.removeUnasked();
            assertThat(Arrays.copyOfRange(disk.read(PATH), SLOT, 3 * SLOT)).containsOnly(0);
            put(file, 7);
            put(file, 8);
            assertThat(get(file, 2)).isEmpty();
            assertThat(get(file, 0)).contains(vector(0));
            assertThat(disk.read(PATH)).hasSize(3 * SLOT);
        }
    }

    @Test
    void damageCostsOnlyTheVectorsThatItHits() throws IOException {
        fill(4);
        disk.flipBit(PATH, 8L * (SLOT + 100));
        disk.cutFile(PATH, 4 * SLOT - 5);
        try (VectorFile file = open(disk)) {
            assertThat(get(file, 0)).contains(vector(0));
            assertThat(get(file, 1)).isEmpty();
            assertThat(get(file, 2)).contains(vector(2));
            assertThat(get(file, 3)).isEmpty();
            assertThat(Arrays.copyOfRange(disk.read(PATH), SLOT, 2 * SLOT)).containsOnly(0);
        }
    }

    @Test
    void afterAPowerCutNoClaimHasTheVectorOfAnotherAndAllCanBeErased() throws IOException {
        for (long seed = 0; seed < 30; seed++) {
            TestDisk failing = new TestDisk(seed);
            VectorFile before = open(failing);
            for (int claim = 0; claim < 40; claim++) put(before, claim);
            before.sync();
            for (int claim = 0; claim < 40; claim += 2) before.remove(id(claim));
            for (int claim = 38; claim >= 0; claim -= 2) put(before, claim);
            failing.cutPower();
            try (VectorFile file = open(failing)) {
                for (int claim = 0; claim < 40; claim++) {
                    Optional<Embedding> found = get(file, claim);
                    if (claim % 2 == 1 || found.isPresent()) assertThat(found).contains(vector(claim));
                    file.remove(id(claim));
                }
                assertThat(failing.read(PATH)).containsOnly(0);
            }
        }
    }
}
