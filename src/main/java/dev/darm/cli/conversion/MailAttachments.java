package dev.darm.cli.conversion;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.james.mime4j.codec.DecodeMonitor;
import org.apache.james.mime4j.codec.DecoderUtil;
import org.apache.james.mime4j.dom.Entity;
import org.apache.james.mime4j.dom.Message;
import org.apache.james.mime4j.dom.Multipart;
import org.apache.james.mime4j.dom.SingleBody;
import org.apache.james.mime4j.dom.field.ContentTypeField;

/** The files within one mail. Documents are read; the others are named as left out, but for signatures and the pictures of its layout. */
final class MailAttachments {

    /** Attached plain text and web pages are mostly logs, patches and the footers of lists. */
    private static final Set<FileFormat> READ =
            EnumSet.of(FileFormat.PDF, FileFormat.DOCX, FileFormat.XLSX, FileFormat.PPTX, FileFormat.OPEN_DOCUMENT);

    private static final Pattern NO_CONTENT =
            Pattern.compile("application/(?:(?:x-)?(?:pgp|pkcs7)-signature|pgp-keys|applefile)|message/.*");

    private static final int LONGEST_NAME = 100;

    private final List<Converted> found = new ArrayList<>();
    private final Set<String> names = new HashSet<>();

    private MailAttachments() {}

    static List<Converted> of(Message mail) throws IOException {
        MailAttachments looking = new MailAttachments();
        looking.within(mail);
        return looking.found;
    }

    private void within(Entity entity) throws IOException {
        switch (entity.getBody()) {
            case Multipart parts -> {
                for (Entity part : parts.getBodyParts()) within(part);
            }
            case Message passedOn -> within(passedOn);
            case SingleBody body when isFile(entity) -> take(name(entity), body);
            case null, default -> {}
        }
    }

    /** Apple's program calls a document "inline" too. */
    private static boolean isFile(Entity entity) {
        String type = String.valueOf(entity.getMimeType()).toLowerCase(Locale.ROOT);
        if (NO_CONTENT.matcher(type).matches()) return false;
        return "attachment".equalsIgnoreCase(entity.getDispositionType())
                || !type.startsWith("text/") && !type.startsWith("image/");
    }

    private void take(String file, SingleBody body) throws IOException {
        try (InputStream in = body.getInputStream()) {
            byte[] bytes = in.readNBytes(Attachment.LARGEST + 1);
            Optional<FileFormat> format = FileFormat.of(
                            file, Arrays.copyOf(bytes, Math.min(bytes.length, FileFormat.START_BYTES)))
                    .filter(READ::contains);
            if (format.isEmpty()) {
                found.add(new Omission(Omission.Kind.ATTACHMENT, file));
                return;
            }
            String own = file;
            for (int again = 2; !names.add(own); again++) own = again + "/" + file;
            Attachment attachment = new Attachment("#attachments/" + own, format.get(), bytes);
            found.add(
                    bytes.length > Attachment.LARGEST
                            ? attachment.unread("it is larger than " + TextSink.size(Attachment.LARGEST))
                            : attachment);
        }
    }

    /** Without what would part the name of a document, and with its ending. */
    private static String name(Entity entity) {
        String given = entity.getFilename();
        if (given == null
                && entity.getHeader() != null
                && entity.getHeader().getField("Content-Type") instanceof ContentTypeField type)
            given = type.getParameter("name");
        String name = DecoderUtil.decodeEncodedWords(given == null ? "" : given, DecodeMonitor.SILENT)
                .replaceAll("[\\p{C}\\s/\\\\#]+", " ")
                .strip();
        int surplus = name.codePointCount(0, name.length()) - LONGEST_NAME;
        return name.isEmpty() ? "unnamed" : name.substring(name.offsetByCodePoints(0, Math.max(0, surplus)));
    }
}
