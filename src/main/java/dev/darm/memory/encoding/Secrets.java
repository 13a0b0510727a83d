package dev.darm.memory.encoding;

import java.util.List;
import java.util.regex.Pattern;

/** The passwords and keys in records and settings, as far as their names and forms tell. Files of programs lie in folders unnoticed, and whoever may ask could read them. */
public final class Secrets {

    /** Stands in the place of one. */
    static final String WITHHELD = "(not read)";

    private static final Pattern HUMP = Pattern.compile("(?<=\\p{Ll})(?=\\p{Lu})");
    private static final Pattern NAME = Pattern.compile(
            "(?i)(?:^|[_-])pass$|passw(?:or)?[dt]|(?<![a-z])(?:pwd|psk|totp|passphrase|mnemonic|authorization|secrets?|credentials?|token|(?:api|private|access|client|ssh|auth)[ _-]?keys?)(?![a-z])");

    private static final Pattern ASSIGNED = Pattern.compile("(?<![\\w-])([\\w-]{1,80}+)=([^\\s,&;?]++)");
    private static final Pattern IN_ADDRESS = Pattern.compile("(://[^\\s:/@]{0,100}+:)[^\\s/@]{1,200}+@");

    private Secrets() {}

    /** Whether a value under this name is one. */
    static boolean isName(String name) {
        return NAME.matcher(HUMP.matcher(name).replaceAll(" ")).find();
    }

    /** Whether one may stand in these lines of code. */
    static boolean areIn(List<String> code) {
        return code.stream()
                .anyMatch(line -> !without(line).equals(line)
                        || BlockMarks.keyValue(line) && isName(line.strip().split("\\s*+[:=]", 2)[0]));
    }

    /** {@code text} without those that stand in it: {@code DB_PASSWORD=…}, the password in an address, a private key. */
    public static String without(String text) {
        if (text.contains("PRIVATE KEY-----")) return WITHHELD;
        String rest = text.indexOf('=') < 0
                ? text
                : ASSIGNED.matcher(text).replaceAll(found -> isName(found.group(1)) ? "$1=" + WITHHELD : "$0");
        return rest.indexOf('@') < 0 ? rest : IN_ADDRESS.matcher(rest).replaceAll("$1" + WITHHELD + "@");
    }
}
