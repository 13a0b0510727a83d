package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The substitutions that a document in reStructuredText defines for {@code |a name|}. Code, and a name that it does not define, stay as they are written. */
final class Substitutions {

    private static final Pattern DEFINITION = Pattern.compile("\\s*+\\.\\. \\|([^|]{1,80}+)\\|\\s++(\\w++)::(.*)");

    /** Code, which is passed over, or a name. */
    private static final Pattern USE =
            Pattern.compile("``[^`]{1,300}+``|(?<![\\w|`])\\|(\\S[^|]{0,79}+)\\|_{0,2}+(?![\\w|])");

    private static final Pattern CODE_POINT = Pattern.compile(
            "(?i)\\s*+(?:(?:0x|x|\\\\x|u\\+?|\\\\u|&#x)(?<hex>\\p{XDigit}{2,5}+);?|(?<decimal>\\d{2,6}+))(?:\\s++(?:\\.\\. |:).*)?");
    private static final Pattern ALTERNATIVE = Pattern.compile(" :alt: (.{1,80}?)(?: :\\w++:.*)?$");

    /** A longer text would let a small document grow without bounds. */
    private static final int LONGEST = 300;

    private final Map<String, String> texts = new HashMap<>();

    /** The words for each picture. */
    private final Map<String, String> pictures = new HashMap<>();

    Substitutions(List<String> lines) {
        BitSet code = RestructuredText.code(lines);
        for (int at = 0; at < lines.size(); at++) {
            Matcher defined = DEFINITION.matcher(lines.get(at));
            if (code.get(at) || !defined.matches()) continue;
            StringBuilder text = new StringBuilder(defined.group(3));
            int margin = BlockMarks.indent(lines.get(at));
            while (at + 1 < lines.size()
                    && !lines.get(at + 1).isBlank()
                    && BlockMarks.indent(lines.get(at + 1)) > margin)
                text.append(' ').append(lines.get(++at).strip());
            define(defined.group(1), defined.group(2), text.toString());
        }
    }

    private void define(String name, String directive, String argument) {
        switch (directive) {
            case "replace" -> {
                if (argument.length() <= LONGEST) texts.put(name, argument.strip());
            }
            case "raw" -> texts.put(name, "");
            case "image" -> {
                Matcher words = ALTERNATIVE.matcher(argument);
                pictures.put(name, words.find() ? words.group(1) : name);
            }
            case "unicode" -> {
                Matcher point = CODE_POINT.matcher(argument);
                if (!point.matches()) return;
                int character = point.group("hex") == null
                        ? Integer.parseInt(point.group("decimal"))
                        : Integer.parseInt(point.group("hex"), 16);
                if (!Character.isISOControl(character) && Character.getType(character) != Character.SURROGATE)
                    texts.put(name, HiddenCharacters.without(Character.toString(character)));
            }
            default -> {}
        }
    }

    /** {@code lines}, as many as they are. */
    List<String> in(List<String> lines) {
        if (texts.isEmpty() && pictures.isEmpty()) return lines;
        BitSet code = RestructuredText.code(lines);
        List<String> said = new ArrayList<>();
        for (String line : lines) said.add(code.get(said.size()) || line.indexOf('|') < 0 ? line : in(line));
        return said;
    }

    /** A picture is its words within a sentence, and nothing before one or alone, as a badge is. */
    private String in(String line) {
        String rest = line.strip();
        String others = USE.matcher(rest).replaceAll(use -> pictures.containsKey(use.group(1)) ? "" : "$0");
        if (!others.equals(rest) && others.matches("[\\s|]*+") && !rest.endsWith(" |")) return "";
        Matcher first = USE.matcher(rest);
        int from = 0;
        while (first.region(from, rest.length()).lookingAt() && pictures.containsKey(first.group(1)))
            from = Math.min(rest.length(), first.end() + (rest.startsWith(" ", first.end()) ? 1 : 0));
        return " ".repeat(BlockMarks.indent(line))
                + USE.matcher(rest.substring(from)).replaceAll(this::meant).strip();
    }

    private String meant(MatchResult use) {
        return Matcher.quoteReplacement(
                texts.getOrDefault(use.group(1), pictures.getOrDefault(use.group(1), use.group())));
    }
}
