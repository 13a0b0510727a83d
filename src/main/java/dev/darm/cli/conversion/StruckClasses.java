package dev.darm.cli.conversion;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;

/** The classes that the style sheet within a page strikes out, as the export of Google Docs has them. */
final class StruckClasses {

    /** Without a condition such as {@code :hover}, or an element around it. */
    private static final Pattern SELECTOR = Pattern.compile("(?:[a-z][a-z\\d]{0,9})?(?:\\.[A-Za-z][\\w-]{0,60}){1,4}");

    /** A task that is ticked off is drawn so too, and the name of what is deprecated: these still hold. */
    private static final Pattern STILL_TRUE = Pattern.compile("(?i)check|done|complete|deprecat");

    private static final Pattern UNDECORATED = Pattern.compile("text-decoration(?:-line)?\\s*+:\\s*+none");
    private static final Pattern COMMENT = Pattern.compile("(?s)/\\*.*?(?:\\*/|\\z)");
    private static final int MOST_SELECTORS = 200;

    private final List<String> struck = new ArrayList<>();

    /** Those that say more than a class, and so go before the rule for one. */
    private final List<String> spared = new ArrayList<>();

    private StruckClasses() {}

    /** Writes it into the style of each element from {@code root} down that has no decoration of its own. */
    static void mark(Element root) {
        StruckClasses rules = new StruckClasses();
        for (Element sheet : root.root().select("style:not([media]), style[media~=screen|all]"))
            if (sheet.data().contains("line-through"))
                rules.read(COMMENT.matcher(sheet.data()).replaceAll(""));
        if (rules.struck.isEmpty()) return;
        String others = rules.spared.isEmpty() ? "" : ":not(" + String.join(",", rules.spared) + ")";
        for (Element element : root.select(":is(" + String.join(",", rules.struck) + ")" + others))
            if (!element.attr("style").contains("text-decoration"))
                element.attr("style", element.attr("style") + "; text-decoration: line-through");
    }

    /** Rules within another, as for some medium, are passed over. */
    private void read(String sheet) {
        for (int at = 0, begin = 0, open = 0, depth = 0; at < sheet.length(); at++) {
            char c = sheet.charAt(at);
            if (c == '{' && depth++ == 0) open = at;
            if (c == '}' && depth > 0 && --depth == 0) rule(sheet.substring(begin, open), sheet.substring(open, at));
            if (depth == 0 && (c == '}' || c == ';')) begin = at + 1;
        }
    }

    private void rule(String selectors, String declarations) {
        for (String written : selectors.split(",", -1)) {
            String selector = written.strip();
            if (!SELECTOR.matcher(selector).matches() || struck.size() + spared.size() == MOST_SELECTORS) continue;
            if (declarations.contains("line-through")
                    && !STILL_TRUE.matcher(selector).find()) struck.add(selector);
            else if (selector.lastIndexOf('.') > 0
                    && UNDECORATED.matcher(declarations).find()) spared.add(selector);
        }
    }
}
