package dev.darm.world;

/**
 * The load that a node puts on its machine.
 *
 * @param processor share of all processors of the machine that the node's process uses, 0 to 1
 * @param memoryBytes that the process holds
 * @param freeDiskBytes left on the disk of its data folder
 * @param workedNanos for which the process has kept all processors busy, from any beginning; for the share over a time of one's own choice
 */
public record MachineLoad(double processor, long memoryBytes, long freeDiskBytes, long workedNanos) {

    /** The load of a machine that is not measured. */
    public static final MachineLoad UNKNOWN = new MachineLoad(0, 0, 0, 0);
}
