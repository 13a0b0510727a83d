package dev.darm.cli.conversion;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jspecify.annotations.Nullable;

/** The part of a mail that its sender wrote for it: without quoted mails, the lines that lead them in, and the signature. In plain text a quoted question becomes the heading of its reply. */
final class MailReply {

    private static final Pattern LEADS_IN = Pattern.compile(
            "(?i).*\\b(?:wrote|schrieb(?: .{0,80})?|a écrit|escribió|ha scritto|escreveu|schreef(?: .{0,80})?|skrev(?: .{0,80})?)\\s*:\\s*$");
    private static final Pattern DATED = Pattern.compile("(?:On|Am|Le|El|Il|Em|Op|Den) |\\d");
    private static final Pattern SUBJECT =
            Pattern.compile("(?i)^\\*?(?:subject|betreff|objet|sujet|asunto|oggetto)\\s?:");
    private static final Pattern SENT = Pattern.compile("(?i)^\\*?(?:sent|gesendet|envoyé|enviado|inviato)\\s?:");
    private static final String FORWARDED =
            "forwarded message|weitergeleitete nachricht|message transféré|mensaje reenviado";
    private static final Pattern OLDER_MAIL = Pattern.compile(
            "(?i)^\\s*(?:-{2,}\\s*(?:original message|ursprüngliche nachricht|message d'origine|mensaje original|"
                    + FORWARDED + ")\\s*-{2,}|_{20,})\\s*$");
    private static final Pattern PASSED_ON = Pattern.compile("(?i)^\\s*-{2,}\\s*(?:" + FORWARDED + ")\\s*-{2,}\\s*$");

    /** Apple's, which may stand in the quotation that it begins. */
    private static final Pattern PASSED_ON_BELOW = Pattern.compile(
            "(?i)^>?\\s*(?:(?:begin )?forwarded message|anfang der weitergeleiteten nachricht|début du message (?:réexpédié|transféré)"
                    + "|inicio del mensaje reenviado)\\s?:\\s*$");

    private static final Pattern FIELD = Pattern.compile("^\\*?[\\p{L}-]{1,14}(?: (?:à|el|an))?\\s?:\\*?\\s.*");

    /** The rest of a list of recipients that is too long for one line. */
    private static final Pattern MORE_RECIPIENTS = Pattern.compile(".*@[^@\\s]+[>;,]\\s*");

    private static final Pattern HEADER = Pattern.compile("(?i)^\\*?(?:from|von|de|da)\\s?:.*");
    private static final Pattern MORE_HEADER = Pattern.compile(
            "(?i)^\\*?(?:sent|date|gesendet|datum|envoyé|enviado|inviato|fecha|to|an|para|à|À|subject|betreff)\\s?:.*");
    private static final Pattern DEVICE = Pattern.compile(
            "(?i)^(?:-++ next part -++|an? .{1,40} was scrubbed\\.\\.\\.|url: <https?://\\S{1,200}/attachments/\\S{1,200}>|to unsubscribe(?:[,:]| from | send | visit | click | please ).{0,200}|you received this message because .{0,120}|sent from my |von meinem .* gesendet|get outlook for |envoyé de mon ).{0,60}$");
    private static final Pattern RULE = Pattern.compile("^\\s*[-=_*~]{2,}\\s*$");

    private static final Pattern LAST_QUESTION =
            Pattern.compile("(?:^|[.!?] )([\\p{Lu}¿](?:[^.!?]|\\.(?=\\S)){8,160}+\\?)[ .]*+$");

    /** Begins a line that stands for a quotation, with its question if it has one; no line of a mail has a line end in it. */
    private static final String ANSWERED = "\n";

    private static final int LINES_OF_A_QUESTION = 5;
    private static final int LONGEST_LEAD_IN_LINES = 3;
    private static final int LONGEST_LEAD_IN = 200;
    private static final int LONGEST_HEADER = 12;

    /** Of one mail within the other. */
    private static final int MOST_FORWARDS = 8;

    /** The elements that mail programs put quoted mails and signatures into. */
    private static final String QUOTES =
            "blockquote[type=cite], .gmail_quote, .gmail_signature, .moz-signature, .moz-cite-prefix,"
                    + " .yahoo_quoted, .protonmail_quote, .protonmail_signature_block";

    private static final String FROM_HERE_ON =
            "#divRplyFwdMsg, #appendonsend, #mail-editor-reference-message-container";

    private MailReply() {}

    /** Why a mail was written, as its subject tells. */
    enum Kind {
        NEW,
        REPLY,
        FORWARD;

        static Kind of(String subject) {
            if (subject.matches("(?is)(?:re|aw|antw|sv)\\s*:.*")) return REPLY;
            return subject.matches("(?is)(?:fwd?|wg|tr|rv)\\s*:.*") ? FORWARD : NEW;
        }
    }

    /** The new text of a mail in plain text, as Markdown, with a mail that it passes on; all of it when it has no new text. */
    static String ofPlain(String text, boolean flowed, Kind kind) {
        return ofPlain(text.replace('\u00A0', ' ').lines().toList(), flowed, kind, MOST_FORWARDS);
    }

    private static String ofPlain(List<String> lines, boolean flowed, Kind kind, int forwards) {
        int mark = 0;
        while (mark < lines.size() && !beginsAnother(lines, mark, kind)) mark++;
        if (mark == lines.size() || forwards == 0) return own(lines, flowed);
        String note = written(newest(lines.subList(0, mark)), flowed);
        boolean marked = PASSED_ON.matcher(lines.get(mark)).matches()
                || PASSED_ON_BELOW.matcher(lines.get(mark)).matches();
        if (!marked && kind != Kind.FORWARD && (kind == Kind.REPLY || !note.isBlank())) return own(lines, flowed);
        List<String> older = unquoted(lines.subList(header(lines, mark) ? mark : mark + 1, lines.size()));
        int body = 0;
        while (body < older.size()
                && (FIELD.matcher(older.get(body)).matches()
                        || body > 0 && MORE_RECIPIENTS.matcher(older.get(body)).matches())) body++;
        List<String> fields = older.subList(0, body);
        String origin = origin(fields);
        if (origin.isEmpty())
            return marked || kind == Kind.FORWARD ? (note + "\n\n" + own(older, flowed)).strip() : own(lines, flowed);
        String said = ofPlain(older.subList(body, older.size()), flowed, kind(fields), forwards - 1);
        return (note + "\n\n## " + origin + "\n\n" + said).strip();
    }

    private static Kind kind(List<String> fields) {
        return fields.stream()
                .filter(SUBJECT.asPredicate())
                .map(subject -> Kind.of(subject.substring(subject.indexOf(':') + 1)
                        .replace("*", "")
                        .strip()))
                .findFirst()
                .orElse(Kind.NEW);
    }

    private static boolean beginsAnother(List<String> lines, int at, Kind kind) {
        // a reply quotes the line with which the mail that it answers passed another on
        String line = kind == Kind.FORWARD ? lines.get(at).replaceFirst("^> ?", "") : lines.get(at);
        boolean below = PASSED_ON_BELOW.matcher(line).matches() && !line.startsWith(">");
        return below || OLDER_MAIL.matcher(line).matches() || header(lines, at);
    }

    /** From the first line with words on, and with one mark of quotation less where that has one. */
    private static List<String> unquoted(List<String> lines) {
        List<String> rest =
                lines.stream().dropWhile(line -> line.matches(">?\\s*")).toList();
        if (rest.isEmpty() || !rest.getFirst().startsWith(">")) return rest;
        return rest.stream().map(line -> line.replaceFirst("^> ?", "")).toList();
    }

    /** Who wrote a mail that is passed on, and when: as a heading that is the date of what it says. */
    private static String origin(List<String> fields) {
        return fields.stream()
                .map(field -> field.replace("*", "").strip())
                .filter(field -> field.matches("(?i)(?:from|von|de|date|datum|fecha)\\s?:.*")
                        || SENT.matcher(field).find())
                .map(field -> field.substring(field.indexOf(':') + 1)
                        .replaceFirst("<.*|\\[mailto:.*", "")
                        .strip())
                .filter(value -> !value.isEmpty())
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

    /** The block of headers that Outlook puts above the mail that is answered; a ticket has "From", "To" and "Date" too. */
    private static boolean header(List<String> lines, int at) {
        return HEADER.matcher(lines.get(at)).matches()
                && at + 2 < lines.size()
                && MORE_HEADER.matcher(lines.get(at + 1)).matches()
                && MORE_HEADER.matcher(lines.get(at + 2)).matches()
                && lines.subList(at, Math.min(lines.size(), at + LONGEST_HEADER)).stream()
                        .anyMatch(SUBJECT.asPredicate().or(SENT.asPredicate()));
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

    /** Of a mail that passes another on, that one stays, below a heading that tells whose it is. */
    static void removeQuotes(Document page, Kind kind) {
        String passesOn = ":has(> .gmail_attr:matches((?i)-- (" + FORWARDED + ") --))";
        // replies between the quotes stand within Gmail's frame around them, behind the line that leads them in
        for (Element frame :
                page.select("div.gmail_quote:has(> blockquote.gmail_quote)").not(passesOn)) {
            List<Node> all = List.copyOf(frame.childNodes());
            List<Node> above =
                    all.stream().takeWhile(node -> !node.nameIs("blockquote")).toList();
            String lead = above.stream()
                    .map(node -> node instanceof Element element ? element.text() : node.nodeValue())
                    .collect(Collectors.joining(" "))
                    .strip();
            if (lead.length() > LONGEST_LEAD_IN
                    || !lead.isEmpty() && !LEADS_IN.matcher(lead).matches()) continue;
            frame.empty().removeClass("gmail_quote");
            all.subList(above.size(), all.size()).forEach(frame::appendChild);
        }
        page.select(QUOTES).not(passesOn).remove();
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
        Kind last = kind;
        for (int left = page.selectFirst(".gmail_attr") == null ? MOST_FORWARDS : 0;
                left > 0 && last == Kind.FORWARD;
                left--) {
            Element header = firstHeader(page);
            // one that holds the mail's text as well must not lose it
            if (header == null || !lines(header).stream().allMatch(FIELD.asMatchPredicate())) break;
            List<String> fields = lines(header);
            last = kind(fields);
            header.parents().removeAttr("id");
            page.select("#appendonsend").removeAttr("id");
            header.removeAttr("id").tagName("h2").text(origin(fields));
        }
        Element older = page.selectFirst(FROM_HERE_ON);
        if (older == null && last == Kind.REPLY) older = firstHeader(page);
        for (Element at = older; at != null && at != page.body(); at = at.parent())
            while (at.nextSibling() instanceof Node behind) behind.remove();
        if (older != null) older.remove();
    }

    private static @Nullable Element firstHeader(Document page) {
        return page.select("p, div").stream()
                .filter(MailReply::isHeader)
                .findFirst()
                .orElse(null);
    }

    private static List<String> lines(Element block) {
        return block.wholeText()
                .lines()
                .map(line -> line.replace('\u00A0', ' ').strip())
                .filter(line -> !line.isEmpty())
                .toList();
    }

    private static boolean isHeader(Element block) {
        if (block.selectFirst("> br, > * > br") == null) return false;
        List<String> lines = lines(block);
        return !lines.isEmpty() && header(lines, 0) && lines.stream().anyMatch(SUBJECT.asPredicate());
    }
}
