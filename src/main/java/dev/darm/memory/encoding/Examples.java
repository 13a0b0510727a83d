package dev.darm.memory.encoding;

import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.claim.SaidAt;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Code of which nothing would be learned, and with it the words that lead to it. These words, or else the heading, become a claim: with the code where that fits into
 * a line, and else with an ellipsis, for which an answer shows the code from the document. Settings are {@linkplain FencedSettings records} too, and prose that is only
 * indented is read as prose.
 */
final class Examples {

    private static final String MORE = "\u2026";

    /** Lines between a lead-in and its code. */
    private static final int WIDEST_GAP = 3;

    /** A lead-in of fewer words, such as "For example:", says of what only where it stands. */
    private static final int FEWEST_WORDS_ALONE = 4;

    /** Languages of which a few lines still mean the same in one. */
    private static final Pattern FLAT = Pattern.compile("(?i)|te?xt|plain|sql|cron(?:tab)?|ini|conf|env|properties");

    /** The values of such settings are nobody's. */
    private static final Pattern EXAMPLE = Pattern.compile(
            "(?iu)\\b(?:examples?|samples?|e\\.g|looks? like|like this|for instance|beispiel\\w*|exemples?|ejemplos?)\\b");

    /** Rules, columns and fences, which one line would make a jumble. */
    private static final Pattern DRAWN = Pattern.compile("[-=_*@#]{4}|[\u2500-\u257F]|\\S(?: {3,}+|\\t)[^\\s#]|```");

    private final List<Passage> passages;
    private final List<Passage> kept = new ArrayList<>();

    /** @param lines without fences and blank lines */
    private record Code(String language, List<String> lines) {}

    private Examples(List<Passage> passages) {
        this.passages = passages;
    }

    /** The passages of one document with those that this adds. */
    static List<Passage> kept(List<Passage> passages) {
        Examples all = new Examples(passages);
        for (int at = 0; at < passages.size(); at++) all.read(at);
        return all.kept;
    }

    private void read(int at) {
        Passage passage = passages.get(at);
        Optional<Code> code = ChatPassages.isMessage(passage.heading()) ? Optional.empty() : code(passage.text());
        if (code.isEmpty()) {
            kept.add(withinList(passage));
            return;
        }
        if (!ClaimExtractor.extract(passage).isEmpty() || isReadAlready(at)) {
            kept.add(passage);
            return;
        }
        if (isIndented(passage.text()) && isProse(code.get().lines())) {
            kept.add(passage.withText(passage.text().stripIndent().stripLeading()));
            return;
        }
        // a part of a script alone would be a wrong answer
        Optional<String> line = isBesideCode(at) ? Optional.empty() : inOneLine(code.get());
        boolean led = hasLeadIn(passage);
        boolean madeUp = EXAMPLE.matcher(Headings.innermost(passage.heading())).find()
                || led && EXAMPLE.matcher(kept.getLast().text()).find();
        if (led) kept.add(completed(kept.removeLast(), passage, line));
        else if (isNamed(passage) && (line.isPresent() || beginsItsSection(at)))
            kept.add(passage.withText(fenced(line.orElse(MORE))));
        kept.add(passage);
        if (!madeUp && !new Place(passage.heading()).isUnknown()) kept.addAll(FencedSettings.of(passage));
    }

    /** Whether it is indented, and more of that touches it: blank lines and deeper indentation part such code. */
    private boolean isBesideCode(int at) {
        Passage own = passages.get(at);
        return isIndented(own.text())
                && passages.subList(Math.max(0, at - 1), Math.min(passages.size(), at + 2)).stream()
                        .filter(other -> !other.equals(own) && isIndented(other.text()))
                        .anyMatch(other -> Math.max(other.firstLine() - end(own), own.firstLine() - end(other)) <= 1);
    }

    private static Optional<Code> code(String text) {
        List<String> lines = text.lines().filter(line -> !line.isBlank()).toList();
        if (isIndented(text)) return Optional.of(new Code("", lines));
        if (lines.size() < 3 || BlockMarks.fence(lines.getFirst()).isEmpty()) return Optional.empty();
        String language = lines.getFirst().strip().substring(3).strip();
        return Optional.of(new Code(language, lines.subList(1, lines.size() - 1)));
    }

    private static boolean isIndented(String text) {
        return BlockMarks.indent(text) >= MarkdownPassages.INSET
                && text.lines().allMatch(line -> line.isBlank() || BlockMarks.indent(line) >= MarkdownPassages.INSET);
    }

    /** Whether the passage before has its commands. */
    private boolean isReadAlready(int at) {
        if (at == 0) return false;
        Passage before = passages.get(at - 1);
        return end(before) > passages.get(at).firstLine() && before.text().contains("\n```");
    }

    private static boolean isProse(List<String> lines) {
        String text = String.join(" ", lines).strip();
        return lines.size() > 1
                && Character.isUpperCase(text.charAt(0))
                && Assertion.closed(text)
                && lines.subList(0, lines.size() - 1).stream().allMatch(PlainPassages::isProse);
    }

    private static Optional<String> inOneLine(Code code) {
        boolean flat = FLAT.matcher(code.language()).matches() || ClaimExtractor.isForAShell(code.language(), "");
        boolean drawn =
                code.lines().stream().anyMatch(line -> DRAWN.matcher(line).find());
        return (flat || code.lines().size() == 1) && !drawn
                ? Commands.of(code.lines())
                        .filter(line -> line.codePoints().anyMatch(Character::isLetter))
                        .filter(line -> !Secrets.areIn(code.lines()))
                        .map(Texts::folded)
                : Optional.empty();
    }

    private boolean hasLeadIn(Passage code) {
        if (kept.isEmpty()) return false;
        Passage before = kept.getLast();
        int gap = code.firstLine() - end(before);
        return gap >= 0
                && gap <= WIDEST_GAP
                && before.text().length() < Passage.MAX_CHARS / 2
                && (before.text().endsWith(":") || before.text().endsWith(": " + MORE));
    }

    private static Passage completed(Passage lead, Passage code, Optional<String> line) {
        if (line.isEmpty() && lead.text().endsWith(MORE)) return lead;
        String words = Texts.withoutClosing(lead.text(), " " + MORE);
        boolean general = Assertion.words(words).size() < FEWEST_WORDS_ALONE && BlockMarks.listMark(words) == 0;
        String placed = general ? new Place(lead.heading()).before(words) : words;
        return lead.withText(placed + "\n".repeat(1 + code.firstLine() - end(lead)) + fenced(line.orElse(MORE)));
    }

    /** A heading below the title says what the code is for. */
    private static boolean isNamed(Passage code) {
        return Headings.split(code.heading()).stream()
                        .filter(part -> SaidAt.of(part).isEmpty())
                        .count()
                > 1;
    }

    /** Else a sentence before it leads there. */
    private boolean beginsItsSection(int at) {
        return at == 0
                || !passages.get(at - 1).heading().equals(passages.get(at).heading());
    }

    private static String fenced(String line) {
        return "```sh\n" + line + "\n```";
    }

    /** {@code passage} with an ellipsis behind each colon whose code, in the same passage, is too long. */
    private static Passage withinList(Passage passage) {
        if (!passage.text().contains("```") || passage.text().indexOf('\u2028') >= 0) return passage;
        String[] lines = passage.text().split("\n", -1);
        for (PassageBlocks.Block block : PassageBlocks.of(passage.text(), 0)) {
            if (!(block instanceof PassageBlocks.Code code) || ClaimExtractor.fits(code) || code.line() == 0) continue;
            int lead = code.line() - 1;
            while (lead > 0 && lines[lead].isBlank()) lead--;
            if (lines[lead].stripTrailing().endsWith(":")) lines[lead] = lines[lead].stripTrailing() + " " + MORE;
        }
        String text = String.join("\n", lines);
        return text.length() > Passage.MAX_CHARS ? passage : passage.withText(text);
    }

    /** The line behind the last. */
    private static int end(Passage passage) {
        return passage.firstLine() + (int) passage.text().lines().count();
    }
}
