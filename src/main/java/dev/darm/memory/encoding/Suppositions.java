package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Items of a list that are sentences and yet assert nothing: the conditions below "Do not start the saw if:", what stands below a proposal, and what stands below "Never:". Each gets
 * words before it that say so, or "The guard is missing." would be a fact.
 */
final class Suppositions {

    private static final int LONGEST_LINE = 600;

    /** Only the end of a line is looked at for a condition. */
    private static final int END = 120;

    private static final Pattern CONDITIONAL = Pattern.compile(
            "(?iU)\\b(?:(?:if|when|whenever|unless|provided(?: that)?|as long as|in case|wenn|falls|sofern|lorsque|si|cuando)"
                    + "|(?:if|when|unless) (?:any|all|one|none|either|both|at least \\w+|one or more) of (?:the following|these)(?: \\w+){0,4}"
                    + "|(?:under|in|meets?) (?:(?:any|all|one) of )?(?:the following|these) (?:conditions|cases|circumstances|situations)"
                    + "|(?:unter|in) (?:den )?folgenden (?:Bedingungen|Voraussetzungen|F\u00E4llen)|dans les cas suivants|en los siguientes casos) ?:$");

    private static final Pattern PROPOSING = Pattern.compile(
            "(?iU)^(?:proposals?|suggestions?|ideas?|vorschlag|vorschl\u00E4ge|ideen?|propositions?|propuestas?)(?: \\w| (?:by|from|von|de) [^:.]{1,40})? ?(?::|$)"
                    + "|\\b(?:propose[sd]?|suggest(?:s|ed))(?: that| the following(?: \\w+){0,2})?:$");

    /** The end of a lead-in that turns its list round. */
    private static final Pattern DENYING = Pattern.compile(
            "(?iU)\\b(?:not|never|cannot|\\w+n['\u2019]ts?|avoid|refrain|forbidden|prohibited|banned|nicht|nie(?:mals)?|verboten|untersagt|vermeiden"
                    + "|pas|jamais|interdit(?:e?s)?|interdite|\u00E9vite[rz]|nunca|prohibid[oa]s?|proh\u00EDbe|evit(?:ar|e)|no (?:se|est\u00E1|debe))"
                    + "(?: [\\w'\u2019-]++){0,5} ?:$");

    /** The same words where they deny nothing of the list. */
    private static final Pattern DENYING_NOTHING = Pattern.compile(
            "(?iU)\\b(?:limited to|not only|nicht nur|forget|vergessen|oubliez|olvide|if|when|unless|to avoid|wenn|falls|si|why|dos and|do['\u2019]s and)\\b");

    /** A heading or a line in bold print that does the same. */
    private static final Pattern DENYING_HEADING = Pattern.compile(
            "(?iU)(?:(?:what|things|was) (?:is |ist )?)?(?:strictly |streng )?(?:don['\u2019]?ts?|do not|never|prohibited|forbidden|banned|not (?:allowed|permitted|supported|covered|included|to do)"
                    + "|(?:to )?avoid|non-?goals|out of scope|myths|verboten|nicht (?:erlaubt|gestattet)|interdit|interdictions|prohibido|prohibiciones)"
                    + "(?: (?:activities|actions|items|uses?|conduct|behaviou?r|materials))?[:!]?");

    /** Of a lead-in that is to stand before each item, in characters. */
    private static final int LONGEST_DENIAL = 100;

    private Suppositions() {}

    /** Changes those of {@code lines} from the index {@code from} on. */
    static void mark(List<String> lines, int from) {
        String fence = "";
        for (int at = from; at < lines.size(); at++) {
            String line = lines.get(at);
            boolean code = !fence.isEmpty();
            fence = BlockMarks.fenceBehind(line, fence);
            if (code || line.isBlank() || line.length() > LONGEST_LINE) continue;
            int first = BlockMarks.behindBlank(lines, at + 1);
            if (first == lines.size() || !isBelow(lines.get(first), line)) continue;
            String lead = BlockMarks.heading(line)
                    .map(heading -> words(heading.text()))
                    .orElseGet(() -> words(line));
            Optional<String> label = label(words(line));
            label.or(() -> denial(lead)).ifPresent(words -> before(words, label.isEmpty(), lines, items(lines, first)));
        }
    }

    private static String words(String line) {
        return MarkdownInline.plain(line.substring(BlockMarks.listMark(line))).strip();
    }

    private static boolean isBelow(String item, String line) {
        return BlockMarks.listMark(item) > 0
                && (BlockMarks.listMark(line) == 0 || BlockMarks.indent(item) > BlockMarks.indent(line) + 1);
    }

    /** The word for the items below {@code lead}, in its language; empty where they assert what they say. */
    private static Optional<String> label(String lead) {
        Matcher conditional = CONDITIONAL.matcher(lead).useTransparentBounds(true);
        // "When:" alone asks for a time
        if (lead.endsWith(":")
                && lead.indexOf(' ') > 0
                && conditional
                        .region(Math.max(0, lead.length() - END), lead.length())
                        .find())
            return Optional.of(
                    switch (Language.of(lead)) {
                        case ENGLISH, FRENCH -> "Condition";
                        case GERMAN -> "Bedingung";
                        case SPANISH -> "Condici\u00F3n";
                    });
        // below one that is told in its own line, the items may be parts of it or remarks
        return PROPOSING.matcher(lead).find()
                ? Optional.of(lead.endsWith(":") || lead.indexOf(':') < 0 ? "Proposal" : "On the proposal")
                : Optional.empty();
    }

    /** The last sentence of {@code lead} without its colon, or the end of a long one, where that denies or forbids the items below it. */
    private static Optional<String> denial(String lead) {
        String last = lead.substring(lead.lastIndexOf(". ") + 1).strip();
        String clause = last.substring(last.lastIndexOf(", ") + 1).strip();
        boolean denies = DENYING_HEADING.matcher(last).matches()
                || DENYING.matcher(clause).find()
                        && !DENYING_NOTHING.matcher(clause).find();
        if (!denies) return Optional.empty();
        String said = last.length() <= LONGEST_DENIAL
                ? last
                : "\u2026" + last.substring(Math.max(0, last.indexOf(' ', last.length() - LONGEST_DENIAL)));
        return Optional.of(Texts.withoutClosing(said, ":! \u00A0"));
    }

    /** The indexes of the items of one level from {@code first} on. */
    private static List<Integer> items(List<String> lines, int first) {
        List<Integer> items = new ArrayList<>();
        int margin = BlockMarks.indent(lines.get(first));
        for (int at = first; at < lines.size(); at++) {
            String line = lines.get(at);
            if (line.isBlank()) continue;
            int indent = BlockMarks.indent(line);
            if (BlockMarks.fence(line).isPresent() || indent < margin) break;
            if (indent > margin + 1) continue;
            if (BlockMarks.listMark(line) == 0) break;
            items.add(at);
        }
        return items;
    }

    /**
     * A list with fragments stays as it is, for these complete their lead-in ({@link MixedList}).
     *
     * @param always whether also before an item that has a label of its own
     */
    private static void before(String label, boolean always, List<String> lines, List<Integer> items) {
        List<Integer> supposed = items.stream()
                .filter(at -> !words(lines.get(at)).isEmpty() && !Place.decides(words(lines.get(at))))
                .toList();
        if (!supposed.stream().allMatch(at -> LeadIns.areSentences("- " + words(lines.get(at))))) return;
        for (int at : supposed) {
            String line = lines.get(at);
            int mark = BlockMarks.listMark(line);
            if (always || !BlockMarks.keyValue(words(line)))
                lines.set(at, line.substring(0, mark) + label + ": " + InnerPoints.joined(line.substring(mark)));
        }
    }
}
