package dev.darm.learning.reward;

import dev.darm.memory.index.BTree;
import java.util.Collection;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The states that questions went through, with the rewards and transitions of each action, in a B-tree (DARM-ANN 3.0 §6.4). Of m states one is read or
 * changed in O(log m), and a sweep takes O(log m) for each transition. For one thread at a time.
 *
 * @param <S> a state
 */
final class MarkovGraph<S extends Comparable<? super S>> {

    /** Beyond so many times an action's older outcomes fade, for models and documents change. */
    private static final int REMEMBERED = 200;

    /** @param value Q(s, a) */
    record Action(long times, double value) {}

    private final class Edge {
        /** The share of each next state; what is missing to 1 ends there. */
        final SortedMap<S, Double> next = new TreeMap<>();

        double reward;
        long times;
    }

    private final class State {
        final SortedMap<String, Edge> actions = new TreeMap<>();
        double value;
    }

    private final BTree<S, State> states = new BTree<>();
    private final double discount;

    /** @param discount γ, from 0 to below 1 */
    MarkovGraph(double discount) {
        this.discount = discount;
    }

    /**
     * @param next null where the way ended
     * @return the times that the action has been observed, by which {@link #correct} knows the age of this one
     */
    long observe(S from, String action, double reward, @Nullable S next) {
        State state = states.get(from);
        if (state == null) {
            state = new State();
            states.put(from, state);
        }
        Edge edge = state.actions.computeIfAbsent(action, _ -> new Edge());
        double weight = 1.0 / Math.min(++edge.times, REMEMBERED);
        edge.reward += weight * (reward - edge.reward);
        edge.next.replaceAll((_, share) -> share * (1 - weight));
        if (next != null) edge.next.merge(next, weight, Double::sum);
        return edge.times;
    }

    /** Delayed credit: the reward of the observation that made {@code times} so many was greater by {@code difference}. */
    void correct(S from, String action, long times, double difference) {
        Edge edge = edge(from, action);
        if (edge == null) return;
        long faded = Math.max(0, edge.times - Math.max(times, REMEMBERED));
        edge.reward += difference / Math.min(edge.times, REMEMBERED) * StrictMath.pow(1 - 1.0 / REMEMBERED, faded);
    }

    private @Nullable Edge edge(S from, String action) {
        State state = states.get(from);
        return state == null ? null : state.actions.get(action);
    }

    /** V(s) ← max over a of R(s, a) + γ Σ P(s′ | s, a) V(s′), once for every state. Returns the greatest change. */
    double sweep() {
        double[] change = {0};
        states.forEach((_, state) -> change[0] = Math.max(change[0], renewed(state)));
        return change[0];
    }

    /** The same for one state, in O(log m). */
    void backUp(S one) {
        State state = states.get(one);
        if (state != null) renewed(state);
    }

    private double renewed(State state) {
        double before = state.value;
        state.value =
                state.actions.values().stream().mapToDouble(this::value).max().orElse(0);
        return Math.abs(state.value - before);
    }

    /** Forgets the actions of a state that are not among {@code offered}. */
    void prune(S from, Collection<String> offered) {
        State state = states.get(from);
        if (state != null) state.actions.keySet().retainAll(offered);
    }

    private double value(Edge edge) {
        double expected = 0;
        for (Map.Entry<S, Double> next : edge.next.entrySet()) {
            State state = states.get(next.getKey());
            if (state != null) expected += next.getValue() * state.value;
        }
        return edge.reward + discount * expected;
    }

    /** Those that were taken there, by their names, with the values of the last sweep. */
    SortedMap<String, Action> actions(S from) {
        SortedMap<String, Action> actions = new TreeMap<>();
        State state = states.get(from);
        if (state != null)
            state.actions.forEach((name, edge) -> actions.put(name, new Action(edge.times, value(edge))));
        return actions;
    }

    int size() {
        return states.size();
    }
}
