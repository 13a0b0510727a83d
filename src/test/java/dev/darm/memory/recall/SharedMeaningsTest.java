package dev.darm.memory.recall;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.encoding.CorpusStatistics;
import dev.darm.memory.encoding.Encoder;
import dev.darm.memory.encoding.NgramEncoder;
import dev.darm.world.Effect;
import dev.darm.world.Party;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Machines that share the making of sentence vectors; the first letter of a node's name is its machine. */
class SharedMeaningsTest {

    private static final int CLAIMS = 200;

    private final TreeMap<String, Bench> nodes = new TreeMap<>();
    private final TreeMap<String, Sentences> encoders = new TreeMap<>();

    /** A sentence encoder that counts what it reads, and may lie. */
    private static final class Sentences implements Encoder {
        private final Encoder by = new NgramEncoder(512, CorpusStatistics.PRIOR);
        private int read;
        private boolean lies;

        @Override
        public String version() {
            return "sentences/1";
        }

        @Override
        public int dimensions() {
            return by.dimensions();
        }

        @Override
        public CompletionStage<float[]> encode(String text) {
            read++;
            return by.encode(lies ? "The whale sings at " + text.hashCode() : text);
        }
    }

    @AfterEach
    void close() throws IOException {
        for (Bench node : nodes.values()) node.close();
    }

    @Test
    void eachMachineMakesItsShareAndHasAll() throws IOException {
        start("a", "b", "c");
        learn();
        settle();

        for (String name : nodes.keySet()) {
            assertThat(encoder(name).read).as(name).isBetween(CLAIMS / 5, CLAIMS / 2);
            assertThat(known(name)).as(name).isEqualTo(CLAIMS);
        }
    }

    /** Nobody was silent while there was nothing to ask for. */
    @Test
    void theySharePlainlyAfterAQuietHour() throws IOException {
        start("a", "b");
        learn();
        settle();
        for (Bench node : nodes.values()) node.pass(Duration.ofHours(1));
        int before = encoder("a").read;

        for (String name : nodes.keySet())
            for (int i = CLAIMS; i < 2 * CLAIMS; i++) node(name).learn(entry(i));
        settle();

        assertThat(encoder("a").read - before).isBetween(CLAIMS / 4, 3 * CLAIMS / 4);
    }

    @Test
    void nodesOfOneMachineAskNobody() throws IOException {
        start("a1", "a2");
        learn();

        assertThat(nodes.values())
                .allMatch(node ->
                        node.sent().stream().noneMatch(sent -> sent.message() instanceof RecallMessage.WantMeanings));
        assertThat(known("a1")).isEqualTo(CLAIMS);
    }

    @Test
    void aMachineThatBringsNothingIsNotWaitedForLong() throws IOException {
        start("a", "b");
        node("a").tell(new RecallMessage.InReach(new TreeSet<>(List.of("a", "b"))));
        learn("a");
        assertThat(known("a")).isLessThan(CLAIMS);

        for (int i = 0; i < 40; i++) {
            node("a").pass(Duration.ofSeconds(2));
            node("a").fire("ask-meanings");
            node("a").sent();
        }

        assertThat(known("a")).isEqualTo(CLAIMS);
    }

    @Test
    void aMachineWhoseVectorsAreWrongIsFoundOutBySamples() throws IOException {
        start("a", "b");
        encoder("b").lies = true;
        learn();
        settle();

        assertThat(encoder("a").read).as("its own, and those of the other anew").isGreaterThanOrEqualTo(CLAIMS);
        assertThat(known("a")).isEqualTo(CLAIMS);
    }

    private Bench node(String name) {
        return Objects.requireNonNull(nodes.get(name));
    }

    private Sentences encoder(String name) {
        return Objects.requireNonNull(encoders.get(name));
    }

    private void start(String... names) throws IOException {
        for (String name : names) {
            encoders.put(name, new Sentences());
            nodes.put(
                    name,
                    new Bench(name, Bench.settings(""), Optional.of(encoder(name)), node -> node.substring(0, 1)));
        }
        for (Bench node : nodes.values()) node.tell(new RecallMessage.InReach(new TreeSet<>(nodes.keySet())));
    }

    private void learn() throws IOException {
        for (String name : nodes.keySet()) learn(name);
    }

    private void learn(String name) throws IOException {
        for (int i = 0; i < CLAIMS; i++) node(name).learn(entry(i));
    }

    /** How many claims a node finds by their very words, and by a right vector. */
    private int known(String name) throws IOException {
        int before = encoder(name).read;
        int known = 0;
        for (int i = 0; i < CLAIMS; i++) {
            String text = entry(i).claim().text();
            for (Candidate one : ((Found.Context) node(name).look(text)).candidates())
                if (one.claim().text().equals(text) && one.meaning() > 0.9) known++;
        }
        encoder(name).read = before;
        return known;
    }

    /** Lets the nodes speak until they have nothing to say. */
    private void settle() throws IOException {
        for (int round = 0; round < 60; round++) {
            for (String from : nodes.keySet()) {
                Bench node = node(from);
                node.pass(Duration.ofSeconds(2));
                node.fire("ask-meanings");
                for (Effect.Send<Void, RecallMessage, RecallMessage> sent : new ArrayList<>(node.sent()))
                    if (sent.to() instanceof Party.Node(String to)) node(to).tell(sent.message());
            }
        }
    }

    private static LongTermEntry entry(int number) {
        Claim claim = Claim.of("The buoy number " + number + " has the colour of the harbour " + number * 7 + ".");
        return new LongTermEntry(
                Hash.of("entry " + number),
                claim,
                List.of(new SourceRef("buoys.md", number + 1, Hash.ZERO)),
                "",
                0.9,
                0.5,
                1,
                Standing.HELD,
                Instant.EPOCH);
    }
}
