package dev.darm.memory.encoding;

import dev.darm.memory.claim.Document;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The title that the name of a file gives to a note without one: {@code vault/Kettle server.md} is on the Kettle server. */
public final class FileTitle {

    /** Names of which every folder has one. */
    private static final Set<String> GENERAL = StopWords.words("""
            readme index notes note todo contributing changelog changes license licence main home about overview summary untitled new document
            doc docs page text draft test inbox journal daily faq intro introduction guide manual
            """);

    private static final Pattern HYPHENATED = Pattern.compile("\\p{Ll}{2,}+(?:-\\p{Ll}{2,}+){1,7}");

    private static final Pattern NOTE = Pattern.compile(
            "(?:^|[/\\\\])(?:(?<word>\\p{L}[\\p{L}-]{2,60})|(?<folder>\\p{L}[\\p{L}_ -]{2,40})[/\\\\](?<year>(?:19|20)\\d\\d)|[^/\\\\]+)\\.txt$");

    private static final Pattern TITLE = Pattern.compile("\\p{Lu}[\\p{L}'-]{0,30}(?: [\\p{L}&'-]{1,30}){1,6}");
    private static final Pattern GREETING =
            Pattern.compile("(?:Hi|Hello|Hey|Dear|Hallo|Liebe[rs]?|Bonjour|Salut|Hola) ");

    private static final int SHORTEST = 3;

    private FileTitle() {}

    /** Whether {@code word} is a name of which every folder has one. */
    static boolean isGeneral(String word) {
        return GENERAL.contains(word.toLowerCase(Locale.ROOT));
    }

    /** Whether {@code title} begins as the name of a program does, and not that of a note: with a small letter, a scope or in code. */
    public static boolean namesAProgram(String title) {
        return !title.isEmpty() && (Character.isLowerCase(title.codePointAt(0)) || "@`".indexOf(title.charAt(0)) >= 0);
    }

    /**
     * The same for a note in plain text, which has no mark for a title: a name that is all of its first paragraph is one. Any name of a {@code .txt} file will do for the others,
     * and a year with that of its folder.
     */
    static String ofANote(String uri, List<String> lines) {
        String named = of(uri);
        Matcher note = NOTE.matcher(Document.text(uri));
        if (!note.find()) return named;
        // of several none heads all
        List<Integer> titles = IntStream.range(0, lines.size())
                .filter(at -> isATitle(lines, at))
                .limit(2)
                .boxed()
                .toList();
        if (titles.equals(List.of(BlockMarks.behindBlank(lines, 0)))) {
            String first = lines.get(titles.getFirst()).strip();
            if (Terms.frozen(first).containsAll(Terms.frozen(named))) return first;
        }
        if (!named.isEmpty()) return named;
        if (note.group("word") != null && !isGeneral(note.group("word")))
            return note.group("word").replace('-', ' ');
        return note.group("year") == null || isGeneral(note.group("folder"))
                ? ""
                : note.group("folder").replace('_', ' ') + " " + note.group("year");
    }

    private static boolean isATitle(List<String> lines, int at) {
        if (at + 2 >= lines.size()
                || at > 0 && !lines.get(at - 1).isBlank()
                || !lines.get(at + 1).isBlank()) return false;
        String line = lines.get(at).strip();
        return TITLE.matcher(line).matches()
                && !Assertion.states(line)
                && !GREETING.matcher(line).lookingAt();
    }

    /**
     * Whether {@code title} stays above the headings of the first level in {@code lines} of Markdown, as in Obsidian: "Kiln.md" has "# Safety" and "# Firing". One such heading is
     * the title itself where it comes first, and so is the first of several where it shares a word with {@code title}.
     */
    static boolean headsSections(String title, List<String> lines) {
        if (title.isEmpty()) return false;
        List<String> outermost = new ArrayList<>();
        String fence = "";
        for (String line : lines) {
            if (fence.isEmpty())
                BlockMarks.heading(line).filter(one -> one.level() == 1).ifPresent(one -> outermost.add(one.text()));
            fence = BlockMarks.fenceBehind(line, fence);
        }
        boolean behindText = !outermost.isEmpty()
                && Assertion.closed(lines.getFirst())
                && BlockMarks.heading(lines.getFirst()).isEmpty();
        return (outermost.size() > 1 || behindText)
                && Collections.disjoint(Terms.informative(title), Terms.informative(outermost.getFirst()));
    }

    /** Empty when the name says nothing. */
    static String of(String uri) {
        String path = Document.text(uri);
        String file = path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
        int dot = file.lastIndexOf('.');
        String name =
                (dot > 0 ? file.substring(0, dot) : file).replace('_', ' ').strip();
        // a title in Markdown takes the place of this one; in other formats it would stand below it
        if (file.endsWith(".md") && HYPHENATED.matcher(name).matches()) name = name.replace('-', ' ');
        // "kettle.md" may be a name for programs, "Kettle.md" is one for people
        boolean forPeople = name.indexOf(' ') > 0 || !name.isEmpty() && Character.isUpperCase(name.codePointAt(0));
        boolean says = forPeople
                && (name.length() >= SHORTEST || name.matches("\\p{Lu}{2}"))
                && name.codePoints().anyMatch(Character::isLetter)
                && !isGeneral(name);
        return says ? name : "";
    }
}
