package dev.darm.memory.encoding;

import static dev.darm.memory.encoding.BlockMarks.behindBlank;

import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.Passage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Markdown (the CommonMark blocks that documents use, and GitHub's tables) into passages: a paragraph, a list, a table or a
 * code block each, under the path of its headings. A paragraph that ends with a colon, or says that something follows, takes the list or code behind it
 * along. Front matter gives its title, as the outermost heading when the document has no other, its date, as the innermost, and its
 * fields. A note without a title has the name of its file. A long list gives one passage an item; a long table repeats its head in every
 * passage.
 */
final class MarkdownPassages {

    /** No part of the name in a heading: a badge or a logo, perhaps within a link; and the anchor or the classes behind it, {@code {#pump .wide}}. */
    private static final Pattern DECORATION = Pattern.compile(
            "\\[?!\\[[^\\]]{0,200}]\\([^)]{0,500}\\)(?:]\\([^)]{0,500}\\))?"
                    + "|(?<=\\S) ?\\\\?\\{(?:-|:? ?[#.]\\p{L}[\\w:.-]*+(?: [#.][\\w-]++| [\\w-]++=[^\\s{}]++)*+ ?)}\\s*$");

    /** A line of pictures, and nothing else; as links they are badges. */
    private static final Pattern PICTURES =
            Pattern.compile("(?:\\s*+\\[?!\\[[^]]*+][(\\[][^])]*+[])](?:][(\\[][^])]*+[])])?){1,20}\\s*+");

    private static final Pattern ADDRESS =
            Pattern.compile("(?:\\w{2,8}://|\\d{1,3}\\.\\d|~?/\\w+/|\\\\\\\\)[^\\s`]{3,200}");

    private static final Pattern CODE_TAG = Pattern.compile("(?i)<(?:pre|code|script|style)\\b");

    private static final int MAX_HEADING_CHARS = 500;
    private static final int SHORT_LIST_CHARS = 2000;
    private static final int SHORT_CODE_LINES = 5;

    private static final int LONGEST_NAME = 80;

    /** Items that name something, within one another. */
    private static final int MOST_NAMES = 4;

    private static final int DEEPEST = 8;

    /** How far a hint or a tab is indented in the Markdown of MkDocs. */
    static final int INSET = 4;

    private final String uri;
    private final List<String> lines;
    private final List<Passage> passages = new ArrayList<>();
    /** Element 0 is the title of the front matter, elements 1 to 6 the headings; blank when there is none. */
    private final String[] headings = {"", "", "", "", "", "", ""};
    /** The titles of call-outs, by the index of the line from which each holds; blank behind one. */
    private final TreeMap<Integer, String> callOuts;

    private final Captions captions;
    private final NoteDate date;

    /** The items that what is read stands under, as "--all" stands above what it does. */
    private final List<String> above;

    /** A paragraph that ends with a colon and waits for what it leads in: its lines are from {@code from} to {@code to}. */
    private record LeadIn(int from, int to) {}

    private Optional<LeadIn> leadIn = Optional.empty();

    /** The words that head the list or table that is being read; empty when there are none. */
    private String caption = "";

    /** The {@linkplain RowGroups name} of the rows that are being read, and the {@linkplain LeadIns#label label} of the paragraphs; empty when there is none. */
    private String group = "";

    private String label = "";

    /** Whether the headings of the first level are sections below the title. */
    private boolean sectioned;

    /** Within how many items it reads. */
    private int depth;

    private MarkdownPassages(
            String uri,
            List<String> lines,
            TreeMap<Integer, String> callOuts,
            Captions captions,
            NoteDate date,
            List<String> above) {
        this.uri = uri;
        this.lines = lines;
        this.callOuts = callOuts;
        this.captions = captions;
        this.date = date;
        this.above = above;
    }

    static List<Passage> of(String uri, List<String> source, NoteDate stated) {
        TreeMap<Integer, String> callOuts = new TreeMap<>();
        List<String> lines = MarkdownLines.stripped(source, callOuts);
        SecretsInCode.withhold(lines);
        Preamble.lift(lines);
        NoteFacts front = NoteFacts.of(lines);
        MarkdownPassages reading = new MarkdownPassages(
                uri,
                lines.subList(0, front.end()),
                callOuts,
                Captions.ofMarkdown(lines),
                NoteDate.of(uri, lines, front).or(stated),
                List.of());
        MarkdownMends.apply(reading.lines, front.begin());
        reading.run(front);
        return reading.passages;
    }

    private void run(NoteFacts front) {
        headings[0] = front.title().orElseGet(() -> FileTitle.of(uri));
        int first = behindBlank(lines, front.begin());
        sectioned = FileTitle.headsSections(headings[0], lines.subList(first, lines.size()));
        if (front.title().isEmpty() && !sectioned && first < lines.size())
            BlockMarks.heading(lines.get(first))
                    .filter(title -> title.level() == 1)
                    .ifPresent(title -> heading(1, title.text()));
        front.fields().forEach((line, field) -> add(field, line));
        int at = front.begin();
        while (at < lines.size()) at = block(at);
        releaseLeadIn();
    }

    /** Reads the block that starts at line index {@code at} and returns the index behind it. */
    private int block(int at) {
        String line = lines.get(at);
        if (line.isBlank()) return at + 1;
        Optional<BlockMarks.Heading> heading = BlockMarks.heading(line);
        if (heading.isPresent()) {
            boolean fact = ShortLines.isOnlyLarge(lines, at, heading.get());
            heading(heading.get().level(), fact ? "" : heading.get().text());
            if (fact) add(MarkdownInline.plain(heading.get().text()), at);
            else ShortLines.saidBy(heading.get()).ifPresent(words -> add(words, at));
            return at + 1;
        }
        if (BlockMarks.fence(line).isPresent()) return captioned(code(at));
        if (BlockMarks.rule(line)) {
            releaseLeadIn();
            return captioned(at + 1);
        }
        if (table(at)) return captioned(table(at, tableEnd(at)));
        List<String> log = LogLines.listed(lines, at);
        if (!log.isEmpty() && chat(log, at)) return captioned(at + log.size());
        if (BlockMarks.listMark(line) > 0) return captioned(items(at));
        return paragraph(at);
    }

    private int captioned(int end) {
        caption = group = label = "";
        return end;
    }

    private void heading(int level, String text) {
        releaseLeadIn();
        label = "";
        headings[level] = Texts.withoutClosing(
                MarkdownInline.plain(DECORATION.matcher(text).replaceAll("")).strip(), ": ");
        for (int deeper = level + 1; deeper < headings.length; deeper++) headings[deeper] = "";
        if (level == 1 && !sectioned) headings[0] = "";
    }

    private int code(int at) {
        int end = BlockEnds.fenceEnd(lines, at);
        boolean mayBeAnExample = end - at <= ChatPassages.LONG_LOG && (leadIn.isPresent() || isBehindASentence(at));
        if (end - at > SHORT_CODE_LINES && !mayBeAnExample && chat(at + 1, end - 1)) return end;
        boolean brief = end - at <= SHORT_CODE_LINES;
        if (leadIn.isPresent() && brief) withLeadIn(String.join("\n", lines.subList(at, end)), at);
        else if (isAnAddress(at, end)) add("- `" + lines.get(at + 1).strip() + "`", at + 1);
        else {
            List<HelpText.Entry> options = HelpText.entries(lines, at, end);
            if (!brief && options.isEmpty())
                Commands.of(lines.subList(at + 1, end - 1)).ifPresent(commands -> commands(commands, at));
            releaseLeadIn();
            add(String.join("\n", lines.subList(at, end)), at);
            for (HelpText.Entry option :
                    options.isEmpty() && end - at > SHORT_CODE_LINES ? CodeComments.entries(lines, at, end) : options) {
                MarkdownPassages inner = inner(end, with(option.heading()));
                inner.add(option.term() + ": " + option.does(), option.at());
                passages.addAll(inner.passages);
            }
            if (!brief) CodeComments.labelled(lines, at, end).forEach(one -> labelled(one, end));
        }
        return end;
    }

    private boolean isBehindASentence(int at) {
        return Assertion.closed(lines.get(BlockMarks.beforeBlank(lines, at)).strip());
    }

    /** Whether the fence holds nothing but an address or a path, right below a heading: a sentence between may say that it is of no use. */
    private boolean isAnAddress(int at, int end) {
        return end - at == 3
                && BlockMarks.heading(lines.get(BlockMarks.beforeBlank(lines, at)))
                        .isPresent()
                && ADDRESS.matcher(lines.get(at + 1).strip()).matches();
    }

    private void labelled(CodeComments.Labelled group, int end) {
        MarkdownPassages inner = inner(end, with(group.label()));
        inner.add("```sh\n" + group.commands() + "\n```", group.at());
        passages.addAll(inner.passages);
    }

    private void commands(String line, int at) {
        String fence = lines.get(at).strip();
        String code = fence + "\n" + line + "\n" + fence.substring(0, 3);
        if (leadIn.isPresent()) withLeadIn(code, at);
        else if (ClaimExtractor.isForAShell(fence.substring(3).strip(), line)) add(code, at);
    }

    /** Reads the lines as a chat that was pasted, if they are one. */
    private boolean chat(int from, int to) {
        return chat(lines.subList(from, to), from);
    }

    private boolean chat(List<String> written, int from) {
        Optional<List<String>> messages = ChatPassages.pasted(written);
        if (messages.isPresent()) releaseLeadIn();
        messages.ifPresent(all -> passages.addAll(
                ChatPassages.within(uri, all, from + 1, date.under(path(from)).day())));
        return messages.isPresent();
    }

    private boolean table(int at) {
        return at + 1 < lines.size() && lines.get(at).indexOf('|') >= 0 && BlockMarks.tableRule(lines.get(at + 1));
    }

    private int tableEnd(int at) {
        int end = at + 2;
        while (end < lines.size() && lines.get(end).indexOf('|') >= 0) end++;
        return end;
    }

    /** A long table repeats its head; the passage then starts two lines early, so that its rows keep their lines. */
    private int table(int at, int end) {
        leadInAsCaption();
        String names = MarkdownInline.plain(lines.get(at));
        if (names.length() + lines.get(at + 1).length() >= Passage.MAX_CHARS / 2) {
            add(MarkdownInline.plain(String.join("\n", lines.subList(at, end))), at);
            return end;
        }
        List<String> heads = PassageBlocks.cells(names);
        TableMends.prices(heads).ifPresent(prices -> add(prices, at));
        boolean pair = TableLines.isAPair(heads, lines.subList(at + 2, end));
        if (pair || TableLines.saysOnlyPairs(heads)) names = TableLines.blank(2);
        String head = names + "\n" + lines.get(at + 1);
        StringBuilder text = new StringBuilder(pair ? head + "\n" + TableLines.row(heads) : head);
        int first = pair ? Math.max(0, at - 1) : at;

        Map<Integer, String> groups = RowGroups.in(lines, at, end);
        RowGroups.fillDown(lines, at, end);
        Set<Integer> ticked = TableLines.ticked(lines.subList(at + 2, end));
        for (int row = at + 2; row < end; row++) {
            String cells = TableLines.withNo(TableLines.plain(lines.get(row)), ticked);
            if (text.length() > head.length()
                    && (groups.containsKey(row) || text.length() + 1 + cells.length() > Passage.MAX_CHARS)) {
                add(text.toString(), first);
                text = new StringBuilder(head);
                first = row - 2;
            }
            if (groups.containsKey(row)) {
                group = groups.get(row);
                head = RowGroups.before(group, names) + "\n" + lines.get(at + 1);
                text = new StringBuilder(head);
            }
            text.append('\n').append(cells);
        }
        add(text.toString(), first);
        return end;
    }

    private int items(int at) {
        List<Integer> items = new ArrayList<>();
        int end = BlockEnds.listEnd(lines, at, items);
        // an outline that hangs on the line above it is no code, nor are items of words
        int margin = BlockMarks.indent(lines.get(at));
        if (margin < INSET
                || lines.get(at).charAt(0) == '\t'
                || PlainPassages.isProse(name(at))
                || at > 0 && !lines.get(at - 1).isBlank()) outdent(at, end, margin);
        if (BlockEnds.onlyAnchors(lines, at, end)) {
            leadIn = Optional.empty();
            return end;
        }
        String text = cleaned(at, end);
        int[] below = new int[items.size()];
        for (int i = 0; i < below.length; i++) below[i] = named(items.get(i), endOf(i, items, end));
        if (text.length() <= SHORT_LIST_CHARS
                && !hasHeadings(at, end)
                && IntStream.range(0, below.length).noneMatch(i -> isAClause(items.get(i), endOf(i, items, end)))
                && Arrays.stream(below).allMatch(one -> one == 0)) {
            if (leadIn.isEmpty()) add(text, at);
            else if (caption.isEmpty() && LeadIns.areSentences(text) && !MixedList.is(text)) besideLeadIn(text, at);
            else withLeadIn(text, at);
            return end;
        }
        leadInAsCaption();
        for (int i = 0; i < items.size(); i++) {
            int itemEnd = endOf(i, items, end);
            if (isAClause(items.get(i), itemEnd)) clause(items.get(i), itemEnd);
            else if (below[i] > 0) below(items.get(i), below[i], itemEnd);
            else item(items.get(i), itemEnd);
        }
        return end;
    }

    private boolean isAClause(int from, int to) {
        return leadIn.isEmpty()
                && caption.isEmpty()
                && depth < DEEPEST
                && Statutes.leadsItemsIn(lines.subList(from, to));
    }

    /** Reads an item as a paragraph with a list behind it. */
    private void clause(int from, int to) {
        int mark = BlockMarks.listMark(lines.get(from));
        lines.set(from, lines.get(from).substring(mark));
        outdent(from + 1, to, mark);
        read(inner(to, above), from, to);
    }

    private boolean hasHeadings(int from, int to) {
        int at = from;
        while (at < to && headingOf(at).isEmpty())
            at = BlockMarks.fence(lines.get(at)).isPresent() ? BlockEnds.fenceEnd(lines, at) : at + 1;
        return at < to;
    }

    /** The heading that an item is, as in Logseq: {@code - ## Pump 2.0}. */
    private Optional<BlockMarks.Heading> headingOf(int item) {
        int mark = BlockMarks.listMark(lines.get(item));
        return mark == 0
                ? Optional.empty()
                : BlockMarks.heading(lines.get(item).substring(mark))
                        .filter(heading ->
                                !heading.text().isBlank() && !heading.text().startsWith("of "));
    }

    /** Reads one item with all below it. One that is a heading, or too long for a passage, is read part by part. */
    private void item(int from, int to) {
        Optional<BlockMarks.Heading> heading = headingOf(from);
        int child = from + 1;
        while (child < to && BlockMarks.listMark(lines.get(child)) == 0)
            child = BlockMarks.fence(lines.get(child)).isPresent() ? BlockEnds.fenceEnd(lines, child) : child + 1;
        String text = cleaned(from, to);
        boolean divided = child < to && (text.length() > Passage.MAX_CHARS || hasHeadings(child, to));
        if (depth >= DEEPEST || heading.isEmpty() && !divided) {
            add(text, from);
        } else if (heading.isPresent() && from + 1 < to && behindBlank(lines, from + 1) < to) {
            MarkdownPassages inner = inner(
                    to,
                    depth == 0
                            ? above
                            : with(MarkdownInline.plain(heading.get().text()).strip()));
            // an outermost one ends the heading of its level before it, but the name of the page stays
            if (depth == 0)
                inner.heading(Math.max(2, heading.get().level()), heading.get().text());
            read(inner, behindBlank(lines, from + 1), to);
        } else if (heading.isPresent()) {
            MarkdownPassages inner = inner(to, above);
            if (depth == 0) inner.heading(Math.max(2, heading.get().level()), "");
            inner.add("- " + MarkdownInline.plain(heading.get().text()), from);
            passages.addAll(inner.passages);
        } else {
            add(cleaned(from, child), from);
            String name = name(from);
            read(inner(to, name.length() <= LONGEST_NAME && above.size() < MOST_NAMES ? with(name) : above), child, to);
        }
    }

    private void outdent(int from, int to, int columns) {
        for (int at = from; at < to; at++) lines.set(at, BlockMarks.outdented(lines.get(at), columns));
    }

    private static int endOf(int item, List<Integer> items, int end) {
        return item + 1 < items.size() ? items.get(item + 1) : end;
    }

    /** Where the paragraphs begin that the item at {@code from} only names, as "--all" does what it is for; 0 where it says something itself. */
    private int named(int from, int to) {
        if (above.size() >= MOST_NAMES || from + 1 >= to || !lines.get(from + 1).isBlank()) return 0;
        int below = behindBlank(lines, from + 1);
        String name = name(from);
        boolean names = below < to
                && BlockMarks.listMark(lines.get(below)) == 0
                && !name.isEmpty()
                && name.length() <= LONGEST_NAME
                && ".:;,!?".indexOf(name.charAt(name.length() - 1)) < 0
                && !Assertion.states(name);
        return names ? below : 0;
    }

    private String name(int item) {
        String line = lines.get(item);
        return MarkdownInline.plain(line.substring(BlockMarks.listMark(line))).strip();
    }

    /** Reads the paragraphs from {@code from} to {@code to} under the name of their item, as if it was a heading. */
    private void below(int item, int from, int to) {
        read(inner(to, with(name(item))), from, to);
    }

    private List<String> with(String name) {
        List<String> names = new ArrayList<>(above);
        names.add(name.replace("`", ""));
        return names;
    }

    /** A reader of the lines before {@code to}, under the headings that hold now. */
    private MarkdownPassages inner(int to, List<String> names) {
        MarkdownPassages inner = new MarkdownPassages(uri, lines.subList(0, to), callOuts, captions, date, names);
        System.arraycopy(headings, 0, inner.headings, 0, headings.length);
        inner.depth = depth + 1;
        return inner;
    }

    private void read(MarkdownPassages inner, int from, int to) {
        outdent(from, to, BlockMarks.indent(lines.get(from)));
        int at = from;
        while (at < to) at = inner.block(at);
        inner.releaseLeadIn();
        passages.addAll(inner.passages);
    }

    private int paragraph(int at) {
        int code = leadIn.isPresent() ? LeadIns.endOfIndented(lines, at) : at;
        if (code > at) {
            withLeadIn("```\n" + String.join("\n", lines.subList(at, code)) + "\n```", at);
            return code;
        }
        if (!LeadIns.isPerson(lines.get(at))) label = "";
        leadIn.ifPresent(lead -> label = LeadIns.label(cleaned(lead.from(), lead.to())));
        releaseLeadIn();
        int end = at + 1;
        while (end < lines.size() && !interrupts(end)) {
            if (ShortLines.isARuleBehindASentence(lines, end)) break;
            int level = end - at <= 2 ? BlockMarks.underline(lines.get(end)) : 0;
            if (level > 0) {
                heading(level, String.join(" ", lines.subList(at, end)));
                return end + 1;
            }
            end++;
        }
        // the line before a log often is a tag
        if (chat(at, end) || end > at + 1 && cleaned(at, at + 1).isBlank() && chat(at + 1, end)) return end;
        if (!label.isEmpty() && !LeadIns.labels(label, cleaned(at, end))) label = "";
        if (leadsIn(at, end)) leadIn = Optional.of(new LeadIn(at, end));
        else
            add(label.isEmpty() ? prose(at, end) : label + ": " + prose(at, end).strip(), at);
        if (!LeadIns.isPerson(lines.get(at))) label = "";
        int next = behindBlank(lines, end);
        if (end > at + 1 || next == lines.size()) return end;
        if (table(next)) caption = leadIn.isEmpty() ? Captions.before(cleaned(at, end)) : caption;
        else if (BlockMarks.listMark(lines.get(next)) > 0 && !BlockMarks.rule(lines.get(next)))
            Captions.ofList(lines.get(at)).ifPresent(words -> caption = words);
        return end;
    }

    /** The paragraph without markup; badges, and a logo below the name of a program, say nothing. What is indented within a tag is no code, though it looks so without the tag. */
    private String prose(int from, int to) {
        List<String> written = lines.subList(from, to);
        boolean top = Arrays.stream(headings, 2, headings.length).allMatch(String::isBlank);
        if ((top && FileTitle.namesAProgram(headings[1]) || written.stream().anyMatch(line -> line.contains("[![")))
                && written.stream().allMatch(line -> PICTURES.matcher(line).matches())) return "";
        String text = cleaned(from, to);
        boolean tagged = BlockMarks.indent(lines.get(from)) < INSET
                && lines.get(from).strip().startsWith("<")
                && !CODE_TAG.matcher(lines.get(from)).find();
        return tagged && text.lines().allMatch(line -> line.isBlank() || BlockMarks.indent(line) >= INSET)
                ? text.stripTrailing().stripIndent()
                : text;
    }

    /** Whether the paragraph says that something follows, and a list does where it has no colon. */
    private boolean leadsIn(int from, int to) {
        if (lines.get(to - 1).stripTrailing().endsWith(":")) return true;
        int next = behindBlank(lines, to);
        return next < lines.size()
                && BlockMarks.listMark(lines.get(next)) > 0
                && LeadIns.announces(MarkdownInline.plain(String.join(" ", lines.subList(from, to))));
    }

    private boolean interrupts(int at) {
        String line = lines.get(at);
        if (line.isBlank() || BlockMarks.heading(line).isPresent()) return true;
        if (BlockMarks.fence(line).isPresent() || table(at)) return true;
        if (BlockMarks.underline(line) > 0) return false;
        return BlockMarks.rule(line) || BlockMarks.listMark(line) > 0;
    }

    /** Puts the waiting paragraph and the block behind it, which starts at line index {@code at}, into one passage. */
    private void withLeadIn(String block, int at) {
        LeadIn lead = leadIn.orElseThrow();
        String words = cleaned(lead.from(), lead.to());
        if (caption.isEmpty() && MixedList.staysInPieces(block)) caption = Captions.before(words);
        String text = MixedList.behind(words, at - lead.to() + 1, block);
        if (text.length() > Passage.MAX_CHARS) {
            releaseLeadIn();
            add(block, at);
            return;
        }
        leadIn = Optional.empty();
        add(text, lead.from());
    }

    /** Items that are whole sentences do not complete what leads them in, so that heads them: "These rules do not hold:". */
    private void besideLeadIn(String items, int at) {
        LeadIn lead = leadIn.orElseThrow();
        String paragraph = cleaned(lead.from(), lead.to());
        leadIn = Optional.empty();
        add(LeadIns.beforeSentences(paragraph), lead.from());
        caption = Captions.before(paragraph);
        add(items, at);
    }

    private void leadInAsCaption() {
        String words = leadIn.map(lead -> Captions.before(cleaned(lead.from(), lead.to())))
                .orElse("");
        releaseLeadIn();
        if (caption.isEmpty()) caption = words;
    }

    private void releaseLeadIn() {
        Optional<LeadIn> waiting = leadIn;
        leadIn = Optional.empty();
        waiting.ifPresent(lead -> add(LeadIns.alone(cleaned(lead.from(), lead.to())), lead.from()));
    }

    /** The lines from {@code from} to {@code to} without markup, except for code, which stays. */
    private String cleaned(int from, int to) {
        List<String> blocks = new ArrayList<>();
        int at = from;
        while (at < to) {
            boolean fence = BlockMarks.fence(lines.get(at)).isPresent();
            int end = fence ? Math.min(to, BlockEnds.fenceEnd(lines, at)) : at + 1;
            while (!fence && end < to && !BlockMarks.fence(lines.get(end)).isPresent()) end++;
            String text = String.join("\n", lines.subList(at, end));
            blocks.add(fence ? text : MarkdownInline.plain(text));
            at = end;
        }
        return String.join("\n", blocks);
    }

    private void add(String text, int at) {
        List<String> path = path(at);
        NoteDate written = date.under(path);
        written.unlessIn(path).ifPresent(path::add);
        String joined = Headings.join(path);
        String heading =
                joined.length() <= MAX_HEADING_CHARS ? joined : joined.substring(0, MAX_HEADING_CHARS - 1) + "\u2026";
        for (Pieces.Piece piece : Pieces.of(written.resolve(text), at + 1))
            passages.add(new Passage(uri, piece.line(), heading, piece.text(), Optional.empty()));
    }

    private List<String> path(int at) {
        List<String> path = new ArrayList<>();
        for (String heading : headings) if (!heading.isBlank()) path.add(heading);
        captions.at(at).filter(running -> !above.contains(running)).ifPresent(path::add);
        path.addAll(above);
        for (String name : List.of(caption, group)) if (!name.isEmpty() && !path.contains(name)) path.add(name);
        Map.Entry<Integer, String> callOut = callOuts.floorEntry(at);
        if (callOut != null && !callOut.getValue().isBlank()) path.add(callOut.getValue());
        return path;
    }
}
