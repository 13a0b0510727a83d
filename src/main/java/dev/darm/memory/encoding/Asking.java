package dev.darm.memory.encoding;

/** A text that ends with a question, parted into what it tells and what it asks: a message may do both. */
public record Asking(String told, String asked) {

    /** All from its first question on is asked. */
    public static Asking of(String text) {
        String folded = Texts.folded(text).strip();
        int first = Sentences.of(folded).stream()
                .filter(span -> folded.charAt(span.to() - 1) == '?')
                .mapToInt(Sentences.Span::from)
                .findFirst()
                .orElse(0);
        return new Asking(folded.substring(0, first), folded.substring(first));
    }
}
