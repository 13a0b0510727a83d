package dev.darm.agent;

import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.Triple;
import dev.darm.memory.encoding.Change;
import dev.darm.memory.encoding.Terms;
import dev.darm.memory.knowledge.RelationLaw;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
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
 * @param form how a question must word it
 * @param cut the word with which a part begins that {@code terms} leave out, and that the question must not have another of; else empty
 */
record Naming(
        String name,
        List<String> terms,
        List<String> further,
        boolean directed,
        boolean passive,
        String last,
        Form form,
        String cut) {

    /** The ways in which a question may word a description. */
    enum Form {
        /** As the claim has it. */
        PLAIN,
        /** As the claim has it, which says whose it is; so its headings do not: "the archivist at the Kessing Institute". */
        PLACED,
        /** As somebody's, by its last noun: "our dentist" for "Family dentist". */
        OWNED,
        /** By the noun for who does it: "our auditor" for "audits the accounts". */
        DOER,
        /** With "we" or "I" before the verb: "the hall we rehearse in". */
        OURS
    }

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
    private static final Pattern IS_LAST =
            Pattern.compile("(.+?)(?::| (?:is|are)(?: now| still)?(?: called| named| the)?)");

    private static final String DENIAL =
            "\\b(?:not|no|never|if|unless|may|might|could|would|should|will|perhaps|probably|until|former|formerly|neither|nor)\\b|n['\\u2019]t\\b|\\?";

    /** An end of a sentence that takes nothing from it; ", which is not true" does. */
    private static final Pattern ASIDE = Pattern.compile(
            "(?:, (?:who|which|so) (?!.*(?i:" + DENIAL
                    + "|\\b(?:false|untrue|wrong|myth|rumou?r|outdated|resigned|retired|quit|left)\\b)).*| (?:these days|at the moment|nowadays|now|at present|for us))$");

    private static final Pattern ADJUNCT = Pattern.compile(" (on|in|at|for|every|with|since) ");
    static final Pattern FULL_NAME = Pattern.compile("(\\p{Lu}\\p{Ll}+) \\p{Lu}\\p{Ll}+");
    private static final Pattern DONE_BY = Pattern.compile("(\\p{Ll}+ed) by$");
    private static final Pattern WE = Pattern.compile("(?:We|I)\\b.*");
    private static final Pattern WHOSE = Pattern.compile(" (?:of|for|in|at) (?:the )?\\p{Lu}");
    private static final Pattern OWNER = Pattern.compile("(.*['\u2019]s )?([^'\u2019]*) (\\p{Ll}+)");

    /** Who has one of these before a noun is not that. */
    private static final Pattern LESSER = Pattern.compile(
            "(?i)\\b(?:vice|deputy|assistant|acting|junior|second|ex|old|previous|last|next|future|step|co|under|backup|spare|test|other)\\b");

    private static final Pattern FURTHER = Pattern.compile(" (?:of|for|in|at|since) ");

    /** Words that deny or limit what a sentence says. */
    private static final Pattern DOUBT =
            Pattern.compile("(?i)" + DENIAL + "|\\b(?:or|and|but|against|without|before|after)\\b|[,;(]");

    private static final Set<String> NO_PART = Set.of("new", "current", "s");
    private static final Set<String> COPULAS = Set.of("is", "are", "was", "were");

    /**
     * The ways in which {@code claim} describes a name, as it stands and as {@code laws} turn it round.
     *
     * @param asked tells the terms that the description may have
     */
    static List<Naming> in(Claim claim, List<RelationLaw> laws, Predicate<String> asked) {
        String whole = claim.text().strip();
        String text = whole.endsWith(".") || whole.endsWith("!") ? whole.substring(0, whole.length() - 1) : whole;
        if (text.length() > MOST_CHARS) return List.of();
        List<String> clauses = claim.triple().isPresent()
                ? List.of(text.replace('_', ' '))
                : Stream.of(text.split(", and "))
                        .map(clause -> ASIDE.matcher(clause).replaceFirst(""))
                        .toList();

        // a second turn takes a relation that holds both ways to its other name
        List<String> turned = turned(clauses, laws);
        return Stream.of(
                        claim.triple()
                                .map(Naming::inParts)
                                .orElseGet(() -> clauses.stream().flatMap(Naming::inClause)),
                        turned.stream().flatMap(Naming::inClause),
                        turned(turned, laws).stream().flatMap(Naming::inClause))
                .flatMap(some -> some)
                .filter(naming -> naming.terms.stream().allMatch(asked))
                // the dearest tests come last, when hardly anything is left
                .filter(any -> clauses.stream().noneMatch(Naming::doubts))
                .filter(naming -> !Terms.informative(naming.name).isEmpty()
                        && !Change.withoutValues(naming.name).isBlank())
                .distinct()
                .toList();
    }

    private static List<String> turned(List<String> clauses, List<RelationLaw> laws) {
        List<String> turned = new ArrayList<>();
        for (String clause : clauses)
            for (RelationLaw law : laws) law.turned(clause).ifPresent(turned::add);
        return turned;
    }

    private static Stream<Naming> inParts(Triple parts) {
        String relation = parts.relation().replace('_', ' ');
        return Stream.concat(
                opening(parts.subject(), relation + " " + parts.object()),
                closing(parts.subject() + " " + relation, parts.object()));
    }

    private static Stream<Naming> inClause(String clause) {
        Matcher opens = OPENS.matcher(clause);
        Matcher closes = CLOSES.matcher(clause);
        return Stream.concat(
                opens.matches() ? opening(opens.group(1), opens.group(2)) : Stream.empty(),
                closes.matches() || closes.usePattern(CLOSES_SMALL).matches()
                        ? closing(closes.group(1), closes.group(2))
                        : Stream.empty());
    }

    private static Stream<Naming> opening(String name, String rest) {
        Matcher is = IS_FIRST.matcher(rest);
        if (is.matches()) return noun(name, is.group(1), "");
        Stream<Naming> shorter = ADJUNCT.matcher(rest)
                .results()
                .flatMap(cut -> clause(name, rest.substring(0, cut.start()), rest, cut.group(1)));
        String verb = rest.split(" ", 2)[0];
        return Stream.of(
                        clause(name, rest, rest, ""),
                        shorter,
                        isCopula(verb) ? Stream.<Naming>empty() : doer(name, verb, rest))
                .flatMap(some -> some);
    }

    private static Stream<Naming> closing(String rest, String name) {
        Matcher is = IS_LAST.matcher(rest);
        if (is.matches()) {
            int heading = is.group(1).lastIndexOf(": ");
            return noun(name, is.group(1).substring(heading + 1), is.group(1).substring(0, heading + 1));
        }
        String phrase = rest.endsWith(" the") ? rest.substring(0, rest.lastIndexOf(' ')) : rest;
        Matcher by = DONE_BY.matcher(phrase);
        return Stream.concat(
                clause(name, phrase, phrase, ""), by.find() ? doer(name, by.group(1), phrase) : Stream.empty());
    }

    private static Stream<Naming> noun(String name, String phrase, String heading) {
        String noun = FURTHER.split(phrase, 2)[0];
        List<String> further = Terms.of(heading + " " + phrase);
        Form form = WHOSE.matcher(phrase).find() ? Form.PLACED : Form.PLAIN;
        Stream<Naming> whole =
                byFirstNames(noun).map(words -> new Naming(name, terms(words), further, false, false, "", form, ""));
        Matcher parts = OWNER.matcher(noun.strip());
        Stream<Naming> owned = form == Form.PLAIN
                        && parts.matches()
                        && !LESSER.matcher(parts.group(2)).find()
                ? byFirstNames(Objects.requireNonNullElse(parts.group(1), "") + parts.group(3))
                        .map(words -> new Naming(name, terms(words), further, false, false, "", Form.OWNED, ""))
                : Stream.empty();
        return Stream.concat(whole, owned).filter(naming -> !naming.terms.isEmpty());
    }

    /** A verb and what it is done to, or who does it: {@code phrase}, which is all of {@code whole} or what stands before {@code cut}. */
    private static Stream<Naming> clause(String name, String phrase, String whole, String cut) {
        List<String> words = List.of(phrase.toLowerCase(Locale.ROOT).split(" "));
        Form form = WE.matcher(phrase).matches() ? Form.OURS : Form.PLAIN;
        return byFirstNames(phrase)
                .map(Naming::terms)
                .filter(terms -> terms.size() >= (form == Form.OURS ? 1 : 2))
                .map(terms -> new Naming(
                        name, terms, Terms.of(whole), true, words.contains("by"), words.getLast(), form, cut));
    }

    private static Stream<Naming> doer(String name, String verb, String phrase) {
        List<String> terms = terms(verb);
        return terms.size() == 1
                ? Stream.of(new Naming(name, terms, Terms.of(phrase), false, false, "", Form.DOER, ""))
                : Stream.empty();
    }

    /** {@code phrase}, and the same with first names only. */
    private static Stream<String> byFirstNames(String phrase) {
        return Stream.of(phrase, FULL_NAME.matcher(phrase).replaceAll("$1")).distinct();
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

    /** Whether one of {@code words} denies or limits what is said with it. */
    static boolean doubts(String words) {
        return DOUBT.matcher(words).find();
    }

    static boolean isDoer(String word) {
        return word.endsWith("er") || word.endsWith("or") || word.endsWith("ers") || word.endsWith("ors");
    }

    static boolean isCopula(String word) {
        return COPULAS.contains(word);
    }
}
