/**
 * The parts that actors around cores share: a {@link dev.darm.actor.Shell} that carries effects out, the {@link
 * dev.darm.actor.Peers} by the names of their nodes, and a {@link dev.darm.actor.Guard} that knows who speaks. Populations too large for an actor of Akka each are
 * {@link dev.darm.actor.HostedActors}.
 */
@NullMarked
package dev.darm.actor;

import org.jspecify.annotations.NullMarked;
