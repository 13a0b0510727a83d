package dev.darm.memory.encoding;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * The eleven thousand most common English words (SCOWL 2020.12.07, sizes 10 and 20), by which the capital of "Weight is 74 kg" is told from that of a name.
 * Part of the fourth version of the claim reader: the list must never change.
 */
public final class CommonWords {

    /** In order, each between two line breaks: one text, where a set would take an object for each word. */
    private static final String LINES = "\n" + read();

    private CommonWords() {}

    private static String read() {
        try (InputStream words = Objects.requireNonNull(CommonWords.class.getResourceAsStream("common-words.txt"))) {
            return new String(words.readAllBytes(), StandardCharsets.US_ASCII).replace("\r", "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param word in lower case */
    public static boolean has(String word) {
        int from = 0;
        int to = LINES.length() - 1;
        while (from < to) {
            int start = LINES.lastIndexOf('\n', (from + to) >>> 1);
            int end = LINES.indexOf('\n', start + 1);
            int order = word.compareTo(LINES.substring(start + 1, end));
            if (order == 0) return true;
            if (order < 0) to = start;
            else from = end;
        }
        return false;
    }
}
