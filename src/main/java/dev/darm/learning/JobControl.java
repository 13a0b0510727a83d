package dev.darm.learning;

import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The tie of a long piece of work to whoever asked for it.
 *
 * @param progress takes lines for people
 * @param cancelled whether to end with what is agreed on so far
 */
public record JobControl(Consumer<String> progress, BooleanSupplier cancelled) {

    void say(String format, Object... values) {
        progress.accept(String.format(Locale.ROOT, format, values));
    }
}
