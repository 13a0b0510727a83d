/**
 * Replay: what a node does with its memories while it has nothing else to do (DARM-ANN 6.0 §6, Algorithm 15).
 *
 * <p>A <em>cycle</em> holds claims of short-term memory against the knowledge graph once more. One that stands gains salience, until it is nominated; one that
 * does not fades. Old entries of long-term memory go in between, each on one node only. What is left of its time goes to the laws of relations.
 * Replay changes nothing that nodes agree on.
 *
 * <p>Read first: {@link dev.darm.memory.replay.ReplayCore}.
 */
@NullMarked
package dev.darm.memory.replay;

import org.jspecify.annotations.NullMarked;
