package dev.darm.node;

import static org.assertj.core.api.Assertions.assertThat;

import akka.remote.artery.EnvelopeBuffer;
import akka.remote.artery.EnvelopeBufferPool;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FrameBuffersTest {

    private static final int BYTES = 1 << 20;

    private final EnvelopeBufferPool pool = new EnvelopeBufferPool(BYTES, 16);

    private List<EnvelopeBuffer> take(int count) {
        return Stream.generate(pool::acquire).limit(count).toList();
    }

    @Test
    void unusedOnesGiveWayAndOneInUseStaysAsItIs() {
        EnvelopeBuffer inUse = pool.acquire();
        inUse.byteBuffer().putLong(0, 42);
        List<EnvelopeBuffer> old = take(10);
        old.forEach(pool::release);

        FrameBuffers.renew(pool, BYTES);

        assertThat(take(10)).doesNotContainAnyElementsOf(old).doesNotContain(inUse);
        assertThat(inUse.byteBuffer().getLong(0)).isEqualTo(42);
    }

    @Test
    void eachNewOneHoldsAWholeFrameOfItsOwn() {
        FrameBuffers.renew(pool, BYTES);

        List<ByteBuffer> fresh =
                take(FrameBuffers.FEW).stream().map(EnvelopeBuffer::byteBuffer).toList();
        for (int at = 0; at < fresh.size(); at++) fresh.get(at).putInt(BYTES - Integer.BYTES, at);

        assertThat(fresh).extracting(ByteBuffer::order).containsOnly(ByteOrder.LITTLE_ENDIAN);
        assertThat(fresh).extracting(one -> one.getInt(BYTES - Integer.BYTES)).containsExactly(0, 1, 2, 3);
    }

    @Test
    void oneThatThePoolHasNoRoomForIsDroppedWithoutHarm() {
        EnvelopeBufferPool small = new EnvelopeBufferPool(BYTES, 2);

        FrameBuffers.renew(small, BYTES);

        assertThat(small.acquire().byteBuffer().putLong(0, 42).getLong(0)).isEqualTo(42);
    }
}
