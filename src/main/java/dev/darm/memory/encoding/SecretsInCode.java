package dev.darm.memory.encoding;

import dev.darm.memory.claim.Passage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Code without its {@link Secrets}, before anything is made of it: a chain forgets nothing unless it is told to. Sentences stay as they are, for who writes a password
 * into one means it to be known.
 */
final class SecretsInCode {

    private static final Pattern PAIR = Pattern.compile(
            "[\\s#-]*+[\"']?(?<name>[\\w.-]{1,60}+(?: [\\w.-]{1,30}+){0,2}+)[\"']?\\s*+(?::\\s++|=\\s++)(?<value>\\S.*+)");
    private static final Pattern QUOTED_PAIR =
            Pattern.compile("(?<before>[\"'](?<name>[\\w.-]{1,60}+)[\"'] ?: ?[\"'])(?<value>[^\"']{1,300}+)");
    private static final Pattern OPTION =
            Pattern.compile("(?<before>(?<=\\s)--(?<name>[\\w-]{1,40}+) )(?<value>[^\\s-]\\S*+)");

    /** Programs that are given one by a letter or by its place. */
    private static final Pattern LOGIN = Pattern.compile(
            "(\\b(?:(?:mysql\\w*+|mariadb[\\w-]*+) .{0,200}?(?<= )-p"
                    + "|curl .{0,200}?(?<= )(?:-u|--user) [\"']?[^\\s:]{1,80}+:"
                    + "|sshpass -p ?+[\"']?|(?:mosquitto_\\w++|ipmitool) .{0,200}?(?<= )-P [\"']?|redis-cli .{0,200}?(?<= )-a [\"']?"
                    + "|(?i:identified by|(?:with|encrypted) password) '"
                    + "|echo [\"']?\\w{1,40}+:(?=.{1,200}\\bchpasswd)|echo [\"']?(?=.{1,200}--password-stdin)))(?![$<]|\\(not )[^\\s\"']++");

    /** Words that lead to the login with which a program comes: everybody knows that, and asks for it. */
    private static final Pattern AS_SHIPPED =
            Pattern.compile("(?i)\\bdefault (?:\\w++ )?(?:login|credentials)\\b[^.]{0,80}$");

    /** The first line of the command that goes on; else empty. */
    private String command = "";

    private boolean withinKey;

    /** Whether the line before names a variable, as those of a container are listed. */
    private boolean named;

    private SecretsInCode() {}

    static Passage withheld(Passage passage) {
        String text = passage.text();
        boolean indented = Examples.isIndented(text);
        if (!indented && !text.contains("```") && !text.contains("~~~")) return passage;
        List<String> lines = new ArrayList<>(List.of(text.split("\n", -1)));
        if (indented) lines.replaceAll(lineByLine());
        else withhold(lines);
        String rest = String.join("\n", lines);
        return passage.withText(rest.substring(0, Math.min(rest.length(), Passage.MAX_CHARS)));
    }

    /** A value of a record without them; one of several lines may be a whole file of settings. */
    static String without(String value) {
        String rest = Secrets.without(value);
        return rest.indexOf('\n') < 0 ? rest : rest.lines().map(lineByLine()).collect(Collectors.joining("\n"));
    }

    /** Gives the lines of one block of code without them, to be called in their order. */
    static UnaryOperator<String> lineByLine() {
        return new SecretsInCode()::next;
    }

    /** Changes those of {@code lines} that stand between fences. */
    static void withhold(List<String> lines) {
        String fence = "";
        String lead = "";
        SecretsInCode block = new SecretsInCode();
        boolean shipped = false;
        for (int at = 0; at < lines.size(); at++) {
            String line = lines.get(at);
            boolean code = !fence.isEmpty();
            fence = BlockMarks.fenceBehind(line, fence);
            if (code && !fence.isEmpty()) lines.set(at, shipped ? line : block.next(line));
            else if (!fence.isEmpty()) {
                block = new SecretsInCode();
                shipped = AS_SHIPPED.matcher(lead).find();
            } else if (!line.isBlank()) lead = line;
        }
    }

    private String next(String line) {
        if (line.contains("PRIVATE KEY-----")) {
            withinKey = !line.contains("-----END");
            return line.substring(0, Texts.spaceFrom(line, 0)) + Secrets.WITHHELD;
        }
        if (withinKey) return "";
        String whole = withinLine(command + pair(line));
        String own = whole.startsWith(command) ? whole.substring(command.length()) : withinLine(pair(line));
        if (!line.stripTrailing().endsWith("\\")) command = "";
        else if (command.isEmpty()) command = own.strip() + " ";
        return own;
    }

    private String pair(String line) {
        Matcher pair = PAIR.matcher(line);
        boolean meant = named;
        named = false;
        if (!pair.matches()) return line;
        String name = pair.group("name");
        String value = pair.group("value");
        named = name.equals("name") && Secrets.isOne(value.replace("\"", ""), "x");
        return Secrets.isOne(meant && name.equals("value") ? "password" : name, value)
                ? line.substring(0, pair.start("value")) + Secrets.WITHHELD
                : line;
    }

    private static String withinLine(String line) {
        String rest = Secrets.without(line);
        for (Pattern form : List.of(QUOTED_PAIR, OPTION))
            rest = form.matcher(rest)
                    .replaceAll(found -> Secrets.isOne(found.group("name"), found.group("value"))
                            ? "${before}" + Secrets.WITHHELD
                            : "$0");
        return LOGIN.matcher(rest).replaceAll("$1" + Secrets.WITHHELD);
    }
}
