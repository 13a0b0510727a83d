package dev.darm.gateway.http;

import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.Query;
import dev.darm.gateway.port.GatewayPort;
import dev.darm.gateway.port.Json;
import dev.darm.gateway.port.Refusal;
import dev.darm.memory.claim.FedNames;
import dev.darm.metrics.Meter;
import dev.darm.metrics.Meters;
import dev.darm.metrics.StateComponent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The status of the node; with {@code ?fed=…}, once or more, only those documents count as left to learn. */
final class StatusHandler {

    private StatusHandler() {}

    static CompletionStage<HttpResponse> status(GatewayPort port, Meters meters, Query query) {
        List<String> fed = query.getAll("fed");
        if (fed.size() > FedNames.MOST)
            throw Refusal.badRequest("bad-fed", "'fed' is given " + fed.size() + " times", FedNames.MOST + " at most");
        return (fed.isEmpty() ? port.status() : port.statusOf(new FedNames(fed))).thenApply(status -> {
            Map<Meter, Long> known = meters.read();
            return Replies.json(
                    Json.with(status, "state", StateComponent.all(meter -> Optional.ofNullable(known.get(meter)))));
        });
    }
}
