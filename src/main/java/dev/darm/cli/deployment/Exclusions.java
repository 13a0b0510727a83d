package dev.darm.cli.deployment;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.eclipse.jgit.ignore.IgnoreNode;

/**
 * Files of a folder of which memory is to have nothing, though they are there: those that a {@value #FILE} names, in the syntax of {@code .gitignore}; and other states of
 * notes, which would contradict them.
 */
final class Exclusions {

    static final String FILE = ".darmignore";

    /** Of Synology, QNAP and Windows. */
    private static final Set<String> BINS =
            Set.of("#recycle", "#snapshot", "@Recycle", "@Recently-Snapshot", "@eaDir", "$RECYCLE.BIN");

    /** Of Emacs, Syncthing and Word; and what editors, browsers and merges add to a name that has its ending. */
    private static final Pattern TEMPORARY = Pattern.compile(
            "#.++(?<=#)|~(?:syncthing~|\\$).++|.+\\.\\p{Alpha}\\w{1,7}\\.(?:tmp|orig|rej|save|swp|crswap|crdownload|part|partial)");

    /** As Syncthing, Dropbox, Nextcloud and Obsidian Sync, ownCloud, and Seafile name one. */
    private static final Pattern CONFLICT = Pattern.compile(
            "(?i)\\.sync-conflict-\\d{8}-\\d{6}|\\([^()]{0,80}conflicted copy [^()]{0,80}\\)|_conflict-\\d{8}-\\d{6}|\\(SFConflict [^()]{1,120}\\)");

    /** By the folder that has them. */
    private final Map<Path, IgnoreNode> rules = new HashMap<>();

    /** Reads the rules of {@code folder}, if it has any; they hold for all below it. */
    void enter(Path folder) throws IOException {
        Path file = folder.resolve(FILE);
        if (!Files.isRegularFile(file)) return;
        IgnoreNode read = new IgnoreNode();
        try (InputStream in = Files.newInputStream(file)) {
            read.parse(file.toString(), in);
        } catch (IOException e) {
            throw new IOException(file + " cannot be read, and says what to leave out", e);
        }
        rules.put(folder, read);
    }

    /** Whether {@code at} is left out without a word. The rules of the nearest folder that say anything of it count. */
    boolean has(Path at, boolean folder) {
        for (Path above = at.getParent(); above != null && !rules.isEmpty(); above = above.getParent()) {
            IgnoreNode own = rules.get(above);
            Boolean ignored =
                    own == null ? null : own.checkIgnored(above.relativize(at).toString(), folder);
            if (ignored != null) return ignored;
        }
        String name = String.valueOf(at.getFileName());
        return folder ? BINS.contains(name) : TEMPORARY.matcher(name).matches();
    }

    /** Whether a program that keeps folders in step has put a version there that lost against another. */
    static boolean isConflictCopy(Path at) {
        return CONFLICT.matcher(String.valueOf(at.getFileName())).find();
    }
}
