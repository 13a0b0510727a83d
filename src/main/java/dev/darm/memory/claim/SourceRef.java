package dev.darm.memory.claim;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.codec.Hash;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The place where a claim was read: the document's URI, the line (from 1) and the hash of the passage that says it. */
public record SourceRef(String uri, int line, Hash passage) implements Canonical, Comparable<SourceRef> {

    private static final Pattern CONVERTED = Pattern.compile(
            "(?i)\\.(?:x?html?|pdf|doc[xm]|xls[xm]|ppt[xm]|ppsx|od[stp]|rtf|epub|eml|mbox|jex|enex|ics|vcf|srt|vtt|ipynb)(?:$|#)|\\.xml#(?!part-)");

    private static final Pattern PAGED = Pattern.compile("(?i)\\.(?:pdf|ppt[xm]|ppsx|odp)(?:$|#)");

    public static SourceRef read(ByteReader from) {
        // all claims of a document share the text of its name
        return new SourceRef(from.text().intern(), from.i32(), from.hash());
    }

    @Override
    public void write(ByteWriter to) {
        to.text(uri).i32(line).hash(passage);
    }

    @Override
    public int compareTo(SourceRef other) {
        int byUri = uri.compareTo(other.uri);
        if (byUri != 0) return byUri;
        int byLine = Integer.compare(line, other.line);
        return byLine != 0 ? byLine : passage.compareTo(other.passage);
    }

    /** The documents of {@code sources}. */
    public static Set<String> uris(Collection<SourceRef> sources) {
        Set<String> uris = new TreeSet<>();
        for (SourceRef source : sources) uris.add(source.uri());
        return uris;
    }

    /** Whether the file at {@code uri} is of a format with pages. */
    public static boolean hasPages(String uri) {
        return PAGED.matcher(uri).find();
    }

    /**
     * A place for people: "notes.md, line 3", or "manual.pdf, page 12". In a format whose text is taken out before it is fed, the line is not one of the file, and this says so.
     *
     * @param page 0 where none is known
     */
    public static String words(String uri, int line, int page) {
        if (page > 0) return Document.text(uri) + ", page " + page;
        return uri + ", line " + line + (CONVERTED.matcher(uri).find() ? " of its text" : "");
    }
}
