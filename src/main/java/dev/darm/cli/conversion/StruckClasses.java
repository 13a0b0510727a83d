package dev.darm.cli.conversion;

import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;

/** The classes that the style sheet within a page strikes out, as the export of Google Docs has them. */
final class StruckClasses {

    /** Without a condition such as {@code :hover}, or a class around it. */
    private static final Pattern SELECTOR = Pattern.compile("\\s*+(?:span|p|div|li|td)?\\.([\\w-]{1,60})\\s*+");

    /** A task that is ticked off is drawn so too, and the name of what is deprecated: these still hold. */
    private static final Pattern STILL_TRUE = Pattern.compile("(?i)check|done|complete|deprecat");

    private StruckClasses() {}

    /** Writes it into the style of each element from {@code root} down. */
    static void mark(Element root) {
        Set<String> struck = new HashSet<>();
        for (Element sheet : root.root().getElementsByTag("style"))
            for (String rule : sheet.data().split("}", -1)) {
                String[] parts = rule.split("\\{", -1);
                // more parts are a rule for some medium only
                if (parts.length != 2 || !parts[1].contains("line-through")) continue;
                for (String selector : parts[0].split(",", -1)) {
                    Matcher plain = SELECTOR.matcher(selector);
                    if (plain.matches() && !STILL_TRUE.matcher(selector).find()) struck.add(plain.group(1));
                }
            }
        if (struck.isEmpty()) return;
        for (Element element : root.getElementsByAttribute("class"))
            if (!Collections.disjoint(struck, element.classNames()))
                element.attr("style", element.attr("style") + "; text-decoration: line-through");
    }
}
