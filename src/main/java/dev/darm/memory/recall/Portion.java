package dev.darm.memory.recall;

import java.util.List;

/** The candidates that the reranker is to read, of those that it has not. */
public sealed interface Portion {

    /** Those that may answer the question. */
    enum Answers implements Portion {
        /** The two most promising, which often settle the question. */
        BEST(2),
        /** As many as it takes. */
        ALL(8);

        private final int round;

        Answers(int round) {
            this.round = round;
        }

        /** How many are read at one time. */
        public int round() {
            return round;
        }
    }

    /** The {@code words} that may take the place of {@code earlier}, to be read beside that. */
    record Later(Candidate earlier, List<Candidate> words) implements Portion {

        /** {@code found} with how {@code likely} each of the words is an update; as it was where the reranker did not say. */
        Found.Context read(Found.Context found, List<Double> likely) {
            if (likely.size() != words.size()) return found;
            return found.with(found.candidates().stream()
                    .map(one -> words.contains(one) ? one.updating(earlier, likely.get(words.indexOf(one))) : one)
                    .toList());
        }
    }
}
