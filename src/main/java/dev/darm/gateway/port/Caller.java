package dev.darm.gateway.port;

import java.util.EnumSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The sender of a request.
 *
 * @param agent its name, where its token is an agent's
 * @param rights that it has
 * @param perMinute the things that it may tell a minute, where its token says so
 */
public record Caller(Optional<String> agent, Set<Right> rights, OptionalInt perMinute) {

    public Caller(Optional<String> agent, Set<Right> rights) {
        this(agent, rights, OptionalInt.empty());
    }

    /** Who has no token, or shows none. */
    public static final Caller ANYBODY = new Caller(Optional.empty(), EnumSet.of(Right.READ));

    /** Who has the node's own token. */
    static final Caller OPERATOR = new Caller(Optional.empty(), EnumSet.allOf(Right.class));

    /**
     * The name under which it speaks.
     *
     * @param named in the request
     */
    public String speaksAs(Optional<String> named) {
        if (agent.isEmpty())
            return named.orElseThrow(() -> Refusal.badRequest(
                    "missing-field", "'agent' is not given", "the name of the agent that speaks, or an agent's token"));
        if (named.isPresent() && !named.equals(agent))
            throw new Refusal(
                    403,
                    "not-yours",
                    agent.get() + " cannot speak in the name of " + named.get(),
                    "no 'agent', or '" + agent.get() + "', for which this token is");
        return agent.get();
    }
}
