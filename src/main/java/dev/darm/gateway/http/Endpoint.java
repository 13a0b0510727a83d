package dev.darm.gateway.http;

import dev.darm.gateway.port.Right;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Every method and path under {@code /darm}, and {@code /metrics}. {@code openapi.yaml} lists the same, which a test checks both ways; {@code {x}}
 * in a path stands for one segment.
 */
public enum Endpoint {
    CONSOLE("GET", "/darm", Right.READ),
    CONSOLE_FILE("GET", "/darm/console/{file}", Right.READ),
    ASK("POST", "/darm/ask", Right.READ),
    RECALL("POST", "/darm/recall", Right.READ),
    INGEST("POST", "/darm/ingest", Right.OPERATE),
    CONVERT("POST", "/darm/convert", Right.OPERATE),
    FEEDBACK("POST", "/darm/feedback", Right.WRITE),
    // it tells what everybody asked
    EPISODES("GET", "/darm/answers", Right.OPERATE),
    // ids can be guessed, and it tells what somebody asked: an agent sees its own only
    EXPLAIN("GET", "/darm/answers/{id}", Right.WRITE),
    MEMORY("GET", "/darm/memory", Right.READ),
    FORGET("POST", "/darm/memory/forget", Right.FORGET),
    MEMORY_EXPORT("GET", "/darm/memory/export", Right.READ),
    MEMORY_IMPORT("POST", "/darm/memory/import", Right.WRITE),
    MEMORY_STANDINGS("POST", "/darm/memory/standings", Right.READ),
    MEMORY_ARCHIVE("GET", "/darm/memory/archive", Right.READ),
    MEMORY_ENTRY("GET", "/darm/memory/{id}", Right.READ),
    DOCUMENTS("GET", "/darm/documents", Right.READ),
    DOCUMENT("GET", "/darm/documents/text", Right.READ),
    REMEMBER("POST", "/darm/remember", Right.WRITE),
    WORDS("POST", "/darm/words", Right.WRITE),
    HISTORY("GET", "/darm/history", Right.READ),
    GRAPH("GET", "/darm/graph", Right.READ),
    GRAPH_PATH("GET", "/darm/graph/path", Right.READ),
    GRAPH_AROUND("GET", "/darm/graph/around", Right.READ),
    GRAPH_AUDIT("GET", "/darm/graph/audit", Right.READ),
    GRAPH_LAWS("GET", "/darm/graph/laws", Right.READ),
    CONFLICTS("GET", "/darm/conflicts", Right.READ),
    AGENTS("GET", "/darm/agents", Right.READ),
    RETRACT("POST", "/darm/retract", Right.WRITE),
    WITHDRAW("POST", "/darm/withdraw", Right.WRITE),
    MCP("POST", "/darm/mcp", Right.READ),
    CHAT_MODELS("GET", "/darm/v1/models", Right.READ),
    CHAT_MODEL("GET", "/darm/v1/models/{name}", Right.READ),
    // a team takes the right of its own endpoint
    CHAT("POST", "/darm/v1/chat/completions", Right.READ),
    CHAT_RESPONSE("POST", "/darm/v1/responses", Right.READ),
    CHAIN("GET", "/darm/chain", Right.READ),
    CHAIN_VERIFY("GET", "/darm/chain/verify", Right.READ),
    CHECK_PROOF("POST", "/darm/chain/proof/verify", Right.READ),
    FOLLOW("GET", "/darm/chain/light", Right.READ),
    EXPORT("GET", "/darm/chain/export", Right.READ),
    GENESIS("GET", "/darm/chain/genesis", Right.READ),
    CHANGE_VALIDATORS("POST", "/darm/chain/validators", Right.OPERATE),
    RULES("GET", "/darm/chain/rules", Right.READ),
    CHANGE_RULES("POST", "/darm/chain/rules", Right.OPERATE),
    ACCUSE("POST", "/darm/chain/evidence", Right.OPERATE),
    CHECKPOINT("GET", "/darm/chain/checkpoint", Right.READ),
    CONSISTENCY("GET", "/darm/chain/consistency/{from}/{to}", Right.READ),
    TILE("GET", "/darm/chain/tile/{level}/{n}", Right.READ),
    TILE_OF_TWO("GET", "/darm/chain/tile/{level}/{n}/{o}", Right.READ),
    TILE_OF_THREE("GET", "/darm/chain/tile/{level}/{n}/{o}/{p}", Right.READ),
    BLOCK("GET", "/darm/chain/{height}", Right.READ),
    LIGHT("GET", "/darm/chain/{height}/light", Right.READ),
    BLOCKS("GET", "/darm/chain/{height}/blocks", Right.READ),
    PROOF("GET", "/darm/chain/{height}/proof/{position}", Right.READ),
    BRANCHES("GET", "/darm/branches", Right.READ),
    APPEND("POST", "/darm/branches/records", Right.OPERATE),
    RECORDS("GET", "/darm/branches/records", Right.READ),
    MERGE("GET", "/darm/branches/merge", Right.READ),
    BRANCH_PROOF("GET", "/darm/branches/proof", Right.READ),
    SWARM("GET", "/darm/swarm", Right.READ),
    SWARM_START("POST", "/darm/swarm/start", Right.OPERATE),
    SWARM_STOP("POST", "/darm/swarm/stop", Right.OPERATE),
    SWARM_ASK("POST", "/darm/swarm/ask", Right.READ),
    SWARM_FEEDBACK("POST", "/darm/swarm/feedback", Right.OPERATE),
    SWARM_FORGET("POST", "/darm/swarm/forget", Right.FORGET),
    SWARM_LINEAGE("GET", "/darm/swarm/lineage", Right.READ),
    SWARM_KEEP("POST", "/darm/swarm/keep", Right.OPERATE),
    SWARM_EXPORT("GET", "/darm/swarm/export", Right.OPERATE),
    SWARM_IMPORT("POST", "/darm/swarm/import", Right.OPERATE),
    TEAMS("GET", "/darm/teams", Right.READ),
    TEAM_SAVE("POST", "/darm/teams", Right.MANAGE),
    TEAM_VALIDATE("POST", "/darm/teams/validate", Right.READ),
    // a run costs money or power, and its job tells what somebody asked
    TEAM_RUN("POST", "/darm/teams/run", Right.WRITE),
    TEAM_JOB("GET", "/darm/teams/jobs/{id}", Right.WRITE),
    // only who has begun a job knows its id
    TEAM_CANCEL("POST", "/darm/teams/cancel", Right.WRITE),
    TEAM_TRAIN("POST", "/darm/teams/train", Right.MANAGE),
    TEAM_ROLLBACK("POST", "/darm/teams/rollback", Right.MANAGE),
    TEAM_HISTORY("GET", "/darm/teams/{name}", Right.READ),
    MODELS("GET", "/darm/models", Right.READ),
    MODEL_ADD("POST", "/darm/models", Right.MANAGE),
    MODEL_REMOVE("POST", "/darm/models/remove", Right.MANAGE),
    MODEL_FILE("GET", "/darm/models/files/{hash}", Right.OPERATE),
    MODEL_PROBE("POST", "/darm/models/probe", Right.WRITE),
    MODEL_TEACH("POST", "/darm/teams/teach", Right.MANAGE),
    MODEL_PULL("POST", "/darm/teams/pull", Right.MANAGE),
    MODEL_ROUTE("POST", "/darm/models/route", Right.READ),
    LEARNING("GET", "/darm/learning", Right.READ),
    ADAPTERS("GET", "/darm/adapters", Right.READ),
    ADAPTER_UPLOAD("POST", "/darm/adapters/files", Right.OPERATE),
    // an adapter may have learned what is forgotten since
    ADAPTER_DOWNLOAD("GET", "/darm/adapters/files/{hash}", Right.OPERATE),
    ADAPTER_TRY("POST", "/darm/adapters/try", Right.OPERATE),
    ADAPTER_VERIFY("POST", "/darm/adapters/verify", Right.OPERATE),
    ADAPTER_TRAIN("POST", "/darm/adapters/train", Right.OPERATE),
    ADAPTER_IMPORT("POST", "/darm/adapters/import", Right.OPERATE),
    ADAPTER_DEPLOY("POST", "/darm/adapters/deploy", Right.OPERATE),
    ADAPTER_ROLLBACK("POST", "/darm/adapters/rollback", Right.OPERATE),
    ADAPTER_JOB("GET", "/darm/adapters/jobs/{id}", Right.OPERATE),
    ADAPTER_CANCEL("POST", "/darm/adapters/cancel", Right.OPERATE),
    ADAPTER("GET", "/darm/adapters/{name}", Right.READ),
    FLEET("GET", "/darm/fleet", Right.READ),
    LEAVE("POST", "/darm/leave", Right.OPERATE),
    STATUS("GET", "/darm/status", Right.READ),
    METRICS("GET", "/metrics", Right.READ),
    EVENTS("GET", "/darm/events", Right.READ),
    OPENAPI("GET", "/darm/openapi.yaml", Right.READ);

    private final String method;
    private final String path;
    private final Right right;

    Endpoint(String method, String path, Right right) {
        this.method = method;
        this.path = path;
        this.right = right;
    }

    public String method() {
        return method;
    }

    public String path() {
        return path;
    }

    /** The right that a request needs. */
    public Right right() {
        return right;
    }

    /** An endpoint and what stood in the place of its {@code {x}} segments. */
    public record Match(Endpoint endpoint, Map<String, String> segments) {}

    /** The endpoint of a request; a fixed path goes before one with a variable segment. */
    public static Optional<Match> find(String method, String path) {
        for (Endpoint endpoint : values()) {
            if (!endpoint.method.equals(method)) continue;
            Optional<Map<String, String>> segments = endpoint.match(path);
            if (segments.isPresent()) return Optional.of(new Match(endpoint, segments.get()));
        }
        return Optional.empty();
    }

    /** The methods that {@code path} has; empty when there is no such path. */
    public static Set<String> methods(String path) {
        Set<String> methods = new java.util.TreeSet<>();
        for (Endpoint endpoint : EnumSet.allOf(Endpoint.class)) {
            if (endpoint.match(path).isPresent()) methods.add(endpoint.method);
        }
        return methods;
    }

    private Optional<Map<String, String>> match(String requested) {
        String[] template = path.split("/", -1);
        String[] found =
                (requested.endsWith("/") ? requested.substring(0, requested.length() - 1) : requested).split("/", -1);
        if (template.length != found.length) return Optional.empty();
        Map<String, String> segments = new TreeMap<>();
        for (int i = 0; i < template.length; i++) {
            if (template[i].startsWith("{")) segments.put(template[i].substring(1, template[i].length() - 1), found[i]);
            else if (!template[i].equals(found[i])) return Optional.empty();
        }
        return Optional.of(segments);
    }

    @Override
    public String toString() {
        return method + " " + path;
    }

    /** Those whose paths begin with {@code beginning}, in words. */
    static String all(String beginning) {
        return String.join(
                ", ",
                Arrays.stream(values())
                        .filter(one -> one.path.startsWith(beginning))
                        .map(Endpoint::toString)
                        .toList());
    }
}
