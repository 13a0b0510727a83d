package dev.darm.model;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;

/** The router on recorded outcomes of two models: {@code <file>}, with lines of {@code {"question", "small", "large"}}. It learns from one half and routes the other. */
final class RoutingBench {

    private record Asked(String question, boolean small, boolean large) {}

    /** Chosen: the large one costs a hundred times as much. */
    private static final String MODELS = """
            servers = [{ name = small, url = "http://small/v1", billions = 47, price = 0.25, context = 32000 },
                       { name = large, url = "http://large/v1", billions = 1000, price = 25, context = 32000 }]
            """;

    private RoutingBench() {}

    public static void main(String[] args) throws IOException {
        ObjectMapper json = new ObjectMapper();
        List<Asked> all = new ArrayList<>();
        for (String line : Files.readAllLines(Path.of(args[0]))) all.add(json.readValue(line, Asked.class));
        Collections.shuffle(all, new Random(1));
        List<Asked> lessons = all.subList(0, all.size() / 2);
        List<Asked> unseen = all.subList(all.size() / 2, all.size());
        double small = share(unseen, Asked::small);
        double large = share(unseen, Asked::large);
        System.out.printf(
                "%d unseen questions; right by the small model %.1f %%, by the large one %.1f %%%n",
                unseen.size(), small, large);
        System.out.println(
                "confidence | to the large one | cost | right | by chance at that share | with a gate that is never wrong: cost, right | misrouted: too low, too high | routing p50, p99 in us");
        for (double confidence : new double[] {0, 0.5, 0.6, 0.7, 0.8, 0.9}) {
            Router router = new ScriptedServers().router(MODELS + "router.confidence = " + confidence);
            for (Asked one : lessons) {
                router.learn("small", one.question, ModelRequest.USUAL, one.small);
                router.learn("large", one.question, ModelRequest.USUAL, one.large);
            }
            Map<Asked, Boolean> toLarge = new HashMap<>();
            long[] nanos = new long[unseen.size()];
            double always = 0;
            double cost = 0;
            double gated = 0;
            for (int at = 0; at < nanos.length; at++) {
                Asked one = unseen.get(at);
                long from = System.nanoTime();
                List<RouterCore.Option> options = router.route(
                        router.question(new Prompt("", one.question), one.question, ModelRequest.USUAL, any -> true));
                nanos[at] = System.nanoTime() - from;
                double dear = options.stream()
                        .mapToDouble(RouterCore.Option::cost)
                        .max()
                        .orElseThrow();
                boolean first = options.getFirst().model().name().equals("large");
                toLarge.put(one, first);
                always += dear;
                cost += options.getFirst().cost();
                gated += options.getFirst().cost() + (first || one.small ? 0 : dear);
            }
            Arrays.sort(nanos);
            Predicate<Asked> routed = one -> toLarge.getOrDefault(one, false);
            double sent = share(unseen, routed);
            System.out.printf(
                    "%.1f | %.0f %% | %.2f | %.1f %% | %.1f %% | %.2f, %.1f %% | %.1f %%, %.1f %% | %d, %d%n",
                    confidence,
                    sent,
                    cost / always,
                    share(unseen, one -> routed.test(one) ? one.large : one.small),
                    small + sent / 100 * (large - small),
                    gated / always,
                    share(unseen, one -> one.large || !routed.test(one) && one.small),
                    share(unseen, one -> !routed.test(one) && !one.small && one.large),
                    share(unseen, one -> routed.test(one) && one.small),
                    nanos[nanos.length / 2] / 1000,
                    nanos[nanos.length * 99 / 100] / 1000);
        }
    }

    private static double share(List<Asked> all, Predicate<Asked> which) {
        return 100.0 * all.stream().filter(which).count() / all.size();
    }
}
