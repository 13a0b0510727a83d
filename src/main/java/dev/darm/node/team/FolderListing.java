package dev.darm.node.team;

import dev.darm.gateway.http.ModelFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The files of a model that is a folder. Its {@link #text} is shared like any file, and its hash names the folder.
 *
 * @param hashes the SHA-256 of each file, by its path within the folder
 */
record FolderListing(SortedMap<String, String> hashes) {

    private static final String HEAD = "a folder of a model for DARM\n";
    private static final int MOST_BYTES = 1 << 20;

    /** The lines behind the first are those of {@code sha256sum}. */
    String text() {
        StringBuilder text = new StringBuilder(HEAD);
        hashes.forEach(
                (path, hash) -> text.append(hash).append("  ").append(path).append('\n'));
        return text.toString();
    }

    /** Whether a folder can be shared with the file at {@code path} within it: no hidden one, and none that leads out. */
    static boolean admits(String path) {
        return Arrays.stream(path.split("/", -1))
                .allMatch(name -> name.matches("[^.\\\\\\p{Cntrl}][^\\\\\\p{Cntrl}]*"));
    }

    /** The listing that {@code file} holds; empty where it is any other file. */
    static Optional<FolderListing> in(Path file) throws IOException {
        String text;
        try (InputStream in = Files.newInputStream(file)) {
            text = new String(in.readNBytes(MOST_BYTES), StandardCharsets.UTF_8);
        }
        if (!text.startsWith(HEAD)) return Optional.empty();
        if (Files.size(file) > MOST_BYTES) throw new IOException("the folder has too many files for a model");
        SortedMap<String, String> hashes = new TreeMap<>();
        for (String line : text.substring(HEAD.length()).lines().toList()) {
            String[] parts = line.split("  ", 2);
            if (parts.length < 2 || !ModelFiles.isHash(parts[0]) || !admits(parts[1]))
                throw new IOException("the list of the folder has a line that is no hash and path within it");
            hashes.put(parts[1], parts[0]);
        }
        return Optional.of(new FolderListing(hashes));
    }

    /** Makes {@code folder} of the files that lie in {@code store} under their hashes, as links where the file system has such. */
    Path laidOut(Path store, Path folder) throws IOException {
        for (Map.Entry<String, String> one : hashes.entrySet()) {
            Path file = folder.resolve(one.getKey());
            Files.createDirectories(file.resolveSibling(""));
            Files.deleteIfExists(file);
            try {
                Files.createLink(file, store.resolve(one.getValue()));
            } catch (UnsupportedOperationException | FileSystemException withoutLinks) {
                Files.copy(store.resolve(one.getValue()), file);
            }
        }
        return folder;
    }
}
