package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A topic of TWiki or Foswiki in the marks of {@link JiraText}, which has the same things, line by line so that numbers hold. Its macros and its own data are left out, but for the fields of its form. */
final class TWikiText {

    /** A longer line is taken as it is. */
    private static final int LONGEST_LINE = 5000;

    private static final int LOOKED_AT = 40;
    private static final int DEEPEST_HEADING = 6;
    private static final int DEEPEST_ITEM = 8;
    private static final String STEP = "   ";

    private static final String OWN_DATA = "%META:";
    private static final Pattern HEADING = Pattern.compile("-{3,}+(\\++)\\s*+(?:!!)?+([^-+|].*)");
    private static final Pattern ITEM = Pattern.compile("((?:" + STEP + ")++)(?:(\\*)|\\d+\\.?|[AaIi]\\.) ++(.*)");
    private static final Pattern HEAD = Pattern.compile("\\|(?:\\s*+(?:\\*[^*|]++\\*\\s*+)?\\|)++");
    private static final Pattern VERBATIM = Pattern.compile("</?verbatim(?: [^>]{0,100})?>");
    private static final Pattern WITHIN_A_LINE = Pattern.compile("<verbatim>([^{}]{1,200}?)</verbatim>");

    /** Colours, icons, the names of pages and what takes arguments; any other may be a variable of Windows, and stays. So does code, with what it names. */
    private static final Pattern MACRO =
            Pattern.compile("(\\{\\{[^{}]{1,210}+}})|</?(?:noo?p|noautolink|sticky|literal)>"
                    + "|%(?:[A-Z][A-Z\\d_]{2,30}+\\{[^{}]{0,500}+}|TOC|[A-Z]{0,12}(?:TOPIC|WEB)|WIKI[A-Z]++|INCLUDE[A-Z]*+|RED|GREEN|BLUE|ORANGE|YELLOW|GRAY|PURPLE|MAROON|BLACK|START[A-Z]++|STOP[A-Z]++|END[A-Z]++|[XTHISU])%"
                    + "|^\\s*+%[A-Z][A-Z\\d_]{2,30}+%$");

    /** A field of the topic's form. */
    private static final Pattern FIELD =
            Pattern.compile("%META:FIELD\\{name=\"([^\"]{1,60}+)\".{0,300} value=\"([^\"%]{1,500}+)\"}%");

    private static final Pattern LINK = Pattern.compile("\\[\\[(?:[^\\[\\]]{1,1000}+]\\[)?([^\\[\\]]{1,1000}+)]]");

    /** The mark that keeps a word from being a link. */
    private static final Pattern UNLINKED = Pattern.compile("(?<![^\\s(|*])!(?=\\p{Lu})");

    private static final Pattern FIXED =
            Pattern.compile("(?<![^\\s(|])(==?)([^\\s=](?:[^=]{0,200}[^\\s=])?)\\1(?![^\\s.,;:!?)|])");

    private TWikiText() {}

    /** Whether {@code lines} are such text: early on they have its own data, or one of its headings and another or an item. */
    static boolean is(List<String> lines) {
        List<String> first = lines.stream()
                .limit(LOOKED_AT)
                .filter(line -> line.length() <= LONGEST_LINE)
                .toList();
        long headings = first.stream()
                .filter(HEADING.asMatchPredicate())
                .filter(line -> !line.endsWith("--"))
                .count();
        return first.stream().anyMatch(line -> line.startsWith(OWN_DATA))
                || headings > 1
                || headings == 1 && first.stream().anyMatch(line -> line.startsWith(STEP + "* "));
    }

    /** As many lines as there are {@code lines}. */
    static List<String> asJira(List<String> lines) {
        List<String> jira = new ArrayList<>();
        boolean code = false;
        for (String written : lines) {
            String line = code ? written : WITHIN_A_LINE.matcher(written).replaceAll("{{$1}}");
            Matcher mark = VERBATIM.matcher(line);
            if (code || line.strip().startsWith("<verbatim")) {
                code = !line.contains("</verbatim>");
                jira.add(mark.replaceAll("{noformat}"));
            } else jira.add(line.length() > LONGEST_LINE ? line : block(mark.replaceAll("")));
        }
        return jira;
    }

    private static String block(String written) {
        if (written.startsWith(OWN_DATA)) {
            Matcher field = FIELD.matcher(written);
            return field.matches() ? "* " + field.group(1) + ": " + inline(field.group(2)) : "";
        }
        String line = written.replace("\t", STEP).stripTrailing();
        Matcher heading = HEADING.matcher(line);
        if (heading.matches()) {
            String words = inline(heading.group(2));
            return words.chars().noneMatch(Character::isLetterOrDigit)
                    ? ""
                    : "h" + Math.min(DEEPEST_HEADING, heading.group(1).length()) + ". " + words;
        }
        Matcher item = ITEM.matcher(line);
        if (item.matches())
            return (item.group(2) == null ? "#" : "*")
                            .repeat(Math.min(DEEPEST_ITEM, item.group(1).length() / STEP.length()))
                    + " " + inline(item.group(3));
        String text = inline(line);
        if (text.contains("*") && HEAD.matcher(text).matches())
            return text.replace("*", "").replace("|", "||");
        // to Jira two bars begin a head
        return text.startsWith("||") ? "| " + text.substring(1) : text;
    }

    private static String inline(String written) {
        String text = FIXED.matcher(written.replace("%BR%", " ").replace("%Y%", "yes"))
                .replaceAll("{{$2}}");
        text = LINK.matcher(MACRO.matcher(text).replaceAll("$1")).replaceAll("$1");
        return UNLINKED.matcher(text).replaceAll("").strip();
    }
}
