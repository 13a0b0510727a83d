package dev.darm.memory.encoding;

import java.util.Collections;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Names of one letter that only a sign tells apart, and that as words are all one: C, C++ and C#, the notes F and F#. */
public final class SignedNames {

    private static final Pattern NAME = Pattern.compile(
            "(?<![\\p{L}\\p{N}_.'\u2019-])(?:[A-Za-z](?:\\+\\+|#)(?![\\p{L}+#])|[B-HJ-Z](?![\\p{L}\\p{N}+#_'\u2019-]))");

    private SignedNames() {}

    /** Those with a sign, in lower case and sorted. */
    public static Set<String> in(String text) {
        Set<String> names = hasASign(text) ? all(text) : new TreeSet<>();
        names.removeIf(name -> name.length() == 1);
        return names;
    }

    /** Whether both have such names, one at least with a sign, and none in common. */
    public static boolean differ(String text, String other) {
        if (in(text).isEmpty() && in(other).isEmpty()) return false;
        Set<String> own = all(text);
        Set<String> others = all(other);
        return !own.isEmpty() && !others.isEmpty() && Collections.disjoint(own, others);
    }

    private static boolean hasASign(String text) {
        return text.indexOf('#') >= 0 || text.contains("++");
    }

    private static Set<String> all(String text) {
        Set<String> names = new TreeSet<>();
        NAME.matcher(text).results().forEach(name -> names.add(name.group().toLowerCase(Locale.ROOT)));
        return names;
    }
}
