package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The test of whether a piece of text states something, and how surely its source asserts it. */
final class Assertion {

    private static final int FEWEST_WORDS = 3;
    private static final int FEWEST_WORDS_WITHOUT_VERB = 4;
    private static final int FEWEST_SMALL_WORDS = 2;
    private static final int LONGEST_PHRASE = 5;
    private static final int FEWEST_IDEOGRAPHS = 3;
    private static final int LONG_CHARS = 400;
    private static final int VERY_LONG_CHARS = 800;
    private static final double LEAST_TEXT = 0.6;

    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N}'\u2019-]*");
    private static final Pattern CLOSED = Pattern.compile("[.!\u2026][\"')\\]\u201D\u2019*_]*$");
    private static final Pattern ASKS = Pattern.compile("[?\uFF1F][\"')\\]\u201D\u2019*_]*$");
    private static final Pattern DIGIT = Pattern.compile("\\p{Nd}");

    private static final Set<String> VERBS = inflected("""
        accept act add admit agree aim allow answer append appear apply ask assert assign attach avoid backs become begin
        belong block boot break bring build cache call carry catch cause change check choose claim clean close come commit
        compare complete compute configure connect consist consume contain continue control convert copy cost count cover
        create crash cut decide declare decode default define delay delete deliver depend derive describe detect
        determine differ disable discover drop emit enable encode encrypt end enforce ensure enter equal exceed exclude
        execute exist exit expect expire explain export expose extend fail fall feed fetch fill find finish fit flag
        flow follow forget form forward gain generate get give go grow guarantee handle happen hash help hold host
        identify ignore implement import improve include increase index infer inform ingest insert install join keep
        know label last lead learn leave let lie limit link list listen live load lock log look lose maintain make manage
        hang map mark match mean measure meet merge miss move must name need nominate note notice offer omit open operate
        order own parse pass pay perform persist pick point poll prefer prevent print produce promote prove provide
        publish pull push put queue raise reach read recall receive recommend record recover reduce refer refuse
        register reject release rely remain remember remove rename render repeat replace reply replicate report
        represent request require reset resolve respond rest restart restore result retry return review rewrite rise
        round route run save say scale schedule search see seem select send separate serve set share ship show shut
        sign simulate skip sleep specify spend split spread stand start state stay stop store stream submit succeed
        supply support survive switch take tell terminate test throw time track transfer transform travel treat trigger
        trust try turn understand unlock update upgrade use validate vary verify visit vote wait wake want warn watch weigh win
        withdraw work write yield
        """);

    private static final Set<String> AUXILIARIES = StopWords.words("""
        is are was were be been being has have had does do did can cannot could may might must shall should will would
        isn't aren't wasn't weren't doesn't don't didn't can't couldn't won't wouldn't shouldn't hasn't haven't it's that's
        there's became began broke brought built came caught chose felt fell found gave got grew held kept knew led left
        lost made meant met paid ran rose said saw sent set shown shut spent stood stored taken told took went won wrote
        written known given done gone seen born
        """);

    private static final Set<String> OF_ONE_THING = StopWords.words("has is was can cannot must does doesn't");
    private static final Set<String> OF_SEVERAL = StopWords.words("are were have do can may must will should need");

    /** In words. */
    private static final int LONGEST_SUBJECT = 8;

    /** Each phrase says that its source is not sure. Lower case; {@code May} with a capital is a month. */
    private static final List<Pattern> HEDGES = List.of(
            hedge("may"),
            hedge("might|could be|could have"),
            hedge("perhaps|maybe|possibly|probably|presumably|conceivably|likely|unlikely"),
            hedge("reportedly|allegedly|supposedly|apparently|seemingly|rumou?red"),
            hedge("(?:is|are|was|were) (?:said|thought|believed|claimed|rumou?red|assumed|expected|supposed) to"),
            hedge("seems?|appears? to|suggests? that|tends? to"),
            hedge("(?:i|we) (?:think|believe|guess|suppose|assume)|as far as (?:i|we) know|it is (?:possible|unclear)"),
            hedge("unconfirmed|unverified|uncertain|hypothetical(?:ly)?"));

    /** Every hedge has one. */
    private static final Literals HEDGING = Literals.of(
            "may",
            "might",
            "could",
            "perhaps",
            "possibl",
            "probabl",
            "presumabl",
            "conceivabl",
            "likely",
            "allegedly",
            "supposed",
            "apparently",
            "seem",
            "rumo",
            "reportedly",
            " said ",
            " thought ",
            " believed ",
            " claimed ",
            " assumed ",
            " expected ",
            "appear",
            "suggest",
            "tend",
            " think",
            " believe",
            " guess",
            " suppose",
            " assume",
            "far as ",
            "it is unclear",
            "unconfirmed",
            "unverified",
            "uncertain",
            "hypothetical");

    private Assertion() {}

    /**
     * Whether {@code text} states something: at least {@value #FEWEST_WORDS} words, mostly letters, not a question, and a
     * verb, a number, a {@code key: value} form, the full stop of a sentence, or {@value #FEWEST_WORDS_WITHOUT_VERB} words or more with the
     * small words of another language than English. Chinese and Japanese, which set no spaces, need some characters.
     */
    static boolean states(String text) {
        if (asks(text) || mostlySymbols(text)) return false;
        if (ideographs(text) >= FEWEST_IDEOGRAPHS) return true;
        List<String> words = words(text);
        boolean pair = BlockMarks.keyValue(text);
        if (words.size() < (pair ? 2 : FEWEST_WORDS)) return false;
        if (pair || closed(text)) return true;
        return digit(text)
                || words.stream().skip(1).anyMatch(Assertion::verb)
                || imperative(words)
                || words.size() >= FEWEST_WORDS_WITHOUT_VERB && foreign(text);
    }

    /** Whether {@code text} is a few words without the end of a sentence: below a lead-in they are a part of it, also where one may be a verb. */
    static boolean isPhrase(String text) {
        return !closed(text) && !BlockMarks.keyValue(text) && words(text).size() <= LONGEST_PHRASE;
    }

    /** Whether {@code text} reads as a phrase of another language than English, whose verbs are not known here. */
    private static boolean foreign(String text) {
        List<String> words =
                Words.of(text).stream().flatMap(word -> word.parts().stream()).toList();
        Language language = Language.of(words);
        return language != Language.ENGLISH && language.smallWords(words) >= FEWEST_SMALL_WORDS;
    }

    /** 0.95 for a plain statement; less for a hedged or very long one, 0.4 at least. In hundredths, so that it is exact. */
    static double confidence(String text) {
        long hedges = HEDGING.in(text)
                ? HEDGES.stream().filter(hedge -> hedge.matcher(text).find()).count()
                : 0;
        long hundredths = 95;
        if (hedges > 0) hundredths -= 25 + 10 * (hedges - 1);
        if (text.length() > VERY_LONG_CHARS) hundredths -= 15;
        else if (text.length() > LONG_CHARS) hundredths -= 5;
        return Math.max(40, hundredths) / 100.0;
    }

    /** The uncertainty that a {@link #confidence} leaves: 0.05 for a plain statement, 0.6 at most. */
    static double uncertainty(double confidence) {
        return Math.round(100 - 100 * confidence) / 100.0;
    }

    /** Whether {@code sentence} begins with its verb and is no order: "Has 16 GB of memory", but not "Updates for the hosts are rare". */
    static boolean lacksSubject(String sentence) {
        return beginsWithVerb(sentence, Character::isUpperCase);
    }

    private static boolean beginsWithVerb(String sentence, IntPredicate firstLetter) {
        int end = sentence.indexOf(' ');
        if (end < 2 || !firstLetter.test(sentence.charAt(0))) return false;
        String first = sentence.substring(0, end).toLowerCase(Locale.ROOT);
        if (OF_ONE_THING.contains(first)) return true;
        if (!first.endsWith("s") || first.endsWith("ss") || !VERBS.contains(first)) return false;
        List<String> words = words(sentence);
        return words.size() > 1
                && !verb(words.get(1))
                && words.stream().limit(LONGEST_SUBJECT).noneMatch(OF_SEVERAL::contains);
    }

    /** Whether {@code item} of a list is in small letters and begins with its verb, so that the item above is its subject: "is not counted", "needs a key". */
    static boolean isPredicate(String item) {
        return beginsWithVerb(item, Character::isLowerCase);
    }

    private static boolean imperative(List<String> words) {
        return VERBS.contains(words.getFirst());
    }

    static boolean verb(String word) {
        return AUXILIARIES.contains(word) || VERBS.contains(word);
    }

    private static boolean asks(String text) {
        return (text.indexOf('?') >= 0 || text.indexOf('\uFF1F') >= 0)
                && ASKS.matcher(text).find();
    }

    /** How many characters there are that each are a word, as in Chinese and Japanese, which set no spaces. */
    private static long ideographs(String text) {
        return Texts.ascii(text)
                ? 0
                : text.codePoints().filter(Character::isIdeographic).count();
    }

    /** Whether {@code text} ends as a sentence does. */
    static boolean closed(String text) {
        int end = text.length();
        while (end > 0 && "\"')]*_".indexOf(text.charAt(end - 1)) >= 0) end--;
        char last = end == 0 ? ' ' : text.charAt(end - 1);
        // what is no plain letter or mark may end a line or a sentence too, which the expression knows
        return last == '.' || last == '!' || (last < ' ' || last >= 0x80) && closedByExpression(text);
    }

    static boolean closedByExpression(String text) {
        return CLOSED.matcher(text).find();
    }

    /** Whether a decimal digit of any script stands in {@code text}. */
    static boolean digit(String text) {
        for (int i = 0; i < text.length(); i++) if (text.charAt(i) >= '0' && text.charAt(i) <= '9') return true;
        return !Texts.ascii(text) && DIGIT.matcher(text).find();
    }

    /** The words in lower case, with their inner apostrophes and hyphens. */
    static List<String> words(String text) {
        return Texts.ascii(text) ? plainWords(text) : wordsByExpression(text);
    }

    private static List<String> plainWords(String text) {
        List<String> words = new ArrayList<>();
        int from = -1;
        for (int i = 0; i <= text.length(); i++) {
            char c = i == text.length() ? ' ' : text.charAt(i);
            boolean letter = c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9';
            if (letter && from < 0) from = i;
            if (letter || from < 0 || c == '\'' || c == '-') continue;
            words.add(text.substring(from, i).toLowerCase(Locale.ROOT));
            from = -1;
        }
        return words;
    }

    static List<String> wordsByExpression(String text) {
        List<String> words = new ArrayList<>();
        Matcher word = WORD.matcher(text);
        while (word.find()) words.add(word.group().toLowerCase(Locale.ROOT).replace('\u2019', '\''));
        return words;
    }

    private static boolean mostlySymbols(String text) {
        int useful = 0;
        int all = 0;
        for (int at = 0; at < text.length(); all++) {
            int c = text.codePointAt(at);
            if (Character.isLetterOrDigit(c) || c == ' ') useful++;
            at += Character.charCount(c);
        }
        return useful < LEAST_TEXT * all;
    }

    private static Pattern hedge(String words) {
        return Pattern.compile("(?<![\\p{L}\\p{N}])(?:" + words + ")(?![\\p{L}\\p{N}])");
    }

    /** The verbs with their -s, -ed and -ing forms; some of those do not exist and hurt nobody. */
    private static Set<String> inflected(String verbs) {
        Set<String> all = new HashSet<>();
        for (String verb : StopWords.words(verbs)) {
            String stem = verb.endsWith("e") ? verb.substring(0, verb.length() - 1) : verb;
            boolean soft = verb.endsWith("y") && "aeiou".indexOf(verb.charAt(verb.length() - 2)) < 0;
            String last = verb.substring(verb.length() - 1);
            all.add(verb);
            all.add(soft ? verb.substring(0, verb.length() - 1) + "ies" : verb + "s");
            all.add(verb + "es");
            all.add(soft ? verb.substring(0, verb.length() - 1) + "ied" : stem + "ed");
            all.add(verb + last + "ed");
        }
        return Set.copyOf(all);
    }
}
