package dev.darm.sim.weave;

import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The calls among {@link Instances} by which a meter asks about threads. Those of the JVM carry all machines, so in a world it counts one and describes none; -1 says
 * that something is not measured.
 */
public abstract sealed class ThreadReadings extends MachineReadings permits QueueWaits {

    ThreadReadings() {}

    public static int getThreadCount(ThreadMXBean threads) {
        return answers(threads) ? threads.getThreadCount() : 1;
    }

    public static int getPeakThreadCount(ThreadMXBean threads) {
        return answers(threads) ? threads.getPeakThreadCount() : 1;
    }

    public static long getTotalStartedThreadCount(ThreadMXBean threads) {
        return answers(threads) ? threads.getTotalStartedThreadCount() : 1;
    }

    public static int getDaemonThreadCount(ThreadMXBean threads) {
        return answers(threads) ? threads.getDaemonThreadCount() : 0;
    }

    public static long[] getAllThreadIds(ThreadMXBean threads) {
        return answers(threads) ? threads.getAllThreadIds() : new long[0];
    }

    public static @Nullable ThreadInfo getThreadInfo(ThreadMXBean threads, long id) {
        return answers(threads) ? threads.getThreadInfo(id) : null;
    }

    public static @Nullable ThreadInfo getThreadInfo(ThreadMXBean threads, long id, int depth) {
        return answers(threads) ? threads.getThreadInfo(id, depth) : null;
    }

    public static @Nullable ThreadInfo[] getThreadInfo(ThreadMXBean threads, long[] ids) {
        return answers(threads) ? threads.getThreadInfo(ids) : new ThreadInfo[ids.length];
    }

    public static @Nullable ThreadInfo[] getThreadInfo(ThreadMXBean threads, long[] ids, int depth) {
        return answers(threads) ? threads.getThreadInfo(ids, depth) : new ThreadInfo[ids.length];
    }

    public static @Nullable ThreadInfo[] getThreadInfo(
            ThreadMXBean threads, long[] ids, boolean monitors, boolean locks) {
        return answers(threads) ? threads.getThreadInfo(ids, monitors, locks) : new ThreadInfo[ids.length];
    }

    public static @Nullable ThreadInfo[] getThreadInfo(
            ThreadMXBean threads, long[] ids, boolean monitors, boolean locks, int depth) {
        return answers(threads) ? threads.getThreadInfo(ids, monitors, locks, depth) : new ThreadInfo[ids.length];
    }

    public static ThreadInfo[] dumpAllThreads(ThreadMXBean threads, boolean monitors, boolean locks) {
        return answers(threads) ? threads.dumpAllThreads(monitors, locks) : new ThreadInfo[0];
    }

    public static ThreadInfo[] dumpAllThreads(ThreadMXBean threads, boolean monitors, boolean locks, int depth) {
        return answers(threads) ? threads.dumpAllThreads(monitors, locks, depth) : new ThreadInfo[0];
    }

    public static long @Nullable [] findDeadlockedThreads(ThreadMXBean threads) {
        return answers(threads) ? threads.findDeadlockedThreads() : null;
    }

    public static long @Nullable [] findMonitorDeadlockedThreads(ThreadMXBean threads) {
        return answers(threads) ? threads.findMonitorDeadlockedThreads() : null;
    }

    /** The clock of the machine, so that a loop which looks at it comes to its end. */
    public static long getCurrentThreadCpuTime(ThreadMXBean threads) {
        return answers(threads)
                ? threads.getCurrentThreadCpuTime()
                : WorldThread.world().nanoTime();
    }

    public static long getCurrentThreadUserTime(ThreadMXBean threads) {
        return answers(threads)
                ? threads.getCurrentThreadUserTime()
                : WorldThread.world().nanoTime();
    }

    public static long getThreadCpuTime(ThreadMXBean threads, long id) {
        return answers(threads) ? threads.getThreadCpuTime(id) : -1;
    }

    public static long getThreadUserTime(ThreadMXBean threads, long id) {
        return answers(threads) ? threads.getThreadUserTime(id) : -1;
    }

    public static long getCurrentThreadAllocatedBytes(com.sun.management.ThreadMXBean threads) {
        return answers(threads) ? threads.getCurrentThreadAllocatedBytes() : -1;
    }

    public static long getTotalThreadAllocatedBytes(com.sun.management.ThreadMXBean threads) {
        return answers(threads) ? threads.getTotalThreadAllocatedBytes() : -1;
    }

    public static long getThreadAllocatedBytes(com.sun.management.ThreadMXBean threads, long id) {
        return answers(threads) ? threads.getThreadAllocatedBytes(id) : -1;
    }

    public static long[] getThreadCpuTime(com.sun.management.ThreadMXBean threads, long[] ids) {
        return answers(threads) ? threads.getThreadCpuTime(ids) : unmeasured(ids);
    }

    public static long[] getThreadUserTime(com.sun.management.ThreadMXBean threads, long[] ids) {
        return answers(threads) ? threads.getThreadUserTime(ids) : unmeasured(ids);
    }

    public static long[] getThreadAllocatedBytes(com.sun.management.ThreadMXBean threads, long[] ids) {
        return answers(threads) ? threads.getThreadAllocatedBytes(ids) : unmeasured(ids);
    }

    private static long[] unmeasured(long[] ids) {
        return Arrays.stream(ids).map(_ -> -1).toArray();
    }
}
