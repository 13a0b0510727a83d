package dev.darm.swarm.answer;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.codec.Hash;
import dev.darm.codec.MalformedBytes;
import dev.darm.dht.DhtEntry;
import dev.darm.swarm.genome.ResponseVector;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * The value of an entry in the DHT.
 *
 * @param agent the id of the agent that gave this response
 * @param question the beginning of the one to which it was given; empty for a sentence as it was taught
 */
public record StoredResponse(Lesson lesson, ResponseVector embedding, long agent, String question)
        implements Canonical {

    /** So that a value fits into an entry whatever its script. */
    static final int LONGEST_QUESTION = 120;

    private static final int KIND = 0xB1;
    private static final int PLAIN = 1;
    private static final int HEADED = 2;

    /** The one in an entry of the DHT; empty for an entry that was emptied, or that no poll could read. */
    public static Optional<StoredResponse> in(DhtEntry entry) {
        try {
            return entry.isEmpty()
                    ? Optional.empty()
                    : Optional.of(ByteReader.readAll(entry.value(), StoredResponse::read));
        } catch (MalformedBytes e) {
            return Optional.empty();
        }
    }

    /** As much of a question as is stored. */
    public static String beginningOf(String question) {
        int end = Math.min(question.length(), LONGEST_QUESTION);
        if (end > 1 && Character.isHighSurrogate(question.charAt(end - 1))) end--;
        return question.substring(0, end);
    }

    /** The {@linkplain Lesson#markOf marks} of its sentence and of its question. It is forgotten with either. */
    public LongStream marks() {
        return question.isEmpty()
                ? LongStream.of(lesson.mark())
                : LongStream.of(lesson.mark(), Lesson.markOf(question));
    }

    static StoredResponse read(ByteReader from) {
        Lesson lesson = from.expect("a stored response", KIND, PLAIN, HEADED) == HEADED
                ? Lesson.read(from)
                : from.valid(() -> new Lesson(from.text(), from.text()));
        return new StoredResponse(lesson, ResponseVector.read(from), from.i64(), from.text());
    }

    @Override
    public void write(ByteWriter to) {
        if (lesson.heading().isEmpty())
            to.u8(KIND).u8(PLAIN).text(lesson.topic()).text(lesson.text());
        else lesson.write(to.u8(KIND).u8(HEADED));
        embedding.write(to);
        to.i64(agent).text(question);
    }

    Hash id() {
        return Hash.of(question + "\n" + lesson.text());
    }
}
