package dev.darm.memory.encoding;

import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.Headings;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The thing that a document is about, as its name and its title tell. People name it in a question ("How do I exclude files in restic?"), and the sentence that
 * answers seldom does.
 */
public final class Subject {

    private static final Pattern PARTS = Pattern.compile("[-_\\s]+");

    /** Up to two, as in {@code rsync.1.md}. */
    private static final Pattern ENDINGS = Pattern.compile("(?:\\.\\d)?\\.\\p{Alnum}{1,8}$");

    private static final Pattern WORD = Pattern.compile("\\p{L}[\\p{L}.+]*\\d{0,2}[\\p{L}.]*");
    private static final int MOST_WORDS = 6;

    private Subject() {}

    /**
     * The headings of a claim, outermost first, and before the first the words of its document's name that they lack: "restic Backing up" for
     * "Backing up" in {@code restic.rst}. Of a name such as {@code README.md} the folder counts.
     *
     * @param heading as a passage has it
     * @return empty where there is neither
     */
    public static List<String> headings(String uri, String heading) {
        List<String> headings = new ArrayList<>(Headings.split(heading));
        headings.removeIf(String::isBlank);
        String title = headings.isEmpty() ? "" : headings.removeFirst();
        List<String> words = lacking(title, name(uri));
        if (!title.isEmpty()) words.add(title);
        if (!words.isEmpty()) headings.addFirst(String.join(" ", words));
        return headings;
    }

    /** The same as {@link #headings} behind the name of the document's folder, as far as that tells more: "handbook / Sick leave". */
    public static List<String> place(String uri, String heading) {
        List<String> place = headings(uri, heading);
        List<String> words = lacking(String.join(" ", place), folder(uri));
        if (!words.isEmpty()) place.addFirst(String.join(" ", words));
        return place;
    }

    /** The words of the name of a document's folder, without those that many folders have; none where it lies in none. */
    public static List<String> folder(String uri) {
        String[] path = path(uri);
        return path.length < 2 ? List.of() : words(path[path.length - 2]);
    }

    /** The terms of a document's name. Of a whole path the last folder and the file count: the folders above them are those of a machine. */
    public static List<String> terms(String uri) {
        if (!uri.startsWith("/")) return Terms.searchable(uri);
        int file = uri.lastIndexOf('/');
        return Terms.searchable(uri.substring(uri.lastIndexOf('/', file - 1) + 1));
    }

    /** Those of {@code words} that {@code text} does not have. */
    private static List<String> lacking(String text, List<String> words) {
        Set<String> said = new HashSet<>(Terms.of(text));
        List<String> others = new ArrayList<>(words);
        others.removeIf(word -> said.containsAll(Terms.of(word)));
        return others;
    }

    /** The folders and the file; none for the word of an agent. */
    private static String[] path(String uri) {
        return AgentSource.of(uri).isPresent()
                ? new String[0]
                : Document.text(uri).replace('\\', '/').split("/");
    }

    /** The words of a document's name; of one such as {@code README.md} those of its folder; none for the word of an agent. */
    public static List<String> name(String uri) {
        String[] path = path(uri);
        if (path.length == 0) return List.of();
        List<String> file = words(ENDINGS.matcher(path[path.length - 1]).replaceFirst(""));
        return file.isEmpty() && path.length > 1 ? words(path[path.length - 2]) : file;
    }

    private static List<String> words(String name) {
        return PARTS.splitAsStream(name)
                .filter(word -> WORD.matcher(word).matches() && !FileTitle.isGeneral(word))
                .limit(MOST_WORDS)
                .toList();
    }
}
