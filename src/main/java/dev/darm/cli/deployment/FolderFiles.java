package dev.darm.cli.deployment;

import dev.darm.node.ExitCode;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The files below a folder that are meant for reading: without hidden files and folders, without the backups of editors, and without folders that programs
 * fill by themselves.
 *
 * @param files by path, in order
 * @param folders all that were walked, the outermost included
 * @param passedOver folders that the user may have meant and that were not walked, each with the reason
 */
public record FolderFiles(Map<Path, Stamp> files, Set<Path> folders, Map<Path, String> passedOver) {

    private static final Set<String> FILLED_BY_PROGRAMS = Set.of("node_modules", "__pycache__", "__MACOSX");

    /** The length of a file and when it was last written, in milliseconds since 1970: whoever edits it changes one of them. */
    public record Stamp(long size, long modified) {

        public static Stamp of(BasicFileAttributes file) {
            return new Stamp(file.size(), file.lastModifiedTime().toMillis());
        }
    }

    public static FolderFiles below(Path folder) {
        Path root = folder.toAbsolutePath().normalize();
        Map<Path, Stamp> files = new TreeMap<>();
        Set<Path> folders = new TreeSet<>();
        Map<Path, String> passedOver = new TreeMap<>();
        try {
            // the folder may be a link; links within it are not followed to other folders
            Path real = root.toRealPath();
            Files.walkFileTree(real, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path at, BasicFileAttributes attributes) {
                    if (!at.equals(real) && leftOut(at)) return FileVisitResult.SKIP_SUBTREE;
                    if (isOfDeployment(at)) {
                        passedOver.put(named(at), "it holds the keys and data of DARM's nodes");
                        return FileVisitResult.SKIP_SUBTREE;
                    }
                    folders.add(named(at));
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFile(Path at, BasicFileAttributes attributes) throws IOException {
                    if (leftOut(at)) return FileVisitResult.CONTINUE;
                    BasicFileAttributes file = attributes.isSymbolicLink() && Files.exists(at)
                            ? Files.readAttributes(at, BasicFileAttributes.class)
                            : attributes;
                    if (file.isRegularFile()) files.put(named(at), Stamp.of(file));
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path at, IOException failure) throws IOException {
                    // deleted while this looked
                    if (failure instanceof NoSuchFileException) return FileVisitResult.CONTINUE;
                    if (at.equals(real)) throw failure;
                    if (!leftOut(at)) passedOver.put(named(at), Reason.of(failure));
                    return FileVisitResult.CONTINUE;
                }

                private Path named(Path at) {
                    return root.resolve(real.relativize(at)).normalize();
                }
            });
        } catch (IOException e) {
            throw new Failure(ExitCode.NO_INPUT, "cannot read folder " + folder + ": " + Reason.of(e));
        }
        return new FolderFiles(files, folders, passedOver);
    }

    /** Whoever may read documents would have its token. */
    private static boolean isOfDeployment(Path folder) {
        return Files.isRegularFile(folder.resolve("genesis.json"))
                && (Files.exists(folder.resolve("token")) || Files.isDirectory(folder.resolve("keys")));
    }

    /** Whether an editor has put an earlier state of a file there. */
    private static boolean isBackup(Path file) {
        String name = String.valueOf(file.getFileName());
        return name.endsWith("~") || name.endsWith(".bak");
    }

    private static boolean leftOut(Path at) {
        String name = String.valueOf(at.getFileName());
        return name.startsWith(".") || isBackup(at) || FILLED_BY_PROGRAMS.contains(name) || at.endsWith("logseq/bak");
    }
}
