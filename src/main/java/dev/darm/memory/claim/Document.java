package dev.darm.memory.claim;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.codec.Hash;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A document as it was fed: its URI, when it was fed (or the time that it states of itself), and its passages in order.
 * {@link #content} identifies a version: the same passages fed twice under one URI are the same version.
 */
public record Document(String uri, Instant time, List<Passage> passages) implements Canonical {

    private static final int KIND = 0x23;
    private static final int VERSION = 1;
    private static final String PART = "#part-";
    private static final String VOLUME = "#volume-";

    public Document {
        passages = List.copyOf(passages);
    }

    /** The URI of the {@code number}th part of a document that is too long for one; the first part goes by the document's own. */
    public static String part(String uri, int number) {
        return number == 1 ? uri : uri + PART + number;
    }

    /** The URI of the document of which {@code uri} is a part; {@code uri} itself when it is none. */
    public static String whole(String uri) {
        int part = uri.indexOf(PART);
        return part < 0 ? uri : uri.substring(0, part);
    }

    public static Document read(ByteReader from) {
        from.expect("document", KIND, VERSION);
        // its passages repeat its name, and most the headings of others
        Map<String, String> same = new HashMap<>();
        return new Document(
                from.text(),
                from.instant(),
                from.list(in -> Passage.read(in, text -> same.computeIfAbsent(text, first -> first))));
    }

    @Override
    public void write(ByteWriter to) {
        to.u8(KIND).u8(VERSION).text(uri).instant(time).list(passages);
    }

    /** The hash of this version's content, whatever the time. */
    public Hash content() {
        return Hash.of(new ByteWriter().text(uri).list(passages).toBytes());
    }

    /** The name of a volume, from 1 on, of a text that is too long to be fed as one. */
    public static String volume(String name, int volume) {
        return volume == 1 ? name : name + VOLUME + volume;
    }

    /** The name of the text of which {@code uri} is a volume, or a part; {@code uri} itself when it is neither. */
    public static String text(String uri) {
        int volume = uri.indexOf(VOLUME);
        return volume < 0 ? whole(uri) : uri.substring(0, volume);
    }
}
