package dev.darm.agent;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.memory.encoding.Encoder;
import dev.darm.memory.recall.Care;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.MemoryFilter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Makes the weights of {@link Relevance}: those under which a right candidate is drawn most likely, each by the exponential of its sum (a conditional logit, McFadden 1974). */
final class RelevanceTraining {

    private static final int WANTED = 10;
    private static final int STEPS = 1_500;
    private static final double RATE = 0.05;

    /** On the squared weights, for each question. */
    private static final double PENALTY = 2e-4;

    /** @param signs of each candidate: those for documents, then those for chats */
    private record Lesson(List<double[]> signs, List<Boolean> right) {}

    private final Map<Relevance.Evidence, List<Lesson>> lessons = new EnumMap<>(Relevance.Evidence.class);

    private RelevanceTraining() {}

    /** Writes them into {@code folder}, as the {@code quizzes} teach them. */
    static void write(Path folder, List<Path> quizzes, Encoder sentences) throws IOException {
        RelevanceTraining training = new RelevanceTraining();
        for (Path quiz : quizzes) {
            Quiz.ask(quiz, Quiz.Part.WHOLE, asked -> training.learn(asked, Care.FULL));
            Quiz.ask(quiz, Quiz.Part.WHOLE, sentences, asked -> {
                training.learn(asked, Care.FULL);
                training.learn(asked, Care.quickFor(WANTED));
            });
        }
        ObjectNode model = new ObjectMapper().createObjectNode().put("version", 1);
        model.put(
                "learned from",
                quizzes.stream().map(quiz -> quiz.getFileName().toString()).collect(Collectors.joining(", ")));
        int count = Relevance.NAMES.size();
        training.lessons.forEach((evidence, all) -> {
            List<Double> weights = Arrays.stream(fit(all)).boxed().toList();
            ObjectNode both = model.putObject(evidence.key());
            RankerTraining.write(both.putObject("documents"), weights.subList(0, count), Relevance.NAMES);
            RankerTraining.write(both.putObject("chats"), weights.subList(count, 2 * count), Relevance.NAMES);
            System.out.println(Relevance.FILE + ", " + evidence.key() + ": " + all.size() + " lessons");
        });
        Files.writeString(
                folder.resolve(Relevance.FILE),
                new ObjectMapper().writerWithDefaultPrettyPrinter().writeValueAsString(model) + "\n");
    }

    private void learn(Quiz.Asked asked, Care care) {
        if (!asked.fed() || !(search(asked, care) instanceof Found.Context found)) return;
        List<Boolean> right = found.candidates().stream()
                .map(one -> asked.isRight(one.claim().text()))
                .toList();
        if (!right.contains(true)) return;
        Relevance relevance = new Relevance(asked.question(), found);
        List<double[]> signs = relevance.signs(WANTED).stream()
                .map(one -> mixed(one, relevance.messages()))
                .toList();
        lessons.computeIfAbsent(relevance.evidence(), none -> new ArrayList<>()).add(new Lesson(signs, right));
    }

    private static Found search(Quiz.Asked asked, Care care) {
        try {
            return asked.memory().glance(asked.question(), care, MemoryFilter.NONE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static double[] mixed(double[] signs, double messages) {
        double[] both = new double[2 * signs.length];
        for (int i = 0; i < signs.length; i++) {
            both[i] = (1 - messages) * signs[i];
            both[signs.length + i] = messages * signs[i];
        }
        return both;
    }

    /** By Adam (Kingma and Ba 2015), over all lessons in each step. */
    private static double[] fit(List<Lesson> lessons) {
        double[] weights = new double[2 * Relevance.NAMES.size()];
        double[] mean = new double[weights.length];
        double[] square = new double[weights.length];
        for (int step = 0; step < STEPS; step++) {
            double[] slope = new double[weights.length];
            for (Lesson lesson : lessons) addSlope(lesson, weights, slope);
            for (int i = 0; i < weights.length; i++) {
                double one = slope[i] / lessons.size() + 2 * PENALTY * weights[i];
                mean[i] += 0.1 * (one - mean[i]);
                square[i] += 0.01 * (one * one - square[i]);
                weights[i] -= RATE * (1 - (double) step / STEPS) * mean[i] / (Math.sqrt(square[i]) + 1e-9);
            }
        }
        return weights;
    }

    private static void addSlope(Lesson lesson, double[] weights, double[] slope) {
        double[] odds = new double[lesson.signs.size()];
        double all = 0;
        double right = 0;
        for (int place = 0; place < odds.length; place++) {
            double sum = 0;
            for (int i = 0; i < weights.length; i++)
                sum += weights[i] * lesson.signs.get(place)[i];
            odds[place] = Math.exp(sum);
            all += odds[place];
            if (lesson.right.get(place)) right += odds[place];
        }
        for (int place = 0; place < odds.length; place++) {
            double share = odds[place] / all - (lesson.right.get(place) ? odds[place] / right : 0);
            for (int i = 0; i < slope.length; i++)
                slope[i] += share * lesson.signs.get(place)[i];
        }
    }
}
