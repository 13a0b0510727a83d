package dev.darm.memory.encoding;

import dev.darm.memory.claim.Passage;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A proposal and what became of it, as one sentence: "Jon proposed a second boat. This was voted down." Alone the first would be given as what was decided, and the second
 * says nothing; one that is put as a question would be lost. The points between them become marks that look alike, as in {@link InnerPoints}.
 */
final class Motions {

    private static final String PROPOSES =
            "motion(?:ed)?(?=:| (?:to|that|by|for|from|was|is|made)\\b)|moved (?:that|to(?= (?-i:\\p{Ll}))(?! (?:the|an?|our) ))|propos\\p{L}+|suggest\\p{L}+|antrag|beantragt\\p{L}*|vorschlag|schl(?:\u00E4gt|ug) vor|propuso|propuesta";

    private static final String VERDICT =
            "voted down|turned down|fail(?:s|ed)|rejected|defeated|declined|withdrawn|postponed|deferred|tabled|carrie[sd]|passe[sd]|approved|adopted|accepted"
                    + "|(?:did|does) not (?:pass|carry)|abgelehnt|angenommen|vertagt|zur\u00FCckgezogen|rejet\u00E9e?|adopt\u00E9e?|rechazad[ao]|aprobad[ao]";

    /** The subject of a verdict that does not say which proposal it is on. */
    private static final String IT =
            "this|that|it|(?:(?:the|this|that|his|her|their) )?(?:motion|proposal|suggestion|idea|vote)"
                    + "|das|dies|(?:der|dieser) (?:antrag|vorschlag)|(?:la|cette) (?:proposition|motion)|(?:la|esta) (?:propuesta|moci\u00F3n)";

    private static final String HELPERS =
            "was|is|has been|got|not|then|later|narrowly|unanimously|wurde|wird|nicht|einstimmig|mehrheitlich|knapp|est|a \u00E9t\u00E9|fue";

    /** Within a sentence: a point ends it before a blank, unless that is of a title or an initial. */
    private static final String WORDS =
            "(?:[^.!?\\n]|\\.(?!\\s)|(?<=\\b(?:mrs?|ms|dr|cllr|\\p{L}))\\.|\\n(?![ \\t]*+(?:\\n|[-*+] |\\d{1,3}[.)] )))";

    private static final String BETWEEN = "\\.(?: {1,2}|\\n[ \\t]{0,8})";

    private static final String DECIDED = "(?:" + IT + ") (?:(?:" + HELPERS + ") ){0,3}(?:" + VERDICT + ")\\b";

    private static final Pattern MOTION =
            Pattern.compile("(?iU)\\b(?:" + PROPOSES + ")\\b" + WORDS + "{8,300}+(?<first>" + BETWEEN + ")"
                    + "(?:(?=[^.\\n]{0,40}\\bsecond)" + WORDS + "{1,60}+(?<second>" + BETWEEN + "))?"
                    + "(?=" + DECIDED + ")");

    /** A piece of a count: a figure, a mark, or one of its words. */
    private static final String COUNT =
            "(?:[\\d ,:/\u2013-]|(?:to|for|in|favou?r|against|votes?|yes|no|ayes?|nays?|noes|abstentions?|abstained|abstaining|opposed|and|by|a|majority"
                    + "|one|two|three|four|five|six|seven|eight|nine|ten|none|all|unanimous(?:ly)?|narrowly|not|(?:the )?(?:motion|proposal)|was"
                    + "|zu|ja|nein|stimmen?|gegenstimmen?|enthaltung(?:en)?|und|bei|einstimmig|mehrheitlich|(?:der )?antrag|wurde)\\b)";

    /** The words before the verdict in a result: "The motion was", "Vote:", or nothing. */
    private static final String BEFORE_A_VERDICT = "(?:(?:" + IT + ") (?:(?:" + HELPERS + ") ){0,3}"
            + "|(?:vote|result|outcome|decision|ergebnis|abstimmung|beschluss): (?:" + COUNT + "|\\(){0,40}?(?<=[ (])"
            + "|(?:(?:not|narrowly|unanimously|einstimmig|mehrheitlich) )?)";

    /** Nothing but the count follows its verdict: "Rejected, 3 to 9", and not "Carried the boxes up" or "Approved unanimously the budget". */
    private static final String RESULT = BEFORE_A_VERDICT + "(?:" + VERDICT + ")"
            + "(?=" + COUNT + "{0,60}+(?:[.!;()\\n]|$|with(?:out)? |mit |(?<=by )(?:the|those|show|voice|roll) ))"
            + "(?=[.!]|[ \\t]*+(?:\\n|$)|[,:;]? \\(?\\d{1,4} ?(?:[-\u2013:/,]|to|zu|for|in favou?r|votes|yes|ayes)|,? \\(?(?:unanimous|narrowly|einstimmig|without (?:objection|dissent)"
            + "|(?:by|with|mit) (?:\\d|a majority|\\p{L}++ (?:votes?|to|against|abstentions?)\\b)))";

    /** The beginning of a question that a meeting is to decide. */
    private static final String ASKED =
            "(?<=^|[.!?:)*+-] |\\n)(?:(?:shall|should|(?:do|will|can|may) we|(?:does|will) the (?:club|board|meeting|committee)|soll(?:en)?|wollen wir) |(?:motion|proposal|antrag)(?: \\d{1,3})?: )";

    private static final String LABELLED = "(?<=^|\\n|[-*+] )(?:motion|proposal|antrag)(?: \\d{1,3})?: ";

    /** A motion that a result without a subject can only be on: a question, or a sentence that is labelled as one. */
    private static final String OPEN =
            "(?:" + ASKED + WORDS + "{8,300}+\\?|" + LABELLED + WORDS + "{8,300}+(?:\\.|(?<=\\.)$))";

    /** Looked for first: it is tried at the ends of sentences only, and few texts have one. */
    private static final Pattern ANY_RESULT =
            Pattern.compile("[.?]\\s{1,12}+(?:[-*+] )?(?iU)(?:" + DECIDED + "|" + RESULT + ")");

    /** The result stands behind it, in the next line, or in an item below it. */
    private static final Pattern ANSWERED = Pattern.compile("(?iU)(?<motion>" + OPEN
            + ")(?<seconded> (?=[^.\\n]{0,40}\\bsecond(?:ed|s)\\b)(?![^.\\n]{0,60}\\b(?:amend|substitut|(?:motion|proposal) (?:to|that)\\b))"
            + WORDS
            + "{1,60}+\\.)?(?<gap> {1,2}|[ \\t]{0,4}\\n(?:[ \\t]{1,8}[-*+] |[ \\t]{0,8}))" + "(?=" + RESULT
            + ")(?<line>(?<![.?] |[.?]  )[^\\n?]{0,200}+(?=\\n|$))?");

    private static final Pattern ENDS_OPEN = Pattern.compile("(?iU)" + OPEN + "$");

    private static final Pattern BEGINS_DECIDED =
            Pattern.compile("(?iU)(?:[-*+] )?(?=" + RESULT + ")(?<result>" + WORDS + "{1,200}+(?:[.!]|$))\\s*+");

    private static final Pattern NEXT_MOTION = Pattern.compile("(?iU)" + ASKED);

    /** So far from its end a passage is searched for a motion, in characters. */
    private static final int LONGEST_MOTION = 340;

    private Motions() {}

    /** {@code passages} with a result that begins a paragraph behind the motion that ends the one before. */
    static List<Passage> withResults(List<Passage> passages) {
        List<Passage> all = new ArrayList<>();
        for (Passage passage : passages) {
            Matcher result = BEGINS_DECIDED.matcher(passage.text());
            if (all.isEmpty()
                    || !result.lookingAt()
                    || !leadsTo(all.getLast(), passage)
                    || isAboveItsMotion(passage.text().substring(result.end()))) {
                all.add(passage);
                continue;
            }
            Passage motion = all.removeLast();
            all.add(motion.withText(unended(motion.text()) + " "
                    + Texts.folded(result.group("result")).strip()));
            String rest = passage.text().substring(result.end());
            int line = passage.firstLine()
                    + (int) result.group().chars().filter(c -> c == '\n').count();
            if (!rest.isEmpty()) all.add(new Passage(passage.uri(), line, passage.heading(), rest, passage.triple()));
        }
        return all;
    }

    /** Some minutes give the result first; then a motion is the {@code rest} of its paragraph. */
    private static boolean isAboveItsMotion(String rest) {
        return NEXT_MOTION.matcher(rest).lookingAt();
    }

    private static boolean leadsTo(Passage motion, Passage result) {
        String text = motion.text();
        return motion.heading().equals(result.heading())
                && OuterItems.isPlain(motion)
                && OuterItems.isPlain(result)
                && result.firstLine() <= motion.endLine() + 2
                && text.length() + LONGEST_MOTION <= Passage.MAX_CHARS
                && ENDS_OPEN
                        .matcher(text)
                        .useTransparentBounds(true)
                        .useAnchoringBounds(false)
                        .region(Math.max(0, text.length() - LONGEST_MOTION), text.length())
                        .find();
    }

    /** {@code sentence} with a mark at its end that ends nothing. */
    private static String unended(String sentence) {
        String words = sentence.stripTrailing();
        return words.substring(0, words.length() - 1) + (words.endsWith("?") ? '\uFF1F' : '\u2024');
    }

    /** A line or an item that is the result moves up, and leaves its line empty, so that those below keep their numbers. */
    private static String answered(MatchResult found) {
        String gap = found.group("gap");
        String line = found.group("line") == null ? "" : found.group("line");
        boolean ownLine = gap.contains("\n") && (!gap.isBlank() || BlockMarks.keyValue(line));
        if (ownLine && line.isEmpty()) return found.group();
        String seconded = found.group("seconded") == null ? "" : unended(found.group("seconded"));
        return unended(found.group("motion")) + seconded + (ownLine ? " " + line + "\n" : gap + line);
    }

    static Passage of(Passage passage) {
        if (!ANY_RESULT.matcher(passage.text()).find()
                || passage.text().contains("```")
                || ChatPassages.isMessage(passage.heading())) return passage;
        String text = ANSWERED.matcher(passage.text()).replaceAll(found -> Matcher.quoteReplacement(answered(found)));
        StringBuilder joined = new StringBuilder(text);
        for (Matcher found = MOTION.matcher(text); found.find(); ) {
            joined.setCharAt(found.start("first"), '\u2024');
            if (found.start("second") >= 0) joined.setCharAt(found.start("second"), '\u2024');
        }
        return passage.text().contentEquals(joined) || joined.length() > Passage.MAX_CHARS
                ? passage
                : passage.withText(joined.toString());
    }
}
