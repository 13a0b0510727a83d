/**
 * The commands {@code darm sim …}: run, replay, shrink and compare simulated fleets; and {@code darm claims}, which sets the papers' figures beside DARM's.
 *
 * <p>Read first: {@link dev.darm.cli.sim.SimCommand}, which lists them, then {@link dev.darm.cli.sim.Simulator}.
 */
@NullMarked
package dev.darm.cli.sim;

import org.jspecify.annotations.NullMarked;
