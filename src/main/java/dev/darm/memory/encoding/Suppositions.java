package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Items of a list that are sentences and yet assert nothing: the conditions below "Do not start the saw if:", what stands below a proposal, and the possible causes of a fault. Each gets a word before it
 * that says so, or "The guard is missing." would be a fact. Those that hold in one case only get that case. What stands below "Never:" gets its words from {@link Denials}.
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

    private static final Pattern GUESSING = Pattern.compile(
            "(?i)(?:\\b(?:this|that|it) (?:could|may|might) (?:mean|indicate)|\\b(?:could|may|might|can) be (?:caused by|due to|because))(?: either| that| one of the following)?:$"
                    + "|(?:^|\\. )(?:(?:the|some) )?(?:most )?(?:(?:possible|likely|common|typical) causes|possible reasons)(?: are| include)?:$");

    /** A line in bold print that names the case in which its items hold: "If we are away". */
    private static final Pattern CASE =
            Pattern.compile("(\\*\\*|__)(?:If|Unless|Wenn|Falls|Si) [^*_.?!:]{3,76}:?\\1:?\\s*+");

    private static final Pattern MARKED = Pattern.compile("(?:Condition|Bedingung|Condici\u00F3n): ");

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
            Optional<String> label = label(words(line));
            if (label.isPresent()) before(label.get(), lines, items(lines, first));
            else if (CASE.matcher(line).matches()) before(nameOfCase(line), lines, items(lines, first));
            else Denials.mark(lines, at, items(lines, first));
        }
    }

    /** The words of an {@code item} that was marked as a condition, without that mark and its full stop; empty for any other. */
    static Optional<String> condition(String item) {
        Matcher marked = MARKED.matcher(item);
        return marked.lookingAt()
                ? Optional.of(Texts.withoutClosing(item.substring(marked.end()), ".;"))
                : Optional.empty();
    }

    /** A line without its markup, and without the mark of an item. */
    static String words(String line) {
        return MarkdownInline.plain(line.substring(BlockMarks.listMark(line))).strip();
    }

    private static String nameOfCase(String line) {
        return Texts.withoutClosing(words(line), ":, ");
    }

    /** A line that goes on with an item leads nothing in but that item's own: else each such line of a long list would have all the rest looked at. */
    private static boolean isBelow(String item, String line) {
        int further = BlockMarks.indent(item) - BlockMarks.indent(line);
        return BlockMarks.listMark(item) > 0 && (BlockMarks.listMark(line) == 0 ? further > -2 : further > 1);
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
        if (lead.endsWith(":") && GUESSING.matcher(lead).find()) return Optional.of("Possible cause");
        // below one that is told in its own line, the items may be parts of it or remarks
        return PROPOSING.matcher(lead).find()
                ? Optional.of(lead.endsWith(":") || lead.indexOf(':') < 0 ? "Proposal" : "On the proposal")
                : Optional.empty();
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

    /** A list with fragments stays as it is, for these complete their lead-in ({@link MixedList}). */
    private static void before(String label, List<String> lines, List<Integer> items) {
        List<Integer> supposed = items.stream()
                .filter(at -> !words(lines.get(at)).isEmpty() && !Place.decides(words(lines.get(at))))
                .toList();
        if (!supposed.stream().allMatch(at -> LeadIns.areSentences("- " + words(lines.get(at))))) return;
        for (int at : supposed) {
            String line = lines.get(at);
            int mark = BlockMarks.listMark(line);
            if (!BlockMarks.keyValue(words(line)))
                lines.set(at, line.substring(0, mark) + label + ": " + InnerPoints.joined(line.substring(mark)));
        }
    }
}
