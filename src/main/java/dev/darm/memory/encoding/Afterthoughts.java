package dev.darm.memory.encoding;

import dev.darm.memory.claim.Passage;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A word or two, or a remark that takes something back, that end a paragraph as a sentence of their own, and belong to the one before: "The shop opens on Sundays. Not anymore.", "Is it locked? No." Alone they
 * would be lost, and what they take back would stand. The mark between the two becomes one that looks alike, as in {@link InnerPoints}.
 */
final class Afterthoughts {

    private static final String AT_THE_END = "(?=[ \\t]*+(?:$|\\n[ \\t]*+(?:\\n|[-*+] |\\d{1,3}[.)] )))";

    /** A word of a remark; a point within it is that of a number. */
    private static final String WORD = " (?:[^\\s.!?:()]|[.:](?=\\d)){1,30}+";

    /** Words that take back what stands before them, with why or until when at most: "Cancelled orders are paid back" is a sentence of its own. */
    private static final String CALLED_OFF =
            "(?:(?:now |since )?(?:cancell?ed|postponed|rescheduled|called off|outdated|obsolete|out of date|expired|discontinued|withdrawn|superseded|sold out)"
                    + "|not any ?more|moved|changed|abgesagt|verschoben|entf\u00E4llt|f\u00E4llt aus|veraltet"
                    + "|(?:annul|report)\u00E9e?s?|plus valable|obsol\u00E8te|(?:cancelad|aplazad|anulad|obsolet)[oa]s?)"
                    + "(?: (?:due|because|since|until|as|for|to|on|in|by|auf|wegen|ab|seit|bis|pour|au|\u00E0|por|al|hasta)(?:"
                    + WORD + "){1,4})?";

    private static final String NO_LONGER =
            "(?:(?:this|that) is )?no longer \\p{L}++(?: (?:use|force|effect|here))?|(?:gilt )?nicht mehr(?: \\p{L}++)?|ya no (?:es )?\\p{L}++";

    /** Another value behind a label; a whole sentence there says by itself what it is on. */
    private static final String CORRECTED =
            "(?:update|edit|correction|korrektur|nachtrag|mise \u00E0 jour|correcci\u00F3n|actualizaci\u00F3n) ?:(?:"
                    + WORD + "){1,3}";

    private static final String TAKES_BACK = "(?iu:" + CALLED_OFF + "|" + NO_LONGER + "|" + CORRECTED + ")";

    /** "Una Roche takes over." does not say what. */
    private static final Pattern SUCCESSOR = Pattern.compile(
            "\\.(?: |\\n[ \\t]{0,8})(?<words>\\p{Lu}[\\p{L}'-]{1,30}+(?: \\p{Lu}[\\p{L}'-]{1,30}+)? (?:takes|took|will take|is taking|has taken) over)(?<stop>[.!])");

    /** Such a remark may be longer than two words, or stand in brackets, and needs no full stop. */
    private static final Pattern RETRACTION = Pattern.compile("\\.(?: |\\n[ \\t]{0,8})(?<words>\\(" + TAKES_BACK
            + "[.!]?\\)|(?=\\p{Lu})" + TAKES_BACK + ")[.!]?" + AT_THE_END);

    private static final Pattern SHORT = Pattern.compile(
            "[.?](?: |\\n[ \\t]{0,8})(?<words>\\p{Lu}[\\p{L}'\u2019]{0,30}(?:,? [\\p{L}\\p{N}'\u2019-]{1,30})?)(?<stop>[.!])?"
                    + AT_THE_END);

    /** A remark in brackets behind a full stop: "Sets the level. (default is 3)." */
    private static final Pattern REMARK = Pattern.compile(
            "(?<=[\\p{L}\\p{N}`]{2})\\.(?= \\((?i:defaults?|standard|par d\u00E9faut|por defecto)\\b[^()\\n]{1,80}\\))");

    /** Any other word or two in brackets there, which state nothing by themselves: "The rent is 900 euros. (gross)" */
    private static final Pattern ASIDE = Pattern.compile(
            "(?<=[\\p{L}\\p{N}`%]{2})\\. \\((?<words>(?:(?:\\+/-|[\u00B1~<>+-]) ?(?=\\d))?[\\p{L}\\p{N}][^\\s():]{0,30}(?: [^\\s():]{1,30})?)\\)\\.?"
                    + AT_THE_END);

    /** The same in square brackets, where it may be what is left of a link: "Ines books the hall. [Done]" */
    private static final Pattern MARKED = Pattern.compile("\\. \\[(?<words>[\\p{L} ]{2,30})]\\.?" + AT_THE_END);

    /** They say nothing of what stands before them. */
    private static final Pattern IDLE = Pattern.compile(
            "(?iu)(?:thanks?|many thanks|cheers|enjoy|have fun|good luck|happy|welcome|sorry|please|bye|regards|best|that['\u2019]s|see|read|learn|more|source|link"
                    + "|e\\.g|for example|congratulations|voil\u00E0|danke|viel|siehe|merci|voir|gracias|ver)\\b.*");

    /** These count without a full stop too; other words there are mostly a signature or the text of a link. */
    private static final Pattern VERDICT = Pattern.compile(
            "(?iu)(?:not|no|nicht|kein\\w{0,2}) \\p{L}+|(?:\\p{L}+ )?(?:approved|accepted|adopted|agreed|carried|passe[sd]|fail(?:s|ed)|rejected|declined|denied|withdrawn|postponed|deferred|tabled|cancell?ed|done|angenommen|abgelehnt|vertagt|erledigt)");

    /** So far back the sentence before is looked at, in characters. */
    private static final int BEFORE = 200;

    private Afterthoughts() {}

    static Passage of(Passage passage) {
        String text = passage.text();
        if (text.contains("```") || ChatPassages.isMessage(passage.heading())) return passage;
        String joined = SHORT.matcher(text).replaceAll(found -> Matcher.quoteReplacement(joined(text, found)));
        if (joined.contains(". ["))
            joined = MARKED.matcher(joined)
                    .replaceAll(found -> VERDICT.matcher(found.group("words")).matches() ? ". (${words})" : "$0");
        joined = retractions(joined);
        if (joined.contains(" over")) joined = successors(joined);
        if (joined.contains(". (")) joined = asides(REMARK.matcher(joined).replaceAll("\u2024"));
        return joined.equals(text) ? passage : passage.withText(joined);
    }

    /** Whether {@code words} are a greeting, or only point elsewhere. */
    static boolean isIdle(String words) {
        return IDLE.matcher(words).matches();
    }

    private static String successors(String text) {
        return SUCCESSOR.matcher(text).replaceAll(found -> Matcher.quoteReplacement(joined(text, found)));
    }

    private static String retractions(String text) {
        return RETRACTION
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group("words").startsWith("(") || followsASentence(text, found)
                                ? "\u2024" + found.group().substring(1)
                                : found.group()));
    }

    private static String asides(String text) {
        return ASIDE.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        isIdle(found.group("words")) || !followsASentence(text, found, "(" + found.group("words"))
                                ? found.group()
                                : "\u2024" + found.group().substring(1)));
    }

    private static String joined(String text, MatchResult found) {
        String whole = found.group();
        if (found.group("stop") == null
                && !VERDICT.matcher(found.group("words")).matches()) return whole;
        if (isIdle(found.group("words")) || !followsASentence(text, found)) return whole;
        return (whole.charAt(0) == '.' ? "\u2024" : "\uFF1F") + whole.substring(1);
    }

    /** Whether {@link Sentences} cuts there, behind words that state or ask something. */
    private static boolean followsASentence(String text, MatchResult found) {
        return followsASentence(text, found, found.group("words"));
    }

    private static boolean followsASentence(String text, MatchResult found, String last) {
        String near = Texts.folded(text.substring(Math.max(0, found.start() - BEFORE), found.end()))
                .strip();
        List<Sentences.Span> sentences = Sentences.of(near);
        if (sentences.size() < 2 || sentences.getLast().from() != near.lastIndexOf(last)) return false;
        Sentences.Span before = sentences.get(sentences.size() - 2);
        return Assertion.states(near.substring(before.from(), before.to() - 1) + ".");
    }
}
