package dev.darm.agent;

import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.Triple;
import dev.darm.memory.encoding.Change;
import dev.darm.memory.encoding.Terms;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A name in a claim, and what the claim says it is: "Ada Brandt" is "the treasurer", "Bruno" is what "hosts the wiki". Only a name at the beginning or
 * the end of a short, plain sentence counts.
 *
 * @param terms that a question must have to mean the name, in the order of the claim
 * @param further terms that say more of it: "of the sailing club"
 * @param directed whether the claim relates the name to something by a verb, so that the order of the terms matters
 * @param passive whether that verb comes with "by"
 * @param last the last word of the description, in lower case: "on" of "the wiki runs on"
 */
record Naming(String name, List<String> terms, List<String> further, boolean directed, boolean passive, String last) {

    private static final int MOST_CHARS = 200;
    private static final String NAME_WORD =
            "(?:\\p{Lu}[\\p{L}\\p{N}]*|\\p{Ll}+[-_]?\\d[\\p{L}\\p{N}]*)(?:[-_.][\\p{L}\\p{N}]+){0,4}";
    private static final String NAME = NAME_WORD + "(?: (?:van |von |de )?" + NAME_WORD + "){0,3}";
    private static final Pattern OPENS = Pattern.compile("(?:(?:The|Our) (?:\\p{Ll}+ )?)?(" + NAME + ") (\\p{Ll}.*)");
    private static final Pattern CLOSES = Pattern.compile("(.*?[\\p{Ll}:]) (" + NAME + ")");

    /** Machines have names in small letters: "The wiki runs on basalt". */
    private static final Pattern CLOSES_SMALL = Pattern.compile("(.*(?::| on| called| named)) (\\p{Ll}[\\p{Ll}-]{2,})");

    private static final Pattern IS_FIRST =
            Pattern.compile("(?:is|are) (?:now |still )?(?=the |our |my |\\p{Lu}\\S*['\u2019]s )(.+)");
    private static final Pattern IS_LAST = Pattern.compile("(.+?)(?::| (?:is|are)(?: now| still)?(?: called| named)?)");
    private static final Pattern FURTHER = Pattern.compile(" (?:of|for|in|at|since) ");

    /** Words that deny or limit what a sentence says. */
    private static final Pattern DOUBT = Pattern.compile(
            "(?i)\\b(?:not|no|never|if|unless|or|and|but|may|might|could|would|should|will|perhaps|probably|until|former|formerly|against|without|before|after|neither|nor)\\b|n['\u2019]t\\b|[?,;(]");

    private static final Set<String> NO_PART = Set.of("new", "current", "s");
    private static final Set<String> COPULAS = Set.of("is", "are", "was", "were");

    /** The ways in which {@code claim} describes a name. */
    static List<Naming> in(Claim claim) {
        String text = claim.text().strip().replaceFirst("[.!]$", "");
        if (text.length() > MOST_CHARS) return List.of();
        Stream<Optional<Naming>> found = claim.triple()
                .map(parts -> DOUBT.matcher(text).find() ? Stream.<Optional<Naming>>empty() : inParts(parts))
                .orElseGet(() -> inSentence(text));
        return found.flatMap(Optional::stream)
                .filter(naming -> !Terms.informative(naming.name).isEmpty()
                        && !Change.withoutValues(naming.name).isBlank())
                .toList();
    }

    private static Stream<Optional<Naming>> inParts(Triple parts) {
        String relation = parts.relation().replace('_', ' ');
        return Stream.of(
                opening(parts.subject(), relation + " " + parts.object()),
                closing(parts.subject() + " " + relation, parts.object()));
    }

    private static Stream<Optional<Naming>> inSentence(String text) {
        List<String> clauses = List.of(text.split(", and "));
        List<Optional<Naming>> found = new ArrayList<>();
        if (clauses.stream().noneMatch(clause -> DOUBT.matcher(clause).find()))
            for (String clause : clauses) {
                Matcher opens = OPENS.matcher(clause);
                if (opens.matches()) found.add(opening(opens.group(1), opens.group(2)));
                Matcher closes = CLOSES.matcher(clause);
                if (closes.matches() || closes.usePattern(CLOSES_SMALL).matches())
                    found.add(closing(closes.group(1), closes.group(2)));
            }
        return found.stream();
    }

    private static Optional<Naming> opening(String name, String rest) {
        Matcher is = IS_FIRST.matcher(rest);
        return is.matches() ? noun(name, is.group(1), "") : clause(name, rest);
    }

    private static Optional<Naming> closing(String rest, String name) {
        Matcher is = IS_LAST.matcher(rest);
        if (!is.matches()) return clause(name, rest);
        int heading = is.group(1).lastIndexOf(": ");
        return noun(name, is.group(1).substring(heading + 1), is.group(1).substring(0, heading + 1));
    }

    private static Optional<Naming> noun(String name, String phrase, String heading) {
        String[] parts = FURTHER.split(phrase, 2);
        List<String> terms = terms(parts[0]);
        List<String> further = Terms.of(heading + " " + phrase);
        return terms.isEmpty() ? Optional.empty() : Optional.of(new Naming(name, terms, further, false, false, ""));
    }

    /** A verb and what it is done to, or who does it. */
    private static Optional<Naming> clause(String name, String phrase) {
        List<String> terms = terms(phrase);
        List<String> words = List.of(phrase.toLowerCase(Locale.ROOT).split(" "));
        return terms.size() < 2
                ? Optional.empty()
                : Optional.of(new Naming(name, terms, List.of(), true, words.contains("by"), words.getLast()));
    }

    private static List<String> terms(String phrase) {
        return Terms.carrying(phrase).stream()
                .filter(term -> !NO_PART.contains(term))
                .toList();
    }

    /** Whether the words that say more of the name go on behind {@code word} with another noun. */
    boolean goesOnAfter(List<String> word) {
        int next = further.lastIndexOf(word.getLast()) + 1;
        return next > 0
                && next < further.size()
                && !Terms.carrying(further.get(next)).isEmpty();
    }

    /** Whether a term of a question and one of a claim are one word, or the question names who does it: "founder" and "founded". */
    static boolean same(String asked, String said) {
        return asked.startsWith(said)
                && (asked.length() == said.length() || asked.length() == said.length() + 2 && isDoer(asked));
    }

    /** Whether {@code word} denies or limits what is said with it. */
    static boolean doubts(String word) {
        return DOUBT.matcher(word).find();
    }

    static boolean isDoer(String word) {
        return word.endsWith("er") || word.endsWith("or");
    }

    static boolean isCopula(String word) {
        return COPULAS.contains(word);
    }
}
