package dev.darm.cli;

import dev.darm.cli.conversion.FedInput;
import dev.darm.cli.conversion.FileReading;
import dev.darm.cli.conversion.NotConverted;
import dev.darm.gateway.port.Oddities;
import dev.darm.gateway.port.Plural;
import dev.darm.memory.encoding.DocumentReader;
import dev.darm.memory.encoding.TextCoverage;
import dev.darm.memory.knowledge.Deception;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Shows line by line what the nodes would read in files, and what they would leave out, without a node. */
final class DryRun {

    private record Shown(int line, String words) {}

    private final PrintWriter out;
    private int claims;
    private int leftOut;
    private int namedButSkipped;

    DryRun(PrintWriter out) {
        this.out = out;
    }

    /** Ends as feeding would: with {@link ExitCode#BAD_INPUT} when a file that was named cannot be read. */
    ExitCode show(List<String> paths) {
        List<FedInput> inputs = new ArrayList<>();
        for (String path : paths) inputs.addAll(inputs(path));
        try (FileReading reading = new FileReading()) {
            for (FedInput input : inputs) {
                try {
                    reading.read(input, text -> show(input, text), rest -> out.println("  not read: " + rest.words()));
                } catch (NotConverted e) {
                    skipped(input, e.reason());
                }
            }
        }
        out.printf(
                "%s: %s, and %s left out. Nothing was fed.%n",
                Plural.of(inputs.size(), "file"), Plural.of(claims, "claim"), Plural.of(leftOut, "line"));
        out.flush();
        return namedButSkipped == 0 ? ExitCode.OK : ExitCode.BAD_INPUT;
    }

    private List<FedInput> inputs(String name) {
        if (name.equals("-")) return List.of(FedInput.standard(Instant.now()));
        return FedInput.allAt(Path.of(name), out);
    }

    private void show(FedInput input, FileReading.Text text) {
        switch (text.read()) {
            case DocumentReader.Unreadable(String reason) -> skipped(input, reason);
            case DocumentReader.Readable readable -> {
                out.println(text.uri());
                show(TextCoverage.of(text.uri(), text.text(), readable));
                readable.leftOut().ifPresent(why -> out.println("  " + why));
                Oddities.of(readable, Instant.now()).ifPresent(odd -> out.println("  " + odd));
            }
        }
    }

    private void show(TextCoverage coverage) {
        claims += coverage.claims().size();
        leftOut += coverage.lost();
        Stream.concat(
                        coverage.claims().stream()
                                .map(one -> new Shown(
                                        one.source().line(),
                                        "claim     " + one.claim().text())),
                        coverage.leftOut().stream().map(line -> new Shown(line.number(), label(line) + line.text())))
                .sorted(Comparator.comparingInt(Shown::line))
                .forEach(one -> out.printf("%6d  %s%n", one.line(), Deception.shown(one.words())));
    }

    private static String label(TextCoverage.Line line) {
        return switch (line.kind()) {
            case QUESTION -> "question  ";
            case LEAD_IN -> "lead-in   ";
            case TEXT, CODE -> "LEFT OUT  ";
        };
    }

    private void skipped(FedInput input, String reason) {
        out.printf("%s%n  skipped: %s%n", input.uri(), reason);
        if (input.named()) namedButSkipped++;
    }
}
