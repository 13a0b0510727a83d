package dev.darm.swarm.answer;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.dht.DhtEntry;
import dev.darm.swarm.genome.Lineage;
import dev.darm.swarm.genome.ResponseVector;
import dev.darm.swarm.life.Career;
import java.time.Instant;

/**
 * A sentence that a swarm is given to answer with.
 *
 * @param topic what it is about, such as the name of its document; 1 to 200 characters
 * @param text 1 to 1,000 characters
 */
public record Lesson(String topic, String text) implements Canonical {

    public static final int LONGEST_TOPIC = Career.LONGEST_NICHE;
    public static final int LONGEST_TEXT = 1000;

    /** A question that is less similar to a sentence than this is not about it ({@code bench/swarm-answers.sh}). */
    private static final double REACH = 0.3;

    public Lesson {
        if (topic.isEmpty() || topic.length() > LONGEST_TOPIC || text.isEmpty() || text.length() > LONGEST_TEXT)
            throw new IllegalArgumentException(
                    "a sentence of %d characters on a topic of %d; expected 1 to %d, and 1 to %d"
                            .formatted(text.length(), topic.length(), LONGEST_TEXT, LONGEST_TOPIC));
    }

    public static Lesson read(ByteReader from) {
        return from.valid(() -> new Lesson(from.text(), from.text()));
    }

    /** The one that an entry of the DHT answers with; throws {@link dev.darm.codec.MalformedBytes} for any other entry. */
    public static Lesson of(DhtEntry entry) {
        return ByteReader.readAll(entry.value(), StoredResponse::read).lesson();
    }

    @Override
    public void write(ByteWriter to) {
        to.text(topic).text(text);
    }

    /** Its entry in the DHT, under the vector of its text; it is never evicted. */
    public DhtEntry entry(float[] vector, Instant now) {
        StoredResponse response = new StoredResponse(this, ResponseVector.of(vector), Lineage.FOUNDER.id(), "");
        return DhtEntry.of(response.id(), vector, response.bytes(), Career.UNKNOWN_FITNESS, now, REACH, true);
    }
}
