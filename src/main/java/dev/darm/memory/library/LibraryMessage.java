package dev.darm.memory.library;

import dev.darm.codec.Hash;
import dev.darm.codec.WireMessage;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.Passage;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** The messages of the library's core, in and out; the actor maps actor references to parties and tickets. */
public sealed interface LibraryMessage {

    // ---- told by this node

    /** Take a document in, as {@link Library.Feed} asks. Answered by {@link FeedReply}. */
    record Feed(Document document, Optional<Predecessor> last, long ticket) implements LibraryMessage {}

    /**
     * The version that a feeder fed last, of which this node may not have heard.
     *
     * @param at when that was taken in
     * @param same whether it is the one that is fed now
     */
    record Predecessor(Instant at, boolean same) {}

    /** A passage, as {@link Library.FetchPassage} asks for it. Answered by {@link Found}. */
    record WantPassage(String uri, Hash passage, String reader, long ticket) implements LibraryMessage {}

    /** A version of the document {@code uri} by its content hash. Answered by {@link Found}. */
    record WantDocument(String uri, Hash content, long ticket) implements LibraryMessage {}

    /** The nodes in reach, this one included. */
    record InReach(SortedSet<String> names) implements LibraryMessage {}

    /** The heads are others now: those who decide the next block. */
    record HeadsAre(SortedSet<String> names) implements LibraryMessage {}

    /** The agent is through with this version. */
    record StudyDone(Hash content) implements LibraryMessage {}

    /** The agent could not finish; the document is given to it again after a pause. */
    record StudyFailed(Hash content) implements LibraryMessage {}

    /** A request to another node took too long. */
    record Overdue(long request) implements LibraryMessage {}

    /** Look again for documents that wait for a steward. */
    record Review() implements LibraryMessage {}

    /** The battery of {@code node}, this one or another, is low. Told about once a minute, for as long as it is. */
    record Sparing(String node) implements LibraryMessage {}

    // ---- from and to the libraries of other nodes

    /**
     * Keep this document too. Answered by {@link KeptToo}.
     *
     * @param ticket that only the asked node is told, see {@link CopyTickets}; the shell gives it
     */
    record Keep(String from, Document document, List<String> custodians, Instant at, long ticket)
            implements LibraryMessage, WireMessage {

        public Keep {
            if (custodians.isEmpty()) throw new IllegalArgumentException("a document has a custodian");
            requireDate(at);
        }

        Keep(String from, Document document, List<String> custodians, Instant at) {
            this(from, document, custodians, at, 0);
        }

        Keep with(long given) {
            return new Keep(from, document, custodians, at, given);
        }

        @Override
        public String speaker() {
            return from;
        }
    }

    record KeptToo(String by, Hash content, long ticket) implements LibraryMessage, WireMessage {
        @Override
        public String speaker() {
            return by;
        }
    }

    /** The documents that {@code from} keeps. So a document fed elsewhere is known, and how many nodes have it. */
    record Catalogue(String from, List<Entry> entries) implements LibraryMessage, WireMessage {

        /** Goes before the whole of what {@code from} keeps, and takes back what it said before: it may have lost its disk meanwhile. */
        static Catalogue anew(String from) {
            return new Catalogue(from, List.of());
        }

        boolean beginsAnew() {
            return entries.isEmpty();
        }

        /** Of {@code most} entries each; the newest first, so that no part makes an old version look current. */
        static List<Catalogue> inParts(String from, List<Entry> entries, int most) {
            return entries.stream()
                    .sorted(Comparator.comparing(Entry::at).reversed())
                    .gather(Gatherers.windowFixed(most))
                    .map(part -> new Catalogue(from, List.copyOf(part)))
                    .toList();
        }

        @Override
        public String speaker() {
            return from;
        }
    }

    /** A version of a document, in a catalogue. */
    record Entry(String uri, Hash content, Instant at) {
        public Entry {
            requireDate(at);
        }
    }

    private static void requireDate(Instant at) {
        if (Math.abs(at.getEpochSecond()) > 1L << 40)
            throw new IllegalArgumentException("no document was fed at " + at);
    }

    /** Send me the passage, or the document when {@code document} is set. Answered by {@link Here}. */
    record Ask(String from, long request, Hash hash, boolean document) implements LibraryMessage, WireMessage {
        @Override
        public String speaker() {
            return from;
        }
    }

    /** The answer to {@link Ask}; both empty when it is not kept here. */
    record Here(long request, Optional<Passage> passage, Optional<Document> document)
            implements LibraryMessage, WireMessage {}

    // ---- said to whoever asked, and to this node's agent

    /** How feeding went; {@code at} is when that version was taken in, now or before. */
    record FeedReply(Outcome outcome, Hash content, Instant at, int copies, String reason) implements LibraryMessage {}

    /** The outcome of feeding a document. */
    enum Outcome {
        /** New, or a new version: durable on {@code copies} nodes. */
        ACCEPTED,
        /** This version was here before. */
        UNCHANGED,
        /** Not acknowledged; the reason says why. Feeding it again is safe. */
        FAILED
    }

    /** Where an answer lies in this node's log, for the shell to read and send. */
    record Located(long request, Optional<Place> place, boolean document) implements LibraryMessage {}

    /** Send another node a {@link Keep} of the version that lies at {@code place}. */
    record Copy(Place place, List<String> custodians, Instant at) implements LibraryMessage {}

    /** The passage or document that came from another node; both empty when none has it. */
    record Found(Optional<Passage> passage, Optional<Document> document) implements LibraryMessage {}

    /**
     * Study this version.
     *
     * @param previous the one before it, if this node knows one
     * @param newest the one that replaced it meanwhile. It is read in its place: so what both have dropped is withdrawn, and nothing that only
     *     this version said comes back, whoever studies the newest one and when
     */
    record Study(String uri, Place place, Hash content, Optional<Hash> previous, Optional<Hash> newest)
            implements LibraryMessage {}

    /** These documents were heard of, and no node in reach keeps them any more. */
    record Lost(List<String> uris) implements LibraryMessage {

        private static final int MOST_NAMED = 500;

        /** The words of agents have no names that would help. */
        String words() {
            List<String> named = uris.stream()
                    .filter(uri -> !uri.startsWith(AgentSource.SCHEME))
                    .toList();
            return "documents that no node in reach keeps, since one came back without its data: " + uris.size()
                    + ", of which words of agents: "
                    + (uris.size() - named.size())
                    + ". Their agreed claims stay. Start any node that is away, or feed them again:"
                    + named.stream()
                            .limit(MOST_NAMED)
                            .map(uri -> " " + uri + ";")
                            .collect(Collectors.joining())
                    + (named.size() > MOST_NAMED ? " …" : "");
        }
    }

    /** A record of this node's log, and the passage in its document ({@code -1}: the whole document). */
    record Place(long record, int passage) {}
}
