package dev.darm.agent;

import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.encoding.Terms;
import dev.darm.memory.encoding.TranslationModel;
import dev.darm.memory.recall.QueryLikelihood;
import dev.darm.memory.recall.Question;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Makes the {@link TranslationModel}: {@code <file> <thesaurus> <table or notes>…}. It is IBM Model 1 (Brown et al. 1993), fitted by expectation and maximisation to the questions of
 * tables such as {@code answers.tsv} and of {@link NotesWithQuestions}; what the thesaurus says is added to that.
 *
 * <p>A line of the thesaurus is {@code word or two of a question | words for the same | words that hint at it}.
 */
final class TranslationTraining {

    private static final int ROUNDS = 5;

    /** Each term of an answer counts as if it had brought nothing about so many times more: one that was seldom seen says little. Chosen on manuals, as are the next four. */
    private static final double PRIOR = 8;

    private static final double LEAST = 0.002;
    private static final double SAME = 0.15;
    private static final double HINTS = 0.04;

    /** The share of these by which the thesaurus counts from right to left. */
    private static final double BACKWARDS = 0.3;

    private static final int MOST_ANSWERS = 3;

    /** In fewer answers or questions, a term is mostly the name of something. */
    private static final double SELDOM = 2;

    /** Stands in each answer, and brings about the terms that no other does. */
    private static final String NOTHING = "";

    /** @param weight 1, shared among the answers to a question */
    private record Lesson(List<String> asked, List<String> said, double weight) {}

    private final Map<String, Map<String, Double>> thesaurus = new TreeMap<>();
    private final List<Lesson> lessons = new ArrayList<>();

    public static void main(String[] args) throws IOException {
        TranslationTraining training = new TranslationTraining();
        Files.readAllLines(Path.of(args[1])).forEach(training::lookUp);
        for (String file : List.of(args).subList(2, args.length))
            if (file.endsWith(".tsv")) training.table(Path.of(file));
            else training.notes(Path.of(file));
        try (OutputStream file = new BufferedOutputStream(Files.newOutputStream(Path.of(args[0])))) {
            TranslationModel.write(training.entries(), file);
        }
    }

    /** Takes in a line of the thesaurus, which comes before the questions. */
    void lookUp(String line) {
        String[] columns = line.split("\\|", -1);
        if (columns.length != 3) throw new IllegalArgumentException("expected three columns in the thesaurus: " + line);
        String asked = String.join(" ", Terms.of(columns[0]));
        for (int column = 1; column < columns.length; column++)
            for (String said : Terms.carrying(columns[column])) {
                if (said.equals(asked)) continue;
                double probability = column == 1 ? SAME : HINTS;
                row(thesaurus, asked).merge(said, probability, Math::max);
                if (!asked.contains(" ")) row(thesaurus, said).merge(asked, BACKWARDS * probability, Math::max);
            }
    }

    private void table(Path table) throws IOException {
        NavigableMap<String, ExtractedClaim> known = Quiz.claimsById(table.resolveSibling(""));
        for (String line : Files.readAllLines(table)) {
            String[] fields = line.split("\t");
            List<ExtractedClaim> answers =
                    Quiz.named(fields[0], known).stream().limit(MOST_ANSWERS).toList();
            for (ExtractedClaim one : answers)
                learn(fields[1], one.source().uri(), one.heading(), one.claim().text(), 1.0 / answers.size());
        }
    }

    private void notes(Path file) throws IOException {
        for (String line : Files.readAllLines(file)) {
            String[] parts = line.split(" \\| ");
            if (parts.length == 2) learn(parts[1], "", "", parts[0], 1);
        }
    }

    void learn(String question, String uri, String heading, String answer, double weight) {
        lessons.add(new Lesson(
                QueryLikelihood.termsOf(Question.of(question), uri, thesaurus::containsKey),
                Stream.concat(Stream.of(NOTHING), QueryLikelihood.termsOf(heading, answer).stream())
                        .toList(),
                weight));
    }

    SortedMap<String, TranslationModel.Entry> entries() {
        Map<String, Double> times = new HashMap<>();
        Map<String, Double> answers = new HashMap<>();
        for (Lesson lesson : lessons) {
            lesson.asked.forEach(term -> times.merge(term, lesson.weight, Double::sum));
            lesson.said.forEach(term -> answers.merge(term, lesson.weight, Double::sum));
        }
        answers.remove(NOTHING);
        Map<String, Map<String, Double>> table = new HashMap<>();
        for (int round = 0; round < ROUNDS; round++) table = improved(table);
        table.keySet().removeIf(asked -> times.getOrDefault(asked, 0.0) < SELDOM);
        for (Map<String, Double> row : table.values())
            row.entrySet().removeIf(one -> one.getValue() < LEAST || answers.getOrDefault(one.getKey(), 0.0) < SELDOM);
        for (var one : thesaurus.entrySet()) {
            Map<String, Double> row = row(table, one.getKey());
            one.getValue().forEach((said, probability) -> row.merge(said, probability, Double::sum));
        }
        SortedMap<String, TranslationModel.Entry> entries = new TreeMap<>();
        table.forEach((asked, row) -> entries.put(
                asked,
                new TranslationModel.Entry((int) Math.round(times.getOrDefault(asked, 0.0)), new TreeMap<>(row))));
        return entries;
    }

    /** One round: each term of a question is shared out among those of its answer, as {@code table} has it; at first in equal parts. */
    private Map<String, Map<String, Double>> improved(Map<String, Map<String, Double>> table) {
        Map<String, Map<String, Double>> counts = new HashMap<>();
        Map<String, Double> brought = new HashMap<>();
        for (Lesson lesson : lessons)
            for (String asked : lesson.asked) {
                Map<String, Double> row = table.getOrDefault(asked, Map.of());
                double all = lesson.said.stream()
                        .mapToDouble(said -> row.getOrDefault(said, 1.0))
                        .sum();
                for (String said : lesson.said) {
                    double share = lesson.weight * row.getOrDefault(said, 1.0) / all;
                    row(counts, asked).merge(said, share, Double::sum);
                    brought.merge(said, share, Double::sum);
                }
            }
        for (Map<String, Double> row : counts.values())
            row.replaceAll((said, count) -> count / (brought.getOrDefault(said, 0.0) + PRIOR));
        return counts;
    }

    private static Map<String, Double> row(Map<String, Map<String, Double>> table, String asked) {
        return table.computeIfAbsent(asked, none -> new HashMap<>());
    }
}
