package dev.darm.cli.conversion;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/** The text of a file whose format names no encoding, or whose writers do not keep to it. */
final class PlainFile {

    private static final Charset WINDOWS = Charset.forName("windows-1252");
    private static final Set<Charset> CONFUSED =
            Set.of(StandardCharsets.US_ASCII, StandardCharsets.ISO_8859_1, StandardCharsets.UTF_8, WINDOWS);

    private PlainFile() {}

    /** As UTF-16 where it begins with the mark of that, as UTF-8 where it is that, and else as Windows has it in the West. */
    static String read(Path file) throws IOException, NotConverted {
        byte[] bytes = Files.readAllBytes(file);
        int mark = bytes.length < 2 ? 0 : (bytes[0] & 0xff) << 8 | bytes[1] & 0xff;
        if (mark == 0xfffe || mark == 0xfeff) return new String(bytes, StandardCharsets.UTF_16);
        Charset charset =
                western(bytes).orElseThrow(() -> new NotConverted("not UTF-8; convert it, for instance with iconv"));
        return new String(bytes, charset).replace("\uFEFF", "");
    }

    /**
     * The encoding of bytes that are said to have {@code named}. Pages and mails that call themselves ASCII or Latin-1 often are UTF-8, or have the quotation marks of
     * Windows, which would be read as control characters.
     */
    static Charset charset(byte[] bytes, Charset named) {
        // what calls itself UTF-8 and has one such letter is that, whatever else it has
        boolean believed = named.equals(StandardCharsets.UTF_8)
                && new String(bytes, named).chars().anyMatch(sign -> sign > 0x7F && sign != 0xFFFD);
        return CONFUSED.contains(named) && !believed ? western(bytes).orElse(named) : named;
    }

    /** UTF-8 or that of Windows in the West; empty where it looks like neither. */
    private static Optional<Charset> western(byte[] bytes) {
        ByteBuffer rest = ByteBuffer.wrap(bytes);
        CharBuffer read = CharBuffer.allocate(bytes.length);
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        long broken = 0;
        for (CoderResult result = decoder.decode(rest, read, true);
                result.isError();
                result = decoder.decode(rest, read, true)) {
            rest.position(rest.position() + result.length());
            broken++;
        }
        // some programs fold a line within a letter
        if (broken == 0 || read.flip().chars().filter(sign -> sign > 0x7F).count() > broken)
            return Optional.of(StandardCharsets.UTF_8);
        // in the West few letters have an accent
        return broken * 10 > bytes.length ? Optional.empty() : Optional.of(WINDOWS);
    }
}
