package dev.darm.gateway.port;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.darm.memory.claim.ExtractedClaim;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;

/** The claims that a node makes of the word of an agent, for tests of other rooms. */
public final class ToldClaims {

    private ToldClaims() {}

    public static List<ExtractedClaim> of(String agent, String text, Instant time) {
        Caller caller = new Caller(Optional.of(agent), EnumSet.of(Right.WRITE));
        return ToldWord.taken(
                        WordBody.read(JsonNodeFactory.instance.objectNode().put("text", text), caller), time, 0)
                .claims();
    }
}
