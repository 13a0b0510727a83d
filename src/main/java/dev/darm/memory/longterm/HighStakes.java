package dev.darm.memory.longterm;

import dev.darm.memory.claim.Claim;
import dev.darm.memory.encoding.Terms;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;

/**
 * The class of claims on which more heads must agree than on others: those on security and on health (DARM-ANN 6.0 §5.6). A rule of the chain.
 *
 * @param tau τ_c of this class in basis points, 5001 to 10000; where that of all claims is higher, that one holds
 * @param terms stems of the words by which a claim is of this class
 */
public record HighStakes(int tau, Set<String> terms) {

    /** No claim is of this class. */
    public static final HighStakes NONE = new HighStakes(Basis.ONE, Set.of());

    public HighStakes {
        terms = Set.copyOf(terms);
    }

    /** The class of the claims that have one of {@code words}, in any of its forms. */
    public static HighStakes of(int tau, Collection<String> words) {
        Set<String> terms = new TreeSet<>();
        // the first term of "zero-day" is the whole of it
        for (String word : words) Terms.english(word).stream().limit(1).forEach(terms::add);
        return new HighStakes(tau, terms);
    }

    /** Whether a quorum on an item of this {@code kind} would bring a claim of this class into memory, or decide for it. */
    public boolean cover(NominationItem.Kind kind, Claim claim) {
        return kind.fromShortTerm() && cover(claim.text());
    }

    /** Whether {@code text} has one of the words. */
    public boolean cover(String text) {
        return !terms.isEmpty() && Terms.english(text).stream().anyMatch(terms::contains);
    }
}
