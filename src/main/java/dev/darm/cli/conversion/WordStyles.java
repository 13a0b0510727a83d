package dev.darm.cli.conversion;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/** The styles and lists of a Word file, as far as they say whether a paragraph is a heading or an item, and whether words count. */
final class WordStyles {

    private static final Pattern CODE = Pattern.compile("(?i)\\bcode|verbatim|preformatted|source text|listing");
    private static final Pattern FIXED = Pattern.compile("(?i)mono|courier|consolas|menlo");

    private static final int DEEPEST_BASE = 10;
    private static final int LAST_HEADING = 6;

    private final Map<String, Element> styles = new HashMap<>();
    private final Map<String, Element> numberings = new HashMap<>();
    private final Map<String, Element> lists = new HashMap<>();
    private final Map<String, Boolean> inherited = new HashMap<>();

    /** A place in a list: level from 0. */
    record Item(int level, boolean numbered) {}

    WordStyles(Document styles, Document numbering) {
        for (Element style : styles.getElementsByTag("w:style")) this.styles.put(style.attr("w:styleId"), style);
        for (Element list : numbering.getElementsByTag("w:abstractNum")) lists.put(list.attr("w:abstractNumId"), list);
        for (Element number : numbering.getElementsByTag("w:num")) numberings.put(number.attr("w:numId"), number);
    }

    /** 1 to 6, or 0 when {@code paragraph} is no heading. */
    int heading(Element paragraph) {
        Element style = style(paragraph);
        for (int i = 0; style != null && i < DEEPEST_BASE; i++) {
            String name = value(style, "w:name").toLowerCase(Locale.ROOT);
            if (name.equals("title")) return 1;
            if (name.matches("heading [1-9]")) return Math.min(LAST_HEADING, name.charAt(8) - '0');
            style = styles.get(value(style, "w:basedOn"));
        }
        return 0;
    }

    /** Whether {@code paragraph} has the style of that name, whatever its case. */
    boolean has(Element paragraph, String name) {
        Element style = style(paragraph);
        return style != null && value(style, "w:name").equalsIgnoreCase(name);
    }

    /** Whether a style, or a font, is one for code. */
    boolean code(Element properties, String styleReference) {
        Element style = styles.get(value(properties, styleReference));
        if (style != null && CODE.matcher(value(style, "w:name")).find()) return true;
        Element fonts = properties.selectFirst("> w|rFonts");
        return fonts != null && FIXED.matcher(fonts.attr("w:ascii")).find();
    }

    /** Whether a property such as {@code w:strike} holds for {@code run}: by itself, or by one of its style and that of its paragraph, which undo each other (ECMA-376, 17.7.3). */
    boolean isOn(Element run, String property) {
        Element own = properties(run, "w:rPr");
        Optional<Boolean> direct = own == null ? Optional.empty() : setting(own, property);
        if (direct.isPresent()) return direct.get();
        Element paragraph = run.parent();
        while (paragraph != null && !paragraph.tagName().equals("w:p")) paragraph = paragraph.parent();
        Element around = paragraph == null ? null : properties(paragraph, "w:pPr");
        return (own != null && sets(value(own, "w:rStyle"), property))
                != (around != null && sets(value(around, "w:pStyle"), property));
    }

    /** The first child of a paragraph or a run, where it has that name; else null. */
    @Nullable
    static Element properties(Element of, String name) {
        Element first = of.firstElementChild();
        return first != null && first.tagName().equals(name) ? first : null;
    }

    private boolean sets(String styleId, String property) {
        return styles.containsKey(styleId)
                && inherited.computeIfAbsent(styleId + " " + property, _ -> {
                    Element style = styles.get(styleId);
                    for (int i = 0; style != null && i < DEEPEST_BASE; i++) {
                        Element look = style.selectFirst("> w|rPr");
                        Optional<Boolean> set = look == null ? Optional.empty() : setting(look, property);
                        if (set.isPresent()) return set.get();
                        style = styles.get(value(style, "w:basedOn"));
                    }
                    return false;
                });
    }

    /** Whether the child of that name switches something on or off; empty where there is none. */
    static Optional<Boolean> setting(Element properties, String name) {
        for (Element property : properties.children())
            if (property.tagName().equals(name))
                return Optional.of(!property.attr("w:val").matches("0|false|off"));
        return Optional.empty();
    }

    /** The item that {@code paragraph} is by itself or by its style; null when it is none. */
    @Nullable
    Item item(Element paragraph) {
        Element style = style(paragraph);
        Element place = paragraph.selectFirst("> w|pPr > w|numPr");
        for (int i = 0; place == null && style != null && i < DEEPEST_BASE; i++) {
            place = style.selectFirst("> w|pPr > w|numPr");
            style = styles.get(value(style, "w:basedOn"));
        }
        if (place == null) return null;
        Element numbering = numberings.get(value(place, "w:numId"));
        // number 0 takes a paragraph out of its style's list
        if (numbering == null) return null;
        String level = value(place, "w:ilvl").isEmpty() ? "0" : value(place, "w:ilvl");
        Element list = lists.get(value(numbering, "w:abstractNumId"));
        String format = "bullet";
        if (list != null)
            for (Element at : list.getElementsByTag("w:lvl"))
                if (at.attr("w:ilvl").equals(level)) format = value(at, "w:numFmt");
        return new Item(level.matches("[0-8]") ? Integer.parseInt(level) : 0, !format.equals("bullet"));
    }

    @Nullable
    private Element style(Element paragraph) {
        Element properties = paragraph.selectFirst("> w|pPr");
        return properties == null ? null : styles.get(value(properties, "w:pStyle"));
    }

    /** The {@code w:val} of a child, or nothing. */
    static String value(Element parent, String child) {
        for (Element element : parent.children()) if (element.tagName().equals(child)) return element.attr("w:val");
        return "";
    }
}
