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
 * The files that a folder once had, that were fed, and that are no longer there.
 *
 * @param doubtful whether so much is missing that the folder may only be out of reach: a disk that is not mounted looks like an
 *     empty folder
 */
record GoneFiles(List<Path> paths, boolean doubtful) {

    private static final int MANY = 10;

    static GoneFiles of(Path folder, FolderFiles there, FedFiles record) {
        Map<Path, Fed> known = record.below(folder);
        Set<Stamp> present = new HashSet<>(there.files().values());
        List<Path> gone = new ArrayList<>();
        int lost = 0;
        for (Map.Entry<Path, Fed> file : known.entrySet()) {
            if (there.files().containsKey(file.getKey()) || !Files.notExists(file.getKey())) continue;
            gone.add(file.getKey());
            // those that were moved are not missed
            if (!present.contains(file.getValue().stamp())) lost++;
        }
        boolean most = lost >= MANY && lost * 2 > known.size();
        return new GoneFiles(gone, most || there.files().isEmpty() && lost > 1);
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
