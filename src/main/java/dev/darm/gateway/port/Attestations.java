package dev.darm.gateway.port;

import akka.actor.Cancellable;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import dev.darm.branch.AgentsBranch;
import dev.darm.branch.BranchLedger;
import dev.darm.branch.record.BranchRecord;
import dev.darm.branch.record.MergedPayloads;
import dev.darm.branch.record.SignedRecord;
import dev.darm.codec.Hash;
import dev.darm.codec.MalformedBytes;
import dev.darm.codec.Octets;
import dev.darm.gateway.port.ProvenancePort.SignatureView;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Mention;
import dev.darm.memory.claim.Passage;
import dev.darm.world.Stages;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The signatures of nodes under what they were told, and under what they withdrew: records in the {@link AgentsBranch}, which all nodes copy and blocks of the
 * chain anchor. A node that keeps no branches signs nothing, and finds no signature.
 */
final class Attestations {

    private static final Logger LOG = LoggerFactory.getLogger(Attestations.class);

    /** Records that are read on either side of the time of a word. Chosen: a segment, and more than a fleet writes in the second that this time names. */
    private static final int AROUND = 1_024;

    /** Of the words that say one claim, so many of the foremost are looked up. */
    private static final int MOST_WORDS = 8;

    /** Longer than a node that starts alone holds its records back by default. */
    private static final Duration PATIENCE = Duration.ofSeconds(45);

    /** How long an agent waits for that: a node that has just started alone may not write for half a minute. */
    private static final Duration AWAITED = Duration.ofSeconds(2);

    private final ProvenanceViews memory;
    private final NodePort.Rooms rooms;
    private final ActorSystem<?> system;
    private final AtomicBoolean stalled = new AtomicBoolean();

    Attestations(ProvenanceViews memory, NodePort.Rooms rooms, ActorSystem<?> system) {
        this.memory = memory;
        this.rooms = rooms;
        this.system = system;
    }

    /**
     * Signs that its agent told this node {@code word}. Never fails.
     *
     * @return whether that is overdue: not durable within {@link #AWAITED}, or at once while an earlier one is not. It may be done later
     */
    CompletionStage<Boolean> told(ToldWord word) {
        if (rooms.branches().isEmpty()) return CompletableFuture.completedStage(false);
        CompletableFuture<Boolean> overdue = new CompletableFuture<>();
        if (stalled.get()) overdue.complete(true);
        Cancellable late = system.scheduler()
                .scheduleOnce(
                        AWAITED,
                        () -> {
                            if (overdue.isDone()) return;
                            stalled.set(true);
                            if (!overdue.complete(true)) stalled.set(false);
                        },
                        system.executionContext());
        sign(AgentsBranch.TOLD, word.passages().stream().map(Passage::hash).toList())
                .thenAccept(record -> {
                    late.cancel();
                    overdue.complete(record.isEmpty());
                    stalled.set(false);
                });
        return overdue;
    }

    /** Signs that {@code source} is withdrawn; the id of that record once it is durable, and empty where there is none. Never fails. */
    CompletionStage<Optional<Hash>> withdrawn(String source) {
        return sign(AgentsBranch.WITHDRAWN, List.of(Hash.of(source)));
    }

    private CompletionStage<Optional<Hash>> sign(int kind, List<Hash> hashes) {
        if (rooms.branches().isEmpty()) return CompletableFuture.completedStage(Optional.empty());
        byte[] payload =
                MergedPayloads.set(hashes.stream().map(Attestations::element).toList());
        return AskPattern.<BranchLedger.Command, BranchLedger.AppendReply>ask(
                        rooms.branches().get(),
                        ref -> new BranchLedger.Append(AgentsBranch.NAME, kind, List.of(payload), ref),
                        PATIENCE,
                        system.scheduler())
                .handle((reply, failure) -> {
                    if (reply instanceof BranchLedger.Appended(List<Hash> ids)) return Optional.of(ids.getFirst());
                    LOG.warn(
                            "this node has not signed what it was told: {}",
                            reply instanceof BranchLedger.Refused(String why)
                                    ? why
                                    : Stages.cause(failure).getMessage());
                    return Optional.empty();
                });
    }

    /**
     * The signatures that this node has under those of {@code mentions} that are words of agents.
     *
     * @param learned when memory took their claim in: what is left of a corrected word is signed then, and keeps its old time
     */
    CompletionStage<List<SignatureView>> of(List<Mention> mentions, Instant learned) {
        List<Mention> words = mentions.stream()
                .filter(one -> AgentSource.of(one.source().uri()).isPresent())
                .limit(MOST_WORDS)
                .toList();
        if (words.isEmpty() || rooms.branches().isEmpty()) return CompletableFuture.completedStage(List.of());
        return Source.from(words)
                .flatMapConcat(word -> Source.from(times(word, learned))
                        .mapAsync(1, time -> around(rooms.branches().get(), time))
                        .mapConcat(records -> records)
                        .filter(record -> has(record, word.source().passage()))
                        .take(1)
                        .map(record -> new SignatureView(
                                word.source().uri(),
                                rooms.authors().name(record.author()).orElseGet(record.author()::hex),
                                record.id().hex())))
                .runWith(Sink.seq(), system)
                .exceptionally(failure -> {
                    LOG.warn(
                            "the life of a claim is shown without its signatures: {}",
                            Stages.cause(failure).getMessage());
                    return List.of();
                });
    }

    private static List<Instant> times(Mention word, Instant learned) {
        return Stream.concat(word.said().flatMap(said -> said.in(ZoneOffset.UTC)).stream(), Stream.of(learned))
                .filter(time -> time.isAfter(Instant.EPOCH))
                .toList();
    }

    private CompletionStage<List<BranchRecord>> around(ActorRef<BranchLedger.Command> branches, Instant time) {
        return memory.<BranchLedger.Command, BranchLedger.Records>look(
                        branches, ref -> new BranchLedger.GetRecordsAround(AgentsBranch.NAME, time, AROUND, ref))
                .thenApply(found -> found.records().orElse(List.of()).stream()
                        .map(SignedRecord::record)
                        .toList());
    }

    private static boolean has(BranchRecord record, Hash passage) {
        try {
            return record.kind() == AgentsBranch.TOLD
                    && MergedPayloads.set(record.payload()).contains(element(passage));
        } catch (MalformedBytes _) {
            // any node may write anything there
            return false;
        }
    }

    private static Octets element(Hash hash) {
        return Octets.of(hash.toBytes());
    }
}
