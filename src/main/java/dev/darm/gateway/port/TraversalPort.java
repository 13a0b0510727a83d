package dev.darm.gateway.port;

import dev.darm.gateway.port.ProvenancePort.SideView;
import dev.darm.memory.claim.Claim;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The part of a node that follows long-term memory from thing to thing. The records are the JSON that users see, as in {@link GatewayPort}. */
public interface TraversalPort {

    /** The way between two things: that of the fewest claims, or else of those that are trusted most. */
    CompletionStage<TrailsView> between(String from, String to, boolean shortest);

    /** The {@code most} things that are nearest to {@code name}, each with the way there. */
    CompletionStage<TrailsView> around(String name, int most);

    /** The paths for and against a statement. */
    CompletionStage<ExaminedView> audit(Claim claim);

    CompletionStage<LawsView> laws();

    /** @param said where it leads, or by which laws it counts; may be empty */
    record TrailView(String said, List<SideView> claims) {}

    /** @param unknown the names that no claim joins to anything */
    record TrailsView(List<TrailView> paths, List<String> unknown) {}

    record ExaminedView(List<TrailView> supporting, List<TrailView> contradicting) {}

    /** @param kind FUNCTIONAL, SYMMETRIC, INVERSE, DISJOINT or NAMING */
    record LawView(String kind, String relation, String other, boolean learned, String said) {}

    record LawsView(List<LawView> laws) {}
}
