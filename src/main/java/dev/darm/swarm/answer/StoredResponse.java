package dev.darm.swarm.answer;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.codec.Hash;
import dev.darm.swarm.genome.ResponseVector;

/**
 * The value of an entry in the DHT.
 *
 * @param agent the id of the agent that gave this response
 * @param question the beginning of the one to which it was given; empty for a sentence as it was taught
 */
record StoredResponse(Lesson lesson, ResponseVector embedding, long agent, String question) implements Canonical {

    /** So that a value fits into an entry whatever its script. */
    static final int LONGEST_QUESTION = 120;

    private static final int KIND = 0xB1;
    private static final int PLAIN = 1;
    private static final int HEADED = 2;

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
