/**
 * The neural cores of a swarm's agents: networks of some 100,000 parameters, their training, and two laws of mutation; and a small language model with
 * low-rank adapters ({@link dev.darm.neural.Llama}, {@link dev.darm.neural.Lora}).
 *
 * <p>Realises the neural core and the mutation engine of the swarm paper. Words: <em>network</em> (a shape, without weights),
 * <em>weights</em> (all its parameters in one flat array), <em>base</em> (weights that many agents share), <em>coefficients</em>
 * (the few numbers by which one agent differs from the base), <em>kernel</em> (the innermost loop of a matrix product).
 *
 * <p>Invariant: the same arguments give the same bits on every machine and JDK, so that a genome can be kept as seeds and a run
 * replays anywhere. For that every sum has one fixed order, functions beyond the square root come from {@link java.lang.StrictMath},
 * and chance from {@link dev.darm.codec.SplitMix64}.
 *
 * <p>Read {@link dev.darm.neural.NeuralNetwork} first, then {@code Layer} and {@link dev.darm.neural.LowRankMutation}.
 */
@NullMarked
package dev.darm.neural;

import org.jspecify.annotations.NullMarked;
