package dev.darm.memory.encoding;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The facts that a note states of itself beside its text: between two {@code ---} or {@code +++} before it, or, as Joplin exports notes, in the lines behind it.
 *
 * @param title as the note or its program names it
 * @param date the day on which it was written
 * @param fields {@code key: value} for people, by the index of the line
 * @param begin the index of the first line of the text
 * @param end the index behind its last line
 */
record NoteFacts(
        Optional<String> title, Optional<LocalDate> date, SortedMap<Integer, String> fields, int begin, int end) {

    /** Fields for programs: they name, sort and lay out, and say nothing of the world. */
    private static final Set<String> OF_PROGRAMS = StopWords.words("""
            title id uuid uid guid slug permalink layout template theme type tag tags alias aliases category categories keywords cssclass
            cssclasses date datecreated datemodified created created_at created-at updated updated_at updated-at modified last_modified lastmod publishdate draft
            publish published weight order nav_order nav parent has_children sidebar sidebar_label sidebar_position toc lang language image
            cover banner icon color url link source canonical redirect_from comments math kanban-plugin excalidraw-plugin
            hide css scripts plugins layouts menu menus sections outputs include exclude
            """);

    /** The same keys where their values are not those of a program: no rank among pages, no code of a colour or a language. */
    private static final Pattern OF_A_THING =
            Pattern.compile("weight: [\\d.,]+ ?\\p{L}+|color: [\\p{L} ]+|language: \\p{L}{4,}");

    private static final Set<String> DATES = StopWords.words("date created created_at created-at");

    /** They date a note that has none of those. When something was published is often said of a book that the note is on. */
    private static final Pattern OTHER_DATES =
            Pattern.compile("(?:meeting|creation|pub|post)[ _-]?date|date[ _-]created|created ?(?:at|on)|datum|fecha");

    private static final Pattern FIELD = Pattern.compile("([\\p{L}_][\\p{L}\\p{N} _-]{0,58}?)(?::| =)\\h+(\\S.*)");
    private static final Pattern OF_A_BLOCK = Pattern.compile("[a-z_][\\w-]{0,58}(?::| =)(?:\\s|$)|\\s*+- |\\s+\\S");
    private static final Pattern ANY_FIELD = Pattern.compile("\\s*+[^\\s:=]++(?: [^\\s:=]++){0,2} ?[:=]");
    private static final Pattern BLOCK = Pattern.compile("([\\p{L}_][\\p{L}\\p{N} _-]{0,58}): [>|][+-]?\\s*+");
    private static final Pattern COMMENTED = Pattern.compile("(\"[^\"]*+\"|'[^']*+'|(?![\"']).*?)(?:^| ++)# ");
    private static final Pattern STAMP =
            Pattern.compile("[Dd]ate: \\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\S*+\\s*+");
    private static final Pattern YEAR = Pattern.compile("(?<!\\d)(?:19|20)\\d\\d(?!\\d)");
    private static final int LONGEST_FIELD = 1000;

    /** Seconds or milliseconds, as Dendron writes them, from 2001 to 2033: with a 2 in front the figures would rather be a date and an hour. */
    private static final Pattern UNIX_TIME = Pattern.compile("1\\d{9}(?:\\d{3})?");

    /** To another note, by the words that it shows. */
    private static final Pattern LINK = Pattern.compile("\\[\\[(?:[^\\[\\]|]{1,200}\\|)?([^\\[\\]|]{1,200})]]");

    private static final Pattern JOPLIN_ID = Pattern.compile("id: [0-9a-f]{32}");
    private static final Pattern JOPLIN_TYPE = Pattern.compile("type_: \\d+");

    static NoteFacts of(List<String> lines) {
        String mark = lines.isEmpty() ? "" : lines.getFirst().strip();
        if (mark.equals("---") || mark.equals("+++"))
            for (int i = 1; i < lines.size(); i++) {
                String line = lines.get(i).strip();
                if (!line.equals(mark) && !line.equals("...")) continue;
                if (isProse(lines.subList(1, i))) break;
                return before(lines, 1, lastClosing(lines, i, mark));
            }
        return behind(lines)
                .or(() -> titleBlock(lines))
                .or(() -> unfenced(lines))
                .orElseGet(() -> new NoteFacts(
                        Optional.empty(), Optional.empty(), Collections.emptySortedMap(), 0, lines.size()));
    }

    /** Whether the lines around {@code block} are only rules: it has words, and none of its lines is a field. */
    private static boolean isProse(List<String> block) {
        return block.stream().anyMatch(line -> !line.isBlank() && !line.startsWith("#"))
                && block.stream()
                        .noneMatch(line -> ANY_FIELD.matcher(line).lookingAt()
                                || FIELD.matcher(line).matches());
    }

    /** A program that did not see the front matter may have put its own before it: a block of nothing but fields right behind the first belongs to it. */
    private static int lastClosing(List<String> lines, int closing, String mark) {
        int opening = closing + 1;
        while (opening < lines.size() && lines.get(opening).isBlank()) opening++;
        if (opening == lines.size() || !lines.get(opening).strip().equals(mark)) return closing;
        for (int at = opening + 1; at < lines.size(); at++) {
            if (lines.get(at).strip().equals(mark)) return at > opening + 1 ? at : closing;
            if (!OF_A_BLOCK.matcher(lines.get(at)).lookingAt()) break;
        }
        return closing;
    }

    /** Pelican's and MultiMarkdown's: a first paragraph of fields. Only a stamp tells it from the day and the place of an invitation. */
    private static Optional<NoteFacts> unfenced(List<String> lines) {
        List<String> block = lines.stream().takeWhile(line -> !line.isBlank()).toList();
        boolean are = block.size() < lines.size()
                && block.stream().anyMatch(STAMP.asMatchPredicate())
                && block.stream().allMatch(BlockMarks::keyValue)
                // with more it is the first record of a log
                && lines.stream().filter(STAMP.asMatchPredicate()).count() == 1;
        return are ? Optional.of(before(lines, 0, block.size())) : Optional.empty();
    }

    /** Pandoc's: a line each for title, authors and date, behind a per cent sign. */
    private static Optional<NoteFacts> titleBlock(List<String> lines) {
        List<String> block = lines.stream()
                .limit(3)
                .takeWhile(line -> line.startsWith("% ") || line.equals("%"))
                .map(line -> line.substring(1).strip())
                .toList();
        // a comment of LaTeX or Matlab is a sentence
        if (block.isEmpty()
                || block.size() == lines.size()
                || !lines.get(block.size()).isBlank()
                || block.getFirst().isEmpty()
                || Assertion.closed(block.getFirst())) return Optional.empty();
        TreeMap<Integer, String> fields = new TreeMap<>();
        if (block.size() > 1 && !block.get(1).isEmpty()) fields.put(1, "author: " + block.get(1));
        Optional<LocalDate> date = block.size() > 2 ? NoteDate.ofField(block.get(2)) : Optional.empty();
        if (block.size() > 2 && date.isEmpty() && !block.get(2).isEmpty()) fields.put(2, "date: " + block.get(2));
        return Optional.of(new NoteFacts(Optional.of(block.getFirst()), date, fields, block.size(), lines.size()));
    }

    private static NoteFacts before(List<String> written, int first, int closing) {
        List<String> lines = outdented(written.subList(0, closing), first);
        Optional<String> title = Optional.empty();
        Optional<LocalDate> date = Optional.empty();
        Optional<LocalDate> stamp = Optional.empty();
        TreeMap<Integer, String> fields = new TreeMap<>();
        for (int i = first; i < closing; i++) {
            SortedMap<Integer, String> items = items(lines, i, closing);
            String line = withItems(withItsBlock(lines, i, closing), items);
            if (line.length() > LONGEST_FIELD || items.values().stream().anyMatch(NoteFacts::isMoreThanAName)) {
                String key = Texts.withoutClosing(lines.get(i), ": ");
                if (!OF_PROGRAMS.contains(key.toLowerCase(Locale.ROOT)))
                    items.forEach((at, item) -> fields.put(at, key + ": " + InnerPoints.joined(plain(item))));
                continue;
            }
            Matcher field = FIELD.matcher(line);
            if (!field.matches()) continue;
            String key = field.group(1).strip().toLowerCase(Locale.ROOT);
            String value = plain(withoutComment(field.group(2)));
            if (value.isBlank()) continue;
            if (key.equals("title")) title = Optional.of(value);
            // those of Hugo are addresses
            if (key.matches("alias(?:es)?") && !value.contains("/") && forPeople(value))
                fields.put(i, "also called: " + value);
            if (DATES.contains(key) && date.isEmpty()) date = NoteDate.ofField(value);
            if (DATES.contains(key) && stamp.isEmpty()) stamp = stamp(value);
            if (OTHER_DATES.matcher(key).matches() && stamp.isEmpty()) stamp = NoteDate.ofField(value);
            // "03/04/2026" and "spring 2026" are no day, and tell people something
            boolean unread = key.equals("date")
                    && date.isEmpty()
                    && stamp.isEmpty()
                    && YEAR.matcher(value).find();
            if ((!OF_PROGRAMS.contains(key)
                            || unread
                            || OF_A_THING.matcher(key + ": " + value).matches())
                    && forPeople(value)) fields.put(i, field.group(1) + ": " + value);
        }
        return new NoteFacts(title, date.isPresent() ? date : stamp, fields, closing + 1, written.size());
    }

    /** YAML may be indented as a whole. */
    private static List<String> outdented(List<String> lines, int first) {
        int margin = lines.stream()
                .skip(first)
                .filter(line -> !line.isBlank())
                .mapToInt(BlockMarks::indent)
                .min()
                .orElse(0);
        return lines.stream().map(line -> BlockMarks.outdented(line, margin)).toList();
    }

    /** As YAML and TOML have it, but "#red" is a tag. */
    private static String withoutComment(String value) {
        Matcher commented = COMMENTED.matcher(value);
        return commented.lookingAt() ? commented.group(1) : value;
    }

    /** The plain items of the list below the key at {@code at}, by the index of their line; none where that has no such list. */
    private static SortedMap<Integer, String> items(List<String> lines, int at, int closing) {
        SortedMap<Integer, String> items = new TreeMap<>();
        String key = lines.get(at).stripTrailing();
        if (!key.endsWith(":") || !FIELD.matcher(key + " x").matches()) return items;
        for (int next = at + 1; next < closing; next++) {
            String line = lines.get(next);
            if (line.isBlank()) continue;
            if (!line.startsWith(" ") && !line.startsWith("- ")) break;
            String item = line.strip();
            if (!item.startsWith("- ")
                    || item.contains(": ") && unquoted(item.substring(2)).equals(item.substring(2)))
                return new TreeMap<>();
            items.put(next, item.substring(2));
        }
        return items;
    }

    /** The line {@code at}, with the indented lines below it where they are its value. */
    private static String withItsBlock(List<String> lines, int at, int closing) {
        Matcher block = BLOCK.matcher(lines.get(at));
        if (!block.matches()) return lines.get(at);
        String words = lines.subList(at + 1, closing).stream()
                .takeWhile(line -> line.isBlank() || line.startsWith(" "))
                .collect(Collectors.joining(" "));
        String prose = Texts.folded(words).strip();
        // scripts and keys are written so too
        return Assertion.closed(prose) && !Secrets.isName(block.group(1))
                ? block.group(1) + ": " + prose
                : lines.get(at);
    }

    private static String withItems(String line, SortedMap<Integer, String> items) {
        return line.stripTrailing() + (items.isEmpty() ? "" : " [" + String.join(", ", items.values()) + "]");
    }

    /** As a step of a recipe is: behind commas it would run into the next. */
    private static boolean isMoreThanAName(String item) {
        String words = unquoted(item);
        return words.contains(": ") || Assertion.closed(words) && Assertion.states(words);
    }

    /** Without quotes, the marks of links to notes, and the brackets of a list. */
    private static String plain(String value) {
        String text = LINK.matcher(value).replaceAll("$1").strip();
        if (!text.startsWith("[") || !text.endsWith("]")) return unquoted(text);
        return Stream.of(text.substring(1, text.length() - 1).split(","))
                .map(NoteFacts::unquoted)
                .filter(item -> !item.isEmpty())
                .collect(Collectors.joining(", "));
    }

    /** Joplin puts the title on the first line, and what it keeps of a note into the last paragraph. */
    private static Optional<NoteFacts> behind(List<String> lines) {
        int end = lines.size();
        while (end > 0 && lines.get(end - 1).isBlank()) end--;
        if (end == 0 || !JOPLIN_TYPE.matcher(lines.get(end - 1)).matches()) return Optional.empty();
        int from = end;
        while (from > 0 && !lines.get(from - 1).isBlank()) from--;
        List<String> kept = new ArrayList<>(lines.subList(from, end));
        if (kept.stream().noneMatch(line -> JOPLIN_ID.matcher(line).matches())) return Optional.empty();
        Optional<LocalDate> created = kept.stream()
                .filter(line -> line.startsWith("created_time: "))
                .findFirst()
                .flatMap(line -> NoteDate.ofField(line.substring("created_time: ".length())));
        int first = 0;
        while (first < from && lines.get(first).isBlank()) first++;
        Optional<String> title = first < from ? Optional.of(lines.get(first).strip()) : Optional.empty();
        return Optional.of(
                new NoteFacts(title, created, Collections.emptySortedMap(), Math.min(from, first + 1), from));
    }

    private static boolean forPeople(String value) {
        boolean machine = value.equals("true")
                || value.equals("false")
                || value.equals("null")
                || value.equals("markdown")
                || value.contains("://");
        return !machine && "[{|>&*!".indexOf(value.charAt(0)) < 0;
    }

    /** The day in UTC of a {@code value} in {@link #UNIX_TIME}. */
    private static Optional<LocalDate> stamp(String value) {
        return Optional.of(value)
                .filter(UNIX_TIME.asMatchPredicate())
                .map(figures -> Instant.ofEpochSecond(Long.parseLong(figures.substring(0, 10))))
                .map(moment -> LocalDate.ofInstant(moment, ZoneOffset.UTC));
    }

    private static String unquoted(String value) {
        String text = value.strip();
        boolean quoted = text.length() > 2
                && (text.startsWith("\"") || text.startsWith("'"))
                && text.endsWith(text.substring(0, 1));
        return quoted ? text.substring(1, text.length() - 1) : text;
    }
}
