package dev.darm.agent.team;

import java.util.ArrayList;
import java.util.List;

/**
 * A task as a layer that splits it reads it: the first paragraph says what is to be done, and each agent gets that with a piece of the rest.
 *
 * @param question the first paragraph, as far as it is short
 * @param pieces at least one; a task that fits is its only piece
 */
record TaskPieces(String question, List<String> pieces) {

    private static final int LONGEST_QUESTION = 1_000;

    /** @param capacity the characters that one agent can read */
    static TaskPieces of(String task, int capacity) {
        int blank = task.indexOf("\n\n");
        String question = task.substring(
                0, Math.min(blank < 0 ? task.length() : blank, Math.min(LONGEST_QUESTION, capacity / 2)));
        if (task.length() <= capacity) return new TaskPieces(question, List.of(task));
        int room = capacity - question.length();
        List<String> pieces = new ArrayList<>();
        for (int from = question.length(); from < task.length(); ) {
            int end = end(task, from, Math.min(task.length(), from + room));
            pieces.add(question + "\n\n" + task.substring(from, end).strip());
            from = end;
        }
        return new TaskPieces(question, pieces);
    }

    /** Behind a paragraph, a line or a word of the second half, where one ends there. */
    private static int end(String task, int from, int latest) {
        if (latest == task.length()) return latest;
        String window = task.substring(from, latest);
        for (String gap : List.of("\n\n", "\n", " ")) {
            int at = window.lastIndexOf(gap);
            if (at > window.length() / 2) return from + at + gap.length();
        }
        return latest;
    }
}
