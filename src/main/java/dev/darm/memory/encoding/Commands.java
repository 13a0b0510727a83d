package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The commands of an example that has too many lines for a claim, in one line: those behind a prompt without what they print, or else all that is no comment. */
final class Commands {

    private static final String PROMPT = "$ ";

    private static final Pattern CONTINUED = Pattern.compile("(?:[\\\\|]|&&)$");

    /** An example with more is a program. */
    private static final int MOST = 8;

    private Commands() {}

    /**
     * Empty where they are too many or too long for a claim: a part of them would be a wrong answer.
     *
     * @param code without its fences
     */
    static Optional<String> of(List<String> code) {
        boolean prompted = code.stream().anyMatch(line -> line.strip().startsWith(PROMPT));
        List<String> commands = new ArrayList<>();
        OpenLines open = new OpenLines();
        String before = "";
        for (String written : OpenLines.withClosedComments(code)) {
            String line = written.strip();
            // what a command prints may look like anything
            boolean goesOn = !before.isEmpty()
                    && !line.isEmpty()
                    && (prompted
                            ? CONTINUED.matcher(before).find()
                            : !line.startsWith("#") && open.goesOn(before, line));
            if (prompted) before = "";
            boolean command = goesOn || (prompted ? line.startsWith(PROMPT) : !line.isEmpty() && !line.startsWith("#"));
            if (!command) continue;
            if (commands.size() > MOST
                    || line.length() > ClaimExtractor.CODE_CHARS
                    || !prompted && !goesOn && isNested(written, code.getFirst())) return Optional.empty();
            String words =
                    Texts.withoutClosing(line.startsWith(PROMPT) ? line.substring(PROMPT.length()) : line, " \\");
            commands.add(goesOn ? commands.removeLast() + " " + words : words);
            if (commands.getLast().length() > ClaimExtractor.CODE_CHARS) return Optional.empty();
            before = line;
        }
        String all = String.join("; ", commands);
        // what stands behind another prompt may be the command, and the rest what it prints
        if (!prompted
                && code.stream()
                        .anyMatch(line ->
                                ClaimExtractor.PROMPT.matcher(line.strip()).find())
                && !ClaimExtractor.isForAShell("", all)) return Optional.empty();
        if (!prompted && ClaimExtractor.PROMPT.matcher(all).find()) return Optional.empty();
        return all.isBlank() || commands.size() > MOST || all.length() > ClaimExtractor.CODE_CHARS
                ? Optional.empty()
                : Optional.of(all);
    }

    /** Indentation within an example means something that one line cannot say. */
    private static boolean isNested(String line, String first) {
        return BlockMarks.indent(line) > BlockMarks.indent(first);
    }
}
