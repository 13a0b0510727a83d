package dev.darm.gateway.http;

import dev.darm.gateway.port.TraversalPort;
import dev.darm.memory.claim.Claim;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A graph without anything in it. */
final class FakeTraversal implements TraversalPort {

    @Override
    public CompletionStage<TrailsView> between(String from, String to, boolean shortest) {
        return CompletableFuture.completedFuture(new TrailsView(List.of(), List.of(from, to)));
    }

    @Override
    public CompletionStage<TrailsView> around(String name, int most) {
        return CompletableFuture.completedFuture(new TrailsView(List.of(), List.of(name)));
    }

    @Override
    public CompletionStage<ExaminedView> audit(Claim claim) {
        return CompletableFuture.completedFuture(new ExaminedView(List.of(), List.of()));
    }

    @Override
    public CompletionStage<LawsView> laws() {
        return CompletableFuture.completedFuture(new LawsView(List.of()));
    }
}
