/**
 * Adapters that a fleet learns together from its long-term memory, and agrees on like any other memory.
 *
 * <p>Realises DARM-ANN 3.0 §7. A <em>round</em>: a head (the <em>proposer</em>) makes a plan; each head trains on its share of the examples; the proposer
 * averages the signed updates; each head averages them again, tests the result on held-out claims of its own memory (the <em>gate</em>), and endorses it; a
 * block deploys it; its file goes to all nodes. No text travels: an example is a commitment that each head looks up.
 *
 * <p>Invariants: a head signs only what it has computed itself and has on its disk; a file is used only while its hash is its name; nothing that memory has
 * forgotten is trained on, and no adapter that has learned such a thing is deployed.
 *
 * <p>Everything here runs in the actor {@link dev.darm.learning.Learner}, as stages that complete there, but for the arithmetic. Read {@code Proposer} first,
 * then {@code Examiner}.
 */
@NullMarked
package dev.darm.learning;

import org.jspecify.annotations.NullMarked;
