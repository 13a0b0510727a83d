package dev.darm.memory.recall;

import dev.darm.codec.Hash;
import dev.darm.memory.encoding.Change;
import dev.darm.memory.encoding.Ending;
import dev.darm.memory.encoding.HeadingScope;
import dev.darm.memory.encoding.Language;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.search.TermInSetQuery;
import org.apache.lucene.util.BytesRef;

/**
 * The search of a large memory for who, when, where or how much of a thing that is named, where one claim has every word: only the few best by words are looked at. The sentence
 * encoder is not asked, and no vectors are scanned, whose number grows with memory.
 *
 * <p>What revises that claim has most of its words, and so is among those few; but for the {@link Ending} of a state, which may have only the name: "Ada moved to
 * Gotha". So the {@link LexicalIndex} has the terms of such claims in a field of their own.
 */
final class NarrowSearch {

    /** The claims that are ranked. Chosen: each that is judged costs a tenth of the time of such a question. */
    static final int DEPTH = 5;

    /** With more claims beside the ranked ones, the search is a wide one: one of them might be missed. */
    private static final int MOST_BESIDE = 8;

    /** Whether a claim answers "what" or "how" only its rivals tell, and these may have other words. */
    private static final Set<Question.Asks> TOLD_BY_FORM =
            Set.of(Question.Asks.WHO, Question.Asks.WHEN, Question.Asks.WHERE, Question.Asks.AMOUNT);

    private static final String ENDING = "ending";

    private NarrowSearch() {}

    /** Whether one is worth trying for {@code ask}, among so many {@code claims}. */
    static boolean mayDo(RecallMessage.Ask ask, int claims, RecallSettings settings) {
        if (ask.breadth() != Breadth.NARROW || claims < settings.narrowFrom()) return false;
        Question question = Question.of(ask.question());
        return ask.filter().looksEverywhere()
                && question.language() == Language.ENGLISH
                && TOLD_BY_FORM.contains(question.asks())
                && !question.names().isEmpty();
    }

    /** Whether the best of the {@code words} that one found has all that is asked for, and nothing was left out that may revise it. */
    static boolean did(Lookup lookup, RecallMessage.Searched words, Holdings holdings) {
        return words.knowsEveryTerm()
                && words.found().orElseThrow().beside().size() <= MOST_BESIDE
                && words.ranked().stream().allMatch(one -> holdings.admits(one.key(), lookup.filter()))
                && holdings.terms(words.ranked().getFirst().key(), lookup.filter())
                        .containsAll(lookup.question().terms());
    }

    /**
     * Those of the {@code candidates} of a search that {@link #did} which may bear on the best by words, the first. Most others have only its names, and to judge them would take
     * longer than the search did.
     */
    static List<Candidate> bearingOnTheBest(
            Question question, List<Candidate> candidates, RecallMessage.Searched words, Holdings holdings) {
        Set<Hash> beside = words.found().orElseThrow().beside().stream()
                .map(holdings::claimId)
                .collect(Collectors.toSet());
        Set<String> asked = new HashSet<>(question.terms());
        asked.removeAll(question.names());
        return candidates.stream()
                .filter(one -> beside.contains(one.claim().id())
                        || asked.isEmpty()
                        || 2 * one.terms().stream().filter(asked::contains).count() > asked.size()
                        || mayRevise(one, candidates.getFirst()))
                .toList();
    }

    /** Without the words of the question: "begins at 8" beside "starts at 6". */
    private static boolean mayRevise(Candidate one, Candidate best) {
        String text = one.claim().text();
        return one.told()
                || one.counterpart().isPresent()
                || Change.callsOff(text)
                || HeadingScope.mayDisagree(best.claim().text(), text);
    }

    /** Adds the field to the {@code document} of {@code claim}, whose {@code terms} these are. */
    static void mark(Document document, String claim, List<String> terms) {
        if (Ending.mayEnd(claim)) for (String term : terms) document.add(new StringField(ENDING, term, Field.Store.NO));
    }

    /** The claims with a name of {@code question} that may end a state; one more than will do, at most. */
    static List<ScoreDoc> endings(IndexSearcher searcher, Question question) throws IOException {
        List<BytesRef> names = new ArrayList<>();
        for (String name : question.names())
            if (searcher.getIndexReader().docFreq(new Term(ENDING, name)) > 0) names.add(new BytesRef(name));
        return names.isEmpty()
                ? List.of()
                : List.of(searcher.search(new TermInSetQuery(ENDING, names), MOST_BESIDE + 1).scoreDocs);
    }
}
