package dev.darm.node;

import akka.actor.typed.ActorSystem;
import akka.remote.RARP;
import akka.remote.artery.ArteryTransport;
import akka.remote.artery.EnvelopeBuffer;
import akka.remote.artery.EnvelopeBufferPool;
import akka.util.Unsafe;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Queue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The buffers in which Akka writes messages to other nodes. Each is as large as the largest message, 4 MiB, all of it is memory from the start, and Akka keeps
 * as many as it has ever needed at once. A node at rest exchanges them for a few that take memory only as far as they are written.
 */
final class FrameBuffers {

    private static final Logger LOG = LoggerFactory.getLogger(FrameBuffers.class);

    /** So many messages are seldom written at once; for more, Akka makes buffers of its own again. */
    static final int FEW = 4;

    private FrameBuffers() {}

    /** Exchanges those of {@code system} that are not in use; the next collection gives their memory back. From any thread. */
    static void renew(ActorSystem<?> system) {
        if (((RARP) RARP.get(system)).provider().transport() instanceof ArteryTransport artery)
            renew(artery.envelopeBufferPool(), artery.settings().Advanced().MaximumFrameSize());
    }

    /** @param bytes of each buffer */
    static void renew(EnvelopeBufferPool pool, int bytes) {
        try {
            // the pool's own methods do not tell when it is empty, but make one more
            Field unused = EnvelopeBufferPool.class.getDeclaredField("availableBuffers");
            unused.setAccessible(true);
            ((Queue<?>) unused.get(pool)).clear();
        } catch (ReflectiveOperationException e) {
            LOG.warn(
                    "the buffers for messages keep their memory, for this Akka holds them otherwise: {}", e.toString());
            return;
        }
        for (int made = 0; made < FEW; made++) pool.release(new EnvelopeBuffer(untouched(bytes)));
    }

    /**
     * Memory that the collector frees. What Java allocates it fills with zeros, so that the kernel must give every page; and to call {@code malloc} by its linker takes
     * megabytes of classes.
     */
    @SuppressWarnings({"removal", "restricted"})
    private static ByteBuffer untouched(int bytes) {
        long address = Unsafe.instance.allocateMemory(bytes);
        return MemorySegment.ofAddress(address)
                .reinterpret(bytes, Arena.ofAuto(), _ -> Unsafe.instance.freeMemory(address))
                .asByteBuffer()
                .order(ByteOrder.LITTLE_ENDIAN);
    }
}
