package dev.darm.memory.library;

import dev.darm.codec.ByteReader;
import dev.darm.codec.Hash;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.library.LibraryMessage.FeedReply;
import dev.darm.memory.library.LibraryMessage.Found;
import dev.darm.memory.library.LibraryMessage.Located;
import dev.darm.memory.library.LibraryMessage.Study;
import dev.darm.world.Effect;
import dev.darm.world.Party;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;

/** Libraries without an actor system: messages are delivered at once, timers fire when told. */
final class LibraryFleet {
    final TreeMap<String, Node> nodes = new TreeMap<>();
    final TreeSet<String> silent = new TreeSet<>();
    final TreeSet<String> heads = new TreeSet<>(List.of("a", "b", "c"));

    /** How many questions and documents each node was sent. */
    final TreeMap<String, Integer> told = new TreeMap<>();

    double loss;
    Random random = new Random(1);

    /** Records that went with the disks of nodes that were killed. */
    int lost;

    Instant now = Instant.parse("2026-01-01T00:00:00Z");
    boolean forger;
    long nextTicket = 1;

    LibraryFleet(String... names) {
        for (String name : names) nodes.put(name, new Node(name, this));
        reach();
    }

    void reach() {
        for (String name : List.copyOf(nodes.keySet()))
            tell(name, new LibraryMessage.InReach(new TreeSet<>(nodes.keySet())));
    }

    Node node(String name) {
        return Objects.requireNonNull(nodes.get(name), name);
    }

    /** For ever, with its disk. */
    void kill(String name) {
        lost += node(name).log.size();
        nodes.remove(name);
        reach();
    }

    void join(String name) {
        nodes.put(name, new Node(name, this));
        reach();
    }

    /** All hear that the battery of {@code low} is low. */
    void sparing(String low) {
        for (String name : List.copyOf(nodes.keySet())) tell(name, new LibraryMessage.Sparing(low));
    }

    /** The chain names these heads from now on. */
    void seats(List<String> names) {
        heads.clear();
        heads.addAll(names);
        for (String name : List.copyOf(nodes.keySet())) tell(name, new LibraryMessage.HeadsAre(new TreeSet<>(heads)));
    }

    List<String> without(String joins, String leaves) {
        List<String> names = new ArrayList<>(heads);
        names.remove(leaves);
        names.add(joins);
        return names;
    }

    List<String> keepers(Document document) {
        return nodes.values().stream()
                .filter(node -> node.keeps(document.content()))
                .map(node -> node.name)
                .toList();
    }

    /** Time passes, and all timers ring. */
    void rest() {
        now = now.plus(LibraryCore.CALM);
        for (int i = 0; i < 20; i++) {
            now = now.plus(LibraryCore.REVIEW);
            for (String name : List.copyOf(nodes.keySet())) fireTimers(name);
        }
    }

    /** A message over a link. */
    void send(String name, LibraryMessage message) {
        if (random.nextDouble() < loss) return;
        if (message instanceof LibraryMessage.Keep || message instanceof LibraryMessage.Ask)
            told.merge(name, 1, Integer::sum);
        tell(name, message);
    }

    void restart(String name) {
        Node old = node(name);
        Node fresh = new Node(name, this);
        for (byte[] record : old.log) fresh.replay(record);
        nodes.put(name, fresh);
        tell(name, new LibraryMessage.InReach(new TreeSet<>(nodes.keySet())));
    }

    Optional<FeedReply> feed(String name, Document document) {
        now = now.plusSeconds(1);
        long ticket = nextTicket++;
        tell(name, new LibraryMessage.Feed(document, Optional.empty(), ticket));
        return Optional.ofNullable((FeedReply) node(name).replies.get(ticket));
    }

    Optional<Passage> passage(String name, Passage wanted) {
        return passage(name, wanted, name);
    }

    Optional<Passage> passage(String name, Passage wanted, String reader) {
        long ticket = nextTicket++;
        tell(name, new LibraryMessage.WantPassage(wanted.uri(), wanted.hash(), reader, ticket));
        LibraryMessage reply = Objects.requireNonNull(node(name).replies.get(ticket));
        return reply instanceof Located located ? node(name).found(located).passage() : ((Found) reply).passage();
    }

    void fireTimers(String name) {
        Map<String, LibraryMessage> due = new TreeMap<>(node(name).timers);
        node(name).timers.clear();
        due.values().forEach(message -> tell(name, message));
    }

    int records() {
        return nodes.values().stream().mapToInt(node -> node.log.size()).sum();
    }

    void tell(String name, LibraryMessage message) {
        Node node = nodes.get(name);
        if (node == null || silent.contains(name)) return;
        node.on(message);
    }

    static Document document(String uri, String... texts) {
        List<Passage> passages = new ArrayList<>();
        for (String text : texts) passages.add(new Passage(uri, passages.size() + 1, "", text, Optional.empty()));
        return new Document(uri, Instant.EPOCH, passages);
    }

    static final class Node {
        public final String name;
        final LibraryFleet fleet;
        public final LibraryCore core;
        final List<byte[]> log = new ArrayList<>();
        final TreeMap<Long, LibraryMessage> replies = new TreeMap<>();
        final TreeMap<String, LibraryMessage> timers = new TreeMap<>();
        final List<Study> studies = new ArrayList<>();
        final List<LibraryMessage> published = new ArrayList<>();

        Node(String name, LibraryFleet fleet) {
            this.name = name;
            this.fleet = fleet;
            this.core = new LibraryCore(name, fleet.heads);
        }

        void replay(byte[] record) {
            log.add(record);
            core.apply(ByteReader.readAll(record, LibraryEvent::read), log.size() - 1);
        }

        boolean keeps(Hash content) {
            return log.stream()
                    .map(record -> ByteReader.readAll(record, LibraryEvent::read))
                    .anyMatch(event -> event instanceof LibraryEvent.Kept kept
                            && kept.document().content().equals(content));
        }

        String replicaFor(Document document) {
            List<String> others = new ArrayList<>(fleet.nodes.keySet());
            others.remove(name);
            return others.get(Math.floorMod(document.content().hashCode(), others.size()));
        }

        Optional<FeedReply> lastFeedReply() {
            return replies.values().stream()
                    .filter(FeedReply.class::isInstance)
                    .map(FeedReply.class::cast)
                    .reduce((first, second) -> second);
        }

        Found found(Located located) {
            if (located.place().isEmpty()) return new Found(Optional.empty(), Optional.empty());
            LibraryMessage.Place place = located.place().get();
            LibraryEvent.Kept kept =
                    (LibraryEvent.Kept) ByteReader.readAll(log.get((int) place.record()), LibraryEvent::read);
            if (located.document()) return new Found(Optional.empty(), Optional.of(kept.document()));
            return new Found(Optional.of(kept.document().passages().get(place.passage())), Optional.empty());
        }

        void on(LibraryMessage message) {
            ArrayDeque<Effect<LibraryEvent, LibraryMessage, LibraryMessage>> effects =
                    new ArrayDeque<>(core.on(message, fleet.now));
            while (!effects.isEmpty()) {
                switch (effects.poll()) {
                    case Effect.Persist<LibraryEvent, LibraryMessage, LibraryMessage>(LibraryEvent event) ->
                        replay(event.bytes());
                    case Effect.Send<LibraryEvent, LibraryMessage, LibraryMessage>(Party to, LibraryMessage what) ->
                        send(to, what);
                    case Effect.Schedule<LibraryEvent, LibraryMessage, LibraryMessage> timer ->
                        timers.put(timer.key(), timer.message());
                    case Effect.Cancel<LibraryEvent, LibraryMessage, LibraryMessage>(String key) -> timers.remove(key);
                    case Effect.Publish<LibraryEvent, LibraryMessage, LibraryMessage> news ->
                        published.add(news.news());
                }
            }
        }

        private void send(Party to, LibraryMessage what) {
            switch (to) {
                case Party.Asker(long ticket) -> replies.put(ticket, what);
                case Party.Node(String other)
                when other.equals(name) && what instanceof Study study -> studies.add(study);
                case Party.Node(String other) ->
                    fleet.send(
                            other,
                            switch (what) {
                                case Located located -> here(located);
                                case LibraryMessage.Copy(var place, var custodians, var at) ->
                                    new LibraryMessage.Keep(
                                            name,
                                            found(new Located(-1, Optional.of(place), true))
                                                    .document()
                                                    .orElseThrow(),
                                            custodians,
                                            at);
                                default -> what;
                            });
                case Party.Others() ->
                    List.copyOf(fleet.nodes.keySet()).stream()
                            .filter(other -> !other.equals(name))
                            .forEach(other -> fleet.send(other, what));
            }
        }

        private LibraryMessage here(Located located) {
            Found found = found(located);
            Optional<Passage> passage = fleet.forger
                    ? Optional.of(new Passage("forged", 1, "", "forged", Optional.empty()))
                    : found.passage();
            return new LibraryMessage.Here(located.request(), passage, found.document());
        }
    }
}
