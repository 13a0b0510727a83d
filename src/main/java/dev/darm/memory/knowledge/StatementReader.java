package dev.darm.memory.knowledge;

import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.Triple;
import dev.darm.memory.encoding.LatestReadings;
import dev.darm.memory.encoding.Statements;
import dev.darm.memory.encoding.Texts;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Reads a claim as a {@link Statement}, where its form is plain enough. */
final class StatementReader {

    /** Words after which a subject is whatever the text spoke of before. */
    private static final Set<String> POINTING = Set.of(
            "a", "an", "some", "another", "one", "this", "that", "these", "those", "its", "their", "our", "your", "my",
            "his", "her", "such", "both", "here", "there");

    /** Words before an object of which there may be several. */
    private static final List<String> SEVERAL = List.of(" a", " an", " another", " one");

    /** Words by which a sentence says that others may hold beside it. */
    private static final Set<String> ADDING = Set.of("also", "too", "additionally", "can");

    /** On its way into long-term memory a claim is looked at some ten times within seconds, and reading it is most of what a look costs. */
    private static final LatestReadings<Claim, Optional<Statement>> LATEST =
            new LatestReadings<>(8_192, StatementReader::readAnew);

    /** The latest relations, of which there are few. */
    private static final LatestReadings<String, String> RELATIONS =
            new LatestReadings<>(512, StatementReader::relationAnew);

    private static final int LONGEST_RELATION = Claim.MAX_CHARS - "s  o".length();

    private StatementReader() {}

    static Optional<Statement> read(Claim claim) {
        return LATEST.of(claim);
    }

    private static Optional<Statement> readAnew(Claim claim) {
        return Statements.read(claim)
                .map(said -> statement(claim, said, false))
                .or(() -> Statements.readFurther(claim).map(said -> statement(claim, said, true)));
    }

    private static Statement statement(Claim claim, Statements.Statement said, boolean late) {
        boolean given = claim.triple().isPresent();
        int object = given ? -1 : place(claim.text(), said.object());
        return new Statement(
                said.subject(),
                given ? said.relation() : relation(said.relation()),
                said.object(),
                said.quantity(),
                !said.negated(),
                given || specific(claim.text(), said.subject()),
                !given && said.quantity().isPresent() && adds(claim.text()),
                oneOfSeveral(claim.text(), object),
                given || named(claim.text(), object),
                late);
    }

    /** Where {@code object}, which is in lower case, stands last in {@code text}; −1 when it is written otherwise there. */
    private static int place(String text, String object) {
        for (int at = text.length() - object.length(); at >= 0; at--)
            if (text.regionMatches(true, at, object, 0, object.length())) return at;
        return -1;
    }

    private static boolean oneOfSeveral(String text, int object) {
        int end = object;
        while (end > 0 && text.charAt(end - 1) == ' ') end--;
        for (String word : SEVERAL)
            if (end > word.length() && text.regionMatches(true, end - word.length(), word, 0, word.length()))
                return true;
        return false;
    }

    private static boolean named(String text, int object) {
        return object >= 0
                && object < text.length()
                && (Character.isUpperCase(text.codePointAt(object)) || Character.isDigit(text.codePointAt(object)));
    }

    private static boolean adds(String text) {
        for (String word : Texts.words(text))
            if (ADDING.contains(Texts.withoutClosing(word, ",.").toLowerCase(Locale.ROOT))) return true;
        return false;
    }

    /** A relation in the one form in which all are compared, whether a source gave it or a sentence has it. */
    static String relation(String words) {
        return RELATIONS.of(words);
    }

    private static String relationAnew(String words) {
        // in lower case a text may be longer than any claim
        if (words.isBlank() || words.length() > LONGEST_RELATION) return words;
        return Statements.read(Claim.of(new Triple("s", words, "o")))
                .map(Statements.Statement::relation)
                .orElse(words);
    }

    /** An entity in the form in which subjects and objects are compared. */
    static String entity(String words) {
        return Statements.read(Claim.of(new Triple(words, "is", "o")))
                .map(Statements.Statement::subject)
                .orElse(words);
    }

    /**
     * Whether the subject that {@code text} opens with means the same in every document. A name does ("Artery"), and so
     * does a description that holds a name or a number ("the round trip of Starlink"); "a node", "this setting" and "the
     * default port" do not, and neither does the key of a {@code key: value} line.
     */
    private static boolean specific(String text, String subject) {
        List<String> words = Texts.words(text);
        String first = words.getFirst().toLowerCase(Locale.ROOT);
        if (POINTING.contains(first) || pair(text, subject)) return false;
        if (!first.equals("the")) return true;
        int last = Math.min(words.size(), 1 + Texts.words(subject).size());
        for (int i = 1; i < last; i++) {
            if (words.get(i).codePoints().anyMatch(c -> Character.isUpperCase(c) || Character.isDigit(c) || c == '`'))
                return true;
        }
        return false;
    }

    private static boolean pair(String text, String subject) {
        String rest = text.strip().replace("`", "").toLowerCase(Locale.ROOT);
        int end = rest.indexOf(subject);
        if (end < 0) return false;
        String behind = rest.substring(end + subject.length()).stripLeading();
        return behind.startsWith(":") || behind.startsWith("=");
    }
}
