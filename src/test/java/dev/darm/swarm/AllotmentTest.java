package dev.darm.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class AllotmentTest {

    @Test
    void aNodeThatOffersWhatItLacksGetsTwiceTheUsualAndLeavesTheOthersTheirPlaces() {
        Allotment.Size honest = new Allotment.Size("a", 1, 256, 0);
        Allotment allotment = new Allotment(
                List.of(honest, new Allotment.Size("b", 1, 256, 0), new Allotment.Size("c", 10_000, 20_000, 0)), 64);

        assertThat(allotment.shares().getFirst()).isEqualTo(new Allotment.Share("a", "a", 0, 16));
        assertThat(allotment.limit(honest, 10_000_000)).isEqualTo(256);
    }

    @Test
    void everyAgentHasOnePlaceWithinTheLimitOfItsDevice() {
        Random random = new Random(1);
        for (int round = 0; round < 2_000; round++) {
            List<Allotment.Size> sizes = new ArrayList<>();
            for (int node = random.nextInt(5); node >= 0; node--)
                sizes.add(new Allotment.Size(
                        "n" + node, 1 + random.nextInt(9), 1 + random.nextInt(1 << random.nextInt(10)), 0));
            int agents = 1
                    + random.nextInt((int)
                            sizes.stream().mapToLong(Allotment.Size::places).sum());
            Allotment allotment = new Allotment(sizes, agents);

            int next = 0;
            for (Allotment.Share share : allotment.shares()) {
                Allotment.Size size = sizes.stream()
                        .filter(one -> one.node().equals(share.node()))
                        .findFirst()
                        .orElseThrow();
                assertThat(share.from()).isEqualTo(next);
                assertThat(share.to() - share.from())
                        .isBetween(0, allotment.limit(size, agents) + 1)
                        .isLessThanOrEqualTo(size.capacity());
                next = share.to();
            }
            assertThat(next).isEqualTo(agents);
        }
    }
}
