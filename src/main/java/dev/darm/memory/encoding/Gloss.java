package dev.darm.memory.encoding;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A German, French or Spanish text put into English word by word, for the small models that have learned no other language: "Wann kann ich kündigen?" is "When can I cancel?". Its
 * order and its signs stay, and so do numbers, code and all that the {@link Glossary} lacks; a name that is a word too stays only behind a title. No person is shown it, and nothing that nodes agree on rests on it.
 */
public final class Gloss {

    /** Code, an address, an option or a word with a digit; or else a word, as the group. */
    private static final Pattern TOKEN = Pattern.compile(
            "`[^`\\n]{1,200}+`|(?<![\\p{L}\\p{N}])--?\\p{L}[\\w-]*+|(\\p{L}++)(?![\\p{N}_@]|\\.\\p{L}{2}|://)|[\\p{L}\\p{N}_][\\p{L}\\p{N}_@]*+(?:(?:[./]|://)[\\p{L}\\p{N}_@]++)*+");

    private static final Pattern WITHIN_A_PHRASE = Pattern.compile("[ \u00A0'\u2019-]");

    /** Blanks that a dropped word leaves, or that French has before a sign; and the signs with which Spanish opens a sentence. */
    private static final Pattern SURPLUS =
            Pattern.compile("[ \u00A0\u202F](?= |[?!:;,.](?:\\s|$)|$)|(?m:^) |[\u00BF\u00A1]");

    /** Not the signs of "12. Juli", "1,5" and "9:30". */
    private static final Pattern END_OF_A_CLAUSE = Pattern.compile("[;!?()\\n]|[,:](?!\\d)|(?<!\\d)\\.");

    private static final int MOST_OF_A_PHRASE = 5;

    /** In words; no further is looked for what belongs to one. */
    private static final int LONGEST_CLAUSE = 25;

    /** Up to so many capitals are an abbreviation. */
    private static final int LONGEST_ABBREVIATION = 4;

    /** A German verb leaves these at the end of its clause: "findet … statt". */
    private static final Set<String> PARTICLES = StopWords.words(
            "ab an auf aus bei bereit dar durch ein fest fort frei her hin hinzu hoch mit nach statt teil um vor weg weiter zu zur\u00FCck zusammen");

    private static final Set<String> CHANGED = StopWords.words(
            "erh\u00F6ht angehoben gestiegen gesenkt gesunken reduziert ge\u00E4ndert verschoben verlegt vorverlegt");

    private static final Set<String> TITLES = StopWords.words(
            "herr herrn frau familie dr monsieur madame m mme se\u00F1or se\u00F1ora sr sra don do\u00F1a");

    private static final Set<String> NE = Set.of("ne", "n");
    private static final Map<String, String> BEHIND_NE = Map.of(
            "pas",
            "not",
            "jamais",
            "never",
            "rien",
            "nothing",
            "aucun",
            "no",
            "aucune",
            "no",
            "plus",
            "no longer",
            "que",
            "only",
            "qu",
            "only",
            "personne",
            "nobody");

    private static final Set<String> CONJUNCTIONS = Set.of("und", "oder");

    private static final LatestReadings<Text, String> LATEST =
            new LatestReadings<>(256, text -> new Gloss(text).whole());

    private record Text(String text, Language language, Set<String> kept) {}

    /** A word and all that stands between it and the one before. */
    private record Word(String before, String written, String spelt) {

        boolean opensAClause() {
            return END_OF_A_CLAUSE.matcher(before).find();
        }

        boolean isLarge() {
            return Character.isUpperCase(written.charAt(0));
        }
    }

    private final Language language;
    private final Glossary glossary;
    private final Set<String> kept;
    private final List<Word> words = new ArrayList<>();
    private final String behind;

    /** In the place of each word; empty for one that is dropped. */
    private final List<String> english = new ArrayList<>();

    /** The verbs that have got their particle. */
    private final BitSet joined = new BitSet();

    private Gloss(Text given) {
        this.language = given.language;
        this.glossary = Glossary.of(language);
        this.kept = given.kept;
        String text = Normalizer.normalize(given.text, Normalizer.Form.NFC);
        int end = 0;
        for (Matcher token = TOKEN.matcher(text); token.find(); ) {
            if (token.group(1) == null) continue;
            words.add(new Word(text.substring(end, token.start()), token.group(), Glossary.spelt(token.group())));
            end = token.end();
        }
        this.behind = text.substring(end);
    }

    /** The gloss of {@code text}, which is in {@code language}; an English one as it is. */
    public static String of(String text, Language language) {
        return of(text, language, Set.of());
    }

    /** The same but for the words that are to be {@code kept}, as {@link #uncommonIn} gives them. */
    public static String of(String text, Language language, Set<String> kept) {
        return language == Language.ENGLISH ? text : LATEST.of(new Text(text, language, kept));
    }

    /** The words of an English question that may be names, or taken over from another language: "What is the Kündigungsfrist?" */
    public static Set<String> uncommonIn(String question) {
        return TOKEN.matcher(question)
                .results()
                .map(token -> Words.folded(Glossary.spelt(token.group())))
                .filter(word -> !CommonWords.has(word) && !Language.ENGLISH.isFunction(word))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Whether {@code word} is a common one of English, or one that the glossary of {@code language} lists. */
    public static boolean knows(String word, Language language) {
        String spelt = Glossary.spelt(word);
        return CommonWords.has(spelt)
                || language != Language.ENGLISH
                        && Glossary.of(language).listed(spelt).isPresent();
    }

    /** The gloss of one {@code word} as it is within a sentence. */
    public static String ofWord(String word, Language language) {
        return language == Language.ENGLISH
                ? word
                : of("0 " + word, language).substring(1).strip();
    }

    /** The same where the language is to be told from the text. */
    public static String of(String text) {
        return of(text, GlossedLanguage.of(text));
    }

    private String whole() {
        while (english.size() < words.size()) if (!tookAPhrase()) english.add(wordAt(english.size()));
        for (int at = 0; at < words.size(); at++) {
            if (language == Language.GERMAN) joinToItsVerb(at);
            if (language == Language.GERMAN) putBeforeItsValue(at);
            if (language == Language.FRENCH) deny(at);
        }
        StringBuilder all = new StringBuilder();
        for (int at = 0; at < words.size(); at++) all.append(before(at)).append(cased(at));
        String gloss = SURPLUS.matcher(all.append(behind)).replaceAll("");
        return gloss.startsWith(" ") ? gloss.substring(1) : gloss;
    }

    /** French drops a vowel and the blank with it, and joins a verb and its pronoun by a hyphen. */
    private String before(int at) {
        String before = words.get(at).before;
        return at > 0 && WITHIN_A_PHRASE.matcher(before).matches() && !(isKept(at - 1) && isKept(at)) ? " " : before;
    }

    private boolean isKept(int at) {
        return english.get(at).equals(words.get(at).written);
    }

    /** All German nouns have a capital, which in English would make names of them. */
    private String cased(int at) {
        String word = english.get(at);
        boolean large = words.get(at).isLarge() && (language != Language.GERMAN || opensASentence(at));
        return large && !word.isEmpty() ? word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1) : word;
    }

    private boolean opensASentence(int at) {
        return at == 0 && words.getFirst().before.chars().noneMatch(Character::isLetterOrDigit)
                || words.get(at).before.chars().anyMatch(sign -> ".!?\n".indexOf(sign) >= 0);
    }

    /** Takes the longest that begins with the next word, where there is one. */
    private boolean tookAPhrase() {
        int first = english.size();
        if (!glossary.beginsAPhrase(words.get(first).spelt)) return false;
        int most = 1;
        while (most < MOST_OF_A_PHRASE
                && first + most < words.size()
                && WITHIN_A_PHRASE.matcher(words.get(first + most).before).matches()) most++;
        for (int length = most; length > 1; length--) {
            Optional<String> phrase = glossary.listed(String.join(
                    "_",
                    words.subList(first, first + length).stream()
                            .map(Word::spelt)
                            .toList()));
            if (phrase.isEmpty()) continue;
            english.add(phrase.get());
            while (english.size() < first + length) english.add("");
            return true;
        }
        return false;
    }

    private String wordAt(int at) {
        Word word = words.get(at);
        if (kept.contains(Words.folded(word.spelt)) || isAbbreviation(at) || isNamedByATitle(at)) return word.written;
        boolean large = word.isLarge() && !opensASentence(at);
        if (language == Language.GERMAN)
            return (large ? glossary.noun(word.spelt) : Optional.<String>empty())
                    .or(() -> glossary.english(word.spelt))
                    .orElse(word.written);
        // a name may have the stem of a word
        return (large ? glossary.listed(word.spelt) : glossary.english(word.spelt)).orElse(word.written);
    }

    private boolean isNamedByATitle(int at) {
        return at > 0
                && words.get(at).isLarge()
                && TITLES.contains(words.get(at - 1).spelt)
                && words.get(at).before.matches("\\.? ");
    }

    private boolean isAbbreviation(int at) {
        String written = words.get(at).written;
        return written.length() <= LONGEST_ABBREVIATION
                && written.chars().allMatch(Character::isUpperCase)
                && (written.length() > 1 || !opensASentence(at) && !isElided(at));
    }

    private boolean isElided(int at) {
        return at + 1 < words.size() && List.of("'", "\u2019").contains(words.get(at + 1).before);
    }

    /** Where the word at {@code at} is a particle that ends its clause, the first word of that clause with which it makes a verb gets the English of both. */
    private void joinToItsVerb(int at) {
        String particle = words.get(at).written;
        if (!PARTICLES.contains(particle) || !endsAClause(at)) return;
        for (int verb = beginningOfTheClause(at); verb < at; verb++) {
            Word one = words.get(verb);
            if (one.isLarge() && !opensASentence(verb) || english.get(verb).isEmpty() || joined.get(verb)) continue;
            Optional<String> both = glossary.separable(particle, one.spelt);
            if (both.isEmpty()) continue;
            english.set(verb, both.get());
            english.set(at, "");
            joined.set(verb);
            return;
        }
    }

    /** "Auf 895 Euro erhöht" is "increased to 895 euro": by that order a later value is told from another thing. */
    private void putBeforeItsValue(int at) {
        if (!CHANGED.contains(words.get(at).written)) return;
        int first = beginningOfTheClause(at);
        for (int before = at - 1; before >= first; before--) {
            if (!words.get(before).written.equals("auf")) continue;
            english.set(before, english.get(at) + " to");
            english.set(at, "");
            return;
        }
    }

    private int beginningOfTheClause(int at) {
        int first = at;
        while (first > 0 && at - first < LONGEST_CLAUSE && !words.get(first).opensAClause()) first--;
        return first;
    }

    private boolean endsAClause(int at) {
        if (at + 1 == words.size()) return !behind.startsWith(" ") || behind.isBlank();
        Word next = words.get(at + 1);
        return !next.before.startsWith(" ") && next.opensAClause() || CONJUNCTIONS.contains(next.written);
    }

    /** Where the word at {@code at} is "ne", the first word behind it in its clause that completes it gets the sense that it has only so. */
    private void deny(int at) {
        if (!NE.contains(words.get(at).spelt)) return;
        int end = Math.min(words.size(), at + LONGEST_CLAUSE);
        for (int next = at + 1; next < end && !words.get(next).opensAClause(); next++) {
            String denial = BEHIND_NE.get(words.get(next).spelt);
            if (denial == null) continue;
            // but for a part of a phrase, such as "pas encore"
            if (english.get(next).equals(wordAt(next))) english.set(next, denial);
            return;
        }
    }
}
