package dev.darm.actor;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.api.Test;

/** Small actors within one host. */
class HostedActorsTest {

    private long now = -5_000_123;
    private final List<RuntimeException> failures = new ArrayList<>();
    private final HostedActors<Integer> hosted = new HostedActors<>(() -> now, failures::add);

    private static HostedActors.Actor<Integer> actor(Consumer<Integer> does) {
        return new HostedActors.Actor<>() {
            @Override
            protected void receive(Integer message) {
                does.accept(message);
            }
        };
    }

    @Property(tries = 200)
    void eachGetsItsOwnMessagesOnceAndInTheirOrder(@ForAll List<@IntRange(max = 3) Integer> recipients) {
        List<List<Integer>> got = IntStream.range(0, 4)
                .<List<Integer>>mapToObj(i -> new ArrayList<>())
                .toList();
        List<HostedActors.Actor<Integer>> actors =
                got.stream().map(own -> actor(own::add)).toList();

        for (int i = 0; i < recipients.size(); i++) {
            hosted.tell(actors.get(recipients.get(i)), i);
            if (i % 7 == 6) hosted.run();
        }

        assertThat(hosted.run()).isEmpty();
        for (int one = 0; one < 4; one++) {
            int recipient = one;
            assertThat(got.get(one))
                    .isEqualTo(IntStream.range(0, recipients.size())
                            .filter(i -> recipients.get(i) == recipient)
                            .boxed()
                            .toList());
        }
    }

    @Property(tries = 200)
    void aTimerRingsOnceAndWithinATickOfItsTime(@ForAll List<@LongRange(max = 20_000_000) Long> delays) {
        long start = now;
        List<Long> late = new ArrayList<>();
        HostedActors.Actor<Integer> sleeper = actor(i -> late.add(now - start - delays.get(i)));
        for (int i = 0; i < delays.size(); i++) hosted.tellLater(Duration.ofNanos(delays.get(i)), sleeper, i);

        for (Optional<Duration> wait = hosted.run(); wait.isPresent(); wait = hosted.run())
            now += wait.get().toNanos();

        assertThat(late).hasSameSizeAs(delays).allMatch(nanos -> nanos >= 0 && nanos < HostedActors.TICK);
    }

    @Test
    void oneThatNeverEndsStarvesNeitherOthersNorItsHost() {
        List<Integer> got = new ArrayList<>();
        List<HostedActors.Actor<Integer>> busy = new ArrayList<>();
        busy.add(actor(i -> {
            got.add(i);
            hosted.tell(busy.getFirst(), i + 1);
        }));
        hosted.tell(busy.getFirst(), 1);
        hosted.tell(busy.getFirst(), 100_000);
        hosted.tell(actor(got::add), -1);

        assertThat(hosted.run()).hasValue(Duration.ZERO);

        assertThat(got).startsWith(1, -1, 100_000, 2).hasSize(HostedActors.BURST);
    }

    @Test
    void aFailureCostsOneMessage() {
        List<Integer> got = new ArrayList<>();
        HostedActors.Actor<Integer> divider = actor(i -> got.add(6 / i));
        List.of(2, 0, 3).forEach(i -> hosted.tell(divider, i));

        hosted.run();

        assertThat(got).containsExactly(3, 2);
        assertThat(failures).singleElement().isInstanceOf(ArithmeticException.class);
    }
}
