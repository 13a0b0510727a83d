package dev.darm.memory.encoding;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/**
 * The word pieces of a text, by the vocabulary of an uncased BERT model (Devlin et al. 2019): lower case without accents, cut at
 * white space and punctuation, and each word into the longest pieces that the vocabulary has.
 */
public final class WordPieces {

    /** One word, number or mark. {@code ends}: a sentence ends after it; {@code gap}: white space follows. */
    public record Word(int[] pieces, boolean ends, boolean gap) {}

    static final int NONE = -1;

    private static final String UNKNOWN = "[UNK]";
    private static final int LONGEST_WORD = 100;
    private static final String INSIDE = "##";
    private static final String SENTENCE_ENDS = ".!?…。！？";

    private final ToIntFunction<String> vocabulary;
    private final int unknown;

    /**
     * @param vocabulary gives the number of a piece, 0 and above, or {@link #NONE}
     * @param unknown stands for a word that cannot be put together from it
     */
    WordPieces(ToIntFunction<String> vocabulary, int unknown) {
        this.vocabulary = vocabulary;
        this.unknown = unknown;
    }

    /** Reads the vocabulary of {@code tokenizer}, a file in the form of Hugging Face's tokenizers; closes nothing. */
    public static WordPieces read(InputStream tokenizer) throws IOException {
        JsonNode words = new ObjectMapper().readTree(tokenizer).path("model").path("vocab");
        Map<String, Integer> ids = HashMap.newHashMap(words.size());
        words.properties()
                .forEach(word -> ids.put(word.getKey(), word.getValue().asInt()));
        if (!ids.containsKey(UNKNOWN)) throw new IOException("the model's vocabulary has no " + UNKNOWN);
        return new WordPieces(piece -> ids.getOrDefault(piece, NONE), ids.get(UNKNOWN));
    }

    /** The number of a piece that every such vocabulary has, such as {@code [CLS]}. */
    public int id(String piece) {
        int id = vocabulary.applyAsInt(piece);
        if (id == NONE) throw new IllegalStateException("the model's vocabulary has no " + piece);
        return id;
    }

    public List<Word> of(String text) {
        String plain = plain(text);
        List<Word> words = new ArrayList<>();
        int at = 0;
        while (at < plain.length()) {
            int from = at;
            int letter = plain.codePointAt(at);
            at += Character.charCount(letter);
            if (letter == ' ') continue;
            if (!alone(letter))
                while (at < plain.length() && plain.charAt(at) != ' ' && !alone(plain.codePointAt(at)))
                    at += Character.charCount(plain.codePointAt(at));
            boolean gap = at == plain.length() || plain.charAt(at) == ' ';
            words.add(new Word(pieces(plain.substring(from, at)), gap && SENTENCE_ENDS.indexOf(letter) >= 0, gap));
        }
        return words;
    }

    /** Without control characters and accents, in lower case, all white space a blank. */
    private static String plain(String text) {
        StringBuilder clean = new StringBuilder(text.length());
        text.codePoints().forEach(letter -> {
            if (letter == '\t' || letter == '\n' || letter == '\r' || Character.isSpaceChar(letter)) clean.append(' ');
            else if (letter != 0xFFFD && !control(letter)) clean.appendCodePoint(letter);
        });
        StringBuilder plain = new StringBuilder(clean.length());
        Normalizer.normalize(clean, Normalizer.Form.NFD).codePoints().forEach(letter -> {
            if (Character.getType(letter) != Character.NON_SPACING_MARK)
                plain.appendCodePoint(Character.toLowerCase(letter));
        });
        return plain.toString();
    }

    private static boolean control(int letter) {
        return switch (Character.getType(letter)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.UNASSIGNED,
                    Character.PRIVATE_USE,
                    Character.SURROGATE -> true;
            default -> false;
        };
    }

    /** Whether a letter is a word of its own: punctuation, and Chinese characters. */
    private static boolean alone(int letter) {
        if (letter < 128) return letter > ' ' && !Character.isLetterOrDigit(letter);
        return switch (Character.getType(letter)) {
            case Character.CONNECTOR_PUNCTUATION,
                    Character.DASH_PUNCTUATION,
                    Character.START_PUNCTUATION,
                    Character.END_PUNCTUATION,
                    Character.INITIAL_QUOTE_PUNCTUATION,
                    Character.FINAL_QUOTE_PUNCTUATION,
                    Character.OTHER_PUNCTUATION -> true;
            default ->
                Character.isIdeographic(letter) && Character.UnicodeScript.of(letter) == Character.UnicodeScript.HAN;
        };
    }

    private int[] pieces(String word) {
        if (word.codePointCount(0, word.length()) > LONGEST_WORD) return new int[] {unknown};
        List<Integer> pieces = new ArrayList<>();
        int from = 0;
        while (from < word.length()) {
            int to = word.length();
            int id = NONE;
            while (to > from && id == NONE) {
                id = vocabulary.applyAsInt((from == 0 ? "" : INSIDE) + word.substring(from, to));
                if (id == NONE) to--;
            }
            if (id == NONE) return new int[] {unknown};
            pieces.add(id);
            from = to;
        }
        return pieces.stream().mapToInt(Integer::intValue).toArray();
    }
}
