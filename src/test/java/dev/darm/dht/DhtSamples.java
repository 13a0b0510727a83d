package dev.darm.dht;

import com.typesafe.config.ConfigFactory;
import dev.darm.codec.Hash;
import dev.darm.codec.WireMessage;
import dev.darm.dht.DhtMessage.Ask;
import dev.darm.dht.DhtMessage.Branches;
import dev.darm.dht.DhtMessage.Copies;
import dev.darm.dht.DhtMessage.Mend;
import dev.darm.dht.DhtMessage.Offer;
import dev.darm.dht.DhtMessage.Pull;
import dev.darm.dht.DhtMessage.Read;
import dev.darm.dht.DhtMessage.Roll;
import dev.darm.dht.DhtMessage.Root;
import dev.darm.dht.DhtMessage.Seen;
import dev.darm.dht.DhtMessage.Taken;
import dev.darm.dht.DhtMessage.WantRoll;
import dev.darm.dht.DhtMessage.Write;
import dev.darm.dht.DhtMessage.Written;
import dev.darm.memory.encoding.CorpusStatistics;
import dev.darm.memory.encoding.NgramEncoder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Sentences about invented places, as entries, and one of each message. */
public final class DhtSamples {

    static final Instant START = Instant.parse("2026-01-02T03:04:05Z");
    private static final NgramEncoder ENCODER = new NgramEncoder(512, CorpusStatistics.PRIOR);
    private static final String[] FIRST =
            "Pel Ash Bram Cor Dun El Fen Gar Hol Ives Kel Lang Mor Nor Oak Quen Rad Sel Thorn Ul Ver Wen Yar Zel Bex"
                    .split(" ");
    private static final String[] LAST =
            "wick ford ton by ham stead mouth field worth bury dale mere combe leigh holt thorpe wold gate haven moor"
                    .split(" ");
    static final KeySpace KEYS = keys(sentences(500));

    private DhtSamples() {}

    static float[] vector(String text) {
        return ENCODER.vector(text);
    }

    static KeySpace keys(List<String> texts) {
        return KeySpace.learn(texts.stream().map(DhtSamples::vector).toList(), 1);
    }

    /** One of 500 names. */
    static String place(int number) {
        return FIRST[number % FIRST.length] + LAST[number / FIRST.length % LAST.length];
    }

    /** Four for each place. */
    static List<String> sentences(int places) {
        List<String> all = new ArrayList<>();
        for (int i = 0; i < places; i++) {
            all.add("The keeper of " + place(i) + " is "
                    + List.of("Anna", "Boris", "Clara").get(i % 3) + ".");
            all.add(place(i) + " was founded in " + (1200 + i) + ".");
            all.add("The market of " + place(i) + " sells " + (i % 2 == 0 ? "wool" : "fish") + " every week.");
            all.add("About " + (2000 + 7 * i) + " people live in " + place(i) + ".");
        }
        return all;
    }

    static DhtEntry taught(String text) {
        return DhtEntry.of(Hash.of(text), vector(text), new byte[200], 1, START, 0.1, true);
    }

    static List<DhtEntry> taught(List<String> texts) {
        return texts.stream().map(DhtSamples::taught).toList();
    }

    static DhtEntry remembered(String id, String question, double fitness, Instant written) {
        return DhtEntry.of(Hash.of(id), vector(question), new byte[200], fitness, written, 0.9, false);
    }

    /** The defaults, but for these keys of {@code darm.dht}. */
    static DhtSettings settings(String changes) {
        return DhtSettings.of(ConfigFactory.parseString("darm.dht {" + changes + "}")
                .withFallback(ConfigFactory.parseResources("reference/dht.conf"))
                .getConfig("darm"));
    }

    static SortedSet<String> devices(String node, int count) {
        return new TreeSet<>(
                IntStream.range(0, count).mapToObj(i -> node + "/" + i).toList());
    }

    public static List<WireMessage> messages() {
        DhtEntry entry = DhtEntry.of(Hash.ZERO, new float[] {0.6f, 0, -0.8f}, new byte[] {7}, 0.5, START, 0.1, true);
        Root root = new Root(7, "beta/1", 99, 4);
        List<Long> leaves = Collections.nCopies(DhtMessage.FAN_OUT, 5L);
        Digests digests = new Digests().add(7, 99);
        return Stream.of(
                        new Roll(false, List.of("beta/1"), List.of("beta/2"), 3),
                        new WantRoll(),
                        new Write(1, List.of(7), List.of(entry)),
                        new Written(1, List.of(7), false),
                        new Read(2, entry.vector(), 8, digests),
                        new Seen(2, digests, List.of(Neighbour.of(entry, 0.5))),
                        new Branches(leaves),
                        new Mend(List.of(7)),
                        new Ask(List.of(7)),
                        new Offer(List.of(root), List.of(7)),
                        new Pull(3, root, leaves, Hash.ZERO),
                        new Copies(3, List.of(entry), Optional.of(Hash.ZERO), false),
                        new Taken(root, "beta/2"),
                        new DhtMessage.Bundle(
                                List.of(new Read(2, entry.vector(), 8, digests), new Seen(3, digests, List.of()))))
                .<WireMessage>map(message -> new Dht.FromPeer("beta", 1, message))
                .toList();
    }
}
