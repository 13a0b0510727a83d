package dev.darm.gateway.http;

import akka.Done;
import akka.NotUsed;
import akka.actor.ClassicActorSystemProvider;
import akka.actor.CoordinatedShutdown;
import akka.http.javadsl.Http;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.ResponseEntity;
import akka.http.javadsl.server.Route;
import akka.http.javadsl.settings.ServerSettings;
import akka.japi.function.Function;
import akka.management.AkkaManagementSettings;
import akka.management.javadsl.AkkaManagement;
import akka.stream.KillSwitches;
import akka.stream.Materializer;
import akka.stream.SharedKillSwitch;
import akka.stream.SystemMaterializer;
import akka.stream.TLSProtocol.SessionBytes;
import akka.stream.TLSProtocol.SslTlsInbound;
import akka.stream.TLSProtocol.SslTlsOutbound;
import akka.stream.javadsl.BidiFlow;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.stream.javadsl.TLSPlacebo;
import akka.stream.javadsl.Tcp;
import akka.util.ByteString;
import dev.darm.gateway.http.Visitors.Visitor;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The node's HTTP port: all routes of Akka Management, DARM's among them, behind the {@link SiteGuard}.
 *
 * <p>Akka HTTP's own server takes no further connection while {@code akka.http.server.max-connections} are open, whatever
 * they do. So this one accepts by itself, and {@link Visitors} says who gives way.
 */
public final class GatewayServer {

    /** Longer answers are sent in pieces, so that it shows when the last has gone out. */
    private static final int PIECE = 64 * 1024;

    private static final BidiFlow<SslTlsOutbound, SslTlsOutbound, SessionBytes, SslTlsInbound, NotUsed> PLAIN =
            BidiFlow.fromFlows(
                    Flow.of(SslTlsOutbound.class), Flow.of(SessionBytes.class).map(SslTlsInbound.class::cast));

    private final Materializer materializer;
    private final ServerSettings settings;
    private final BidiFlow<HttpResponse, ByteString, ByteString, HttpRequest, NotUsed> protocol;
    private final Function<HttpRequest, CompletionStage<HttpResponse>> handler;
    private final Visitors visitors;

    private GatewayServer(ClassicActorSystemProvider system, Route routes) {
        materializer = SystemMaterializer.get(system).materializer();
        settings = ServerSettings.create(system.classicSystem());
        protocol = Http.get(system).serverLayer(settings).atop(PLAIN).atop(TLSPlacebo.getInstance());
        handler = routes.function(system);
        visitors = new Visitors(settings.getMaxConnections());
    }

    /** Listens where Akka Management is set to, and says where that is; fails when the port is taken. */
    public static CompletionStage<InetSocketAddress> start(ClassicActorSystemProvider system) {
        AkkaManagement management = AkkaManagement.get(system);
        AkkaManagementSettings settings = management.settings();
        return start(
                system,
                settings.getHttpEffectiveBindHostname(),
                settings.getHttpEffectiveBindPort(),
                new SiteGuard(system.classicSystem()).around(management.getRoutes()));
    }

    static CompletionStage<InetSocketAddress> start(
            ClassicActorSystemProvider system, String host, int port, Route routes) {
        GatewayServer server = new GatewayServer(system, routes);
        return Tcp.get(system.classicSystem())
                .bind(
                        host,
                        port,
                        server.settings.getBacklog(),
                        server.settings.getSocketOptions(),
                        false,
                        server.settings.getTimeouts().idleTimeout())
                .to(Sink.foreach(server::receive))
                .run(server.materializer)
                .thenApply(binding -> {
                    // an actor system whose connections hang does not end, and a node that naps needs the port
                    CoordinatedShutdown.get(system)
                            .addTask(
                                    CoordinatedShutdown.PhaseBeforeActorSystemTerminate(),
                                    "free-the-http-port",
                                    () -> binding.unbind().handle((freed, failure) -> Done.done()));
                    return binding.localAddress();
                });
    }

    private void receive(Tcp.IncomingConnection connection) {
        SharedKillSwitch line = KillSwitches.shared("http-connection");
        Optional<Visitor> visitor = visitors.enter(
                connection.remoteAddress().getHostString(), () -> line.abort(new IllegalStateException("gives way")));
        if (visitor.isEmpty()) {
            connection.handleWith(Flow.fromSinkAndSource(Sink.cancelled(), Source.empty()), materializer);
            return;
        }
        Flow<ByteString, ByteString, NotUsed> wire = Flow.of(ByteString.class)
                .via(line.flow())
                .via(connection.flow())
                .via(line.flow())
                .watchTermination((unused, ended) -> {
                    ended.whenComplete((done, failure) -> visitor.get().left());
                    return NotUsed.getInstance();
                });
        protocol.join(wire).join(answers(visitor.get())).run(materializer);
    }

    /** Answers one request after the other, and tells what the visitor is at. */
    private Flow<HttpRequest, HttpResponse, NotUsed> answers(Visitor visitor) {
        return Flow.of(HttpRequest.class).mapAsync(1, request -> {
            visitor.asks(request.entity().isStrict());
            return handler.apply(request).thenApply(response -> watched(response, visitor));
        });
    }

    private static HttpResponse watched(HttpResponse response, Visitor visitor) {
        ResponseEntity entity = response.entity();
        long length = entity.getContentLengthOption().orElse(Long.MAX_VALUE);
        if (entity.isStrict() && length <= PIECE) {
            visitor.pauses();
            return response;
        }
        visitor.reads();
        Source<ByteString, Object> bytes = entity.getDataBytes()
                .mapConcat(GatewayServer::pieces)
                .watchTermination((unused, ended) -> {
                    ended.whenComplete((done, failure) -> visitor.pauses());
                    return unused;
                });
        return response.withEntity(
                length == Long.MAX_VALUE
                        ? HttpEntities.create(entity.getContentType(), bytes)
                        : HttpEntities.create(entity.getContentType(), length, bytes));
    }

    private static List<ByteString> pieces(ByteString whole) {
        if (whole.size() <= PIECE) return List.of(whole);
        List<ByteString> pieces = new ArrayList<>();
        for (int from = 0; from < whole.size(); from += PIECE)
            pieces.add(whole.slice(from, Math.min(from + PIECE, whole.size())));
        return pieces;
    }
}
