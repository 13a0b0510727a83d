package dev.darm.dht;

import dev.darm.actor.Bundles;
import dev.darm.codec.Hash;
import java.util.List;
import java.util.Optional;

/** The messages between nodes, each for all devices of its receiver at once. One with a number out of range cannot be made, nor read. */
sealed interface DhtMessage {

    /** The branches of an inner node of the Merkle tree. */
    int FAN_OUT = 32;

    /** The devices that came and went, or, if {@code whole}, all that are on; {@code sum} is that of all, so that a lost roll is noticed. */
    record Roll(boolean whole, List<String> came, List<String> went, long sum) implements DhtMessage {}

    /** A request for the whole {@link Roll}. */
    record WantRoll() implements DhtMessage {}

    /** Entries to be kept under those of their keys that are named. Answered by {@link Written}. */
    record Write(long ticket, List<Integer> keys, List<DhtEntry> entries) implements DhtMessage {
        public Write {
            keys.forEach(KeySpace::checked);
        }
    }

    /** The keys, once for each device on which the entries are durable now; {@code full} when a shelf had no room. */
    record Written(long ticket, List<Integer> keys, boolean full) implements DhtMessage {}

    /** A search under these keys, but for shelves with the digest that the sender has searched itself, and for keys that are {@link Digests#UNSEARCHED}. Answered by {@link Seen}. */
    record Read(long ticket, PackedVector vector, int k, Digests keys) implements DhtMessage {
        public Read {
            Dht.checkK(k);
        }
    }

    /** The digest of each shelf that counts for the quorum, and what was found. */
    record Seen(long ticket, Digests shelves, List<Neighbour> neighbours) implements DhtMessage {

        /** Of what was found, which may be two megabytes. */
        int valueBytes() {
            int bytes = 0;
            for (Neighbour neighbour : neighbours) bytes += neighbour.match().value().length;
            return bytes;
        }
    }

    /** The messages of several finds, each a {@link Read} or a {@link Seen}, to be taken in their order. */
    record Bundle(List<DhtMessage> messages) implements DhtMessage {
        public Bundle {
            messages = Bundles.checked(messages, Bundle.class);
            for (DhtMessage message : messages)
                if (!takes(message))
                    throw new IllegalArgumentException("a bundle has reads and what they saw, not a "
                            + message.getClass().getSimpleName());
        }

        static boolean takes(DhtMessage message) {
            return message instanceof Read || message instanceof Seen;
        }
    }

    /** The top of the Merkle tree over the keys that both nodes own. Answered by an {@link Offer} of the branches that differ. */
    record Branches(List<Long> digests) implements DhtMessage {
        public Branches {
            checkFanOut(digests);
        }
    }

    /** Keys whose copies a find saw to differ; the receiver offers its own to their owners. */
    record Mend(List<Integer> keys) implements DhtMessage {
        public Mend {
            keys.forEach(KeySpace::checked);
        }
    }

    /** A request for an {@link Offer} of whatever lies under these keys. */
    record Ask(List<Integer> keys) implements DhtMessage {
        public Ask {
            keys.forEach(KeySpace::checked);
        }
    }

    /** The digest of one shelf; {@code handOff} is a ticket when it is stray and waits for {@link Taken}, else 0. */
    record Root(int key, String device, long digest, long handOff) {
        public Root {
            KeySpace.checked(key);
        }
    }

    /** Shelves that can be pulled; under the keys {@code answered} there are no others. */
    record Offer(List<Root> roots, List<Integer> answered) implements DhtMessage {
        public Offer {
            answered.forEach(KeySpace::checked);
        }
    }

    /** A request for the entries of a shelf in the leaves that differ from these, from an id on. Answered by {@link Copies}. */
    record Pull(long ticket, Root source, List<Long> leaves, Hash from) implements DhtMessage {
        public Pull {
            checkFanOut(leaves);
        }
    }

    /** A page of entries, and where the next begins; {@code gone} when the shelf is there no longer. */
    record Copies(long ticket, List<DhtEntry> entries, Optional<Hash> next, boolean gone) implements DhtMessage {}

    /** The receipt of an owner: all that was offered is durable on it. */
    record Taken(Root source, String owner) implements DhtMessage {}

    private static void checkFanOut(List<Long> digests) {
        if (digests.size() != FAN_OUT)
            throw new IllegalArgumentException("32 digests are expected, not " + digests.size());
    }
}
