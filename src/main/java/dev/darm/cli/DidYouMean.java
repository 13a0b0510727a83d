package dev.darm.cli;

import dev.darm.node.KnownKeys;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.UnmatchedArgumentException;

/** The command or option that was probably meant by a word that is neither: by habit, or by Levenshtein's distance. */
final class DidYouMean {

    /** The commands of DARM by the names that they have elsewhere. */
    private static final Map<String, String> HABITS = Map.ofEntries(
            Map.entry("start", "up"),
            Map.entry("stop", "down"),
            Map.entry("search", "recall"),
            Map.entry("find", "recall"),
            Map.entry("add", "ingest"),
            Map.entry("import", "ingest"),
            Map.entry("feed", "ingest"),
            Map.entry("remember", "ingest -"),
            Map.entry("tell", "ingest -"),
            Map.entry("watch", "ingest --watch"),
            Map.entry("delete", "forget"),
            Map.entry("remove", "withdraw"),
            Map.entry("correct", "feedback"),
            Map.entry("why", "history"),
            Map.entry("backup", "chain backup"),
            Map.entry("restore", "chain restore"));

    private DidYouMean() {}

    static Optional<String> of(UnmatchedArgumentException failure) {
        if (failure.getUnmatched().isEmpty()) return Optional.empty();
        String word = failure.getUnmatched().getFirst().replaceFirst("=.*", "");
        CommandLine command = failure.getCommandLine();
        String habit = HABITS.get(word);
        if (command.getParent() == null && habit != null) return Optional.of(habit);
        List<String> known = new ArrayList<>();
        if (word.startsWith("-"))
            command.getCommandSpec().options().forEach(option -> known.addAll(List.of(option.names())));
        else known.addAll(command.getSubcommands().keySet());
        return known.stream()
                .min(Comparator.comparingInt(name -> KnownKeys.distance(word, name)))
                .filter(name ->
                        KnownKeys.distance(word, name) <= mostSlips(bare(word).length()));
    }

    /** Half of a word, and two letters that changed places in a short one. */
    private static int mostSlips(int length) {
        return length == 3 ? 2 : length / 2;
    }

    private static String bare(String option) {
        return option.replaceFirst("^-+", "");
    }
}
