package dev.darm.cli;

import dev.darm.cli.conversion.FedInput;
import dev.darm.cli.conversion.FileReading;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.FolderFiles;
import dev.darm.cli.deployment.FolderFiles.Stamp;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.gateway.port.Plural;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Folders kept in step with what the nodes were fed from them: new and edited files are fed, and what is gone is withdrawn. Each look
 * compares the files that are there with the record of those that were fed, so it does not matter what was missed meanwhile. A change counts once it
 * has stood for {@link #SETTLED}: until then somebody may still write. A node that is away gets all of it when it is back.
 */
final class FolderWatch {

    /** For so long a file must stay as it is before it is fed, and stay away before it is withdrawn. */
    static final Duration SETTLED = Duration.ofSeconds(2);

    /** Between two looks when all is in step, for what no event tells of. */
    static final Duration RESCAN = Duration.ofSeconds(30);

    /** Between two looks when no node answers. */
    static final Duration RETRY = Duration.ofSeconds(10);

    /** Until a file is tried again that could not be read, and has not changed. */
    static final Duration READ_AGAIN = Duration.ofHours(1);

    private static final int MOST_NAMED = 5;

    private final List<Path> folders;
    private final NodeApi api;
    private final FileReading reading;
    private final FedFiles record;
    private final boolean withdrawAll;
    private final PrintWriter out;

    private final Map<Path, Change> changes = new HashMap<>();
    private final Map<Path, Change> putOff = new HashMap<>();
    private final MovedFiles moved;
    private final Set<Path> walked = new HashSet<>();
    private List<String> troubles = List.of();

    /** A difference to the record, since the first look that saw it so; no stamp when the file is gone. */
    private record Change(Optional<Stamp> stamp, long sinceMillis) {}

    FolderWatch(
            List<Path> folders,
            NodeApi api,
            FileReading reading,
            FedFiles record,
            boolean withdrawAll,
            PrintWriter out) {
        this.folders = folders.stream()
                .map(folder -> folder.toAbsolutePath().normalize())
                .toList();
        this.api = api;
        this.reading = reading;
        this.record = record;
        this.withdrawAll = withdrawAll;
        this.out = out;
        moved = new MovedFiles(api);
    }

    /**
     * Looks at the folders once and passes on what has settled.
     *
     * @param nowMillis by any clock that does not go back
     * @return after how long to look again, unless something changes before
     */
    Duration look(long nowMillis) {
        List<String> now = new ArrayList<>();
        Map<Path, Optional<Stamp>> different = differences(now);
        putOff.values().removeIf(tried -> nowMillis - tried.sinceMillis() >= READ_AGAIN.toMillis());
        putOff.forEach((path, tried) -> different.remove(path, tried.stamp()));
        changes.keySet().retainAll(different.keySet());
        different.forEach((path, stamp) -> {
            Change seen = changes.get(path);
            if (seen == null || !seen.stamp().equals(stamp)) changes.put(path, new Change(stamp, nowMillis));
        });
        List<Path> settled = changes.entrySet().stream()
                .filter(change -> nowMillis - change.getValue().sinceMillis() >= SETTLED.toMillis())
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        Optional<String> refused = settled.isEmpty() ? Optional.empty() : pass(settled, nowMillis);
        refused.ifPresent(now::add);
        tellNew(now);
        if (refused.isPresent()) return RETRY;
        return changes.isEmpty() ? RESCAN : SETTLED.dividedBy(2);
    }

    /** The files that are not as they were fed, without a stamp where they are gone; adds what hinders a look to {@code troubles}. */
    private Map<Path, Optional<Stamp>> differences(List<String> troubles) {
        Map<Path, Optional<Stamp>> different = new HashMap<>();
        walked.clear();
        for (Path folder : folders) {
            if (!Files.isDirectory(folder)) {
                troubles.add(folder + " is not there; nothing of it is withdrawn");
                continue;
            }
            FolderFiles there;
            try {
                there = FolderFiles.below(folder);
            } catch (Failure e) {
                troubles.add(String.valueOf(e.getMessage()));
                continue;
            }
            walked.addAll(there.folders());
            record.followMails(folder, there);
            there.passedOver().forEach((path, why) -> troubles.add(path + " is left out: " + why));
            there.files().forEach((path, stamp) -> {
                if (!record.has(path, stamp)) different.put(path, Optional.of(stamp));
            });
            GoneFiles gone = GoneFiles.of(folder, there, record);
            gone.toWithdraw(withdrawAll).forEach(path -> different.put(path, Optional.empty()));
            if (!gone.doubtful().isEmpty() && !withdrawAll)
                troubles.add(Plural.of(gone.doubtful().size(), "file") + " of " + folder
                        + " are gone and stay known; if that is meant, start this again with --withdraw-all");
        }
        return different;
    }

    /** The folders that the last look went through. */
    Set<Path> walked() {
        return walked;
    }

    /** Returns why the nodes did not take all of it. */
    private Optional<String> pass(List<Path> settled, long nowMillis) {
        record.refresh();
        Feeding feeding = new Feeding(api, reading, Optional.of(record), done -> {}).onlyChanges();
        List<Path> passed = new ArrayList<>();
        try {
            List<Path> gone =
                    settled.stream().filter(path -> stamp(path).isEmpty()).toList();
            Map<Path, Stamp> there = new HashMap<>();
            for (Path path : changes.keySet()) stamp(path).ifPresent(stamp -> there.put(path, stamp));
            moved.find(gone, there, record, nowMillis);
            gone.forEach(feeding::withdraw);
            passed.addAll(gone);
            for (Path path : settled) {
                if (stamp(path).isEmpty() || moved.waits(path, nowMillis)) continue;
                feeding.add(FedInput.of(path, false));
                passed.add(path);
            }
            feeding.send();
        } catch (Failure e) {
            if (e.exitCode() != ExitCode.UNAVAILABLE && e.exitCode() != ExitCode.LATE) throw e;
            feeding.dropUnsent();
            return Optional.of("no node answers; what changed is fed when one does");
        } finally {
            reading.rest();
            // what is in the record does not come again, so it is told now or never
            for (Path path : feeding.putOff()) putOff.put(path, new Change(stamp(path), nowMillis));
            tell(feeding);
        }
        passed.forEach(changes::remove);
        return feeding.failed().isEmpty()
                ? Optional.empty()
                : Optional.of("not stored yet: " + reasons(feeding.failed()).strip());
    }

    private Optional<Stamp> stamp(Path path) {
        Change change = changes.get(path);
        return change == null ? Optional.empty() : change.stamp();
    }

    private void tell(Feeding fed) {
        List<String> parts = new ArrayList<>();
        if (!fed.accepted().isEmpty())
            parts.add(Plural.of(fed.accepted().size(), "document") + " fed" + named(fed.accepted()));
        if (!fed.withdrawn().isEmpty()) parts.add(fed.withdrawn().size() + " withdrawn" + named(fed.withdrawn()));
        if (!fed.skipped().isEmpty()) parts.add(fed.skipped().size() + " left out" + reasons(fed.skipped()));
        if (!fed.readInPart().isEmpty())
            parts.add(fed.readInPart().size() + " read in part" + reasons(fed.readInPart()));
        if (!fed.leftOut().isEmpty())
            parts.add(fed.leftOut().size() + " with parts that are not read" + reasons(fed.leftOut()));
        if (!fed.warnings().isEmpty()) parts.add(fed.warnings().size() + " with a warning" + reasons(fed.warnings()));
        if (parts.isEmpty()) return;
        out.println(String.join(", ", parts) + ".");
        out.flush();
    }

    private static String named(List<String> uris) {
        String names = uris.stream().limit(MOST_NAMED).collect(Collectors.joining(", "));
        return " (" + names + (uris.size() > MOST_NAMED ? ", …)" : ")");
    }

    private static String reasons(Map<String, String> reasons) {
        return named(reasons.entrySet().stream()
                .map(entry -> entry.getKey() + ": " + entry.getValue())
                .toList());
    }

    /** Tells what lasts when it begins, and not again. */
    private void tellNew(List<String> now) {
        for (String trouble : now) {
            if (troubles.contains(trouble)) continue;
            out.println(Character.toUpperCase(trouble.charAt(0)) + trouble.substring(1) + ".");
            out.flush();
        }
        troubles = now;
    }
}
