package dev.darm.gateway.port;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counts what each agent asks of this node, since the node started: who floods it is seen here. */
public final class AgentUse {

    /** Agents that are remembered; those that have been silent for longest give way. */
    private static final int MOST_AGENTS = 1_000;

    /**
     * The use of this node by one agent.
     *
     * @param requests also those that a tool made for it and that were refused
     * @param refused for haste, for what they said, or as beyond its rights
     * @param bytesIn of the bodies of its requests
     * @param bytesOut of the bodies of the answers, as far as their length was known
     * @param last when it last asked
     */
    record Use(long requests, long refused, long bytesIn, long bytesOut, Instant last) {

        private Use and(Use other) {
            return new Use(
                    requests + other.requests,
                    refused + other.refused,
                    bytesIn + other.bytesIn,
                    bytesOut + other.bytesOut,
                    last.isAfter(other.last) ? last : other.last);
        }
    }

    private final Map<String, Use> byAgent = new LinkedHashMap<>(16, 0.75f, true);

    /** Notes a request of {@code agent} that has its answer. */
    public synchronized void note(String agent, boolean refused, long bytesIn, long bytesOut, Instant at) {
        byAgent.merge(agent, new Use(1, refused ? 1 : 0, bytesIn, bytesOut, at), Use::and);
        if (byAgent.size() > MOST_AGENTS)
            byAgent.remove(byAgent.keySet().iterator().next());
    }

    /** The use by each agent, by its name. */
    synchronized SortedMap<String, Use> all() {
        return new TreeMap<>(byAgent);
    }

    /** The same for JSON. */
    public SortedMap<String, Map<String, Object>> view() {
        TreeMap<String, Map<String, Object>> view = new TreeMap<>();
        all().forEach((agent, use) -> view.put(
                agent,
                Map.of(
                        "requests",
                        use.requests,
                        "refused",
                        use.refused,
                        "bytesIn",
                        use.bytesIn,
                        "bytesOut",
                        use.bytesOut,
                        "last",
                        use.last.truncatedTo(ChronoUnit.SECONDS).toString())));
        return view;
    }
}
