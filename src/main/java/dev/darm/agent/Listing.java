package dev.darm.agent;

import dev.darm.memory.recall.AgendaQuery;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Found;
import java.util.List;
import java.util.Optional;

/**
 * The list for an {@link AgendaQuery}. Its answer is the first item, with the others beside it; no ranker judges these, and no cache learns them.
 *
 * @param cut whether the search may have stopped before it had all
 */
record Listing(AgendaQuery agenda, List<Candidate> items, boolean cut) {

    /** More are no list that anybody reads. */
    static final int MOST_SHOWN = 50;

    static Listing of(AgendaQuery agenda, Found.Context found) {
        return new Listing(
                agenda, agenda.among(found.candidates()), found.candidates().size() >= AgendaQuery.MOST_FOUND);
    }

    Answer answer(String id, String question, long micros) {
        return Answer.extracted(id, question, items.isEmpty() ? nothing() : shown(), remark(), micros);
    }

    private Extraction.Outcome nothing() {
        String reason = agenda.days().isEmpty()
                ? "Memory has no open task. It knows one by a box without a tick, by “To do:”, or by such a heading."
                : "Memory has nothing for %s. “What is left to do?” lists the open tasks."
                        .formatted(agenda.daysInWords());
        return new Extraction.Unsupported(List.of(), reason, List.of(), 0);
    }

    private Extraction.Outcome shown() {
        List<Candidate> shown = items.subList(0, Math.min(MOST_SHOWN, items.size()));
        double weakest = shown.stream().mapToDouble(Candidate::confidence).min().orElseThrow();
        return new Extraction.Supported(
                shown.getFirst(), 1, weakest, Optional.empty(), shown.subList(1, shown.size()), List.of(), 0);
    }

    private String remark() {
        if (items.isEmpty())
            return cut ? "only %d claims were looked at; a source narrows them".formatted(AgendaQuery.MOST_FOUND) : "";
        String several = items.size() == 1 ? "" : "s";
        String what =
                agenda.days().isEmpty() ? "open task" + several : "item" + several + " for " + agenda.daysInWords();
        String first = items.size() > MOST_SHOWN
                ? "; these are the first %d, and a source narrows them".formatted(MOST_SHOWN)
                : "";
        return "memory has %s%d %s%s".formatted(cut ? "at least " : "", items.size(), what, first);
    }
}
