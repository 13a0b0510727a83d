package dev.darm.memory.encoding;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a document in reStructuredText defines to stand for {@code |a name|}. A name that it does not define stays as it is written. */
final class Substitutions {

    private static final Pattern DEFINITION = Pattern.compile("\\s*+\\.\\. \\|([^|]{1,80}+)\\|\\s++(\\w++)::(.*)");
    private static final Pattern USE = Pattern.compile("(?<![\\w|`])\\|(\\S[^|]{0,79}+)\\|_{0,2}+(?![\\w|])");
    private static final Pattern CODE_POINT = Pattern.compile("(?i)\\s*+(?:0x|u\\+)(\\p{XDigit}{2,4})\\b");

    /** A longer text would let a small document grow without bounds. */
    private static final int LONGEST = 300;

    private final Map<String, String> texts = new HashMap<>();

    Substitutions(List<String> lines) {
        for (int at = 0; at < lines.size(); at++) {
            Matcher defined = DEFINITION.matcher(lines.get(at));
            if (!defined.matches()) continue;
            StringBuilder text = new StringBuilder(defined.group(3));
            int margin = BlockMarks.indent(lines.get(at));
            while (at + 1 < lines.size()
                    && !lines.get(at + 1).isBlank()
                    && BlockMarks.indent(lines.get(at + 1)) > margin)
                text.append(' ').append(lines.get(++at).strip());
            String meant = meant(defined.group(2), text.toString());
            if (meant.length() <= LONGEST && !defined.group(2).equals("date")) texts.put(defined.group(1), meant);
        }
    }

    /** Nothing for a picture or for markup of another language. */
    private static String meant(String directive, String argument) {
        if (directive.equals("replace")) return argument.strip();
        Matcher point = CODE_POINT.matcher(argument);
        if (!directive.equals("unicode") || !point.lookingAt()) return "";
        int character = Integer.parseInt(point.group(1), 16);
        return Character.isISOControl(character) || Character.isSurrogate((char) character)
                ? ""
                : Character.toString(character);
    }

    String in(String line) {
        if (texts.isEmpty() || line.indexOf('|') < 0) return line;
        String said = USE.matcher(line)
                .replaceAll(use -> Matcher.quoteReplacement(texts.getOrDefault(use.group(1), use.group())));
        // a picture that began the line leaves no indentation
        return " ".repeat(BlockMarks.indent(line)) + said.strip();
    }
}
