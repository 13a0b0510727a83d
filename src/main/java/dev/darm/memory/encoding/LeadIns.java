package dev.darm.memory.encoding;

import dev.darm.memory.claim.Passage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Sentences that end with a colon and lead in a list, a table or code. */
final class LeadIns {

    /** One with fewer words may only announce: "The following settings must be made:". Chosen on manuals. */
    private static final int FEWEST_WORDS = 11;

    /** The same for one that does not point at what follows: "All options are set in the [Lamp] section:". */
    private static final int FEWEST_WORDS_OF_ITS_OWN = 7;

    /** So many words tell something beside "the following". Chosen. */
    private static final int MORE_THAN_AN_ANNOUNCEMENT = 17;

    private static final Pattern POINTS = Pattern.compile(
            "(?i)\\b(?:follow(?:s|ing)?|below|here|th(?:is|ese)|examples?|e\\.g|like|such|so|some|several|various|folgend\\w*|hier|diese\\w?|suivant\\w*|voici|siguientes?)\\b"
                    + "|\\b(?:is|are|be|includes?|with|by|to|of|as|for|using|run|use|sind|ist):$");

    /** The end of a sentence that is there for its list. */
    private static final Pattern ANNOUNCES =
            Pattern.compile("(?i)\\b(?:follow(?:s|ing)|below|these|some)(?:\\s++[^\\s:]++){0,4}:$");

    /** The same word where it means "after" or "obeying": "the day following a holiday", "on the following Monday". */
    private static final Pattern COMES_AFTER = Pattern.compile(
            "(?i)(?<!\\bthe )\\bfollowing (?:the|an?|this|that|his|her|its|my|our|your|their|each|any|every|them|it|up|\\p{L}++['\u2019]s)\\b"
                    + "|\\bthe following (?:\\p{L}*day|week|weekend|month|year|morning|evening|night)\\b(?= *+[.,!]| (?:at|in|by|if|and|or|the|we)\\b)");

    /** Before a small letter a point is that of an abbreviation. */
    private static final Pattern BETWEEN_SENTENCES = Pattern.compile("\\.[ \\n](?!\\p{Ll})");

    private static final Pattern POINTS_DOWN = Pattern.compile("(?i)\\b(?:these|below)\\b");

    private static final Pattern ON_AN_OPTION = Pattern.compile("-\\S[^:]{0,120}:\\s++\\p{L}");

    private static final Pattern PERSON =
            Pattern.compile("(?:\\p{Lu}[\\p{L}.'-]{0,30} ){1,3}\\p{Lu}[\\p{L}'-]{1,30}(?:,| \\(|\\s*+$)");
    private static final int LONGEST_LABEL = 4;
    private static final int LONGEST_VALUE = 160;

    private static final Pattern WORDING = Pattern.compile(
            "(?i)(?:old|new|before|after|previous|current|proposed|alt|neu|bisher)(?: (?:text|wording|version|rule))?");

    private LeadIns() {}

    /**
     * {@code paragraph}, where what it leads in is too long for one claim. A last sentence that says something itself gets an ellipsis behind its colon, for
     * {@link ClaimExtractor} leaves out what ends with one: "Create the file /etc/lamp.conf with these lines, and start the service anew: …".
     */
    static String alone(String paragraph) {
        // the first sentence on an option says what that does, however short it is
        return kept(
                paragraph,
                last -> words(last) >= FEWEST_WORDS
                        || standsAlone(last)
                        || ON_AN_OPTION.matcher(last).lookingAt());
    }

    /** The same before {@code block} in one passage. A list of whole sentences does not complete what leads it in, which would be lost. */
    static String before(String paragraph, String block) {
        return areSentences(block) ? beforeSentences(paragraph) : paragraph;
    }

    /** The same where the block is known to be such a list. */
    static String beforeSentences(String paragraph) {
        return kept(
                paragraph,
                last -> words(last) >= (ANNOUNCES.matcher(last).find() ? MORE_THAN_AN_ANNOUNCEMENT : FEWEST_WORDS)
                        || standsAlone(last));
    }

    /** Whether {@code paragraph} ends with a sentence that a list completes, and does not only have the word for that. */
    static boolean announces(String paragraph) {
        return Place.announces(paragraph)
                && (POINTS_DOWN.matcher(paragraph).find()
                        || Place.announces(COMES_AFTER.matcher(paragraph).replaceAll("then")));
    }

    /** The words of a paragraph that only names what the next ones hold, as "Secretary:" does; empty for any other. */
    static String label(String paragraph) {
        String words = Texts.withoutClosing(paragraph.strip(), ": \u00A0");
        return words(words) <= LONGEST_LABEL
                        && !Assertion.states(words)
                        && BlockMarks.keyValue(words + ": x")
                        && !POINTS.matcher(words).find()
                ? words
                : "";
    }

    /** Whether {@code label} stands before {@code paragraph}: that is its value, or a wording of which the label tells whether it holds. */
    static boolean labels(String label, String paragraph) {
        return isValue(paragraph)
                || WORDING.matcher(label).matches() && Assertion.closed(paragraph.strip()) && !isCode(paragraph);
    }

    /** Whether a paragraph is what a {@link #label} names: one short line that says nothing alone. */
    static boolean isValue(String paragraph) {
        String text = paragraph.stripTrailing();
        return !text.isEmpty()
                && text.length() <= LONGEST_VALUE
                && !isCode(text)
                && text.indexOf('\n') < 0
                && !text.endsWith(":")
                && !text.endsWith("?")
                && !BlockMarks.keyValue(text)
                && (!Assertion.closed(text)
                        || text.indexOf(',') > 0
                                && Assertion.words(text).stream().noneMatch(Assertion::verb));
    }

    /** Whether a line begins with two names: people are listed below one label, a paragraph each. */
    static boolean isPerson(String line) {
        return PERSON.matcher(line).lookingAt();
    }

    /**
     * {@code passage} without the full stop of each item that only seems to announce the next one, as "The following were elected: Ada, Ben." does: {@link ClaimExtractor} would
     * leave it out, and heads of all builds must read the same claims in one passage.
     */
    static Passage keepingItems(Passage passage) {
        String[] lines = passage.text().split("\n", -1);
        int item = -1;
        boolean changed = false;
        for (int at = 0; at < lines.length; at++) {
            if (BlockMarks.fence(lines[at]).isPresent()) break;
            if (BlockMarks.listMark(lines[at]) == 0) continue;
            if (item >= 0) {
                boolean beside = BlockMarks.indent(lines[at]) <= BlockMarks.indent(lines[item]);
                int last = at - 1;
                while (lines[last].isBlank()) last--;
                String end = lines[last].stripTrailing();
                String text = Texts.folded(String.join(" ", List.of(lines).subList(item, last + 1)))
                        .strip();
                if (Place.announces(text) && (!announces(text) || beside && !isCompletedBy(text, lines[at].strip()))) {
                    lines[last] = end.substring(0, end.length() - 1);
                    changed = true;
                }
            }
            item = at;
        }
        return changed ? passage.withText(String.join("\n", lines)) : passage;
    }

    /** A step is followed by the next one, whatever it says; and a sentence completes none. */
    private static boolean isCompletedBy(String item, String next) {
        return !Character.isDigit(item.charAt(0))
                && !areSentences(next)
                && ANNOUNCES.matcher(item.substring(0, item.length() - 1) + ":").find();
    }

    /** {@code passage} in which the lead-ins of paragraphs and indented code within a list stay, as far as they say something {@link #alone}. */
    static Passage keepingLeadIns(Passage passage) {
        if (!passage.text().contains(":\n")) return passage;
        String[] lines = passage.text().split("\n", -1);
        List<PassageBlocks.Block> blocks = PassageBlocks.of(passage.text(), 0);
        for (int at = 0; at + 1 < blocks.size(); at++) {
            if (!(blocks.get(at) instanceof PassageBlocks.Item item)
                    || !(blocks.get(at + 1) instanceof PassageBlocks.Prose)) continue;
            String words = item.text().toString();
            if (!alone(words).equals(words)) lines[item.text().line(words.length() - 1)] += " \u2026";
        }
        String text = String.join("\n", lines);
        return text.length() > Passage.MAX_CHARS ? passage : passage.withText(text);
    }

    /**
     * {@code passage} in parts that end with the items of a label, where outermost items follow which say nothing alone: {@link ClaimExtractor} would take these for more
     * of that label's.
     */
    static List<Passage> endingLabels(Passage passage) {
        String text = passage.text();
        if (!text.contains(":\n") || text.contains("```")) return List.of(passage);
        List<PassageBlocks.Block> blocks = PassageBlocks.of(text, 0);
        // the later parts would lose what leads all of it in, which may be a "Do not"
        if (blocks.isEmpty() || blocks.getFirst() instanceof PassageBlocks.Prose) return List.of(passage);
        List<PassageBlocks.Item> items = blocks.stream()
                .filter(PassageBlocks.Item.class::isInstance)
                .map(PassageBlocks.Item.class::cast)
                .toList();
        int lastFragment = items.size() - 1;
        while (lastFragment >= 0
                && !(items.get(lastFragment).parents().isEmpty()
                        && ClaimExtractor.isFragment(items.get(lastFragment), true))) lastFragment--;
        List<String> lines = List.of(text.split("\n", -1));
        List<Passage> parts = new ArrayList<>();
        int from = 0;
        boolean labelled = false;
        for (PassageBlocks.Item item : items.subList(0, lastFragment + 1)) {
            if (!item.parents().isEmpty()) labelled |= item.parents().getLast().endsWith(":");
            else if (labelled && item.text().line(0) > from) {
                parts.add(part(passage, lines, from, item.text().line(0)));
                from = item.text().line(0);
                labelled = false;
            }
        }
        parts.add(from == 0 ? passage : part(passage, lines, from, lines.size()));
        return parts;
    }

    static Passage part(Passage passage, List<String> lines, int from, int to) {
        String text = String.join("\n", lines.subList(from, to)).stripTrailing();
        return new Passage(passage.uri(), passage.firstLine() + from, passage.heading(), text, passage.triple());
    }

    /** The index behind the few lines from {@code from} on that are indented as code, and end their block; {@code from} where there are none. */
    static int endOfIndented(List<String> lines, int from) {
        int end = from;
        while (end < lines.size() && end - from <= ClaimExtractor.CODE_LINES && isCode(lines.get(end))) end++;
        if (String.join("; ", lines.subList(from, end)).length() > ClaimExtractor.CODE_CHARS) return from;
        int next = BlockMarks.behindBlank(lines, end);
        return end - from > ClaimExtractor.CODE_LINES || next < lines.size() && isCode(lines.get(next)) ? from : end;
    }

    private static boolean isCode(String line) {
        return !line.isBlank() && BlockMarks.indent(line) >= MarkdownPassages.INSET;
    }

    /** Whether {@code block} is a list whose items each say something alone. */
    static boolean areSentences(String block) {
        List<PassageBlocks.Block> blocks = PassageBlocks.of(block, 1);
        return !blocks.isEmpty()
                && blocks.getFirst() instanceof PassageBlocks.Item
                && blocks.stream()
                        .noneMatch(
                                one -> one instanceof PassageBlocks.Item item && ClaimExtractor.isFragment(item, true));
    }

    private static String kept(String paragraph, Predicate<String> says) {
        String text = paragraph.stripTrailing();
        if (!text.endsWith(":")) return paragraph;
        String last = text.substring(BETWEEN_SENTENCES
                .matcher(text)
                .results()
                .mapToInt(MatchResult::start)
                .max()
                .orElse(0));
        boolean quotes = last.endsWith(" wrote:") || last.endsWith("\nwrote:");
        return !quotes && says.test(last) ? text + " \u2026" : paragraph;
    }

    private static boolean standsAlone(String sentence) {
        return words(sentence) >= FEWEST_WORDS_OF_ITS_OWN
                && !POINTS.matcher(sentence).find();
    }

    private static int words(String sentence) {
        return Assertion.words(sentence).size();
    }
}
