package dev.darm.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * The cost of replay and triage to the questions of a busy node: {@code <documents> <seed>}. Three nodes of their own have the same claims in short-term
 * memory, and are asked in turn. Two do neither, which shows the noise; the third does both far more often than it is shipped to, idle or not.
 * One per cent is less than two equal nodes differ by, so the cost at the shipped pace is derived: that of a mixture with one part in {@value #PACE} from the third.
 */
final class ReplayBench {

    private static final int WARM_UP = 500;
    private static final int ASKED = 2_000;
    private static final int PACE = 60;
    private static final String HELD = "darm.consolidation.min-age = 1 h\n";
    private static final String NEVER = HELD + "darm.memory { replay.idle-below = 0, short-term.triage = 1 d }";
    private static final String OFTEN =
            HELD + "darm.memory { replay { idle-below = 1, idle-for = 1 s, every = 5 s }, short-term.triage = 30 s }";

    private ReplayBench() {}

    public static void main(String[] args) throws Exception {
        Corpus corpus = Corpus.of(Long.parseLong(args[1]), Integer.parseInt(args[0]));
        List<String> questions = new ArrayList<>(corpus.questions());
        Collections.shuffle(questions, new Random(Long.parseLong(args[1])));
        try (Bed one = Bed.make(1, NEVER);
                Bed other = Bed.make(1, NEVER);
                Bed often = Bed.make(1, OFTEN)) {
            List<Bed> beds = List.of(one, other, often);
            for (Bed bed : beds) {
                bed.start();
                Learning.feed(bed, corpus.pages());
                Learning.awaitStudied(bed);
            }
            List<List<Double>> millis = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
            Random order = new Random(1);
            List<Integer> turns = new ArrayList<>(List.of(0, 1, 2));
            for (int i = 0; i < WARM_UP + ASKED; i++) {
                Collections.shuffle(turns, order);
                for (int turn : turns) {
                    double took = ask(beds.get(turn), questions.get(i % questions.size()));
                    if (i >= WARM_UP) millis.get(turn).add(took);
                }
            }
            print("without either", one, millis.get(0));
            print("the same again", other, millis.get(1));
            print("both " + PACE + " times as often as shipped", often, millis.get(2));
            printMixed("as shipped, derived", millis.get(0), millis.get(2));
            printMixed("the same from the other node without", millis.get(1), millis.get(2));
            printMixed("the noise of that", millis.get(0), millis.get(1));
        }
    }

    private static double ask(Bed bed, String question) throws IOException, InterruptedException {
        String body = Bed.JSON.createObjectNode().put("question", question).toString();
        long from = System.nanoTime();
        bed.send(0, "POST", "/darm/ask", body);
        return (System.nanoTime() - from) / 1e6;
    }

    private static void print(String what, Bed bed, List<Double> millis) throws IOException, InterruptedException {
        String cycles = bed.send(0, "GET", "/metrics", "")
                .body()
                .lines()
                .filter(line -> line.startsWith("darm_replay_cycles"))
                .map(line -> line.substring(line.lastIndexOf(' ') + 1))
                .findFirst()
                .orElse("0");
        Report.line(
                what,
                Report.text(
                        "p50 %.2f ms, p99 %.2f ms, p99.9 %.1f ms; %d claims, %s cycles of replay",
                        Report.quantile(millis, 0.5),
                        Report.quantile(millis, 0.99),
                        Report.quantile(millis, 0.999),
                        bed.total("stm claims"),
                        cycles));
    }

    private static void printMixed(String what, List<Double> without, List<Double> with) {
        List<Double> mixed = new ArrayList<>(with);
        for (int part = 1; part < PACE; part++) mixed.addAll(without);
        Report.line(what, Report.text("p99 %+.2f %%", 100 * (between(mixed) / between(without) - 1)));
    }

    /** The 99th percentile as the mean of those from 98.5 to 99.5: one value alone moves in steps that are larger than what is looked for. */
    private static double between(List<Double> millis) {
        return millis.stream()
                .sorted()
                .skip(millis.size() * 985L / 1000)
                .limit(millis.size() / 100)
                .mapToDouble(Double::doubleValue)
                .average()
                .orElseThrow();
    }
}
