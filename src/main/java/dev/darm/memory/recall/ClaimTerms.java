package dev.darm.memory.recall;

import dev.darm.memory.claim.Claim;
import dev.darm.memory.encoding.Terms;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A claim as recall compares it with questions.
 *
 * @param said the claim's terms, in the order of their first use
 * @param terms those and the terms of its heading
 * @param turns words of the claim that turn its meaning round, as in {@link Question#turns}
 */
record ClaimTerms(Set<String> said, Set<String> terms, Set<String> turns) {

    ClaimTerms {
        said = new Few(said);
        terms = new Few(terms);
    }

    /** A few words in their order. Every claim in the cache has two such sets, and a table would take ten times the room. */
    private static final class Few extends AbstractSet<String> {

        private final String[] words;

        Few(Set<String> words) {
            this.words = words.stream().map(String::intern).toArray(String[]::new);
        }

        @Override
        public boolean contains(@Nullable Object word) {
            for (String one : words) if (one.equals(word)) return true;
            return false;
        }

        @Override
        public Iterator<String> iterator() {
            return List.of(words).iterator();
        }

        @Override
        public int size() {
            return words.length;
        }
    }

    static ClaimTerms of(Claim claim, String heading) {
        Set<String> said = new LinkedHashSet<>(Terms.searchable(claim.text()));
        Set<String> terms = new LinkedHashSet<>(said);
        terms.addAll(Terms.searchable(heading));
        return new ClaimTerms(said, terms, Question.turning(claim.text()));
    }
}
