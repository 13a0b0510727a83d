package dev.darm.memory.recall;

import dev.darm.memory.encoding.Language;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A question that is being looked up.
 *
 * @param ready whether nothing but the words is waited for: the question's encoding has ended, and no cache has answered
 * @param vectors of the question, once it is encoded
 * @param pastCache whether the cache may not answer
 * @param reading when a reranker reads what is found
 * @param breadth {@link Breadth#NARROW} while a {@link NarrowSearch} is tried, or has done
 * @param deepest see {@link Care}
 * @param sieve how far the search has come with {@code filter}
 * @param words what was found by them, where that came before the vectors
 */
record Lookup(
        Question question,
        boolean ready,
        Optional<Probe> vectors,
        boolean pastCache,
        Reading reading,
        Breadth breadth,
        int deepest,
        MemoryFilter filter,
        Sieve sieve,
        Optional<RecallMessage.Searched> words) {

    enum Reading {
        NEVER,
        /** When who asked finds that the words do not settle it. */
        ON_REQUEST,
        AT_ONCE
    }

    /** The memories that may have a name for it to be rare. Chosen: as many as a search gives back at most. */
    private static final int RARE = 30;

    private static final int FEW_OTHERS = 2;

    /** The candidates for an answer. Chosen: what stands behind them hardly ever answers, and judging takes time. */
    private static final int ANSWERS = 30;

    /**
     * For an answer to a question: the cache's, or what memory holds.
     *
     * @param narrow whether a {@link NarrowSearch} is tried
     */
    static Lookup ask(RecallMessage.Ask ask, boolean narrow) {
        return new Lookup(
                Question.of(ask.question()),
                false,
                Optional.empty(),
                !ask.filter().equals(MemoryFilter.NONE) || ask.breadth() == Breadth.WIDENED,
                Reading.ON_REQUEST,
                ask.breadth() == Breadth.NARROW && !narrow ? Breadth.WIDE : ask.breadth(),
                Care.FULL.deepest(),
                ask.filter(),
                Sieve.NONE,
                Optional.empty());
    }

    /** For whatever memory holds on a text. */
    static Lookup look(RecallMessage.Look look) {
        return new Lookup(
                Question.of(look.text()),
                false,
                Optional.empty(),
                true,
                look.care().quick() ? Reading.NEVER : Reading.AT_ONCE,
                Breadth.WIDE,
                look.care().deepest(),
                look.filter(),
                Sieve.NONE,
                Optional.empty());
    }

    /**
     * The names by which the words alone may find all that is wanted, so that the encoder is asked only where they do not; none for whoever may wait for
     * a reranker. A sentence encoder knows nothing of a name, and finds those that are spelt like it.
     */
    private Set<String> names() {
        if (reading != Reading.NEVER || question.language() != Language.ENGLISH) return Set.of();
        return question.isName() ? question.words().keySet() : question.names();
    }

    boolean hasNames() {
        return !names().isEmpty();
    }

    /** Whether the encoder waits for the words. With several words beside its names a question is seldom settled by them, and both work at once. */
    boolean triesWordsFirst() {
        Set<String> names = names();
        return !names.isEmpty()
                && question.words().keySet().stream()
                                .filter(term -> !names.contains(term))
                                .count()
                        <= FEW_OTHERS;
    }

    /** Whether few memories have one of the {@link #names}, so that the words found them all, and the best has every word that is asked for. */
    boolean isSettledBy(RecallMessage.Searched words, Holdings holdings) {
        // these words were looked at when they came
        if (this.words.isPresent()) return false;
        return !words.ranked().isEmpty()
                && words.knowsEveryTerm()
                && hasRareName(words)
                && holdings.terms(words.ranked().getFirst().key(), filter).containsAll(question.terms());
    }

    /** Whether some memories have one of the {@link #names}, and so few that the {@code words} found them all. */
    boolean hasRareName(RecallMessage.Searched words) {
        Map<String, Integer> having =
                words.found().map(LexicalIndex.Ranking::having).orElse(Map.of());
        return names().stream().map(name -> having.getOrDefault(name, 0)).anyMatch(count -> count > 0 && count <= RARE);
    }

    Lookup with(Optional<Probe> found) {
        return new Lookup(question, ready, found, pastCache, reading, breadth, deepest, filter, sieve, words);
    }

    Lookup readied() {
        return new Lookup(question, true, vectors, pastCache, reading, breadth, deepest, filter, sieve, words);
    }

    /** Whether it is {@linkplain Care#quickFor for a list} of the best, of which nobody chooses an answer. */
    boolean isOnlyListed() {
        return reading == Reading.NEVER && deepest < Care.QUICK.deepest();
    }

    /** The depth of each ranking. */
    int depth(RecallSettings settings) {
        return Math.min(isNarrow() ? NarrowSearch.DEPTH : deepest, settings.depth());
    }

    /** How many candidates it gives. */
    int most(RecallSettings settings) {
        boolean plain = reading == Reading.ON_REQUEST && filter.equals(MemoryFilter.NONE);
        return Math.min(plain ? ANSWERS : deepest, settings.topK());
    }

    boolean isNarrow() {
        return breadth == Breadth.NARROW;
    }

    /** The same where a narrow search did not do. */
    Lookup wide() {
        return new Lookup(question, ready, vectors, pastCache, reading, Breadth.WIDE, deepest, filter, sieve, words);
    }

    /** The search by words that is due, for the best {@code depth}. */
    RecallMessage.Search search(long ticket, int depth) {
        return new RecallMessage.Search(ticket, question, sieve.depth(depth), sieve.ranked(), isNarrow());
    }

    /** See {@link Sieve#next}. */
    Lookup sifted(List<LexicalIndex.Ranked> found, int depth, Holdings holdings) {
        Sieve further = sieve.next(question, filter, found, depth, holdings);
        return new Lookup(question, ready, vectors, pastCache, reading, breadth, deepest, filter, further, words);
    }

    Lookup with(RecallMessage.Searched found) {
        return new Lookup(
                question, ready, vectors, pastCache, reading, breadth, deepest, filter, sieve, Optional.of(found));
    }
}
