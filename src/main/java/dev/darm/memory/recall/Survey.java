package dev.darm.memory.recall;

import java.time.LocalDate;
import java.util.Optional;

/** A question that all claims of a kind answer together, and not the one that is most like it: a list, the row with the highest number, the latest release. */
public sealed interface Survey permits AgendaQuery, Superlative, LatestRelease {

    /** So many claims are looked at for one. */
    int MOST_FOUND = 500;

    /** The one that {@code question} may be on the day {@code today}. */
    static Optional<Survey> of(String question, LocalDate today) {
        return Question.wording(question)
                .flatMap(asked -> AgendaQuery.worded(asked, today)
                        .<Survey>map(list -> list)
                        .or(() -> LatestRelease.worded(asked))
                        .or(() -> Superlative.worded(asked, question)));
    }

    /** The text to search by. That search finds the claims of its kind, beside other things. */
    String question();
}
