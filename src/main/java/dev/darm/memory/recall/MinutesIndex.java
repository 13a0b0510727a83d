package dev.darm.memory.recall;

import java.io.IOException;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.LongField;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.FieldDoc;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.search.Sort;
import org.apache.lucene.search.SortedNumericSelector;
import org.apache.lucene.search.TermQuery;

/** The fields of the {@link LexicalIndex} by which the {@link LastMeeting} of a series is found: by their words it is one of a hundred that score alike. */
final class MinutesIndex {

    private static final String NAME = "meeting";
    private static final String DAY = "meeting-day";

    /** So many of the latest meetings are searched: the index knows no today, and an agenda is written ahead. */
    private static final int LATEST = 4;

    private static final Sort LATEST_FIRST =
            new Sort(LongField.newSortField(DAY, true, SortedNumericSelector.Type.MAX));

    private MinutesIndex() {}

    /** Adds them to the {@code document} of a claim, where that stands in minutes. */
    static void add(Document document, String heading, String uri) {
        Optional<LastMeeting.Minutes> minutes = LastMeeting.Minutes.of(heading, uri);
        if (minutes.isEmpty()) return;
        for (String name : minutes.get().names())
            if (name.length() <= LexicalIndex.MAX_TERM_CHARS) document.add(new StringField(NAME, name, Field.Store.NO));
        String figures = (minutes.get().day().replace("-", "") + "00").substring(0, "yyyymmdd".length());
        document.add(new LongField(DAY, Long.parseLong(figures), Field.Store.NO));
    }

    /**
     * {@code query} without the earlier meetings of the series whose last one {@code question} is on; as it is for any other question.
     *
     * @param within narrows a query to the memories that may be looked at
     */
    static Query withoutEarlier(IndexSearcher searcher, Query query, Question question, UnaryOperator<Query> within)
            throws IOException {
        Optional<LastMeeting> asked = LastMeeting.askedBy(question.text());
        if (asked.isEmpty()) return query;
        long oldest = Long.MAX_VALUE;
        for (int meeting = 0; meeting < LATEST; meeting++) {
            ScoreDoc[] next = searcher.search(within.apply(before(asked.get(), oldest)), 1, LATEST_FIRST).scoreDocs;
            if (next.length == 0) return query;
            oldest = (Long) ((FieldDoc) next[0]).fields[0];
        }
        return new BooleanQuery.Builder()
                .add(query, Occur.MUST)
                .add(before(asked.get(), oldest), Occur.MUST_NOT)
                .build();
    }

    private static Query before(LastMeeting asked, long day) {
        BooleanQuery.Builder all =
                new BooleanQuery.Builder().add(LongField.newRangeQuery(DAY, 0, day - 1), Occur.FILTER);
        for (String name : asked.series()) all.add(new TermQuery(new Term(NAME, name)), Occur.FILTER);
        return all.build();
    }
}
