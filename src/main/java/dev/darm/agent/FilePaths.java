package dev.darm.agent;

import dev.darm.memory.encoding.Texts;
import dev.darm.memory.recall.Candidate;
import java.util.Collections;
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
    private static final Pattern PATH = Pattern.compile(
            "(?<![\\w:/.<*-])(?:(?:~|\\$\\{?\\w++}?)?/|(?:%\\w++%|\\p{Lu}:)\\\\)[\\p{L}.][\\w./\\\\-]++");

    /** A folder may stand on a shelf. */
    private static final Pattern ELSEWHERE = Pattern.compile(
            "\\b(?:is|are|lies?|stands?|hangs?|sits?|kept|filed) (?:in|on|at|under|behind|beside|next to) (?:the|my|our|a|room) ");

    /** How likely the reranker must find a claim for its path to be the one that is asked for. Chosen on manuals, as the gains are. */
    private static final double LIKELY = 0.8;

    private static final double WITH_ONE = 0.25;
    private static final double WITHOUT = -0.75;

    private FilePaths() {}

    /** Whether {@code question} asks where a file is, and {@code answer} names no path, nor any other place: another claim may. */
    static boolean lacksOne(String question, Candidate answer) {
        return ASKS.matcher(question).lookingAt() && !hasOne(question, answer) && !isElsewhere(answer);
    }

    /** For each of {@code candidates}, −1 to 1: above 0 where it likely has the path that is asked for, below where only another one does. */
    static double[] gains(String question, List<Candidate> candidates) {
        if (!ASKS.matcher(question).lookingAt()
                || candidates.stream().noneMatch(one -> tellsIt(question, one))
                || candidates.stream().anyMatch(one -> isLikely(one) && isElsewhere(one) && !hasOne(question, one)))
            return new double[candidates.size()];
        return candidates.stream()
                .mapToDouble(one ->
                        tellsIt(question, one) ? gain(question, one, candidates) : hasOne(question, one) ? 0 : WITHOUT)
                .toArray();
    }

    /** Two claims with one path are no rivals, though the ranker takes them for such. */
    private static double gain(String question, Candidate one, List<Candidate> all) {
        List<String> its = paths(question, one);
        boolean confirmed = all.stream()
                .anyMatch(other ->
                        !other.equals(one) && isLikely(other) && !Collections.disjoint(its, paths(question, other)));
        return confirmed ? 2 * WITH_ONE : WITH_ONE;
    }

    private static boolean tellsIt(String question, Candidate candidate) {
        return isLikely(candidate) && hasOne(question, candidate);
    }

    private static boolean isLikely(Candidate candidate) {
        return candidate.likely().orElse(0) >= LIKELY;
    }

    private static boolean isElsewhere(Candidate candidate) {
        return ELSEWHERE.matcher(candidate.claim().text()).find();
    }

    private static boolean hasOne(String question, Candidate candidate) {
        return !paths(question, candidate).isEmpty();
    }

    private static List<String> paths(String question, Candidate candidate) {
        return PATH.matcher(candidate.claim().text())
                .results()
                .map(path -> Texts.withoutClosing(path.group(), "./"))
                .filter(path -> !question.contains(path))
                .toList();
    }
}
