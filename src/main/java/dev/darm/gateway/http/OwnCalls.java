package dev.darm.gateway.http;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpEntity;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.gateway.mcp.NodeCalls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Requests of a node to itself, by which the endpoints of other protocols do their work.
 *
 * @param node answers one with all that holds for a request from outside
 */
record OwnCalls(Function<HttpRequest, CompletionStage<HttpResponse>> node) implements NodeCalls {

    private static final ObjectMapper JSON = new ObjectMapper();

    @Override
    public CompletionStage<Reply> call(String path, Optional<ObjectNode> body, Optional<String> authorization) {
        HttpRequest request = body.map(object -> HttpRequest.POST(path)
                        .withEntity(HttpEntities.create(ContentTypes.APPLICATION_JSON, object.toString())))
                .orElseGet(() -> HttpRequest.GET(path));
        if (authorization.isPresent())
            request = request.addHeader(RawHeader.create("Authorization", authorization.get()));
        return node.apply(request).thenApply(OwnCalls::read);
    }

    private static Reply read(HttpResponse response) {
        try {
            byte[] whole = ((HttpEntity.Strict) response.entity()).getData().toArray();
            return new Reply(response.status().intValue(), JSON.readTree(whole));
        } catch (IOException e) {
            throw new UncheckedIOException("this node answers in JSON", e);
        }
    }
}
