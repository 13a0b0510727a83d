package dev.darm.node.team;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Scheduler;
import akka.actor.typed.javadsl.AskPattern;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.agent.Agent;
import dev.darm.agent.Extraction;
import dev.darm.agent.team.TeamSettings;
import dev.darm.agent.team.TeamTool;
import dev.darm.codec.Hash;
import dev.darm.gateway.port.AgentPace;
import dev.darm.gateway.port.Caller;
import dev.darm.gateway.port.GatewayPort;
import dev.darm.gateway.port.ProvenancePort;
import dev.darm.gateway.port.Right;
import dev.darm.gateway.port.WordBody;
import dev.darm.memory.claim.Asker;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.knowledge.Deception;
import dev.darm.memory.recall.Breadth;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Care;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.MemoryFilter;
import dev.darm.memory.recall.Recall;
import dev.darm.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The memory of a node as tools of its teams. */
final class MemoryAsTools {

    private MemoryAsTools() {}

    /** The cache of memory, the first rung of its ladder; it is not asked what is {@code longest} characters and more, for that is no question. */
    record Cache(ActorRef<Recall.Command> recall, Scheduler scheduler, Duration timeout, long longest) {

        /** @param confidence of the cache in it, 0 to 1 */
        record Hit(TeamTool.Excerpt excerpt, double confidence) {}

        /** Its answer to a question; none where that is contested or not for {@code client}, or the cache is late, or the client has a part of memory only. */
        CompletionStage<Optional<Hit>> answer(TeamTool.Client client, String question) {
            if (question.length() >= longest || client.memory().isPresent())
                return CompletableFuture.completedStage(Optional.empty());
            // a lookup with a filter goes past the cache
            return AskPattern.<Recall.Command, Found>ask(
                            recall,
                            ref -> new Recall.Lookup(question, MemoryFilter.NONE, Breadth.WIDE, ref),
                            timeout,
                            scheduler)
                    .handle((found, late) -> found instanceof Found.Hit hit
                                    && hit.counterpart().isEmpty()
                                    && !Deception.overrides(hit.entry().claim().text())
                                    && hit.path().stream().allMatch(filter(client)::admits)
                            ? excerpt(hit.entry(), filter(client)).map(excerpt -> new Hit(excerpt, hit.confidence()))
                            : Optional.empty());
        }

        /** Has every cache learn that {@code claim} answers {@code question}, where memory by itself is sure of that too, or one wrong reply of a model would answer for all; tells whether it is. Never fails. */
        CompletionStage<Boolean> teach(String question, Hash claim) {
            if (question.length() >= longest) return CompletableFuture.completedStage(false);
            return AskPattern.<Recall.Command, Found>ask(
                            recall,
                            ref -> new Recall.Search(question, Care.FULL, MemoryFilter.NONE, ref),
                            timeout,
                            scheduler)
                    .handle((found, late) -> {
                        if (!(found instanceof Found.Context context)) return false;
                        Optional<Hash> commitment = plainAnswer(question, context)
                                .filter(one -> one.claim().id().equals(claim))
                                .flatMap(Candidate::commitment);
                        commitment.ifPresent(one -> recall.tell(new Recall.Answered(question, one)));
                        return commitment.isPresent();
                    });
        }

        /** The cache tells nothing beside its claim, nor how a word of the question was read. */
        private static Optional<Candidate> plainAnswer(String question, Found.Context found) {
            return Extraction.of(question, found, Agent.SURE_ENOUGH_TO_CACHE) instanceof Extraction.Supported sure
                            && sure.confidence() >= Agent.SURE_ENOUGH_TO_CACHE
                            && sure.before().isEmpty()
                            && sure.also().isEmpty()
                            && sure.otherwise().isEmpty()
                            && found.meant().isEmpty()
                    ? Optional.of(sure.candidate())
                    : Optional.empty();
        }

        /** With the first source that {@code filter} admits; empty where it admits none. */
        private static Optional<TeamTool.Excerpt> excerpt(LongTermEntry entry, MemoryFilter filter) {
            return entry.sources().stream()
                    .filter(source -> filter.admits(source.uri()))
                    .findFirst()
                    .map(source -> new TeamTool.Excerpt(
                            source.uri() + ":" + source.line(),
                            entry.claim().text(),
                            Optional.of(new TeamTool.Held(
                                    entry.claim().id(), entry.claim().text()))));
        }
    }

    private static MemoryFilter filter(TeamTool.Client client) {
        return MemoryFilter.of(client.memory(), client.asker());
    }

    /** The answer of the cache, and then the best of each memory. Each claim comes with who stands behind it, and with what contests it or has outdated it. */
    record Recalling(GatewayPort port, Cache cache, TeamSettings settings) implements TeamTool {

        /** As many as a search gives. */
        private static final int MOST = 30;

        @Override
        public String use() {
            return "give a question or some words; it gives what the shared memory holds on that";
        }

        @Override
        public CompletionStage<List<Excerpt>> call(Client client, String argument) {
            if (argument.isBlank()) return CompletableFuture.completedStage(List.of());
            int most = Math.min(MOST, settings.recalled() + settings.recalledShortTerm());
            return port.recall(argument, most, false, filter(client))
                    .thenCombine(
                            cache.answer(client, argument),
                            (finds, cached) -> chosen(finds.found(), cached.map(Cache.Hit::excerpt)));
        }

        private List<Excerpt> chosen(List<GatewayPort.FindView> finds, Optional<Excerpt> cached) {
            List<Excerpt> chosen = new ArrayList<>();
            int shortTerm = settings.recalledShortTerm();
            int longTerm = settings.recalled();
            boolean cachedIsIn = false;
            for (GatewayPort.FindView find : finds) {
                if (find.standing().equals("QUARANTINED") || Deception.overrides(find.text())) continue;
                if (cached.filter(known -> known.text().equals(find.text())).isPresent()) {
                    chosen.addFirst(excerpt(find));
                    cachedIsIn = true;
                } else if ((find.tier() == GatewayPort.Tier.STM ? shortTerm-- : longTerm--) > 0)
                    chosen.add(excerpt(find));
            }
            if (!cachedIsIn) cached.ifPresent(chosen::addFirst);
            return chosen;
        }

        /** Nothing where the claim has its place written before it. */
        private static String place(@Nullable String heading, String claim) {
            return heading == null || claim.startsWith(heading.replace(" › ", " / ") + ": ") ? "" : heading + ": ";
        }

        private static Excerpt excerpt(GatewayPort.FindView find) {
            GatewayPort.SourceView source = find.sources().getFirst();
            String against = Optional.ofNullable(find.contested())
                    .map(GatewayPort.ContestView::text)
                    .map(other -> "; contested by: " + other)
                    .orElse("");
            Optional<GatewayPort.NearView> newer = Optional.ofNullable(find.outdatedBy());
            against += newer.map(other -> "; outdated by: " + other.text()).orElse("");
            return new Excerpt(
                    source.uri() + ":" + source.line(),
                    place(source.heading(), find.text()) + find.text() + " (" + find.support() + against + ")",
                    Optional.of(new Held(
                            Hash.ofHex(find.id()),
                            find.text(),
                            find.contested() != null,
                            Stream.concat(
                                            Stream.ofNullable(find.contested()).map(GatewayPort.ContestView::id),
                                            newer.stream().map(GatewayPort.NearView::id))
                                    .filter(Objects::nonNull)
                                    .map(Hash::ofHex)
                                    .toList())));
        }
    }

    /** A team's sentence is the word of the agent that has it work, which so gains no second voice. */
    record Remembering(GatewayPort port, AgentPace pace, World world) implements TeamTool {

        @Override
        public String use() {
            return "give one whole sentence that others should know later; it is stored in the shared memory";
        }

        @Override
        public CompletionStage<List<Excerpt>> call(Client client, String argument) {
            String speaker = client.speaker();
            ObjectNode body = JsonNodeFactory.instance.objectNode().put("text", argument);
            client.asker().flatMap(Asker::project).ifPresent(project -> body.put("project", project));
            ProvenancePort.Word word = WordBody.read(body, new Caller(Optional.of(speaker), EnumSet.of(Right.WRITE)));
            pace.tells(speaker, argument.length(), world.nanoTime());
            return port.provenance()
                    .remember(word)
                    .thenApply(told -> told.claims().stream()
                            .map(claim -> new Excerpt(
                                    "",
                                    "Stored: " + claim.text() + " (" + claim.support() + ")",
                                    Optional.of(new Held(Hash.ofHex(claim.id()), claim.text()))))
                            .toList());
        }
    }
}
