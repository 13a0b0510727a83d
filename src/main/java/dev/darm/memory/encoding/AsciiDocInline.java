package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The marks within a line of {@link AsciiDoc} as Markdown: links, anchors, code, quotation marks, and the attributes that the document has defined so far. */
final class AsciiDocInline {

    private static final Pattern LINK = Pattern.compile("(?:link:)?((?:https?|ftp|mailto):[^\\s\\[\\]]+)\\[([^\\]]*)]");
    private static final Pattern REFERENCE = Pattern.compile("(?:link|xref):([^\\s\\[\\]]+)\\[([^\\]]*)]");
    static final Pattern TO_A_MANUAL = Pattern.compile("\\b(?:linkman|linkgit|manpage|man):([\\w.-]{1,60})\\[(\\d)]");
    private static final Pattern CROSS = Pattern.compile("<<([^,<>]+)(?:,\\s*([^<>]*))?>>");
    private static final Pattern KEY = Pattern.compile("(?:kbd:|btn:|pass:[a-z,]{0,20})\\[([^\\]]*)]");
    private static final Pattern MENU = Pattern.compile("menu:([^\\s\\[]+)\\[([^\\]]*)]");
    private static final Pattern PICTURE = Pattern.compile("(?:image|icon):[^\\s:\\[][^\\s\\[]*\\[[^\\]]*]");
    private static final Pattern FOOTNOTE = Pattern.compile("\\s*footnote:\\[([^\\]]*)]");
    /** {@code [.path]#Save#}, {@code #marked#}. */
    private static final Pattern MARKED = Pattern.compile("(?:\\[[.\\w% -]+]|(?<!\\S))#([^#\\s][^#]*)#(?!\\w)");

    private static final Pattern LITERAL = Pattern.compile("`\\+([^`]+)\\+`");

    /** Stands around the number of a literal that has been taken out; no text has it. */
    private static final String PLACE = "\u0001";

    private static final Pattern PLACES = Pattern.compile(PLACE + "(\\d{1,9})" + PLACE);
    private static final Pattern NAMED = Pattern.compile("(?<!\\\\)\\{([\\w-]{1,60})}");
    private static final Pattern BREAK = Pattern.compile("\\s\\+$");

    /** Code, which is passed over, or an anchor: {@code [[id]]}, {@code [[id,its text]]}, {@code anchor:id[]}. */
    private static final Pattern ANCHOR = Pattern.compile(
            "(?<code>`[^`]{1,300}`)|(?<![\\[+])\\[\\[[\\p{L}_][\\w:.-]{0,100}+(?:,[^\\]]{0,200}+)?]]|\\banchor:[\\w:.-]{1,100}+\\[[^\\]]{0,200}+]");

    /** Code, which is passed over, or code as older documents write it: {@code +name+}. */
    private static final Pattern BETWEEN_PLUSES =
            Pattern.compile("`[^`]{1,300}`|(?<![\\w+\\\\])(\\+{1,3})([^\\s+`][^+`]{0,200}+)(?<=\\S)\\1(?![\\w+])");

    /** A tag of HTML that is passed through: {@code +++<u>+++}. */
    private static final Pattern PASSED_TAG =
            Pattern.compile("\\+{3}(</?(?:u|b|i|s|del|ins|em|strong|sub|sup)>)\\+{3}");

    /** The marks within curved quotation marks: {@code "`so`"}, and in older documents {@code ``so''}. */
    private static final Pattern QUOTED =
            Pattern.compile("(?<![\\w`])(?:\"`([^`]{1,300}+)`\"|``([^`]{1,300}?)'')(?![\\w`])");

    private static final Pattern CODE = Pattern.compile("`[^`]{1,300}`");
    private static final Pattern ROLE = Pattern.compile("(?<![\\w`])\\[\\.[a-z][\\w.-]{0,60}+](?=[`*_])");

    /** A link or a cross reference whose words go on in the next line. */
    private static final Pattern UNCLOSED = Pattern.compile(
            "(?:\\b(?:https?|link|xref|footnote):[^\\s\\[\\]]{0,600}+\\[[^\\]]{0,300}+|(?<cross><<[\\p{L}_][^,<>]{0,200}+,[^<>]{0,300}+))$");

    /** The end of a link's words that says how it opens. */
    private static final Pattern OPENING = Pattern.compile("\\^?,\\s*\\w+=.*|\\^$");

    /** How many further lines it may take. */
    private static final int MOST_LINES = 3;

    /** A longer value would let a small document grow without bounds, for one may name others. */
    private static final int LONGEST_VALUE = 1000;

    /** Begins with those that every document has, but for the ones whose character would be a mark in Markdown. */
    private final Map<String, String> attributes = new HashMap<>(Map.of(
            "empty", "", "zwsp", "", "nbsp", " ", "sp", " ", "cpp", "C++", "deg", "\u00B0", "startsb", "[", "endsb",
            "]"));

    /** Lets a link that begins in the line {@code at} end there; the rest of its words stay where they are. */
    static void close(List<String> lines, int at) {
        Matcher open = UNCLOSED.matcher(lines.get(at));
        if (!open.find()) return;
        String mark = open.group("cross") == null ? "]" : ">>";
        for (int next = at + 1; next < Math.min(lines.size(), at + 1 + MOST_LINES); next++) {
            String line = lines.get(next);
            int end = line.indexOf(mark);
            if (line.isBlank()) return;
            if (end < 0) continue;
            String begun = lines.get(at).stripTrailing();
            // all its words are still to come
            boolean wordless = mark.equals(">>")
                    && open.group().strip().matches("[^,]++,")
                    && !begun.strip().startsWith("<<");
            lines.set(at, wordless ? begun.substring(0, open.start()) : begun + mark);
            lines.set(
                    next,
                    OPENING.matcher(line.substring(0, end)).replaceFirst("") + line.substring(end + mark.length()));
            return;
        }
    }

    /** One without a value only switches something on. */
    void define(String name, String value) {
        String meant = withAttributes(value.replace(PLACE, ""));
        if (meant.isEmpty() || meant.length() > LONGEST_VALUE) attributes.remove(name);
        else attributes.put(name, meant);
    }

    private String withAttributes(String text) {
        return NAMED.matcher(text)
                .replaceAll(name -> Matcher.quoteReplacement(attributes.getOrDefault(name.group(1), name.group())));
    }

    String of(String written) {
        // nothing within a literal is a mark
        List<String> literals = new ArrayList<>();
        String text = LITERAL.matcher(written.replace(PLACE, "")).replaceAll(literal -> {
            literals.add("`" + literal.group(1) + "`");
            return PLACE + (literals.size() - 1) + PLACE;
        });
        text = marks(withAttributes(BREAK.matcher(text).replaceFirst("")))
                .replace("{plus}", "+")
                .replace("{pp}", "++");
        return PLACES.matcher(text)
                .replaceAll(place -> Matcher.quoteReplacement(literals.get(Integer.parseInt(place.group(1)))));
    }

    private static String marks(String written) {
        String text = ANCHOR.matcher(written).replaceAll(found -> found.group("code") == null ? "" : "$0");
        text = QUOTED.matcher(ROLE.matcher(text).replaceAll("")).replaceAll("\"$1$2\"");
        text = PICTURE.matcher(text).replaceAll("");
        text = FOOTNOTE.matcher(text).replaceAll(" ($1)");
        text = LINK.matcher(text).replaceAll(link -> Matcher.quoteReplacement(linked(link.group(2), link.group(1))));
        text = TO_A_MANUAL.matcher(text).replaceAll("$1($2)");
        text = REFERENCE
                .matcher(text)
                .replaceAll(link -> Matcher.quoteReplacement(named(link.group(2), link.group(1))));
        text = CROSS.matcher(text)
                .replaceAll(link -> Matcher.quoteReplacement(
                        link.group(2) == null || link.group(2).isEmpty() ? link.group(1) : link.group(2)));
        text = KEY.matcher(text).replaceAll("$1");
        text = MENU.matcher(text).replaceAll("$1 > $2");
        text = PASSED_TAG.matcher(text).replaceAll("$1");
        text = BETWEEN_PLUSES.matcher(text).replaceAll(found -> found.group(1) == null ? "$0" : "`$2`");
        if (text.indexOf('&') >= 0) text = CODE.matcher(text).replaceAll(AsciiDocInline::withoutEntities);
        return MARKED.matcher(text).replaceAll("$1");
    }

    /** Markdown would leave them in code as they are. */
    private static String withoutEntities(MatchResult code) {
        return Matcher.quoteReplacement(
                code.group().replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&"));
    }

    private static String linked(String words, String address) {
        String name = named(words, "");
        return name.isEmpty() ? address : "[" + name + "](" + address + ")";
    }

    /** The words of a link without what says how it opens. */
    private static String named(String words, String otherwise) {
        String name = OPENING.matcher(words).replaceFirst("").strip();
        return name.isEmpty() ? otherwise : name;
    }
}
