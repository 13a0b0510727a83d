package dev.darm.model;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The router on recorded outcomes of several models: {@code <file> <price>…}, the cheapest first, with lines of {@code {"question", "right", "length"}}; the last two have
 * a value for each model. It learns from one half and routes the other. No gate sees a failure.
 */
final class RoutingBench {

    /** @param length of question and answer, by which a call is paid */
    private record Asked(String question, List<Boolean> right, List<Integer> length) {}

    private final double[] prices;
    private final List<Asked> lessons;
    private final List<Asked> unseen;

    private RoutingBench(double[] prices, List<Asked> all) {
        this.prices = prices;
        this.lessons = all.subList(0, all.size() / 2);
        this.unseen = all.subList(all.size() / 2, all.size());
    }

    public static void main(String[] args) throws IOException {
        ObjectMapper json = new ObjectMapper();
        List<Asked> all = new ArrayList<>();
        for (String line : Files.readAllLines(Path.of(args[0]))) all.add(json.readValue(line, Asked.class));
        Collections.shuffle(all, new Random(1));
        new RoutingBench(
                        Arrays.stream(args)
                                .skip(1)
                                .mapToDouble(Double::parseDouble)
                                .toArray(),
                        all)
                .run();
    }

    private void run() {
        System.out.printf("%d unseen questions; each model alone, cost and right:", unseen.size());
        for (int model = 0; model < prices.length; model++) {
            int[] always = new int[unseen.size()];
            Arrays.fill(always, model);
            System.out.printf(" %.2f, %.1f %%;", cost(always), right(always));
        }
        System.out.printf(
                "%nsetting | to the dearest | cost | right | misrouted: too low, too high | routing p50, p99 in us%n");
        for (double gain : new double[] {0.3, 0.2, 0.15, 0.1, 0.05, 0.02}) route("gain = " + gain, Outcome.WRONG);
        System.out.println("by a threshold alone, as where the gate had seen every failure that was learned from:");
        for (double confidence : new double[] {0.5, 0.6, 0.7, 0.8, 0.9})
            route("confidence = " + confidence, Outcome.REFUSED);
    }

    private void route(String setting, Outcome failure) {
        String servers = IntStream.range(0, prices.length)
                .mapToObj(model ->
                        "{ name = m%d, url = \"http://m%d/v1\", billions = %d, price = %s, watts = 0, context = 32000 }"
                                .formatted(model, model, model + 1, prices[model]))
                .collect(Collectors.joining(", ", "servers = [", "]\n"));
        Router router = new ScriptedServers().router(servers + "router." + setting);
        for (Asked one : lessons)
            for (int model = 0; model < prices.length; model++)
                router.learn(
                        "m" + model, one.question, ModelRequest.USUAL, one.right.get(model) ? Outcome.GOOD : failure);
        int[] chosen = new int[unseen.size()];
        long[] nanos = new long[unseen.size()];
        int low = 0;
        int high = 0;
        for (int at = 0; at < chosen.length; at++) {
            Asked one = unseen.get(at);
            long from = System.nanoTime();
            List<RouterCore.Option> options = router.route(
                    router.question(new Prompt("", one.question), one.question, ModelRequest.USUAL, any -> true));
            nanos[at] = System.nanoTime() - from;
            chosen[at] = Integer.parseInt(options.getFirst().model().name().substring(1));
            if (!one.right.get(chosen[at]) && one.right.lastIndexOf(true) > chosen[at]) low++;
            if (one.right.subList(0, chosen[at]).contains(true)) high++;
        }
        Arrays.sort(nanos);
        System.out.printf(
                "%s | %.0f %% | %.2f | %.1f %% | %.1f %%, %.1f %% | %d, %d%n",
                setting,
                percent(Arrays.stream(chosen)
                        .filter(model -> model == prices.length - 1)
                        .count()),
                cost(chosen),
                right(chosen),
                percent(low),
                percent(high),
                nanos[nanos.length / 2] / 1000,
                nanos[nanos.length * 99 / 100] / 1000);
    }

    /** Beside always asking the dearest. */
    private double cost(int[] chosen) {
        double paid = 0;
        double most = 0;
        for (int at = 0; at < chosen.length; at++) {
            paid += prices[chosen[at]] * unseen.get(at).length.get(chosen[at]);
            most += prices[prices.length - 1] * unseen.get(at).length.getLast();
        }
        return paid / most;
    }

    private double right(int[] chosen) {
        return percent(IntStream.range(0, chosen.length)
                .filter(at -> unseen.get(at).right.get(chosen[at]))
                .count());
    }

    private double percent(long count) {
        return 100.0 * count / unseen.size();
    }
}
