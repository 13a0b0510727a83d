package dev.darm.scenario.run;

import dev.darm.gateway.port.GatewayPort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Requests to a simulated node at the end of a run. */
public final class PortCalls {

    private static final long MINUTE = Duration.ofMinutes(1).toNanos();

    private PortCalls() {}

    /** The reply, for which the run goes on a virtual minute at most. */
    public static <T> T of(Fleet fleet, SimulatedNode node, Function<GatewayPort, CompletionStage<T>> request) {
        List<T> reply = begin(node, request);
        fleet.engine().runUntil(() -> !reply.isEmpty(), fleet.engine().now() + MINUTE);
        return reply.getFirst();
    }

    /** Makes the request when the run goes on; the list then gets its reply. */
    public static <T> List<T> begin(SimulatedNode node, Function<GatewayPort, CompletionStage<T>> request) {
        List<T> reply = new ArrayList<>();
        node.machine()
                .submit(
                        node.machine().incarnation(),
                        () -> request.apply(Objects.requireNonNull(node.port())).thenAccept(reply::add));
        return reply;
    }
}
