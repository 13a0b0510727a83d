package dev.darm.cli;

import dev.darm.cli.conversion.FedInput;
import dev.darm.cli.conversion.FileReading;
import dev.darm.cli.deployment.CommandSilence;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.FolderFiles;
import dev.darm.cli.deployment.FolderFiles.Stamp;
import dev.darm.cli.deployment.Interruption;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.Progress;
import dev.darm.gateway.port.Plural;
import dev.darm.memory.claim.FedNames;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Feeds files and folders once, withdraws what is gone from the folders, and tells how it went. */
final class Ingestion {

    private static final int MOST_LISTED = 20;
    private static final Duration FOR_BUSY_NODES = Duration.ofSeconds(30);

    private final NodeApi api;
    private final PrintWriter out;
    private final PrintWriter err;
    private final List<FedInput> inputs = new ArrayList<>();
    private final Map<Path, Stamp> stamps = new HashMap<>();
    private final List<Path> gone = new ArrayList<>();
    private final LostLines lost = new LostLines();
    private boolean withdrawAll;

    Ingestion(NodeApi api, PrintWriter out, PrintWriter err) {
        this.api = api;
        this.out = out;
        this.err = err;
    }

    /** Withdraws what is gone also where most of a folder is. */
    Ingestion withdrawAll(boolean all) {
        withdrawAll = all;
        return this;
    }

    /**
     * The number of documents by outcome. {@code namedButSkipped} counts those that the user named one by one and that
     * were skipped or read in part only. {@code failed} counts those that the nodes could not store.
     */
    record Totals(int accepted, int unchanged, int skipped, int namedButSkipped, int failed) {}

    /** Feeds every path and prints the totals. */
    Totals feed(List<String> paths) throws InterruptedException {
        Optional<FedFiles> record = record();
        for (String path : paths) {
            if (path.equals("-")) inputs.add(FedInput.standard(Instant.now()));
            else collect(Path.of(path), record);
        }
        if (inputs.isEmpty() && gone.isEmpty())
            throw new Failure(
                    ExitCode.NO_INPUT, "no files in " + String.join(", ", paths) + "; hidden ones are left out");
        int files = inputs.size() + gone.size();
        AtomicInteger done = new AtomicInteger();
        Supplier<String> soFar = () -> "%d of %s are done. The same command feeds the rest; no file is added twice."
                .formatted(done.get(), Plural.of(files, "file"));
        try (var _ = Interruption.lastWord(err, soFar);
                FileReading reading = new FileReading();
                Progress progress = Progress.of("Ingest", files, err)) {
            Feeding feeding = new Feeding(api, reading, record, more -> {
                        done.addAndGet(more);
                        progress.step(more);
                    })
                    .telling(lost::lookAt);
            MovedFiles moved = new MovedFiles(api);
            record.ifPresent(fed -> moved.find(gone, stamps, fed, now()));
            gone.forEach(feeding::withdraw);
            List<FedInput> later = new ArrayList<>();
            try (var _ = CommandSilence.waitingFor(
                    () -> "the documents to be read and stored (%d of %d done)".formatted(done.get(), files))) {
                for (FedInput input : inputs) {
                    if (moved.waits(input.path(), now())) later.add(input);
                    else feeding.add(input);
                }
                feeding.send();
            }
            if (!later.isEmpty())
                err.printf(
                        "Moved: %s; fed when what was said under the old names is withdrawn …%n",
                        Plural.of(later.size(), "file"));
            err.flush();
            for (FedInput input : later) add(input, moved, feeding);
            feeding.send();
            progress.close();
            if (record.isEmpty() && inputs.stream().anyMatch(input -> !input.named()))
                err.println(
                        "darm: no node said which chain this is, so files that are gone were not looked for; feed the folder again.");
            return tell(feeding);
        } catch (Failure e) {
            if (done.get() > 0) err.println("darm: " + soFar.get());
            err.flush();
            throw e;
        }
    }

    /** The documents that {@link #feed} has sent or withdrawn; also unchanged ones, which may not be learned yet. */
    FedNames names() {
        return FedNames.of(Stream.concat(inputs.stream(), gone.stream().map(file -> FedInput.of(file, false)))
                .map(FedInput::uri)
                .toList());
    }

    private Optional<FedFiles> record() {
        try (var _ = CommandSilence.waitingFor("the nodes")) {
            return FedFiles.of(api, FedFiles.SOON).or(() -> FedFiles.of(api, FOR_BUSY_NODES));
        }
    }

    private static long now() {
        return System.nanoTime() / 1_000_000;
    }

    /** Feeds a file that was moved, as soon as memory has nothing left from its old name. */
    private static void add(FedInput input, MovedFiles moved, Feeding feeding) throws InterruptedException {
        while (moved.waits(input.path(), now())) Thread.sleep(MovedFiles.EVERY.toMillis());
        feeding.add(input);
    }

    private void collect(Path path, Optional<FedFiles> record) {
        if (Files.isRegularFile(path)) {
            inputs.add(FedInput.of(path, true));
        } else {
            FolderFiles there = FedInput.below(path, err);
            there.files().keySet().forEach(file -> inputs.add(FedInput.of(file, false)));
            stamps.putAll(there.files());
            record.ifPresent(fed -> fed.followMails(path, there));
            record.map(fed -> GoneFiles.of(path, there, fed)).ifPresent(missing -> withdraw(path, missing));
            for (Path old :
                    record.map(fed -> GoneFiles.formerNames(path, there, fed)).orElse(Set.of()))
                err.printf(
                        "darm: %s was fed with files that %s has now, and is gone. If it was renamed, `./darm withdraw --source %s/` takes back what stands under the old name.%n",
                        old, path, FedInput.of(old, false).uri());
        }
    }

    private void withdraw(Path folder, GoneFiles missing) {
        gone.addAll(missing.toWithdraw(withdrawAll));
        if (!missing.doubtful().isEmpty() && !withdrawAll)
            err.printf(
                    "darm: %s of %s are gone; if that is meant, and not a disk that is not there, add --withdraw-all.%n",
                    Plural.of(missing.doubtful().size(), "file"), folder);
    }

    private Totals tell(Feeding fed) {
        int documents = fed.accepted().size()
                + fed.unchanged()
                + fed.skipped().size()
                + fed.failed().size();
        out.printf(
                "%s: %d new or changed, %d unchanged, %d skipped%s.%n",
                Plural.of(documents, "document"),
                fed.accepted().size(),
                fed.unchanged(),
                fed.skipped().size(),
                fed.withdrawn().isEmpty() ? "" : ", and " + fed.withdrawn().size() + " withdrawn");
        fed.withdrawn().stream().limit(MOST_LISTED).forEach(uri -> out.println("  withdrawn " + uri));
        list(out, "skipped", fed.skipped());
        list(out, "read in part", fed.readInPart());
        list(out, "not read in", fed.leftOut());
        list(out, "warning on", fed.warnings());
        lost.words().forEach(out::println);
        out.flush();
        if (!fed.failed().isEmpty())
            err.printf(
                    "darm: not stored: %s; feed them again.%n",
                    Plural.of(fed.failed().size(), "document"));
        list(err, "not stored", fed.failed());
        err.flush();
        return new Totals(
                fed.accepted().size() + fed.withdrawn().size(),
                fed.unchanged(),
                fed.skipped().size(),
                fed.namedButSkipped(),
                fed.failed().size());
    }

    private static void list(PrintWriter to, String what, Map<String, String> reasons) {
        reasons.entrySet().stream()
                .limit(MOST_LISTED)
                .forEach(entry -> to.printf("  %s %s: %s%n", what, entry.getKey(), entry.getValue()));
        if (reasons.size() > MOST_LISTED) to.printf("  … and %d more%n", reasons.size() - MOST_LISTED);
    }
}
