package dev.darm.sim.weave;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.MemoryMXBean;
import java.lang.management.MemoryUsage;
import java.lang.management.OperatingSystemMXBean;
import java.lang.management.RuntimeMXBean;

/** The calls among {@link Instances} by which a health check or a meter asks about its process and its machine. A load below 0 says that it is not known. */
public abstract sealed class MachineReadings extends FileDates permits QueueWaits {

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
}
