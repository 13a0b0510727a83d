package dev.darm.agent;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.encoder.Sentences;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.Question;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the weights of {@link Remedies}: {@code <weights> <folder of a set of questions>…}. */
final class RemedyTraining {

    private static final double TOPIC_PENALTY = 5;
    private static final double CLAIM_PENALTY = 30;

    private record Lesson(Map<String, Double> signs, boolean right) {}

    private final List<Lesson> topics = new ArrayList<>();
    private final List<Lesson> claims = new ArrayList<>();

    private RemedyTraining() {}

    public static void main(String[] args) throws IOException {
        train(Path.of(args[0]), Stream.of(args).skip(1).map(Path::of).toList(), new Sentences());
    }

    static void train(Path weights, List<Path> sets, Sentences sentences) throws IOException {
        RemedyTraining reading = new RemedyTraining();
        RemedyTraining words = new RemedyTraining();
        for (Path set : sets) {
            Quiz.ask(set, Quiz.Part.WHOLE, sentences, asked -> reading.learn(asked, asked.found()));
            Quiz.ask(set, Quiz.Part.WHOLE, asked -> words.learn(asked, asked.unread()));
        }
        ObjectNode json = new ObjectMapper().createObjectNode().put("version", 1);
        json.put(
                "learned from",
                sets.stream().map(set -> set.getFileName().toString()).collect(Collectors.joining(", ")));
        reading.write(json.putObject("reading"));
        words.write(json.putObject("words"));
        Files.writeString(weights, json.toPrettyString() + "\n");
    }

    private void learn(Quiz.Asked asked, Found.Context found) {
        Question question = found.question(asked.question());
        Ranker.Judgement usual = Ranker.shipped().judge(question, found.candidates(), found.weights());
        if (!Remedies.areAskedFor(question, usual)) return;
        for (RemedySigns.Option option : new RemedySigns(question, usual, found.weights()).options()) {
            boolean right = option.topic().stream()
                    .anyMatch(one -> asked.isRight(one.claim().text()));
            if (option.claim().equals(option.topic().getFirst())) topics.add(new Lesson(option.ofTopic(), right));
            if (right)
                claims.add(new Lesson(
                        option.own(), asked.isRight(option.claim().claim().text())));
        }
    }

    private void write(ObjectNode to) {
        write(to.putObject("topic"), topics, TOPIC_PENALTY);
        write(to.putObject("claim"), claims, CLAIM_PENALTY);
    }

    private static void write(ObjectNode to, List<Lesson> lessons, double penalty) {
        Ranker.Logistic fitted = Regression.fit(
                lessons.stream().map(one -> Remedies.numbers(one.signs)).toList(),
                lessons.stream().map(Lesson::right).toList(),
                penalty);
        RankerTraining.write(to, fitted, List.copyOf(lessons.getFirst().signs.keySet()));
    }
}
