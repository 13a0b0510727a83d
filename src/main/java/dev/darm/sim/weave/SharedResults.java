package dev.darm.sim.weave;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.function.Supplier;

/** The latest results of computations that every simulated machine would do alike, such as checking one signature. A run is the same with and without them. */
final class SharedResults {

    private static final int KEPT = 8_192;

    /** In bytes; what has longer inputs is computed each time. */
    private static final int LONGEST = 1_024;

    private record Inputs(String what, ByteBuffer bytes) {}

    private static final LinkedHashMap<Inputs, Object> RESULTS = new LinkedHashMap<>();

    private SharedResults() {}

    @SuppressWarnings("unchecked") // one name, one computation
    static <T> T of(String what, Supplier<T> work, byte[]... inputs) {
        long length = 0;
        for (byte[] input : inputs) length += Integer.BYTES + input.length;
        if (length > LONGEST) return WorldThread.uncounted(work);
        ByteBuffer bytes = ByteBuffer.allocate((int) length);
        for (byte[] input : inputs) bytes.putInt(input.length).put(input);
        Inputs key = new Inputs(what, bytes.flip());
        synchronized (RESULTS) {
            Object known = RESULTS.get(key);
            if (known != null) return (T) known;
        }
        T result = WorldThread.uncounted(work);
        synchronized (RESULTS) {
            RESULTS.put(key, result);
            if (RESULTS.size() > KEPT) RESULTS.pollFirstEntry();
        }
        return result;
    }
}
