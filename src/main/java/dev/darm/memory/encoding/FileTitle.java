package dev.darm.memory.encoding;

import dev.darm.memory.claim.Document;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** The title that the name of a file gives to a note without one: {@code vault/Kettle server.md} is on the Kettle server. */
public final class FileTitle {

    /** Names of which every folder has one. */
    private static final Set<String> GENERAL = StopWords.words("""
            readme index notes note todo contributing changelog changes license licence main home about overview summary untitled new document
            doc docs page text draft test inbox journal daily faq intro introduction guide manual
            """);

    private static final Pattern HYPHENATED = Pattern.compile("\\p{Ll}{2,}+(?:-\\p{Ll}{2,}+){1,7}");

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
