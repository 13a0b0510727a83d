package dev.darm.memory.encoding;

import java.text.Normalizer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The characters that LaTeX writes as commands: accents, signs, units and short formulas. */
final class LatexSigns {

    private static final Map<String, String> SIGNS = pairs("""
            ss=ß o=ø O=Ø aa=å AA=Å ae=æ AE=Æ oe=œ l=ł S=§ euro=€ texteuro=€ EUR=€ pounds=£ dots=… ldots=… textendash=– textemdash=— textdegree=° degree=°
            glqq=„ grqq=“ LaTeX=LaTeX TeX=TeX textbackslash=\\ textasciitilde=~ textless=< textgreater=> checkmark=✓
            leq=≤ le=≤ geq=≥ ge=≥ neq=≠ times=× cdot=· pm=± approx=≈ sim=~ mu=µ circ=° infty=∞ to=→ rightarrow=→""");

    private static final String ACCENTS = "\"'`^~";
    private static final String COMBINING = "\u0308\u0301\u0300\u0302\u0303";
    private static final Pattern ACCENTED =
            Pattern.compile("\\\\([\"'`^~])(?:\\{\\\\?([a-zA-Z])}|([a-zA-Z]))|\\\\c(?:\\{(c)}| (c))");

    /** The short forms of babel for German. */
    private static final Pattern UMLAUT = Pattern.compile(
            "(?<=\\p{L})\"([aous])|(?<![\\p{L}\\\\])\"([AOUu])(?=\\p{L}+(?:[^\\p{L}\"]|$))(?![^\"\\n]*\"\\W)");

    private static final Pattern COMMAND = Pattern.compile("\\\\([a-zA-Z]+|.)");

    private LatexSigns() {}

    private static Map<String, String> pairs(String list) {
        Map<String, String> pairs = new HashMap<>();
        for (String pair : Texts.words(list))
            pairs.put(pair.substring(0, pair.indexOf('=')), pair.substring(pair.indexOf('=') + 1));
        return Map.copyOf(pairs);
    }

    /** The sign of the command {@code name}. */
    static Optional<String> of(String name) {
        return Optional.ofNullable(SIGNS.get(name));
    }

    /** {@code source} with letters in the place of the commands for accents. */
    static String accented(String source) {
        String text = ACCENTED.matcher(source)
                .replaceAll(found -> found.group(1) == null
                        ? "ç"
                        : composed(
                                found.group(found.group(2) == null ? 3 : 2),
                                COMBINING.charAt(ACCENTS.indexOf(found.group(1)))));
        return !source.contains("german")
                ? text
                : UMLAUT.matcher(text)
                        .replaceAll(found -> found.group().endsWith("s")
                                ? "ß"
                                : composed(found.group().substring(1), COMBINING.charAt(0)));
    }

    private static String composed(String letter, char accent) {
        return Normalizer.normalize(letter + accent, Normalizer.Form.NFC);
    }

    /** A formula in plain signs, or as code where it has others: without its commands it would say something else. */
    static String formula(String written) {
        String source = Texts.folded(written).strip();
        String plain = COMMAND.matcher(source)
                .replaceAll(found -> Matcher.quoteReplacement(
                        switch (found.group(1)) {
                            case "%", "$" -> found.group(1);
                            case ",", " " -> " ";
                            default -> SIGNS.getOrDefault(found.group(1), found.group());
                        }));
        return plain.matches("[^\\\\{}*_]*") ? plain.replace("^°", "°") : "`" + source.replace('`', '\'') + "`";
    }

    /** A unit of siunitx in words: "kilo gram per second". */
    static String unit(String written) {
        return Texts.folded(written.replace('\\', ' ')).strip();
    }
}
