package dev.darm.sim.weave;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.File;
import java.io.IOException;
import java.lang.management.ClassLoadingMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.MemoryMXBean;
import java.lang.management.MemoryUsage;
import java.lang.management.OperatingSystemMXBean;
import java.lang.management.RuntimeMXBean;
import java.nio.file.FileStore;

/** The calls among {@link Instances} by which a health check or a meter asks about its process and its machine. A load below 0 says that it is not known. */
public abstract sealed class MachineReadings extends FileDates permits ThreadReadings {

    /** In bytes; half of it is free. */
    private static final long DISK = 256L << 30;

    private static final int CLASSES = 10_000;
    private static final int OPEN_FILES = 100;
    private static final int MOST_OPEN_FILES = 65_536;

    MachineReadings() {}

    public static long pid(ProcessHandle process) {
        return WorldThread.here() == null ? process.pid() : Facts.PID;
    }

    public static long getPid(RuntimeMXBean runtime) {
        return WorldThread.here() == null ? runtime.getPid() : Facts.PID;
    }

    public static String getName(RuntimeMXBean runtime) {
        Surroundings here = WorldThread.here();
        return here == null ? runtime.getName() : Facts.PID + "@" + here.host();
    }

    public static long getStartTime(RuntimeMXBean runtime) {
        return WorldThread.here() == null ? runtime.getStartTime() : Facts.WRITTEN_MILLIS;
    }

    public static long getUptime(RuntimeMXBean runtime) {
        return WorldThread.here() == null
                ? runtime.getUptime()
                : Math.max(0, Calendars.millis() - Facts.WRITTEN_MILLIS);
    }

    public static double getSystemLoadAverage(OperatingSystemMXBean system) {
        return WorldThread.here() == null ? system.getSystemLoadAverage() : -1;
    }

    public static long maxMemory(Runtime runtime) {
        return WorldThread.here() == null ? runtime.maxMemory() : Facts.MEMORY;
    }

    public static long totalMemory(Runtime runtime) {
        return WorldThread.here() == null ? runtime.totalMemory() : Facts.MEMORY / 2;
    }

    public static long freeMemory(Runtime runtime) {
        return WorldThread.here() == null ? runtime.freeMemory() : Facts.MEMORY / 4;
    }

    public static MemoryUsage getHeapMemoryUsage(MemoryMXBean memory) {
        if (WorldThread.here() == null) return memory.getHeapMemoryUsage();
        return new MemoryUsage(Facts.MEMORY / 2, Facts.MEMORY / 4, Facts.MEMORY / 2, Facts.MEMORY);
    }

    public static MemoryUsage getNonHeapMemoryUsage(MemoryMXBean memory) {
        if (WorldThread.here() == null) return memory.getNonHeapMemoryUsage();
        return new MemoryUsage(0, Facts.MEMORY / 16, Facts.MEMORY / 8, -1);
    }

    public static int getAvailableProcessors(OperatingSystemMXBean system) {
        Surroundings here = WorldThread.here();
        return here == null ? system.getAvailableProcessors() : here.cores();
    }

    public static int getAvailableProcessors(com.sun.management.OperatingSystemMXBean system) {
        return getAvailableProcessors((OperatingSystemMXBean) system);
    }

    public static double getSystemLoadAverage(com.sun.management.OperatingSystemMXBean system) {
        return WorldThread.here() == null ? system.getSystemLoadAverage() : -1;
    }

    public static double getCpuLoad(com.sun.management.OperatingSystemMXBean system) {
        return WorldThread.here() == null ? system.getCpuLoad() : -1;
    }

    public static double getProcessCpuLoad(com.sun.management.OperatingSystemMXBean system) {
        return WorldThread.here() == null ? system.getProcessCpuLoad() : -1;
    }

    public static long getProcessCpuTime(com.sun.management.OperatingSystemMXBean system) {
        return WorldThread.here() == null ? system.getProcessCpuTime() : -1;
    }

    public static long getTotalMemorySize(com.sun.management.OperatingSystemMXBean system) {
        return WorldThread.here() == null ? system.getTotalMemorySize() : 2 * Facts.MEMORY;
    }

    public static long getFreeMemorySize(com.sun.management.OperatingSystemMXBean system) {
        return WorldThread.here() == null ? system.getFreeMemorySize() : Facts.MEMORY;
    }

    public static long getCollectionCount(GarbageCollectorMXBean collector) {
        return WorldThread.here() == null ? collector.getCollectionCount() : 0;
    }

    public static long getCollectionTime(GarbageCollectorMXBean collector) {
        return WorldThread.here() == null ? collector.getCollectionTime() : 0;
    }

    public static int getLoadedClassCount(ClassLoadingMXBean classes) {
        return answers(classes) ? classes.getLoadedClassCount() : CLASSES;
    }

    public static long getTotalLoadedClassCount(ClassLoadingMXBean classes) {
        return answers(classes) ? classes.getTotalLoadedClassCount() : CLASSES;
    }

    public static long getUnloadedClassCount(ClassLoadingMXBean classes) {
        return answers(classes) ? classes.getUnloadedClassCount() : 0;
    }

    public static long getOpenFileDescriptorCount(UnixOperatingSystemMXBean system) {
        return answers(system) ? system.getOpenFileDescriptorCount() : OPEN_FILES;
    }

    public static long getMaxFileDescriptorCount(UnixOperatingSystemMXBean system) {
        return answers(system) ? system.getMaxFileDescriptorCount() : MOST_OPEN_FILES;
    }

    public static long getTotalSpace(File file) {
        return isReplaced(file, "getTotalSpace") ? DISK : file.getTotalSpace();
    }

    public static long getFreeSpace(File file) {
        return isReplaced(file, "getFreeSpace") ? DISK / 2 : file.getFreeSpace();
    }

    public static long getUsableSpace(File file) {
        return isReplaced(file, "getUsableSpace") ? DISK / 2 : file.getUsableSpace();
    }

    public static long getTotalSpace(FileStore store) throws IOException {
        return isReplaced(store) ? DISK : store.getTotalSpace();
    }

    public static long getUnallocatedSpace(FileStore store) throws IOException {
        return isReplaced(store) ? DISK / 2 : store.getUnallocatedSpace();
    }

    public static long getUsableSpace(FileStore store) throws IOException {
        return isReplaced(store) ? DISK / 2 : store.getUsableSpace();
    }

    /** Whether {@code bean} is asked itself: outside of a world, or where it is none of the JDK's, as one that a test has made. */
    static boolean answers(Object bean) {
        return WorldThread.here() == null || bean.getClass().getClassLoader() != null;
    }

    /** A file that is not there has no space, and a subclass may have a {@code method} of its own, as for a full disk in a test. */
    private static boolean isReplaced(File file, String method) {
        try {
            return WorldThread.here() != null
                    && file.getClass().getMethod(method).getDeclaringClass() == File.class
                    && file.exists();
        } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException("a file has no method " + method, e);
        }
    }

    /** That of a file system in memory, as a library makes it for a test, tells nothing of the machine. */
    private static boolean isReplaced(FileStore store) {
        return WorldThread.here() != null && store.getClass().getModule().isNamed();
    }
}
