/**
 * Small programs that must give the same on real Akka and in the simulator. Equal trace hashes show that a run repeats;
 * only this comparison shows that it is a run of Akka. Read {@code Program} first, then {@code LikeRealAkkaTest}.
 */
@NullMarked
package dev.darm.sim.like;

import org.jspecify.annotations.NullMarked;
