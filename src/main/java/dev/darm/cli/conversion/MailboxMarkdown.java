package dev.darm.cli.conversion;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A file of many mails, a text each, named after its day and message id: when a mail goes or comes, the others keep their names. Mails
 * begin at lines with {@code From } behind an empty one (RFC 4155, and what programs write).
 */
final class MailboxMarkdown {

    /** Of a mail so many bytes are read; what is behind them are attachments. */
    private static final int LONGEST_MAIL = 48 << 20;

    private static final byte[] FROM = "From ".getBytes(StandardCharsets.US_ASCII);

    private static final int LONGEST_HEAD = 1 << 16;

    /** Spam, drafts and what was deleted, as Gmail's export, Thunderbird and mutt mark them: none is what somebody has told. */
    private static final Pattern DISCARDED = Pattern.compile(
            "(?m)^(?:X-Gmail-Labels: (?:[^\\r\\n]*,)?(?:Spam|Trash|Bin|Drafts?|Papierkorb|Corbeille|Papelera|Brouillons?|Borradores)(?:,|$)"
                    + "|X-Mozilla-Status: \\p{XDigit}{3}[89a-fA-F]$|X-Status: [A-Z]*D)");

    private final TextSink out;
    private final ByteArrayOutputStream mail = new ByteArrayOutputStream();
    private final Set<String> names = new HashSet<>();

    private MailboxMarkdown(TextSink out) {
        this.out = out;
    }

    static void read(Path file, TextSink out) throws IOException, NotConverted {
        MailboxMarkdown reading = new MailboxMarkdown(out);
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file), 1 << 16)) {
            reading.lines(in);
        }
        if (reading.names.isEmpty())
            throw new NotConverted("it holds no mail with a text, other than spam, drafts and deleted ones");
    }

    private void lines(InputStream in) throws IOException, NotConverted {
        ByteArrayOutputStream line = new ByteArrayOutputStream(256);
        boolean afterEmpty = true;
        for (int b = in.read(); ; b = in.read()) {
            if (b >= 0 && line.size() < LONGEST_MAIL) line.write(b);
            if (b >= 0 && b != '\n') continue;
            byte[] bytes = line.toByteArray();
            line.reset();
            if (afterEmpty && startsWith(bytes, FROM)) finish();
            else append(bytes);
            afterEmpty = bytes.length == 1 || bytes.length == 2 && bytes[0] == '\r';
            if (b < 0) break;
        }
        finish();
    }

    /** Lines of a text that begin with "From " were written with a mark before them. */
    private void append(byte[] line) {
        int marks = 0;
        while (marks < line.length && line[marks] == '>') marks++;
        boolean marked = marks > 0
                && line.length > marks + FROM.length
                && new String(line, marks, FROM.length, StandardCharsets.US_ASCII).equals("From ");
        if (mail.size() + line.length <= LONGEST_MAIL) mail.write(line, marked ? 1 : 0, line.length - (marked ? 1 : 0));
    }

    private void finish() throws IOException, NotConverted {
        byte[] bytes = mail.toByteArray();
        mail.reset();
        if (new String(bytes, 0, Math.min(bytes.length, 64), StandardCharsets.ISO_8859_1).isBlank()) return;
        if (isDiscarded(bytes)) {
            out.pass(new Omission(Omission.Kind.DISCARDED_MAIL, ""));
            return;
        }
        MailMarkdown read = MailMarkdown.of(bytes);
        if (!read.isEmpty() && names.add(read.id())) read.write("#" + read.id(), out);
    }

    private static boolean isDiscarded(byte[] mail) {
        String head = new String(mail, 0, Math.min(mail.length, LONGEST_HEAD), StandardCharsets.UTF_8);
        return DISCARDED.matcher(head.split("\\r?\\n\\r?\\n", 2)[0]).find();
    }

    private static boolean startsWith(byte[] line, byte[] start) {
        if (line.length < start.length) return false;
        for (int i = 0; i < start.length; i++) if (line[i] != start[i]) return false;
        return true;
    }
}
