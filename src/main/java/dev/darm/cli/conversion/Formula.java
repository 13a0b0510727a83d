package dev.darm.cli.conversion;

import dev.darm.memory.encoding.Superscript;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;

/** A formula of Word (OMML) or of the web and LibreOffice (MathML) in one line. Its letters alone would make 12 of a half, and 106 of a million. */
final class Formula {

    /** Not a product: 1/2n would be half of n. */
    private static final Pattern ONE_TERM = Pattern.compile("[\\p{N}.,]*|\\p{L}[\\p{L}\\p{N}.,]*|\\([^()]*\\)");

    private static final String OVERLINE = "\u0305";

    private Formula() {}

    /** The text of {@code formula}, as it goes behind {@code before}. */
    static String behind(CharSequence before, Element formula) {
        String text = text(formula);
        // a whole number and the fraction behind it are two numbers
        boolean meet =
                !before.isEmpty() && Character.isDigit(before.charAt(before.length() - 1)) && text.matches("\\d+/.*");
        return meet ? " " + text : text;
    }

    private static String text(Element part) {
        return switch (part.normalName()) {
            case "m:t", "w:t", "mtext" -> part.wholeText();
            case "mi", "mn", "mo" -> part.text();
            case "m:f" ->
                stacked(
                        named(part, "m:num"),
                        named(part, "m:den"),
                        !sign(part, "m:type", "").equals("noBar"));
            case "mfrac" ->
                stacked(
                        child(part, 0),
                        child(part, 1),
                        !part.attr("linethickness").matches("0+(?:\\.0+)?[a-z]*"));
            case "m:bar" ->
                sign(part, "m:pos", "bot").equals("top") ? accented(named(part, "m:e"), OVERLINE) : named(part, "m:e");
            case "m:acc" -> accented(named(part, "m:e"), sign(part, "m:chr", "\u0302"));
            case "m:borderbox" -> isStruck(part) ? "" : named(part, "m:e");
            case "menclose" -> part.attr("notation").contains("strike") ? "" : all(part);
            case "m:ssup" -> raised(named(part, "m:e"), named(part, "m:sup"));
            case "msup" -> raised(child(part, 0), child(part, 1));
            case "m:ssub" -> lowered(named(part, "m:e"), named(part, "m:sub"));
            case "msub" -> lowered(child(part, 0), child(part, 1));
            case "m:ssubsup" -> raised(lowered(named(part, "m:e"), named(part, "m:sub")), named(part, "m:sup"));
            case "msubsup", "munderover" -> raised(lowered(child(part, 0), child(part, 1)), child(part, 2));
            case "m:nary" ->
                raised(lowered(sign(part, "m:chr", "\u222B"), named(part, "m:sub")), named(part, "m:sup")) + " "
                        + named(part, "m:e");
            case "m:rad" -> raised("", named(part, "m:deg")) + "\u221A" + term(named(part, "m:e"));
            case "mroot" -> raised("", child(part, 1)) + "\u221A" + term(child(part, 0));
            case "msqrt" -> "\u221A" + term(all(part));
            case "m:d" -> sign(part, "m:begChr", "(") + listed(part) + sign(part, "m:endChr", ")");
            case "mfenced" -> "(" + listed(part) + ")";
            case "m:m", "m:mr", "m:eqarr", "mtable", "mtr" -> listed(part);
            case "w:del", "w:movefrom", "annotation", "annotation-xml", "mphantom" -> "";
            default -> all(part);
        };
    }

    private static String all(Element part) {
        StringBuilder text = new StringBuilder();
        for (Node child : part.childNodes()) {
            if (child instanceof Element element) text.append(behind(text, element));
            else if (child instanceof TextNode loose) text.append(loose.text().strip());
        }
        return text.toString();
    }

    private static String listed(Element part) {
        return String.join(
                ", ",
                part.children().stream()
                        .map(Formula::text)
                        .filter(text -> !text.isEmpty())
                        .toList());
    }

    private static String child(Element part, int index) {
        return index < part.childrenSize() ? text(part.child(index)) : "";
    }

    private static String named(Element part, String name) {
        for (Element child : part.children()) if (child.tagName().equals(name)) return text(child);
        return "";
    }

    /** The character that the properties of {@code part} give under {@code name}. */
    private static String sign(Element part, String name, String usual) {
        Element given = part.selectFirst("> " + part.tagName().replace(':', '|') + "Pr > " + name.replace(':', '|'));
        return given == null ? usual : given.attr("m:val");
    }

    /** Without a bar it is no fraction, but a binomial coefficient or two lines. */
    private static String stacked(String upper, String lower, boolean bar) {
        return bar ? term(upper) + "/" + term(lower) : upper + ", " + lower;
    }

    private static String accented(String base, String accent) {
        return (base.length() > 1 ? "(" + base + ")" : base) + accent;
    }

    private static boolean isStruck(Element box) {
        return box.select("> m|borderBoxPr > *").stream()
                .anyMatch(line -> line.tagName().startsWith("m:strike")
                        && !line.attr("m:val").matches("0|false|off"));
    }

    private static String term(String text) {
        return ONE_TERM.matcher(text).matches() ? text : "(" + text + ")";
    }

    private static String raised(String base, String power) {
        if (power.isEmpty()) return base;
        return base + Superscript.of(power).orElseGet(() -> power.matches("[\\u2032'*]") ? power : "^" + term(power));
    }

    /** H2O is written so by everybody; an index behind a digit is set apart. */
    private static String lowered(String base, String index) {
        return index.isEmpty() || base.matches(".*\\p{L}") && index.matches("\\d+")
                ? base + index
                : base + "_" + term(index);
    }
}
