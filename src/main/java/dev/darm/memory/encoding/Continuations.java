package dev.darm.memory.encoding;

import dev.darm.memory.claim.Passage;
import dev.darm.memory.encoding.WrittenParagraph.Sentence;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Sentences that only go on with the one before, and cannot be found without its words: the reason of an order ("Keep the lid shut. Otherwise the cat gets in."), a bare time,
 * and a remark on a task. The point between the two becomes a mark that looks alike, as in {@link InnerPoints}.
 */
final class Continuations {

    /** Of both sentences, in characters: a longer claim is no answer to read at a glance. */
    private static final int LONGEST = 320;

    /** That of one hedge. With more the order would be doubted for what is said of its reason, and perhaps not be learned. */
    private static final double LEAST_CONFIDENCE = 0.7;

    /** The words before the colon of "Warning: …". */
    private static final String LABEL = "(?:[^:.]{1,40}: )?";

    private static final String MAY = "(?:may|might|can|could|will|would)(?: (?:also|\\p{Ll}{2,20}ly))? ";

    private static final Pattern REASON = Pattern.compile("(?:Doing so|Doing this|Not doing so|Fail(?:ure|ing) to do so"
            + "|Otherwise,? (?=(?:the|an?|you|your|it|they|we|there|this)\\b)"
            + "|(?:This|That|It) " + MAY
            + "(?:damage|harm|hurt|injure|kill|destroy|break|ruin|corrupt|void|cause|lead to|result in)"
            + "|(?:This|That) (?:" + MAY
            + ")?(?:helps? (?:to )?)?(?:prevent|avoid|ensure|protect|cause|damage|void)s?)\\b");

    private static final Pattern ORDER = Pattern.compile(
            "(?i)^" + LABEL
                    + "(?:please )?(?:do not|don['\u2019]t|never|always|only use|be sure|be careful|take care)\\b"
                    + "|\\b(?:must|should|ha(?:ve|s) to|needs? to|(?:make|be) sure|do not|don['\u2019]t)\\b(?<!\\b(?:i|we|they) do not)(?<!\\b(?:i|we|they) don.t)");

    /** Behind a condition "otherwise" begins the other case, and gives no reason. */
    private static final Pattern CONDITION = Pattern.compile("(?i)^" + LABEL + "(?:if|when|unless)\\b");

    /** Verbs that begin an order and hardly another sentence. */
    private static final Set<String> ORDERS = StopWords.words("""
            add allow ask avoid bring buy call carry check choose clean close connect cover disconnect empty ensure fill get give hold install keep leave let lock look
            make pay pick put read remember remove replace rinse run see send set shut start store switch take tell tighten try turn unplug use wait wash wear write
            """);

    private static final String DAY = "(?:mon|tues|wednes|thurs|fri|satur|sun)days?";
    private static final String CLOCK = "\\d{1,2}(?::\\d\\d(?: ?[ap][.\u2024]?m)?| ?[ap][.\u2024]?m)";

    private static final String OF_TIME = DAY + "|" + CLOCK
            + "|\\d{1,2}(?:st|nd|rd|th)?|the|an?|on|at|in|of|from|to|until|and|or|every|each|other|next|first|second|third|fourth|last"
            + "|week|month|morning|afternoon|evening|night|noon|sharp|" + Change.MONTHS;

    /** Nothing but when. A day alone does not count, for a diary begins its next entry so. */
    private static final Pattern TIME = Pattern.compile(
            "(?i)(?=(?:the|on|at|from|every|each|next|first|second|third|last|\\p{L}{3,6}days) )" + "(?=.{0,80}?\\b(?:"
                    + DAY + "|" + CLOCK + ")\\b)(?:(?:" + OF_TIME + ")(?![\\p{L}\\d:])[ ,\u2013-]{0,3}+){2,16}+\\.?");

    private static final Pattern TASK = Pattern.compile("(?:To do|Done): ");

    /** In words. A longer one says by itself what it is on. */
    private static final int LONGEST_REMARK = 8;

    private static final Pattern SEVERAL = Pattern.compile("\\.\\s++\\p{Lu}");

    private Continuations() {}

    static Passage of(Passage passage) {
        if (!SEVERAL.matcher(passage.text()).find()) return passage;
        StringBuilder text = new StringBuilder(passage.text());
        for (WrittenParagraph paragraph : WrittenParagraph.in(passage)) {
            List<Sentence> sentences = paragraph.sentences();
            for (int at = 1; at < sentences.size(); at++) {
                Sentence before = sentences.get(at - 1);
                if (!goesOn(before.words(), sentences.get(at).words())) continue;
                text.setCharAt(before.to() - 1, '\u2024');
                // two at most become one
                at++;
            }
        }
        return passage.text().contentEquals(text) ? passage : passage.withText(text.toString());
    }

    private static boolean goesOn(String before, String sentence) {
        return before.length() + sentence.length() <= LONGEST
                && before.endsWith(".")
                && (givesTheReason(before, sentence)
                        || TIME.matcher(sentence).matches()
                        || remarksOnATask(before, sentence))
                && !before.endsWith("..")
                && !sentence.endsWith(":")
                && Assertion.states(before)
                && Assertion.states(before + " " + sentence)
                && Assertion.confidence(before + " " + sentence) >= LEAST_CONFIDENCE;
    }

    private static boolean givesTheReason(String before, String sentence) {
        return REASON.matcher(sentence).lookingAt()
                && (ORDER.matcher(before).find() || beginsAnOrder(before))
                && !(sentence.startsWith("Otherwise")
                        && CONDITION.matcher(before).lookingAt());
    }

    private static boolean remarksOnATask(String before, String sentence) {
        return TASK.matcher(before).lookingAt()
                && beginsAnOrder(sentence)
                // behind what is done another order is the next task, and still open
                && (before.startsWith("To do") || sentence.startsWith("Try ") || sentence.startsWith("See "))
                && Assertion.words(sentence).size() <= LONGEST_REMARK;
    }

    private static boolean beginsAnOrder(String sentence) {
        List<String> words = Assertion.words(sentence.replaceFirst("^" + LABEL + "(?:Please )?", ""));
        return !words.isEmpty() && ORDERS.contains(words.getFirst());
    }
}
