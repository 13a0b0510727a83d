package dev.darm.agent;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.memory.encoding.Update;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * Makes the weights of {@link Update} from {@linkplain ToldStory stories}: {@code <weights> <stories>…}. A story says which sentences are outdated, but not by which: that
 * is taken to be the later one that the weights of the round before like best.
 */
final class UpdateTraining {

    private static final double PENALTY = 10;
    private static final int ROUNDS = 3;

    private static final List<String> NAMES = List.copyOf(Update.signs("a", "b").keySet());

    /** A sentence, by its signs beside each later one of its story. */
    private record Lesson(boolean outdated, List<double[]> later) {}

    private UpdateTraining() {}

    public static void main(String[] args) throws IOException {
        List<Path> files =
                List.of(args).subList(1, args.length).stream().map(Path::of).toList();
        List<Lesson> lessons = new ArrayList<>();
        for (Path file : files)
            for (ToldStory story : ToldStory.in(Files.readString(file))) lessons.addAll(lessons(story));
        Ranker.Logistic model = fit(lessons, UpdateTraining::atFirstSight);
        for (int round = 1; round < ROUNDS; round++) model = fit(lessons, model::score);

        ObjectNode json = new ObjectMapper().createObjectNode().put("version", 1);
        json.put(
                "learned from",
                String.join(
                        ", ",
                        files.stream()
                                .map(file -> file.getFileName().toString())
                                .toList()));
        RankerTraining.write(json.put("bias", Math.round(model.bias() * 1e4) / 1e4), model.weights(), NAMES);
        Files.writeString(Path.of(args[0]), json.toPrettyString() + "\n");
        System.out.println(lessons.size() + " sentences, "
                + lessons.stream().filter(Lesson::outdated).count() + " outdated");
    }

    /** Before there are weights: the same said of a sibling has most words in common, and is no update. */
    private static double atFirstSight(double[] signs) {
        return signs[NAMES.indexOf("all-said-again")]
                + 0.3 * signs[NAMES.indexOf("same")]
                - 0.4 * signs[NAMES.indexOf("no-change-told")]
                - signs[NAMES.indexOf("another-without-a-change")]
                - 0.5 * signs[NAMES.indexOf("sibling")];
    }

    private static List<Lesson> lessons(ToldStory story) {
        List<String> told =
                story.lines().stream().filter(line -> !line.startsWith("?")).toList();
        List<Lesson> lessons = new ArrayList<>();
        for (int at = 0; at + 1 < told.size(); at++) {
            String earlier = told.get(at).substring(2);
            lessons.add(new Lesson(
                    told.get(at).startsWith("~"),
                    told.subList(at + 1, told.size()).stream()
                            .map(later -> Update.signs(later.substring(2), earlier).values().stream()
                                    .mapToDouble(Double::doubleValue)
                                    .toArray())
                            .toList()));
        }
        return lessons;
    }

    private static Ranker.Logistic fit(List<Lesson> lessons, ToDoubleFunction<double[]> liking) {
        List<double[]> signs = new ArrayList<>();
        List<Boolean> updates = new ArrayList<>();
        for (Lesson lesson : lessons) {
            double[] update = Collections.max(lesson.later, Comparator.comparingDouble(liking));
            for (double[] later : lesson.later) {
                signs.add(later);
                updates.add(lesson.outdated && later == update);
            }
        }
        return Regression.fit(signs, updates, PENALTY);
    }
}
