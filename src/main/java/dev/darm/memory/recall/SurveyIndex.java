package dev.darm.memory.recall;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.lucene.document.BinaryDocValuesField;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.MultiDocValues;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.search.Sort;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.util.BytesRef;

/**
 * The fields of the {@link LexicalIndex} by which the rows for a {@link Superlative} and the notes of a {@link LatestRelease} are found: by their words they are some of
 * thousands that score alike. Of each group that cannot be compared with the others the best are given, so whoever judges them sees that too.
 */
final class SurveyIndex {

    private static final String KIND = "survey";
    private static final String ROW = "row";
    private static final String RELEASE = "release";
    private static final String PLACED = "survey-of";

    /** A claim at its place; that of a release without its text. */
    private record Placed(String uri, String heading, String claim) {

        static Placed of(BytesRef kept) {
            String[] parts = kept.utf8ToString().split("\0", 3);
            return new Placed(parts[0], parts[1], parts[2]);
        }

        BytesRef kept() {
            return new BytesRef(uri + "\0" + heading + "\0" + claim);
        }
    }

    private record Read<T>(ScoreDoc hit, T value) {}

    private SurveyIndex() {}

    /** Adds them to the {@code document} of {@code claim}, where that is a row or stands below a release. */
    static void add(Document document, String claim, String heading, String uri) {
        boolean row = !Row.of(claim).cells().isEmpty();
        boolean release = Release.of(heading, uri).isPresent();
        if (row) document.add(new StringField(KIND, ROW, Field.Store.NO));
        if (release) document.add(new StringField(KIND, RELEASE, Field.Store.NO));
        if (row || release)
            document.add(new BinaryDocValuesField(PLACED, new Placed(uri, heading, row ? claim : "").kept()));
    }

    /**
     * The claims that decide the survey of which {@code question} is the text; none for any other question.
     *
     * @param within narrows a query to the memories that may be looked at
     */
    static List<ScoreDoc> of(IndexSearcher searcher, Question question, UnaryOperator<Query> within)
            throws IOException {
        if (Superlative.ofQuestion(question.text()).orElse(null) instanceof Superlative asked)
            return best(
                    read(
                            searcher,
                            within.apply(rows(asked)),
                            one -> ComparedRow.of(asked, one.claim, one.heading, one.uri)),
                    ComparedRow::group,
                    asked.order());
        if (LatestRelease.ofQuestion(question.text()).orElse(null) instanceof LatestRelease asked)
            return best(
                    read(
                            searcher,
                            within.apply(having(RELEASE, asked.terms())),
                            one -> asked.release(one.heading, one.uri)),
                    Release::document,
                    Comparator.comparing(Release::order).reversed());
        return List.of();
    }

    private static Query rows(Superlative asked) {
        BooleanQuery.Builder any = new BooleanQuery.Builder();
        for (List<String> rival : asked.between().map(Comparative::terms).orElse(List.of(List.of())))
            any.add(
                    having(
                            ROW,
                            Stream.concat(asked.terms().stream(), rival.stream())
                                    .toList()),
                    Occur.SHOULD);
        return any.build();
    }

    private static Query having(String kind, List<String> terms) {
        BooleanQuery.Builder all = new BooleanQuery.Builder().add(new TermQuery(new Term(KIND, kind)), Occur.FILTER);
        for (String term : terms) all.add(new TermQuery(new Term(LexicalIndex.TEXT, term)), Occur.FILTER);
        return all.build();
    }

    private static <T> List<Read<T>> read(IndexSearcher searcher, Query query, Function<Placed, Optional<T>> reading)
            throws IOException {
        int count = searcher.count(query);
        List<Read<T>> all = new ArrayList<>();
        if (count == 0) return all;
        BinaryDocValues places = MultiDocValues.getBinaryValues(searcher.getIndexReader(), PLACED);
        for (ScoreDoc hit : searcher.search(query, count, Sort.INDEXORDER).scoreDocs) {
            if (!places.advanceExact(hit.doc)) throw new IOException("a row or release without its place");
            reading.apply(Placed.of(places.binaryValue())).ifPresent(value -> all.add(new Read<>(hit, value)));
        }
        return all;
    }

    private static <T> List<ScoreDoc> best(List<Read<T>> all, Function<T, String> group, Comparator<T> order) {
        Map<String, List<Read<T>>> groups = new TreeMap<>();
        for (Read<T> one : all)
            groups.computeIfAbsent(group.apply(one.value), _ -> new ArrayList<>())
                    .add(one);
        // more than the winners, for the index also has what was withdrawn
        int each = Math.max(1, Survey.MOST_FOUND / Math.max(1, groups.size()));
        return groups.values().stream()
                .limit(Survey.MOST_FOUND)
                .flatMap(some -> some.stream()
                        .sorted(Comparator.comparing(Read::value, order))
                        .limit(each))
                .map(Read::hit)
                .toList();
    }
}
