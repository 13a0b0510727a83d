package dev.darm.node.swarm;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.codec.Hash;
import dev.darm.codec.MalformedBytes;
import dev.darm.dht.DhtEntry;
import dev.darm.gateway.port.Refusal;
import dev.darm.swarm.Allotment;
import dev.darm.swarm.Charter;
import dev.darm.swarm.Sealed;
import dev.darm.swarm.SwarmCommand;
import dev.darm.swarm.SwarmReply;
import dev.darm.swarm.answer.Lesson;
import dev.darm.swarm.answer.StoredResponse;
import dev.darm.swarm.census.Population;
import dev.darm.swarm.census.Specimen;
import dev.darm.swarm.genome.Lineage;
import dev.darm.swarm.life.AgentState;
import dev.darm.swarm.life.Complaints;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The export of a swarm in pages, and their import: first the charter, then the entries of the DHT by id, then the agents node by node. Each page
 * holds sealed bytes in Base64.
 */
public final class SwarmExport {

    /** Of a larger swarm the tree of a sample is shown. */
    private static final int MOST_IN_A_TREE = 20_000;

    private static final String MEMORIES = "memories";
    private static final String AGENTS = "agents";

    /**
     * @param next the cursor of the next page; null after the last
     * @param away the nodes that were out of reach, whose part the export may lack
     */
    public record Page(
            String piece,
            int agents,
            int memories,
            @Nullable String next,
            List<String> away) {}

    private record Piece(Hash founder, List<AgentState> agents, List<DhtEntry> entries) implements Canonical {

        private static final int KIND = 0xB4;

        static Piece read(ByteReader from) {
            from.expect("a piece of a swarm", KIND, 1);
            Piece piece = new Piece(from.hash(), from.list(AgentState::read), from.list(DhtEntry::read));
            if (piece.agents.size() + piece.entries.size() > SwarmReply.PAGE)
                throw from.malformed("more than " + SwarmReply.PAGE + " things in a piece");
            return piece;
        }

        @Override
        public void write(ByteWriter to) {
            to.u8(KIND).u8(1).hash(founder).list(agents).list(entries);
        }
    }

    private final SwarmDoor door;

    SwarmExport(SwarmDoor door) {
        this.door = door;
    }

    /** Whether an agent in that piece is {@code ancestor} or descends from it; throws {@link IllegalArgumentException} or {@link MalformedBytes} for no piece. */
    static boolean hasKinOf(String piece, Lineage ancestor) {
        return opened(piece).agents().stream().anyMatch(agent -> agent.lineage().descendsFrom(ancestor));
    }

    /** The sentences among the memories of that piece; throws likewise. */
    static List<Lesson> lessonsIn(String piece) {
        return opened(piece).entries().stream()
                .filter(DhtEntry::pinned)
                .map(Lesson::of)
                .toList();
    }

    private static Piece opened(String piece) {
        return Sealed.read(Base64.getDecoder().decode(piece), Piece::read);
    }

    CompletionStage<Page> page(String cursor) {
        String[] at = cursor.split(":", -1);
        return door.look(false).thenCompose(seen -> {
            Hash founder = charter(seen).founder().id();
            requireWhole(seen);
            if (cursor.isEmpty())
                return CompletableFuture.completedStage(new Page(sealed(seen.edition()), 0, 0, MEMORIES, away(seen)));
            try {
                if (at[0].equals(MEMORIES))
                    return memories(seen, founder, at.length == 1 ? Optional.empty() : Optional.of(Hash.ofHex(at[1])));
                if (at[0].equals(AGENTS) && at.length == 4)
                    return agents(seen, founder, at[1], at[2], Long.parseLong(at[3]));
            } catch (IllegalArgumentException | MalformedBytes e) {
                // the refusal below says what was expected
            }
            throw Refusal.badRequest("bad-cursor", "'" + cursor + "' is no cursor", "the 'next' of the page before");
        });
    }

    /** Each node gives its lowest ids, so the lowest of them all are complete. */
    private CompletionStage<Page> memories(SwarmReply.Seen seen, Hash founder, Optional<Hash> after) {
        CompletionStage<TreeMap<Hash, DhtEntry>> merged = CompletableFuture.completedStage(new TreeMap<>());
        for (String node : nodes(seen))
            merged = merged.thenCombine(
                    door.request(
                            SwarmReply.MemoryPage.class,
                            replyTo -> new SwarmCommand.ListMemories(node, after, replyTo)),
                    (all, page) -> {
                        for (DhtEntry entry : page.entries())
                            all.merge(
                                    entry.id(),
                                    entry,
                                    (one, other) -> other.written().isAfter(one.written()) ? other : one);
                        return all;
                    });
        return merged.thenApply(all -> {
            List<DhtEntry> page = all.values().stream().limit(SwarmReply.PAGE).toList();
            List<DhtEntry> entries = withoutForgotten(page, charter(seen));
            String next = page.isEmpty()
                    ? agentsAfter(seen, "")
                    : MEMORIES + ":" + page.getLast().id().hex();
            return new Page(sealed(new Piece(founder, List.of(), entries)), 0, entries.size(), next, away(seen));
        });
    }

    /** Also without those that no node has emptied yet. */
    private static List<DhtEntry> withoutForgotten(List<DhtEntry> entries, Charter charter) {
        return entries.stream()
                .filter(entry -> StoredResponse.in(entry)
                        .filter(response -> !charter.hasForgotten(response))
                        .isPresent())
                .toList();
    }

    private CompletionStage<Page> agents(SwarmReply.Seen seen, Hash founder, String node, String device, long id) {
        return list(node, device, id).thenApply(page -> {
            String next = page.agents().isEmpty()
                    ? agentsAfter(seen, node)
                    : AGENTS + ":" + node + ":" + page.devices().getLast() + ":"
                            + page.agents().getLast().lineage().id();
            return new Page(
                    sealed(new Piece(founder, page.agents(), List.of())),
                    page.agents().size(),
                    0,
                    next,
                    away(seen));
        });
    }

    private static @Nullable String agentsAfter(SwarmReply.Seen seen, String node) {
        String next = nodes(seen).higher(node);
        return next == null ? null : AGENTS + ":" + next + "::0";
    }

    List<String> away(SwarmReply.Seen seen) {
        SortedSet<String> nodes = door.absent();
        SwarmViews.nodes(seen).stream().filter(door::isOfFleet).forEach(nodes::add);
        return nodes.stream().filter(node -> !seen.inReach().contains(node)).toList();
    }

    private static TreeSet<String> nodes(SwarmReply.Seen seen) {
        return new TreeSet<>(seen.inReach());
    }

    private CompletionStage<SwarmReply.AgentPage> list(String node, String device, long id) {
        return door.request(
                SwarmReply.AgentPage.class, replyTo -> new SwarmCommand.ListAgents(node, device, id, replyTo));
    }

    /** All agents of the nodes in reach, or the census's sample of them. */
    CompletionStage<List<Specimen>> living(SwarmReply.Seen seen) {
        charter(seen);
        if (Population.of(seen.censuses().values()).agents() > MOST_IN_A_TREE)
            return CompletableFuture.completedStage(
                    Population.sample(seen.censuses().values()));
        CompletionStage<List<Specimen>> all = CompletableFuture.completedStage(new ArrayList<>());
        for (String node : nodes(seen)) all = all.thenCompose(found -> gather(node, "", 0, found));
        return all;
    }

    private CompletionStage<List<Specimen>> gather(String node, String device, long id, List<Specimen> found) {
        return list(node, device, id).thenCompose(page -> {
            List<AgentState> agents = page.agents();
            for (int i = 0; i < agents.size(); i++)
                found.add(new Specimen(
                        agents.get(i).lineage(),
                        page.devices().get(i),
                        agents.get(i).career(),
                        1));
            // the swarm may have grown since it was counted, but not without end
            return agents.isEmpty() || found.size() > 2 * MOST_IN_A_TREE
                    ? CompletableFuture.completedStage(found)
                    : gather(
                            node,
                            page.devices().getLast(),
                            agents.getLast().lineage().id(),
                            found);
        });
    }

    CompletionStage<?> add(String sealed, int first) {
        Piece piece = unsealed(sealed, Piece::read);
        return door.look(false).thenCompose(seen -> {
            Charter charter = charter(seen);
            long end = (long) first + piece.agents().size();
            if (!piece.founder().equals(charter.founder().id()))
                throw refused("a piece of the founder " + piece.founder().brief() + ", but this swarm's is "
                        + charter.founder().id().brief());
            if (!piece.agents().isEmpty()
                    && (charter.ancestor().isPresent()
                            || end > charter.allotment().agents()))
                throw refused("more agents than this swarm was told to wait for");
            var done = door.done(replyTo -> new SwarmCommand.Memorise(piece.entries(), replyTo));
            for (Allotment.Share share : charter.allotment().shares()) {
                int from = Math.max(first, share.from());
                int to = (int) Math.min(end, share.to());
                if (from >= to) continue;
                List<AgentState> agents = List.copyOf(piece.agents().subList(from - first, to - first));
                done = done.thenCompose(before -> door.done(replyTo ->
                        new SwarmCommand.Adopt(share.node(), seen.edition().epoch(), share.device(), agents, replyTo)));
            }
            return done;
        });
    }

    static void requireWhole(SwarmReply.Seen seen) {
        if (seen.phase() == SwarmReply.Phase.TRAINING || seen.phase() == SwarmReply.Phase.FILLING)
            throw new Refusal(409, "swarm-conflict", "the swarm is not whole yet", "the end of its start or import");
    }

    static Charter charter(SwarmReply.Seen seen) {
        return seen.edition()
                .charter()
                .orElseThrow(() ->
                        new Refusal(409, "swarm-conflict", "there is no swarm", "`./darm swarm start <text>` first"));
    }

    private static String sealed(Canonical value) {
        return Base64.getEncoder().encodeToString(Sealed.bytes(value));
    }

    <T> T unsealed(String text, Function<ByteReader, T> read) {
        try {
            return Sealed.read(Base64.getDecoder().decode(text), read);
        } catch (IllegalArgumentException | MalformedBytes e) {
            throw refused(String.valueOf(e.getMessage()));
        }
    }

    private Refusal refused(String why) {
        door.tell(new SwarmCommand.Complain(Complaints.CLIENT, Complaints.Kind.BAD_GENOME, why));
        return Refusal.badRequest("bad-genome", why, "a part of an export as `./darm swarm export` wrote it");
    }
}
