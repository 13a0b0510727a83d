/**
 * Adapters as the chain has them: the records, the rule that a validator checks of each, and the state that they add up to.
 *
 * <p>Realises DARM-ANN 3.0 §7.4. Words: <em>card</em> (all that the chain says of an adapter; its file lies beside the chain), <em>motion</em> (to keep,
 * deploy or roll back one), <em>endorsement</em> (a head's signature under a motion, with what it measured).
 *
 * <p>Invariants: a motion counts only with more than two thirds of the heads' power, and only right after the motion that it names, so none counts twice and
 * none that was judged against an adapter that is deployed no longer; nor does one that a tombstone has overtaken. No record holds a word of what was learned.
 *
 * <p>Read {@link dev.darm.learning.chain.AdapterRegistry} first.
 */
@NullMarked
package dev.darm.learning.chain;

import org.jspecify.annotations.NullMarked;
