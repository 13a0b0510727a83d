package dev.darm.memory.recall;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.LongField;
import org.apache.lucene.index.MultiDocValues;
import org.apache.lucene.index.SortedNumericDocValues;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.search.Sort;
import org.apache.lucene.search.SortedNumericSelector;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.StringHelper;

/** The field of the {@link LexicalIndex} by which the claims around a find are found: the cure for a {@link Trouble} follows its message, and has none of its words. */
final class NearbyLines {

    /** A hash of the document's name in the upper half, the line in the lower. Two names with one hash only bring needless candidates. */
    private static final String POSITION = "position";

    /** Around so many finds, so many lines, and claims at most. Chosen on pages for troubleshooting. */
    private static final int FINDS = 2;

    private static final int LINES_BEFORE = 4;
    private static final int LINES_BEHIND = 30;
    private static final int CLAIMS = 12;

    private static final Sort BY_LINE =
            new Sort(LongField.newSortField(POSITION, false, SortedNumericSelector.Type.MIN));

    private NearbyLines() {}

    static void add(Document document, String uri, int line) {
        long name = StringHelper.murmurhash3_x86_32(new BytesRef(uri), 0);
        document.add(new LongField(POSITION, name << Integer.SIZE | line, Field.Store.NO));
    }

    /** The claims around the first of {@code hits}; none unless {@code question} tells of a trouble. */
    static List<ScoreDoc> of(IndexSearcher searcher, Question question, ScoreDoc[] hits) throws IOException {
        List<ScoreDoc> found = new ArrayList<>();
        if (!Trouble.isToldBy(question)) return found;
        for (int hit = 0; hit < Math.min(FINDS, hits.length); hit++) {
            SortedNumericDocValues positions =
                    MultiDocValues.getSortedNumericValues(searcher.getIndexReader(), POSITION);
            if (!positions.advanceExact(hits[hit].doc)) throw new IOException("a document without its position");
            long at = positions.nextValue();
            found.addAll(List.of(searcher.search(
                            LongField.newRangeQuery(POSITION, at - LINES_BEFORE, at + LINES_BEHIND), CLAIMS, BY_LINE)
                    .scoreDocs));
        }
        return found;
    }
}
