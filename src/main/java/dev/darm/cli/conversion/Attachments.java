package dev.darm.cli.conversion;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The files within one mail or note. Documents are read; the others are named as left out. */
final class Attachments {

    /** Attached plain text and web pages are mostly logs, patches and the footers of lists. */
    private static final Set<FileFormat> READ = EnumSet.of(
            FileFormat.PDF,
            FileFormat.DOCX,
            FileFormat.XLSX,
            FileFormat.PPTX,
            FileFormat.OPEN_DOCUMENT,
            FileFormat.RICH_TEXT);

    private static final int LONGEST_NAME = 100;

    private final List<Converted> found = new ArrayList<>();
    private final Set<String> names = new HashSet<>();

    /** {@code given} without what would part the name of a document; of a long one the end. */
    static String name(String given) {
        String name = given.replaceAll("[\\p{C}\\s/\\\\#]+", " ").strip();
        int surplus = name.codePointCount(0, name.length()) - LONGEST_NAME;
        return name.isEmpty() ? "unnamed" : name.substring(name.offsetByCodePoints(0, Math.max(0, surplus)));
    }

    /** @param bytes all, or more than {@link Attachment#LARGEST} */
    void add(String given, byte[] bytes) {
        String file = name(given);
        Optional<FileFormat> format = FileFormat.of(
                        file, Arrays.copyOf(bytes, Math.min(bytes.length, FileFormat.START_BYTES)))
                .filter(READ::contains);
        if (format.isEmpty()) {
            leaveOut(given);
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

    void leaveOut(String given) {
        found.add(new Omission(Omission.Kind.ATTACHMENT, name(given)));
    }

    boolean hasDocuments() {
        return found.stream().anyMatch(Attachment.class::isInstance);
    }

    /** Hands them on, below the {@code name} of the text that they belong to. */
    void pass(String name, TextSink out) throws IOException {
        for (Converted file : found)
            out.pass(file instanceof Attachment it ? new Attachment(name + it.name(), it.format(), it.bytes()) : file);
    }
}
