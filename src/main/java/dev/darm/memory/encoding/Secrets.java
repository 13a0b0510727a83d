package dev.darm.memory.encoding;

import dev.darm.memory.claim.Passage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The passwords and keys in records and settings, as far as their names and forms tell. Files of programs lie in folders unnoticed, and whoever may ask could read them. */
public final class Secrets {

    /** Stands in the place of one. */
    static final String WITHHELD = "(not read)";

    private static final Pattern HUMP = Pattern.compile("(?<=\\p{Ll})(?=\\p{Lu})");
    private static final Pattern NAME = Pattern.compile(
            "(?i)(?:^|[_-])(?:pass|pw)$|requirepass|passw(?:or)?[dt]|(?<![a-z])(?:pwd|psk|totp|passphrase|mnemonic|authorization|secrets?|credentials?|token|(?:api|private|access|client|ssh|auth)[ _-]?keys?)(?![a-z])");

    private static final Pattern ASSIGNED = Pattern.compile("(?<![\\w-])([\\w-]{1,80}+)=([^\\s,&;?]++)");
    private static final Pattern IN_ADDRESS = Pattern.compile("(://[^\\s:/@]{0,100}+:)[^\\s/@]{1,200}+@");

    private static final Pattern PAIR = Pattern.compile(
            "[\\s#-]*+[\"']?(?<name>[\\w.-]{1,60}+(?: [\\w.-]{1,30}+){0,2}+)[\"']?\\s*+(?::\\s++|=\\s++)(?<value>\\S.*+)");
    private static final Pattern OPTION = Pattern.compile("(?<=\\s)--(?<name>[\\w-]{1,40}+) (?<value>[^\\s-]\\S*+)");

    /** Names of settings on passwords, and of the users' database. */
    private static final Pattern ABOUT_ONE = Pattern.compile(
            "(?i)^ask-|^passwd$|[_ .-](?:length|ttl|file|path|dir|min|max|expiry|timeout|lifetime|url|name|type|policy|stdin)$");

    /** Programs that are given one by a letter or by its place. */
    private static final Pattern LOGIN = Pattern.compile(
            "(\\b(?:(?:mysql\\w*+|mariadb[\\w-]*+) .{0,200}?(?<= )-p"
                    + "|curl .{0,200}?(?<= )(?:-u|--user) [\"']?[^\\s:]{1,80}+:"
                    + "|sshpass -p ?[\"']?|(?:mosquitto_\\w++|ipmitool) .{0,200}?(?<= )-P [\"']?|redis-cli .{0,200}?(?<= )-a [\"']?"
                    + "|(?i:identified by|(?:with|encrypted) password) '"
                    + "|echo [\"']?\\w{1,40}+:(?=.{1,200}\\bchpasswd)|echo [\"']?(?=.{1,200}--password-stdin)))(?![$<])[^\\s\"']++");

    /** A first line that leads to the login with which a program comes: everybody knows that, and asks for it. */
    private static final Pattern AS_SHIPPED = Pattern.compile(
            "(?i)[^`~\\n]{0,200}\\bdefault (?:\\w++ )?(?:login|credentials)\\b[^\\n]{0,80}\\n++```[^`]{1,300}+```$");

    private static final Pattern NO_VALUE = Pattern.compile(
            "(?i)[\"']?(?:(?:/|\\.{1,2}/|~/)(?-i:[a-z._][\\w.-]{0,20}+/|[a-z]{2,8}+$)|\\$\\{|\\$\\(|\\$(?-i:[A-Z_]{2,}+)[\"']?$|\\{\\{|<[^>]*+>[\"']?$|!secret |\\(not\\b|[|>{\\[]$|(?:true|false|yes|no|null|none)[\"',]*+$)");

    private Secrets() {}

    /** Whether a value under this name is one. */
    static boolean isName(String name) {
        return NAME.matcher(HUMP.matcher(name).replaceAll(" ")).find();
    }

    /** {@code passage} without those in its code: a chain forgets nothing unless it is told to. Its sentences stay, for who writes a password into one means it to be known. */
    static Passage inCode(Passage passage) {
        String text = passage.text();
        boolean indented = Examples.isIndented(text);
        if (!indented && !text.contains("```") && !text.contains("~~~")) return passage;
        if (!indented && AS_SHIPPED.matcher(text).lookingAt()) return passage;
        String[] lines = text.split("\n", -1);
        String fence = "";
        boolean key = false;
        for (int at = 0; at < lines.length; at++) {
            boolean code = !fence.isEmpty();
            fence = BlockMarks.fenceBehind(lines[at], fence);
            if (!indented && !(code && !fence.isEmpty())) continue;
            boolean edge = lines[at].contains("PRIVATE KEY-----");
            String margin = lines[at].substring(0, Texts.spaceFrom(lines[at], 0));
            boolean opens = edge && !lines[at].contains("-----END");
            lines[at] = edge ? margin + WITHHELD : key ? "" : inLineOfCode(lines[at]);
            if (edge) key = opens;
        }
        String rest = String.join("\n", lines);
        return passage.withText(rest.substring(0, Math.min(rest.length(), Passage.MAX_CHARS)));
    }

    static String inLineOfCode(String line) {
        Matcher pair = PAIR.matcher(line);
        if (pair.matches() && holdsOne(pair.group("name")) && isValue(pair.group("value")))
            return line.substring(0, pair.start("value")) + WITHHELD;
        String rest = OPTION.matcher(without(line))
                .replaceAll(found -> holdsOne(found.group("name")) && isValue(found.group("value"))
                        ? "--${name} " + WITHHELD
                        : "$0");
        return LOGIN.matcher(rest).replaceAll("$1" + WITHHELD);
    }

    private static boolean holdsOne(String name) {
        return isName(name) && !ABOUT_ONE.matcher(name).find();
    }

    /** Not a path to one, the name of a variable, a gap to fill in, or a switch. */
    private static boolean isValue(String written) {
        return !NO_VALUE.matcher(written).lookingAt();
    }

    /** {@code text} without those that stand in it: {@code DB_PASSWORD=…}, the password in an address, a private key. */
    public static String without(String text) {
        if (text.contains("PRIVATE KEY-----")) return WITHHELD;
        String rest = text.indexOf('=') < 0
                ? text
                : ASSIGNED.matcher(text)
                        .replaceAll(
                                found -> holdsOne(found.group(1)) && isValue(found.group(2)) ? "$1=" + WITHHELD : "$0");
        return rest.indexOf('@') < 0 ? rest : IN_ADDRESS.matcher(rest).replaceAll("$1" + WITHHELD + "@");
    }
}
