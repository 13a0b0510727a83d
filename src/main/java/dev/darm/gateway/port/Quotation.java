package dev.darm.gateway.port;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.darm.memory.knowledge.Deception;
import org.jspecify.annotations.Nullable;

/** A view with words that somebody else chose. Agents read the commands' output and the HTTP interface as well as the tools, so all of them warn alike. */
public interface Quotation {

    @Nullable
    String text();

    /** The warning, where the words give orders to a model; absent otherwise. */
    @JsonProperty
    default @Nullable String caution() {
        String text = text();
        return text != null && Deception.orders(text) ? Deception.WARNING : null;
    }
}
