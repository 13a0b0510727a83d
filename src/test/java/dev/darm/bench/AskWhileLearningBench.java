package dev.darm.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/** Measures the questions to a node that is being fed: {@code <folder>}. They are made of the names of the files, so that the reranker has to read. */
final class AskWhileLearningBench {

    private static final Duration BETWEEN_QUESTIONS = Duration.ofSeconds(2);

    private AskWhileLearningBench() {}

    public static void main(String[] args) throws Exception {
        List<String> questions = questions(Path.of(args[0]));
        try (Bed bed = Bed.make(4, "darm.consolidation.min-age = 0 s\ndarm.encoding.kind = auto")) {
            bed.start();
            FutureTask<Duration> learning = new FutureTask<>(() -> bed.learn(Path.of(args[0])));
            Thread.ofPlatform().start(learning);
            List<Double> seconds = new ArrayList<>();
            do {
                Thread.sleep(BETWEEN_QUESTIONS);
                String question = questions.get(seconds.size() % questions.size());
                long from = System.nanoTime();
                var reply = bed.send(
                        0,
                        "POST",
                        "/darm/ask",
                        Bed.JSON.createObjectNode().put("question", question).toString());
                if (reply.statusCode() != 200) throw new IOException(reply.body());
                seconds.add((System.nanoTime() - from) / 1e9);
            } while (!learning.isDone());
            Report.line(
                    Report.text("%,d claims learned by every node", bed.total("ltm claims") / bed.size()),
                    Report.text("%d s, processor %.0f s", learning.get().toSeconds(), bed.cpuSeconds()));
            Report.line(
                    seconds.size() + " questions meanwhile",
                    Report.text(
                            "p50 %.2f s, p90 %.2f s, at most %.2f s",
                            Report.quantile(seconds, 0.5), Report.quantile(seconds, 0.9), Collections.max(seconds)));
        }
    }

    private static List<String> questions(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            List<String> questions = files.sorted()
                    .map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".md"))
                    .map(name ->
                            "Whom do I ask about " + name.replace(".md", "").replace('-', ' ') + "?")
                    .distinct()
                    .toList();
            if (questions.isEmpty()) throw new IOException(folder + " has no file *.md");
            return questions;
        }
    }
}
