package dev.darm.cli.conversion;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;

/** The part of a mail that its sender wrote for it: without quoted mails, the lines that lead them in, and the signature. In plain text a quoted question becomes the heading of its reply. */
final class MailReply {

    private static final Pattern LEADS_IN = Pattern.compile(
            "(?i).*\\b(?:wrote|schrieb(?: .{0,80})?|a écrit|escribió|ha scritto|escreveu|schreef(?: .{0,80})?|skrev(?: .{0,80})?)\\s*:\\s*$");
    private static final Pattern DATED = Pattern.compile("(?:On|Am|Le|El|Il|Em|Op|Den) |\\d");
    private static final Pattern SUBJECT = Pattern.compile("(?i)^(?:subject|betreff|objet|asunto|oggetto)\\s?:");
    private static final String FORWARDED = "forwarded message|weitergeleitete nachricht";
    private static final Pattern OLDER_MAIL = Pattern.compile(
            "(?i)^\\s*(?:-{2,}\\s*(?:original message|ursprüngliche nachricht|message d'origine|mensaje original|"
                    + FORWARDED + ")\\s*-{2,}|_{20,})\\s*$");
    private static final Pattern PASSED_ON = Pattern.compile("(?i)^\\s*-{2,}\\s*(?:" + FORWARDED + ")\\s*-{2,}\\s*$");
    private static final Pattern FIELD = Pattern.compile("^[\\p{L}-]{2,14}:\\s.*");
    private static final Pattern HEADER = Pattern.compile("(?i)^\\*?(?:from|von|de|da)\\s?:.*");
    private static final Pattern MORE_HEADER = Pattern.compile(
            "(?i)^\\*?(?:sent|date|gesendet|datum|envoyé|enviado|inviato|to|an|subject|betreff)\\s?:.*");
    private static final Pattern DEVICE = Pattern.compile(
            "(?i)^(?:to unsubscribe(?:[,:]| from | send | visit | click | please ).{0,200}|you received this message because .{0,120}|sent from my |von meinem .* gesendet|get outlook for |envoyé de mon ).{0,60}$");
    private static final Pattern RULE = Pattern.compile("^\\s*[-=_*~]{2,}\\s*$");

    private static final Pattern LAST_QUESTION =
            Pattern.compile("(?:^|[.!?] )([\\p{Lu}¿](?:[^.!?]|\\.(?=\\S)){8,160}+\\?)[ .]*+$");

    /** Begins a line that stands for a quotation, with its question if it has one; no line of a mail has a line end in it. */
    private static final String ANSWERED = "\n";

    private static final int LINES_OF_A_QUESTION = 5;
    private static final int LONGEST_LEAD_IN_LINES = 3;
    private static final int LONGEST_LEAD_IN = 200;

    /** The elements that mail programs put quoted mails and signatures into. */
    private static final String QUOTES =
            "blockquote[type=cite], .gmail_quote, .gmail_signature, .moz-signature, .moz-cite-prefix,"
                    + " .yahoo_quoted, .protonmail_quote, .protonmail_signature_block";

    private static final String FROM_HERE_ON =
            "#divRplyFwdMsg, #appendonsend, #mail-editor-reference-message-container";

    private MailReply() {}

    /** The new text of a mail in plain text, as Markdown, with a mail that it passes on; all of it when it has no new text. */
    static String ofPlain(String text, boolean flowed) {
        List<String> lines = text.lines().toList();
        int mark = 0;
        while (mark < lines.size() && !OLDER_MAIL.matcher(lines.get(mark)).matches() && !header(lines, mark)) mark++;
        if (mark == lines.size() || !PASSED_ON.matcher(lines.get(mark)).matches()) return own(lines, flowed);
        int body = mark + 1;
        while (body < lines.size() && FIELD.matcher(lines.get(body)).matches()) body++;
        String origin = origin(lines.subList(mark + 1, body));
        return (written(newest(lines), flowed) + (origin.isEmpty() ? "" : "\n\n## " + origin) + "\n\n"
                        + own(lines.subList(body, lines.size()), flowed))
                .strip();
    }

    /** Who wrote a mail that is passed on, and when: as a heading that is the date of what it says. */
    private static String origin(List<String> fields) {
        return fields.stream()
                .filter(field -> field.matches("(?i)(?:from|von|date|datum):.*"))
                .map(field -> field.substring(field.indexOf(':') + 1)
                        .replaceFirst("<.*", "")
                        .strip())
                .collect(Collectors.joining(", "));
    }

    private static String own(List<String> lines, boolean flowed) {
        String reply = written(newest(lines), flowed);
        return reply.isBlank() ? written(lines, flowed) : reply;
    }

    private static List<String> newest(List<String> lines) {
        List<String> kept = new ArrayList<>();
        boolean answering = false;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (line.stripTrailing().equals("--") || OLDER_MAIL.matcher(line).matches() || header(lines, i)) break;
            if (line.startsWith(">")) {
                dropLeadIn(kept);
                int from = i;
                while (i + 1 < lines.size() && lines.get(i + 1).startsWith(">")) i++;
                String question = question(lines.subList(from, i + 1));
                if (answering || !question.isEmpty()) kept.add(ANSWERED + question);
                answering = !question.isEmpty();
            } else if (!DEVICE.matcher(line.strip()).matches()) {
                kept.add(line);
            }
        }
        // a whole mail that is quoted at the end may end with a question too
        while (!kept.isEmpty() && (kept.getLast().isBlank() || kept.getLast().startsWith(ANSWERED))) kept.removeLast();
        return kept;
    }

    /** The question with which {@code quoted} ends; empty for none. What else it says is the other mail's to say. */
    private static String question(List<String> quoted) {
        String text = quoted.subList(Math.max(0, quoted.size() - LINES_OF_A_QUESTION), quoted.size()).stream()
                .map(line -> line.substring(1).strip())
                .map(line -> line.isEmpty() || line.startsWith(">") ? "." : line)
                .collect(Collectors.joining(" "));
        Matcher last = LAST_QUESTION.matcher(text);
        return last.find() ? last.group(1) : "";
    }

    /** The block of headers that Outlook puts above the mail that is answered. */
    private static boolean header(List<String> lines, int at) {
        return HEADER.matcher(lines.get(at)).matches()
                && at + 2 < lines.size()
                && MORE_HEADER.matcher(lines.get(at + 1)).matches()
                && MORE_HEADER.matcher(lines.get(at + 2)).matches();
    }

    /** "On … Marta wrote:", which may be broken into several lines. */
    private static void dropLeadIn(List<String> kept) {
        int end = kept.size();
        while (end > 0 && kept.get(end - 1).isBlank()) end--;
        if (end == 0 || !LEADS_IN.matcher(kept.get(end - 1)).matches()) return;
        int from = end - 1;
        while (from > 0
                && end - from < LONGEST_LEAD_IN_LINES
                && !kept.get(from - 1).isBlank()) from--;
        kept.subList(from, kept.size()).clear();
    }

    private static String written(List<String> lines, boolean flowed) {
        StringBuilder text = new StringBuilder();
        boolean joins = false;
        for (String line : lines) {
            if (line.startsWith(ANSWERED)) {
                text.append("\n\n## ")
                        .append(MarkdownText.escaped(line.substring(ANSWERED.length())))
                        .append('\n');
                joins = false;
                continue;
            }
            if (RULE.matcher(line).matches() || OLDER_MAIL.matcher(line).matches()) {
                text.append("\n\n");
                joins = false;
                continue;
            }
            // a line that goes on ends with a space (RFC 3676)
            String words = flowed && line.startsWith(" ") ? line.substring(1) : line;
            if (joins) text.append(words);
            else text.append('\n').append(words.matches("#{1,6}\\s.*") ? "\\" + words : words);
            joins = flowed && words.endsWith(" ");
        }
        return text.toString()
                .replaceAll("[ \t]+\n", "\n")
                .replaceAll("\n{3,}", "\n\n")
                .strip();
    }

    /** @param reply whether the mail answers another; in one that passes a mail on, that is what matters */
    static void removeQuotes(Document page, boolean reply) {
        page.select(QUOTES)
                .not(":has(> .gmail_attr:matches((?i)-- (" + FORWARDED + ") --))")
                .remove();
        page.select(".gmail_attr").forEach(fields -> {
            List<String> lines = fields.wholeText().lines().toList();
            fields.tagName("h2").text(origin(lines));
        });
        for (Element quote : page.select("blockquote")) {
            Element before = quote.previousElementSibling();
            if (before == null
                    || before.text().length() > LONGEST_LEAD_IN
                    || !DATED.matcher(before.text()).lookingAt()
                    || !LEADS_IN.matcher(before.text()).matches()) continue;
            before.remove();
            quote.remove();
        }
        Element older = page.selectFirst(FROM_HERE_ON);
        if (older == null && reply)
            older = page.select("p, div").stream()
                    .filter(MailReply::isHeader)
                    .findFirst()
                    .orElse(null);
        for (Element at = older; at != null && at != page.body(); at = at.parent())
            while (at.nextSibling() instanceof Node behind) behind.remove();
        if (older != null) older.remove();
    }

    private static boolean isHeader(Element block) {
        if (block.selectFirst("> br, > * > br") == null) return false;
        List<String> lines = block.wholeText()
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .toList();
        return !lines.isEmpty() && header(lines, 0) && lines.stream().anyMatch(SUBJECT.asPredicate());
    }
}
