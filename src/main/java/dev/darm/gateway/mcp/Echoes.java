package dev.darm.gateway.mcp;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Lines of the tools' own results that a model tells memory again. Stored, each would be a second voice for what the agent has only read, and would outlast the
 * correction of its source.
 */
final class Echoes {

    static final String NOTE =
            "What repeats a result of these tools is left out. What you know yourself, tell as a plain sentence.";

    /** As {@link ToolText} puts it behind a quotation: who stands behind that, and where it was read or its id. Minutes have "(agreed by 5 of 7; Ann voted against)". */
    private static final String SUPPORT =
            " ?\\((?=[^\\n]{1,1200}?(?:; told by \\S++ on \\d{4}-|, (?:line|page) \\d|; id \\p{XDigit}{64}))"
                    + "(?:contested; )?(?:agreed by \\d++(?: of \\d++;|, a quorum)|one agent['\u2019]s (?:signed )?word: |the word of \\d++ agents: |not agreed on yet; )"
                    + "(?:[^()\\n]++|\\([^()\\n]*+\\)){0,20}+\\)";

    private static final Pattern LABEL = Pattern.compile("(?<=[\u201D\"])" + SUPPORT);

    private static final Pattern LINE = Pattern.compile(
            "\\s*+(?:- |(?:Remembered|Known before|Also|Earlier it was|but also): )?(?:\u201C[^\u201C\u201D]++\u201D|\"[^\"]++\")"
                    + SUPPORT + "\\s*+");

    private static final Pattern IN_QUOTES = Pattern.compile("\\s*+\u201C([^\u201C\u201D]++)(?<=[.!])\u201D\\s*+");

    private Echoes() {}

    /** Whether {@link #without} leaves out more than quotation marks. */
    static boolean areIn(String text) {
        return LABEL.matcher(text).find();
    }

    /** {@code text} without them, without their brackets in its other lines, and without quotation marks around all of it; blank where nothing else is said. */
    static String without(String text) {
        Matcher whole = IN_QUOTES.matcher(text);
        if (whole.matches()) return whole.group(1);
        if (!areIn(text)) return text;
        // "These are wrong:" would else lead in what follows them
        boolean ledIn = text.lines().anyMatch(line -> line.stripTrailing().endsWith(":"));
        return text.lines()
                .filter(line -> ledIn || !LINE.matcher(line).matches())
                .map(line -> LABEL.matcher(line).replaceAll(""))
                .collect(Collectors.joining("\n"));
    }
}
