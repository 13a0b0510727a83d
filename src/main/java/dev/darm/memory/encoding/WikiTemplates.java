package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The templates of {@link WikiText}, whose own text is on pages that are not at hand. Of one its values without a name stay, the words in its box, and the yes or no that it
 * stands for. One that stands for a name leaves its own in brackets, or the sentence would have a hole: "[Club] meets on Mondays."
 */
final class WikiTemplates {

    /** The kinds of templates of several lines, by what they show. */
    enum Kind {
        /** A message, which is text of the page. */
        BOX,
        /** Nothing: its fields are for search engines. */
        UNSEEN,
        /** Its fields, as an infobox does. */
        OTHER
    }

    private static final int DEEPEST = 3;
    private static final int MOST_JOINED_LINES = 8;

    private static final Pattern TEMPLATE = Pattern.compile("\\{\\{([^|{}]{1,100})(?:\\|([^{}]{0,1000}))?}}");

    private static final Pattern BOX = Pattern.compile(
            "(?i)\\{\\{ *+(?:(?:admon/)?(?:warning|caution|danger|important|attention|note|notice|info|hint|tip|intro|message)(?:[ _]?box)?"
                    + "|(?:[acfiot]?m)?box) *+(?:\\||$)");

    /** The names that the words in such a box have, where they have one. */
    private static final Pattern OF_A_BOX = Pattern.compile("(?i)(^|\\|) *+(?:text|content|message|[1-9]) *+= *+");

    /** The names of its message and of its look; any other field of a box is a fact. */
    private static final Pattern OWN_FIELD = Pattern.compile(
            "(?i)text|content|message|[1-9]|.*(?:image|icon|type|style|class|colou?r|width|align|small|size).*");

    private static final Pattern NAMED_VALUE = Pattern.compile("(?:^|\\|) *+[\\w -]{1,40}=[^|]*");

    /** A value of a box that has a name, with the bars of the links and templates in it. */
    private static final Pattern FIELD =
            Pattern.compile("\\| *+[\\w -]{1,40}=(?:\\[\\[[^\\[\\]]{0,500}+]]|\\{\\{[^{}]{0,500}+}}|[^|])*+");

    private static final Map<String, String> SIGNS =
            Map.of("nbsp", " ", "ndash", "\u2013", "mdash", "\u2014", "snd", " \u2013 ", "spaces", " ");

    /** They lay out, or remark on the sentence. */
    private static final Pattern NO_WORD = Pattern.compile(
            ".*(?:needed|:).*|\\P{L}*+|cn|fact|sic|br|break|clear|clr|dot|clarify|dubious|who|when|which|dead link|new");

    /** Parts of a template's name that say only that it is a name, and in which form. */
    private static final Pattern OF_A_NAME = Pattern.compile("(?i) (?:name|short|long|full)\\b");

    private static final Pattern A_NAME = Pattern.compile(".*\\b(?:site|page)?name\\b.*");
    private static final Pattern BEHIND_A_WORD = Pattern.compile("[\\p{L},] ");
    private static final Pattern BEFORE_A_WORD = Pattern.compile(" \\p{Ll}");
    private static final Pattern BEFORE_A_MARK = Pattern.compile("[.,;:)]");

    private WikiTemplates() {}

    /** How many more begin in {@code text} than end. */
    static int opened(String text) {
        return text.split("\\{\\{", -1).length - text.split("}}", -1).length;
    }

    /** Of the template that {@code text} begins with. */
    static Kind kind(String text) {
        if (BOX.matcher(text).lookingAt()) return Kind.BOX;
        return text.startsWith("{{#seo:") ? Kind.UNSEEN : Kind.OTHER;
    }

    /** Whether the field {@code name} of a box is its message or a part of its look. */
    static boolean isOwnField(String name) {
        return OWN_FIELD.matcher(name.strip()).matches();
    }

    /** The message in a {@code line} of a box, which begins with the box's name or a bar. */
    static String inBox(String line) {
        int bar = line.indexOf('|');
        if (bar < 0) return "";
        String values = OF_A_BOX.matcher(line.substring(bar)).replaceAll("$1");
        return Texts.withoutOpening(FIELD.matcher(values).replaceAll(""), "| ");
    }

    /** {@code written}, as many as they are, with a template that begins within a line all on that line. */
    static List<String> joined(List<String> written) {
        List<String> lines = new ArrayList<>(written);
        for (int at = 0; at < lines.size(); at++) {
            String line = lines.get(at);
            // code and fields are read line by line
            int open = line.indexOf("{{") < 1 || " |".indexOf(line.charAt(0)) >= 0 ? 0 : opened(line);
            int end = at + 1;
            while (open > 0 && end < Math.min(lines.size(), at + MOST_JOINED_LINES) && goesOn(lines.get(end)))
                open += opened(lines.get(end++));
            if (open != 0 || end == at + 1) continue;
            lines.set(at, String.join(" ", lines.subList(at, end)));
            while (at + 1 < end) lines.set(++at, "");
        }
        return lines;
    }

    private static boolean goesOn(String line) {
        return line.stripLeading().startsWith("|") || line.startsWith("}}");
    }

    /** {@code line} with words in the place of its templates, the innermost first. */
    static String replaced(String line) {
        String text = line;
        for (int depth = 0; depth < DEEPEST && text.contains("{{"); depth++) {
            String outer = withNumbers(text);
            text = TEMPLATE.matcher(outer)
                    .replaceAll(one ->
                            Matcher.quoteReplacement(one.group(2) == null ? word(one, outer) : values(one, outer)));
        }
        return text;
    }

    private static String values(MatchResult template, String line) {
        // within a sentence one with a text is a link
        String values = BOX.matcher(template.group()).lookingAt() || isBehindAWord(template, line)
                ? OF_A_BOX.matcher(template.group(2)).replaceAll("$1")
                : template.group(2);
        return NAMED_VALUE.matcher(values).replaceAll("").replace('|', ' ');
    }

    /** Of a template without values. One that stands outside of sentences is a piece of text or a banner, unless it is called a name. */
    private static String word(MatchResult template, String line) {
        String name = template.group(1).replace('_', ' ').strip();
        String small = name.toLowerCase(Locale.ROOT);
        if (small.matches("yes|no|partial")) return name;
        if (SIGNS.containsKey(small)) return SIGNS.get(small);
        if (NO_WORD.matcher(small).matches()) return "";
        String behind = line.substring(template.end(), Math.min(line.length(), template.end() + 2));
        boolean names = A_NAME.matcher(small).matches()
                || BEFORE_A_WORD.matcher(behind).lookingAt()
                        && (template.start() == 0 || line.charAt(template.start() - 1) == ' ')
                || isBehindAWord(template, line)
                        && BEFORE_A_MARK.matcher(behind).lookingAt();
        if (!names) return "";
        // with a capital, for it may begin a sentence
        String words = OF_A_NAME.matcher(name).replaceAll("");
        return "[" + Character.toUpperCase(words.charAt(0)) + words.substring(1) + "]";
    }

    private static boolean isBehindAWord(MatchResult template, String line) {
        return BEHIND_A_WORD
                .matcher(line.substring(Math.max(0, template.start() - 2), template.start()))
                .matches();
    }

    /** The templates that are part of a number, whose values would only join its digits. */
    private static String withNumbers(String text) {
        return text.replaceAll("(?i)\\{\\{s?frac\\|(\\d+)\\|(\\d+)\\|(\\d+)}}", "$1 $2/$3")
                .replaceAll("(?i)(?<=\\d)(?=\\{\\{s?frac\\|)", " ")
                .replaceAll("(?i)\\{\\{s?frac\\|(\\d+)\\|(\\d+)}}", "$1/$2")
                .replaceAll("(?i)\\{\\{s?frac\\|(\\d+)}}", "1/$1")
                .replaceAll("(?i)\\{\\{e\\|(-?\\d+)}}", "e$1")
                .replaceAll("(?i)\\{\\{minus}}", "-")
                .replaceAll(
                        "(?i)\\{\\{(?:convert|cvt)\\|([-\\d.,]+)\\|([a-z][^|}]*)(?:\\|(?![-\\d.,]+\\|[a-z]+[|}])[^{}]*)?}}",
                        "$1 $2")
                .replaceAll("(?<=\\d)(?=\\{\\{[^|{}]+\\|\\d)", " ");
    }
}
