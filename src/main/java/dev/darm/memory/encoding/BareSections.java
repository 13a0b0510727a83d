package dev.darm.memory.encoding;

import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.claim.SaidAt;
import dev.darm.memory.encoding.PassageBlocks.Block;
import dev.darm.memory.encoding.PassageBlocks.Item;
import dev.darm.memory.encoding.PassageBlocks.Prose;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Words without a verb that are all that stands below a heading, as "MIT" below "Licence", and long phrases, rows of names, lists and first columns of which nothing else would be
 * learned. Each completes its heading.
 */
final class BareSections {

    private static final int LONGEST = 1000;

    /** So many words say something, also where none is a verb that {@link Assertion} knows. */
    private static final int FEWEST_IN_A_PHRASE = 6;

    private static final Pattern NAMES =
            Pattern.compile("(?:\\p{Lu}[\\p{L}.' -]{1,40}+, ){2,60}+\\p{Lu}[\\p{L}.' -]{1,60}+");

    /** A picture leaves its description, and a tag its content. */
    private static final Pattern NO_TEXT =
            Pattern.compile("!\\[|<[a-zA-Z]++[ >/]|\\{[{%]|Category:|image::|\\[\\[(?:File|Image):");

    private static final Pattern DATE_FIRST = Pattern.compile("^\\d{4}-\\d\\d-\\d\\d[\\s:,\u2013-]*+");

    private BareSections() {}

    /**
     * The passages of one document, those that would give no claim rewritten.
     *
     * @param source the lines of the document
     */
    static List<Passage> kept(List<Passage> passages, List<String> source) {
        List<Passage> kept = new ArrayList<>();
        for (int at = 0; at < passages.size(); at++) {
            Passage passage = passages.get(at);
            if (ChatPassages.isMessage(passage.heading()) || passage.text().length() > LONGEST) kept.add(passage);
            else {
                kept.add(words(passage, isAlone(passages, at), source)
                        .flatMap(words -> completing(passage, words))
                        .orElse(passage));
                items(passage)
                        .flatMap(items -> completing(passage, items))
                        .or(() -> firstColumn(passage))
                        .ifPresent(kept::add);
            }
        }
        return kept;
    }

    private static boolean isAlone(List<Passage> passages, int at) {
        String heading = passages.get(at).heading();
        return (at == 0 || !passages.get(at - 1).heading().equals(heading))
                && (at + 1 == passages.size() || !passages.get(at + 1).heading().startsWith(heading));
    }

    private static Optional<String> words(Passage passage, boolean alone, List<String> source) {
        String text = passage.text();
        if (text.endsWith(":") || text.indexOf('?') >= 0 || Assertion.states(text)) return Optional.empty();
        boolean phrase = PlainPassages.isWords(text, FEWEST_IN_A_PHRASE);
        if (!alone && !phrase && !NAMES.matcher(text).matches()) return Optional.empty();
        List<Block> blocks = PassageBlocks.of(text, 0);
        if (blocks.size() != 1
                || !(blocks.getFirst() instanceof Prose)
                || !ClaimExtractor.extract(passage).isEmpty()) return Optional.empty();
        int first = Math.min(source.size(), passage.firstLine() - 1);
        if (source.subList(first, Math.min(source.size(), passage.endLine() - 1)).stream()
                .anyMatch(line -> NO_TEXT.matcher(line).find())) return Optional.empty();
        return Optional.of(text.lines().map(String::strip).collect(Collectors.joining(phrase ? " " : "; ")));
    }

    /** {@link ClaimExtractor} takes a heading that begins with a date for no place, and leaves out the short items below it. */
    private static Optional<String> items(Passage passage) {
        if (BlockMarks.listMark(passage.text()) == 0 || !new Place(passage.heading()).isUnknown())
            return Optional.empty();
        List<Block> blocks = PassageBlocks.of(passage.text(), 0);
        List<Item> items = blocks.stream()
                .flatMap(block ->
                        block instanceof Item item && item.parents().isEmpty() ? Stream.of(item) : Stream.empty())
                .toList();
        long fragments = items.stream()
                .filter(item -> ClaimExtractor.isFragment(item, false))
                .count();
        return items.size() < blocks.size()
                        || 2 * fragments <= items.size()
                        || passage.text().indexOf('?') >= 0
                ? Optional.empty()
                : Optional.of(items.stream().map(item -> item.text().toString()).collect(Collectors.joining("; ")));
    }

    private static Optional<Passage> completing(Passage passage, String things) {
        return lead(passage.heading(), things).map(lead -> listed(passage, lead, things));
    }

    private static Passage listed(Passage passage, String lead, String things) {
        return passage.withText(lead + ":\u2028- " + things);
    }

    /** The title and the innermost heading, without dates; empty where there is none, or {@code things} only repeat it. */
    private static Optional<String> lead(String heading, String things) {
        List<String> names = Headings.split(heading).stream()
                .map(part -> DATE_FIRST.matcher(part).replaceFirst(""))
                .filter(part -> !part.isBlank() && SaidAt.of(part).isEmpty() && part.length() <= Place.LONGEST_PART)
                .toList();
        if (names.isEmpty() || new Place(heading).isOneOf(ClaimExtractor.LISTS_OF_LINKS)) return Optional.empty();
        Set<String> words = new HashSet<>(Terms.frozen(things));
        words.removeAll(Terms.frozen(names.getLast()));
        String lead = names.size() == 1 ? names.getFirst() : names.getFirst() + " / " + names.getLast();
        return words.isEmpty() || BlockMarks.listMark(lead) > 0 ? Optional.empty() : Optional.of(lead);
    }

    /** A row with one filled cell is no claim, so a table that has mostly such rows gives the list of its first cells. */
    private static Optional<Passage> firstColumn(Passage passage) {
        List<String> lines = passage.text().lines().toList();
        if (lines.size() < 4 || !BlockMarks.tableRule(lines.get(1))) return Optional.empty();
        List<String> cells = lines.stream()
                .map(PassageBlocks::cells)
                .map(row -> row.isEmpty() ? "" : row.getFirst())
                .toList();
        List<String> things = cells.subList(2, cells.size());
        int bare = things.size() - PassageBlocks.of(passage.text(), 0).size();
        String all = String.join("; ", things);
        return 2 * bare <= things.size() || cells.contains("")
                ? Optional.empty()
                : Optional.of(listed(passage, new Place(passage.heading()).before(cells.getFirst()), all));
    }
}
