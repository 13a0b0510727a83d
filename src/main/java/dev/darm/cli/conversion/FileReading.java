package dev.darm.cli.conversion;

import dev.darm.cli.deployment.CommandSilence;
import dev.darm.gateway.port.GatewayPort;
import dev.darm.memory.claim.Document;
import dev.darm.memory.encoding.DocumentReader;
import dev.darm.memory.encoding.LongProse;
import dev.darm.node.files.Reason;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The way from a file to its documents: Markdown, plain text and JSON go as they are, for the node reads them; other formats are made
 * Markdown first, by one process for all files.
 */
public final class FileReading implements AutoCloseable {

    /** A larger file of text is skipped, unread, unless it is lines of JSON or prose. */
    public static final int MAX_TEXT_BYTES = 2 << 20;

    /** Gives some 150,000 claims, which take 600 MB of heap on each node. */
    public static final int MAX_PROSE_BYTES = 16 << 20;

    private static final Pattern MARKDOWN = Pattern.compile("(?i)\\.(?:md|markdown)$");
    private static final Pattern PLAIN = Pattern.compile("(?i)\\.txt$");

    /** The variables of a program: "prod.env", "prod.env.local". */
    private static final Pattern ENVIRONMENT =
            Pattern.compile("(?i)\\.env(?:\\.(?:local|prod|production|staging|dev))?$");

    private static final int VOLUME_BYTES = 600_000;
    private static final Pattern LINES = Pattern.compile("(?i)\\.(?:jsonl|ndjson)$");

    private final Conversion conversion = new Conversion(ConversionLimits.DEFAULT);

    /**
     * A document as the node takes it.
     *
     * @param format {@code markdown}, {@code text} or {@code jsonl}; empty where the node goes by the name
     */
    public record Text(String uri, Optional<String> format, String text) {

        /** As a node reads it within the default limits. */
        public DocumentReader.Reading read() {
            return DocumentReader.read(
                    uri,
                    text,
                    format.map(name -> GatewayPort.Format.valueOf(name.toUpperCase(Locale.ROOT))
                            .forReader()));
        }
    }

    /** Takes documents; a file may give many. */
    public interface Taker {
        void take(Text text);

        /** Whether it holds on to the documents that it once got of the attachment of a mailbox at {@code uri}; that is not read then. */
        default boolean keeps(String uri) {
            return false;
        }
    }

    /** Hands over the documents of a file; throws why there are none, or no more. {@code leftOut} hears what it holds that was not read. */
    public void read(FedInput input, Taker taker, Consumer<LeftOut> leftOut) throws NotConverted {
        if (!input.named() && ENVIRONMENT.matcher(input.uri()).find())
            throw new NotConverted(
                    "such files hold passwords and keys, and whoever may ask could read them; to feed it, name it");
        try {
            Optional<FileFormat> format = input.standard()
                    ? Optional.empty()
                    : FileFormat.of(input.path().toString(), start(input.path()));
            if (format.isPresent() && converted(input, format.get(), taker, leftOut)) return;
            if (isLong(input, LINES)) volumes(input, taker);
            else if (isLong(input, MARKDOWN)) prose(input, true, taker);
            else if (isLong(input, PLAIN)) prose(input, false, taker);
            else taker.take(new Text(input.uri(), Optional.empty(), text(input, MAX_TEXT_BYTES)));
        } catch (CharacterCodingException e) {
            throw new NotConverted("not UTF-8; convert it, for instance with iconv");
        } catch (IOException e) {
            throw NotConverted.forNow("cannot be read: " + Reason.of(e));
        }
    }

    private static boolean isLong(FedInput input, Pattern ending) throws IOException {
        return !input.standard() && ending.matcher(input.uri()).find() && Files.size(input.path()) > MAX_TEXT_BYTES;
    }

    /** Long plain text in a folder is more often a log or a list of words than a book. */
    private static void prose(FedInput input, boolean markdown, Taker taker) throws IOException, NotConverted {
        if (!markdown && !input.named() && Files.size(input.path()) <= MAX_PROSE_BYTES)
            throw new NotConverted("plain text of more than " + (MAX_TEXT_BYTES >> 20) + " MiB; to feed it, name it");
        List<String> volumes = LongProse.volumes(text(input, MAX_PROSE_BYTES), markdown);
        for (String volume : volumes)
            if (volume.getBytes(StandardCharsets.UTF_8).length > MAX_TEXT_BYTES) throw tooLarge(MAX_TEXT_BYTES);
        Optional<String> format = Optional.of(markdown ? "markdown" : "text");
        for (int at = 0; at < volumes.size(); at++)
            taker.take(new Text(Document.volume(input.uri(), at + 1), format, volumes.get(at)));
    }

    /** Lines of JSON stand each by itself, so a long file of them is several documents, named as the volumes of a book are. */
    private static void volumes(FedInput input, Taker taker) throws IOException, NotConverted {
        try (InputStream file = new BufferedInputStream(Files.newInputStream(input.path()))) {
            for (int volume = 1; ; volume++) {
                ByteArrayOutputStream lines = new ByteArrayOutputStream();
                lines.write(file.readNBytes(VOLUME_BYTES));
                if (lines.size() == 0) return;
                for (int next = file.read();
                        next >= 0 && next != '\n' && lines.size() <= MAX_TEXT_BYTES;
                        next = file.read()) lines.write(next);
                String uri = Document.volume(input.uri(), volume);
                taker.take(new Text(uri, Optional.of("jsonl"), text(lines.toByteArray(), MAX_TEXT_BYTES)));
            }
        }
    }

    /** Returns whether that was its format: what looks like a chat may be any JSON. */
    private boolean converted(FedInput input, FileFormat format, Taker taker, Consumer<LeftOut> leftOut)
            throws NotConverted {
        AtomicBoolean begun = new AtomicBoolean();
        try {
            conversion
                    .convert(input.path(), format, new Conversion.Taker() {
                        @Override
                        public void take(ConvertedText text) {
                            begun.set(true);
                            taker.take(new Text(input.uri() + text.name(), Optional.of(text.format()), text.text()));
                        }

                        @Override
                        public boolean keeps(String attachment) {
                            return taker.keeps(input.uri() + attachment);
                        }
                    })
                    .ifPresent(leftOut);
            return true;
        } catch (NotConverted e) {
            if (!begun.get() && e.isOfAnotherFormat(format)) return false;
            throw e;
        }
    }

    private static byte[] start(Path path) throws IOException {
        try (InputStream file = Files.newInputStream(path)) {
            return file.readNBytes(FileFormat.START_BYTES);
        }
    }

    private static String text(FedInput input, int mostBytes) throws IOException, NotConverted {
        if (input.standard()) {
            CommandSilence.waitsForInput();
            return text(System.in.readNBytes(mostBytes + 1), mostBytes);
        }
        try (InputStream file = Files.newInputStream(input.path())) {
            return text(file.readNBytes(mostBytes + 1), mostBytes);
        }
    }

    private static NotConverted tooLarge(int mostBytes) {
        return new NotConverted("larger than " + (mostBytes >> 20) + " MiB; split it into several files");
    }

    private static String text(byte[] bytes, int mostBytes) throws CharacterCodingException, NotConverted {
        if (utf16(bytes)) throw new CharacterCodingException();
        if (ZipFolder.isOfOldOffice(bytes))
            throw new NotConverted(
                    "it is of an Office older than 2007, or of Outlook; save it as DOCX, XLSX, PPTX or EML");
        if (binary(bytes))
            throw new NotConverted(
                    "binary; expected text in UTF-8, HTML, PDF, DOCX, XLSX, PPTX, ODT, ODS, ODP, EPUB or mail");
        if (new String(bytes, 0, Math.min(bytes.length, 60), StandardCharsets.ISO_8859_1)
                .matches("(?s)-----BEGIN [A-Z ]*PRIVATE KEY.*"))
            throw new NotConverted("it is a private key, and whoever may ask could read it");
        if (bytes.length > mostBytes) throw tooLarge(mostBytes);
        return StandardCharsets.UTF_8
                .newDecoder()
                .decode(ByteBuffer.wrap(bytes))
                .toString();
    }

    /** Text of some Windows programs, which begins with a byte order mark. */
    private static boolean utf16(byte[] bytes) {
        if (bytes.length < 2) return false;
        int mark = (bytes[0] & 0xff) << 8 | bytes[1] & 0xff;
        return mark == 0xfffe || mark == 0xfeff;
    }

    private static boolean binary(byte[] bytes) {
        byte[] start = Arrays.copyOf(bytes, Math.min(bytes.length, FileFormat.START_BYTES));
        for (byte b : start) if (b == 0) return true;
        return false;
    }

    /** Gives back the memory that reading takes; the next file is read all the same. */
    public void rest() {
        conversion.rest();
    }

    @Override
    public void close() {
        conversion.close();
    }
}
