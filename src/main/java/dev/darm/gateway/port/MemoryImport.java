package dev.darm.gateway.port;

import akka.Done;
import akka.actor.ActorSystem;
import akka.stream.javadsl.Source;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.codec.Hash;
import dev.darm.gateway.port.ExportedMemory.State;
import dev.darm.memory.claim.Document;
import dev.darm.world.Stages;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Feeds a node what another fleet exported, in one request. The heads vote on it like on anything else. */
public final class MemoryImport {

    public static final String BODY =
            "{\"name\": \"memory.jsonl\", \"entries\": […]}, the entries as /darm/memory/export gives them, each page under a name of its own; `./darm memory import` takes a file of any size";

    /**
     * @param words of agents that were told now
     * @param passedOver entries that no longer held, and words that were withdrawn here since
     * @param refused what was not taken, each with the reason
     */
    public record ImportedView(int documents, int words, int passedOver, List<String> refused) {}

    private final GatewayPort port;
    private final Function<ExportedMemory.Word, CompletionStage<?>> remember;

    /** One step at a time writes these. */
    private final List<String> refused = new ArrayList<>();

    private int told;
    private int withdrawn;

    private MemoryImport(GatewayPort port, Function<ExportedMemory.Word, CompletionStage<?>> remember) {
        this.remember = remember;
        this.port = port;
    }

    /**
     * Refuses the whole of a body in which anything is no entry, before anything is fed.
     *
     * @param remember takes a word in for {@code caller}, within its rights and its pace
     */
    public static CompletionStage<ImportedView> of(
            ObjectNode body,
            Caller caller,
            Function<ObjectNode, CompletionStage<?>> remember,
            GatewayPort port,
            ActorSystem system) {
        Json.onlyFields(body, List.of("name", "entries"), BODY);
        String name = Json.text(body, "name", BODY);
        if (!name.matches("[^/#\\p{Cntrl}]{1,200}"))
            throw Refusal.badRequest("bad-name", "the name is '" + name + "'", "the name of a file");
        if (!body.path("entries").isArray())
            throw Refusal.badRequest("missing-field", "'entries' must be a list", BODY);
        ExportedMemory memory = new ExportedMemory(caller.agent());
        for (int at = 0; at < body.path("entries").size(); at++)
            if (!memory.add(body.path("entries").get(at)))
                throw Refusal.badRequest("bad-entry", "entry " + (at + 1) + " is none", ExportedMemory.EXPECTED);
        MemoryImport work = new MemoryImport(
                port, word -> remember.apply(caller.agent().isEmpty() ? word.datedBody() : word.body()));
        if (memory.ofOtherUsers() > 0)
            work.refused.add(
                    "words that were told for other users (%d); an agent of their user can import them, and so can `./darm memory import`"
                            .formatted(memory.ofOtherUsers()));
        return Source.from(memory.claims())
                .mapAsync(
                        1,
                        ids -> port.provenance()
                                .standings(ids.stream().map(Hash::ofHex).toList()))
                .runForeach(
                        known ->
                                known.forEach((id, one) -> memory.passOver(id, one.standing(), one.sources().stream())),
                        system)
                .thenCompose(looked -> work.takeIn(memory, memory.documents(name), system));
    }

    private CompletionStage<ImportedView> takeIn(
            ExportedMemory memory, SortedMap<String, List<String>> documents, ActorSystem system) {
        return Source.from(List.copyOf(documents.entrySet()))
                .mapAsync(1, document -> feed(document.getKey(), document.getValue(), 0))
                .run(system)
                .thenCompose(fed ->
                        Source.from(memory.words()).mapAsync(1, this::tell).run(system))
                .thenApply(done -> new ImportedView(
                        documents.size(), told, memory.passedOver() + memory.givenUp() + withdrawn, refused));
    }

    /** Volumes that an earlier import of a longer document left are emptied. */
    private CompletionStage<Done> feed(String uri, List<String> volumes, int at) {
        String volume = Document.volume(uri, at + 1);
        CompletionStage<Boolean> due = at < volumes.size()
                ? CompletableFuture.completedStage(true)
                : port.document(volume).thenApply(Optional::isPresent);
        GatewayPort.Feed feed = new GatewayPort.Feed(
                volume,
                at < volumes.size() ? volumes.get(at) : "",
                Optional.of(GatewayPort.Format.JSONL),
                Optional.empty());
        return due.thenCompose(more -> !more
                ? CompletableFuture.completedStage(Done.done())
                : port.ingest(feed).thenCompose(receipt -> {
                    if (receipt.reason() != null) refused.add(volume + ": " + receipt.reason());
                    return feed(uri, volumes, at + 1);
                }));
    }

    private CompletionStage<Done> tell(ExportedMemory.Word word) {
        return port.memoryEntry(word.id())
                .thenApply(known -> known.map(entry -> word.state(
                                entry.standing(), entry.sources().stream().map(GatewayPort.SourceView::uri)))
                        .orElse(State.NEW))
                .thenCompose(state -> state == State.NEW
                        ? remember.apply(word).thenApply(any -> state)
                        : CompletableFuture.completedStage(state))
                .handle((state, failure) -> {
                    if (failure != null) failed(word, Stages.cause(failure));
                    else if (state == State.NEW) told++;
                    else if (state == State.WITHDRAWN) withdrawn++;
                    return Done.done();
                });
    }

    private void failed(ExportedMemory.Word word, Throwable cause) {
        switch (cause) {
            case Refusal gone when gone.status() == WordBody.FORGOTTEN -> withdrawn++;
            // another node may take all of it
            case Refusal unable when unable.status() == 503 -> throw unable;
            default -> refused.add(word.id() + " of " + word.agent() + ": " + cause.getMessage());
        }
    }
}
