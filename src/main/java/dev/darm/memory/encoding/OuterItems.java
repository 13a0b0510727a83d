package dev.darm.memory.encoding;

import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.encoding.PassageBlocks.Block;
import dev.darm.memory.encoding.PassageBlocks.Item;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Items of a list whose beginning says of what the rest speaks, and would not reach it: a long lead-in, and a name before several sentences. */
final class OuterItems {

    /** "Lava Field: A mossy plain." One word alone, and words with small letters, are mostly a verdict on the first sentence: "Myth:", "Old limit:". */
    private static final Pattern NAMED = Pattern.compile(
            "(?<name>\\p{Lu}[\\p{L}\\p{N}'\u2019-]{1,30}+(?: [\\p{L}\\p{N}&'\u2019-]{1,30}+){0,3} \\p{Lu}[\\p{L}\\p{N}'\u2019-]{1,30}+): (?=\\S)");

    /** With one of these it is such a verdict all the same. */
    private static final Pattern NO_NAME = Pattern.compile(
            "(?i)\\b(?:do|done|action|next|open|note|tip|example|update|correction|proposal|idea|option|question|answer|step|warning|important|never|not|no"
                    + "|myth|wrong|false|bad|good|old|new|former|previous|current|before|after|pro|con|\\p{L}+[^e\\W]ed)s?\\b");

    /** The name does not reach beyond a sentence that turns to something else. */
    private static final Pattern TURNS = Pattern.compile(
            "(?:But|However|Instead|Actually|Otherwise|Now|In fact|Unlike|Others?)\\b|(?:On|In|For|With|Under) (?:\\p{Lu}|\\p{Ll}\\p{Lu})");

    private static final Pattern GOES_ON = Pattern.compile("[^:=]{1,60} (?:is|are|include|includes):");

    /** A name with a full stop, and the mark of an item below it. */
    private static final Pattern CLOSED_NAME = Pattern.compile(
            "(?m)^((?<margin> *+)[-*+] (?<name>[\\p{L}\\p{N}][^\\s.]{0,40}+(?: [^\\s.]{1,40}+){0,2}))\\.(?= *+\\n\\k<margin>[ \\t]++(?:[-*+]|\\d{1,2}\\.) )");

    private OuterItems() {}

    /** {@code passage} without the full stop behind a name that has items below it: with it, "Greenhouse." would not head "Closed since May". */
    static Passage withNamesThatHead(Passage passage) {
        if (!passage.text().contains(".\n") || !isPlain(passage)) return passage;
        String text = CLOSED_NAME
                .matcher(passage.text())
                .replaceAll(one -> Assertion.words(one.group("name")).stream().anyMatch(Assertion::verb)
                                || Place.decides(one.group("name"))
                        ? "$0"
                        : "$1");
        return text.equals(passage.text()) ? passage : passage.withText(text);
    }

    /**
     * {@code passage} with the fragments below an item behind its colon, where it is too long to stand before them: of "… Guests must never:" only "Leave the gas on" would be
     * left.
     */
    static Passage withTheirFragments(Passage passage) {
        if (!passage.text().contains(":\n") || !isPlain(passage)) return passage;
        List<String> lines = new ArrayList<>(List.of(passage.text().split("\n", -1)));
        List<Block> blocks = PassageBlocks.of(passage.text(), 0);
        for (int at = 0; at < blocks.size(); at++) {
            if (!(blocks.get(at) instanceof Item lead)) continue;
            String words = lead.text().toString();
            if (!words.endsWith(":") || words.length() <= Place.LONGEST_PART + 1) continue;
            List<Item> fragments = fragmentsBelow(blocks, at);
            String joined = fragments.stream()
                    .map(item -> item.text().toString())
                    .map(item -> InnerPoints.joined(Suppositions.condition(item).orElse(item)))
                    .collect(Collectors.joining("; "));
            if (fragments.isEmpty() || words.length() + joined.length() >= Claim.MAX_CHARS) continue;
            lines.set(lastLine(lead), lines.get(lastLine(lead)).stripTrailing() + " " + joined);
            for (Item item : fragments)
                for (int line = item.text().line(0); line <= lastLine(item); line++) lines.set(line, "");
        }
        String text = String.join("\n", lines).stripTrailing();
        return text.equals(passage.text().stripTrailing()) ? passage : passage.withText(text);
    }

    /** The items below that at {@code at}, where all are fragments or conditions without items of their own; else none. */
    private static List<Item> fragmentsBelow(List<Block> blocks, int at) {
        String lead = ((Item) blocks.get(at)).text().toString();
        List<Item> below = new ArrayList<>();
        for (Block block : blocks.subList(at + 1, blocks.size())) {
            if (!(block instanceof Item item) || !item.parents().contains(lead)) break;
            String words = item.text().toString();
            if (!item.parents().getLast().equals(lead)
                    || !ClaimExtractor.isFragment(item, true)
                            && Suppositions.condition(words).isEmpty()
                    || words.endsWith("?")
                    || words.equals(NoteMarks.WORDLESS)) return List.of();
            below.add(item);
        }
        return below;
    }

    /** {@code passage} with the name that begins an item before its later sentences too: "Parking is free." would not say where. */
    static Passage withTheirNames(Passage passage) {
        if (!passage.text().contains(": ") || !isPlain(passage)) return passage;
        List<String> lines = new ArrayList<>(List.of(passage.text().split("\n", -1)));
        for (Block block : PassageBlocks.of(passage.text(), 0))
            if (block instanceof Item item) name(item).ifPresent(name -> repeat(name, item.text(), lines));
        String text = String.join("\n", lines);
        return text.equals(passage.text()) || text.length() > Passage.MAX_CHARS ? passage : passage.withText(text);
    }

    private static Optional<String> name(Item item) {
        Matcher named = NAMED.matcher(item.text().toString());
        return Optional.of(named)
                .filter(Matcher::lookingAt)
                .map(found -> found.group("name"))
                .filter(OuterItems::isAName);
    }

    /** Whether words before a colon name a thing, and are no verdict, sentence or date. */
    static boolean isAName(String words) {
        return !NO_NAME.matcher(words).find()
                && Assertion.words(words).stream().skip(1).noneMatch(Assertion::verb)
                && NamedDate.in(words).isEmpty()
                && !Terms.informative(words).isEmpty();
    }

    /** Puts {@code name} before the later sentences of {@code text} in its {@code lines}, from the last on, so that the places of the others hold. One with a name of its own ends what the first is on. */
    static void repeat(String name, Folded text, List<String> lines) {
        String words = text.toString();
        List<Sentences.Span> later = Sentences.of(words).stream()
                .skip(1)
                .takeWhile(span -> !hasAName(words.substring(span.from(), span.to()))
                        && !TURNS.matcher(words).region(span.from(), span.to()).lookingAt())
                .toList();
        for (Sentences.Span span : later.reversed()) {
            String sentence = words.substring(span.from(), span.to());
            if (!Assertion.states(sentence)
                    || sentence.endsWith(":")
                    || !Character.isUpperCase(sentence.charAt(0))
                    || Terms.frozen(sentence).containsAll(Terms.frozen(name))) continue;
            int at = text.line(span.from());
            lines.set(
                    at,
                    new StringBuilder(lines.get(at))
                            .insert(column(text, span.from(), lines.get(at)), name + ": ")
                            .toString());
        }
    }

    /** "The options are: on, off" has none. */
    private static boolean hasAName(String sentence) {
        return BlockMarks.keyValue(sentence) && !GOES_ON.matcher(sentence).lookingAt();
    }

    /** Where in its {@code line} the word at {@code offset} of {@code text} begins: behind as many letters as that has of this line before it. */
    private static int column(Folded text, int offset, String line) {
        String words = text.toString();
        int number = text.line(offset);
        int letters = 0;
        for (int at = offset - 1; at >= 0 && text.line(at) == number; at--) if (words.charAt(at) != ' ') letters++;
        int column = number == text.line(0) ? BlockMarks.listMark(line) : 0;
        for (; letters > 0 || Folded.isSpace(line.charAt(column)); column++)
            if (!Folded.isSpace(line.charAt(column))) letters--;
        return column;
    }

    /** Whether its lines are those of a list, and of the file. */
    static boolean isPlain(Passage passage) {
        String text = passage.text();
        return !text.contains("```") && text.indexOf('\u2028') < 0 && !ChatPassages.isMessage(passage.heading());
    }

    static int lastLine(Item item) {
        return item.text().line(item.text().toString().length() - 1);
    }
}
