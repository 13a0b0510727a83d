package dev.darm.cli.encoder;

import static dev.darm.cli.encoder.JsonServer.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.encoder.JsonServer.Events;
import dev.darm.cli.encoder.JsonServer.Refused;
import dev.darm.world.Stages;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;

/** The server of a {@link ChatModel}: {@code POST /v1/chat/completions} and {@code GET /v1/models}. */
final class ChatServer implements AutoCloseable {

    private static final int MOST_WAITING = 16;

    /** The way to a model; it may take minutes, so the port is taken first. */
    interface Loading {
        ChatEngine load() throws IOException;
    }

    private final ChatModel model;
    private final JsonServer http;

    private ChatServer(ChatModel model, JsonServer http) {
        this.model = model;
        this.http = http;
    }

    /**
     * Loads the model, and answers from then on.
     *
     * @param port 0 for any that is free
     */
    static ChatServer start(String name, String host, int port, Loading loading) throws IOException {
        JsonServer http = new JsonServer(host, port, MOST_WAITING);
        try {
            ChatServer server = new ChatServer(new ChatModel(name, loading.load()), http);
            http.start(Map.of("/v1/chat/completions", server::complete), Map.of("/v1/models", listed(name)));
            return server;
        } catch (IOException e) {
            http.close();
            throw e;
        }
    }

    int port() {
        return http.port();
    }

    int context() {
        return model.context();
    }

    private static ObjectNode listed(String name) {
        ObjectNode list = JSON.createObjectNode().put("object", "list");
        list.putArray("data")
                .addObject()
                .put("id", name)
                .put("object", "model")
                .put("created", 0)
                .put("owned_by", "darm");
        return list;
    }

    /** The model writes on a thread of its own, so that a client which reads slowly keeps it from nobody. */
    private ObjectNode complete(JsonNode request, Events events) throws IOException, Refused {
        BlockingQueue<Optional<ObjectNode>> written = new LinkedBlockingQueue<>();
        AtomicBoolean gone = new AtomicBoolean();
        Future<ObjectNode> answer = http.threads().submit(() -> {
            try {
                return model.complete(request, part -> written.add(Optional.of(part)), gone::get);
            } finally {
                written.add(Optional.empty());
            }
        });
        try {
            for (Optional<ObjectNode> part = written.take(); part.isPresent(); part = written.take())
                events.send(part.get());
            return answer.get();
        } catch (InterruptedException e) {
            throw new InterruptedIOException("the server ends");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Refused refused) throw refused;
            throw new IOException(Stages.words(e.getCause()), e);
        } finally {
            gone.set(true);
        }
    }

    @Override
    public void close() throws IOException {
        http.close();
        model.close();
    }
}
