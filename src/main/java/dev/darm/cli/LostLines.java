package dev.darm.cli;

import dev.darm.cli.conversion.FileReading;
import dev.darm.gateway.port.Plural;
import dev.darm.memory.encoding.DocumentReader;
import dev.darm.memory.encoding.TextCoverage;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Counts the lines that give no claim in the documents of one feeding: whoever does not hear of them takes memory's silence for the document's. */
final class LostLines {

    /** The texts are read once more for this, and a large feeding should not wait for it. */
    private static final int MOST_CHARS = 256 << 10;

    private static final int MOST_NAMED = 3;

    private final Map<String, Integer> lines = new LinkedHashMap<>();
    private long chars;
    private int seen;
    private boolean all = true;

    void lookAt(FileReading.Text text) {
        chars += text.text().length();
        all &= chars <= MOST_CHARS || seen == 0;
        if (!all) return;
        seen++;
        if (!(text.read() instanceof DocumentReader.Readable readable)) return;
        int lost = TextCoverage.of(text.uri(), text.text(), readable).lost();
        if (lost > 0) lines.put(text.uri(), lost);
    }

    /** The lines to print; none where nothing is lost. */
    List<String> words() {
        if (lines.isEmpty()) return List.of();
        int sum = lines.values().stream().mapToInt(Integer::intValue).sum();
        String first = "  %s%s gave no claim; `./darm ingest --dry-run FILE` shows which%s"
                .formatted(
                        Plural.of(sum, "line"),
                        all ? "" : " in the first " + Plural.of(seen, "document"),
                        lines.size() > MOST_NAMED ? ". The most:" : ":");
        return Stream.concat(
                        Stream.of(first),
                        lines.entrySet().stream()
                                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                                .limit(MOST_NAMED)
                                .map(one -> "    %d in %s".formatted(one.getValue(), one.getKey())))
                .toList();
    }
}
