package dev.darm.memory.encoding;

import dev.darm.memory.claim.SaidAt;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The lines that head what follows them without being headings: the questions of a FAQ, lines in bold print, and the speakers of a transcript. Each holds until the next one, or
 * the next heading. A document must have several of a kind, for a single one is mostly a remark; a {@linkplain BoldTitles title} among fewer holds for one paragraph.
 */
final class Captions {

    private static final int FEWEST = 3;
    private static final int LONGEST = 160;
    private static final int LONGEST_LINE = 20_000;

    /** So many terms tell what a table or a list is about. */
    private static final int FEWEST_TERMS = 2;

    /** A question that is all of its line, or stands in bold print at its beginning. */
    private static final Pattern QUESTION = Pattern.compile(
            "(?:[-*] +|\\d{1,3}[.)] +)?(?:(\\*\\*|__)(?:Q[:.] *)?(?<bold>[^*?]{8,150}\\?)\\1.*|[*_]{0,2}(?:Q[:.][*_]{0,2} *)?(?<plain>\\p{Lu}[^.!?|]{8,150}\\?)[*_]{0,2}\\s*)");

    private static final Pattern NUMBER_OF_SOMETHING = Pattern.compile("[\\p{L} .]{1,30}: \\p{Lu}{0,4}[\\d ./-]{6,60}");

    private static final Pattern BOLD = Pattern.compile("(\\*\\*|__)(?<bold>[^*_].{1,78}?)(?<![.!]):?\\1:?\\s*");

    /** The names of an option, each in bold print, and what it takes: {@code **-d**, **\--depth** *N*}. */
    private static final Pattern OPTION = Pattern.compile(
            "(?:(?:, | \\| )?\\*\\*\\\\?-[^*\\s]{1,60}+\\*\\*){1,4}+(?:[ =]?(?:\\\\?[\\[<]|[*_])\\S{1,60}+){0,3}+\\s*+");

    private static final Pattern BOLD_LINE = Pattern.compile("\\s*(\\*\\*|__)([^*_].{1,78}?):?\\1:?\\s*");

    /** "Cons", "Not included", "Path from the barn to the forge", and the signs for what speaks for and against a thing. */
    private static final Pattern LABEL =
            Pattern.compile("\\p{Lu}[\\p{L}'-]{1,30}(?: (?:[\\p{L}'/-]{1,30}|[&+]|<?-{1,4}>)){0,7}|\\([-+\u2212]\\)");

    /** "Diving Permit - only for divers". */
    private static final Pattern ENTRY =
            Pattern.compile("(\\p{Lu}[\\p{L}\\p{N}'/-]{0,30}(?: [\\p{L}\\p{N}'/&-]{1,30}){0,5}?) [-\u2013\u2014] \\S");

    private static final Pattern FIRST_NAME = Pattern.compile("\\p{Lu}\\p{Ll}{2,8}");

    /** One word that gives all below it their meaning, unlike "Note" or "Example". */
    private static final Pattern SIDE = Pattern.compile(
            "(?iu)pros?|cons?|contra|(?:dis)?advantages|(?:up|down)sides|drawbacks|benefits|risks|against|don['\u2019]?ts?|never|avoid|wrong|bad|good|myths?|ideas|proposals?"
                    + "|allowed|forbidden|rejected|removed|deprecated|unsupported|vorteile|nachteile|verboten|erlaubt|avantages|inconv\u00E9nients|ventajas|desventajas");

    private static final Pattern SPEAKER = Pattern.compile(
            "\\*\\*(?<name>\\p{Lu}[\\p{L}.'-]{1,20}(?: \\p{Lu}[\\p{L}.'-]{1,20}){0,2})(?::\\*\\*|\\*\\*:) \\S.*");

    /** Who reports what follows, as minutes name them: "@mira", "@mira and @tom:". */
    private static final Pattern HANDLES =
            Pattern.compile("(?<who>@\\w[\\w-]{1,38}+(?:(?:,| &| and| /)? @\\w[\\w-]{1,38}+){0,3}):?\\s*+");

    /** By the index of the line from which each holds; blank behind one. */
    private final TreeMap<Integer, String> from = new TreeMap<>();

    private Captions(List<String> lines, IntPredicate ends) {
        Map<Integer, String> questions = new TreeMap<>();
        Map<Integer, String> bold = new TreeMap<>();
        Map<Integer, String> speakers = new TreeMap<>();
        int paragraphs = 0;
        for (int at = 0; at < lines.size(); at++) {
            String line = lines.get(at);
            if (ends.test(at)) from.put(at, "");
            else if (!line.isBlank()
                    && line.length() <= LONGEST_LINE
                    && (at == 0 || lines.get(at - 1).isBlank() || from.containsKey(at - 1))) {
                paragraphs++;
                Matcher question = QUESTION.matcher(line);
                Matcher alone = BOLD.matcher(line);
                Matcher speaker = SPEAKER.matcher(line);
                if (question.matches() && isBesideAnItem(lines, at, question)) continue;
                if (question.matches())
                    questions.put(at, unlessDated(question.group(question.group("bold") == null ? "plain" : "bold")));
                else if (alone.matches() && !alone.group("bold").contains(alone.group(1)))
                    bold.put(at, alone.group("bold"));
                else if (OPTION.matcher(line).matches()) bold.put(at, line);
                else if (speaker.matches()) speakers.put(at, speaker.group("name"));
            }
        }
        if (questions.size() >= FEWEST) take(questions);
        if (bold.size() >= FEWEST) take(bold);
        else bold.keySet().forEach(at -> takeForAParagraph(lines, at));
        if (takeTurns(speakers, paragraphs)) take(speakers);
    }

    /** Whether the question is all of an item that another follows, which it does not head. */
    private static boolean isBesideAnItem(List<String> lines, int at, Matcher question) {
        int next = BlockMarks.behindBlank(lines, at + 1);
        return question.group("plain") != null
                && BlockMarks.listMark(lines.get(at)) > 0
                && next < lines.size()
                && BlockMarks.listMark(lines.get(next)) > 0
                && BlockMarks.indent(lines.get(next)) == 0
                && Character.isDigit(lines.get(next).charAt(0))
                        == Character.isDigit(lines.get(at).charAt(0));
    }

    /** @param heading tells by its index whether a heading begins on a line */
    static Captions of(List<String> lines, IntPredicate heading) {
        return new Captions(lines, heading);
    }

    /** The same for Markdown, whose code has none. */
    static Captions ofMarkdown(List<String> lines) {
        List<String> text = new ArrayList<>(lines.size());
        String fence = "";
        for (String line : lines) {
            text.add(fence.isEmpty() ? line : "");
            fence = BlockMarks.fenceBehind(line, fence);
        }
        return new Captions(
                text,
                at -> BlockMarks.heading(text.get(at)).isPresent()
                        || BlockMarks.rule(text.get(at))
                        || BlockMarks.underline(text.get(at)) > 0);
    }

    /** A date among the headings is the day on which the text was written, and that in "Orders due 2026-06-01" is not. */
    private static String unlessDated(String words) {
        boolean dated = SaidAt.of(words).isPresent()
                || new NoteDate(Optional.empty(), false).under(List.of(words)).daily();
        return dated ? "" : words;
    }

    private void take(Map<Integer, String> captions) {
        captions.forEach((at, text) -> from.put(at, MarkdownInline.plain(text).strip()));
    }

    /** Nothing tells how far it reaches, but the paragraph right below is surely its own. */
    private void takeForAParagraph(List<String> lines, int at) {
        int first = BlockMarks.behindBlank(lines, at + 1);
        int end = first;
        while (end < lines.size() && !lines.get(end).isBlank() && !from.containsKey(end)) end++;
        Optional<String> title = BoldTitles.at(lines, at).map(Captions::unlessDated);
        if (title.isEmpty()
                || end == first
                || BlockMarks.listMark(lines.get(first)) > 0
                || !Assertion.closed(MarkdownInline.plain(lines.get(end - 1)).strip())) return;
        from.putIfAbsent(end, at(at).orElse(""));
        from.put(at, title.get());
    }

    /** Whether few speak, each again and again, and a good part of all paragraphs begins with one. */
    private static boolean takeTurns(Map<Integer, String> speakers, int paragraphs) {
        long people = speakers.values().stream().distinct().count();
        return people > 1 && speakers.size() >= FEWEST * people && speakers.size() * FEWEST >= paragraphs;
    }

    /** The one that holds on the line with this index. */
    Optional<String> at(int line) {
        return Optional.ofNullable(from.floorEntry(line))
                .map(Map.Entry::getValue)
                .filter(text -> !text.isBlank());
    }

    /**
     * The words by which {@code paragraph} heads the table or list below it: its last sentence if that ends with a colon, or all of it if it is a short line and no sentence.
     *
     * @param paragraph without markup
     * @return empty where it does not
     */
    static String before(String paragraph) {
        String text = Texts.folded(paragraph).strip();
        List<Sentences.Span> sentences = Sentences.of(text);
        if (sentences.isEmpty() || !text.endsWith(":") && (sentences.size() > 1 || Assertion.closed(text))) return "";
        String last = Texts.withoutClosing(text.substring(sentences.getLast().from()), ": ");
        if (NUMBER_OF_SOMETHING.matcher(last).matches()) return "";
        if (SIDE.matcher(last).matches() || text.equals(last + ":") && isAName(last)) return last;
        int terms = Terms.informativeStems(last, Language.of(last)).size();
        return last.length() <= LONGEST && terms >= (text.endsWith(":") ? FEWEST_TERMS : 1) ? unlessDated(last) : "";
    }

    /** "Cass", as far as one word tells. */
    private static boolean isAName(String word) {
        return FIRST_NAME.matcher(word).matches() && !CommonWords.has(word.toLowerCase(Locale.ROOT));
    }

    /** The words by which a {@code line} of Markdown that stands alone heads the list below it: bold print, a handle, a question, a name before a dash, or a few words that state nothing. */
    static Optional<String> ofList(String line) {
        Matcher bold = BOLD_LINE.matcher(line);
        if (bold.matches() && !bold.group(2).contains(bold.group(1)))
            return Optional.of(MarkdownInline.plain(bold.group(2)).strip());
        Matcher handles = HANDLES.matcher(line);
        if (handles.matches()) return Optional.of(handles.group("who"));
        Matcher question = QUESTION.matcher(line);
        if (question.matches() && question.group("plain") != null)
            return Optional.of(unlessDated(MarkdownInline.plain(question.group("plain"))));
        Matcher entry = ENTRY.matcher(line.length() > LONGEST_LINE ? "" : MarkdownInline.plain(line));
        if (entry.lookingAt() && !Assertion.states(entry.group(1))) return Optional.of(unlessDated(entry.group(1)));
        return Optional.of(line.stripTrailing())
                .filter(words -> LABEL.matcher(words).matches() && !Assertion.states(words));
    }
}
