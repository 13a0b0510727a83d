package dev.darm.agent;

import dev.darm.memory.recall.AgendaQuery;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Found;
import java.util.List;
import java.util.Optional;

/** The answer to a question for an {@link AgendaQuery}: its first item, with the others beside it. No ranker judges these, and no cache learns them. */
final class Listing {

    /** More are no list that anybody reads. */
    static final int MOST_SHOWN = 50;

    private Listing() {}

    static Answer of(String id, String question, AgendaQuery agenda, Found.Context found, long micros) {
        List<Candidate> all = agenda.among(found.candidates());
        boolean tasks = agenda.days().isEmpty();
        // the search may have stopped before it had all
        boolean cut = found.candidates().size() >= AgendaQuery.MOST_FOUND;
        if (all.isEmpty()) {
            String reason = tasks
                    ? "Memory has no open task. It knows one by a box without a tick, by “To do:”, or by such a heading."
                    : "Memory has nothing for %s. “What is left to do?” lists the open tasks."
                            .formatted(agenda.daysInWords());
            String caveat =
                    cut ? "only %d claims were looked at; a source narrows them".formatted(AgendaQuery.MOST_FOUND) : "";
            return Answer.extracted(
                    id, question, new Extraction.Unsupported(List.of(), reason, List.of(), 0), caveat, micros);
        }
        List<Candidate> shown = all.subList(0, Math.min(MOST_SHOWN, all.size()));
        String several = all.size() == 1 ? "" : "s";
        String what = tasks ? "open task" + several : "item" + several + " for " + agenda.daysInWords();
        String count = (cut ? "at least " : "") + all.size();
        String remark = "memory has %s %s%s"
                .formatted(
                        count,
                        what,
                        shown.size() < all.size()
                                ? "; these are the first %d, and a source narrows them".formatted(shown.size())
                                : "");
        double confidence =
                shown.stream().mapToDouble(Candidate::confidence).min().orElseThrow();
        return Answer.extracted(
                id,
                question,
                new Extraction.Supported(
                        shown.getFirst(),
                        1,
                        confidence,
                        Optional.empty(),
                        shown.subList(1, shown.size()),
                        List.of(),
                        0),
                remark,
                micros);
    }
}
