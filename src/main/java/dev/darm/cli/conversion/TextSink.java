package dev.darm.cli.conversion;

import dev.darm.memory.claim.Document;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Takes the texts of one file, cuts those that are too long for a document, and counts their bytes. The first piece has the
 * text's own name, the next {@code #volume-2} and so on, so that what is written at the end of a long chat changes the last one only.
 */
final class TextSink {

    /** Where the pieces go. */
    interface Outlet {
        void take(Converted piece) throws IOException;
    }

    /** A node takes documents of 2 MiB by default. */
    static final int VOLUME_CHARS = 600_000;

    /** Fonts for formulas give their brackets such codes, and a node refuses a text with a zero byte as a whole. */
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cntrl}&&[^\\t\\n\\r]]");

    private final ConversionLimits limits;
    private final Outlet outlet;
    private long bytes;

    TextSink(ConversionLimits limits, Outlet outlet) {
        this.limits = limits;
        this.outlet = outlet;
    }

    /** Takes Markdown; every volume says in its front matter what it belongs to. */
    void markdown(String name, FrontMatter front, String body) throws IOException, NotConverted {
        cut(name, true, front.text(), CONTROL.matcher(body).replaceAll(" "));
    }

    /** Takes the Markdown of each sheet of a spreadsheet. */
    void sheets(List<String> sheets) throws IOException, NotConverted {
        String all = sheets.stream().filter(sheet -> !sheet.isEmpty()).collect(Collectors.joining("\n\n"));
        if (all.isEmpty()) throw NotConverted.empty();
        markdown("", FrontMatter.NONE, all.replaceFirst("^#\n\n", ""));
    }

    /** Hands on what is no text. */
    void pass(Converted piece) throws IOException {
        outlet.take(piece);
    }

    void plain(String name, String text) throws IOException, NotConverted {
        cut(name, false, "", text);
    }

    private void cut(String name, boolean markdown, String head, String body) throws IOException, NotConverted {
        int from = 0;
        for (int volume = 1; from < body.length() || volume == 1; volume++) {
            int to = end(body, from);
            String text = head + body.substring(from, to);
            bytes += text.getBytes(StandardCharsets.UTF_8).length;
            if (bytes > limits.textBytes())
                throw new NotConverted("it holds more than " + size(limits.textBytes()) + " of text; split it");
            outlet.take(new ConvertedText(Document.volume(name, volume), markdown, text));
            from = to;
        }
    }

    /** Behind the last empty line, line or character that fits. */
    private static int end(String body, int from) {
        int limit = from + VOLUME_CHARS;
        if (limit >= body.length()) return body.length();
        int least = from + VOLUME_CHARS / 2;
        int paragraph = body.lastIndexOf("\n\n", limit - 2) + 2;
        if (paragraph > least) return paragraph;
        int line = body.lastIndexOf('\n', limit - 1) + 1;
        if (line > least) return line;
        return Character.isHighSurrogate(body.charAt(limit - 1)) ? limit - 1 : limit;
    }

    static String size(long bytes) {
        return bytes >= 1 << 20 ? (bytes >> 20) + " MiB" : (bytes >> 10) + " KiB";
    }
}
