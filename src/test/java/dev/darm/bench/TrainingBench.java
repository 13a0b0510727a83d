package dev.darm.bench;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures what training costs the questions of the same nodes: {@code <documents> <seed>}. One client asks twenty times a second, in turns while the four
 * heads rest and while they train.
 */
final class TrainingBench {

    private static final int TURNS = 4;
    private static final int QUESTIONS = 400;
    private static final int PAUSE_MILLIS = 50;

    private TrainingBench() {}

    public static void main(String[] args) throws Exception {
        Corpus corpus = Corpus.of(Long.parseLong(args[1]), Integer.parseInt(args[0]));
        try (Bed bed = Bed.make(4, "darm.consolidation.min-age = 0 s")) {
            bed.start();
            long from = System.nanoTime();
            Learning.feed(bed, corpus.pages());
            Learning.await(bed, from);
            for (String question : corpus.questions()) ask(bed, question);
            List<Double> resting = new ArrayList<>();
            List<Double> training = new ArrayList<>();
            for (int turn = 0; turn < TURNS; turn++) {
                askSlowly(bed, corpus.questions(), resting);
                String job = Bed.JSON
                        .readTree(bed.send(0, "POST", "/darm/adapters/train", "{\"rank\": 8, \"steps\": 10000}")
                                .body())
                        .path("id")
                        .asText();
                Thread.sleep(2_000);
                askSlowly(bed, corpus.questions(), training);
                JsonNode ended =
                        Bed.JSON.readTree(bed.send(0, "POST", "/darm/adapters/cancel", "{\"job\": \"" + job + "\"}")
                                .body());
                if (!ended.path("failure").asText().contains("cancelled"))
                    throw new IllegalStateException("the heads did not train throughout: " + ended);
                // the other heads notice it only when they are asked no more
                Thread.sleep(40_000);
            }
            for (List<Double> millis : List.of(resting, training))
                Report.line(
                        millis == resting ? "while the heads rest" : "while they train",
                        Report.text(
                                "p50 %.2f ms, p99 %.2f ms of %d",
                                Report.quantile(millis, 0.5), Report.quantile(millis, 0.99), millis.size()));
        }
    }

    private static void askSlowly(Bed bed, List<String> questions, List<Double> millis)
            throws IOException, InterruptedException {
        for (int i = 0; i < QUESTIONS; i++) {
            millis.add(ask(bed, questions.get(millis.size() % questions.size())));
            Thread.sleep(PAUSE_MILLIS);
        }
    }

    private static double ask(Bed bed, String question) throws IOException, InterruptedException {
        long from = System.nanoTime();
        bed.send(
                0,
                "POST",
                "/darm/ask",
                Bed.JSON.createObjectNode().put("question", question).toString());
        return (System.nanoTime() - from) / 1e6;
    }
}
