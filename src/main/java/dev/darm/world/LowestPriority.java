package dev.darm.world;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import org.slf4j.LoggerFactory;

/** The scheduling of a thread behind all others. Java's own priorities do nothing on Linux, where each thread has a nice value instead. */
public final class LowestPriority {

    private static final int NICEST = 19;

    private LowestPriority() {}

    /** For good, and for every thread that the calling one starts afterwards. */
    public static void take() {
        Thread.currentThread().setPriority(Thread.MIN_PRIORITY);
        // elsewhere the call would be for the whole process
        if (!System.getProperty("os.name", "").equals("Linux")) return;
        try {
            Linker linker = Linker.nativeLinker();
            ValueLayout number = ValueLayout.JAVA_INT;
            int failed = (int) linker.downcallHandle(
                            linker.defaultLookup().findOrThrow("setpriority"),
                            FunctionDescriptor.of(number, number, number, number))
                    .invokeExact(0, 0, NICEST);
            if (failed != 0) throw new IllegalStateException("setpriority failed");
        } catch (Throwable e) {
            LoggerFactory.getLogger(LowestPriority.class)
                    .warn("background work runs at the usual priority: {}", e.toString());
        }
    }
}
