package dev.darm.sim.like;

import akka.actor.ActorRef;
import akka.http.javadsl.Http;
import akka.http.javadsl.ServerBinding;
import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.TimeoutAccess;
import akka.http.javadsl.model.ws.Message;
import akka.http.javadsl.model.ws.TextMessage;
import akka.http.javadsl.model.ws.WebSocketRequest;
import akka.pattern.Patterns;
import akka.stream.Materializer;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;

/** Programs about Akka HTTP. Each has a server of its own on the far node. */
final class HttpPrograms {

    static final String SETTINGS = """
            akka.http {
              server { idle-timeout = 10m, request-timeout = 9m, bind-timeout = 10m, linger-timeout = 10m }
              server.remote-address-attribute = on
              client { idle-timeout = 10m, connecting-timeout = 10m }
              host-connection-pool { idle-timeout = 10m, response-entity-subscription-timeout = 10m, max-retries = 0 }
            }
            """;

    /** A server, and the actor on the far node that rules it. */
    private record Server(Node node, ActorRef keeper, int port) {

        static Server start(Node node) throws Exception {
            ActorRef keeper =
                    (ActorRef) node.probe().send(node.find("http"), "new").next();
            return new Server(node, keeper, node.probe().send(keeper, "bind").next(Integer.class));
        }

        Object ask(String command) throws Exception {
            return node.probe().send(keeper, command).next();
        }

        /** By the pool of connections. */
        CompletionStage<HttpResponse> request(HttpRequest request) {
            return Http.get(node.system())
                    .singleRequest(request.withUri("http://" + node.farHost() + ":" + port + request.getUri()));
        }

        /** A request that the server has taken up and does not answer by itself. */
        CompletionStage<HttpResponse> held() throws Exception {
            CompletionStage<HttpResponse> response = request(HttpRequest.POST("/held"));
            ask("await the request");
            return response;
        }

        Flow<HttpRequest, HttpResponse, ?> connection() {
            return Http.get(node.system())
                    .connectionTo(node.farHost())
                    .toPort(port)
                    .http();
        }

        CompletionStage<String> read(HttpResponse response) {
            return response.entity()
                    .getDataBytes()
                    .runFold(ByteString.emptyByteString(), ByteString::concat, node.system())
                    .thenApply(bytes -> response.status().intValue() + " "
                            + (bytes.size() < 100 ? bytes.utf8String() : bytes.size() + " bytes " + bytes.hashCode()));
        }

        String outcome(CompletionStage<HttpResponse> response) throws Exception {
            return HttpPrograms.outcome(response.thenCompose(this::read));
        }
    }

    private HttpPrograms() {}

    static List<Program> all() {
        return List.of(
                new Program("HTTP keeps a connection alive", HttpPrograms::keepers, HttpPrograms::keepAlive),
                new Program("large and chunked HTTP entities", HttpPrograms::entities),
                new Program("an HTTP request that times out", HttpPrograms::timeOut),
                new Program("an HTTP server is unbound with a request in flight", HttpPrograms::unbind),
                new Program("an HTTP server is terminated with a request in flight", HttpPrograms::terminate),
                new Program("an HTTP connection is refused", HttpPrograms::refused),
                new Program("a WebSocket echoes until the server closes it", HttpPrograms::webSocket));
    }

    private static void keepers(Node node) {
        node.spawn(
                "http", (context, message) -> Reaction.reply(context, context.actorOf(Reaction.props(keeper(node)))));
    }

    private static Reaction keeper(Node node) {
        CompletableFuture<ServerBinding> binding = new CompletableFuture<>();
        CompletableFuture<String> taken = new CompletableFuture<>();
        CompletableFuture<HttpResponse> held = new CompletableFuture<>();
        return (context, command) -> {
            CompletionStage<?> done = switch ((String) command) {
                case "bind" ->
                    Http.get(node.system())
                            .newServerAt(node.farHost(), 0)
                            .bind((HttpRequest request) -> answer(request, taken, held))
                            .thenApply(bound -> {
                                binding.complete(bound);
                                return bound.localAddress().getPort();
                            });
                case "await the request" -> taken;
                case "answer" -> CompletableFuture.completedFuture(held.complete(text("late")));
                case "unbind" -> binding.thenCompose(ServerBinding::unbind);
                default ->
                    binding.thenCompose(bound -> bound.terminate(Duration.ofMillis(100)))
                            .thenApply(terminated -> "terminated");
            };
            Patterns.pipe(done, context.dispatcher()).to(context.sender());
        };
    }

    private static CompletionStage<HttpResponse> answer(
            HttpRequest request, CompletableFuture<String> taken, CompletableFuture<HttpResponse> held) {
        return switch (request.getUri().path()) {
            case "/held" -> {
                taken.complete("taken");
                yield held;
            }
            case "/slow" -> {
                request.getHeader(TimeoutAccess.class)
                        .orElseThrow()
                        .timeoutAccess()
                        .updateTimeout(scala.concurrent.duration.Duration.create("100ms"));
                yield held;
            }
            default -> CompletableFuture.completedFuture(answerAtOnce(request));
        };
    }

    private static HttpResponse answerAtOnce(HttpRequest request) {
        return switch (request.getUri().path()) {
            case "/port" ->
                text(""
                        + request.getAttribute(AttributeKeys.remoteAddress)
                                .orElseThrow()
                                .getPort());
            case "/socket" ->
                request.getAttribute(AttributeKeys.webSocketUpgrade)
                        .orElseThrow()
                        .handleMessagesWith(Flow.of(Message.class).take(2));
            default -> HttpResponse.create().withEntity(request.entity());
        };
    }

    private static HttpResponse text(String text) {
        return HttpResponse.create().withEntity(text);
    }

    private static String outcome(CompletionStage<?> stage) throws Exception {
        try {
            return String.valueOf(Node.await(stage));
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNull(e.getCause()).getCause();
            return e.getCause().getClass().getSimpleName()
                    + (cause == null ? "" : " of " + cause.getClass().getSimpleName());
        }
    }

    private static Object keepAlive(Node node) throws Exception {
        Server server = Server.start(node);
        List<String> ports = new ArrayList<>();
        for (int connection = 0; connection < 2; connection++)
            ports.addAll(Node.await(Source.repeat(HttpRequest.GET("/port"))
                    .take(3)
                    .via(server.connection())
                    .mapAsync(1, server::read)
                    .runWith(Sink.seq(), node.system())));
        return ports.stream().map(ports::indexOf).toList();
    }

    private static Object entities(Node node) throws Exception {
        Server server = Server.start(node);
        var chunks = Source.range(1, 20).map(n -> ByteString.fromString((n + " ").repeat(1_000)));
        var chunked = HttpEntities.createChunked(ContentTypes.APPLICATION_OCTET_STREAM, chunks);
        return List.of(
                server.outcome(server.request(HttpRequest.POST("/echo").withEntity("large ".repeat(30_000)))),
                server.outcome(server.request(HttpRequest.POST("/echo").withEntity(chunked))));
    }

    private static Object timeOut(Node node) throws Exception {
        Server server = Server.start(node);
        return server.outcome(server.request(HttpRequest.GET("/slow")));
    }

    private static Object unbind(Node node) throws Exception {
        Server server = Server.start(node);
        CompletionStage<HttpResponse> response = server.held();
        return List.of(server.ask("unbind"), server.ask("answer"), server.outcome(response));
    }

    /** Akka's 503 races with its reset of the connection, so either may reach the client. */
    private static Object terminate(Node node) throws Exception {
        Server server = Server.start(node);
        CompletionStage<HttpResponse> response = server.held();
        return List.of(server.ask("terminate"), Node.await(response.handle((answer, failure) -> "request ended")));
    }

    /** No other program can be given this port. */
    private static Object refused(Node node) throws Exception {
        Server nobody = new Server(node, node.system().deadLetters(), 1);
        return nobody.outcome(nobody.request(HttpRequest.POST("/")));
    }

    private static Object webSocket(Node node) throws Exception {
        var request = WebSocketRequest.create(
                "ws://" + node.farHost() + ":" + Server.start(node).port() + "/socket");
        Source<Message, ?> said = Source.from(List.of("one", "two"))
                .<Message>map(TextMessage::create)
                .concat(Source.never());
        Sink<Message, CompletionStage<List<String>>> heard = Flow.of(Message.class)
                .mapAsync(
                        1,
                        message -> message.asTextMessage().getStreamedText().runFold("", String::concat, node.system()))
                .toMat(Sink.seq(), Keep.right());
        var running = Http.get(node.system())
                .singleWebSocketRequest(
                        request,
                        Flow.fromSinkAndSourceMat(heard, said, Keep.left()),
                        Materializer.matFromSystem(node.system()));
        return Node.await(running.first()).response().status() + " " + outcome(running.second());
    }
}
