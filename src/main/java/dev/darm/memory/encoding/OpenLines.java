package dev.darm.memory.encoding;

import dev.darm.memory.claim.Passage;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lines of code that go on in the next one. A claim has a semicolon between two lines, which would make two statements of {@code DELETE FROM log} and its {@code WHERE}. */
final class OpenLines {

    private static final Pattern OPEN_END = Pattern.compile("(?:[\\\\|,(=+]|&&|\\b(?:do|then|else))$");
    private static final Pattern GOES_ON = Pattern.compile("[|)\\]]|&&|\\.\\p{L}++\\(|--\\p{L}");

    /** Its statements end with a semicolon, and nowhere else. */
    private static final Pattern SQL = Pattern.compile(
            "(?:\\w++=?[#>] )?(?:(?:SELECT|INSERT|UPDATE|DELETE|CREATE|ALTER|DROP|GRANT|REVOKE|WITH)\\b"
                    + "|(?i:select .*\\bfrom|insert into|update \\S++(?: set|$)|delete from|(?:create|alter|drop) (?:table|user|index|database))\\b)");

    private static final Pattern BEGINS_AS_SQL =
            Pattern.compile("(?:DELETE FROM|UPDATE \\S++\\s++SET|INSERT INTO|SELECT) (?s:(?!.*```))");

    private static final Pattern SQL_COMMENT = Pattern.compile("(?:^|(?<=\\s))--\\s?+(.*+)$");

    private boolean withinSql;

    /** {@code code} with an end to each comment within a statement of SQL: in one line it would take the rest of its statement with it. */
    static List<String> withClosedComments(List<String> code) {
        List<String> closed = new ArrayList<>(code);
        boolean open = false;
        for (int at = 0; at < code.size(); at++) {
            String line = code.get(at);
            open = open || SQL.matcher(line.strip()).lookingAt();
            if (!open) continue;
            Matcher comment = SQL_COMMENT.matcher(line);
            String said = comment.find() ? line.substring(0, comment.start()) : line;
            open = !said.stripTrailing().endsWith(";");
            if (open && said.length() < line.length())
                closed.set(at, said + "/* " + comment.group(1).strip() + " */");
        }
        return closed;
    }

    /** Whether {@code next} belongs to {@code line}; both stripped and not empty. To be asked for all lines in their order. */
    boolean goesOn(String line, String next) {
        withinSql = (withinSql || SQL.matcher(line).lookingAt()) && !line.endsWith(";");
        return withinSql && !SQL.matcher(next).lookingAt()
                || OPEN_END.matcher(line.substring(Math.max(0, line.length() - 5)))
                        .find()
                || GOES_ON.matcher(next).lookingAt();
    }

    /** Whether a stripped {@code line} is code behind the sign of a comment. */
    static boolean isSwitchedOff(String line) {
        int space = line.indexOf(' ');
        return (line.startsWith("# ") || line.startsWith("// ") || line.startsWith("-- "))
                && (!PlainPassages.isWords(line.substring(space + 1), 2)
                        || ClaimExtractor.isForAShell("", line.substring(space + 1)));
    }

    /** {@code line} and {@code next} as one. */
    private static String joined(String line, String next) {
        return Texts.withoutClosing(line, " \\") + " " + next;
    }

    /** {@code passage} with such lines joined in the code that {@link ClaimExtractor} takes as it is; blank ones keep the numbers of the rest. */
    static Passage joined(Passage passage) {
        // plain text takes SQL for prose, and folds it
        if (BEGINS_AS_SQL.matcher(passage.text()).lookingAt())
            return passage.withText(
                    String.join("\n", withClosedComments(List.of(passage.text().split("\n", -1)))));
        if (!passage.text().contains("```") && !passage.text().contains("~~~")
                || passage.text().indexOf('\u2028') >= 0) return passage;
        String[] lines = passage.text().split("\n", -1);
        for (PassageBlocks.Block block : PassageBlocks.of(passage.text(), 0))
            if (block instanceof PassageBlocks.Code code && code.lines().size() > 1 && ClaimExtractor.fits(code))
                join(lines, code.line() + 1, withClosedComments(code.lines()));
        return passage.withText(String.join("\n", lines));
    }

    private static void join(String[] lines, int from, List<String> code) {
        OpenLines open = new OpenLines();
        int begun = from;
        int at = from;
        for (int number = 0; number < code.size(); number++, at++) {
            while (lines[at].isBlank()) at++;
            // the sign of a comment would be taken for the prompt of root
            if (number > 0 && !code.getFirst().startsWith("# ") && isSwitchedOff(code.get(number))) lines[at] = "";
            else if (number > 0 && open.goesOn(code.get(number - 1), code.get(number))) {
                lines[begun] = joined(lines[begun], code.get(number));
                lines[at] = "";
            } else {
                begun = at;
                lines[at] = lines[at].replace(lines[at].strip(), code.get(number));
            }
        }
    }
}
