package dev.darm.agent;

import dev.darm.memory.recall.AgendaQuery;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.LatestRelease;
import dev.darm.memory.recall.Superlative;
import dev.darm.memory.recall.Survey;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The reply to a {@link Survey}. Its answer is the first item, with the others beside it; no ranker judges these, and no cache learns them.
 *
 * @param remark says what the items are
 * @param nothing the reason where there are none
 */
record Listing(List<Candidate> items, String remark, String nothing) {

    /** More are no list that anybody reads. */
    static final int MOST_SHOWN = 50;

    /** Empty where the question is to take the usual way: a sentence may tell of a day, of the highest or of the latest by itself. */
    static Optional<Listing> of(Survey survey, Found.Context found) {
        return switch (survey) {
            case AgendaQuery agenda ->
                Optional.of(of(agenda, found)).filter(list -> !agenda.past() || !list.items.isEmpty());
            case Superlative asked -> asked.among(found.candidates()).map(winners -> of(asked, winners));
            case LatestRelease asked -> asked.among(found.candidates()).map(Listing::of);
        };
    }

    private static Listing of(Superlative asked, Superlative.Winners winners) {
        if (asked.between().isPresent()) return ofTwo(asked, winners);
        String remark = "of the rows that memory has of its table, %s the %s “%s”"
                .formatted(
                        winners.rows().size() == 1 ? "this has" : "these have",
                        asked.highest() ? "highest" : "lowest",
                        winners.column());
        return new Listing(winners.rows(), remark + cutShort(winners.rows()), "");
    }

    private static Listing ofTwo(Superlative asked, Superlative.Winners winners) {
        String how = asked.highest() ? "this has the higher" : "this has the lower";
        return new Listing(
                Stream.concat(winners.rows().stream(), winners.loser().stream()).toList(),
                "of the two rows, %s “%s”"
                        .formatted(winners.loser().isPresent() ? how : "both have the same", winners.column()),
                "");
    }

    private static Listing of(LatestRelease.Notes notes) {
        return new Listing(
                notes.claims(),
                "%s is the highest version that memory has of this changelog%s"
                        .formatted(notes.version(), cutShort(notes.claims())),
                "");
    }

    private static Listing of(AgendaQuery agenda, Found.Context found) {
        List<Candidate> items = agenda.among(found.candidates());
        boolean cut = found.candidates().size() >= Survey.MOST_FOUND;
        if (items.isEmpty())
            return new Listing(
                    items,
                    cut ? "only %d claims were looked at; a source narrows them".formatted(Survey.MOST_FOUND) : "",
                    nothingOn(agenda));
        String several = items.size() == 1 ? "" : "s";
        String what =
                agenda.days().isEmpty() ? "open task" + several : "item" + several + " for " + agenda.daysInWords();
        String narrower = items.size() > MOST_SHOWN ? cutShort(items) + ", and a source narrows them" : "";
        return new Listing(
                items, "memory has %s%d %s%s".formatted(cut ? "at least " : "", items.size(), what, narrower), "");
    }

    private static String cutShort(List<Candidate> items) {
        return items.size() > MOST_SHOWN ? "; these are the first " + MOST_SHOWN : "";
    }

    private static String nothingOn(AgendaQuery agenda) {
        return agenda.days().isEmpty()
                ? "Memory has no open task. It knows one by a box without a tick, by “To do:”, or by such a heading."
                : "Memory has nothing for %s. “What is left to do?” lists the open tasks."
                        .formatted(agenda.daysInWords());
    }

    Answer answer(String id, String question, long micros) {
        Extraction.Outcome outcome =
                items.isEmpty() ? new Extraction.Unsupported(List.of(), nothing, List.of(), 0) : shown();
        return Answer.extracted(id, question, outcome, remark, micros);
    }

    private Extraction.Outcome shown() {
        List<Candidate> shown = items.subList(0, Math.min(MOST_SHOWN, items.size()));
        double weakest = shown.stream().mapToDouble(Candidate::confidence).min().orElseThrow();
        return new Extraction.Supported(
                shown.getFirst(), 1, weakest, Optional.empty(), shown.subList(1, shown.size()), List.of(), 0);
    }
}
