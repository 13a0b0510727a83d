package dev.darm.cli.deployment;

import dev.darm.node.files.Reason;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.eclipse.jgit.ignore.FastIgnoreRule;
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
            "#.++(?<=#)|~syncthing~.++|~\\$.+\\.(?:doc|xls|ppt)[xm]?|.+\\.\\p{Alpha}\\w{1,7}\\.(?:tmp|orig|rej|save|swp|crswap|crdownload|part|partial)");

    /** As Syncthing, Dropbox, Nextcloud and Obsidian Sync, ownCloud, and Seafile name one. */
    private static final Pattern CONFLICT = Pattern.compile(
            "(?i)\\.sync-conflict-\\d{8}-\\d{6}|\\([^()]{0,80}conflicted copy [^()]{0,80}\\)|_conflict-\\d{8}-\\d{6}|\\(SFConflict [^()]{1,120}\\)");

    /** By the folder that has them. */
    private final Map<Path, IgnoreNode> rules = new HashMap<>();

    /** Reads the rules of {@code folder}, if it has any; they hold for all below it. */
    void enter(Path folder) throws IOException {
        Path file = folder.resolve(FILE);
        if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) return;
        List<FastIgnoreRule> read = new ArrayList<>();
        for (String line : text(file).lines().toList()) {
            if (line.isBlank() || line.startsWith("#")) continue;
            FastIgnoreRule rule = new FastIgnoreRule(line);
            if (rule.isEmpty())
                throw new IOException(file + " has \"" + line + "\"; expected a pattern as in a .gitignore");
            read.add(rule);
        }
        rules.put(folder, new IgnoreNode(read));
    }

    /** Programs of Windows put a mark before it, and some write UTF-16. */
    private static String text(Path file) throws IOException {
        try {
            byte[] bytes = Files.readAllBytes(file);
            boolean wide = bytes.length > 1 && (bytes[0] & 0xFE) == 0xFE;
            return new String(bytes, wide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8).replace("\uFEFF", "");
        } catch (IOException e) {
            throw new IOException(file + " says what to leave out, and cannot be read: " + Reason.of(e), e);
        }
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
