package dev.darm.gateway.http;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.http.javadsl.marshalling.sse.EventStreamMarshalling;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.server.AllDirectives;
import akka.http.javadsl.server.Route;
import akka.http.scaladsl.model.EntityStreamException;
import akka.management.javadsl.ManagementRouteProvider;
import akka.management.javadsl.ManagementRouteProviderSettings;
import dev.darm.gateway.port.AgentToken;
import dev.darm.gateway.port.Caller;
import dev.darm.gateway.port.ConversionPort;
import dev.darm.gateway.port.GatewayDoor;
import dev.darm.gateway.port.GatewaySettings;
import dev.darm.gateway.port.Refusal;
import dev.darm.gateway.port.Right;
import dev.darm.world.Stages;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** DARM's part of the management port: finds the {@link Endpoint} of a request and turns every failure into a JSON error. */
public final class GatewayRoutes extends AllDirectives implements ManagementRouteProvider {

    private static final Logger LOG = LoggerFactory.getLogger(GatewayRoutes.class);

    /** The same at every node of a build, so they tell nothing; and without the console nobody could log in. */
    private static final Set<Endpoint> OF_THE_BUILD =
            EnumSet.of(Endpoint.CONSOLE, Endpoint.CONSOLE_FILE, Endpoint.OPENAPI);

    /** A node that leaves still takes these, and all that only reads: clients follow and end the jobs that it finishes. */
    private static final Set<Endpoint> NO_NEW_WORK =
            Set.of(Endpoint.LEAVE, Endpoint.TEAM_CANCEL, Endpoint.ADAPTER_CANCEL);

    private static final String OF_CHATS = "/darm/v1/";

    private final ExtendedActorSystem system;
    private final GatewayDoor door;
    private final Handlers handlers;
    private @Nullable McpHandler mcp;

    /** Two, so that who has no token keeps nobody from feeding. */
    private final BodyRoom roomOfAnybody;

    private final BodyRoom roomWithToken;

    /** Akka Management calls this by reflection. */
    public GatewayRoutes(ExtendedActorSystem system) {
        GatewaySettings settings = GatewaySettings.of(system.settings().config().getConfig("darm"));
        this.system = system;
        this.door = GatewayDoor.of(system);
        this.roomOfAnybody = new BodyRoom(settings.maxBodySize());
        this.roomWithToken = new BodyRoom((long) ConversionPort.LARGEST_FILE + settings.maxBodySize());
        this.handlers = new Handlers(system, door, settings, this::mcp, new OwnCalls(this::answer));
    }

    private synchronized McpHandler mcp() {
        if (mcp == null) {
            World world = WorldExtension.of(Adapter.toTyped(system));
            mcp = new McpHandler(new OwnCalls(this::answer), world.version(), world::now);
        }
        return mcp;
    }

    @Override
    public Route routes(ManagementRouteProviderSettings settings) {
        return extractUnmatchedPath(path -> {
            // the console is what somebody looks for who types the address alone
            if (path.isEmpty() || path.equals("/")) return extractRequest(request -> route(request, "/darm"));
            // where clients look that know the host alone: Java's takes the rest of an address for a mistake
            if (path.equals("/mcp")) return extractRequest(request -> route(request, "/darm/mcp"));
            return path.equals("/darm") || path.startsWith("/darm/") || path.equals("/metrics")
                    ? extractRequest(request -> route(request, path))
                    : reject();
        });
    }

    private Route route(HttpRequest request, String path) {
        try {
            Endpoint.Match match = match(request, path);
            Caller caller = admit(request, match);
            if (match.endpoint() == Endpoint.EVENTS)
                return completeOK(handlers.events(), EventStreamMarshalling.toEventStream());
            return completeWithFuture(answer(match, request, caller).thenApply(response -> {
                handlers.note(caller, request, response);
                return response;
            }));
        } catch (RuntimeException e) {
            return complete(turnedAway(request, e));
        }
    }

    private Caller admit(HttpRequest request, Endpoint.Match match) {
        Endpoint endpoint = match.endpoint();
        if (OF_THE_BUILD.contains(endpoint)) return Caller.ANYBODY;
        Optional<String> token = token(request);
        Caller caller = door.admit(token, endpoint.right());
        // an agent with a mistyped token would read as nobody, and so what was told for other users
        if (caller.equals(Caller.ANYBODY)
                && token.filter(shown -> isMeantToTell(endpoint, shown)).isPresent()) door.admit(token, Right.WRITE);
        if (endpoint.right().changes() && endpoint.method().equals("POST") && !NO_NEW_WORK.contains(endpoint))
            door.requireOpen();
        return caller;
    }

    /** Whether {@code token} is to say who asks. Chat programs want some key, so there any word will do that does not look like an agent's token. */
    private static boolean isMeantToTell(Endpoint endpoint, String token) {
        boolean chat = endpoint == Endpoint.CHAT || endpoint == Endpoint.CHAT_RESPONSE;
        return endpoint == Endpoint.MCP || chat && AgentToken.resembles(token);
    }

    /** The header that has it. */
    static Optional<String> token(HttpRequest request) {
        return request.getHeader("Authorization").map(HttpHeader::value);
    }

    /** The refusal of a request that was not let in; it counts for the agent whose token it has. */
    private HttpResponse turnedAway(HttpRequest request, RuntimeException why) {
        HttpResponse response = refused(request, why);
        door.agent(token(request)).ifPresent(agent -> handlers.note(agent, request, response));
        return response;
    }

    private CompletionStage<HttpResponse> answer(Endpoint.Match match, HttpRequest request, Caller caller) {
        BodyRoom room = caller.equals(Caller.ANYBODY) ? roomOfAnybody : roomWithToken;
        return RequestBodies.within(room, request, within -> handlers.handle(match, within, caller))
                .exceptionally(error -> refused(request, error));
    }

    /** The answer to a request that comes from within this node, with all that holds for one from outside. */
    private CompletionStage<HttpResponse> answer(HttpRequest request) {
        try {
            Endpoint.Match match = match(request, request.getUri().path());
            Caller caller = admit(request, match);
            // the request that carried it is answered with 200 whatever became of this one
            return answer(match, request, caller).thenApply(response -> {
                if (response.status().isFailure()) handlers.note(caller, request, response);
                return response;
            });
        } catch (RuntimeException e) {
            return CompletableFuture.completedFuture(turnedAway(request, e));
        }
    }

    private static Endpoint.Match match(HttpRequest request, String path) {
        String method = request.method().value();
        return Endpoint.find(method, path).orElseThrow(() -> noEndpoint(method, path));
    }

    private HttpResponse refused(HttpRequest request, Throwable error) {
        return Replies.refusal(refusal(request, error), request, system);
    }

    private static Refusal noEndpoint(String method, String path) {
        Set<String> methods = Endpoint.methods(path);
        return methods.isEmpty()
                ? Refusal.notFound(
                        "no-such-path",
                        "there is no " + path,
                        "one of " + Endpoint.all(path.startsWith(OF_CHATS) ? OF_CHATS : ""))
                : new Refusal(405, "wrong-method", method + " does not apply to " + path, String.join(" or ", methods));
    }

    static Refusal refusal(HttpRequest request, Throwable error) {
        Throwable cause = Stages.cause(error);
        if (cause instanceof Refusal refusal) return refusal;
        if (Refusal.isOfStopping(cause)) return Refusal.stopping();
        if (cause instanceof TimeoutException)
            return Refusal.late(
                    request.method().value() + " " + request.getUri().path());
        if (cause instanceof EntityStreamException) {
            LOG.debug(
                    "{} {} was broken off",
                    request.method().value(),
                    request.getUri().path());
            return Refusal.badRequest("broken-off", "the request ended before its end", "the whole body");
        }
        LOG.error("{} {} failed", request.method().value(), request.getUri().path(), cause);
        return Refusal.fault();
    }
}
