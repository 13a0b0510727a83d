package dev.darm.gateway.http;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.Query;
import akka.http.javadsl.model.StatusCodes;
import akka.util.ByteString;
import dev.darm.gateway.mcp.ClientProgram;
import dev.darm.gateway.mcp.McpDoor;
import dev.darm.gateway.mcp.NodeCalls;
import dev.darm.gateway.mcp.Speaker;
import dev.darm.gateway.mcp.ToolGroup;
import dev.darm.gateway.port.AgentToken;
import dev.darm.gateway.port.Caller;
import dev.darm.gateway.port.Refusal;
import dev.darm.gateway.port.Right;
import dev.darm.gateway.port.WordBody;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The endpoint for agents: the Model Context Protocol over HTTP, each message one request with one answer. */
final class McpHandler {

    static final String BODY = "one message of the Model Context Protocol, with at most " + WordBody.LONGEST_WORD
            + " characters to remember; a longer text is a document, for ./darm ingest";

    private static final String BEARER = "Bearer ";

    private final McpDoor door;
    private final Supplier<Instant> clock;

    McpHandler(NodeCalls node, String version, Supplier<Instant> clock) {
        this.door = new McpDoor(node, version, false);
        this.clock = clock;
    }

    CompletionStage<HttpResponse> answer(HttpRequest request, ByteString body, Caller caller) {
        String message = body.utf8String();
        Optional<ClientProgram> program = ClientProgram.of(message);
        Optional<McpSession> begun =
                program.filter(ClientProgram::begins).map(one -> McpSession.begin(one.name(), clock.get()));
        Optional<McpDoor.Answer> unknown = request.getHeader("MCP-Protocol-Version")
                .filter(any -> begun.isEmpty())
                .flatMap(version -> door.refusalOf(version.value(), message));
        return (unknown.isPresent()
                        ? CompletableFuture.completedStage(unknown)
                        : door.answer(message, speaker(request, caller, program), offered(request)))
                .thenApply(answer -> answer.map(said -> HttpResponse.create()
                                .withStatus(StatusCodes.get(said.status()))
                                .addHeaders(
                                        begun.map(McpSession::header).stream().toList())
                                .withEntity(HttpEntities.create(ContentTypes.APPLICATION_JSON, said.message())))
                        .orElseGet(() -> HttpResponse.create().withStatus(StatusCodes.ACCEPTED)));
    }

    /** As the address names them: {@code ?tools=memory,graph}. */
    private static Set<ToolGroup> offered(HttpRequest request) {
        try {
            return request.getUri().query().get("tools").map(ToolGroup::of).orElse(ToolGroup.USUAL);
        } catch (IllegalArgumentException e) {
            throw Refusal.badRequest(
                    "unknown-tools", String.valueOf(e.getMessage()), "groups of tools, such as tools=memory,graph");
        }
    }

    /**
     * Named by its token, or else in the address ({@code ?agent=…&project=…&session=…}), or else as the program names itself. Only who does
     * not goes by the User-Agent, which is often that of a library that many programs share.
     */
    private Speaker speaker(HttpRequest request, Caller caller, Optional<ClientProgram> program) {
        Query query = request.getUri().query();
        Optional<McpSession> session = McpSession.of(request);
        Optional<String> inAddress = query.get("agent").flatMap(Speaker::name);
        Optional<String> name = caller.agent()
                .map(_ -> caller.speaksAs(inAddress))
                .or(() -> inAddress)
                .or(() -> program.map(ClientProgram::name))
                .or(() -> session.map(McpSession::agent))
                .or(() -> request.getHeader("User-Agent")
                        .flatMap(header -> Speaker.name(header.value().replaceFirst("[/ ].*", ""))));
        Optional<String> shown = GatewayRoutes.token(request);
        return new Speaker(
                name,
                query.get("project").flatMap(Speaker::nameOfProject),
                query.get("session").flatMap(Speaker::name).or(() -> session.map(McpSession::name)),
                caller.rights().contains(Right.OPERATE)
                        ? shown.map(header -> asAgent(name.orElse("agent"), header))
                        : shown);
    }

    /** The nodes' own token may do everything, and an agent believes what it reads: so it may ask, and tell in its own name, as by {@code ./darm mcp}. */
    private String asAgent(String name, String authorization) {
        LocalDate tomorrow = LocalDate.ofInstant(clock.get(), ZoneOffset.UTC).plusDays(1);
        return BEARER
                + new AgentToken(name, EnumSet.of(Right.READ, Right.WRITE), tomorrow)
                        .sign(authorization.substring(BEARER.length()));
    }
}
