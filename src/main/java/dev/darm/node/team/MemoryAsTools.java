package dev.darm.node.team;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.agent.team.TeamTool;
import dev.darm.gateway.port.AgentPace;
import dev.darm.gateway.port.Caller;
import dev.darm.gateway.port.GatewayPort;
import dev.darm.gateway.port.ProvenancePort;
import dev.darm.gateway.port.Right;
import dev.darm.gateway.port.WordBody;
import dev.darm.memory.claim.Asker;
import dev.darm.memory.knowledge.Deception;
import dev.darm.memory.recall.MemoryFilter;
import dev.darm.world.World;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The memory of a node as tools of its teams. */
final class MemoryAsTools {

    private MemoryAsTools() {}

    /** Each claim comes with who stands behind it, and with what contests it. */
    record Recalling(GatewayPort port, int most) implements TeamTool {

        @Override
        public String use() {
            return "give a question or some words; it gives what the shared memory holds on that";
        }

        @Override
        public CompletionStage<List<Excerpt>> call(Client client, String argument) {
            if (argument.isBlank()) return CompletableFuture.completedStage(List.of());
            return port.recall(argument, most, false, MemoryFilter.of(client.asker()))
                    .thenApply(finds -> finds.found().stream()
                            .filter(find -> !find.standing().equals("QUARANTINED") && !Deception.overrides(find.text()))
                            .map(Recalling::excerpt)
                            .toList());
        }

        private static Excerpt excerpt(GatewayPort.FindView find) {
            GatewayPort.SourceView source = find.sources().getFirst();
            String against = Optional.ofNullable(find.contested())
                    .map(GatewayPort.ContestView::text)
                    .map(other -> "; contested by: " + other)
                    .orElse("");
            return new Excerpt(
                    source.uri() + ":" + source.line(),
                    (source.heading() == null ? "" : source.heading() + ": ") + find.text() + " (" + find.support()
                            + against + ")");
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
            return port.provenance().remember(word).thenApply(told -> told.claims().stream()
                    .map(claim -> new Excerpt("", "Stored: " + claim.text() + " (" + claim.support() + ")"))
                    .toList());
        }
    }
}
