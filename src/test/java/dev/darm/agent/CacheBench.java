package dev.darm.agent;

import dev.darm.cli.encoder.Sentences;
import dev.darm.memory.recall.Tier;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntFunction;

/** The time of an answer when the cache has it and when not (P45), by a real agent before 10,000 claims: {@code [--sentences]}. */
final class CacheBench {

    private static final int STATIONS = 3_334;
    private static final int ASKED = 50;

    private final AgentWithNotes agent;

    /** The next station that nobody has asked about. */
    private int unasked;

    private CacheBench(AgentWithNotes agent) {
        this.agent = agent;
    }

    private static String name(String first, int number) {
        StringBuilder name = new StringBuilder(first);
        for (int place = 0, rest = number; place < 3; place++, rest /= 15)
            name.append("bdfgklmnprstvzx".charAt(rest % 15)).append('a');
        return name.append('k').toString();
    }

    private static String port(int station) {
        return "Which port does " + name("Or", station) + " listen on?";
    }

    private static String birth(int station) {
        return "Where was the keeper of " + name("Or", station) + " born?";
    }

    public static void main(String[] arguments) throws IOException {
        Optional<Sentences> sentences =
                List.of(arguments).contains("--sentences") ? Optional.of(new Sentences()) : Optional.empty();
        try (AgentWithNotes agent = new AgentWithNotes(sentences)) {
            for (int station = 0; station < STATIONS; station++)
                agent.learn(
                        "notes.md",
                        "%1$s listens on port %3$d.\n\nThe keeper of %1$s is Ada %2$s.\n\nAda %2$s was born in Tromso."
                                .formatted(name("Or", station), name("Ul", station), 1_000 + station));
            CacheBench bench = new CacheBench(agent);
            for (boolean shown : List.of(false, true)) {
                bench.compare("one claim", CacheBench::port, shown);
                bench.compare("two claims", CacheBench::birth, shown);
            }
        }
        System.exit(0);
    }

    private void compare(String what, IntFunction<String> question, boolean shown) throws IOException {
        int first = unasked;
        unasked += ASKED;
        Times cold = time(at -> question.apply(first + at));
        Times cached = time(at -> question.apply(first + at));
        // each answer is held against what lies near it once, and from then on against what is new
        agent.learn("more.md", name("Ka", first) + " has a mast.");
        Times again = time(at -> question.apply(first + at));
        SplittableRandom random = new SplittableRandom(1);
        Times mixed = time(at -> question.apply(at % 5 < 3 ? first + random.nextInt(ASKED) : unasked++));
        if (shown)
            System.out.printf(
                    Locale.ROOT,
                    "%s: %.0f µs at first (%d cached), %.0f the second time, %.0f after memory has changed (%d of %d cached): %.0f times; with %d cached %.2f times as many a second%n",
                    what,
                    cold.median,
                    cold.hits,
                    cached.median,
                    again.median,
                    again.hits,
                    ASKED,
                    cold.median / again.median,
                    mixed.hits,
                    cold.sum / mixed.sum);
    }

    /** In microseconds. */
    private record Times(double median, double sum, int hits) {}

    private Times time(IntFunction<String> question) throws IOException {
        double[] micros = new double[ASKED];
        int hits = 0;
        for (int at = 0; at < ASKED; at++) {
            long from = System.nanoTime();
            if (agent.ask(question.apply(at)).tier().equals(Optional.of(Tier.RRC))) hits++;
            micros[at] = (System.nanoTime() - from) / 1e3;
        }
        Arrays.sort(micros);
        return new Times(micros[ASKED / 2], Arrays.stream(micros).sum(), hits);
    }
}
