package dev.darm.agent.team;

import java.util.ArrayList;
import java.util.List;

/**
 * A task as a layer that splits it reads it: the first paragraph says what is to be done, and each agent gets that with a piece of the rest.
 *
 * @param question by which memory is searched and a model chosen: a short task whole, of a long one its beginning and a question at its end
 * @param instruction the first paragraph, as far as it takes no more than half a piece
 * @param isInstructionCut whether it takes more, in a task that is split
 * @param pieces at least one; a task that fits is its only piece
 */
record TaskPieces(String question, String instruction, boolean isInstructionCut, List<String> pieces) {

    private static final int LONGEST_QUESTION = 1_000;

    /** @param capacity the characters that one agent can read */
    static TaskPieces of(String task, int capacity) {
        int blank = task.indexOf("\n\n");
        int paragraph = blank < 0 ? Math.min(task.length(), LONGEST_QUESTION) : blank;
        String instruction = task.substring(0, Math.min(paragraph, capacity / 2));
        String question = question(task, instruction);
        if (task.length() <= capacity) return new TaskPieces(question, instruction, false, List.of(task));
        int room = capacity - instruction.length();
        List<String> pieces = new ArrayList<>();
        for (int from = instruction.length(); from < task.length(); ) {
            int end = end(task, from, Math.min(task.length(), from + room));
            pieces.add(instruction + "\n\n" + task.substring(from, end).strip());
            from = end;
        }
        return new TaskPieces(question, instruction, instruction.length() < blank, pieces);
    }

    /** Tasks that begin alike, with rules or examples, differ in their end. */
    private static String question(String task, String instruction) {
        if (task.length() <= LONGEST_QUESTION) return task;
        String last = task.substring(task.lastIndexOf('\n') + 1);
        String asked = last.endsWith("?") && last.length() <= LONGEST_QUESTION / 2 ? "\n" + last : "";
        return instruction.substring(0, Math.min(instruction.length(), LONGEST_QUESTION - asked.length())) + asked;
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
