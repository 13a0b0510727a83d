package dev.darm.cli;

import dev.darm.cli.conversion.FedInput;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.FolderFiles;
import dev.darm.cli.deployment.FolderFiles.Stamp;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.StateFolder;
import dev.darm.codec.Hash;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The files that one chain was fed from this machine, kept in the user's folder for states of programs: how each looked, and by
 * which names the nodes know what it said. So what a file no longer says can be withdrawn, also when it is gone. Several commands may write
 * at once: each brings in what it changed.
 */
final class FedFiles {

    /**
     * A file when it was fed.
     *
     * @param documents the URIs of what it gave; none when it was left out
     * @param acknowledged false where they were only sent: the nodes may have them, or not
     * @param receipts by URI; none from nodes of older builds
     */
    record Fed(Stamp stamp, List<String> documents, boolean acknowledged, Map<String, LastReceipt> receipts) {
        Fed {
            documents = List.copyOf(documents);
            receipts = Map.copyOf(receipts);
        }
    }

    /** No file has it, so one that is recorded with it counts as changed. */
    static final Stamp UNREAD = new Stamp(-1, 0);

    static final Duration SOON = Duration.ofSeconds(5);

    private final FedLog log;
    private final Map<Path, Optional<Fed>> changes = new HashMap<>();
    private final Map<Path, Fed> known = new HashMap<>();

    FedFiles(Path file) {
        log = new FedLog(file);
        log.catchUp(known);
    }

    /** The record for the chain of these nodes; empty when none of them can say which chain it is. */
    static Optional<FedFiles> of(NodeApi api, Duration patience) {
        try {
            String genesis = api.text("/darm/chain/genesis", patience);
            String chain =
                    Hash.of(genesis.getBytes(StandardCharsets.UTF_8)).toString().substring(0, 16);
            return Optional.of(new FedFiles(folder().resolve(chain + ".json")));
        } catch (Failure e) {
            return Optional.empty();
        }
    }

    /** As the XDG base directory specification has it, or where a test says. */
    private static Path folder() {
        String told = System.getProperty("darm.state", "");
        return told.isEmpty() ? StateFolder.path().resolve("fed") : Path.of(told);
    }

    Optional<Fed> get(Path path) {
        return Optional.ofNullable(known.get(path));
    }

    /** Whether the nodes have acknowledged the file as it is with {@code stamp}. */
    boolean has(Path path, Stamp stamp) {
        return get(path)
                .filter(fed -> fed.acknowledged() && fed.stamp().equals(stamp))
                .isPresent();
    }

    /** All that lie below {@code folder} or did. */
    Map<Path, Fed> below(Path folder) {
        Path root = folder.toAbsolutePath().normalize();
        Map<Path, Fed> found = new TreeMap<>();
        known.forEach((path, fed) -> {
            if (path.startsWith(root)) found.put(path, fed);
        });
        return found;
    }

    /** Records the mails of {@code folder} that have only got other flags under their paths of now, as still to be read: a flag may say that one is deleted. */
    void followMails(Path folder, FolderFiles there) {
        List<Path> gone = below(folder).keySet().stream()
                .filter(path -> !there.files().containsKey(path))
                .toList();
        // the folder may be one half of a Maildir, and its mail in the other
        Map<Path, Path> byName = new HashMap<>();
        gone.stream()
                .filter(path -> !FedInput.lastingName(path).equals(path))
                .map(path -> FedInput.lastingName(path).resolveSibling(""))
                .distinct()
                .flatMap(maildir -> Stream.of(maildir.resolve("new"), maildir.resolve("cur")))
                .forEach(half -> {
                    for (String name : Objects.requireNonNullElse(half.toFile().list(), new String[0]))
                        byName.put(FedInput.lastingName(half.resolve(name)), half.resolve(name));
                });
        for (Path path : gone) {
            Path now = byName.get(FedInput.lastingName(path));
            if (now == null || now.equals(path)) continue;
            get(path).ifPresent(fed -> put(now, new Fed(UNREAD, fed.documents(), fed.acknowledged(), fed.receipts())));
            remove(path);
        }
    }

    void put(Path path, Fed fed) {
        known.put(path, fed);
        changes.put(path, Optional.of(fed));
    }

    void remove(Path path) {
        known.remove(path);
        changes.put(path, Optional.empty());
    }

    /** Takes in what other commands have written. */
    void refresh() {
        if (changes.isEmpty()) log.catchUp(known);
        else save();
    }

    /** Writes what changed since the last time, on top of what others wrote meanwhile. */
    void save() {
        if (changes.isEmpty()) return;
        log.append(changes, known);
        changes.clear();
    }
}
