package dev.darm.memory.encoding;

import dev.darm.memory.claim.Passage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The default, type or range of an option, as a sentence of its own in the item or paragraph that begins with that option. It gets the option's name before it. */
final class OptionDefaults {

    private static final String KEYS =
            "(?:(?:Default(?: value)?|Type|Range|Units?|(?:(?:Allowed|Possible|Valid) v|V)alues|Minimum|Maximum|Required|Standard(?:wert)?): |The default(?: value)? is )";

    private static final Pattern ANY = Pattern.compile("(?<=\\.\\s{1,9})(?=" + KEYS + ")");

    /** An item or a paragraph, with the option by which it begins. */
    private static final Pattern ENTRY = Pattern.compile(
            "(?m)(?:\\A|^[ \\t]*+(?:[-*+]|\\d{1,3}[.)]) ++)(?<name>`[^`\\s]{1,80}`|\\p{Alpha}\\p{Alnum}{0,30}(?:_\\p{Alnum}{1,30}){1,8})"
                    + "(?<rest>.*+(?:\\n(?![ \\t]*+(?:[-*+] |\\d{1,3}[.)] |$)).*+){0,20})");

    /** Behind it each sentence has the name already. */
    private static final Pattern LABEL = Pattern.compile("(?: \\([^)]{1,120}\\))?\\.\\s");

    private OptionDefaults() {}

    static Passage of(Passage passage) {
        String text = passage.text();
        if (text.indexOf('`') < 0 && text.indexOf('_') < 0
                || text.contains("```")
                || ChatPassages.isMessage(passage.heading())) return passage;
        String named = ENTRY.matcher(text).replaceAll(entry -> {
            String rest = entry.group("rest");
            if (LABEL.matcher(rest).lookingAt()) return "$0";
            String name = entry.group("name").startsWith("`") ? entry.group("name") : "`" + entry.group("name") + "`";
            return Matcher.quoteReplacement(text.substring(entry.start(), entry.start("rest"))
                    + ANY.matcher(rest)
                            .replaceAll(found ->
                                    namesAnother(rest, found.start()) ? "" : Matcher.quoteReplacement(name + ": ")));
        });
        return named.equals(text) || named.length() > Passage.MAX_CHARS ? passage : passage.withText(named);
    }

    /** "The default is" may speak of an option that was named since. */
    private static boolean namesAnother(String rest, int at) {
        return rest.startsWith("The", at) && rest.lastIndexOf('`', at) >= 0;
    }
}
