package dev.darm.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class BundlesTest {

    private sealed interface Message {}

    private record One(int number, int bytes) implements Message {}

    private record Many(List<Message> messages) implements Message {
        Many {
            messages = Bundles.checked(messages, Many.class);
        }
    }

    private static int bytes(Message message) {
        return ((One) message).bytes();
    }

    @Property(tries = 100)
    void eachNodeGetsItsMessagesOnceAndInOrderInBundlesOfBoundedSize(@ForAll long seed) {
        Random random = new Random(seed);
        int largest = random.nextBoolean() ? 10 : Bundles.FULL_BYTES;
        Bundles<Message> bundles = new Bundles<>(BundlesTest::bytes, Many::new);
        Map<String, List<Message>> meant = new TreeMap<>();
        Map<String, List<Message>> got = new TreeMap<>();
        BiConsumer<String, Message> send = (node, message) -> {
            List<Message> within = message instanceof Many many ? many.messages() : List.of(message);
            assertThat(within.size() > 1).isEqualTo(message instanceof Many);
            assertThat(within.stream().mapToInt(BundlesTest::bytes).sum()).isLessThan(Bundles.FULL_BYTES + largest);
            got.computeIfAbsent(node, none -> new ArrayList<>()).addAll(within);
        };

        for (int number = 0; number < 400; number++) {
            String node = "n" + random.nextInt(3);
            Message message = new One(number, random.nextInt(largest));
            meant.computeIfAbsent(node, none -> new ArrayList<>()).add(message);
            bundles.add(node, message, send);
            if (random.nextInt(100) == 0) bundles.flush(send);
        }
        bundles.flush(send);

        assertThat(got).isEqualTo(meant);
    }

    @Test
    void aBundleThatIsTooLongOrHoldsAnotherCannotBeMade() {
        Message one = new One(1, 1);
        assertThatThrownBy(() -> new Many(Collections.nCopies(Bundles.MOST + 1, one)))
                .hasMessageContaining("at most 32");
        assertThatThrownBy(() -> new Many(List.of(one, new Many(List.of(one, one)))))
                .hasMessageContaining("within a bundle");
    }
}
