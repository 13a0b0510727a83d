package dev.darm.memory.knowledge;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.encoding.Language;
import dev.darm.memory.encoding.Terms;
import dev.darm.memory.encoding.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An edge of the graph of things: a claim that speaks of two of them. A triple gives its three parts. A sentence joins the first name in it to each further one;
 * with fewer than two names it joins its subject and its object, where its form is plain.
 *
 * @param from as {@link #thing} writes it, and so is {@code to}
 * @param relation as {@link #relation} writes it; empty where the two are only named together
 * @param positive false when the claim denies the relation
 */
record Edge(Hash claim, String from, String relation, String to, boolean positive) {

    /** A list of more names says little of any two of them. */
    private static final int MOST_NAMES = 6;

    private static final Pattern APART = Pattern.compile("[^\\p{L}\\p{N}']+");
    private static final Pattern CONNECTING = Pattern.compile(
            "\\p{L}{4,}ly,|(?:Meanwhile|However|Moreover|Furthermore|Nevertheless|Instead|Later|Today|Thus|Although|Despite|Following|According|Many|Most|Several),?");
    private static final Pattern OWNING = Pattern.compile("['’]s$");
    private static final Pattern ARTICLE = Pattern.compile("^(?:the|an?) ");
    private static final Pattern ARE = Pattern.compile("^are\\b");
    private static final Pattern IS_BEFORE_PREPOSITION =
            Pattern.compile("^is (?=.* (?:of|to|by|in|on|at|for|with|from|as)$)");
    private static final Pattern THIRD_PERSON = Pattern.compile("^(\\p{L}{2,}[^asui\\s])s\\b");
    private static final String OPENING = "\"'“‘([`*";
    private static final String CLOSING = ".,;:!?\"'”’)]`*";
    private static final Set<String> DENYING =
            Set.of("not", "never", "no", "isn't", "doesn't", "wasn't", "aren't", "didn't", "don't");
    private static final Set<String> FILLING = Set.of("the", "a", "an", "does", "do", "longer");

    /** A name, as the words from {@code first} up to {@code end} of a sentence. */
    private record Name(int first, int end) {}

    /** The edges of {@code claim}, the one that it is mainly about first. */
    static List<Edge> of(Claim claim) {
        Hash id = claim.id();
        if (claim.triple().isPresent()) {
            var triple = claim.triple().get();
            return joining(id, triple.subject(), triple.relation(), triple.object());
        }
        List<String> words = Texts.words(claim.text());
        List<Name> names = names(words);
        if (names.size() > MOST_NAMES) return List.of();
        if (names.size() < 2)
            return StatementReader.read(claim)
                    .filter(Statement::specific)
                    .map(said -> joining(
                            id, said.subject(), (said.positive() ? "" : "not ") + said.relation(), said.object()))
                    .orElse(List.of());
        Name subject = names.getFirst();
        // "The sister of Ada lives in Husum" does not say where Ada lives
        String before = lower(text(words, 0, subject.first));
        boolean plain = (before.isEmpty() || before.equals("the"))
                && !OWNING.matcher(words.get(subject.end - 1)).find()
                && names.get(1).end == words.size();
        List<Edge> edges = new ArrayList<>();
        for (Name other : names.subList(1, names.size()))
            edges.addAll(joining(
                    id,
                    text(words, subject.first, subject.end),
                    plain ? text(words, subject.end, other.first) : "",
                    text(words, other.first, other.end)));
        return edges.stream().distinct().toList();
    }

    private static List<Edge> joining(Hash claim, String subject, String relation, String object) {
        String from = thing(subject);
        String to = thing(object);
        if (from.isEmpty() || to.isEmpty() || from.equals(to)) return List.of();
        boolean positive = APART.splitAsStream(lower(relation)).noneMatch(DENYING::contains);
        return List.of(new Edge(claim, from, relation(relation), to, positive));
    }

    /** Runs of words that begin with a capital; a mark of punctuation ends one. */
    private static List<Name> names(List<String> words) {
        List<Name> names = new ArrayList<>();
        int first = -1;
        for (int at = 0; at < words.size(); at++) {
            String word = Texts.withoutOpening(words.get(at), OPENING);
            boolean opening = at == 0
                    || words.get(at - 1).endsWith(":")
                    || words.get(at - 1).endsWith(".");
            boolean capital =
                    word.length() > 1 && Character.isUpperCase(word.codePointAt(0)) && !(opening && isOrdinary(word));
            if (capital && first < 0) first = at;
            boolean goesOn = capital
                    && at + 1 < words.size()
                    && thing(word).equals(lower(word))
                    && OPENING.indexOf(words.get(at + 1).charAt(0)) < 0;
            if (first < 0 || goesOn) continue;
            names.add(new Name(first, capital ? at + 1 : at));
            first = -1;
        }
        return names;
    }

    /** Whether {@code word} has its capital only for being the first of a sentence. */
    private static boolean isOrdinary(String word) {
        return Terms.informative(lower(word), Language.ENGLISH).isEmpty()
                || CONNECTING.matcher(word).matches();
    }

    /** A name in the one form in which all are compared. */
    static String thing(String name) {
        String bare = Texts.withoutClosing(Texts.withoutOpening(lower(name).strip(), OPENING), CLOSING);
        String spaced = String.join(" ", Texts.words(OWNING.matcher(bare).replaceFirst("")));
        return ARTICLE.matcher(spaced).replaceFirst("");
    }

    /**
     * A relation in the one form in which all are compared: "is the parent of" and {@code parent_of} are {@code parent of}, "lives in" is {@code live in}. The past
     * stays what it is, and who "is called" something calls nobody.
     */
    static String relation(String words) {
        String kept = APART.splitAsStream(lower(words).replace("wasn't", "was").replace("didn't", "did"))
                .filter(word -> !word.isEmpty() && !FILLING.contains(word) && !DENYING.contains(word))
                .collect(Collectors.joining(" "));
        String singular = ARE.matcher(kept).replaceFirst("is");
        String bare = IS_BEFORE_PREPOSITION.matcher(singular).replaceFirst("");
        String relation = THIRD_PERSON.matcher(bare).replaceFirst("$1");
        return relation.isEmpty() && !words.isBlank() ? "is" : relation;
    }

    /** The end that is not {@code end}. */
    String other(String end) {
        return from.equals(end) ? to : from;
    }

    private static String text(List<String> words, int from, int to) {
        return String.join(" ", words.subList(from, to));
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
