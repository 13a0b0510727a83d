package dev.darm.memory.encoding;

import java.util.regex.Pattern;

/** The English words before a role that make it another one: the vice chair is not the chair. */
public final class Deputies {

    private static final String WORD = "(?i)\\b(?:vice|deputy|(?<!home )assistant|rear(?=.(?:commodore|admiral)))[ -]";

    private static final Pattern ANYWHERE = Pattern.compile(WORD);

    private Deputies() {}

    /** Whether {@code text} has such a word. */
    static boolean areIn(String text) {
        return ANYWHERE.matcher(text).find();
    }

    /** Whether {@code text} has {@code role}, and each time behind such a word; both in lower case. */
    public static boolean aloneHave(String role, String text) {
        return text.contains(role)
                && areIn(text)
                && !Pattern.compile(WORD + Pattern.quote(role))
                        .matcher(text)
                        .replaceAll("")
                        .contains(role);
    }
}
