package dev.darm.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CallOrderTest {

    private final CallOrder order = new CallOrder();
    private final List<String> begun = new ArrayList<>();

    private CompletableFuture<Void> add(String name, String message) {
        return order.add(message.replace('\'', '"'), () -> CompletableFuture.completedStage(begun.add(name)));
    }

    private CompletableFuture<Void> call(int id, String tool) {
        return add(tool, "{'id': %d, 'method': 'tools/call', 'params': {'name': '%s'}}".formatted(id, tool));
    }

    @Test
    void behindASlowWriteCallsKeepTheirOrderAPingIsAnsweredAndACancelledCallIsNotMade() {
        CompletableFuture<Void> slow = new CompletableFuture<>();
        var _ = order.add("{\"id\": 1, \"method\": \"tools/call\", \"params\": {\"name\": \"forget\"}}", () -> slow);
        CompletableFuture<Void> cancelled = call(2, "delete_entities");
        var _ = call(3, "remember");
        var _ = call(4, "recall");
        var _ = add("ping", "{'id': 5, 'method': 'ping'}");
        var _ = add("cancel", "{'method': 'notifications/cancelled', 'params': {'requestId': 2}}");
        assertThat(begun).containsExactly("ping", "cancel");

        slow.completeExceptionally(new IllegalStateException("no node answers"));

        assertThat(begun).containsExactly("ping", "cancel", "remember", "recall");
        assertThat(cancelled).isCompleted();
    }
}
