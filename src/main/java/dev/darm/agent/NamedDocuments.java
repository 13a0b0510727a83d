package dev.darm.agent;

import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.encoding.Kinship;
import dev.darm.memory.encoding.Subject;
import dev.darm.memory.encoding.Terms;
import dev.darm.memory.recall.Candidate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The documents that a question names by a word of their title or their file: what the rowing club's statutes say is no answer on the chess club, however well its words fit. */
final class NamedDocuments {

    /** A title may be stemmed as English, which makes it another form of the word. */
    private static final double SAME = 0.9;

    /** The URIs of the documents that have nothing of a word by which the question names another. */
    private final Set<String> others = new HashSet<>();

    /** @param asked the terms of the question, each with its kin */
    NamedDocuments(Map<String, Kinship> asked, List<Candidate> candidates) {
        Set<String> titles = new HashSet<>();
        Map<String, Set<String>> documents = new HashMap<>();
        for (Candidate one : candidates) {
            titles.addAll(Terms.of(Headings.outermost(one.heading())));
            for (SourceRef source : one.sources()) {
                Set<String> terms = documents.get(source.uri());
                if (terms == null) {
                    terms = new HashSet<>(Subject.terms(source.uri()));
                    titles.addAll(terms);
                    documents.put(source.uri(), terms);
                }
                terms.addAll(one.terms());
            }
        }
        asked.forEach((term, kin) -> {
            if (kin.shareIn(titles) < SAME) return;
            documents.forEach((uri, terms) -> {
                if (kin.shareIn(terms) < Kinship.NEAR) others.add(uri);
            });
        });
    }

    /** Whether all sources of {@code candidate} are other documents than one that is named. */
    boolean isOfAnother(Candidate candidate) {
        return !candidate.sources().isEmpty()
                && candidate.sources().stream().allMatch(source -> others.contains(source.uri()));
    }
}
