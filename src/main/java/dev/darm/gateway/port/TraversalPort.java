package dev.darm.gateway.port;

import dev.darm.gateway.port.ProvenancePort.SideView;
import dev.darm.memory.claim.Claim;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The part of a node that follows long-term memory from thing to thing. The records are the JSON that users see, as in {@link GatewayPort}. */
public interface TraversalPort {

    /** The way between two things: that of the fewest claims, or else of those that are trusted most. */
    CompletionStage<TrailsView> between(String from, String to, boolean shortest);

    /** The {@code most} things that are nearest to {@code name}, each with the way there. */
    CompletionStage<TrailsView> around(String name, int most);

    /** The paths for and against a statement. */
    CompletionStage<ExaminedView> audit(Claim claim);

    CompletionStage<LawsView> laws();

    /**
     * @param said where it leads, or by which laws it counts; may be empty
     * @param past those of its claims that memory holds, but would not answer with
     */
    record TrailView(String said, List<SideView> claims, List<PastView> past) {}

    /**
     * A claim that no longer tells how things are; one of the reasons is given.
     *
     * @param outdatedBy the claim that has taken its place
     * @param status by which its only document says that it does not hold, such as "superseded"
     */
    record PastView(
            String id,
            GatewayPort.@Nullable NearView outdatedBy,
            @Nullable String status) {}

    /** @param unknown the names that no claim joins to anything */
    record TrailsView(List<TrailView> paths, List<String> unknown) {}

    record ExaminedView(List<TrailView> supporting, List<TrailView> contradicting) {}

    /** @param kind FUNCTIONAL, SYMMETRIC, INVERSE, DISJOINT or NAMING */
    record LawView(String kind, String relation, String other, boolean learned, String said) {}

    record LawsView(List<LawView> laws) {}
}
