package dev.darm.agent.team;

import java.util.ArrayList;
import java.util.List;

/**
 * A task as a layer that splits it reads it: the first paragraph says what is to be done, and each agent gets that with a piece of the rest.
 *
 * @param question by which memory is searched and a model chosen: a short task whole, of a long one its beginning and a question at its end
 * @param instruction the first paragraph; the question where that takes more than half a piece
 * @param isInstructionCut whether it does, in a task that is split
 * @param pieces at least one; a task that fits is its only piece
 */
record TaskPieces(String question, String instruction, boolean isInstructionCut, List<String> pieces) {

    private static final int LONGEST_QUESTION = 1_000;

    /** @param capacity the characters that one agent can read */
    static TaskPieces of(String task, int capacity) {
        int blank = task.indexOf("\n\n");
        int paragraph = blank < 0 ? task.length() : blank;
        String question = question(task, paragraph);
        // a first paragraph of that length is the text itself, as a log is
        boolean whole = blank >= 0 && paragraph <= capacity / 2;
        String instruction =
                whole ? task.substring(0, paragraph) : question.substring(0, Math.min(question.length(), capacity / 2));
        if (task.length() <= capacity) return new TaskPieces(question, instruction, false, List.of(task));
        int room = capacity - instruction.length();
        List<String> pieces = new ArrayList<>();
        for (int from = task.startsWith(instruction) ? instruction.length() : 0; from < task.length(); ) {
            int end = end(task, from, Math.min(task.length(), from + room));
            pieces.add(instruction + "\n\n" + task.substring(from, end).strip());
            from = end;
        }
        return new TaskPieces(question, instruction, blank >= 0 && !whole, pieces);
    }

    /** Tasks that begin alike, with rules or examples, differ in their end. */
    private static String question(String task, int paragraph) {
        if (task.length() <= LONGEST_QUESTION) return task;
        String last = task.substring(task.lastIndexOf('\n') + 1);
        String asked = last.endsWith("?") && last.length() <= LONGEST_QUESTION / 2 ? "\n" + last : "";
        return task.substring(0, Math.min(paragraph, LONGEST_QUESTION - asked.length())) + asked;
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
