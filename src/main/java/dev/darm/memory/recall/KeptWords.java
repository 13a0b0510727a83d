package dev.darm.memory.recall;

import dev.darm.codec.Hash;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.lucene.codecs.CodecUtil;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.SegmentInfos;
import org.apache.lucene.index.SerialMergeScheduler;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.IndexInput;
import org.apache.lucene.util.Bits;

/**
 * The memories that the last run left in the {@link LexicalIndex}, as long as this run has not heard of them ({@code docs/decisions/0074-kept-index.md}). The index
 * is never believed: a memory stays only where it is put again with the very same words and place, which then need not be cut into terms.
 */
final class KeptWords {

    private static final String BUILD = "build";
    private static final String DIGEST = "digest";

    /** By the key of each, the digest of what it was made from. */
    private Map<MemoryKey, Long> unconfirmed = new HashMap<>();

    /**
     * Makes the last commit in {@code directory} like an index that is made anew: of one segment, and without the words of what was removed.
     *
     * @return false where {@code build} did not make it, for another may cut words otherwise, where a file is damaged, or the disk has no room for that
     */
    static boolean revive(Directory directory, String build) {
        try {
            String last = SegmentInfos.getLastCommitSegmentsFileName(directory);
            if (last == null) return false;
            // before it is read, for Lucene takes the lengths in it as they are
            check(directory, last);
            SegmentInfos commit = SegmentInfos.readCommit(directory, last);
            if (!build.equals(commit.getUserData().get(BUILD))) return false;
            for (String file : commit.files(false)) check(directory, file);
            IndexWriterConfig config = new IndexWriterConfig()
                    .setOpenMode(IndexWriterConfig.OpenMode.APPEND)
                    .setMergeScheduler(new SerialMergeScheduler());
            try (IndexWriter writer = new IndexWriter(directory, config)) {
                // so that something is written also where nothing is to be merged
                sign(writer, build);
                writer.forceMerge(1);
            }
            return true;
        } catch (IOException | RuntimeException unusable) {
            return false;
        }
    }

    private static void check(Directory directory, String file) throws IOException {
        try (IndexInput bytes = directory.openInput(file, IOContext.READONCE)) {
            CodecUtil.checksumEntireFile(bytes);
        }
    }

    /** Has the commits of {@code writer} say who made them. */
    static void sign(IndexWriter writer, String build) {
        writer.setLiveCommitData(Map.of(BUILD, build).entrySet());
    }

    /** Takes in all memories of {@code reader}, which has their keys in the field {@code keyField}. */
    void read(IndexReader reader, String keyField) throws IOException {
        for (LeafReaderContext part : reader.leaves()) {
            BinaryDocValues keys = DocValues.getBinary(part.reader(), keyField);
            NumericDocValues digests = DocValues.getNumeric(part.reader(), DIGEST);
            Bits live = part.reader().getLiveDocs();
            for (int at = keys.nextDoc(); at != DocIdSetIterator.NO_MORE_DOCS; at = keys.nextDoc())
                if ((live == null || live.get(at)) && digests.advanceExact(at))
                    unconfirmed.put(MemoryKey.parse(keys.binaryValue().utf8ToString()), digests.longValue());
        }
    }

    static long digest(String claim, String heading, String uri, int line) {
        String all = line + " " + uri.length() + " " + heading.length() + " " + uri + heading + claim;
        return Hash.of(all).prefix();
    }

    static void mark(Document document, long digest) {
        document.add(new NumericDocValuesField(DIGEST, digest));
    }

    /** This run has heard of {@code key}; whether the index has it with that {@code digest} already. */
    boolean confirm(MemoryKey key, long digest) {
        Long kept = unconfirmed.remove(key);
        return kept != null && kept == digest;
    }

    /** The index no longer has {@code key}. */
    void drop(MemoryKey key) {
        unconfirmed.remove(key);
    }

    /** Those of short-term memory that this run has not heard of. */
    List<MemoryKey> ofShortTerm() {
        return unconfirmed.keySet().stream()
                .filter(key -> key.tier() == Tier.STM)
                .sorted()
                .toList();
    }

    /** Those that this run has not heard of; after that there are none. */
    List<MemoryKey> takeRest() {
        List<MemoryKey> rest = unconfirmed.keySet().stream().sorted().toList();
        // a map that is cleared keeps its table
        unconfirmed = new HashMap<>();
        return rest;
    }
}
