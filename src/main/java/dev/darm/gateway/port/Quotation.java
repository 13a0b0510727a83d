package dev.darm.gateway.port;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.darm.memory.knowledge.Deception;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A view with words that somebody else chose. Agents read the commands' output and the HTTP interface as well as the tools, so all of them warn alike. */
public interface Quotation {

    @Nullable
    String text();

    /** All of those words. */
    default List<String> quoted() {
        return Stream.ofNullable(text()).toList();
    }

    /** The warning, where the words give orders to a model; absent otherwise. */
    @JsonProperty
    default @Nullable String caution() {
        return quoted().stream().anyMatch(Deception::orders) ? Deception.WARNING : null;
    }
}
