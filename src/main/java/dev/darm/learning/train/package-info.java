/**
 * The arithmetic of learning, without nodes: the training of an adapter, the averaging of several, and the choice of a rank.
 *
 * <p>Realises DARM-ANN 3.0 §§7.1 to 7.3 and §17.4, and the interleaved training of 6.0 §6.3. Words: <em>fresh</em> and <em>old</em> (examples that are to be
 * learned, and those that are replayed so that they stay), <em>update</em> (the change of an adapter's products by one trainer).
 *
 * <p>Invariant: the same arguments give the same bits on every machine, so that a head can check another's average by its hash.
 */
@NullMarked
package dev.darm.learning.train;

import org.jspecify.annotations.NullMarked;
