package dev.darm.memory.recall;

import dev.darm.memory.encoding.Kinship;
import dev.darm.memory.encoding.Language;
import dev.darm.memory.encoding.Terms;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.MultiTerms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.StringHelper;

/** The look in the {@link LexicalIndex} for terms that are {@linkplain Kinship kin} of one. It reads a bounded number, however many the index has. */
final class KinOfTerms {

    /** The field with the long terms of German memories written backwards, so that compounds are found by their last part. */
    static final String BACKWARDS = "backwards";

    /** A prefix such as "ver" before the shortest part. */
    private static final int SHORTEST_COMPOUND = Kinship.SHORTEST + 2;

    private static final int MOST_READ = 64;
    private static final int MOST_WEIGHED = 12;
    private static final int MOST_KIN = 6;

    /**
     * @param share of the term that it says, above 0 and up to 1
     * @param having how many memories have it, at least 1
     */
    record Kin(String term, double share, int having) {}

    private KinOfTerms() {}

    /** The terms of a memory for {@link #BACKWARDS}. */
    static List<String> backwards(String claim, String heading) {
        if (Terms.language(claim) != Language.GERMAN && Terms.language(heading) != Language.GERMAN) return List.of();
        return Stream.concat(Terms.of(claim).stream(), Terms.of(heading).stream())
                .filter(term -> term.length() >= SHORTEST_COMPOUND && term.length() <= LexicalIndex.MAX_TERM_CHARS)
                .map(KinOfTerms::reversed)
                .toList();
    }

    /** Those that memories have, the nearest first. */
    static List<Kin> in(IndexReader reader, Language language, String term) throws IOException {
        Kinship kinship = Kinship.of(language, term);
        if (!kinship.exists() || term.length() > LexicalIndex.MAX_TERM_CHARS) return List.of();
        Set<String> found = new TreeSet<>(kinship.pieces());
        found.addAll(beginningWith(reader, LexicalIndex.TEXT, kinship.beginnings()));
        List<String> endings =
                kinship.endings().stream().map(KinOfTerms::reversed).toList();
        for (String backwards : beginningWith(reader, BACKWARDS, endings)) found.add(reversed(backwards));
        found.remove(term);
        List<String> nearest = found.stream()
                .filter(other -> kinship.shareIn(other) > 0)
                .sorted(Comparator.comparingDouble(other -> -kinship.shareIn(other)))
                .toList();
        List<Kin> kin = new ArrayList<>();
        for (String other : nearest) {
            int having = KnownTerms.having(reader, other);
            if (having > 0) kin.add(new Kin(other, kinship.shareIn(other), having));
            if (kin.size() == MOST_WEIGHED) break;
        }
        kin.sort(Comparator.comparingDouble(Kin::share)
                .thenComparingInt(Kin::having)
                .reversed());
        return List.copyOf(kin.subList(0, Math.min(MOST_KIN, kin.size())));
    }

    private static List<String> beginningWith(IndexReader reader, String field, Collection<String> beginnings)
            throws IOException {
        org.apache.lucene.index.Terms all = beginnings.isEmpty() ? null : MultiTerms.getTerms(reader, field);
        if (all == null) return List.of();
        List<String> found = new ArrayList<>();
        TermsEnum terms = all.iterator();
        for (String beginning : beginnings) {
            BytesRef wanted = new BytesRef(beginning);
            BytesRef one = terms.seekCeil(wanted) == TermsEnum.SeekStatus.END ? null : terms.term();
            for (int read = 0; read < MOST_READ && one != null && StringHelper.startsWith(one, wanted); read++) {
                found.add(one.utf8ToString());
                one = terms.next();
            }
        }
        return found;
    }

    private static String reversed(String term) {
        return new StringBuilder(term).reverse().toString();
    }
}
