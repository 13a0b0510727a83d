package dev.darm.memory.recall;

import dev.darm.memory.claim.SaidAt;
import dev.darm.memory.encoding.Kinship;
import dev.darm.memory.encoding.Language;
import dev.darm.memory.encoding.Terms;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.lucene.document.BinaryDocValuesField;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.FieldType;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.IndexOptions;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.MultiDocValues;
import org.apache.lucene.index.ReaderUtil;
import org.apache.lucene.index.SerialMergeScheduler;
import org.apache.lucene.index.Term;
import org.apache.lucene.index.TieredMergePolicy;
import org.apache.lucene.search.BooleanClause;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.BoostQuery;
import org.apache.lucene.search.ConstantScoreQuery;
import org.apache.lucene.search.DisjunctionMaxQuery;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.search.SearcherManager;
import org.apache.lucene.search.Sort;
import org.apache.lucene.search.SortField;
import org.apache.lucene.search.TermInSetQuery;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.search.TopDocs;
import org.apache.lucene.search.TopScoreDocCollectorManager;
import org.apache.lucene.store.Directory;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/**
 * Memories by their words: Lucene, BM25F over claim text, heading and URI (Robertson, Zaragoza and Taylor 2004).
 *
 * <p>Fields are cut by {@link Terms}, the same as questions are, so that a word which {@link dev.darm.agent.Extraction}
 * will look for is found here under the same stem. The index is derived: of what the last run left only {@linkplain KeptWords what is put again} stays. Nothing is committed but by
 * {@link #purge} and {@link #keep}; a search opens the near-real-time reader anew when something changed. Merges run in the caller's thread. One thread at
 * a time.
 */
public final class LexicalIndex implements AutoCloseable {

    private static final String KEY = "key";
    private static final String KEY_OF = "key-of";

    /** The field with the terms of claim, heading and URI, each as often as it weighs. That is BM25F, and Lucene can skip what cannot be among the best. */
    static final String TEXT = "text";

    private static final int OF_THE_CLAIM = 3;
    private static final int OF_THE_HEADING = 2;
    private static final int OF_THE_URI = 1;

    static final int MAX_TERM_CHARS = 256;
    /** A term that more memories have is common, and so is one that so many times as many have as the rarest of a question. */
    private static final int COMMON = 1_000;

    private static final int COMMON_BESIDE = 8;
    private static final int MAX_QUERY_TERMS = 128;

    /** How much further kin of a term count beside the best in a memory: they may be the parts of a compound. Chosen. */
    private static final float FURTHER_KIN = 0.3f;

    /** Of so many of the best messages, those beside them are found too: a reply often shares no word with what was asked. */
    private static final int ANSWERED = 10;

    /** So many messages before and behind, none more lines away than {@link #NEAR}. */
    private static final int BESIDE = 2;

    private static final int NEAR = 4;
    private static final int MAX_AT_A_PLACE = 8;
    /** So many entries of manuals for a name in a question are found beside the best: an entry says little but its name, and ranks low. */
    private static final int ENTRIES = 4;

    private static final String AGENDA = "agenda";
    private static final String THING_OF = "thing-of";
    private static final String CHANGES = "changes";
    private static final String ENTRY = "entry";
    private static final String LEAD = "lead";
    private static final String LINE = "line";
    private static final String PLACE = "place";
    private static final String PLACE_OF = "place-of";

    /** Only a start with much to remember fills it. A search pays for each segment, and this keeps them few. */
    private static final double RAM_MIB = 32;

    private static final FieldType WORDS = wordsType();

    private final IndexWriter writer;
    private final SearcherManager searchers;
    private final KeptWords kept = new KeptWords();
    private boolean changed;

    /** Those of the index as it was last searched; null once it has changed. */
    private @Nullable KnownTerms known;

    /** A term that is looked for, with how many memories have it, and its kin. */
    private record Sought(String term, int having, Query itself, List<KinOfTerms.Kin> kin) {

        Sought(KnownTerms.Known known, List<KinOfTerms.Kin> kin) {
            this(known.term(), known.having(), known.query(), kin);
        }

        /** With those that have kin of it, each by the share that it says. */
        double havingAny() {
            return having
                    + kin.stream()
                            .mapToDouble(one -> one.share() * one.having())
                            .sum();
        }
    }

    /** Where a message begins. */
    private record Place(String uri, int line) {

        private static Place parse(String place) {
            int end = place.indexOf(' ');
            return new Place(place.substring(end + 1), Integer.parseInt(place.substring(0, end)));
        }

        @Override
        public String toString() {
            return line + " " + uri;
        }
    }

    /** A memory and its BM25 score, above 0. */
    public record Ranked(MemoryKey key, double score) {}

    /**
     * The result of a search.
     *
     * @param ranked best first; of equal scores, the lower key first
     * @param beside the messages of a chat before and behind the best ones, as far as they are not ranked themselves, the entries of manuals for a term, {@link NearbyLines}, and what may decide a {@link Survey}
     * @param weights how much each term tells: the idf of BM25, 0 and above; highest for a term that no memory has
     * @param meant for a term that no memory has, the one that it is most likely a slip of the pen for, where there is one
     * @param having how many memories have each term that was looked for
     */
    public record Ranking(
            List<Ranked> ranked,
            List<MemoryKey> beside,
            Map<String, Double> weights,
            Map<String, String> meant,
            Map<String, Integer> having) {}

    /** One that begins empty, whatever is there. */
    LexicalIndex(Directory directory) throws IOException {
        this(directory, Optional.empty());
    }

    /** @param build of this program, where it can be told from any other: the index that it left is opened */
    LexicalIndex(Directory directory, Optional<String> build) throws IOException {
        boolean goesOn = build.isPresent() && KeptWords.revive(directory, build.get());
        // a damaged file of the last run must not keep this one from starting
        if (!goesOn) for (String file : directory.listAll()) directory.deleteFile(file);
        IndexWriterConfig config = new IndexWriterConfig()
                .setOpenMode(goesOn ? IndexWriterConfig.OpenMode.APPEND : IndexWriterConfig.OpenMode.CREATE)
                .setMergeScheduler(new SerialMergeScheduler())
                // or a purge passes over segments of which less than a tenth was removed
                .setMergePolicy(new TieredMergePolicy().setForceMergeDeletesPctAllowed(0))
                .setRAMBufferSizeMB(RAM_MIB)
                .setCommitOnClose(false);
        this.writer = new IndexWriter(directory, config);
        build.ifPresent(id -> KeptWords.sign(writer, id));
        // The files of the last run stay until a commit says that they are not wanted.
        writer.commit();
        this.searchers = new SearcherManager(writer, null);
        IndexSearcher searcher = searchers.acquire();
        try {
            kept.read(searcher.getIndexReader(), KEY_OF);
        } finally {
            searchers.release(searcher);
        }
    }

    /** Removes what the last run left and this one has not put again; whether there was such. It comes before the first search. */
    boolean sweep() throws IOException {
        List<MemoryKey> rest = kept.takeRest();
        for (MemoryKey key : rest) remove(key);
        return !rest.isEmpty();
    }

    /** Writes all that was put for the next run. */
    void keep() throws IOException {
        writer.commit();
    }

    /** Adds the memory, or replaces what was there under its key. Of a message, whose heading ends with a time of day, the line counts. */
    void put(MemoryKey key, String claim, String heading, String uri, int line) throws IOException {
        long digest = KeptWords.digest(claim, heading, uri, line);
        if (kept.confirm(key, digest)) return;
        Document document = new Document();
        KeptWords.mark(document, digest);
        document.add(new StringField(KEY, key.toString(), Field.Store.NO));
        document.add(new BinaryDocValuesField(KEY_OF, new BytesRef(key.toString())));
        List<String> said = terms(claim);
        TermStream text = new TermStream()
                .with(said, OF_THE_CLAIM)
                .with(terms(heading), OF_THE_HEADING)
                .with(terms(uri), OF_THE_URI);
        document.add(new Field(TEXT, text, WORDS));
        List<String> backwards = KinOfTerms.backwards(claim, heading);
        if (!backwards.isEmpty())
            document.add(new Field(KinOfTerms.BACKWARDS, new TermStream().with(backwards, 1), WORDS));
        for (String term : ManualEntry.terms(claim, heading))
            if (term.length() <= MAX_TERM_CHARS) document.add(new StringField(ENTRY, term, Field.Store.NO));
        Set<String> lists = AgendaQuery.keysOf(claim, heading);
        for (String list : lists) document.add(new StringField(AGENDA, list, Field.Store.NO));
        if (lists.stream().anyMatch(list -> !Diary.isKey(list)))
            Dropped.thingOf(claim)
                    .ifPresent(thing -> document.add(new BinaryDocValuesField(THING_OF, new BytesRef(thing))));
        Dropped.thingChangedBy(claim, heading)
                .ifPresent(thing -> document.add(new StringField(CHANGES, thing, Field.Store.NO)));
        MinutesIndex.add(document, heading, uri);
        NearbyLines.add(document, uri, line);
        SurveyIndex.add(document, claim, heading, uri);
        NarrowSearch.mark(document, claim, said);
        List<String> leads = Lead.of(uri, heading, line);
        for (String name : leads) document.add(new StringField(LEAD, name, Field.Store.NO));
        if (!leads.isEmpty()) document.add(new NumericDocValuesField(LINE, line));
        if (SaidAt.of(heading).filter(SaidAt::toTheMinute).isPresent()) {
            String place = new Place(uri, line).toString();
            document.add(new StringField(PLACE, place, Field.Store.NO));
            document.add(new BinaryDocValuesField(PLACE_OF, new BytesRef(place)));
        }
        writer.updateDocument(new Term(KEY, key.toString()), document);
        changed = true;
    }

    void remove(MemoryKey key) throws IOException {
        kept.drop(key);
        writer.deleteDocuments(new Term(KEY, key.toString()));
        changed = true;
    }

    /** Writes segments anew that hold words of what was removed, and deletes the old ones. */
    void purge() throws IOException {
        // the last run may have left a copy there, which nobody removes by its key
        for (MemoryKey key : kept.ofShortTerm()) remove(key);
        writer.forceMergeDeletes(true);
        writer.commit();
        refresh();
        writer.deleteUnusedFiles();
    }

    private void refresh() throws IOException {
        searchers.maybeRefreshBlocking();
        known = null;
        changed = false;
    }

    /**
     * The memories that the terms of a question describe best; any one of them suffices to be found.
     *
     * @param beforeLong is run first where many memories have the terms, so that the caller can use the time
     */
    Ranking search(RecallMessage.Search order, Runnable beforeLong) throws IOException {
        Question question = order.question();
        int k = order.depth();
        Optional<Set<MemoryKey>> among = order.among();
        List<String> terms = question.terms();
        Language language = question.language();
        if (changed) refresh();
        IndexSearcher searcher = searchers.acquire();
        try {
            IndexReader reader = searcher.getIndexReader();
            Map<String, String> meant = new LinkedHashMap<>();
            Map<String, Integer> having = new LinkedHashMap<>();
            List<Sought> sought = new ArrayList<>();
            for (String term : terms) {
                Sought found = seek(
                        reader,
                        term,
                        Misspellings.typed(question, term),
                        sought.size() < Kinship.MOST_TERMS ? language : Language.ENGLISH);
                if (!found.term().equals(term)) meant.put(term, found.term());
                if (having.put(found.term(), found.having()) == null) sought.add(found);
            }
            if (sought.stream().mapToLong(Sought::having).sum() > COMMON) beforeLong.run();
            Query query = MinutesIndex.withoutEarlier(
                    searcher, within(query(sought, reader.maxDoc()), among), question, any -> within(any, among));
            ScoreDoc[] hits = searcher.search(
                            query, new TopScoreDocCollectorManager(Math.clamp(reader.maxDoc(), 1, k), k))
                    .scoreDocs;
            List<Ranked> ranking = ranked(reader, hits);
            ranking.sort(Comparator.comparingDouble((Ranked one) -> one.score())
                    .reversed()
                    .thenComparing(Ranked::key));
            List<MemoryKey> beside = new ArrayList<>(beside(searcher, hits));
            if (terms.size() <= ManualEntry.MOST_TERMS) beside.addAll(entries(searcher, query, terms));
            beside.addAll(leads(searcher, having.keySet(), among));
            beside.addAll(listed(searcher, question, among));
            for (ScoreDoc one : SurveyIndex.of(searcher, question, any -> within(any, among)))
                beside.add(key(reader, one.doc));
            for (ScoreDoc near : NearbyLines.of(searcher, question, hits)) beside.add(key(reader, near.doc));
            if (order.narrow())
                for (ScoreDoc end : NarrowSearch.endings(searcher, question)) beside.add(key(reader, end.doc));
            return new Ranking(ranking, beside, weights(reader, sought), meant, having);
        } finally {
            searchers.release(searcher);
        }
    }

    private static Query within(Query wanted, Optional<Set<MemoryKey>> among) {
        if (among.isEmpty()) return wanted;
        List<BytesRef> keys =
                among.get().stream().map(key -> new BytesRef(key.toString())).toList();
        return new BooleanQuery.Builder()
                .add(wanted, BooleanClause.Occur.MUST)
                .add(new TermInSetQuery(KEY, keys), BooleanClause.Occur.FILTER)
                .build();
    }

    private static List<MemoryKey> entries(IndexSearcher searcher, Query query, Collection<String> terms)
            throws IOException {
        IndexReader reader = searcher.getIndexReader();
        List<BytesRef> names = new ArrayList<>();
        for (String term : terms) if (reader.docFreq(new Term(ENTRY, term)) > 0) names.add(new BytesRef(term));
        if (names.isEmpty()) return List.of();
        Query named = new BooleanQuery.Builder()
                .add(query, BooleanClause.Occur.MUST)
                .add(new TermInSetQuery(ENTRY, names), BooleanClause.Occur.FILTER)
                .build();
        return keys(searcher, searcher.search(named, ENTRIES));
    }

    /** The first claims of the documents whose name is all that is asked for. */
    private static List<MemoryKey> leads(
            IndexSearcher searcher, Collection<String> terms, Optional<Set<MemoryKey>> among) throws IOException {
        Term name = new Term(LEAD, Lead.key(terms));
        if (searcher.getIndexReader().docFreq(name) == 0) return List.of();
        Query named = within(new TermQuery(name), among);
        return keys(searcher, searcher.search(named, ENTRIES, new Sort(new SortField(LINE, SortField.Type.LONG))));
    }

    /** All that may belong on the list which is asked for, and what may take it off. */
    private static List<MemoryKey> listed(IndexSearcher searcher, Question question, Optional<Set<MemoryKey>> among)
            throws IOException {
        Optional<AgendaQuery> agenda = AgendaQuery.named(question.text());
        if (agenda.isEmpty()) return List.of();
        Query any = new TermInSetQuery(
                AGENDA, agenda.get().keys().stream().map(BytesRef::new).toList());
        TopDocs items = searcher.search(within(any, among), Survey.MOST_FOUND);
        List<BytesRef> things = new ArrayList<>();
        for (ScoreDoc item : items.scoreDocs)
            value(searcher.getIndexReader(), item.doc, THING_OF).ifPresent(thing -> things.add(new BytesRef(thing)));
        List<MemoryKey> keys = keys(searcher, items);
        keys.addAll(keys(
                searcher, searcher.search(within(new TermInSetQuery(CHANGES, things), among), Survey.MOST_FOUND)));
        return keys;
    }

    private static List<MemoryKey> keys(IndexSearcher searcher, TopDocs hits) throws IOException {
        List<MemoryKey> keys = new ArrayList<>();
        for (ScoreDoc hit : hits.scoreDocs) keys.add(key(searcher.getIndexReader(), hit.doc));
        return keys;
    }

    private static List<MemoryKey> beside(IndexSearcher searcher, ScoreDoc[] hits) throws IOException {
        IndexReader reader = searcher.getIndexReader();
        Set<Integer> ranked = new HashSet<>();
        for (ScoreDoc hit : hits) ranked.add(hit.doc);
        Set<MemoryKey> beside = new TreeSet<>();
        for (ScoreDoc hit : List.of(hits).subList(0, Math.min(ANSWERED, hits.length))) {
            Optional<Place> place = value(reader, hit.doc, PLACE_OF).map(Place::parse);
            if (place.isEmpty()) continue;
            for (int way : new int[] {-1, 1}) {
                int found = 0;
                for (int lines = 1; lines <= NEAR && found < BESIDE; lines++) {
                    Query there = new TermQuery(new Term(
                            PLACE, new Place(place.get().uri(), place.get().line() + way * lines).toString()));
                    ScoreDoc[] messages = searcher.search(new ConstantScoreQuery(there), MAX_AT_A_PLACE).scoreDocs;
                    if (messages.length > 0) found++;
                    for (ScoreDoc message : messages)
                        if (!ranked.contains(message.doc)) beside.add(key(reader, message.doc));
                }
            }
        }
        return List.copyOf(beside);
    }

    /** In the order of the index, so that each of its parts is read once, from front to back. */
    private static List<Ranked> ranked(IndexReader reader, ScoreDoc[] hits) throws IOException {
        BinaryDocValues keys = MultiDocValues.getBinaryValues(reader, KEY_OF);
        List<Ranked> all = new ArrayList<>();
        for (ScoreDoc hit :
                Stream.of(hits).sorted(Comparator.comparingInt(one -> one.doc)).toList()) {
            if (!keys.advanceExact(hit.doc)) throw new IOException("a document without its key");
            all.add(new Ranked(MemoryKey.parse(keys.binaryValue().utf8ToString()), hit.score));
        }
        return all;
    }

    private static MemoryKey key(IndexReader reader, int document) throws IOException {
        return MemoryKey.parse(
                value(reader, document, KEY_OF).orElseThrow(() -> new IOException("a document without its key")));
    }

    private static Optional<String> value(IndexReader reader, int document, String field) throws IOException {
        LeafReaderContext part = reader.leaves().get(ReaderUtil.subIndex(document, reader.leaves()));
        BinaryDocValues values = DocValues.getBinary(part.reader(), field);
        return values.advanceExact(document - part.docBase)
                ? Optional.of(values.binaryValue().utf8ToString())
                : Optional.empty();
    }

    int size() {
        return writer.getDocStats().numDocs;
    }

    @Override
    public void close() throws IOException {
        searchers.close();
        writer.close();
    }

    /**
     * Any of the terms. Where some are rare, one of these at least: the others then only count, so that a search costs what has the rare
     * ones and not what has any.
     */
    private static Query query(List<Sought> terms, int memories) {
        List<Sought> there = terms.stream()
                .filter(term -> term.havingAny() > 0)
                .limit(MAX_QUERY_TERMS)
                .toList();
        double rare = Math.max(
                COMMON,
                COMMON_BESIDE
                        * there.stream().mapToDouble(Sought::havingAny).min().orElse(0));
        BooleanQuery.Builder wanted = new BooleanQuery.Builder();
        BooleanQuery.Builder all = new BooleanQuery.Builder();
        boolean common = false;
        for (Sought term : there) {
            boolean isCommon = term.havingAny() > rare;
            (isCommon ? all : wanted).add(withKin(term, memories), BooleanClause.Occur.SHOULD);
            common |= isCommon;
        }
        return common ? all.add(wanted.build(), BooleanClause.Occur.MUST).build() : wanted.build();
    }

    /** All count by how rare they are together, or a rare compound would outweigh the word itself. */
    private static Query withKin(Sought term, int memories) {
        if (term.kin().isEmpty()) return term.itself();
        double together = idf(memories, term.havingAny());
        return new DisjunctionMaxQuery(
                Stream.concat(Stream.of(new KinOfTerms.Kin(term.term(), 1, term.having())), term.kin().stream())
                        .filter(one -> one.having() > 0)
                        .<Query>map(one -> new BoostQuery(new TermQuery(new Term(TEXT, one.term())), (float)
                                (one.share() * together / idf(memories, one.having()))))
                        .toList(),
                FURTHER_KIN);
    }

    private static double idf(int memories, double having) {
        double some = Math.min(memories, having);
        return Math.log1p((memories - some + 0.5) / (some + 0.5));
    }

    /** A word of which memory has near kin is no slip of the pen: "reicht" is not "Recht". */
    private Sought seek(IndexReader reader, String term, String typed, Language language) throws IOException {
        if (known == null) known = new KnownTerms(reader);
        List<KinOfTerms.Kin> kin = KinOfTerms.in(reader, language, term);
        if (!kin.isEmpty() && kin.getFirst().share() >= Kinship.NEAR) return new Sought(known.asItIs(term), kin);
        KnownTerms.Known found = known.asMeant(term, typed);
        return new Sought(found, found.term().equals(term) ? kin : KinOfTerms.in(reader, language, found.term()));
    }

    private static Map<String, Double> weights(IndexReader reader, List<Sought> terms) {
        Map<String, Double> weights = new LinkedHashMap<>();
        // with those that are gone, for they count in how many have a term until their part of the index is written
        // anew
        int all = reader.maxDoc();
        for (Sought term : terms) weights.put(term.term(), idf(all, term.havingAny()));
        return weights;
    }

    private static List<String> terms(String text) {
        return Terms.searchable(text).stream()
                .filter(term -> term.length() <= MAX_TERM_CHARS)
                .toList();
    }

    private static FieldType wordsType() {
        FieldType type = new FieldType();
        type.setTokenized(true);
        type.setIndexOptions(IndexOptions.DOCS_AND_FREQS);
        type.freeze();
        return type;
    }
}
