package dev.darm.memory.encoding;

import dev.darm.memory.claim.Passage;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Points at which {@link Sentences} would cut, and that end nothing: "der 2. Vorsitzende", "Steuer-Nr. 044", "ext. 61". Each becomes U+2024, which looks the same. That happens
 * while the passage is made, for heads of all builds must read the same claims in one passage.
 */
final class InnerPoints {

    private static final String POINT = "$1\u2024";

    private static final BeforeAPoint BEFORE_A_NUMBER = BeforeAPoint.of(
            6,
            "([\\p{L}-]nr|-Nr|Str|\\p{L}{2}str|(?<!the )\\bmax|\\b(?:[Ee]xt|[Tt]el|Abs|Art|Ziff|Kap|Abb|Bd|Zi|Rm|Apt|Ste|Bldg|mind|inkl|exkl))\\.(?= [+(]?\\d)");

    /** German writes nouns with a capital. */
    private static final BeforeAPoint BEFORE_A_NOUN = BeforeAPoint.of(
            5,
            "(\\b(?:inkl|exkl|sog|bspw|insb|evtl)|\\b(?:Mio|Mrd|Tsd)(?=\\. (?:Euro|EUR|Dollar|Franken)\\b))\\.(?= \\p{Lu})");

    /** Before a month {@link Sentences} knows it, and it is read as a date. */
    private static final BeforeAPoint ORDINAL = BeforeAPoint.of(
            9,
            "(\\b(?i:de[mnrs]|die|das|[ai]m|zu[mr]|vom|beim|jede[mnrs]?|als)\\s\\d{1,2})\\.(?=\\s(?!Jan|Jän|Feb|M[aä]r|Apr|Mai\\b|Ju[nl]i?\\b|Aug|Sep|Okt|Nov|Dez|D(?:er|ie|as)\\b)\\p{Lu}(?:\\p{Ll}{3}|\\p{Lu}))");

    /** A name that begins with its number: "1. Kegelclub Oberhain". */
    private static final BeforeAPoint OPENS_A_NAME =
            BeforeAPoint.of(5, "((?<![^\\s(])[\"\u201E\u201C\u00BB\u00AB]\\d{1,2})\\.(?= \\p{Lu})");

    /** The word with which the reply to a question begins is too short for a claim, and is the answer. */
    private static final Pattern YES = Pattern.compile("^(Yes|Ja|Nein|Oui|Non|S\u00ED)\\.(?= \\p{Lu})");

    /** A short question that says when the sentence behind it holds: "Forgot your password? Ask the office." */
    private static final Pattern CASE_ASKED = Pattern.compile(
            "(?m)((?:^[ \\t]*+(?:[-*+] )?|: )(?:Need|Want|Forgot|Forgotten|Lost|Having|Looking|Got|Out of|No|New to|Can['\u2019]t(?! we| you)|Stuck|Running) [^.!?\\n]{2,80})\\?(?= \\p{Lu})");

    /** A question that the next words answer, which say little without it: "Is the dog allowed? No, the landlord forbids it." */
    private static final Pattern ANSWERED = Pattern.compile(
            "(?<=[\\p{L}\\p{N}`)])\\?(?=(?: {1,2}|\\n[ \\t]{0,8})(?:Yes|No|Yep|Nope|Not yet|Not really|Ja|Nein|Oui|Non|S\u00ED)(?:[,;:]| [-\u2013\u2014] )(?<reason>[^.!?]{1,300}+))");

    /** A question with its answer behind a dash: "Can I bring a dog? - On Mondays only." */
    private static final Pattern BEFORE_A_DASH =
            Pattern.compile("(?<=\\p{L})\\?(?= [-\u2013\u2014] \\p{Lu}[^.!?\\n]{1,600}+[.!])");

    /** A question that is to be put to somebody or something, and ends its line: "For the time, say: What time is it?" */
    private static final Pattern TO_BE_ASKED = Pattern.compile(
            "(?m)((?:, (?:just |simply )?(?:say|ask|type)|\\bSay)(?: [\\p{L} ]{1,30})?: [^.!?\\n]{3,160})\\?([\"\u201D]?)[ \\t]*+$");

    /** German nouns that are counted, whatever stands before the number: "bis zum vollendeten 27. Lebensjahr". */
    private static final BeforeAPoint COUNTED = BeforeAPoint.of(
            6,
            "([\\p{L},] \\d{1,2})\\.(?= (?:Lebensjahr|Geburtstag|Vorsitzende|Stellvertreter(?:in)?|Tag|Woche|Monat|Mannschaft|Stock|Etage|Obergeschoss|Klasse|Semester|Quartal|Halbjahr|Jahrhundert|Wahlgang|Werktag|Mahnung)(?:e?[nrs])?\\b)");

    /** Abbreviations of German that hardly ever end a sentence. */
    private static final BeforeAPoint OF_SEVERAL_WORDS = BeforeAPoint.of(
            8,
            "(?<![\\p{L}.])(?:[ou]_g|i_d_R|i_Allg|[uv]_a|z_(?:T|Zt?|B|Bsp|Hd?)|u_U|(?<!\\d )m_E|d_h|bzgl|gg\u00FC|einschl|ehem)\\.(?=\\h[^\\s\\p{Ll}])"
                    .replace("_", "\\.[\\h\\n]?"));

    /** The point within such an abbreviation that stands before a capital, whatever follows the whole: "u. U. nicht", "50 n. Chr.". */
    private static final BeforeAPoint BEFORE_ITS_CAPITAL = BeforeAPoint.of(
            5,
            "(?<![\\p{L}.])(z(?=_(?:B|Bsp|T|Zt?|Hd?)\\.)|[ou](?=_[\u00C4U]\\.)|(?<!\\d )m(?=_[EW]\\.)|i\\. ?d(?=_R\\.)|i(?=_(?:[AOV]|Allg)\\.)|a(?=_D\\.)|p(?=_P\\.)|[nv](?=_Chr\\.)|v(?=_H\\.))\\."
                    .replace("_", "\\.[\\h\\n]"));

    /** Words that somebody is quoted with; each of their sentences alone would be the document's own. */
    private static final Pattern QUOTED = Pattern.compile(
            "(?<=\\p{L}[:,] )(?:\"\\p{Lu}[^\"\\n]{1,400}[.!?]\"|[\u201C\u201E]\\p{Lu}[^\u201C\u201D\\n]{1,400}[.!?][\u201D\u201C])"
                    + "|(?<![\\p{L}\\p{N}.!?])\u00AB\\h?\\p{Lu}[^\u00AB\u00BB\\n]{1,400}\u00BB");

    /** A word or two that begin an item would be no claim, and what follows needs them: "Chainsaw. Not for beginners." */
    private static final Pattern OPENING =
            Pattern.compile("(?m)^([ \\t]*+[-*+] (?<words>\\p{Lu}\\p{Ll}{4,30}(?: \\p{Ll}{3,30})?))\\.(?= \\p{Lu})");

    /** The title that a section of bylaws has before its first sentence; as a claim it would have all words of a question, and no answer: "Section 4. Quorum. Twelve …". */
    private static final Pattern TITLE_OF_A_SECTION = Pattern.compile(
            "(?m)^([ \\t]*+(?:[-*+] )?(?:Section|SECTION|Article|ARTICLE|Rule|\u00A7) ?\\d{1,3}(?:\\.\\d{1,3})?[.:]{1,2} {1,4}\\p{Lu}[\\p{L}'-]++(?:[,;]? (?:\\p{Lu}[\\p{L}'-]++|of|and|or|the|for|to|by|in|on)){0,5})\\.(?= {1,2}\\p{Lu})");

    /** "7 .. Monday 9", "10 ... 30 V". */
    private static final Pattern RANGE =
            Pattern.compile("(?<=\\d ?)\\.\\.(?= [\\p{Lu}\\d])|(?<=\\d ?)\\.\\.\\.(?= \\d)");

    /** A condition that dots leave open; what follows it does not hold by itself. */
    private static final Pattern OPEN_CONDITION = Pattern.compile(
            "(?m)^([ \\t]*+(?:[-*+] )?(?:If|When|Unless|Wenn|Falls|Si) [^.!?\\n\u2026]{3,200}?) ?(?:\\.\\.\\.|\u2026)(?: ?\\\\)?(?=[\\s\u2028]{1,8}\\p{Lu})");

    /** The side of a town in an address, "210 N. Maple Street"; "draws 5 W. The lamp" has none. */
    private static final BeforeAPoint COMPASS = BeforeAPoint.of(
            9,
            "(\\b\\d{1,5} (?:[NS][EW]?|[EW]))\\.(?= (?:(?:\\p{Lu}[\\p{L}'-]++|\\d{1,3}(?:st|nd|rd|th)) ){0,3}(?:Street|St|Avenue|Ave|Road|Rd|Lane|Ln|Boulevard|Blvd|Drive|Dr|Way|Highway|Hwy|Parkway|Pkwy|Place|Court|Main|Broadway)\\b)");

    /** A number or an address in brackets that stands as a sentence, one that begins with "Ours", "This is called a quorum", and "The reason is …": none says of what it speaks. */
    private static final BeforeAPoint BELONGING = BeforeAPoint.of(
            5,
            "([\\p{L}\\p{N})]{2})\\.(?= \\((?:[+\\d][\\d ./-]{5,24}|[\\w.+-]{1,60}@[\\w.-]{3,60})\\)| (?:Ours|Mine|Theirs|Yours) (?:is|are|was|were|has|have)\\b"
                    + "| The reason (?:for (?:this|that) )?(?:is|was) | (?:This|That) (?:is|was) (?:because|due to) "
                    + "| (?:This|That|These)(?: \\p{Ll}{2,20}){0,2} (?:is|are) (?:also )?(?:called|known as|referred to as) (?!by|when|from|on|with|in|at|for|if|after|before|once|each|every|to|\\p{Ll}+ly))");

    /** "The U.S. Senate", "the R.S.P.B. Centre", "5 p.m. Monday", "7 lbs. 6 oz", "8 oz. Cheddar". Two sentences that are taken for one are true all the same. */
    private static final BeforeAPoint WITHIN_A_PHRASE = BeforeAPoint.of(
            12,
            "(\\b(?:U\\.[SKN]|(?:\\p{Lu}\\.){2,4}\\p{Lu})(?=\\. (?!(?:The|A|An|It|He|She|They|We|I|You|This|That|These|There|In|On|At|If|But|And|For|When|However)\\b)\\p{Lu})"
                    + "|[\\d ][ap]\\.m(?=\\. (?:(?:Mon|Tues?|Wed(?:nes)?|Thu(?:rs?)?|Fri|Sat(?:ur)?|Sun)(?:days?)?(?![\\p{L}'\u2019]| (?:is|was|we|it|the)\\b)|[A-Z]{1,3}T\\b|UTC\\b))"
                    + "|(?:[\\d ](?:ft|lbs?|hrs?)|\\bRs)(?=\\. \\d)"
                    + "|\\d[ -]?(?:oz|tsp|[Tt]bsp|pkg)(?=\\. \\p{Lu}))\\.");

    private InnerPoints() {}

    /** {@code sentences} as one. */
    static String joined(String sentences) {
        return sentences.replace(". ", "\u2024 ");
    }

    static Passage of(Passage passage) {
        String text = passage.text();
        if (text.contains("```") || ChatPassages.isMessage(passage.heading())) return passage;
        String kept = text;
        for (BeforeAPoint one :
                List.of(BEFORE_A_NUMBER, BEFORE_A_NOUN, COMPASS, BELONGING, OPENS_A_NAME, WITHIN_A_PHRASE))
            kept = one.replaced(kept, found -> POINT);
        kept = TITLE_OF_A_SECTION.matcher(kept).replaceAll("$1:");
        kept = YES.matcher(kept).replaceFirst(POINT);
        if (kept.contains("? ")) kept = CASE_ASKED.matcher(kept).replaceAll("$1\uFF1F");
        if (kept.contains("? ")) kept = BEFORE_A_DASH.matcher(kept).replaceAll("\uFF1F");
        if (kept.indexOf('?') >= 0)
            kept = ANSWERED.matcher(kept)
                    .replaceAll(
                            asked -> Terms.informative(asked.group("reason")).isEmpty() ? "?" : "\uFF1F");
        if (kept.indexOf('?') >= 0) kept = TO_BE_ASKED.matcher(kept).replaceAll("$1\uFF1F$2.");
        if (kept.contains(".."))
            kept = RANGE.matcher(kept).replaceAll(dots -> dots.group().replace('.', '\u2024'));
        if (kept.contains("...") || kept.indexOf('\u2026') >= 0)
            kept = OPEN_CONDITION.matcher(kept).replaceAll("$1,");
        kept = OPENING.matcher(kept).replaceAll(found -> Place.decides(found.group("words")) ? "$0" : POINT);
        if (kept.indexOf('"') >= 0 || !Texts.ascii(kept))
            kept = QUOTED.matcher(kept).replaceAll(quoted -> Matcher.quoteReplacement(joined(quoted.group())));
        // "z.B." is known to Sentences, and stays as it was
        kept = OF_SEVERAL_WORDS.replaced(
                kept,
                found -> found.group().matches("z\\.B\\.|d\\.h\\.")
                        ? found.group()
                        : found.group().replace('.', '\u2024'));
        kept = BEFORE_ITS_CAPITAL.replaced(Abbreviations.keptWhole(kept), found -> POINT);
        for (BeforeAPoint number : List.of(ORDINAL, COUNTED))
            if (number.isIn(kept) && Language.of(text) == Language.GERMAN) kept = number.replaced(kept, found -> POINT);
        return kept.equals(text) ? passage : passage.withText(kept);
    }
}
