package dev.darm.memory.encoding;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The marks that programs for notes (Obsidian, Logseq, Joplin) add to Markdown, read as the text that they stand for: an open task is
 * something to do, {@code key:: value} is {@code key: value}, the name of a block is nothing. Line by line, so that numbers hold.
 */
final class NoteMarks {

    /** The title of a call-out, {@code [!warning] Cooling}; empty when it has none. */
    record CallOut(String title) {}

    /** The text of an item that has none. */
    static final String WORDLESS = "\u2026";

    private static final int LONGEST = 2000;

    private static final Pattern CALL_OUT =
            Pattern.compile("\\s*\\[!([\\w-]{1,40})(?:\\|[^]]{0,40})?][+-]?(?:\\s+(.*))?");

    /** The words before a task in Logseq. */
    private static final String STATES = "TO[D]O|DOING|NOW|LATER|IN-PROGRESS|WAITING|DONE|CANCELL?ED";

    private static final Pattern TASK = Pattern.compile(
            "(\\s*(?:[-*+]|\\d{1,3}[.)])\\s+)(?:\\\\?\\[([ xX/<>!?-])\\\\?]\\s+|(" + STATES + ")\\s+)(\\S.*)");

    /** A box as people type it, or a program for texts draws it. Several in a line, and one before a bare yes or no, are the choices of a form. */
    private static final Pattern BARE_BOX = Pattern.compile(
            "(\\s*+)(?:(?:[-*+] ++)?(?:(?<open>\u2610)|[\u2611\u2612]\uFE0F?) *+|\\\\?\\[(?:(?<blank> )|[xX](?!\\\\?] ++(?:\\p{Ll}+s|in) .*\\.\\s*$))\\\\?] ++)"
                    + "(?!(?i:yes|no)\\W*+$|.*(?:[\u2610-\u2612]|\\[[ xX]\\\\?]))(?<words>\\S.*)");

    /** When a task of Logseq is planned or due, as in Org mode. */
    private static final Pattern PLANNING = Pattern.compile("(\\s++)(SCHEDULED|DEADLINE): <(\\d{4}-[^>]{1,60})>\\s*+");

    private static final Pattern FIELD =
            Pattern.compile("(\\s*(?:[-*+]\\s+)?)([\\p{L}_][\\p{L}\\p{N} _-]{0,58})::\\s+(\\S.*)");

    /** That of a block of Logseq, which would seem to lead something in. */
    private static final Pattern EMPTY_FIELD = Pattern.compile("\\s++\\p{Ll}[\\p{L}\\p{N}_-]{0,58}::\\s*+");

    private static final Pattern INLINE_FIELD =
            Pattern.compile("[\\[(]([\\p{L}_][\\p{L}\\p{N} _-]{0,58})::\\s+([^\\[\\]()]{1,200})[])]");
    private static final Pattern COMMENT = Pattern.compile("(?<![\\w%`])%%(?: .*? |[^%`]{1,500})%%(?![\\w%`])");
    private static final Pattern BLOCK_NAME = Pattern.compile("\\s\\^[A-Za-z0-9-]{4,64}\\s*$");

    /** The clock of a task, and the marks around a hint. */
    private static final Pattern OF_LOGSEQ =
            Pattern.compile("\\s*+(?::LOGBOOK:|:END:|CLOCK: \\[.*|#\\+(?:BEGIN|END)_[A-Z]+)\\s*");

    /** The hint of Excalidraw to its readers, and its names for pictures. */
    private static final Pattern OF_EXCALIDRAW =
            Pattern.compile("==.{1,4}Switch to EXCALIDRAW VIEW.*|\\p{XDigit}{40}: \\[\\[.*");

    private static final Pattern ID = Pattern.compile("\\s*+id:: ([0-9a-f-]{36})\\s*+");

    /** A block of one line that can stand within a sentence. */
    private static final Pattern SHORT_BLOCK =
            Pattern.compile("\\s*+- (?!.*(?:\\(\\(|~~))([\\p{L}\\p{N}].{0,160}?)\\.?\\s*+");

    /** Another block by its id, or something that the program draws. */
    private static final Pattern REFERENCE = Pattern.compile(
            "\\(\\([0-9a-f-]{36}\\)\\)|\\{\\{(?:renderer|embed|query|video|youtube|tweet|cards) (?=[^\\s|}])[^{}]{0,300}}}");

    /** There it stands for words, without which the rest would say something else. */
    private static final Pattern WITHIN_A_SENTENCE = Pattern.compile(
            "(?<=\\p{Ll} )\\(\\([0-9a-f-]{36}\\)\\)(?=[.,]| \\p{L})|\\(\\([0-9a-f-]{36}\\)\\)(?= \\p{Ll})");

    private static final Pattern HINT_AS_ITEM = Pattern.compile("^(\\s*+- )#\\+BEGIN_[A-Z]+\\s*$");

    private static final Pattern TASK_AS_HEADING = Pattern.compile("^(\\s*+- )#{1,6} (?=(?:" + STATES + ") )");

    /** Fields by which a program finds its own way. */
    private static final Set<String> OF_THE_PROGRAM = StopWords.words("""
            id collapsed heading created-at updated-at card-last-score card-repeats card-next-schedule card-last-interval card-ease-factor
            card-last-reviewed logseq.order-list-type background-color query-table query-properties
            """);

    /** When a task came into a state, in milliseconds. */
    private static final Pattern STAMP = Pattern.compile("(?i)(?:" + STATES + "): \\d{13}");

    private static final Pattern EMPTY_BOX = Pattern.compile("^(\\s*+[-*+]) \\[ ]\\s*+$");

    private static final Pattern SIZE_OF_A_PICTURE = Pattern.compile("(?<=\\))\\{:(?:height|width) [^{}]{1,60}}");

    /** Behind it stands why, and no task in its place. A single word that is struck out may be a day or an amount that was changed. */
    private static final Pattern STRUCK_WITH_A_REMARK =
            Pattern.compile("(?i)~~[^~ ]++ [^~]++~~[\\s:,\\u2013\\u2014-]*+\\(?"
                    + "(?:not (?:needed|necessary)|no longer needed|no need|done|cancell?ed|dropped|obsolete)\\W*+");

    private NoteMarks() {}

    /** The call-out that a quoted {@code line} opens. */
    static Optional<CallOut> callOut(String line) {
        if (line.length() > LONGEST || line.indexOf("[!") < 0) return Optional.empty();
        Matcher mark = CALL_OUT.matcher(line);
        if (!mark.matches()) return Optional.empty();
        String title = mark.group(2);
        return Optional.of(new CallOut(title == null || title.isBlank() ? warning(mark.group(1)) : title.strip()));
    }

    /** The title of a call-out that has none: its {@code kind} where that warns, which readers see in its place; else empty. */
    static String warning(String kind) {
        return Stream.of("Warning", "Caution", "Danger")
                .filter(kind::equalsIgnoreCase)
                .findFirst()
                .orElse("");
    }

    /** {@code lines} with the words of a block of theirs where a sentence names it by its id. */
    static List<String> withNamedBlocks(List<String> lines) {
        Map<String, String> blocks = new HashMap<>();
        for (int at = 1; at < lines.size(); at++) {
            if (!lines.get(at).contains("id:: ")) continue;
            Matcher id = ID.matcher(lines.get(at));
            Matcher block = SHORT_BLOCK.matcher(lines.get(at - 1));
            if (id.matches() && block.matches()) blocks.put("((" + id.group(1) + "))", block.group(1));
        }
        if (blocks.isEmpty()) return lines;
        return lines.stream()
                .map(line -> WITHIN_A_SENTENCE
                        .matcher(line)
                        .replaceAll(
                                named -> Matcher.quoteReplacement(blocks.getOrDefault(named.group(), named.group()))))
                .toList();
    }

    /** {@code line} as text; blank when it says nothing. */
    static String plain(String line) {
        if (line.length() > LONGEST) return line;
        String text = line.indexOf(" ^") < 0 ? line : BLOCK_NAME.matcher(line).replaceFirst("");
        if (OF_LOGSEQ.matcher(text).matches() || OF_EXCALIDRAW.matcher(text).matches()) return "";
        text = FlashCards.plain(text);
        if (text.contains("`=") || text.contains("`$=")) text = NoteQueries.blanked(text);
        if (EMPTY_FIELD.matcher(text).matches()) text = text.stripTrailing() + " (empty)";
        if (text.contains("[ ]")) text = EMPTY_BOX.matcher(text).replaceFirst("$1 " + WORDLESS);
        if (text.contains("((") || text.contains("{{")) text = withoutReferences(text);
        if (text.contains("){:")) text = SIZE_OF_A_PICTURE.matcher(text).replaceAll("");
        if (text.contains("- #+")) text = HINT_AS_ITEM.matcher(text).replaceFirst("$1Note:");
        if (text.contains("# ")) text = TASK_AS_HEADING.matcher(text).replaceFirst("$1");
        if (text.contains(": <")) text = planned(text);
        return field(task(asItem(text.contains("%%") ? COMMENT.matcher(text).replaceAll("") : text)));
    }

    /** {@code line} with "To do:" in the place of a box without a tick, and "Done:" in that of a ticked one. Words such as WAITING stay: outside notes they are just that. */
    static String box(String line) {
        String item = asItem(line);
        Matcher task = TASK.matcher(item);
        return task.matches() && task.group(2) != null ? task(item) : line;
    }

    /** {@code line} as a task of Markdown, where it begins with a box. */
    private static String asItem(String line) {
        Matcher box = BARE_BOX.matcher(line);
        if (line.length() > LONGEST || !box.matches()) return line;
        boolean open = box.group("open") != null || box.group("blank") != null;
        return box.group(1) + (open ? "- [ ] " : "- [x] ") + box.group("words");
    }

    private static String planned(String line) {
        Matcher plan = PLANNING.matcher(line);
        return plan.matches()
                ? "%s(%s %s)".formatted(plan.group(1), plan.group(2).toLowerCase(Locale.ROOT), plan.group(3))
                : line;
    }

    /** Whether {@code line} is a task that was dropped. */
    static boolean isCalledOff(String line) {
        return line.length() <= LONGEST && !line.isEmpty() && task(line).isEmpty();
    }

    /** An item that was nothing else stays one, for those below it. */
    private static String withoutReferences(String line) {
        String rest = REFERENCE
                .matcher(WITHIN_A_SENTENCE.matcher(line).replaceAll("(another block)"))
                .replaceAll("");
        return rest.strip().equals("-") ? rest.stripTrailing() + " " + WORDLESS : rest;
    }

    private static String task(String line) {
        Matcher task = TASK.matcher(line);
        if (!task.matches()) return line;
        String box = task.group(2);
        String word = task.group(3);
        boolean done = box == null ? word.equals("DONE") : box.equalsIgnoreCase("x");
        boolean dropped = box == null ? word.startsWith("CANCEL") : box.equals("-");
        if (dropped || STRUCK_WITH_A_REMARK.matcher(task.group(4)).matches()) return "";
        return task.group(1) + (done ? "Done: " : "To do: ") + task.group(4);
    }

    private static String field(String line) {
        if (line.indexOf(":: ") < 0) return line;
        Matcher field = FIELD.matcher(line);
        if (field.matches())
            return field(field.group(1), field.group(2), field.group(3).strip());
        return INLINE_FIELD.matcher(line).replaceAll("($1: $2)");
    }

    private static String field(String margin, String key, String value) {
        String pair = key + ": " + value;
        return OF_THE_PROGRAM.contains(key.toLowerCase(Locale.ROOT))
                        || STAMP.matcher(pair).matches()
                ? ""
                : margin + pair;
    }
}
