package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A short English sentence, parted at its first verb by the forms of its words: no parser reads it, so the place is a good guess.
 *
 * @param verb the index of that word: 0 in "Raised the limit", and the number of words where none was found
 * @param texts and {@code terms} of all its words
 * @param english whether it is English at all
 */
record Clause(List<Clause.Word> words, int verb, Set<String> texts, Set<String> terms, boolean english) {

    /**
     * A word of it.
     *
     * @param text in lower case, without marks around it and without "'s"
     * @param term its stem, or all of an identifier; empty for a small word
     * @param name whether it has a capital within the sentence, or is an identifier such as {@code db-2}
     * @param owns whether it had "'s"
     * @param time whether it is a day, a month or a time of day
     */
    record Word(String text, String term, boolean name, boolean owns, boolean time) {

        boolean hasDigit() {
            for (int at = 0; at < text.length(); at++) if (Character.isDigit(text.charAt(at))) return true;
            return false;
        }

        boolean isValue() {
            return name || hasDigit();
        }
    }

    /** The term for whom an agent works, however a sentence calls them. */
    static final String USER = "user";

    private static final Set<String> FOR_THE_USER = StopWords.words("user i my me");

    static final Set<String> AUXILIARIES = StopWords.words("""
            is are am was were has have had will must should can cannot may does do did got doesn't don't isn't aren't can't won't""");

    /** Past forms that do not end with "ed". */
    private static final Set<String> IRREGULAR = StopWords.words("""
            took went left quit gave sold bought paid made got became began fell rose grew cut put set lost won found chose broke
            ran sent told came brought met spent withdrew threw shut""");

    /** Words that tie a verb to its subject, and are neither. */
    private static final Set<String> BEFORE_A_VERB =
            StopWords.words("now no also still just currently usually always never only");

    /** Behind these stands a noun. */
    private static final Set<String> BEFORE_A_NOUN =
            StopWords.words("the a an my our their his her its of for in on at to with all each");

    private static final Pattern WORD =
            Pattern.compile("[\\p{L}\\p{N}](?:[\\p{L}\\p{N}._@/:,'\u2019-]*[\\p{L}\\p{N}])?");
    private static final Pattern TIME =
            Pattern.compile("(?:" + Change.DAYS + ")s?|\\d{1,2}:\\d\\d|\\d{1,2}[ap]m|\\d{4}-\\d\\d-\\d\\d");
    private static final Pattern OWNING = Pattern.compile("['\u2019]s$");
    private static final Pattern IDENTIFIER = Pattern.compile(".*[\\d._@/].*");
    private static final Pattern THIRD_PERSON = Pattern.compile("\\p{L}{2,}[^sui]s");

    private static final int LONGEST_SUBJECT = 9;

    private static final LatestReadings<String, Clause> LATEST = new LatestReadings<>(256, Clause::read);

    static Clause of(String sentence) {
        return LATEST.of(sentence);
    }

    private static Clause read(String sentence) {
        List<Word> words = new ArrayList<>();
        WORD.matcher(Change.unlabelled(sentence))
                .results()
                .forEach(found -> words.add(word(found.group(), words.isEmpty())));
        return new Clause(
                List.copyOf(words),
                firstVerb(words),
                words.stream().map(Word::text).collect(Collectors.toUnmodifiableSet()),
                Set.copyOf(terms(words, _ -> true)),
                Terms.language(sentence) == Language.ENGLISH);
    }

    private static Word word(String written, boolean first) {
        String bare = OWNING.matcher(written).replaceFirst("");
        String text = bare.toLowerCase(Locale.ROOT).replace('\u2019', '\'');
        boolean owns = bare.length() < written.length() || text.equals("my");
        if (FOR_THE_USER.contains(text)) return new Word(text, USER, false, owns, false);
        boolean time = TIME.matcher(text).matches();
        if (IDENTIFIER.matcher(text).matches())
            return new Word(text, text, Character.isLetter(text.charAt(0)), owns, time);
        boolean capital = Character.isUpperCase(bare.charAt(0));
        boolean name = capital && (!first || !CommonWords.has(text) && !isPast(text));
        String term = StopWords.isFunction(text) && !name ? "" : stem(text);
        return new Word(text, term, name && !time, owns, time);
    }

    /** That of each part, so that "force-pushed" has the one of "force-push". */
    private static String stem(String word) {
        return Terms.english(word).stream()
                .filter(term -> term.indexOf('-') < 0)
                .collect(Collectors.joining("-"));
    }

    static boolean isPast(String word) {
        return word.length() > 3 && word.endsWith("ed") && !word.endsWith("eed") || IRREGULAR.contains(word);
    }

    private static int firstVerb(List<Word> words) {
        if (!words.isEmpty()
                && isPast(words.getFirst().text())
                && !words.getFirst().name()) return 0;
        int last = Math.min(words.size(), LONGEST_SUBJECT + 1);
        for (int at = 1; at < last; at++) {
            Word word = words.get(at);
            Word before = words.get(at - 1);
            if (AUXILIARIES.contains(word.text()) || BEFORE_A_VERB.contains(word.text())) return at;
            if (word.name() || before.owns() || BEFORE_A_NOUN.contains(before.text())) continue;
            if (before.text().equals("i") || before.text().equals("we")) return at;
            boolean beforeAnother = at + 1 < words.size()
                    && AUXILIARIES.contains(words.get(at + 1).text());
            boolean inflected =
                    isPast(word.text()) || THIRD_PERSON.matcher(word.text()).matches();
            if (inflected && !beforeAnother && !word.term().isEmpty()) return at;
        }
        return words.size();
    }

    /** The words before the verb; of a sentence without a subject, none. */
    List<Word> subject() {
        return words.subList(0, verb);
    }

    List<Word> predicate() {
        return words.subList(verb, words.size());
    }

    /** Whether its subject is the user, or something of theirs. */
    boolean isOfTheUser() {
        return terms(subject(), _ -> true).contains(USER);
    }

    boolean has(Set<String> some) {
        return !Collections.disjoint(some, texts);
    }

    /**
     * Whether it has a word of {@code thing} behind another word than that has, and neither text has the other's: "the mailer service" of "the auth service".
     *
     * @param others the terms of the text in which {@code thing} stands
     */
    boolean namesASiblingOf(List<Word> thing, Set<String> others) {
        for (int at = 1; at < thing.size(); at++) {
            if (!tellsWhich(thing.get(at - 1), terms) || thing.get(at).term().isEmpty()) continue;
            for (int here = 1; here < words.size(); here++)
                if (words.get(here).term().equals(thing.get(at).term()) && tellsWhich(words.get(here - 1), others))
                    return true;
        }
        return false;
    }

    private static boolean tellsWhich(Word word, Set<String> known) {
        return !word.term().isEmpty()
                && !word.term().equals(USER)
                && !known.contains(word.term())
                && !isPast(word.text());
    }

    /** The terms of those of {@code words} that are {@code wanted}. */
    static Set<String> terms(List<Word> words, Predicate<Word> wanted) {
        return words.stream()
                .filter(word -> !word.term().isEmpty() && wanted.test(word))
                .map(Word::term)
                .collect(Collectors.toSet());
    }
}
