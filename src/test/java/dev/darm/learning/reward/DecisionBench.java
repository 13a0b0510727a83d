package dev.darm.learning.reward;

import dev.darm.agent.Answer;
import dev.darm.agent.AnswerPolicy;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/** Measures a decision, its update and a sweep on Markov graphs of growing size (DARM-ANN 3.0 §6.5, P9). Each state has two actions, each with one next state. */
public final class DecisionBench {

    private static final int TIMES = 200_000;

    private static long comparisons;

    private record Numbered(int number) implements Comparable<Numbered> {
        @Override
        public int compareTo(Numbered other) {
            comparisons++;
            return Integer.compare(number, other.number);
        }
    }

    private DecisionBench() {}

    public static void main(String[] arguments) {
        measure(1_000);
        System.out.println(
                "| states | decision: µs | comparisons | update: µs | comparisons | sweep: µs a state |\n|---|---|---|---|---|---|");
        for (int states = 100; states <= 1_000_000; states *= 10) System.out.println(measure(states));
        wholePolicy();
        System.out.println(wholePolicy());
    }

    /** All that an answer asks of a node's policy while it steers, at the most states that it can have. */
    private static String wholePolicy() {
        RewardedPolicy policy = new RewardedPolicy(new RewardedPolicy.Settings(true, 0.05), new SplittableRandom(1));
        List<String> kinds = List.of("Who", "What", "When", "Where", "Which", "Why", "How many", "How", "Is");
        List<String> ways = List.of("tell", "copy", "tell by small", "copy by small", "tell by large", "copy by large");
        long deciding = 0;
        long learning = 0;
        for (int i = 0; i < TIMES; i++) {
            Answer answer = RewardTest.answer("a-" + i, Answer.Inference.MODEL);
            String question = kinds.get(i % kinds.size()) + " has the key?";
            long from = System.nanoTime();
            for (AnswerPolicy.Fork fork : AnswerPolicy.Fork.values()) policy.goesUsualWay(answer.id(), question, fork);
            policy.writer(answer.id(), question, ways);
            long decided = System.nanoTime();
            policy.given(answer);
            deciding += decided - from;
            learning += System.nanoTime() - decided;
        }
        return String.format(
                Locale.ROOT,
                "%nthe policy of a node, for one answer: %.1f µs to decide three forks, %.1f µs to learn",
                deciding / 1e3 / TIMES,
                learning / 1e3 / TIMES);
    }

    private static String measure(int states) {
        MarkovGraph<Numbered> graph = new MarkovGraph<>(0.9);
        for (int i = 0; i < states; i++) {
            graph.observe(new Numbered(i), "a", 0, new Numbered(i / 2));
            graph.observe(new Numbered(i), "b", 1, new Numbered(states - 1 - i));
        }
        SplittableRandom random = new SplittableRandom(1);
        String decision = timed(() -> graph.actions(new Numbered(random.nextInt(states))));
        String update = timed(() -> {
            int state = random.nextInt(states);
            graph.observe(new Numbered(state), "a", 1, new Numbered(state / 2));
            graph.backUp(new Numbered(state));
        });
        int sweeps = Math.ceilDiv(TIMES, states);
        long from = System.nanoTime();
        for (int sweep = 0; sweep < sweeps; sweep++) graph.sweep();
        return String.format(
                Locale.ROOT,
                "| %,d | %s | %s | %.2f |",
                states,
                decision,
                update,
                (System.nanoTime() - from) / 1e3 / sweeps / states);
    }

    private static String timed(Runnable work) {
        comparisons = 0;
        long from = System.nanoTime();
        for (int i = 0; i < TIMES; i++) work.run();
        return String.format(
                Locale.ROOT, "%.2f | %.0f", (System.nanoTime() - from) / 1e3 / TIMES, (double) comparisons / TIMES);
    }
}
