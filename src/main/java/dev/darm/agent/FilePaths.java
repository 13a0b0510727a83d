package dev.darm.agent;

import dev.darm.memory.recall.Candidate;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The paths of files as the answer to where a file is. "Specify a location for the config file" has every word of that question, and the reranker finds it as likely
 * as the sentence that names {@code /etc/lamp.conf}.
 */
final class FilePaths {

    private static final Pattern ASKS = Pattern.compile(
            "(?i)\\W*+where\\b.{0,200}?\\b(?:files?|config(?:uration)?s?|settings|logs?|databases?|cache|backups?|data|director(?:y|ies)|folders?|sockets?|installed|\\w+\\.\\p{L}{2,4})\\b");

    /** From the root, the home folder, a variable or a drive on. */
    private static final Pattern PATH =
            Pattern.compile("(?<![\\w:/.<*-])(?:(?:~|\\$\\{?\\w++}?)?/|(?:%\\w++%|\\p{Lu}:)\\\\)[\\p{L}.][\\w.-]++");

    /** How likely the reranker must find a claim for its path to be the one that is asked for. Chosen on manuals, as the gains are. */
    private static final double LIKELY = 0.8;

    private static final double WITH_ONE = 0.25;
    private static final double WITHOUT = -0.75;

    private FilePaths() {}

    /** Whether {@code question} asks where a file is, and {@code answer} names no path: another claim may. */
    static boolean lacksOne(String question, Candidate answer) {
        return ASKS.matcher(question).lookingAt() && !hasOne(question, answer);
    }

    /** For each of {@code candidates}, −1 to 1: above 0 where it likely has the path that is asked for, below where only another one does. */
    static double[] gains(String question, List<Candidate> candidates) {
        if (!ASKS.matcher(question).lookingAt() || candidates.stream().noneMatch(one -> tellsIt(question, one)))
            return new double[candidates.size()];
        return candidates.stream()
                .mapToDouble(one -> tellsIt(question, one) ? WITH_ONE : hasOne(question, one) ? 0 : WITHOUT)
                .toArray();
    }

    private static boolean tellsIt(String question, Candidate candidate) {
        return candidate.likely().orElse(0) >= LIKELY && hasOne(question, candidate);
    }

    private static boolean hasOne(String question, Candidate candidate) {
        return PATH.matcher(candidate.claim().text()).results().anyMatch(path -> !question.contains(path.group()));
    }
}
