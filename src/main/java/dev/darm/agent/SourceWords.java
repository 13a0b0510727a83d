package dev.darm.agent;

import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.encoding.Language;
import dev.darm.memory.encoding.Terms;
import dev.darm.memory.recall.Candidate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The words of the sources that a model cites, to check what it wrote. What the question says, an answer may repeat.
 *
 * <p>A word is looked for by its stem and as it is written: one word does not tell its language, by whose rules its stem is made.
 */
final class SourceWords {

    private static final Pattern TOKEN = Pattern.compile("[\\p{L}\\p{N}]+(?:[._:/@'’-][\\p{L}\\p{N}]+)*+");
    private static final Pattern IDENTIFIER = Pattern.compile("[._:/@]");
    private static final Pattern PART = Pattern.compile("\\p{L}+|\\p{N}+");
    private static final Pattern STARTS_SENTENCE = Pattern.compile("(?:^|[.!?:]\\s++|\\n\\s*+)[\"“(*-]*+\\s*+$");

    private static final Pattern YES_OR_NO = Pattern.compile("(?iu)^(?:yes|no|ja|nein|oui|non|s\u00ED)(?=[,.:;!])");

    /** A shorter stem begins too many words. */
    private static final int SHORTEST_STEM = 4;

    private final Set<String> asked;
    private final Set<String> terms = new HashSet<>();
    private final TreeSet<String> parts = new TreeSet<>();

    SourceWords(String question, List<Candidate> cited) {
        asked = new HashSet<>(Terms.of(question));
        parts(question).forEach(asked::add);
        for (Candidate candidate : cited) {
            add(candidate.claim().text());
            add(candidate.heading());
            for (SourceRef source : candidate.sources()) add(source.uri());
            candidate.counterpart().ifPresent(other -> add(other.claim().text()));
        }
    }

    private void add(String text) {
        terms.addAll(Terms.of(text));
        parts.addAll(parts(text));
    }

    private static List<String> parts(String text) {
        return PART.matcher(text.toLowerCase(Locale.ROOT))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    /** Whether {@code name} stands in a source or in the question. */
    boolean has(String name) {
        return neededFor(name).stream().allMatch(term -> terms.contains(term) || asked.contains(term))
                || parts(name).stream().allMatch(part -> parts.contains(part) || asked.contains(part));
    }

    /** The share of the informative terms of {@code text}, without those of the question, that the sources have; 1 when it has none. */
    double share(String text) {
        List<String> said =
                said(text).stream().filter(term -> !asked.contains(term)).toList();
        return said.isEmpty() ? 1 : (double) said.stream().filter(this::hasStem).count() / said.size();
    }

    /** Whether {@code sentence} says nothing but words of the question of which the sources lack one: "Yes, the pool is heated". */
    boolean isOnlyAnEcho(String sentence) {
        List<String> said = said(sentence);
        return asked.containsAll(said) && !said.stream().allMatch(this::hasStem);
    }

    /**
     * Whether {@code sentence} is {@code claim} with words that no source has in the place of some of its own: "The heater burns diesel" for "… burns propane".
     * Words alone cannot tell whether they mean the same.
     */
    boolean replacesWordsOf(String claim, String sentence) {
        List<String> said = said(sentence);
        List<String> stated = Terms.informative(claim);
        // a yes vouches for the words of the question too
        Set<String> free = YES_OR_NO.matcher(sentence).lookingAt() ? Set.of() : asked;
        for (int from = 0, to; from < said.size(); from = to + 1) {
            for (to = from; to < said.size() && !free.contains(said.get(to)) && !hasStem(said.get(to)); ) to++;
            if (to == from) continue;
            // in the claim: where the gap begins, and the first word from there on that the sentence has
            int gap = from == 0 ? 0 : stated.indexOf(said.get(from - 1)) + 1;
            if (from > 0 && gap == 0) continue;
            int next = gap;
            while (next < stated.size() && !said.contains(stated.get(next))) next++;
            if (next > gap
                    && (to == said.size()
                            || next == stated.size()
                            || stated.get(next).equals(said.get(to)))) return true;
        }
        return false;
    }

    /** The informative terms of {@code text}, without a "yes" or "no" that opens it. */
    static List<String> said(String text) {
        return Terms.informative(YES_OR_NO.matcher(text).replaceFirst(""));
    }

    private boolean hasStem(String stem) {
        if (terms.contains(stem)) return true;
        String next = parts.ceiling(stem);
        return next != null && (next.equals(stem) || stem.length() >= SHORTEST_STEM && next.startsWith(stem));
    }

    /** The terms that stand for a name: an identifier as a whole and in parts; "40ms" and "node-1" in parts. */
    private static List<String> neededFor(String name) {
        List<String> terms = Terms.of(name);
        boolean identifier = IDENTIFIER.matcher(name).find();
        return terms.size() == 1 || identifier ? terms : terms.subList(1, terms.size());
    }

    /**
     * The words of an answer that it must not have made up: with a digit, with a capital inside, joined like an identifier,
     * or capitalised within a sentence. A capital at the start of a sentence alone makes no name; in German, where every noun has one, it takes two
     * such words together.
     */
    static List<String> namesAndNumbers(String answer) {
        boolean german = Language.of(answer) == Language.GERMAN;
        List<String> names = new ArrayList<>();
        List<MatchResult> tokens = TOKEN.matcher(answer).results().toList();
        for (int i = 0; i < tokens.size(); i++) {
            String token = tokens.get(i).group();
            Matcher before =
                    STARTS_SENTENCE.matcher(answer.substring(0, tokens.get(i).start()));
            boolean capital = isCapital(tokens.get(i))
                    && !before.find()
                    && (!german || follows(tokens, i, answer) || follows(tokens, i + 1, answer));
            boolean inner = token.codePoints().skip(1).anyMatch(Character::isUpperCase);
            boolean digit = token.codePoints().anyMatch(Character::isDigit);
            boolean joined = IDENTIFIER.matcher(token).find();
            boolean alone = token.length() == 1 && !digit;
            if (digit || joined || inner || capital && !alone) names.add(token);
        }
        return names;
    }

    /** Whether token {@code i} and the one before it are both capitalised, with but a space between them. */
    private static boolean follows(List<MatchResult> tokens, int i, String answer) {
        return i > 0
                && i < tokens.size()
                && isCapital(tokens.get(i - 1))
                && isCapital(tokens.get(i))
                && answer.substring(tokens.get(i - 1).end(), tokens.get(i).start())
                        .equals(" ");
    }

    private static boolean isCapital(MatchResult token) {
        return Character.isUpperCase(token.group().codePointAt(0));
    }
}
