package dev.darm.gateway.port;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A long piece of work on a node: its lines of progress from some place on, and at its end a result or a failure.
 *
 * @param team with {@code version}, where a team does it
 * @param soFar of a team's run that is not done: the result that stands if its node is lost before the next look
 */
public record JobView(
        String id,
        @Nullable String team,
        @Nullable Integer version,
        List<String> progress,
        boolean done,
        @Nullable Object result,
        @Nullable Object soFar,
        @Nullable String failure,
        String node) {

    /** The seconds that a request may wait for a job: less than a connection does. */
    public static final int LONGEST_WAIT = 30;
}
