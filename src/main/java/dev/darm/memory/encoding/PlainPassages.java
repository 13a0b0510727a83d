package dev.darm.memory.encoding;

import static dev.darm.memory.encoding.BlockMarks.behindBlank;

import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.Passage;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Plain text into passages: a paragraph each, parted by blank lines, under the headings that plain text has: {@code == Economy ==} of a
 * wiki, a line that the next one underlines, the capitals of a manual page. In a manual page, among {@link OptionEntries} and in reStructuredText the term of a {@link Definition}
 * heads all that is indented below it.
 *
 * <p>What is indented is code unless it explains a term or reads as prose. A paragraph that ends with a colon takes the list or the short code behind it along.
 */
final class PlainPassages {

    private static final int LONGEST_HEADING = 200;
    private static final int LEVELS = 7;
    private static final int TAB = 8;
    private static final int CODE_INDENT = 4;
    private static final int SHORT_LIST_CHARS = 2000;
    private static final int MOST_TERMS = 4;
    private static final int LONGEST_WRAPPED = 200;

    private static final Pattern WIKI = Pattern.compile("(={2,6})\\s*([^=].*?)\\s*\\1\\s*");

    /** Words between two short rules: {@code ---- Anna ----}. */
    private static final Pattern FRAMED = Pattern.compile("([-*_~#=])\\1++ ++(\\p{L}[^|]*?) ++\\1{2,}+");

    private static final Pattern CAPITALS = Pattern.compile("[\\p{Lu}][\\p{Lu}\\d /&,-]{2,60}");
    /** A word that the end of a line cuts in two, by a hyphen that is nothing else. */
    private static final Pattern HYPHENATED = Pattern.compile("(\\p{L})[\\u2010\\u00AD]\\n(\\s*)(\\p{L}+[.,;:)]?)");

    private static final Pattern CODE_OF_A_LIST = Pattern.compile(" ++\\d{1,3} {3,}+\\S");

    private static final Pattern PLAIN_WORD =
            Pattern.compile("[(\"'\u201C\u2018]?\\p{L}[\\p{L}\\p{M}'\u2019\u2010-]*+[.,;:!?)\"'\u201D]*");
    private static final Pattern UNCLOSED = Pattern.compile("[\\p{L}\\p{N}]\\)?\\z");
    private static final int FEWEST_WORDS = 4;

    /** The only heading without a letter, for a sum is underlined too: a version of three parts, or any with its day. */
    private static final Pattern RELEASE = Pattern.compile(
            "\\d{1,2}\\.\\d{1,2}\\.\\d{1,2}|\\d{1,3}(?:\\.\\d{1,3}){1,3}[-\u2013/( ]{1,5}\\d{4}-\\d\\d-\\d\\d\\)?");

    private static final String UNDERLINES = "=-~^\"*#+";

    /** Ends the paragraph before code, in reStructuredText; it may be all of that paragraph. */
    static final String BEFORE_CODE = "::";

    private final String uri;
    private final List<String> lines;
    private final List<Passage> passages = new ArrayList<>();
    private final String[] headings = new String[LEVELS];
    /** The characters that underline, in the order in which the text first uses them: the first is that of the highest headings. */
    private final StringBuilder underlines = new StringBuilder();

    /** Those under which the reading is, the outermost first. */
    private final List<Definition> terms = new ArrayList<>();

    /** The words that head the table that is being read; empty when there are none. */
    private String caption = "";

    /** The names of {@link IndentedSections}, by the index of the line from which each holds; blank behind one. */
    private final TreeMap<Integer, String> sections = new TreeMap<>(Map.of(-1, ""));

    private final String title;
    private final Captions captions;
    private final NoteDate date;
    private final boolean manual;
    private final boolean restructured;
    private final boolean hasTerms;

    /** Whether it quotes a chat without times, whose messages are then known however few stand together. */
    private final boolean talks;

    /** Whether the text has lines that no editor broke: then the end of a line is the end of what it says. */
    private final boolean unwrapped;

    /** The indentation of running text: a manual page is not code because it has one. */
    private final int margin;

    private PlainPassages(String uri, List<String> lines, boolean restructured, Optional<LocalDate> stated) {
        this.uri = uri;
        this.manual = IntStream.range(0, lines.size())
                .anyMatch(at -> ManualTitle.at(lines, at).isPresent());
        this.restructured = restructured;
        this.hasTerms = manual || restructured || OptionEntries.areIn(lines);
        this.lines = new ArrayList<>(
                hasTerms ? lines.stream().map(PlainPassages::withoutTabs).toList() : lines);
        this.title = hasTerms ? FileTitle.of(uri) : FileTitle.ofANote(uri, this.lines);
        if (!manual) IndentedSections.ofText(this.lines, restructured, sections);
        if (!manual && !restructured) LetteredItems.mark(this.lines, 0);
        if (!hasTerms) LooseItems.leadInByCommas(this.lines);
        if (!hasTerms) CrampedItems.part(this.lines, 0);
        Suppositions.mark(this.lines, 0);
        this.margin = manual && !restructured ? marginOfManual(lines) : hasTerms ? 0 : margin(lines);
        this.date = NoteDate.of(uri, lines).or(new NoteDate(stated, false));
        this.captions = Captions.of(manual ? List.of() : this.lines, at -> headingAt(at) > at);
        this.talks = LogLines.holdATalk(lines);
        this.unwrapped = !hasTerms
                && lines.stream()
                                .filter(line -> line.length() > LONGEST_WRAPPED && isProse(line))
                                .count()
                        > 1;
    }

    static List<Passage> of(String uri, List<String> lines) {
        return new PlainPassages(
                        uri,
                        ReleaseNotes.headed(Statutes.headed(OptionEntries.withoutMarks(
                                        InterruptedSentences.withAddresses(OneSidedHeadings.headed(lines)))))
                                .stream()
                                .map(NoteMarks::box)
                                .toList(),
                        false,
                        Optional.empty())
                .run();
    }

    static List<Passage> ofRestructuredText(String uri, List<String> lines) {
        HeadFields head = HeadFields.ofRestructuredText(RestructuredText.plain(
                lines.stream().map(PlainPassages::withoutTabs).toList()));
        return new PlainPassages(uri, head.lines(), true, head.day()).run();
    }

    /** The indentation that most lines have. */
    private static int margin(List<String> lines) {
        Map<Integer, Integer> found = new TreeMap<>();
        int all = 0;
        for (String line : lines) {
            if (line.isBlank()) continue;
            found.merge(indent(line), 1, Integer::sum);
            all++;
        }
        int margin = 0;
        for (Map.Entry<Integer, Integer> one : found.entrySet())
            if (one.getValue() > found.getOrDefault(margin, 0)) margin = one.getKey();
        return found.getOrDefault(0, 0) * 2 > all ? 0 : margin;
    }

    /** The indentation of the first text of a manual page, below the first heading. */
    private static int marginOfManual(List<String> lines) {
        boolean headed = false;
        for (String line : lines) {
            if (line.isBlank()) continue;
            if (headed && indent(line) > 0) return indent(line);
            headed = CAPITALS.matcher(line).matches();
        }
        return 0;
    }

    /** The columns before the text; a tab goes to the next multiple of eight. */
    private static int indent(String line) {
        int columns = 0;
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (c == '\t') columns += TAB - columns % TAB;
            else if (c == ' ') columns++;
            else break;
        }
        return columns;
    }

    private static String withoutTabs(String line) {
        if (line.indexOf('\t') < 0) return line;
        StringBuilder blanks = new StringBuilder();
        for (char c : line.toCharArray()) {
            if (c == '\t') blanks.repeat(' ', TAB - blanks.length() % TAB);
            else blanks.append(c);
        }
        return blanks.toString();
    }

    private List<Passage> run() {
        heading(0, title);
        int at = behindBlank(lines, 0);
        while (at < lines.size()) {
            int behind = headingAt(at);
            if (behind > at) read(at);
            at = behindBlank(lines, behind > at ? behind : paragraph(at));
        }
        return hasTerms ? passages : NoteLines.apart(passages);
    }

    /** The index behind the paragraph that starts at {@code from}. Entries need no blank line between them. */
    private int end(int from) {
        int indent = indent(lines.get(from));
        int at = from + 1;
        while (at < lines.size()
                && !lines.get(at).isBlank()
                && headingAt(at) == at
                && !nextEntry(at, indent)
                && !(BlockMarks.listMark(lines.get(at - 1)) > 0 && BlockMarks.labelsNextList(lines, at))
                && !(unwrapped && saysAnother(at))
                && !DrawnTable.begins(lines, at)
                && !RuledTable.begins(lines, at)) at++;
        return at;
    }

    /** Whether the line at {@code at} and the one before it each state something, and that one is whole. */
    private boolean saysAnother(int at) {
        String before = lines.get(at - 1).stripTrailing();
        String line = lines.get(at);
        return !Character.isLowerCase(line.charAt(0))
                && !(talks && LogLines.isWithoutTime(before) && LogLines.isWithoutTime(line))
                && indent(line) == 0
                && BlockMarks.listMark(line) == 0
                && (Assertion.closed(before) || before.length() > LONGEST_WRAPPED || BlockMarks.keyValue(before))
                && !before.endsWith(":")
                && Assertion.states(before)
                && Assertion.states(line);
    }

    /** @param indent of the paragraph before */
    private boolean nextEntry(int at, int indent) {
        String line = lines.get(at);
        if (manual
                && indent(line) > indent
                && leadsIn(at)
                && CODE_OF_A_LIST.matcher(line).lookingAt()) return true;
        if (!hasTerms || indent(line) > indent || BlockMarks.listMark(line.strip()) > 0) return false;
        return indent(line) < indent(lines.get(at - 1))
                || Definition.fillsLine(lines.get(at - 1))
                        && (Definition.fillsLine(line) || line.strip().startsWith("-"));
    }

    /** Reads the paragraph at {@code from} with what it leads in, and returns the index behind that. */
    private int paragraph(int from) {
        if (DrawnTable.begins(lines, from))
            return table(from, DrawnTable.rows(lines, from), DrawnTable.end(lines, from));
        Optional<RuledTable> ruled = RuledTable.at(lines, from);
        if (ruled.isPresent()) return table(from, ruled.get());
        int to = standsApart(from) ? end(behindBlank(lines, from + 1)) : end(from);
        if (passages.addAll(chat(from, to)) || chatBelowALine(from, to)) return to;
        int indent = indent(lines.get(from));
        List<DrawnTable.Row> columns = manual ? SpacedTable.rows(lines, from) : List.of();
        if (!columns.isEmpty()) return table(from, columns, columns.getLast().at() + 1);
        Optional<Definition> tight =
                manual && to == from + 1 ? Definition.tight(lines.get(from), terms) : Optional.empty();
        terms.removeIf(term -> term.indent() >= indent);
        if (restructured && lines.get(from).strip().equals(BEFORE_CODE))
            return leadIn(BEFORE_CODE, from, from + 1, indent);
        if (leastIndent(from, to) - inset() >= CODE_INDENT && !isProse(from, to) && !isEntry(from)) {
            add(" ".repeat(CODE_INDENT), from, to);
            return to;
        }
        boolean nests = hasTerms && terms.size() < MOST_TERMS;
        Optional<Definition> entry = nests
                ? Definition.of(lines.subList(from, to).stream()
                                .filter(line -> !line.isBlank())
                                .toList())
                        .or(() -> tight)
                : Optional.empty();
        int next = behindBlank(lines, to);
        if (entry.isEmpty()
                && nests
                && to == from + 1
                && Definition.isTerm(lines.get(from))
                && explains(next, indent)) {
            terms.add(new Definition(lines.get(from).strip(), indent, indent(lines.get(next)), List.of()));
            return to;
        }
        entry.ifPresent(terms::add);
        if (entry.isEmpty() && restructured) to = behindInnerItems(from, to);
        String text = String.join("\n", entry.isPresent() ? entry.get().lines() : outdented(from, to));
        if (text.stripTrailing().endsWith(":"))
            return leadIn(
                    text.stripTrailing(), from, to, entry.map(Definition::inset).orElse(indent));
        // "-q: print nothing" and "wick - trim lanterns" are sentences, though manuals leave their full stops out
        boolean explains = entry.isPresent() || manual && headings[1].equals("NAME");
        add(explains && UNCLOSED.matcher(text).find() ? text + "." : text, from);
        return to;
    }

    /** The index behind the items within those from {@code from} to {@code to}, which reStructuredText sets off by blank lines. What leads something in is left to itself. */
    private int behindInnerItems(int from, int to) {
        if (BlockMarks.listMark(lines.get(from).strip()) == 0 || leadsIn(to)) return to;
        int end = to;
        for (int next = behindBlank(lines, end); next < lines.size(); next = behindBlank(lines, end)) {
            String line = lines.get(next);
            if (BlockMarks.listMark(line.strip()) == 0 || indent(line) <= indent(lines.get(from))) break;
            int behind = end(next);
            if (leadsIn(behind) || String.join("", lines.subList(from, behind)).length() > SHORT_LIST_CHARS) break;
            end = behind;
        }
        return end;
    }

    private boolean leadsIn(int end) {
        return lines.get(end - 1).stripTrailing().endsWith(":");
    }

    /** The line above it heads its rows, where that is a title or leads it in. */
    private int table(int from, RuledTable table) {
        int above = BlockMarks.beforeBlank(lines, from);
        boolean alone = above < from && (above == 0 || lines.get(above - 1).isBlank());
        caption = alone && headingAt(above) == above ? Captions.before(lines.get(above)) : "";
        table(from, table.apart(), table.end());
        caption = "";
        return table.end();
    }

    /** Each row is a passage, which starts two lines early for its head. */
    private int table(int from, List<DrawnTable.Row> rows, int end) {
        terms.removeIf(term -> term.indent() >= indent(lines.get(from)));
        for (DrawnTable.Row row : rows) add(row.markdown(), Math.max(0, row.at() - 2));
        return end;
    }

    /** Whether the line at {@code at} is an option whose explanation follows behind a blank line. */
    private boolean standsApart(int at) {
        String line = lines.get(at);
        if (!hasTerms || !line.strip().startsWith("-") || !Definition.isTerm(line) || end(at) > at + 1) return false;
        int next = behindBlank(lines, at + 1);
        return next < lines.size()
                && indent(lines.get(next)) > indent(line)
                && isWords(String.join(" ", lines.subList(next, end(next))), 2);
    }

    /** The column of the running text where the reading is. */
    private int inset() {
        return terms.isEmpty() ? margin : Math.max(margin, terms.getLast().inset());
    }

    private boolean explains(int at, int indent) {
        return at < lines.size() && indent(lines.get(at)) > indent && isProse(at, end(at));
    }

    /** Whether the lines are words, and hold the end of a sentence or are a list. */
    private boolean isProse(int from, int to) {
        String text = String.join(" ", lines.subList(from, to)).strip();
        boolean ends = Assertion.closed(text) || text.endsWith(":") || to - from > 1 && text.contains(". ");
        return (ends || BlockMarks.listMark(text) > 0) && isWords(text, FEWEST_WORDS);
    }

    /** Whether {@code line} is some words. */
    static boolean isProse(String line) {
        return isWords(line, FEWEST_WORDS);
    }

    /** Whether half of {@code text} are plain words, {@code fewest} at least, and it is no prompt or comment. */
    static boolean isWords(String text, int fewest) {
        List<String> words = Texts.words(text);
        long plain = words.stream()
                .filter(word -> PLAIN_WORD.matcher(word).matches())
                .count();
        return plain >= fewest
                && 2 * plain >= words.size()
                && "$#%>;".indexOf(words.getFirst().charAt(0)) < 0;
    }

    /** Adds {@code text}, which ends with a colon and has its words at the column {@code inset}, with what it leads in; returns the index behind that. */
    private int leadIn(String text, int from, int to, int inset) {
        boolean literal = text.endsWith(BEFORE_CODE);
        String lead = literal ? text.substring(0, text.length() - 1) : text;
        int next = behindBlank(lines, to);
        if (next < lines.size() && lines.get(next).strip().equals(BEFORE_CODE)) {
            literal = true;
            next = behindBlank(lines, next + 1);
        }
        int list = literal ? next : listEnd(next, inset);
        if (list > next) {
            String items = String.join("\n", outdented(next, list));
            add(MixedList.behind(lead, next - to + 1, items), from);
            return list;
        }
        int code = isForm(next, inset) ? next + 1 : codeEnd(next, inset, literal);
        List<Passage> messages = chat(next, code);
        if (!messages.isEmpty()) {
            if (lead.length() > 1) add(LeadIns.alone(lead), from);
            passages.addAll(messages);
            return code;
        }
        List<String> written = outdented(next, code);
        if (lead.length() > 1 && code > next && written.size() <= ClaimExtractor.CODE_LINES) {
            add(lead + "\n```\n" + String.join("\n", written) + "\n```", from);
            return code;
        }
        if (lead.length() > 1) {
            Optional<String> commands = Commands.of(written);
            if (commands.isPresent()) add(lead + "\n```\n" + commands.get() + "\n```", from);
            else add(code > next || hasTerms ? LeadIns.alone(lead) : lead, from);
        } else if (code > next && ClaimExtractor.isForAShell("", written.getFirst()))
            Commands.of(written).ifPresent(commands -> add("```sh\n" + commands + "\n```", from));
        if (code > next) add(" ".repeat(CODE_INDENT), next, code);
        if (literal) HelpText.entries(lines, next - 1, code).forEach(this::option);
        return code;
    }

    /** Reads the lines where they are a chat right below its day or its title. */
    private boolean chatBelowALine(int from, int to) {
        // an indented line may be code, with its passwords
        List<Passage> messages = indent(lines.get(from)) > 0 ? List.of() : chat(from + 1, to);
        if (!messages.isEmpty()) add(lines.get(from).strip(), from);
        return passages.addAll(messages);
    }

    /** The messages of the lines where they are a chat that was pasted, else none. A long one may stand as code, and so may what it quotes. */
    private List<Passage> chat(int from, int to) {
        if (manual || from >= to) return List.of();
        boolean mayBeAnExample = indent(lines.get(from)) > 0 || leadsIn(BlockMarks.beforeBlank(lines, from) + 1);
        boolean ofTheTalk = talks && LogLines.areAllWithoutTime(lines.subList(from, to));
        if (mayBeAnExample && !ofTheTalk && to - from < ChatPassages.LONG_LOG) return List.of();
        Optional<List<String>> log = ofTheTalk
                ? Optional.of(LogLines.stamped(lines.subList(from, to)))
                : ChatPassages.pasted(outdented(from, to));
        return log.map(all -> all.stream().map(SecretsInCode.lineByLine()).toList())
                .map(all -> ChatPassages.within(
                        uri, all, from + 1, date.under(path(from)).day()))
                .orElse(List.of());
    }

    private void option(HelpText.Entry option) {
        terms.add(new Definition(option.heading(), 0, 0, List.of()));
        add(option.term() + ": " + option.does(), option.at());
        terms.removeLast();
    }

    /** The index behind the items that start at {@code from}, as far as they fit a short list. */
    private int listEnd(int from, int inset) {
        int end = from;
        int chars = 0;
        for (int at = from; at < lines.size(); at = behindBlank(lines, end)) {
            String line = lines.get(at);
            if (BlockMarks.listMark(line.strip()) == 0 || indent(line) < inset || headingAt(at) > at) break;
            int behind = end(at);
            for (String one : lines.subList(at, behind)) chars += one.length();
            if (chars > SHORT_LIST_CHARS) break;
            end = behind;
        }
        return end;
    }

    /** The index behind the code from {@code from} on, which is further in than {@code inset}; a {@code literal} block may read as prose. */
    private int codeEnd(int from, int inset, boolean literal) {
        int end = from;
        for (int at = from; at < lines.size() && indent(lines.get(at)) > inset; at = behindBlank(lines, end)) {
            if (!literal && !isCode(at, inset)) break;
            end = end(at);
        }
        return end;
    }

    /** Whether the line at {@code at} shows a form, as a manual page does without setting it off: {@code <user> <limit>}. */
    private boolean isForm(int at, int inset) {
        if (!manual || at >= lines.size() || indent(lines.get(at)) != inset || end(at) > at + 1) return false;
        String line = lines.get(at).strip();
        int next = behindBlank(lines, at + 1);
        return "<[".indexOf(line.charAt(0)) >= 0
                && !isProse(at, at + 1)
                && (next == lines.size() || indent(lines.get(next)) <= inset);
    }

    /** Of a paragraph behind a colon. In a note, a few blanks before a line make no code of it. */
    private boolean isCode(int at, int inset) {
        int end = end(at);
        boolean setOff = leastIndent(at, end) >= Math.max(inset, margin) + (hasTerms ? 1 : CODE_INDENT);
        return setOff
                && !isProse(at, end)
                && !isEntry(at)
                && !DrawnTable.begins(lines, at)
                && !RuledTable.begins(lines, at)
                && (!manual || SpacedTable.rows(lines, at).isEmpty());
    }

    /** Whether a term begins at {@code at} that words explain: code has lines that are further in, too. */
    private boolean isEntry(int at) {
        if (!hasTerms) return false;
        int end = end(at);
        return Definition.of(lines.subList(at, end))
                .map(entry -> isWords(
                        String.join(" ", entry.lines()).substring(entry.term().length() + 1), 2))
                .orElseGet(() ->
                        Definition.isTerm(lines.get(at)) && explains(behindBlank(lines, end), indent(lines.get(at))));
    }

    private int leastIndent(int from, int to) {
        return lines.subList(from, to).stream()
                .filter(line -> !line.isBlank())
                .mapToInt(PlainPassages::indent)
                .min()
                .orElse(0);
    }

    /** The lines without the indentation that they all have. */
    private List<String> outdented(int from, int to) {
        int least = leastIndent(from, to);
        return lines.subList(from, to).stream()
                .map(line -> " ".repeat(Math.max(0, indent(line) - least)) + line.strip())
                .toList();
    }

    private void add(String before, int from, int to) {
        add(before + String.join("\n" + before, outdented(from, to)), from);
    }

    private void add(String lines, int from) {
        String text = HYPHENATED
                .matcher(restructured ? RestructuredText.withoutEmphasis(lines) : lines)
                .replaceAll("$1$3\n$2");
        List<String> path = path(from);
        NoteDate written = date.under(path);
        written.unlessIn(path).ifPresent(path::add);
        for (Pieces.Piece piece : Pieces.of(written.resolve(text), from + 1))
            passages.add(new Passage(uri, piece.line(), Headings.join(path), piece.text(), Optional.empty()));
    }

    /** The headings above the line with the index {@code from}. */
    private List<String> path(int from) {
        List<String> path = new ArrayList<>();
        for (String heading : headings) if (!heading.isBlank()) path.add(heading);
        captions.at(from).filter(running -> !path.contains(running)).ifPresent(path::add);
        String section = sections.floorEntry(from).getValue();
        if (!section.isEmpty() && !path.contains(section)) path.add(section);
        for (Definition one : terms) path.add(one.term());
        if (!caption.isEmpty() && !path.contains(caption)) path.add(caption);
        if (restructured) path.replaceAll(RestructuredText::withoutEmphasis);
        return path;
    }

    /** The index behind the heading that starts at {@code at}; {@code at} when none does. */
    private int headingAt(int at) {
        String line = lines.get(at);
        if (manual && ManualTitle.at(lines, at).isPresent()) return at + 1;
        if (line.isBlank() || line.length() > LONGEST_HEADING) return at;
        boolean outside = indent(line) <= margin;
        if (outside && (WIKI.matcher(line.strip()).matches() || isFramed(line.strip()))) return at + 1;
        if (underlined(at)) return at + 2;
        boolean alone = at == 0 || lines.get(at - 1).isBlank() || indent(lines.get(at - 1)) == 0 && indent(line) > 0;
        boolean heading = indent(line) == 0 ? CAPITALS.matcher(line).matches() : indent(line) < margin;
        return alone && manual && heading ? at + 1 : at;
    }

    /** Whether the line behind {@code at} is one character again and again, about as long as this one, which begins a paragraph. */
    private boolean underlined(int at) {
        if (at + 1 >= lines.size() || at > 0 && !lines.get(at - 1).isBlank()) return false;
        String text = lines.get(at).strip();
        String line = lines.get(at + 1).strip();
        if (line.length() < 3 || line.length() + 1 < text.length() || UNDERLINES.indexOf(line.charAt(0)) < 0)
            return false;
        return line.chars().allMatch(c -> c == line.charAt(0))
                && (text.chars().anyMatch(Character::isLetter)
                        || RELEASE.matcher(text).matches());
    }

    private void read(int at) {
        String line = lines.get(at).strip();
        Matcher wiki = WIKI.matcher(line);
        Optional<String> title = ManualTitle.at(lines, at);
        if (wiki.matches()) heading(wiki.group(1).length() - 1, wiki.group(2));
        else if (title.isPresent()) heading(0, title.get());
        else if (isFramed(line)) heading(LEVELS - 1, FRAMED.matcher(line).replaceFirst("$2"));
        else if (underlined(at)) heading(level(lines.get(at + 1).strip().charAt(0)), line);
        else heading(indent(lines.get(at)) == 0 ? 1 : 2, line);
    }

    /** Whether it is a heading between rules; a sentence there is a warning. */
    private boolean isFramed(String line) {
        Matcher framed = FRAMED.matcher(line);
        return !hasTerms && framed.matches() && !Assertion.states(framed.group(2));
    }

    private int level(char underline) {
        int known = underlines.indexOf(String.valueOf(underline));
        if (known < 0) underlines.append(underline);
        return Math.min(LEVELS - 1, 1 + (known < 0 ? underlines.length() - 1 : known));
    }

    private void heading(int level, String text) {
        terms.clear();
        headings[level] = text;
        for (int deeper = level + 1; deeper < LEVELS; deeper++) headings[deeper] = "";
    }
}
