package dev.darm.memory.library;

import dev.darm.memory.library.LibraryMessage.Lost;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/** The audit after a start: the sources of long-term memory are held against the documents of which the library has heard, a page at a time. */
final class SourceAudit {

    private final LibraryCore core;
    private final BooleanSupplier heardAll;
    private final List<String> lost = new ArrayList<>();

    /** Empty before and after the audit. */
    private Optional<Library.Sources> sources = Optional.empty();

    private String after = "";
    private boolean asked;

    SourceAudit(LibraryCore core, BooleanSupplier heardAll) {
        this.core = core;
        this.heardAll = heardAll;
    }

    void of(Library.Sources these) {
        sources = Optional.of(these);
    }

    /** Asks for the next page, if it is time for that. */
    Optional<CompletionStage<List<String>>> ask() {
        if (asked || sources.isEmpty() || !heardAll.getAsBoolean()) return Optional.empty();
        asked = true;
        return Optional.of(sources.get().after(after));
    }

    /**
     * Takes in the page that was asked for, and after the last one gives what is lost, if anything is.
     *
     * @param page nothing where none came; it is asked for again then, and so is one that comes while another node tells anew what it keeps
     */
    Optional<Lost> take(Optional<List<String>> page) {
        asked = false;
        if (page.isEmpty() || !heardAll.getAsBoolean()) return Optional.empty();
        if (page.get().isEmpty()) {
            sources = Optional.empty();
            return lost.isEmpty() ? Optional.empty() : Optional.of(new Lost(List.copyOf(lost)));
        }
        lost.addAll(core.unheardOf(page.get()));
        after = page.get().getLast();
        return Optional.empty();
    }
}
