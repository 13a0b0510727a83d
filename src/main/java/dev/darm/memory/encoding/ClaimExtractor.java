package dev.darm.memory.encoding;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.claim.WordSignature;
import dev.darm.memory.encoding.PassageBlocks.Block;
import dev.darm.memory.encoding.PassageBlocks.Code;
import dev.darm.memory.encoding.PassageBlocks.Item;
import dev.darm.memory.encoding.PassageBlocks.Prose;
import dev.darm.memory.encoding.PassageBlocks.Row;
import dev.darm.memory.encoding.Sentences.Span;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads the claims of a passage (DARM-ANN 6.0, Algorithm 10, {@code ExtractClaims}): pure, and the same bytes on every node,
 * because each head re-extracts a nominated claim from the passage.
 *
 * <p>A claim is a sentence as it stands, white space folded; a list item; a table row as {@code head: cell; head: cell};
 * a {@code key: value} line; or the three parts that a JSON line gave. A lead-in that ends with a colon, a heading or an outer list item
 * takes the fragments listed under it, or up to three lines of commands, into one claim. What says nothing alone gets its {@link Place}
 * before it. Questions, headings, other fragments and other code are left out.
 */
public final class ClaimExtractor {

    /** Longer code is no part of a claim. */
    static final int CODE_LINES = 3;

    static final int CODE_CHARS = 300;

    /** Headings under which a list names parts of the document or other documents. */
    static final Set<String> LISTS_OF_LINKS = StopWords.words(
            "contents content index toc references links navigation sources bibliography footnotes inhalt inhaltsverzeichnis literatur quellen sommaire contenido referencias");

    private static final Pattern SHELL = Pattern.compile(
            "(?i)(?:sh|bash|zsh|fish|shell|console|terminal|shell-session|shellsession|powershell|ps1|cmd|bat)\\b.*");
    private static final Pattern COMMAND = Pattern.compile(
            "(?:[$%#>] |sudo |\\./|(?:apt|apt-get|brew|cargo|cd|chmod|cp|curl|docker|dnf|git|go|helm|java|kubectl|make|mkdir|mvn|npm|npx|pip|pip3|podman|python|python3|ssh|systemctl|wget|yarn) ).*");
    /** A thing in code or bold print with no more than a remark before the full stop. */
    private static final Pattern LABEL = Pattern.compile("(`[^`]{1,80}`)(?: \\([^)]{1,120}\\))?[.:]");

    private static final Pattern FULL_STOP = Pattern.compile("[.!]$");
    private static final int FEWEST_IN_SUBTITLE = 4;
    static final Pattern PROMPT = Pattern.compile("^[$%#>] ");

    private final Passage passage;

    private final Hash hash;

    /** Of the block that is being read. */
    private Place place;

    private record Said(Hash claimId, String heading) {}

    private final Map<Said, ExtractedClaim> found = new LinkedHashMap<>();

    private ClaimExtractor(Passage passage) {
        this.passage = passage;
        this.place = new Place(passage.heading());
        this.hash = passage.hash();
    }

    /** The claims of {@code passage} in order, none twice under the same headings; none at all of a word that its agent had to sign and did not. */
    public static List<ExtractedClaim> extract(Passage passage) {
        if (!WordSignature.holds(passage)) return List.of();
        ClaimExtractor reading = new ClaimExtractor(passage);
        if (passage.triple().isPresent()) {
            Claim claim = Claim.of(passage.triple().get());
            reading.add(claim, passage.firstLine());
        } else if (ChatPassages.isMessage(passage.heading())) {
            reading.message();
        } else {
            reading.read(PassageBlocks.of(passage.text(), passage.firstLine()));
        }
        return List.copyOf(reading.found.values());
    }

    /** A message is one claim, whatever its sentences: they were said together. One that only asks or greets is none. */
    private void message() {
        Folded text = new Folded();
        int line = passage.firstLine();
        for (String part : passage.text().split("\n")) text.add(part, line++);
        String whole = text.toString();
        boolean states = Sentences.of(whole).stream()
                .anyMatch(span -> Assertion.states(whole.substring(span.from(), span.to())));
        if (states) state(text, 0, whole);
    }

    private void read(List<Block> blocks) {
        int at = 0;
        while (at < blocks.size()) {
            Block block = blocks.get(at++);
            switch (block) {
                case Prose prose -> at = prose(prose.text(), blocks, at);
                case Item _ -> at = items(Optional.empty(), blocks, at - 1);
                case Row row -> row(row);
                case Code code -> commands(code);
            }
        }
    }

    /** A row of two columns says a thing and its value, of whatever the table is about. */
    private void row(Row row) {
        String text = row.text().toString();
        state(row.text(), 0, row.columns() == 2 ? place.before(text) : text);
    }

    /** Short code that nothing leads to but a heading tells how to do what the heading says, when it is for a shell. */
    private void commands(Code code) {
        if (code.lines().isEmpty() || !isForAShell(code.language(), code.lines().getFirst()) || place.isUnknown())
            return;
        joined(code).ifPresent(words -> add(Claim.of(place.command(words)), code.line()));
    }

    /** @param language as a fence names it; empty when it does not */
    static boolean isForAShell(String language, String firstLine) {
        return SHELL.matcher(language).matches()
                || language.isEmpty() && COMMAND.matcher(firstLine).matches();
    }

    /** Whether {@code code} is short enough to be a part of a claim. */
    static boolean fits(Code code) {
        return joined(code).isPresent();
    }

    /** The lines of code in one, without prompts; none when they are too many. */
    private static Optional<String> joined(Code code) {
        String joined = code.lines().stream()
                .map(line -> PROMPT.matcher(line).replaceFirst(""))
                .collect(Collectors.joining("; "));
        boolean fits = !joined.isBlank() && code.lines().size() <= CODE_LINES && joined.length() <= CODE_CHARS;
        return fits ? Optional.of(joined) : Optional.empty();
    }

    /** Reads running text and, when it leads in what follows, that too; returns the number of the next block to read. */
    private int prose(Folded text, List<Block> blocks, int next) {
        String whole = text.toString();
        List<Span> sentences = Sentences.of(whole);
        boolean leads = next < blocks.size()
                && (whole.endsWith(":") || blocks.get(next) instanceof Item && Place.announces(whole));
        read(text, whole, leads ? sentences.subList(0, sentences.size() - 1) : sentences);
        if (!leads) return next;
        Span lead = sentences.getLast();
        String leadIn =
                FULL_STOP.matcher(whole.substring(lead.from(), lead.to())).replaceFirst(":");
        return switch (blocks.get(next)) {
            case Code code -> {
                joined(code).ifPresent(words -> state(text, lead.from(), place.completeLead(leadIn + " " + words)));
                yield next + 1;
            }
            case Item _ -> items(Optional.of(new LeadIn(text, lead.from(), leadIn)), blocks, next);
            case Prose prose -> next;
            case Row row -> next;
        };
    }

    /** The words before a list that end with a colon, and where they stand in {@code text}. */
    private record LeadIn(Folded text, int from, String words) {}

    /** Items that say something alone are claims; the fragments among them complete what they stand under. */
    private int items(Optional<LeadIn> leadIn, List<Block> blocks, int first) {
        Place outside = place;
        Map<List<String>, List<Item>> fragments = new LinkedHashMap<>();
        int at = first;
        while (at < blocks.size() && blocks.get(at) instanceof Item item) {
            String words = item.text().toString();
            boolean fragment = isFragment(item, leadIn.isPresent());
            place = outside.under(item.parents());
            at = fragment ? at + 1 : prose(item.text(), blocks, at + 1);
            if (fragment && !words.endsWith("?") && !words.equals(NoteMarks.WORDLESS))
                fragments
                        .computeIfAbsent(item.parents(), none -> new ArrayList<>())
                        .add(item);
        }
        // what has parts of its own is named before them
        Set<String> divided = fragments.keySet().stream()
                .filter(parents -> !parents.isEmpty())
                .map(List::getLast)
                .collect(Collectors.toSet());
        fragments.forEach((parents, group) -> {
            group.removeIf(item -> divided.contains(item.text().toString()));
            place = outside.under(parents);
            if (!group.isEmpty()) list(leadIn, group);
        });
        place = outside;
        return at;
    }

    /** Whether an item says nothing alone; behind a lead-in ({@code led}) a short phrase does not either. */
    static boolean isFragment(Item item, boolean led) {
        String words = item.text().toString();
        return !words.endsWith(":")
                && (led && Assertion.isPhrase(words)
                        || Sentences.of(words).stream()
                                .noneMatch(span -> Assertion.states(words.substring(span.from(), span.to()))));
    }

    private void list(Optional<LeadIn> leadIn, List<Item> fragments) {
        String words = fragments.stream().map(item -> item.text().toString()).collect(Collectors.joining("; "));
        Folded first = fragments.getFirst().text();
        if (leadIn.isPresent() && !place.isNested()) {
            LeadIn lead = leadIn.get();
            state(lead.text(), lead.from(), place.completeLead(lead.words() + " " + words));
        } else if (place.isNested() || !place.isUnknown() && !place.isOneOf(LISTS_OF_LINKS)) {
            state(first, 0, place.before(words));
        }
    }

    /** "`depth` (default: 3). Levels to go down." names a thing first: so the name stands before each sentence on it. */
    private void read(Folded text, String whole, List<Span> sentences) {
        Matcher label = LABEL.matcher(whole);
        boolean labelled = sentences.size() > 1
                && label.lookingAt()
                && label.end() == sentences.getFirst().to();
        String before = "";
        for (int i = labelled ? 1 : 0; i < sentences.size(); i++) {
            Span span = sentences.get(i);
            String sentence = whole.substring(span.from(), span.to());
            boolean first = labelled && i == 1;
            if (first)
                state(
                        text,
                        sentences.getFirst().from(),
                        whole.substring(sentences.getFirst().from(), span.to()));
            else if (!sentence.endsWith(":") && (Assertion.states(sentence) || Place.decides(sentence)))
                state(
                        text,
                        span.from(),
                        labelled && !sentence.contains(label.group(1))
                                ? label.group(1) + ": " + sentence
                                : place.complete(sentence, before));
            before = sentence;
        }
        if (sentences.size() == 1 && !place.isNested()) subtitle(text, whole);
    }

    /** The line under the title that says what the whole is, without a verb: "A small library for lanterns". */
    private void subtitle(Folded text, String whole) {
        if (place.isTitleOnly()
                && !whole.endsWith(":")
                && !whole.endsWith("?")
                && !Assertion.states(whole)
                && Assertion.words(whole).size() >= FEWEST_IN_SUBTITLE) state(text, 0, place.before(whole));
    }

    /** Takes {@code words}, whose first character is the one at {@code from}, as a claim, or as several when too long. */
    private void state(Folded text, int from, String words) {
        // an item may hold nothing but spaces that do not break
        if (words.codePoints().allMatch(c -> Character.isWhitespace(c) || Character.isSpaceChar(c))) return;
        int line = text.line(from);
        if (words.length() <= Claim.MAX_CHARS) {
            add(Claim.of(words), line);
            return;
        }
        int start = 0;
        while (start < words.length()) {
            int end = cut(words, start);
            String piece = words.substring(start, end).strip();
            boolean inSource = text.toString().startsWith(words, from);
            if (Assertion.states(piece)) add(Claim.of(piece), inSource ? text.line(from + start) : line);
            start = end;
            while (start < words.length() && words.charAt(start) == ' ') start++;
        }
    }

    /** Where to end a claim that starts at {@code start}: behind a semicolon, a comma or a word, else anywhere. */
    private static int cut(String words, int start) {
        int limit = start + Claim.MAX_CHARS;
        if (limit >= words.length()) return words.length();
        for (String mark : List.of("; ", ", ", " ")) {
            int at = words.lastIndexOf(mark, limit - mark.length());
            if (at > start) return at + mark.length();
        }
        return Character.isHighSurrogate(words.charAt(limit - 1)) ? limit - 1 : limit;
    }

    private void add(Claim claim, int line) {
        SourceRef source = new SourceRef(passage.uri(), line, hash);
        String text = claim.text();
        // A triple is a statement by construction: its words are not weighed for hedges.
        double confidence = Assertion.confidence(claim.triple().isPresent() ? "" : text);
        double uncertainty = Assertion.uncertainty(confidence);
        // the headings of an agent's word end with its time, which the agent must not choose
        String heading =
                place.isNested() && AgentSource.of(passage.uri()).isPresent() ? passage.heading() : place.heading();
        found.putIfAbsent(
                new Said(claim.id(), heading), new ExtractedClaim(claim, source, heading, confidence, uncertainty));
    }
}
