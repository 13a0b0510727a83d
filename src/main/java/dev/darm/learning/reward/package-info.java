/**
 * Learning from reward which way a question should take through the tiers.
 *
 * <p>Realises DARM-ANN 6.0 §9.3, with its Markov graph. Words: <em>state</em> (a kind of question at a fork), <em>action</em> (a way from there),
 * <em>value</em> (the reward to be expected from there on), <em>advantage</em> (a value beside those of its group, in standard deviations).
 *
 * <p>Invariants: no action's probability falls below the least share, or changes by more than a fifth in a step; unless steering is on, every question takes
 * the usual way.
 *
 * <p>Read {@link dev.darm.learning.reward.RewardedPolicy} first.
 */
@NullMarked
package dev.darm.learning.reward;

import org.jspecify.annotations.NullMarked;
