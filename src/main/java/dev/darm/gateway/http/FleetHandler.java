package dev.darm.gateway.http;

import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.Query;
import dev.darm.gateway.port.GatewayPort;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The nodes of the fleet: in the last day, or with {@code ?last=N} at their last N moments. */
final class FleetHandler {

    private FleetHandler() {}

    static CompletionStage<HttpResponse> fleet(GatewayPort port, Query query) {
        long last = Parameters.of(query, List.of("last"))
                .number("last", 1, Integer.MAX_VALUE)
                .orElse(Integer.MAX_VALUE);
        return port.fleet((int) last).thenApply(Replies::json);
    }
}
