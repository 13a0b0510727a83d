package dev.darm.memory.encoding;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The passwords and keys in records and settings, as far as their names and forms tell. Files of programs lie in folders unnoticed, and whoever may ask could read them. */
public final class Secrets {

    /** Stands in the place of one. */
    public static final String WITHHELD = "(not read)";

    private static final Pattern HUMP = Pattern.compile("(?<=\\p{Ll})(?=\\p{Lu})");
    private static final Pattern NAME = Pattern.compile(
            "(?<!PUBLIC|PRIMARY|FOREIGN|PARTITION|SORT|CACHE|HOT)_KEY$|(?:^|_)(?:AUTH|WEBHOOK|SALT|DSN)$|"
                    + "(?i)(?:^|[_-])(?:pass|pw)$|requirepass|passw(?:or)?[dt]|(?<![a-z])(?:pwd|psk|totp|passphrase|mnemonic|authorization|secrets?|credentials?|token|(?:api|private|access|client|ssh|auth)[ _-]?keys?)(?![a-z])");

    private static final Pattern ASSIGNED =
            Pattern.compile("(?<![\\w-])([\\w-]{1,80}+)=(\"[^\"\\n]{1,300}+\"|'[^'\\n]{1,300}+'|[^\\s,&;?]++)");
    private static final Pattern IN_ADDRESS = Pattern.compile("(://[^\\s:/@]{0,100}+:)[^\\s/@]{1,200}+@");

    /** Names of settings on passwords, and that of the users' database. */
    private static final Pattern ABOUT_ONE = Pattern.compile(
            "(?i)^ask-|^passwd$|[_ .-](?:length|ttl|file|path|dir|min|max|expiry|timeout|lifetime|url|name|type|policy|stdin|encryption|method|algorithm)$");

    /** A path to one, a variable, a call, a gap to fill in, or a switch. */
    private static final Pattern NO_VALUE =
            Pattern.compile("[\"']?(?:(?:/|\\.{1,2}/|~/)(?:[a-z._][\\w.-]{0,20}+/|[a-z]{2,8}+$)"
                    + "|\\$[{(]|\\$[A-Z_]{2,}+[\"']?$|`|[a-z_.]{3,40}+\\(|\\{\\{|<[^>]*+>[\"']?$|!secret |\\(not\\b|[|>{\\[]$"
                    + "|(?i:true|false|yes|no|null|none|read|write|inherit)[\"',]*+$)");

    private static final Pattern OF_A_HOUSEHOLD = Pattern.compile(
            "\\b(?:PIN|PUK)s?\\b|(?i:\\b(?:passcodes?|passphrases|(?:pin|login|combination|(?<!(?:exit|status|error|return|source) )code|key|token)s? (?:is|are|for)|(?:door|gate|safe|alarm|lock|recovery|backup|access) codes?"
                    + "|(?:wi-?fi|wlan|wpa\\d?|licen[cs]e|product) keys?|zugangscode|mots? de passe|contrase\u00F1as?)|kennwort)\\b");

    private Secrets() {}

    /** Whether prose speaks of one, and so may tell it: no form shows which of its words that is. */
    public static boolean areSpokenOf(String prose) {
        return isName(prose)
                || OF_A_HOUSEHOLD.matcher(prose).find()
                || Texts.words(prose).stream().anyMatch(word -> !word.equalsIgnoreCase("pass") && isName(word));
    }

    /** Whether a value under this name is one. */
    public static boolean isName(String name) {
        return NAME.matcher(HUMP.matcher(name).replaceAll(" ")).find();
    }

    /** Whether {@code value} is one, which code gives to {@code name}. */
    static boolean isOne(String name, String value) {
        return isName(name)
                && !ABOUT_ONE.matcher(name).find()
                && !NO_VALUE.matcher(value).lookingAt();
    }

    /** {@code text} without those that stand in it: {@code DB_PASSWORD=…}, the password in an address, a private key. */
    public static String without(String text) {
        if (text.contains("PRIVATE KEY-----")) return WITHHELD;
        String rest = text.indexOf('=') < 0
                ? text
                : ASSIGNED.matcher(text)
                        .replaceAll(found -> isOne(found.group(1), found.group(2))
                                ? "$1=" + WITHHELD
                                : Matcher.quoteReplacement(found.group(1) + "=" + withinQuotes(found.group(2))));
        return rest.indexOf('@') < 0 ? rest : IN_ADDRESS.matcher(rest).replaceAll("$1" + WITHHELD + "@");
    }

    /** A value in quotes may hold assignments of its own. */
    private static String withinQuotes(String value) {
        return value.startsWith("\"") || value.startsWith("'") ? without(value) : value;
    }
}
