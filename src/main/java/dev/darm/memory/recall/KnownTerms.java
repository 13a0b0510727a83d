package dev.darm.memory.recall;

import static dev.darm.memory.recall.LexicalIndex.MAX_TERM_CHARS;
import static dev.darm.memory.recall.LexicalIndex.TEXT;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleBiFunction;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.MultiTerms;
import org.apache.lucene.index.Term;
import org.apache.lucene.index.TermStates;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.FuzzyQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.automaton.Automata;
import org.apache.lucene.util.automaton.CompiledAutomaton;

/** The terms of one state of the {@link LexicalIndex}: where each lies, and which one was meant by a slip of the pen. Good as long as its reader is open; one thread at a time. */
final class KnownTerms {

    /** Shorter words are too often others: "port" and "post". */
    private static final int SHORTEST_MISSPELT = 5;

    /** The search for what a word was meant to be takes hundreds of states for each of its letters. */
    private static final int LONGEST_MISSPELT = 64;

    private static final int LONG_WORD = 8;
    private static final int MOST_KEPT = 1_024;

    /** The term that is looked for when one is asked for, how many memories have it, and a query that knows where they lie. */
    record Known(String term, int having, Query query) {}

    private final IndexReader reader;

    /** One for each segment. Lucene would make them anew for each term, with some kilobytes of buffers each. */
    private final List<TermsEnum> dictionaries = new ArrayList<>();

    /** By term and word as typed: to look them up costs more than the search. */
    private final Map<List<String>, Known> kept = new HashMap<>();

    KnownTerms(IndexReader reader) throws IOException {
        this.reader = reader;
        for (LeafReaderContext segment : reader.leaves())
            dictionaries.add(Terms.getTerms(segment.reader(), TEXT).iterator());
    }

    Known asItIs(String term) throws IOException {
        Term word = new Term(TEXT, term);
        TermStates places = new TermStates(reader.getContext());
        for (int segment = 0; segment < dictionaries.size(); segment++) {
            TermsEnum terms = dictionaries.get(segment);
            if (terms.seekExact(word.bytes()))
                places.register(terms.termState(), segment, terms.docFreq(), terms.totalTermFreq());
        }
        return new Known(term, places.docFreq(), new TermQuery(word, places));
    }

    /**
     * {@code term} itself, or where no memory has it, what it was meant to be.
     *
     * @param typed see {@link Misspellings#typed}
     */
    Known asMeant(String term, String typed) throws IOException {
        List<String> key = List.of(term, typed);
        Known before = kept.get(key);
        if (before != null) return before;
        Known itself = asItIs(term);
        Optional<String> meant = itself.having() == 0 ? meant(reader, term, typed) : Optional.empty();
        Known found = meant.isPresent() ? asItIs(meant.get()) : itself;
        if (kept.size() == MOST_KEPT) kept.clear();
        if (term.length() + typed.length() <= MAX_TERM_CHARS) kept.put(key, found);
        return found;
    }

    static int having(IndexReader reader, String term) throws IOException {
        return reader.docFreq(new Term(TEXT, term));
    }

    /** For a term that no memory has, the nearest one that some have: a letter more, less, changed or swapped, two in a long word. */
    private static Optional<String> meant(IndexReader reader, String term, String typed) throws IOException {
        if (Math.max(term.length(), typed.length()) > LONGEST_MISSPELT
                || !term.chars().allMatch(Character::isLetter)) return Optional.empty();
        Optional<String> byLetters = commonest(reader, Misspellings.termsMeantBy(typed));
        if (byLetters.isPresent() || Misspellings.knowsAllOf(typed)) return byLetters;
        if (term.length() < SHORTEST_MISSPELT) return withALetterDoubled(reader, term);
        Optional<String> nearest = within(reader, term, 1);
        return nearest.isPresent() || term.length() < LONG_WORD ? nearest : within(reader, term, 2);
    }

    /** Of hundreds of {@code terms}, which an automaton looks for at once, the one that most memories have. */
    private static Optional<String> commonest(IndexReader reader, List<String> terms) throws IOException {
        if (terms.isEmpty()) return Optional.empty();
        CompiledAutomaton any = new CompiledAutomaton(
                Automata.makeBinaryStringUnion(
                        terms.stream().map(BytesRef::new).distinct().sorted().toList()),
                true,
                false,
                true);
        return best(reader, any, (term, having) -> having);
    }

    /** The stem of "midle" is too short for any other slip. */
    private static Optional<String> withALetterDoubled(IndexReader reader, String term) throws IOException {
        if (term.length() + 1 < SHORTEST_MISSPELT) return Optional.empty();
        for (int at = 1; at < term.length() - 1; at++) {
            String doubled = term.substring(0, at + 1) + term.substring(at);
            if (having(reader, doubled) > 0) return Optional.of(doubled);
        }
        return Optional.empty();
    }

    /** Of the terms that begin like {@code term} and lie within so many {@code edits}, the one that differs in the least share of its letters. */
    private static Optional<String> within(IndexReader reader, String term, int edits) throws IOException {
        // of two that are as near, the one that more memories have
        return best(
                reader,
                FuzzyQuery.getFuzzyAutomaton(term, edits, 1, true),
                (other, having) ->
                        1 - (double) edits / Math.min(term.length(), other.length()) + Math.min(0.01, having / 1e6));
    }

    /**
     * The term with the highest score above 0 that {@code wanted} accepts.
     *
     * @param score of a term, and of how many memories have it
     */
    private static Optional<String> best(
            IndexReader reader, CompiledAutomaton wanted, ToDoubleBiFunction<String, Integer> score)
            throws IOException {
        Terms all = MultiTerms.getTerms(reader, TEXT);
        if (all == null) return Optional.empty();
        String best = null;
        double highest = 0;
        TermsEnum found = wanted.getTermsEnum(all);
        for (BytesRef one = found.next(); one != null; one = found.next()) {
            String term = one.utf8ToString();
            double its = score.applyAsDouble(term, found.docFreq());
            if (its <= highest) continue;
            highest = its;
            best = term;
        }
        return Optional.ofNullable(best);
    }
}
