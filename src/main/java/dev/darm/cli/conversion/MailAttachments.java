package dev.darm.cli.conversion;

import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.regex.Pattern;
import org.apache.james.mime4j.codec.DecodeMonitor;
import org.apache.james.mime4j.codec.DecoderUtil;
import org.apache.james.mime4j.dom.Entity;
import org.apache.james.mime4j.dom.Message;
import org.apache.james.mime4j.dom.Multipart;
import org.apache.james.mime4j.dom.SingleBody;
import org.apache.james.mime4j.dom.field.ContentTypeField;

/** Finds the {@link Attachments} of a mail; signatures and the pictures of its layout are none. */
final class MailAttachments {

    private static final Pattern NO_CONTENT =
            Pattern.compile("application/(?:(?:x-)?(?:pgp|pkcs7)-signature|pgp-keys|applefile)|message/.*");

    private final Attachments found = new Attachments();

    private MailAttachments() {}

    static Attachments of(Message mail) throws IOException {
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
            found.add(file, in.readNBytes(Attachment.LARGEST + 1));
        }
    }

    private static String name(Entity entity) {
        String given = entity.getFilename();
        if (given == null
                && entity.getHeader() != null
                && entity.getHeader().getField("Content-Type") instanceof ContentTypeField type)
            given = type.getParameter("name");
        return DecoderUtil.decodeEncodedWords(given == null ? "" : given, DecodeMonitor.SILENT);
    }
}
