package dev.darm.agent;

import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.Salience;
import dev.darm.memory.encoding.Terms;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Set;

/**
 * The latest questions that an agent was asked, by their terms. A claim that it then reads is the more salient the more of them ask for it (the access frequency of
 * DARM-ANN 6.0 §4.2), so that what people are waiting for goes to the heads first.
 */
final class Demand {

    /** Chosen: each claim that is read is held against all of them. */
    private static final int QUESTIONS = 256;

    private final ArrayDeque<List<String>> questions = new ArrayDeque<>();

    void asked(String question) {
        List<String> terms = Terms.informative(question);
        if (terms.isEmpty()) return;
        if (questions.size() == QUESTIONS) questions.removeFirst();
        questions.add(terms);
    }

    /** See {@link Salience#frequency}. A question asks for a claim that has two of three of its terms. */
    double frequency(ExtractedClaim claim) {
        if (questions.isEmpty()) return 0;
        Set<String> said = Terms.withHeading(claim.claim().text(), claim.heading());
        int asking = 0;
        for (List<String> terms : questions) {
            int named = 0;
            for (String term : terms) if (said.contains(term)) named++;
            if (3 * named >= 2 * terms.size()) asking++;
        }
        return Salience.frequency(asking);
    }
}
