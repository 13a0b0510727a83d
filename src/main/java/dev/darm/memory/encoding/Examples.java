package dev.darm.memory.encoding;

import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.Passage;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Code of which nothing would be learned, and with it the words that lead to it. These words, or else the heading, become a claim with the code where that fits into
 * a line. Longer code becomes {@linkplain FencedSettings settings} or {@linkplain CodePieces pieces}; their ellipsis has an answer show all of it from the document.
 * Prose that is only indented is read as prose.
 */
final class Examples {

    private static final String MORE = "\u2026";

    /** Lines between a lead-in and its code. */
    private static final int WIDEST_GAP = 3;

    /** A lead-in of fewer words, such as "For example:", says of what only where it stands. */
    private static final int FEWEST_WORDS_ALONE = 4;

    /** Languages of which a few lines still mean the same in one. */
    private static final Pattern FLAT = Pattern.compile("(?i)|te?xt|plain|sql|cron(?:tab)?");

    /** The values of such settings are nobody's. */
    private static final Pattern EXAMPLE = Pattern.compile(
            "(?iu)\\b(?:examples?|samples?|e\\.g|looks? like|for instance|beispiel\\w*|exemples?|ejemplos?)\\b");

    private static final Pattern WARNS =
            Pattern.compile("(?i)deprecated|obsolete|wrong|avoid|fail|broken|nicht|veraltet");

    private static final Pattern FORBIDS = Pattern.compile(
            "(?i)\\b(?:never|not|don.t) (?:ever |be )?(?:run|used?|do|execute|try)\\b(?! (?:it|this|them) (?:as|with|without)\\b)");

    /** Blocks of code that one paragraph may speak of. */
    private static final int MOST_IN_A_ROW = 8;

    /** Rules, columns and fences, which one line would make a jumble. */
    private static final Pattern DRAWN = Pattern.compile("[-=_*@#]{4}|[\\u2500-\\u257F]|\\S(?: {3,}+|\\t)[^\\s#=]|```");

    private final List<Passage> passages;
    private final List<Passage> kept = new ArrayList<>();

    /**
     * @param lines without fences
     * @param line of the first of them in the document
     */
    private record Code(String language, List<String> lines, int line) {}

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
        if (ChatPassages.isMessage(passage.heading()) || passage.text().indexOf('\u2028') >= 0) kept.add(passage);
        else code(passage).ifPresentOrElse(code -> alone(at, code), () -> withinList(passage));
    }

    private static Optional<Code> code(Passage passage) {
        List<String> lines = passage.text().lines().toList();
        if (isIndented(passage.text())) return Optional.of(new Code("", lines, passage.firstLine()));
        if (lines.size() < 3 || BlockMarks.fence(lines.getFirst()).isEmpty()) return Optional.empty();
        String language = lines.getFirst().strip().substring(3).strip();
        return Optional.of(new Code(language, lines.subList(1, lines.size() - 1), passage.firstLine() + 1));
    }

    static boolean isIndented(String text) {
        return BlockMarks.indent(text) >= MarkdownPassages.INSET
                && text.lines().allMatch(line -> line.isBlank() || BlockMarks.indent(line) >= MarkdownPassages.INSET);
    }

    private void alone(int at, Code code) {
        Passage passage = passages.get(at);
        if (!ClaimExtractor.extract(passage).isEmpty() || isReadAlready(at)) {
            // the last item of a list may lead to it, and name its condition
            boolean led = !isReadAlready(at)
                    && hasLeadIn(passage)
                    && kept.getLast().text().endsWith(":");
            if (led) kept.add(before(kept.removeLast(), passage));
            else kept.add(forbids(wordsBefore(at)) ? asText(passage) : passage);
            return;
        }
        if (isIndented(passage.text()) && isProse(code.lines())) {
            kept.add(passage.withText(passage.text().stripIndent().stripLeading()));
            return;
        }
        Optional<Passage> lead = hasLeadIn(passage) ? Optional.of(kept.removeLast()) : Optional.empty();
        if (lead.isEmpty() && isWarnedOf(at)) {
            kept.add(passage);
            return;
        }
        // a part of a script must not pass for all of it
        Optional<String> line = isBesideCode(at) ? Optional.empty() : inOneLine(code);
        List<Passage> parts = line.isPresent()
                ? List.of()
                : parts(passage, code, lead.map(Passage::text).orElse(""), explained(at));
        if (lead.isPresent() && !parts.isEmpty() && parts.getFirst().text().startsWith("```")) {
            // the first piece goes with the lead-in, or two claims would say the same
            line = Optional.of(parts.getFirst().text().split("\u2028", -1)[1]);
            parts = parts.subList(1, parts.size());
        }
        if (lead.isPresent()) kept.add(completed(lead.get(), passage, line));
        else if (line.isPresent() || parts.isEmpty() && beginsItsSection(at))
            kept.add(passage.withText(fenced(line.orElse(MORE), "\n")));
        kept.add(passage);
        kept.addAll(parts);
    }

    /** A colon whose code, in the same passage, is too long gets an ellipsis. */
    private void withinList(Passage passage) {
        if (!passage.text().contains("```")) {
            kept.add(passage);
            return;
        }
        String[] lines = passage.text().split("\n", -1);
        List<Passage> parts = new ArrayList<>();
        for (PassageBlocks.Block block : PassageBlocks.of(passage.text(), 0)) {
            if (!(block instanceof PassageBlocks.Code found) || found.line() == 0) continue;
            int lead = found.line() - 1;
            while (lead > 0 && lines[lead].isBlank()) lead--;
            String words = lines[lead].stripTrailing();
            boolean led = words.endsWith(":");
            if (ClaimExtractor.fits(found) && (led || isForAShell(found))) continue;
            if (led) lines[lead] = words + " " + MORE;
            int end = found.line() + 1;
            while (end < lines.length && BlockMarks.fence(lines[end]).isEmpty()) end++;
            Code code = new Code(
                    found.language(),
                    List.of(lines).subList(found.line() + 1, end),
                    passage.firstLine() + found.line() + 1);
            parts.addAll(parts(passage, code, led ? words : "", ""));
        }
        String text = String.join("\n", lines);
        kept.add(text.length() > Passage.MAX_CHARS ? passage : passage.withText(text));
        kept.addAll(parts);
    }

    private static boolean isForAShell(PassageBlocks.Code code) {
        return ClaimExtractor.isForAShell(code.language(), code.lines().getFirst());
    }

    /**
     * Its settings, or else its pieces, under the words that lead to it; none where nothing says what they belong to.
     *
     * @param explained the words of the passages that were made of it already
     */
    private static List<Passage> parts(Passage whole, Code code, String lead, String explained) {
        if (new Place(whole.heading()).isUnknown()) return List.of();
        List<String> path = new ArrayList<>(Headings.split(whole.heading()));
        String words = Texts.withoutClosing(lead.substring(lead.lastIndexOf('\n') + 1), " " + MORE);
        String caption = Captions.before(words.substring(BlockMarks.listMark(words)));
        // each part would have to say so
        if ((caption.isEmpty() || caption.length() > Place.LONGEST_PART) && forbids(lead)) return List.of();
        if (!caption.isEmpty() && !path.contains(caption)) path.add(caption);
        if (!forbids(lead) && !EXAMPLE.matcher(path.getLast() + " " + words).find()) {
            List<Passage> settings = FencedSettings.of(whole.uri(), path, code.language(), code.lines(), code.line());
            if (!settings.isEmpty()) return settings;
        }
        return CodePieces.of(code.lines()).stream()
                .filter(piece -> !isDrawn(code.lines().subList(piece.at(), piece.to())))
                .filter(piece ->
                        !code.lines().subList(piece.at(), piece.to()).stream().allMatch(line -> isIn(explained, line)))
                .map(piece -> new Passage(
                        whole.uri(),
                        code.line() + piece.at(),
                        Headings.join(path),
                        fenced(piece.text() + " " + MORE, "\u2028"),
                        Optional.empty()))
                .toList();
    }

    /** Whether the words before it may say that it is of no use: under its heading alone it would pass for advice. */
    private boolean isWarnedOf(int at) {
        String words = wordsBefore(at);
        return forbids(words)
                || Texts.words(words.substring(words.lastIndexOf(". ") + 1)).stream()
                        .anyMatch(word ->
                                Statements.negates(word) || WARNS.matcher(word).lookingAt());
    }

    private static boolean forbids(String words) {
        return FORBIDS.matcher(words).find();
    }

    /** The paragraph of its section that it follows, perhaps behind other code; empty for none. */
    private String wordsBefore(int at) {
        for (int before = at - 1; before >= Math.max(0, at - MOST_IN_A_ROW); before--) {
            Passage other = passages.get(before);
            if (!other.heading().equals(passages.get(at).heading())) break;
            if (code(other).isEmpty()) return other.text().split("```", 2)[0];
        }
        return "";
    }

    /** The passages within this one: its comments, or its options, in lower case. */
    private String explained(int at) {
        int end = passages.get(at).endLine();
        return passages.subList(at + 1, passages.size()).stream()
                .takeWhile(other -> other.firstLine() < end)
                .map(other -> other.heading() + " " + other.text())
                .collect(Collectors.joining(" "))
                .toLowerCase(Locale.ROOT);
    }

    private static boolean isIn(String explained, String line) {
        return Assertion.words(line).stream().allMatch(explained::contains);
    }

    /** Whether the passage before has its commands. */
    private boolean isReadAlready(int at) {
        if (at == 0) return false;
        Passage before = passages.get(at - 1);
        return before.endLine() > passages.get(at).firstLine() && before.text().contains("\n```");
    }

    /** Whether it is indented, and more of that touches it: blank lines and deeper indentation part such code. */
    private boolean isBesideCode(int at) {
        Passage own = passages.get(at);
        return isIndented(own.text())
                && passages.subList(Math.max(0, at - 1), Math.min(passages.size(), at + 2)).stream()
                        .filter(other -> !other.equals(own) && isIndented(other.text()))
                        .anyMatch(other ->
                                Math.max(other.firstLine() - own.endLine(), own.firstLine() - other.endLine()) <= 1);
    }

    private static boolean isProse(List<String> lines) {
        String text = String.join(" ", lines).strip();
        return lines.size() > 1
                && Character.isUpperCase(text.charAt(0))
                && Assertion.closed(text)
                && lines.subList(0, lines.size() - 1).stream().allMatch(PlainPassages::isProse);
    }

    private static boolean isDrawn(List<String> lines) {
        return lines.stream().anyMatch(line -> DRAWN.matcher(line).find());
    }

    private static Optional<String> inOneLine(Code code) {
        boolean flat = FLAT.matcher(code.language()).matches() || ClaimExtractor.isForAShell(code.language(), "");
        return (flat || code.lines().size() == 1) && !isDrawn(code.lines())
                ? Commands.of(code.lines())
                        .filter(line -> line.codePoints().anyMatch(Character::isLetter))
                        .map(Texts::folded)
                : Optional.empty();
    }

    private boolean hasLeadIn(Passage code) {
        if (kept.isEmpty()) return false;
        Passage before = kept.getLast();
        int gap = code.firstLine() - before.endLine();
        return gap >= 0
                && gap <= WIDEST_GAP
                && before.text().length() < Passage.MAX_CHARS / 2
                && (before.text().endsWith(":") || before.text().endsWith(": " + MORE));
    }

    /** Under another language than that of a shell it gives no claim. */
    private static Passage asText(Passage code) {
        return code.withText(code.text().replaceFirst("^(```|~~~).*", "$1text"));
    }

    private static Passage before(Passage lead, Passage code) {
        return lead.withText(lead.text() + "\n".repeat(1 + code.firstLine() - lead.endLine()) + code.text());
    }

    private static Passage completed(Passage lead, Passage code, Optional<String> line) {
        if (line.isEmpty() && lead.text().endsWith(MORE)) return lead;
        String words = Texts.withoutClosing(lead.text(), " " + MORE);
        boolean general = Assertion.words(words).size() < FEWEST_WORDS_ALONE && BlockMarks.listMark(words) == 0;
        String placed = general ? new Place(lead.heading()).before(words) : words;
        return before(lead.withText(placed), code.withText(fenced(line.orElse(MORE), "\n")));
    }

    private boolean beginsItsSection(int at) {
        return at == 0
                || !passages.get(at - 1).heading().equals(passages.get(at).heading());
    }

    private static String fenced(String line, String lineEnd) {
        return "```sh" + lineEnd + line + lineEnd + "```";
    }
}
