package dev.darm.agent;

import dev.darm.agent.Extraction.Outcome;
import dev.darm.agent.Extraction.Supported;
import dev.darm.agent.Extraction.Unsupported;
import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.encoding.DocumentStatus;
import dev.darm.memory.encoding.Terms;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Found;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/** A document whose {@link DocumentStatus} says that it does not hold answers questions on itself and on the past, and none on how things are. */
final class VoidDocuments {

    private static final Pattern ON_ITSELF_OR_THE_PAST = Pattern.compile(
            "(?i)\\b(?:did|was|were|used to|old|former(?:ly)?|original(?:ly)?|earlier|status|adrs?|rfcs?|peps?|authors?|wrote|propos\\p{L}++|supersed\\p{L}++|obsolete|deprecated|rejected|withdrawn)\\b");

    private VoidDocuments() {}

    /** The outcome of {@code judge} on what was {@code found}; where that is such a document's word, the outcome without these, or no answer with the reason. */
    static Outcome passedOver(String question, Found.Context found, Function<Found.Context, Outcome> judge) {
        Outcome outcome = judge.apply(found);
        List<Candidate> valid = without(question, found).candidates();
        if (valid.size() == found.candidates().size()
                || outcome instanceof Supported sure && valid.contains(sure.candidate())) return outcome;
        if (judge.apply(found.with(valid)) instanceof Supported other) return other;
        if (!(outcome instanceof Supported only)) return outcome;
        return new Unsupported(
                List.of(),
                "Memory has this only from a document that calls itself %s."
                        .formatted(DocumentStatus.in(only.candidate().heading()).orElse("void")),
                List.of(only.candidate()),
                only.support());
    }

    /** Those of what was {@code found} that may answer {@code question}. */
    static Found.Context without(String question, Found.Context found) {
        return found.with(found.candidates().stream()
                .filter(one -> mayAnswer(question, one))
                .toList());
    }

    /** That which a second document says too may hold by that one. */
    private static boolean mayAnswer(String question, Candidate one) {
        return DocumentStatus.in(one.heading()).isEmpty()
                || SourceRef.uris(one.sources()).size() != 1
                || ON_ITSELF_OR_THE_PAST.matcher(question).find()
                || namesItsNumber(question, one);
    }

    /** "What does ADR-7 say on backups?" */
    private static boolean namesItsNumber(String question, Candidate one) {
        List<String> title = numbers(Headings.outermost(one.heading()));
        return numbers(question).stream().anyMatch(title::contains);
    }

    private static List<String> numbers(String text) {
        return Terms.of(text).stream()
                .map(term -> term.replaceAll("\\D", "").replaceFirst("^0+", ""))
                .filter(digits -> !digits.isEmpty())
                .toList();
    }
}
