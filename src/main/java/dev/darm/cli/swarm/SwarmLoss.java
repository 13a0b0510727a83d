package dev.darm.cli.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.gateway.port.Plural;
import java.io.PrintWriter;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/** The swarm's loss of sentences in words, for the commands that cause one. */
public final class SwarmLoss {

    private SwarmLoss() {}

    /** @param loss as {@code POST /darm/swarm/forget} gives it, or with the {@code trouble} that prevented it; where the reply had none, nothing is printed */
    public static void tell(JsonNode loss, PrintWriter out) {
        if (loss.has("trouble"))
            out.printf(
                    "The swarm may still give it as a guess (%s); `./darm swarm forget` tries again.%n",
                    loss.path("trouble").asText());
        if (loss.path("sentences").asInt() > 0)
            out.printf(
                    "The swarm has forgotten %s.%n",
                    Plural.of(loss.path("sentences").asInt(), "sentence"));
        if (!loss.path("away").isEmpty())
            out.printf(
                    "Of the swarm's nodes %s could not be searched; when they are back, `./darm swarm forget` finds what only they hold.%n",
                    away(loss));
    }

    /** The names of the nodes that {@code reply} says were out of reach. */
    static String away(JsonNode reply) {
        return StreamSupport.stream(reply.path("away").spliterator(), false)
                .map(JsonNode::asText)
                .collect(Collectors.joining(", "));
    }
}
