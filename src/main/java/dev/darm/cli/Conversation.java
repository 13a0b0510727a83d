package dev.darm.cli;

import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.StateFolder;
import dev.darm.node.ExitCode;
import dev.darm.node.files.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The questions of one conversation, so that the next may say "it": a file of this user, a line a question, the latest last. It lies in
 * {@code $XDG_STATE_HOME/darm} or {@code ~/.local/state/darm}.
 */
final class Conversation {

    private static final int KEPT = 5;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,63}");

    private final Path file;

    /** @throws Failure when {@code name} is no name for a file */
    Conversation(String name) {
        if (!NAME.matcher(name).matches())
            throw new Failure(
                    ExitCode.USAGE, "--session: expected 1 to 64 letters, digits, '-', '_' or '.', found " + name);
        this.file = StateFolder.path().resolve("session-" + name);
    }

    /** The latest questions, the last one last; none when the conversation begins. */
    List<String> questions() {
        if (!Files.exists(file)) return List.of();
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new Failure(ExitCode.DATA, "cannot read the session " + file + ": " + Reason.of(e));
        }
    }

    /** @param followsUp whether it takes its subject from an earlier one, which it then must not push out */
    void add(String question, boolean followsUp) {
        List<String> all = new ArrayList<>(questions());
        if (followsUp && all.size() >= 2 * KEPT) all.removeLast();
        all.add(question.replaceAll("\\s+", " "));
        try {
            Files.createDirectories(file.getParent());
            Files.write(file, followsUp ? all : all.subList(Math.max(0, all.size() - KEPT), all.size()));
        } catch (IOException e) {
            throw new Failure(ExitCode.DATA, "cannot keep the session " + file + ": " + Reason.of(e));
        }
    }
}
