package dev.darm.memory.encoding;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The offices that one has at a time, and the sentences by which a term ends: somebody steps down, or another is elected. By words alone, and in English. */
final class Offices {

    private static final String NAME =
            "(?<name>(?!(?:We|He|She|It|They|You|This|That|The|Nobody|No)\\b)\\p{Lu}[\\p{L}'\u2019-]++(?: \\p{Lu}[\\p{L}'\u2019-]++){0,2})";

    /** Up to three words, which end before what is said of when or why. */
    private static final String ROLE = "(?:(?:[Tt]he|[Oo]ur|its) )?(?:new |current )?"
            + "(?<role>(?!an? )\\p{L}[\\p{L}-]++(?: (?!(?:on|in|at|from|by|after|because|with|last|this|today|yesterday|and|unanimously|unopposed|of|for)\\b)\\p{L}[\\p{L}-]++){0,2})";

    /** Of what the office is. */
    private static final String BODY = "(?: (?:of|for) (?:the |our )?(?<body>\\p{L}[\\p{L} -]{1,40}?))?";

    /** Words that change nothing of what happened. A year may be long past or still to come, and "at Leeds" is another club. */
    private static final String REST = "(?:,? (?:(?:on|in|last|this) (?:\\d\\d? )?(?i:" + Change.DAYS
            + "|week|month)(?: \\d\\d?)?|today|yesterday|unanimously|unopposed"
            + "|at the (?:AGM|meeting)|(?:by|with) \\d[^.]{0,30}|(?:after|because) [^.]{1,80}))*+(?:[;\u2024] .*+)?\\W*";

    /** The title of its document before a line, and a heading that names no part of a club. */
    private static final String PLACE =
            "(?:[^:/]{1,80}(?: / (?i:officers|offices|committee|board|roles|contacts))?: )??";

    private static final String HAS = " (?:has |have )?(?:now |just )?";

    private static final List<Pattern> HOLDS = all(
            PLACE + ROLE + BODY + "(?: is(?: currently)?|:) " + NAME + "\\W*",
            NAME + " is (?:currently )?(?=the |our )" + ROLE + BODY + "\\W*");

    private static final Pattern LEAVES = Pattern.compile(NAME + "(?:" + HAS
            + "(?:(?:stepped|steps|stood|stands) down|resigned|resigns|retired|retires|quit) as| is no longer) " + ROLE
            + BODY + REST);

    /** The name is that of who had it. */
    private static final Pattern IS_FOLLOWED =
            Pattern.compile("\\p{Lu}[\\p{L} '-]{1,40}? (?:succeed(?:s|ed)|replace[sd]|(?:took|takes|taken) over from) "
                    + NAME + " as " + ROLE + BODY + REST);

    private static final List<Pattern> ENDS = List.of(LEAVES, IS_FOLLOWED);

    private static final List<Pattern> TAKES = all(
            NAME + "(?: (?:was|is|has been) (?:elected|appointed|voted in|chosen|named)(?: as)?|" + HAS
                    + "(?:(?:took|takes|taken) over as|became|becomes)| is(?= (?:the|our) new )) " + ROLE + BODY + REST,
            NAME + HAS + "(?:succeed|replace)(?:s|d|ed) \\p{Lu}[\\p{L} '-]{1,40}? as " + ROLE + BODY + REST);

    /** A sentence that tells of a change has one of these. */
    private static final List<String> VERBS = List.of(
            " down as|resign|retire|quit|no longer|elected|appointed|voted in|chosen|named| over |becom|became| new |succeed|replace"
                    .split("\\|"));

    /** The offices in which a new holder ends the term of the old one; a club has several trustees. */
    private static final Pattern OF_ONE = Pattern.compile(
            "(?:.* )?(?:president|chair(?:man|woman|person)?|treasurer|secretary|webmaster|captain|coach|manager|officer|lead|leader|coordinator|editor|head|ceo|cto|cfo)");

    private static final Pattern IN_A_ROW = Pattern.compile(
            "(?i)\\bName: (?<name>[^;]{1,60}+);.{0,200}? (?:position|role|office): (?<role>president|chair|treasurer|secretary|webmaster)(?:;|$)");

    private static final Pattern NOT_YET = Pattern.compile("\\b(?:[Ii]f|[Uu]nless|not|would|might|may)\\b");

    private record Office(List<String> name, String role, Optional<String> body) {

        static Optional<Office> in(String sentence, List<Pattern> ways) {
            return ways.stream()
                    .map(way -> way.matcher(sentence))
                    .filter(Matcher::matches)
                    .findFirst()
                    .map(found -> new Office(
                            Texts.words(found.group("name")),
                            found.group("role").toLowerCase(Locale.ROOT).replace('-', ' '),
                            Optional.ofNullable(found.group("body")).map(body -> body.toLowerCase(Locale.ROOT))));
        }

        /** Whether it is the same person's; who names that person need not say of what the office is. */
        boolean isThatOf(Office other) {
            return role.equals(other.role)
                    && (body.isEmpty() || body.equals(other.body))
                    && (name.containsAll(other.name) || other.name.containsAll(name));
        }

        boolean follows(Office other) {
            return role.equals(other.role)
                    && body.equals(other.body)
                    && Collections.disjoint(name, other.name)
                    && OF_ONE.matcher(role).matches();
        }
    }

    private static final int LONGEST = 240;

    private Offices() {}

    /** Whether {@code sentence} tells that somebody leaves an office or takes one. */
    static boolean changes(String sentence) {
        return sentence.length() <= LONGEST
                && VERBS.stream().anyMatch(sentence::contains)
                && Office.in(sentence, ENDS)
                        .or(() -> Office.in(sentence, TAKES))
                        .isPresent()
                && !sentence.endsWith("?")
                && !NOT_YET.matcher(sentence).find();
    }

    /** Whether {@code later} says of whoever has an office by {@code earlier} that they have left it. */
    static boolean ends(String later, String earlier) {
        return earlier.length() <= LONGEST
                && changes(later)
                && Office.in(later, ENDS)
                        .flatMap(ended -> Office.in(earlier, HOLDS)
                                .or(() -> Office.in(earlier, TAKES))
                                .filter(ended::isThatOf))
                        .isPresent();
    }

    /** Whether {@code later} gives that office to another. */
    static boolean follows(String later, String earlier) {
        return earlier.length() <= LONGEST
                && changes(later)
                && Office.in(later, TAKES)
                        .flatMap(taken -> Office.in(earlier, HOLDS).filter(taken::follows))
                        .isPresent();
    }

    /** Whether two rows of tables give an office that a club has once to two people. */
    static boolean areOfOneInRows(String row, String other) {
        Matcher one = IN_A_ROW.matcher(row);
        Matcher two = IN_A_ROW.matcher(other);
        return one.find()
                && two.find()
                && one.group("role").equalsIgnoreCase(two.group("role"))
                && !one.group("name").equals(two.group("name"));
    }

    private static List<Pattern> all(String... ways) {
        return Stream.of(ways).map(Pattern::compile).toList();
    }
}
