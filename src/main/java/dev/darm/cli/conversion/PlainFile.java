package dev.darm.cli.conversion;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The text of a file whose format names no encoding, or whose writers do not keep to it. */
final class PlainFile {

    private PlainFile() {}

    /** As UTF-16 where it begins with the mark of that, as UTF-8 where it is that, and else as Windows has it in the West. */
    static String read(Path file) throws IOException, NotConverted {
        byte[] bytes = Files.readAllBytes(file);
        int mark = bytes.length < 2 ? 0 : (bytes[0] & 0xff) << 8 | bytes[1] & 0xff;
        if (mark == 0xfffe || mark == 0xfeff) return new String(bytes, StandardCharsets.UTF_16);
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString()
                    .replace("\uFEFF", "");
        } catch (CharacterCodingException e) {
            String lenient = new String(bytes, StandardCharsets.UTF_8);
            long broken = lenient.chars().filter(sign -> sign == 0xFFFD).count();
            long whole = lenient.chars().filter(sign -> sign > 0x7F).count() - broken;
            // some programs fold a line within a letter
            if (whole > broken) return lenient.replace("\uFEFF", "");
            // in the West few letters have an accent
            if (broken * 10 > bytes.length) throw new NotConverted("not UTF-8; convert it, for instance with iconv");
            return new String(bytes, Charset.forName("windows-1252"));
        }
    }
}
