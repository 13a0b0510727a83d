package dev.darm.gateway.port;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.typesafe.config.ConfigFactory;
import dev.darm.codec.Hash;
import dev.darm.crypto.SigningKey;
import dev.darm.gateway.port.ProvenancePort.ObservationView;
import dev.darm.ledger.block.Genesis;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.Memories;
import dev.darm.memory.consolidation.TestWorld;
import dev.darm.memory.knowledge.Conflict;
import dev.darm.memory.knowledge.Contradiction;
import dev.darm.memory.knowledge.Grounding;
import dev.darm.memory.knowledge.KnowledgeKeeper;
import dev.darm.memory.knowledge.Verdict;
import dev.darm.memory.library.Library;
import dev.darm.memory.library.LibraryMessage;
import dev.darm.memory.longterm.LongTermMemory;
import dev.darm.memory.shortterm.StmEntry;
import dev.darm.memory.shortterm.StmShard;
import dev.darm.memory.shortterm.StmShards;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** The graph of a node whose memory has one word of an agent, and one document that says otherwise. */
class GraphViewsTest {

    private static final Instant NOW = Instant.parse("2026-03-04T09:15:00Z");
    private static final ActorTestKit KIT = ActorTestKit.create(
            ConfigFactory.parseString("akka.actor.provider = local, akka.loglevel = WARNING, darm.world.class = \""
                            + TestWorld.class.getName() + "\"")
                    .withFallback(ConfigFactory.defaultReference()));

    private final ToldWord told = ToldWord.taken(
            WordBody.read(
                    JsonNodeFactory.instance
                            .objectNode()
                            .put("about", "Tern Relay")
                            .put("text", "listens on port 6666"),
                    new Caller(Optional.of("mallory"), EnumSet.of(Right.WRITE))),
            NOW,
            0);
    private final LongTermEntry held = new LongTermEntry(
            Hash.of("port"),
            Claim.of("Tern Relay listens on port 4410."),
            List.of(Memories.source("relay.md")),
            "",
            0.9,
            1,
            1,
            LongTermEntry.Standing.HELD,
            NOW);

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    @Test
    void aWordThatWasVotedDownIsShownWithWhatIsHeldInstead() throws Exception {
        ObservationView word = observation();

        assertThat(word.support()).endsWith("the heads voted against it");
        assertThat(word.disbelieved()).isTrue();
        assertThat(word.against()).containsExactly("Tern Relay listens on port 4410.");
    }

    private ObservationView observation() throws Exception {
        return views(KIT.spawn(Behaviors.receiveMessage(message -> {
                    answer(message);
                    return Behaviors.same();
                })))
                .graph(List.of(), Optional.empty(), 10)
                .toCompletableFuture()
                .get(20, TimeUnit.SECONDS)
                .entities()
                .getFirst()
                .observations()
                .getFirst();
    }

    private void answer(Object message) {
        Hash rival = held.claim().id();
        if (message instanceof Library.ListWords list)
            list.replyTo().tell(new Library.Words(Map.of(told.uri(), Hash.of("word"))));
        if (message instanceof Library.FetchDocument fetch)
            fetch.replyTo()
                    .tell(new LibraryMessage.Found(
                            Optional.empty(), Optional.of(new Document(told.uri(), NOW, told.passages()))));
        if (message instanceof LongTermMemory.Get get)
            get.replyTo()
                    .tell(new LongTermMemory.Entries(new TreeMap<>(
                            get.commitmentsOrClaimIds().contains(rival) ? Map.of(rival, held) : Map.of())));
        if (message instanceof StmShard.Find find) find.replyTo().tell(new StmShard.Found(Optional.of(votedDown())));
        if (message instanceof KnowledgeKeeper.Validate validate)
            validate.replyTo()
                    .tell(new KnowledgeKeeper.Verdicts(List.of(new Verdict(
                            votedDown().id(),
                            0,
                            Grounding.NONE,
                            List.of(new Conflict(rival, 1, Contradiction.Rule.DIFFERENT_NUMBER, true))))));
    }

    private StmEntry votedDown() {
        ExtractedClaim read = told.claims().getFirst();
        return new StmEntry(
                read.claim().id(),
                read.claim(),
                List.of(read.heading()),
                Memories.vector("port"),
                0.9,
                0.05,
                0.5,
                List.of(read.source()),
                List.of(),
                Memories.GROUNDED,
                StmEntry.State.REJECTED,
                NOW,
                0,
                1_000,
                NOW,
                1,
                0,
                List.of());
    }

    /** @param all plays each actor of the node */
    @SuppressWarnings("NullAway") // the graph needs no agents, authors, port or chain
    private static ProvenanceViews views(ActorRef<Object> all) {
        ValidatorSet heads = new ValidatorSet(List.of(new ValidatorSet.Member(
                "n1", SigningKey.ofSecret(new byte[SigningKey.LENGTH]).publicKey(), 1)));
        NodePort.Rooms rooms = new NodePort.Rooms(
                null,
                all.narrow(),
                all.narrow(),
                new StmShards(List.of(all.narrow())),
                all.narrow(),
                all.narrow(),
                all.narrow(),
                all.narrow(),
                all.narrow(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                null,
                Optional.empty(),
                all.narrow(),
                TreeMap::new,
                TreeMap::new,
                null,
                new Genesis("darm", NOW, heads, Optional.empty(), 1));
        StartGate open = new StartGate(null, null, null) {
            @Override
            <T> CompletionStage<T> onceCaughtUp(Supplier<CompletionStage<T>> reading) {
                return reading.get();
            }
        };
        return new ProvenanceViews(
                null,
                open,
                rooms,
                null,
                KIT.system(),
                GatewaySettings.of(KIT.system().settings().config().getConfig("darm")),
                "n1");
    }
}
