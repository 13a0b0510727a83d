package dev.darm.memory.encoding;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lists that their lead-in or heading turns round. Each item gets those words before it, or "Remove the guard." below "Do not:" would be advice. */
final class Denials {

    /** The last words of a lead-in that deny, as the first group; "not" may stand far from "the following". */
    private static final Pattern DENYING = Pattern.compile(
            "(?iU)\\b(not|never|cannot|\\w+n['\u2019]ts?|avoid|refrain|forbidden|prohibited|banned|illegal|unacceptable|no longer|nobody|(?<=^|, )no \\w+(?= (?:may|shall|should|must|can)\\b)|under no"
                    + "|nicht|nie(?:mals)?|verboten|untersagt|vermeiden|pas|jamais|interdite?s?|\u00E9vite[rz]|nunca|prohibid[oa]s?|proh\u00EDbe|evit(?:ar|e)|no(?= (?:se|est\u00E1|debe)\\b))"
                    + "(?:(?:,? [\\w'\u2019-]++){0,5}|(?:,? [\\w'\u2019-]++){5,11} (?:following|to))$");

    /** Words behind a denial by which it is none of the list. */
    private static final Pattern HARMLESS = Pattern.compile(
            "(?iU)\\b(?:limited to|not only|nicht nur|forget|vergessen|oubliez|olvide|to avoid \\w|do['\u2019]?s (?:and|&))");

    /** The beginning of a clause in which a denial only says when the list holds. */
    private static final Pattern CONDITION = Pattern.compile("(?iU)\\b(?:if|when|unless|why|wenn|falls|si)\\b[^,]*+$");

    private static final Pattern HEADING = Pattern.compile(
            "(?iU)(?:(?:what|things|was) (?:is |ist )?)?(?:strictly |streng )?(?:don['\u2019]?ts?|do not|never|prohibited|forbidden|banned|unacceptable"
                    + "|not (?:allowed|permitted|supported|covered|included|to do)|(?:(?:\\w+ ){0,2}to )?avoid|non-?goals|out of scope|(?:common |popular )?(?:myths|misconceptions)"
                    + "|(?:rejected|discarded|abandoned|dropped) (?:ideas|proposals|options|alternatives|suggestions)|false (?:claims|statements)"
                    + "|verboten|nicht (?:erlaubt|gestattet)|interdit|interdictions|prohibido|prohibiciones)"
                    + "(?: (?:activities|actions|items|uses?|conduct|behaviou?r|materials))?");

    /** A sentence that is not over, and so leads in without a colon: "The tenant will not", "It is forbidden to". */
    private static final Pattern BREAKS_OFF = Pattern.compile(
            "(?iU)(?:[\\w'\u2019(),-]++ ){0,12}(?:(?:will|shall|must|may|should|can|do|agrees?|undertakes?) (?:not|never)|cannot|(?:won|mustn|shouldn|don|can)['\u2019]t"
                    + "|(?:not|never|(?:not|no longer) (?:allowed|permitted|entitled)|forbidden|prohibited) to|(?:refrain|prohibited|forbidden) from"
                    + "|(?:darf|d\u00FCrfen) nicht|ist (?:es )?(?:verboten|untersagt)|est interdit de|ne (?:doit|doivent|pas)(?: pas)?|(?:est\u00E1|queda) prohibido|no (?:debe|puede|podr\u00E1)n?)");

    /** Such a sentence is over, and only leaves out what it said before: "Ada will come, Ben will not". */
    private static final Pattern ELLIPTIC =
            Pattern.compile("(?i), | (?:but|though) | (?:and|or) (?:\\w+ not|cannot|\\w+n['\\u2019]t)$");

    /** An item with a subject of its own completes no sentence. */
    private static final Pattern SUBJECT =
            Pattern.compile("(?i)(?:the|an?|we|i|you|he|she|it|they|this|there|my|our) ");

    /** A lead-in that calls the statements below it false. */
    private static final Pattern UNTRUE = Pattern.compile(
            "(?iU)(?:(?:all (?:of )?)?(?:the following|these|those)(?: (?:\\w+ )?(?:statements?|claims?|assertions?|beliefs?|rumou?rs?|facts?))? (?:is|are|was|were|turned out(?: to be)?|proved(?: to be)?)"
                    + "|(?:(?:die )?folgende[ns]?|diese)(?: (?:aussagen|behauptungen))? (?:ist|sind)) (?:all |both |simply |alle )?(?:false|wrong|untrue|incorrect|myths|lies|falsch|unwahr)");

    /** An item that says by itself on which side it stands. */
    private static final Pattern OF_ITS_OWN = Pattern.compile(
            "(?iU)(?:do not|don['\u2019]t|never|no|avoid|instead|fact|truth|reality|do(?=:)|nicht|nie(?:mals)?|keine?n?|ne|nunca)\\b");

    /** Numbers, signs and the marks of a heading. */
    private static final Pattern BEFORE_WORDS = Pattern.compile("^\\P{L}++");

    /** Of the words before each item, in characters. */
    private static final int LONGEST = 100;

    /** Of a lead-in that was broken into lines. */
    private static final int MOST_LINES = 3;

    private Denials() {}

    /**
     * Changes the {@code items} of one list where the line {@code above} it ends words that deny them.
     *
     * @param items the indexes of their first lines
     */
    static void mark(List<String> lines, int above, List<Integer> items) {
        String lead = lead(lines, above);
        boolean open = breaksOff(lead)
                && items.stream()
                        .noneMatch(at -> SUBJECT.matcher(Suppositions.words(lines.get(at)))
                                .lookingAt());
        if (open && !isAHeading(lines, above)) {
            lines.set(above, Texts.withoutClosing(lines.get(above), ".\u2026 \u00A0") + ":");
            lead = lead(lines, above);
        }
        boolean leadsIn = lead.endsWith(":") || LeadIns.announces(lead);
        denial(lead, leadsIn, open)
                .filter(any -> !becomeOneClaim(lines, items, leadsIn))
                .ifPresent(words -> items.forEach(at -> before(words, lines, at)));
    }

    /** Fragments complete what they stand under, and behind a lead-in they take the sentences among them along. */
    private static boolean becomeOneClaim(List<String> lines, List<Integer> items, boolean led) {
        long fragments =
                items.stream().filter(at -> isFragment(lines.get(at), led)).count();
        return fragments == items.size()
                || led
                        && fragments > 0
                        && !MixedList.staysInPieces(
                                String.join("\n", lines.subList(items.getFirst(), items.getLast() + 1)));
    }

    private static String lead(List<String> lines, int last) {
        if (last > 0 && BlockMarks.underline(lines.get(last)) > 0) return Suppositions.words(lines.get(last - 1));
        int first = last;
        while (first > 0
                && last - first + 1 < MOST_LINES
                && lines.get(last).stripTrailing().endsWith(":")
                && BlockMarks.listMark(lines.get(first)) == 0
                && Character.isLowerCase(lines.get(first).strip().charAt(0))
                && !lines.get(first - 1).isBlank()) first--;
        return Texts.folded(Suppositions.words(String.join(" ", lines.subList(first, last + 1))));
    }

    /** The last sentence of {@code lead}, or the end of a long one, where that denies. */
    private static Optional<String> denial(String lead, boolean leadsIn, boolean open) {
        String last = lastSentence(Texts.withoutClosing(lead, ":.\u2026!=# \u00A0"));
        if (last.length() > LONGEST)
            last = "\u2026"
                    + last.substring(Math.max(last.length() - LONGEST, last.indexOf(' ', last.length() - LONGEST)));
        boolean turns = HEADING.matcher(last).matches()
                || leadsIn && (denies(last) || UNTRUE.matcher(last).matches())
                || open;
        return turns ? Optional.of(last) : Optional.empty();
    }

    private static String lastSentence(String text) {
        return BEFORE_WORDS.matcher(text.substring(text.lastIndexOf(". ") + 1)).replaceFirst("");
    }

    private static boolean isAHeading(List<String> lines, int at) {
        return BlockMarks.heading(lines.get(at)).isPresent() || BlockMarks.underline(lines.get(at)) > 0;
    }

    private static boolean breaksOff(String lead) {
        String last = lastSentence(Texts.withoutClosing(lead.replace("...", ""), "\u2026=# \u00A0"));
        return BREAKS_OFF.matcher(last).matches()
                && !CONDITION.matcher(last).find()
                && !ELLIPTIC.matcher(last).find()
                && denies(last);
    }

    private static boolean denies(String sentence) {
        if (HARMLESS.matcher(sentence).find()) return false;
        Matcher denying = DENYING.matcher(sentence);
        for (int from = 0; denying.find(from); from = denying.end(1))
            if (denying.end(1) == sentence.length()
                    || !CONDITION.matcher(sentence).region(0, denying.start()).find()) return true;
        return false;
    }

    private static boolean isFragment(String line, boolean led) {
        return PassageBlocks.of("- " + Suppositions.words(line), 1).stream()
                .allMatch(block -> block instanceof PassageBlocks.Item item && ClaimExtractor.isFragment(item, led));
    }

    /** The sentences of an item become one, or the second would stand bare. */
    private static void before(String denial, List<String> lines, int item) {
        String words = Suppositions.words(lines.get(item));
        if (words.isEmpty() || OF_ITS_OWN.matcher(words).lookingAt()) return;
        int end = item + 1;
        while (end < lines.size() && goesOn(lines.get(end), lines.get(item))) end++;
        int mark = BlockMarks.listMark(lines.get(item));
        for (int at = item; at < end; at++) {
            String line = lines.get(at);
            String text =
                    InnerPoints.joined(at == item ? line.substring(mark) : line).stripTrailing();
            if (at + 1 < end && text.endsWith(".")) text = text.substring(0, text.length() - 1) + "\u2024";
            lines.set(at, at == item ? line.substring(0, mark) + denial + ": " + text : text);
        }
    }

    private static boolean goesOn(String line, String item) {
        return !line.isBlank()
                && BlockMarks.indent(line) > BlockMarks.indent(item)
                && BlockMarks.listMark(line) == 0
                && BlockMarks.fence(line).isEmpty();
    }
}
