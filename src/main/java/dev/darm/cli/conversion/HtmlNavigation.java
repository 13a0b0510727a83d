package dev.darm.cli.conversion;

import java.util.List;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;

/** The menus, trails and tables of contents of a page that does not mark them as such. They are told by their links. */
final class HtmlNavigation {

    private static final int FEWEST_LINKS = 3;

    /** No commas: names with commas between them say something, also when each is a link. */
    private static final Pattern SEPARATOR = Pattern.compile("[\\s\\u00A0]*[|>»›][\\s\\u00A0]*");

    /** "Previous: " or "Other languages: ", but no sentence. */
    private static final Pattern LABELS = Pattern.compile("(?:[^\\p{L}]*+\\p{L}++(?: \\p{L}++)?:){0,4}[^\\p{L}\\d]*+");

    private HtmlNavigation() {}

    /** Takes them out of {@code root}. */
    static void remove(Element root) {
        for (Element link : root.select("a[href^=#]")) if (link.text().equals("¶")) link.remove();
        for (Element line : root.select("p, div")) if (line != root && isMenu(line)) line.remove();
        for (Element list : root.select("ul, ol")) if (list != root && isContents(list)) list.remove();
    }

    /** Nothing but links with bars or arrows between them, or links to the next page or another language with their labels. */
    private static boolean isMenu(Element line) {
        if (line.childrenSize() == 0 || !line.children().stream().allMatch(child -> child.is("a[href], span")))
            return false;
        if (line.selectFirst("> a[rel=next], > a[rel=prev], > a[rel=up], > a[hreflang][rel=alternate]") != null)
            return LABELS.matcher(unlinked(line)).matches();
        List<String> between = line.textNodes().stream()
                .filter(text -> !text.isBlank())
                .map(TextNode::text)
                .toList();
        return between.size() >= FEWEST_LINKS - 1
                && line.select("> span").isEmpty()
                && between.stream().allMatch(text -> SEPARATOR.matcher(text).matches());
    }

    /** Nothing but links to places on the same page. */
    private static boolean isContents(Element list) {
        List<Element> links = list.select("a[href]");
        return links.size() >= FEWEST_LINKS
                && links.stream().allMatch(link -> link.attr("href").startsWith("#"))
                && unlinked(list).chars().noneMatch(Character::isLetter)
                && links.stream().noneMatch(HtmlNavigation::hasValue)
                && !isLedIn(list);
    }

    /** The numbers of sections stand before their links; behind one a number is what it stands for: "port: 8558". */
    private static boolean hasValue(Element link) {
        return link.nextSibling() instanceof TextNode behind
                && behind.text().chars().anyMatch(Character::isDigit);
    }

    /** Behind "The pump knows these commands:" the links are the rest of a sentence. */
    private static boolean isLedIn(Element list) {
        for (Element at = list; at != null; at = at.parent()) {
            Node before = at.previousSibling();
            while (before != null && text(before).isBlank()) before = before.previousSibling();
            if (before != null) return text(before).strip().endsWith(":");
        }
        return false;
    }

    private static String text(Node node) {
        return node instanceof Element element ? element.text() : node instanceof TextNode text ? text.text() : "";
    }

    private static String unlinked(Element element) {
        StringBuilder words = new StringBuilder();
        for (Node child : element.childNodes()) {
            if (!(child instanceof Element inner)) words.append(text(child));
            else if (!inner.is("a[href]")) words.append(unlinked(inner));
        }
        return words.toString();
    }
}
