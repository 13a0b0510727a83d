package dev.darm.memory.encoding;

import java.util.Optional;

/** Raised text in characters of its own, for an exponent or the mark of a footnote must not become a digit of what stands before it: 10⁶, not 106. */
public final class Superscript {

    private static final String PLAIN = "0123456789+-=()n";
    private static final String RAISED = "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁼⁽⁾ⁿ";

    private Superscript() {}

    /** Empty where {@code text} has a character that Unicode has not raised. */
    public static Optional<String> of(String text) {
        StringBuilder out = new StringBuilder();
        for (char c : text.replace('−', '-').toCharArray()) {
            int at = PLAIN.indexOf(c);
            if (at < 0) return Optional.empty();
            out.append(RAISED.charAt(at));
        }
        return Optional.of(out.toString());
    }
}
