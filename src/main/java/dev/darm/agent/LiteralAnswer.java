package dev.darm.agent;

import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.Question;

/**
 * The test whether words settle a question, so that no reranker has to read, which takes ten times as long and more. That the words are sure is not enough, for they
 * were of "Start the spray in May" when asked what it costs: the claim must have every word of the question, and a thing of the kind that is asked for.
 */
final class LiteralAnswer {

    /** Chosen on notes, tables and manuals ({@code docs/performance.md}). */
    private static final double SURE = 0.9;

    private LiteralAnswer() {}

    /** Whether the best of what was {@code found} for {@code text}, and is not read yet, is such an answer. */
    static boolean isAmong(Found.Context found, String text, double caution) {
        Question question = found.question(text);
        // one word may mean anything, and the reranker knows what a slip stood for
        if (question.terms().size() < 2 || !found.meant().isEmpty()) return false;
        if (found.candidates().stream().noneMatch(one -> one.terms().containsAll(question.terms()))) return false;
        return Extraction.of(text, found, Math.max(caution, SURE)) instanceof Extraction.Supported answer
                && answer.candidate().terms().containsAll(question.terms())
                && new Fit(question).kind(answer.candidate()) != Kinds.Finding.MISSING;
    }
}
