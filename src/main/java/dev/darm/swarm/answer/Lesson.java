package dev.darm.swarm.answer;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.codec.Hash;
import dev.darm.codec.MalformedBytes;
import dev.darm.dht.DhtEntry;
import dev.darm.swarm.genome.Lineage;
import dev.darm.swarm.genome.ResponseVector;
import dev.darm.swarm.life.Career;
import java.text.Normalizer;
import java.time.Instant;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A sentence that a swarm is given to answer with.
 *
 * @param topic what it is about, such as the name of its document; 1 to 200 characters
 * @param text 1 to 1,000 characters
 * @param heading above it in its document, up to 200 characters; empty where there is none
 */
public record Lesson(String topic, String text, String heading) implements Canonical {

    public static final int LONGEST_TOPIC = Career.LONGEST_NICHE;
    public static final int LONGEST_TEXT = 1000;

    private static final int LONGEST_HEADING = 200;
    private static final String BETWEEN = " › ";

    /** The bytes of an entry that the question and the embedding leave. */
    private static final int ROOM = DhtEntry.MOST_VALUE_BYTES - 512;

    private static final Pattern SPACE = Pattern.compile("[\\s\\p{Z}]+");
    private static final Pattern CLOSING = Pattern.compile("[ .!;:,]+$");

    /** A question that is less similar to a sentence than this is not about it ({@code bench/swarm-answers.sh}). */
    private static final double REACH = 0.3;

    public Lesson {
        if (topic.isEmpty() || topic.length() > LONGEST_TOPIC || text.isEmpty() || text.length() > LONGEST_TEXT)
            throw new IllegalArgumentException(
                    "a sentence of %d characters on a topic of %d; expected 1 to %d, and 1 to %d"
                            .formatted(text.length(), topic.length(), LONGEST_TEXT, LONGEST_TOPIC));
        if (heading.length() > LONGEST_HEADING)
            throw new IllegalArgumentException(
                    "a heading of %d characters; expected at most %d".formatted(heading.length(), LONGEST_HEADING));
    }

    /** One without a heading. */
    public Lesson(String topic, String text) {
        this(topic, text, "");
    }

    /** The same below {@code headings}, which are joined by " › "; without the outer ones or all, where an entry has no room for them. */
    public Lesson below(String headings) {
        String inner = headings;
        while (inner.length() > LONGEST_HEADING && inner.contains(BETWEEN))
            inner = inner.substring(inner.indexOf(BETWEEN) + BETWEEN.length());
        if (inner.length() > LONGEST_HEADING) return this;
        Lesson placed = new Lesson(topic, text, inner);
        return placed.bytes().length <= ROOM ? placed : this;
    }

    /** Its headings, but for those that are sentences with one of these marks. */
    String headingWithout(Set<Long> marks) {
        if (marks.isEmpty()) return heading;
        return Arrays.stream(heading.split(BETWEEN))
                .filter(one -> !marks.contains(markOf(one)))
                .collect(Collectors.joining(BETWEEN));
    }

    /** The number by which a swarm knows a sentence that it has forgotten; the same whatever its capitals, spaces and closing punctuation. */
    public static long markOf(String sentence) {
        String folded = Normalizer.normalize(sentence, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
        return Hash.of(CLOSING.matcher(SPACE.matcher(folded).replaceAll(" ").strip())
                        .replaceAll(""))
                .prefix();
    }

    public long mark() {
        return markOf(text);
    }

    public static Lesson read(ByteReader from) {
        return from.valid(() -> new Lesson(from.text(), from.text(), from.text()));
    }

    /** The one that an entry of the DHT answers with; throws {@link MalformedBytes} for any other entry. */
    public static Lesson of(DhtEntry entry) {
        return ByteReader.readAll(entry.value(), StoredResponse::read).lesson();
    }

    @Override
    public void write(ByteWriter to) {
        to.text(topic).text(text).text(heading);
    }

    /** Its entry in the DHT, under the vector of its text; it is never evicted. */
    public DhtEntry entry(float[] vector, Instant now) {
        StoredResponse response = new StoredResponse(this, ResponseVector.of(vector), Lineage.FOUNDER.id(), "");
        return DhtEntry.of(response.id(), vector, response.bytes(), Career.UNKNOWN_FITNESS, now, REACH, true);
    }
}
