package dev.darm.agent;

import dev.darm.cli.encoder.Sentences;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Counts how the questions of {@linkplain ToldStory stories} are answered: {@code [--sentences] [--misses] <file>…}. */
final class ToldBench {

    private ToldBench() {}

    public static void main(String[] args) throws IOException {
        List<String> given = List.of(args);
        Optional<Sentences> sentences = given.contains("--sentences") ? Optional.of(new Sentences()) : Optional.empty();
        for (String file : given.stream().filter(one -> !one.startsWith("--")).toList()) {
            Map<ToldStory.Verdict, Integer> counts = new EnumMap<>(ToldStory.Verdict.class);
            for (ToldStory story : ToldStory.in(Files.readString(Path.of(file))))
                for (ToldStory.Asked asked : story.run(sentences)) {
                    counts.merge(asked.verdict(), 1, Integer::sum);
                    if (given.contains("--misses") && !asked.verdict().name().startsWith("RIGHT")) tell(asked);
                }
            System.out.println(Path.of(file).getFileName() + ": " + counts);
        }
        System.exit(0);
    }

    private static void tell(ToldStory.Asked asked) {
        Answer answer = asked.answer();
        System.out.printf(
                "%s: %s%n  %s%n",
                asked.verdict(), answer.question(), answer.abstained() ? answer.reason() : answer.text());
        answer.before().ifPresent(before -> System.out.println("  before: " + before.text()));
        answer.otherwise()
                .forEach(other ->
                        System.out.println("  otherwise: " + other.said().text()));
        answer.nearest().forEach(near -> System.out.println("  near: " + near.text()));
    }
}
