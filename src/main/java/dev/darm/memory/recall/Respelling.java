package dev.darm.memory.recall;

import dev.darm.memory.encoding.CommonWords;
import dev.darm.memory.encoding.Gloss;
import dev.darm.memory.encoding.Language;
import dev.darm.memory.encoding.Subject;
import dev.darm.memory.encoding.Terms;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The mistyped words of a question, mended by those of the claims that its other words have found. Among these few a short word tells what was meant, which among
 * all of memory it does not ({@link Misspellings}).
 */
public final class Respelling {

    private static final Pattern WORD = Pattern.compile("\\p{L}+");

    /** With a letter left out, shorter words are too often others. Chosen. */
    private static final int LONG = 5;

    /** From so many letters on, a name with the stem of another and a slip in its ending is that other. Chosen. */
    private static final int LONG_NAME = 9;

    private static final int SHORTEST = 4;
    private static final int LONGEST = 30;

    /** So many of the best claims tell what was meant. Chosen. */
    private static final int BEST = 8;

    private final List<Candidate> found;

    /** Gathered when a word is in doubt, which in most questions none is. */
    private @Nullable List<String> said;

    Respelling(List<Candidate> found) {
        this.found = found;
    }

    /** Whether {@code typed} is {@code word} with two neighbours swapped, a letter doubled or not doubled, or one left out within a longer word; both in lower case. */
    public static boolean isASlip(String typed, String word) {
        int at = shared(typed, word);
        if (at == 0 || typed.equals(word)) return false;
        if (typed.length() == word.length())
            return at + 1 < word.length()
                    && typed.charAt(at) == word.charAt(at + 1)
                    && typed.charAt(at + 1) == word.charAt(at)
                    && typed.endsWith(word.substring(at + 2));
        String longer = typed.length() > word.length() ? typed : word;
        String shorter = typed.length() > word.length() ? word : typed;
        return shorter.equals(longer.substring(0, at) + longer.substring(at + 1))
                && (longer.charAt(at) == longer.charAt(at - 1)
                        || typed.length() < word.length() && word.length() >= LONG && at < typed.length());
    }

    private static int shared(String one, String other) {
        int at = 0;
        while (at < one.length() && at < other.length() && one.charAt(at) == other.charAt(at)) at++;
        return at;
    }

    /**
     * By each term of {@code question} that memory lacks, the one that the best claims have in its place.
     *
     * @param known the terms that memory has
     * @param sought those that the index has looked for in the place of others; they stay where a claim has them
     */
    Map<String, String> meant(Question question, Set<String> known, Map<String, String> sought) {
        Map<String, String> meant = new LinkedHashMap<>();
        if (known.containsAll(question.words().keySet())) return meant;
        Language language = question.language();
        Respelling best = new Respelling(found.subList(0, Math.min(BEST, found.size())));
        for (String written : words(question.text()).toList()) {
            List<String> terms = Terms.informative(written, language);
            if (mayBeAnother(written) || known.containsAll(terms) || Gloss.knows(written, language)) continue;
            // "EPUBChek" has two terms, of which one is right
            List<String> others = best.alike(written)
                    .filter(word -> isASlip(lower(written), lower(word)))
                    .map(word -> Terms.informative(word, language))
                    .filter(parts -> parts.size() == terms.size())
                    .findFirst()
                    .orElse(terms);
            for (int at = 0; at < terms.size(); at++) {
                String term = terms.get(at);
                String instead = sought.getOrDefault(term, term);
                if (question.words().containsKey(term)
                        && !known.contains(term)
                        && !others.get(at).equals(term)
                        && best.found.stream().noneMatch(one -> one.terms().contains(instead)))
                    meant.put(term, others.get(at));
            }
        }
        return meant;
    }

    /** A short word, a short name or an abbreviation: Marta is not Martha, nor SDS an SSD. */
    private static boolean mayBeAnother(String written) {
        return written.length() < SHORTEST
                || Character.isUpperCase(written.charAt(0))
                        && (written.length() <= LONG || written.chars().noneMatch(Character::isLowerCase));
    }

    /**
     * {@code text} with a word of the claims, in lower case, in the place of each slip: of the forms of a term the one that is most like what was typed. Where they
     * have none, a common English word with one of its letters doubled will do. A German noun keeps its capital, by which it is glossed.
     *
     * @param meant the term that was looked for in the place of one that no memory has; "resistence" needs none, for it has the stem of "resistance"
     */
    String spelt(String text, Map<String, String> meant) {
        Language language = Question.of(text).language();
        return WORD.matcher(text)
                .replaceAll(word -> inThePlaceOf(word.group(), meant, language)
                        .map(form -> language == Language.GERMAN ? word.group().charAt(0) + form.substring(1) : form)
                        .orElse(word.group()));
    }

    private Optional<String> inThePlaceOf(String written, Map<String, String> meant, Language asked) {
        String typed = lower(written);
        Optional<String> sought = Stream.of(Language.values())
                // a word alone does not tell its language
                .filter(_ -> !meant.isEmpty())
                .flatMap(language -> asMeant(written, meant, language))
                .max(Comparator.comparingInt(form -> likeness(typed, form)));
        if (sought.isPresent() || asked != Language.ENGLISH || Gloss.knows(typed, asked)) return sought;
        boolean name = !written.equals(typed);
        if (name && typed.length() < LONG_NAME || alike(typed).anyMatch(typed::equalsIgnoreCase))
            return Optional.empty();
        return Terms.informative(typed, asked).stream()
                .flatMap(term -> forms(typed, term, asked))
                .filter(form -> name ? isASlip(typed, form) : differWithin(typed, form))
                .findFirst()
                .or(() -> name ? Optional.empty() : withALetterDoubled(typed));
    }

    /** Any other slip too often makes a common word of a rare one: "widow" and "window". */
    private static Optional<String> withALetterDoubled(String typed) {
        return IntStream.range(1, typed.length() > LONG && typed.length() < LONGEST ? typed.length() : 0)
                .mapToObj(at -> typed.substring(0, at + 1) + typed.substring(at))
                .filter(CommonWords::has)
                .findFirst();
    }

    private Stream<String> asMeant(String written, Map<String, String> meant, Language language) {
        List<String> terms = Terms.informative(written, language);
        if (terms.stream().noneMatch(meant::containsKey)) return Stream.empty();
        return terms.size() == 1
                ? forms(written, meant.getOrDefault(terms.getFirst(), ""), language)
                : alike(written).map(Respelling::lower).filter(word -> isASlip(lower(written), word));
    }

    /** By one letter that is not the last: "tokens" is no slip for "token". */
    private static boolean differWithin(String typed, String form) {
        int at = shared(typed, form);
        return isASlip(typed, form)
                || typed.length() == form.length() && at + 1 < form.length() && typed.endsWith(form.substring(at + 1));
    }

    /** The letters that both have at their beginning and at their end, less the difference in length. */
    private static int likeness(String typed, String form) {
        int end = 0;
        while (end < Math.min(typed.length(), form.length())
                && typed.charAt(typed.length() - 1 - end) == form.charAt(form.length() - 1 - end)) end++;
        return shared(typed, form) + end - Math.abs(typed.length() - form.length());
    }

    private Stream<String> forms(String typed, String term, Language language) {
        return alike(typed)
                .filter(word -> Terms.informative(word, language).contains(term)
                        || Terms.of(word).contains(term))
                .map(Respelling::lower);
    }

    /** The words of claims, of their headings and of the names of their documents that begin as {@code typed} does, the best claim's first. */
    private Stream<String> alike(String typed) {
        if (said == null)
            said = found.stream()
                    .flatMap(one -> words(one.claim().text() + " "
                            + String.join(
                                    " ", Subject.place(one.sources().getFirst().uri(), one.heading()))))
                    .distinct()
                    .toList();
        return said.stream().filter(word -> word.regionMatches(true, 0, typed, 0, 1));
    }

    private static String lower(String word) {
        return word.toLowerCase(Locale.ROOT);
    }

    private static Stream<String> words(String text) {
        return WORD.matcher(text).results().map(MatchResult::group);
    }
}
