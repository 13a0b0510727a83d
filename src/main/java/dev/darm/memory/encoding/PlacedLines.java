package dev.darm.memory.encoding;

import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.Passage;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Lines that look as if they named what they speak of, and do not: {@code Admin Login: keeper}, amounts below an item, and rows of three or more cells without a name. They get their
 * {@link Place} while the passage is made, not when its claims are read: heads of all builds must read the same claims in one passage.
 */
final class PlacedLines {

    /** Common in notes, though not in books. */
    private static final Set<String> OF_SETTINGS = StopWords.words("""
            login admin username hostname email backup timeout wifi firmware gateway router subnet uptime
            monday tuesday wednesday thursday friday saturday sunday
            """);

    /** A key of words with capitals, and a value of up to four words. */
    private static final Pattern PAIR =
            Pattern.compile("((?:\\p{Lu}\\p{L}{0,20} ){1,3}\\p{Lu}\\p{L}{1,20}): \\S{1,80}(?: \\S{1,40}){0,3}");

    private static final Pattern AMOUNT = Pattern.compile("\\p{Sc} ?\\d|\\d[\\d.,]*+ ?(?:\\p{Sc}|%|\\p{Ll})");

    private static final Pattern NO_KEY = Pattern.compile("[^\\p{L}\\p{N} ./'-]");

    private static final Pattern CAPITALS = Pattern.compile("\\p{Lu}\\p{L}*+");

    /** Splits behind the end of each line, so that the parts joined are the text. */
    private static final Pattern LINES = Pattern.compile("(?<=[\\n\u2028])");

    /** A longer word in capitals may be a name. */
    private static final int LONGEST_ACRONYM = 4;

    private PlacedLines() {}

    /** {@code passage} with the place in such lines; as it was where that would change how many claims it makes. */
    static Passage of(Passage passage) {
        if (passage.heading().isEmpty() || ChatPassages.isMessage(passage.heading())) return passage;
        List<String> lines = List.of(LINES.split(passage.text()));
        Place place = new Place(passage.heading());
        boolean table = lines.size() > 2 && BlockMarks.tableRule(lines.get(1).strip());
        String text = String.join("", table ? table(lines, place) : amounts(pairs(lines, place, passage), passage));
        if (text.equals(passage.text()) || text.length() > Passage.MAX_CHARS) return passage;
        Passage placed = passage.withText(text);
        return ClaimExtractor.extract(placed).size()
                        == ClaimExtractor.extract(passage).size()
                ? placed
                : passage;
    }

    /** The first head stands before each row, so it takes the place. */
    private static List<String> table(List<String> lines, Place place) {
        String first = lines.getFirst();
        List<String> heads = new ArrayList<>(PassageBlocks.cells(first));
        List<String> rows = lines.subList(2, lines.size());
        if (heads.size() < 3
                || heads.getFirst().isEmpty()
                || 2 * rows.stream().filter(PlacedLines::hasAName).count() >= rows.size()) return lines;
        String placed = place.before(heads.getFirst());
        if (placed.equals(heads.getFirst())) return lines;
        heads.set(0, placed);
        List<String> all = new ArrayList<>(lines);
        all.set(0, TableLines.row(heads) + first.charAt(first.length() - 1));
        return all;
    }

    private static boolean hasAName(String words) {
        return words.indexOf('`') >= 0 || CAPITALS.matcher(words).results().anyMatch(word -> !isGeneral(word.group()));
    }

    private static List<String> pairs(List<String> lines, Place place, Passage passage) {
        if (lines.stream().noneMatch(line -> isGeneralPair(said(line)))) return lines;
        Set<String> claims = ClaimExtractor.extract(passage).stream()
                .map(ExtractedClaim::claim)
                .map(claim -> claim.text())
                .collect(Collectors.toSet());
        return lines.stream()
                .map(line -> {
                    String said = said(line);
                    return claims.contains(said) && isGeneralPair(said)
                            ? line.replace(said, asKey(place.before(said), said))
                            : line;
                })
                .toList();
    }

    /** "$3,000 over a year" gets the item above it: two grants of that size are two facts. */
    private static List<String> amounts(List<String> lines, Passage passage) {
        if (lines.stream().noneMatch(PlacedLines::isInnerAmount)) return lines;
        List<String> placed = new ArrayList<>(lines);
        for (ExtractedClaim claim : ClaimExtractor.extract(passage)) {
            int at = claim.source().line() - passage.firstLine();
            String said = claim.claim().text();
            if (at < lines.size()
                    && isInnerAmount(lines.get(at))
                    && said.equals(said(lines.get(at)))
                    && !claim.heading().equals(passage.heading()))
                placed.set(
                        at,
                        lines.get(at)
                                .replace(
                                        said,
                                        asKey(Headings.split(claim.heading()).getLast() + ": " + said, said)));
        }
        return placed;
    }

    private static boolean isInnerAmount(String line) {
        return BlockMarks.indent(line) > 0
                && BlockMarks.listMark(line) > 0
                && AMOUNT.matcher(said(line)).lookingAt()
                && Assertion.words(said(line)).stream().noneMatch(Assertion::verb);
    }

    /** {@code placed} with only such signs before {@code said} as a key has, for the line is read anew. */
    private static String asKey(String placed, String said) {
        // a key begins with a letter
        if (placed.equals(said) || !Character.isLetter(placed.codePointAt(0))) return said;
        String place = placed.substring(0, placed.length() - said.length());
        return Texts.folded(NO_KEY.matcher(place.replaceAll("(?<=\\d):(?=\\d)", "."))
                                .replaceAll(" "))
                        .strip() + ": " + said;
    }

    private static String said(String line) {
        return line.substring(BlockMarks.listMark(line)).strip();
    }

    private static boolean isGeneralPair(String line) {
        Matcher pair = PAIR.matcher(line);
        return pair.matches() && !hasAName(pair.group(1));
    }

    private static boolean isGeneral(String word) {
        String small = word.toLowerCase(Locale.ROOT);
        return CommonWords.has(small)
                || OF_SETTINGS.contains(small)
                || word.length() <= LONGEST_ACRONYM && word.chars().allMatch(Character::isUpperCase);
    }
}
