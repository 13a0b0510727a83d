package dev.darm.cli;

import dev.darm.cli.FedFiles.Fed;
import dev.darm.cli.deployment.FolderFiles;
import dev.darm.cli.deployment.FolderFiles.Stamp;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * The files that a folder once had, that were fed, and that are no longer there, or excluded now.
 *
 * @param doubtful those of them that may only be out of reach: a disk that is not mounted looks like an empty folder, and leaves links to nothing
 */
record GoneFiles(List<Path> paths, Set<Path> doubtful) {

    private static final int MANY = 10;

    static GoneFiles of(Path folder, FolderFiles there, FedFiles record) {
        Map<Path, Fed> known = record.below(folder);
        Set<Stamp> arrived = new HashSet<>();
        there.files().forEach((path, stamp) -> {
            if (!record.has(path, stamp)) arrived.add(stamp);
        });
        List<Path> gone = new ArrayList<>();
        List<Path> excluded = new ArrayList<>();
        Set<Path> doubtful = new HashSet<>();
        Map<Path, List<Path>> lostByFolder = new HashMap<>();
        int lost = 0;
        for (Map.Entry<Path, Fed> file : known.entrySet()) {
            Path path = file.getKey();
            if (there.excludes(path)) {
                excluded.add(path);
                continue;
            }
            if (there.files().containsKey(path) || !Files.notExists(path)) continue;
            gone.add(path);
            // those that were moved are not missed
            if (arrived.contains(file.getValue().stamp())) continue;
            lost++;
            if (Files.isSymbolicLink(path)) doubtful.add(path);
            Path above = path.getParent();
            while (above != null && !there.folders().contains(above)) above = above.getParent();
            if (above != null)
                lostByFolder.computeIfAbsent(above, none -> new ArrayList<>()).add(path);
        }
        lostByFolder.forEach((above, paths) -> {
            if (paths.size() >= MANY && there.files().keySet().stream().noneMatch(file -> file.startsWith(above)))
                doubtful.addAll(paths);
        });
        if (lost >= MANY && lost * 2 > known.size() || there.files().isEmpty() && lost > 1) doubtful.addAll(gone);
        gone.addAll(excluded);
        return new GoneFiles(gone, doubtful);
    }

    /** Those to withdraw: the doubtful ones only where the user has said {@code all}. */
    List<Path> toWithdraw(boolean all) {
        return paths.stream().filter(path -> all || !doubtful.contains(path)).toList();
    }

    /** The folders that were fed, are gone as a whole, and had a file just as {@code folder} has it now: it may be one of them under a new name. */
    static Set<Path> formerNames(Path folder, FolderFiles there, FedFiles record) {
        Path root = folder.toAbsolutePath().normalize();
        Map<Stamp, Path> fresh = new HashMap<>();
        there.files().forEach((path, stamp) -> {
            if (record.get(path).isEmpty()) fresh.put(stamp, root.relativize(path));
        });
        if (fresh.isEmpty()) return Set.of();
        Set<Path> former = new TreeSet<>();
        record.below(Objects.requireNonNull(root.getRoot())).forEach((path, fed) -> {
            Path within = fresh.get(fed.stamp());
            if (within == null || path.startsWith(root) || !path.endsWith(within)) return;
            Path old = path;
            for (int up = 0; up < within.getNameCount(); up++) old = Objects.requireNonNull(old.getParent());
            if (Files.notExists(old)) former.add(old);
        });
        return former;
    }
}
