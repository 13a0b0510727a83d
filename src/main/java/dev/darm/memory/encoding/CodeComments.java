package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The comments of an example that explain its lines, above them or beside them: many a README tells of its settings and commands nowhere else. */
final class CodeComments {

    private static final int LONGEST_LINE = 300;
    private static final int LONGEST_CODE = 70;
    private static final int FEWEST_WORDS = 4;

    private static final Pattern ABOVE = Pattern.compile("(?://++|#++)(?: (.*))?");
    private static final Pattern SWITCHED_OFF = Pattern.compile("(?://|#) +(?:[\\w.-]+ ?=.*|[\\w.-]+: \\S+|.*[;{}])");
    private static final Pattern BESIDE = Pattern.compile("(\\S.*?)\\s(?://|#) (.+)");

    /** In lines. */
    private static final int LONGEST_BLOCK = 12;

    /** Behind code only before words: a command may end with all that is in the root folder. */
    private static final Pattern OPENS = Pattern.compile("^/\\*\\*?(?=\\s|$)|\\s/\\*\\*?(?= \\p{L})");

    private static final Pattern COMMENTED = Pattern.compile("//|#");
    private static final Pattern MARGIN = Pattern.compile("^\\*(?!/)");
    private static final Pattern TAG = Pattern.compile("(?m)^ *@\\p{L}");

    /** Code that names something. */
    private static final Pattern NAMES = Pattern.compile("(?:[$>] )?([\\p{L}./][^`]*?)[\\s,;{(\\[\\\\]*");

    /** In a session of root a command stands behind the sign of a comment. */
    private static final Pattern SESSION = Pattern.compile("(?i).*(?:console|session|markdown|md|diff)\\b.*");

    /** A few words above commands: "# View logs". With a small letter they may be a command of root. */
    private static final Pattern LABEL = Pattern.compile("# (\\p{Lu}\\p{Ll}[\\p{L}\\p{N}/ -]{1,60}?)[.:]?");

    /** Commands in one line, under the few words that stand above them on the line with the index {@code at}. */
    record Labelled(int at, String label, String commands) {}

    /** @param last the index of the last line that it was made of */
    private record Line(String text, int last) {}

    private CodeComments() {}

    /** The groups of commands for a shell, in the code from {@code fence} to {@code to}, whose comment is too short for {@link #entries}. */
    static List<Labelled> labelled(List<String> lines, int fence, int to) {
        List<Labelled> groups = new ArrayList<>();
        if (SESSION.matcher(lines.get(fence)).matches()) return groups;
        String language = lines.get(fence).strip().substring(3).strip();
        for (int at = fence + 1; at < to - 1; at++) {
            Matcher label = LABEL.matcher(lines.get(at).strip());
            if (!label.matches() || PlainPassages.isWords(label.group(1), FEWEST_WORDS) || isComment(lines.get(at - 1)))
                continue;
            int end = at + 1;
            while (end < to - 1 && !lines.get(end).isBlank() && !isComment(lines.get(end))) end++;
            Optional<String> commands = end == at + 1 ? Optional.empty() : Commands.of(lines.subList(at + 1, end));
            if (commands.isPresent() && ClaimExtractor.isForAShell(language, commands.get()))
                groups.add(new Labelled(at, label.group(1), commands.get()));
        }
        return groups;
    }

    private static boolean isComment(String line) {
        return line.strip().startsWith("#");
    }

    /** The lines that are explained in the code from {@code fence} to {@code to}, each as a term in code. */
    static List<HelpText.Entry> entries(List<String> lines, int fence, int to) {
        if (SESSION.matcher(lines.get(fence)).matches()) return List.of();
        List<HelpText.Entry> entries = new ArrayList<>();
        List<String> comment = new ArrayList<>();
        int first = fence + 1;
        for (int at = fence + 1; at < to; at++) {
            if (comment.isEmpty()) first = at;
            Line read = line(lines, at, to);
            String line = read.text();
            at = read.last();
            Matcher above = ABOVE.matcher(line);
            if (above.matches()) {
                // the comment was on a setting that is switched off
                if (SWITCHED_OFF.matcher(line).matches()) comment.clear();
                else comment.add(above.group(1) == null ? "" : above.group(1));
                continue;
            }
            Matcher beside = BESIDE.matcher(line);
            boolean both = beside.matches();
            Matcher code = NAMES.matcher(both ? beside.group(1) : line);
            String says = Texts.folded(both && comment.isEmpty() ? beside.group(2) : String.join(" ", comment))
                    .strip();
            if (code.matches() && code.group(1).length() <= LONGEST_CODE && PlainPassages.isWords(says, FEWEST_WORDS))
                entries.add(new HelpText.Entry(first, "`" + Texts.folded(code.group(1)) + "`", HelpText.closed(says)));
            comment.clear();
        }
        return entries;
    }

    /** The line with the index {@code at}. A comment in the manner of C that begins there, and ends a line, is written as one behind two slashes, without its tags. */
    private static Line line(List<String> lines, int at, int to) {
        String line = stripped(lines.get(at));
        Matcher opens = OPENS.matcher(line);
        if (!opens.find() || COMMENTED.matcher(line).region(0, opens.start()).find()) return new Line(line, at);
        StringBuilder text = new StringBuilder(line.substring(opens.end()));
        int last = at;
        while (text.indexOf("*/") < 0 && last + 1 < Math.min(to, at + LONGEST_BLOCK) && !isComment(lines.get(last + 1)))
            text.append('\n').append(MARGIN.matcher(stripped(lines.get(++last))).replaceFirst(""));
        int end = text.length() - 2;
        if (end < 1 || text.indexOf("*/") != end || !Character.isWhitespace(text.charAt(end - 1)))
            return new Line(line, at);
        String words = Texts.folded(TAG.split(text.substring(0, end), 2)[0].replace('\n', ' '))
                .strip();
        return new Line((line.substring(0, opens.start()) + " // " + words).strip(), last);
    }

    /** Empty for one that is too long. */
    private static String stripped(String line) {
        return line.length() > LONGEST_LINE ? "" : line.strip();
    }
}
