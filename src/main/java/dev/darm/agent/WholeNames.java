package dev.darm.agent;

import dev.darm.memory.encoding.CommonWords;
import dev.darm.memory.encoding.Terms;
import dev.darm.memory.encoding.Texts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The names of an English question, each with all of its words and the word before it. A claim on New York, or on Ada York, has the word "York" and is not on
 * York; "Ada reports to Bruno" has the name Ada and does not say who reports to Ada.
 */
final class WholeNames {

    private static final Pattern NAME =
            Pattern.compile("(?<![\\p{L}\\p{N}])\\p{Lu}[\\p{L}\\p{N}]+(?:[ -]\\p{Lu}[\\p{L}\\p{N}]+)*+(?:'s\\b)?");

    private static final Pattern SOMEBODY = Pattern.compile(
            "(?:(?:younger|older|elder|little|best|former) )?(sister|brother|mother|father|parents|son|daughter|wife|husband|partner|friend|boss|colleague"
                    + "|neighbou?r|uncle|aunt|cousin|grandmother|grandfather|dog|cat)s? ");

    private static final String ONE_NAME =
            "(?:(?:Dr|Mrs?|Ms|Prof|Doctor|Professor|Aunt|Uncle)\\.? )?+(\\p{Lu}\\p{Ll}++(?: \\p{Lu}[\\p{L}'-]*?\\p{Ll}(?<!'s)){0,2})";

    /** The words with which a question comes to whom it is about. */
    private static final Pattern OPENING =
            Pattern.compile("(?i)(?:(?:wh|how)\\p{L}*+ (?:\\p{L}++ ){0,3}?)?(?:is|was|does|did|has|can|will) ");

    private static final Pattern ASKED_ABOUT = Pattern.compile(ONE_NAME + "(?: \\p{Ll}|\\?)");
    private static final Pattern TOLD_OF = Pattern.compile(ONE_NAME + " (?:can|will|\\p{Ll}+(?:s|ed)) ");

    /** A name that is the first cell of a row, or owns what a sentence is on. */
    private static final Pattern LISTED = Pattern.compile("(?:^|: )" + ONE_NAME + "(?:; |['\u2019]s )");

    private static final Set<String> OF_FIRMS =
            Set.of("ltd", "limited", "inc", "corp", "corporation", "company", "co", "group");

    /** A question puts them before what a statement begins with. */
    private static final Set<String> AUXILIARIES =
            Set.of("do", "does", "did", "is", "are", "was", "were", "will", "can");

    /** @param before in lower case; empty where the name begins a statement */
    private record Name(String before, String words) {}

    private final String question;
    private final List<Name> names;

    WholeNames(String question) {
        this.question = question;
        this.names = in(question).stream()
                .map(name -> AUXILIARIES.contains(name.before) ? new Name("", name.words) : name)
                .toList();
    }

    boolean isEmpty() {
        return names.isEmpty();
    }

    /** Whether {@code claim} has each of them as the question has it. */
    boolean standIn(String claim) {
        return in(claim).containsAll(names);
    }

    /** Whether {@code claim} begins with somebody of whom the question does not speak: "Ada's sister lives in Leeds" does not say where Ada does. */
    boolean isOnSomebodyElse(String claim) {
        String plain = claim.replace('\u2019', '\'');
        return names.stream()
                        .filter(name -> name.before.isEmpty() && plain.startsWith(name.words + "'s "))
                        .map(name -> SOMEBODY.matcher(plain.substring(name.words.length() + "'s ".length())))
                        .anyMatch(other -> other.lookingAt() && !question.contains(other.group(1)))
                && !question.regionMatches(true, 0, "who", 0, "who".length());
    }

    /**
     * Whether {@code claim} tells of another one by name, where the question asks about somebody of whom {@code others} tell: "Lotte is allergic to peanuts" does not say
     * whether Bodo is.
     *
     * @param place the headings and the address of {@code claim}
     */
    boolean isOnAnotherName(String claim, String place, Stream<String> others) {
        Matcher opening = OPENING.matcher(question);
        Optional<String> subject = subject(claim);
        if (!opening.lookingAt() || subject.isEmpty()) return false;
        String rest = question.substring(opening.end());
        List<String> told = Texts.lowerCaseWords(subject.get());
        if (Texts.lowerCaseWords(rest).containsAll(told)) return false;
        // two of one family share a name
        List<String> beside = Texts.lowerCaseWords(place + " "
                + claim.substring(claim.indexOf(subject.get()) + subject.get().length()));
        return others.flatMap(other -> subject(other).or(() -> listed(other)).stream())
                .flatMap(known -> asAsked(Texts.lowerCaseWords(known), rest).stream())
                .anyMatch(name -> Collections.disjoint(name, beside) && !mayBeOne(name, told));
    }

    /** The words of a {@code known} name with which {@code rest} of the question begins. In small letters only the whole name tells where it ends. */
    private static Optional<List<String>> asAsked(List<String> known, String rest) {
        Matcher written = ASKED_ABOUT.matcher(rest);
        if (!written.lookingAt())
            return Optional.of(known).filter(_ -> Collections.indexOfSubList(Texts.lowerCaseWords(rest), known) == 0);
        return Optional.of(Texts.lowerCaseWords(written.group(1)))
                .filter(name -> Collections.indexOfSubList(known, name) == 0);
    }

    /** "Rob Lang" may be "Robert Lang", and "Acme Ltd" is "Acme Limited". */
    private static boolean mayBeOne(List<String> asked, List<String> told) {
        if (told.containsAll(asked)) return true;
        boolean shortened = asked.size() > 1
                && asked.getLast().equals(told.getLast())
                && asked.getFirst().regionMatches(0, told.getFirst(), 0, 2);
        return shortened
                || asked.getFirst().equals(told.getFirst())
                        && (OF_FIRMS.contains(asked.getLast()) || OF_FIRMS.contains(told.getLast()));
    }

    /** The name with which {@code claim} begins, before a verb. A common word may have its capital for standing there. */
    private static Optional<String> subject(String claim) {
        Matcher told = TOLD_OF.matcher(claim);
        if (!told.lookingAt()) return Optional.empty();
        List<String> words = Texts.lowerCaseWords(told.group(1));
        boolean common = words.size() == 1
                ? CommonWords.has(words.getFirst())
                : Terms.carrying(words.getFirst()).isEmpty();
        return common ? Optional.empty() : Optional.of(told.group(1));
    }

    private static Optional<String> listed(String claim) {
        return LISTED.matcher(claim)
                .results()
                .findFirst()
                .filter(cell -> cell.group().strip().indexOf(' ', 2) > 0)
                .map(cell -> cell.group(1));
    }

    /** Without a common word that has its capital for beginning the text. */
    private static List<Name> in(String written) {
        String text = written.replace('\u2019', '\'');
        List<Name> names = new ArrayList<>();
        for (Matcher found = NAME.matcher(text); found.find(); ) {
            String[] words = found.group().split(" ", 2);
            String before = wordBefore(text, found.start());
            String first = words[0].toLowerCase(Locale.ROOT);
            if (!before.isEmpty() || !CommonWords.has(first.replace("'s", "")))
                names.add(new Name(before, found.group()));
            else if (words.length > 1) names.add(new Name(first, words[1]));
        }
        return names;
    }

    /** Empty also behind the place that was written before a sentence. */
    private static String wordBefore(String text, int at) {
        String before = text.substring(0, at).strip();
        return before.endsWith(":")
                ? ""
                : before.substring(before.lastIndexOf(' ') + 1).toLowerCase(Locale.ROOT);
    }
}
