package dev.darm.memory.encoding;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.nodes.Entities;
import org.jspecify.annotations.Nullable;

/**
 * Takes the markup out of Markdown text: links and images become their text, emphasis, HTML tags and footnote marks go,
 * entities and escapes become characters; code spans stay as they are, backticks included. What is struck out goes with its
 * marks: its author no longer says it. The number of line breaks never changes, so line numbers hold.
 */
final class MarkdownInline {

    /** Nothing that spans more is markup; without a bound, a hostile text would cost quadratic time. */
    private static final int LONGEST_SPAN = 2000;

    private static final int LONGEST_ENTITY = 9;
    private static final int DEEPEST_EMPHASIS = 32;
    private static final Set<String> TAGS = StopWords.words("""
            a abbr aside audio b blockquote br button caption center cite code col colgroup dd del details dfn div dl dt em
            figcaption figure font footer header h1 h2 h3 h4 h5 h6 hr i img ins kbd li mark ol p
            picture pre q s small source span strike strong sub summary sup svg table tbody td tfoot th thead tr tt u ul var video
            """);
    /** Tags around what is struck out, or is no text: the words under a picture name it. */
    private static final Pattern STRUCK_BY_STYLE =
            Pattern.compile("text-decoration(?:-line)?: ?[\\w ]{0,20}line-through");

    private static final Set<String> STRIKING = Set.of("del", "s", "strike", "figcaption", "script", "style");

    /** The numbers of sources behind a sentence or a clause, "tall.[1][2]": they would join it to the next. */
    private static final Pattern CITED =
            Pattern.compile("(?<=[\\p{L}\\d)%]{2}[.,;!?])(?:\\[\\d{1,3}](?:\\([^()\\s]{1,500}\\))?)++(?=\\s|$)");

    /** The star of {@code logs/*} or {@code *.tmp}, unless a second one closes it within the word. */
    private static final Pattern WILDCARD =
            Pattern.compile("(?:(?<=[^*]/)\\*(?!\\p{L})|\\*(?=\\.[a-z\\d]{1,5}\\b))(?![^\\s*,\"]{1,200}(?<![/.])\\*)");

    private static final Pattern NUMBERED = Pattern.compile("#(?:[xX]([0-9a-fA-F]{1,5})|([0-9]{1,6}))");

    /** The words of such a picture say nothing of it. */
    private static final Pattern NAMED_AS_ITS_FILE =
            Pattern.compile("(?i)\\[[^\\[\\]\\n]{1,200}\\.(?:png|jpe?g|gif|webp|svg)]\\([^)\\n]{0,500}\\)");

    /** Nor do those that an editor fills in, unless a sentence goes on behind them. */
    private static final Pattern UNNAMED =
            Pattern.compile("\\[(?i:alt(?:[ _-]?text)?|(?:enter )?image description(?: here)?"
                    + "|(?:(?:pasted )?image[mn]?|img|pic(?:ture)?|photo|foto|bild|grafik|screen ?shot|bildschirmfoto|untitled)(?:[\\d _.:-]|at|[ap]m){0,40}+)"
                    + "]\\([^)\\n]{0,500}\\)(?![.,;]| \\p{Ll})");

    private static final Pattern NOTE_OF_WORDS =
            Pattern.compile("(?:(?<=[^\\s(][^\\s(]|[^\\s(] )|(?=..\\p{Lu}\\p{Ll}))\\^\\[\\S{1,60} .{0,60}?\\p{L}{2}");

    private static final Pattern ENDS_A_SENTENCE =
            Pattern.compile("(?:^|(?<word>[\\p{L}.]*)[.!?][\"'\u201D\u2019)]?)\\s*+$");

    private static final Pattern NEXT_SENTENCE = Pattern.compile("\\s++[*_]{0,3}\\p{Lu}");

    private static final Pattern RAISED = Pattern.compile("(?i)<sup(?: [^>\n]{1,200})?>([^\n]{1,200}?)</sup>");

    /** That of a wiki. One of several lines stays, for a blank line in its place would cut the sentence. */
    private static final Pattern FOOTNOTE = Pattern.compile("<ref(?: [^>/\n]{1,200})?>(?! )[^\n]{1,1000}?</ref>");

    /** Pandoc's, behind a link or a picture: {@code {width=20}}. */
    private static final Pattern ATTRIBUTES = Pattern.compile("\\{:? ?(?:[#.]|[\\w-]{1,30}=)[^}\n]{1,200}}");

    /** The names of embedded files that show something else than text. */
    private static final Pattern FILE =
            Pattern.compile("(?i).*\\.(?:png|jpe?g|gif|svg|webp|bmp|avif|mp3|wav|ogg|m4a|mp4|webm|mov|pdf|canvas)");

    /** Names with a stroke of their own: "TCP/IP", "2024/25", "km/h". */
    private static final Pattern NO_FOLDER =
            Pattern.compile("(?:\\d{1,4}/\\d{1,4}|\\p{Lu}{1,4}/\\p{Lu}{1,4}|\\p{Ll}{1,3}/\\p{Ll}{1,2})(?= |#|$)");

    /** An emphasis mark that may open: where it stands in the output. */
    private record Mark(char c, int length, int at) {}

    private final String text;
    private final StringBuilder out = new StringBuilder();
    private final Deque<Mark> open = new ArrayDeque<>();
    /** Where in the output a tag began to strike out; -1 when none does. */
    private int struckFrom = -1;

    private MarkdownInline(String text) {
        this.text = text;
    }

    static String plain(String text) {
        MarkdownInline reading = new MarkdownInline(text);
        int at = 0;
        while (at < text.length()) at = reading.step(at);
        return reading.out.toString();
    }

    /** Reads what starts at {@code at} and returns where to go on. */
    private int step(int at) {
        char c = text.charAt(at);
        int next = switch (c) {
            case '\\' -> escape(at);
            case '`' -> code(at);
            case '!' -> text.startsWith("[", at + 1) ? image(at + 1) : at;
            case '[' -> text.startsWith("[", at + 1) ? noteLink(at) : link(at);
            case '^' -> text.startsWith("[", at + 1) ? inlineNote(at) : at;
            case '<' -> tag(at);
            case '&' -> entity(at);
            case '{' -> template(at);
            case '*', '_', '~' -> emphasis(at, c);
            case '=' -> run(at, c) == 2 ? emphasis(at, c) : at;
            default -> at;
        };
        if (next > at) return next;
        out.append(c);
        return at + 1;
    }

    private int escape(int at) {
        if (at + 1 >= text.length()) return at;
        char next = text.charAt(at + 1);
        if (next == '\n') return at + 1;
        // An escaped bar stays escaped: it must not part the cells of a table.
        if (next == '|' || "\\`*_{}[]()#+-.!<>~&\"'$:/=^".indexOf(next) < 0) return at;
        out.append(next);
        return at + 2;
    }

    private int code(int at) {
        int length = run(at, '`');
        int last = Math.min(text.length(), at + length + LONGEST_SPAN);
        for (int i = at + length; i < last; i++) {
            if (text.charAt(i) != '`') continue;
            int closing = run(i, '`');
            if (closing == length) {
                out.append(text, at, i + closing);
                return i + closing;
            }
            i += closing - 1;
        }
        out.append(text, at, at + length);
        return at + length;
    }

    /** A link, image or footnote mark that starts with the bracket at {@code at}; {@code at} itself when it is none. */
    private int link(int at) {
        int close = closing(at, '[', ']');
        if (close < 0) return at;
        String label = text.substring(at + 1, close);
        if (label.startsWith("^")) return close + 1;
        Matcher cited = CITED.matcher(text).region(at, text.length()).useTransparentBounds(true);
        if (cited.lookingAt()) {
            keepLineBreaks(at, cited.end());
            return cited.end();
        }
        if (close + 1 >= text.length()) return at;
        char after = text.charAt(close + 1);
        int end = after == '(' ? closing(close + 1, '(', ')') : after == '[' ? closing(close + 1, '[', ']') : -1;
        if (end < 0) return at;
        boolean glued = at > 0 && Character.isLetterOrDigit(text.charAt(at - 1));
        // "a[i][j]" and "1998 [1][2]" are no links
        boolean numbered = label.matches("\\d{1,3}");
        if (after == '[' && (glued || numbered && text.substring(close + 2, end).matches("\\d{1,3}"))) return at;
        out.append(glued && numbered ? "[" + label + "]" : plain(label));
        keepLineBreaks(close + 1, end);
        Matcher attributes = ATTRIBUTES.matcher(text).region(end + 1, text.length());
        return attributes.lookingAt() ? attributes.end() : end + 1;
    }

    /**
     * A footnote of Obsidian or Pandoc in its place, {@code ^[its words]}: a sentence of its own behind a sentence, and an aside within one. Without a space
     * in it, or behind one letter and written small, it is an exponent or an expression.
     */
    private int inlineNote(int at) {
        int close = closing(at + 1, '[', ']');
        if (close < 0
                || !NOTE_OF_WORDS
                        .matcher(text)
                        .region(at, close)
                        .useTransparentBounds(true)
                        .lookingAt()) return at;
        String note = plain(text.substring(at + 2, close));
        boolean sentence = endsASentence()
                && (Assertion.closed(note)
                        || close + 1 == text.length()
                        || NEXT_SENTENCE
                                .matcher(text)
                                .region(close + 1, text.length())
                                .lookingAt());
        if (!out.isEmpty() && !Character.isWhitespace(out.charAt(out.length() - 1))) out.append(' ');
        if (sentence) out.append(note).append(Assertion.closed(note) ? "" : ".");
        else out.append('(').append(note.replaceFirst("\\.$", "")).append(')');
        return close + 1;
    }

    /** Whether what was read so far is nothing, or ends as a sentence does. */
    private boolean endsASentence() {
        Matcher end = ENDS_A_SENTENCE.matcher(out.substring(Math.max(0, out.length() - 16)));
        return end.find() && (end.group("word") == null || !Sentences.isAbbreviation(end.group("word")));
    }

    private int image(int at) {
        Matcher unnamed = NAMED_AS_ITS_FILE.matcher(text).region(at, text.length());
        if (unnamed.lookingAt() || unnamed.usePattern(UNNAMED).lookingAt()) return unnamed.end();
        int end = text.startsWith("[[", at) ? text.indexOf("]]", at, Math.min(text.length(), at + LONGEST_SPAN)) : -1;
        return end > 0 && FILE.matcher(target(text.substring(at + 2, end))).matches()
                ? end + 2
                : text.startsWith("[[", at) ? noteLink(at) : described(at);
    }

    /** The words of a picture. Where it stands before a sentence and is no part of one, they are closed, so that they do not become its beginning. */
    private int described(int at) {
        int from = out.length();
        boolean apart = endsASentence();
        int end = link(at);
        String words = out.substring(from).strip();
        if (apart
                && !words.isEmpty()
                // one word in the same line may be the first of a name
                && (words.indexOf(' ') > 0 || text.startsWith("\n", end))
                && Character.isLetterOrDigit(words.codePointBefore(words.length()))
                && NEXT_SENTENCE.matcher(text).region(end, text.length()).lookingAt())
            out.insert(out.indexOf(words, from) + words.length(), '.');
        return end;
    }

    /** {@code [[Folder/Note#Part|as it is called here]]}. */
    private int noteLink(int at) {
        int end = text.indexOf("]]", at, Math.min(text.length(), at + LONGEST_SPAN));
        if (end < 0) return link(at);
        String inside = text.substring(at + 2, end);
        if (inside.isBlank() || inside.indexOf('\n') >= 0 || inside.indexOf('[') >= 0) return link(at);
        int alias = inside.indexOf('|');
        if (alias >= 0) out.append(plain(inside.substring(alias + 1)));
        else out.append(target(inside).replaceFirst("^#", "").replace("#", ", "));
        return end + 2;
    }

    /** The note or file that a link names, without its folder and without what the link is called here. */
    private static String target(String inside) {
        int alias = inside.indexOf('|');
        String path = (alias < 0 ? inside : inside.substring(0, alias))
                .replaceFirst("\\\\$", "")
                .strip();
        int part = path.indexOf('#');
        int folder = NO_FOLDER.matcher(path).lookingAt() ? -1 : path.lastIndexOf('/', part < 0 ? path.length() : part);
        return path.substring(folder + 1).replaceAll("#\\^.*$", "");
    }

    private int tag(int at) {
        int end = text.indexOf('>', at, Math.min(text.length(), at + LONGEST_SPAN));
        if (end < 0) return at;
        String inside = text.substring(at + 1, end);
        if (inside.matches("[a-zA-Z][a-zA-Z0-9+.-]*:[^\\s<]*|[^\\s<@]+@[^\\s<@]+")) {
            out.append(inside);
            return end + 1;
        }
        String name = inside.replaceFirst("(?s)^/?([a-zA-Z0-9-]*).*$", "$1").toLowerCase(Locale.ROOT);
        if (!TAGS.contains(name) && !isTag(inside, name, end)) return at;
        Matcher raised = RAISED.matcher(text).region(at, text.length());
        if (raised.lookingAt()) {
            out.append(Superscript.behind(out, plain(raised.group(1))));
            return raised.end();
        }
        Matcher footnote = FOOTNOTE.matcher(text).region(at, text.length());
        if (footnote.lookingAt()) return footnote.end();
        int close = inside.contains("line-through")
                ? text.indexOf("</" + name + ">", end, Math.min(text.length(), end + LONGEST_SPAN))
                : -1;
        if (close >= 0 && STRUCK_BY_STYLE.matcher(inside).find()) {
            keepLineBreaks(at, close);
            return close;
        }
        if (STRIKING.contains(name)) strike(!inside.startsWith("/"));
        if (name.equals("br")) out.append(' ');
        keepLineBreaks(at, end);
        return end + 1;
    }

    /** Whether {@code <inside>} is a tag of some program, and no {@code <name>} in whose place something belongs. */
    private boolean isTag(String inside, String name, int end) {
        if (name.isEmpty() || name.startsWith("-")) return false;
        if (inside.startsWith("/") || inside.endsWith("/") || inside.indexOf("=\"") > 0) return true;
        int close = text.indexOf("</" + inside + ">", end, Math.min(text.length(), end + LONGEST_SPAN));
        return close >= 0;
    }

    /** {@code {% hint %}} and {@code {{< note >}}}, by which programs for manuals mark text. */
    private int template(int at) {
        String closing =
                text.startsWith("{%", at) ? "%}" : text.startsWith("{{<", at) || text.startsWith("{{%", at) ? "}}" : "";
        int end = closing.isEmpty() ? -1 : text.indexOf(closing, at, Math.min(text.length(), at + LONGEST_SPAN));
        if (end < 0) return at;
        if (closing.equals("}}")) out.append(Shortcodes.inPlaceOf(text, at, end + closing.length()));
        keepLineBreaks(at, end);
        return end + closing.length();
    }

    private void strike(boolean begins) {
        if (begins) struckFrom = out.length();
        else if (struckFrom >= 0 && struckFrom <= out.length()) drop(struckFrom);
        if (!begins) struckFrom = -1;
    }

    /** Takes back the output from {@code from} on, except for its line breaks. */
    private void drop(int from) {
        long breaks = out.substring(from).chars().filter(c -> c == '\n').count();
        out.setLength(from);
        out.append("\n".repeat((int) breaks));
    }

    private int entity(int at) {
        int end = text.indexOf(';', at, Math.min(text.length(), at + LONGEST_ENTITY));
        if (end < 0) return at;
        String name = text.substring(at + 1, end);
        String character = Entities.isNamedEntity(name)
                ? Entities.getByName(name).replace('\u00A0', ' ').replace('\n', ' ')
                : numbered(name);
        if (character == null) return at;
        // a bar must not part the cells of a table
        out.append(character.equals("|") ? "\\|" : character);
        return end + 1;
    }

    /** The character of {@code #x20} or {@code #8211}; null for another name, and for a character that no text has. */
    private static @Nullable String numbered(String name) {
        Matcher number = NUMBERED.matcher(name);
        if (!number.matches()) return null;
        int c = number.group(1) == null ? Integer.parseInt(number.group(2)) : Integer.parseInt(number.group(1), 16);
        boolean text = Character.isDefined(c) && !Character.isISOControl(c) && !(c >= 0xD800 && c < 0xE000);
        return text ? Character.toString(c) : null;
    }

    /** Emphasis marks stand outside words: {@code snake_case} and {@code 2*3} have none. */
    private int emphasis(int at, char c) {
        int length = run(at, c);
        int end = at + length;
        boolean wordBefore = at > 0 && Character.isLetterOrDigit(text.charAt(at - 1));
        boolean wordAfter = end < text.length() && Character.isLetterOrDigit(text.charAt(end));
        boolean closes = !wordAfter && at > 0 && !Character.isWhitespace(text.charAt(at - 1));
        boolean opens = !wordBefore && end < text.length() && !Character.isWhitespace(text.charAt(end));
        // one tilde also stands for "about", a home folder and alternating current: it strikes out only all of a text
        if (c == '~' && length == 1) {
            opens &= at == 0 && wordAfter && Character.isLetter(text.charAt(end));
            closes &= end == text.length();
        }
        if (c == '*'
                && length == 1
                && WILDCARD.matcher(text)
                        .region(at, text.length())
                        .useTransparentBounds(true)
                        .lookingAt()) opens = false;
        if (closes && close(c, length)) return end;
        if (opens && open.size() < DEEPEST_EMPHASIS) open.push(new Mark(c, length, out.length()));
        out.append(text, at, end);
        return end;
    }

    /** Takes the last open mark like this one out of the output; marks opened after it were none. */
    private boolean close(char c, int length) {
        Iterator<Mark> marks = open.iterator();
        while (marks.hasNext()) {
            Mark mark = marks.next();
            if (mark.c() != c || mark.length() != length) continue;
            if (c == '~' && length <= 2) drop(mark.at());
            else out.delete(mark.at(), mark.at() + length);
            while (!open.pop().equals(mark)) {
                // Pops this mark and all above it.
            }
            return true;
        }
        return false;
    }

    private int closing(int at, char opening, char closing) {
        int depth = 0;
        int last = Math.min(text.length(), at + LONGEST_SPAN);
        for (int i = at; i < last; i++) {
            char c = text.charAt(i);
            if (c == '\\') i++;
            else if (c == opening) depth++;
            else if (c == closing && --depth == 0) return i;
        }
        return -1;
    }

    private void keepLineBreaks(int from, int to) {
        for (int i = from; i < to; i++) if (text.charAt(i) == '\n') out.append('\n');
    }

    private int run(int at, char c) {
        int end = at;
        while (end < text.length() && text.charAt(end) == c) end++;
        return end - at;
    }
}
