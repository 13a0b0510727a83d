package dev.darm.cli.encoder;

import dev.darm.memory.encoding.WordPieces;
import java.util.ArrayList;
import java.util.List;

/** The stretches of a text that a model can read at once: cut where a sentence ends, else between two words, and inside a word only where nothing else is left. */
final class Stretches {

    private Stretches() {}

    /** Cuts {@code words} into stretches of at most {@code most} pieces each; none when there are no words. */
    static List<int[]> of(List<WordPieces.Word> words, int most) {
        List<int[]> stretches = new ArrayList<>();
        int from = 0;
        while (from < words.size()) {
            int to = cut(words, from, most);
            stretches.add(words.subList(from, to).stream()
                    .flatMapToInt(word -> java.util.Arrays.stream(word.pieces()))
                    .limit(most)
                    .toArray());
            from = to;
        }
        return stretches;
    }

    /** The end of the stretch that begins at {@code from}: the last end of a sentence in its second half, or the last gap, or all that fits. */
    private static int cut(List<WordPieces.Word> words, int from, int most) {
        int pieces = 0;
        int sentence = 0;
        int gap = 0;
        int at = from;
        for (; at < words.size(); at++) {
            WordPieces.Word word = words.get(at);
            if (pieces + word.pieces().length > most) break;
            pieces += word.pieces().length;
            if (word.ends() && pieces > most / 2) sentence = at + 1;
            if (word.gap()) gap = at + 1;
        }
        if (at == words.size()) return at;
        if (sentence > 0) return sentence;
        return gap > 0 ? gap : Math.max(at, from + 1);
    }
}
