/**
 * Load-time redirection: while a class is loaded, its calls to the machine's clock, entropy, threads and sockets, and its
 * blocking waits, are pointed at {@link dev.darm.sim.weave.Seam}, which asks the simulated {@link
 * dev.darm.sim.weave.Surroundings} when the caller runs on a {@link dev.darm.sim.weave.WorldThread} and the JDK otherwise.
 *
 * <p>A jar of its own (classifier {@code agent}), started by {@code ./darm sim} and by the tests' command line; a node in
 * production never has it. Classes of the JDK are left alone, but for those of {@link dev.darm.sim.weave.JdkClasses} and
 * {@link dev.darm.sim.weave.JdkCalls}.
 *
 * <p>Read first: {@link dev.darm.sim.weave.Seam}, then {@link dev.darm.sim.weave.Weaver}.
 */
@NullMarked
package dev.darm.sim.weave;

import org.jspecify.annotations.NullMarked;
