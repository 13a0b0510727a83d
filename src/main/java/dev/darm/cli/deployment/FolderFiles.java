package dev.darm.cli.deployment;

import dev.darm.node.ExitCode;
import dev.darm.node.files.Reason;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files below a folder that are meant for reading: without hidden files and folders, without the backups of editors, without folders that programs
 * fill by themselves, and without the {@link Exclusions}.
 *
 * @param files by path, in order
 * @param folders all that were walked, the outermost included
 * @param passedOver files and folders that the user may have meant and that were left out, each with the reason
 * @param excluded files and folders that count as deleted where they were fed before
 */
public record FolderFiles(Map<Path, Stamp> files, Set<Path> folders, Map<Path, String> passedOver, Set<Path> excluded) {

    private static final Set<String> FILLED_BY_PROGRAMS = Set.of("node_modules", "__pycache__", "__MACOSX");

    /** Hidden folders whose notes nobody misses. */
    private static final Set<String> OF_PROGRAMS =
            Set.of(".git", ".github", ".gitlab", ".obsidian", ".trash", ".Trash", ".stversions", ".pytest_cache");

    /** Not what macOS and editors put beside a file, whose names begin with "._", ".#" or ".~". */
    private static final Pattern NOTE = Pattern.compile("(?i)(?!\\.[_#~]).+\\.(?:md|markdown|org|txt|pdf|docx)");

    private static final Pattern DISCARDED_MAILS = Pattern.compile(
            "(?i)(?:.*\\.)?(?:spam|junk(?: e-?mail)?|trash|bin|drafts|deleted (?:items|messages)|papierkorb|entwürfe|corbeille|brouillons|papelera|borradores)");

    /** Beside the mails of a Maildir: those that are still being written, and the lists of its server. */
    private static final Pattern OF_MAIL_SERVERS =
            Pattern.compile("tmp|dovecot[.-].*|courier.*|subscriptions|maildir(?:folder|size)");

    private static final String CONFLICT =
            "it is the copy of a conflict between two machines; merge it into its note, or rename it";
    private static final String HIDDEN = "it is hidden; to feed it, name it";

    /** The length of a file and when it was last written, in milliseconds since 1970: whoever edits it changes one of them. */
    public record Stamp(long size, long modified) {

        public static Stamp of(BasicFileAttributes file) {
            return new Stamp(file.size(), file.lastModifiedTime().toMillis());
        }
    }

    /** Whether {@code path} is one of the {@link #excluded}, or lies in one. */
    public boolean excludes(Path path) {
        for (Path at = path; at != null; at = at.getParent()) if (excluded.contains(at)) return true;
        return false;
    }

    public static FolderFiles below(Path folder) {
        Path root = folder.toAbsolutePath().normalize();
        Map<Path, Stamp> files = new TreeMap<>();
        Set<Path> folders = new TreeSet<>();
        Map<Path, String> passedOver = new TreeMap<>();
        Set<Path> excluded = new HashSet<>();
        Exclusions exclusions = new Exclusions();
        try {
            // the folder may be a link; links within it are not followed to other folders
            Path real = root.toRealPath();
            for (Path above = real.getParent(); above != null; above = above.getParent()) exclusions.enter(above);
            Files.walkFileTree(real, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path at, BasicFileAttributes attributes) throws IOException {
                    if (!at.equals(real) && isExcluded(at, true)) return FileVisitResult.SKIP_SUBTREE;
                    if (!at.equals(real) && leftOut(at)) {
                        if (isDiscardedMail(at))
                            passedOver.put(named(at), "it holds spam, drafts or deleted mails; to feed it, name it");
                        else if (isHidden(at) && (hasNotes(at) || isMaildir(at))) passedOver.put(named(at), HIDDEN);
                        return FileVisitResult.SKIP_SUBTREE;
                    }
                    if (isOfDeployment(at)) {
                        passedOver.put(named(at), "it holds the keys and data of DARM's nodes");
                        return FileVisitResult.SKIP_SUBTREE;
                    }
                    exclusions.enter(at);
                    folders.add(named(at));
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFile(Path at, BasicFileAttributes attributes) throws IOException {
                    if (isExcluded(at, false)) return FileVisitResult.CONTINUE;
                    if (isHidden(at) && isNote(at)) passedOver.put(named(at), HIDDEN);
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
                    if (!isExcluded(at, Files.isDirectory(at)) && !leftOut(at))
                        passedOver.put(named(at), Reason.of(failure));
                    return FileVisitResult.CONTINUE;
                }

                private boolean isExcluded(Path at, boolean isFolder) {
                    if (!exclusions.has(at, isFolder)) {
                        if (!Exclusions.isConflictCopy(at) || leftOut(at)) return false;
                        passedOver.put(named(at), CONFLICT);
                    }
                    excluded.add(named(at));
                    return true;
                }

                private Path named(Path at) {
                    return root.resolve(real.relativize(at)).normalize();
                }
            });
        } catch (IOException e) {
            throw new Failure(ExitCode.NO_INPUT, "cannot read folder " + folder + ": " + Reason.of(e));
        }
        return new FolderFiles(files, folders, passedOver, excluded);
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

    private static boolean isHidden(Path at) {
        String name = String.valueOf(at.getFileName());
        return name.startsWith(".") && !OF_PROGRAMS.contains(name);
    }

    private static boolean isNote(Path file) {
        return NOTE.matcher(String.valueOf(file.getFileName())).matches();
    }

    private static boolean hasNotes(Path folder) {
        String[] names = folder.toFile().list();
        return names != null && Stream.of(names).anyMatch(NOTE.asMatchPredicate());
    }

    private static boolean leftOut(Path at) {
        String name = String.valueOf(at.getFileName());
        if (isDiscardedMail(at)) return true;
        if (name.startsWith(".") && isMaildir(at) && isMaildir(at.resolveSibling(""))) return false;
        if (OF_MAIL_SERVERS.matcher(name).matches() && isMaildir(at.resolveSibling(""))) return true;
        return name.startsWith(".")
                || isBackup(at)
                || FILLED_BY_PROGRAMS.contains(name)
                || at.endsWith("logseq/bak")
                || at.endsWith("logseq/version-files");
    }

    private static boolean isDiscardedMail(Path folder) {
        return DISCARDED_MAILS.matcher(String.valueOf(folder.getFileName())).matches() && isMaildir(folder);
    }

    /** Its name begins with a point where it lies within another. */
    public static boolean isMaildir(Path folder) {
        return Files.isDirectory(folder.resolve("cur")) && Files.isDirectory(folder.resolve("new"));
    }
}
