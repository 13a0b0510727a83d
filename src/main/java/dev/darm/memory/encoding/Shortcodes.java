package dev.darm.memory.encoding;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A shortcode of Hugo that stands for a word of its sentence: without it "The sacks are {@code {{< size >}}} litres" would be read as if it were whole. */
final class Shortcodes {

    private static final Pattern SHORTCODE =
            Pattern.compile("\\{\\{[<%] ?(?<name>\\p{L}[\\w/-]{0,60}+)(?<arguments>[^{}\\n]{0,300}?) ?/?[>%]}}");

    private static final Pattern SHOWN = Pattern.compile("\\btext=\"([^\"]{1,100})\"");
    private static final Pattern ONLY_A_SIGN =
            Pattern.compile("(?i).*(?:icon|emoji|badge|anchor|cite|figure|image).*|br|fa|img");
    private static final Pattern GOES_ON = Pattern.compile("\\s\\p{Ll}");
    private static final Pattern ENDS_A_CLAUSE = Pattern.compile("\\p{L}\\s[.,;:]");

    /** How far its closing tag is looked for, in characters. */
    private static final int FARTHEST = 2000;

    private Shortcodes() {}

    /** The words for the shortcode from {@code from} to {@code to} of {@code text}: those that it shows, or else its name in brackets. Empty where it only marks other text, or is in no sentence. */
    static String inPlaceOf(String text, int from, int to) {
        Matcher code = SHORTCODE.matcher(text).region(from, to);
        if (!code.matches()) return "";
        String name = code.group("name");
        String behind = text.substring(to, Math.min(text.length(), to + FARTHEST));
        if (behind.contains("/" + name) || ONLY_A_SIGN.matcher(name).matches()) return "";
        String arguments = code.group("arguments");
        Matcher shown = SHOWN.matcher(arguments);
        if (shown.find()) return shown.group(1);
        boolean inSentence = GOES_ON.matcher(behind).lookingAt()
                || ENDS_A_CLAUSE
                        .matcher(text.substring(Math.max(0, from - 2), from) + behind)
                        .lookingAt();
        return inSentence ? "[" + name + (arguments.contains("=") ? "" : arguments.replace("\"", "")) + "]" : "";
    }
}
