package dev.darm.gateway.http;

import akka.actor.ActorSystem;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import dev.darm.gateway.port.ConversionPort;
import dev.darm.gateway.port.Refusal;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The endpoint that makes text of a file. */
final class ConversionHandler {

    private static final String FILE =
            "a file of at most " + (ConversionPort.LARGEST_FILE >> 20) + " MiB; ./darm ingest takes larger ones";

    private ConversionHandler() {}

    static CompletionStage<HttpResponse> convert(ConversionPort port, HttpRequest request, ActorSystem system) {
        return RequestBodies.file(request, ConversionPort.LARGEST_FILE, FILE, system)
                .thenCompose(file -> port.convert(name(request), file.toArray()))
                .thenApply(Replies::json);
    }

    private static String name(HttpRequest request) {
        return Parameters.of(request.getUri().query(), List.of("name"))
                .text("name")
                .filter(name -> !name.isBlank())
                .orElseThrow(() ->
                        Refusal.badRequest("missing-parameter", "the file has no name", "?name=<such as manual.pdf>"));
    }
}
