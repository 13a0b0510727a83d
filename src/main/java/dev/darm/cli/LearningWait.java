package dev.darm.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.Progress;
import dev.darm.gateway.port.Learning;
import dev.darm.memory.claim.FedNames;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Waits until every node that answers knows what was fed: nothing of it is left to read or to agree on, and each has the chain and the
 * texts as far as the furthest had them then.
 */
final class LearningWait {

    private static final Duration LOOK = Duration.ofSeconds(1);

    /** For so long nothing must wait: a node tells the others every two seconds what waits on it. */
    private static final Duration QUIET = Duration.ofSeconds(4);

    /** So long may all nodes be away or busy, as while they start again: what was fed is kept. */
    private static final Duration AWAY = Duration.ofMinutes(10);

    /** Says at least so often what it waits for. */
    private static final Duration SIGN = Duration.ofSeconds(5);

    /** With no progress for so long it is given up. */
    private static final Duration STUCK = Duration.ofMinutes(10);

    private static final String NOBODY = "what was fed is kept; waiting for a node that answers …";

    private final NodeApi api;
    private final List<String> addresses;
    private final PrintWriter err;
    private final String path;
    private final Map<String, Long> readyAtUptime = new HashMap<>();
    private String toldOnce = "";

    LearningWait(NodeApi api, List<String> addresses, FedNames fed, PrintWriter err) {
        this.path = fed.beginnings().stream()
                .map(name -> "fed=" + URLEncoder.encode(name, StandardCharsets.UTF_8))
                .collect(Collectors.joining("&", "/darm/status?", ""));
        this.api = api;
        this.addresses = addresses;
        this.err = err;
    }

    /**
     * The progress of learning that the nodes report at one moment, taken together.
     *
     * @param known the claims of long-term memory
     * @param unread the claims that the sentence encoder has not read yet, at the node that has most
     * @param encoderSilent whether a node with such claims has no encoder that answers
     */
    record Look(
            int documents, int claims, long known, long unread, boolean encoderSilent, String behind, String waiting) {

        /** The last word, when nothing is left. */
        String done() {
            return "Every node that answers knows it."
                    + (unread == 0 ? "" : " But " + Learning.unread(unread, encoderSilent) + ".");
        }

        /** The rest in words, and what it waits for where a node says so. */
        String left() {
            return Learning.what(documents, claims) + (waiting.isEmpty() ? "" : " (" + waiting + ")");
        }

        boolean waits() {
            return documents > 0 || claims > 0;
        }

        boolean nothingLeft() {
            return !waits() && behind.isEmpty();
        }

        boolean isAsFarAs(Look other) {
            return documents == other.documents && claims == other.claims && known == other.known;
        }

        static Look of(List<JsonNode> states, Stragglers stragglers) {
            int documents = 0;
            int claims = 0;
            long known = 0;
            long unread = 0;
            boolean silent = false;
            String waiting = "";
            for (JsonNode state : states) {
                documents = Math.max(
                        documents, state.path("learning").path("documents").asInt());
                claims = Math.max(claims, state.path("learning").path("claims").asInt());
                known = Math.max(known, state.path("counts").path("ltm claims").asLong());
                long due = state.path("counts").path("sentence vectors due").asLong();
                unread = Math.max(unread, due);
                silent |= due > 0 && state.path("sentenceEncoderSilent").asBoolean();
                if (waiting.isEmpty()) waiting = state.path("waiting").asText("");
            }
            return new Look(documents, claims, known, unread, silent, stragglers.see(states), waiting);
        }
    }

    /** Returns the last look, at which nothing was left. */
    Look await() throws InterruptedException {
        long quietSince = 0;
        long changed = System.nanoTime();
        long seen = changed;
        long told = changed;
        Look before = null;
        Headway headway = null;
        // those of the moment at which nothing had waited for long enough
        Stragglers last = null;
        try (Progress progress = Progress.inPercent("Learn", err)) {
            while (true) {
                List<JsonNode> found = states();
                long now = System.nanoTime();
                if (found.isEmpty()) {
                    if (now - seen > AWAY.toNanos())
                        throw new Failure(
                                ExitCode.UNAVAILABLE,
                                "what was fed is kept, but no node answers at " + String.join(", ", addresses));
                    if (now - told > SIGN.toNanos()) {
                        told = say(NOBODY);
                        if (Progress.terminal()) tellOnce(NOBODY);
                    }
                    Thread.sleep(LOOK.toMillis());
                    continue;
                }
                seen = now;
                Stragglers stragglers = last == null ? new Stragglers(found) : last;
                Look look = Look.of(found, stragglers);
                if (before == null || !look.isAsFarAs(before)) changed = now;
                before = look;
                if (headway == null) headway = new Headway(look);
                progress.step(headway.see(look));
                if (now - told > SIGN.toNanos() && !look.nothingLeft())
                    told = say("still learning: %s …".formatted(look.waits() ? look.left() : look.behind()));
                if (Progress.terminal()) tellOnce(look.waiting());
                // a node that starts may not have counted yet what waits on it
                if (look.waits() || !found.stream().allMatch(this::wasReady)) quietSince = 0;
                else if (quietSince == 0) quietSince = now;
                last = quietSince != 0 && now - quietSince >= QUIET.toNanos() ? stragglers : null;
                if (last != null && look.nothingLeft()) {
                    progress.step(headway.rest());
                    return look;
                }
                if (now - changed > STUCK.toNanos() && !look.nothingLeft()) throw stuck(look);
                Thread.sleep(LOOK.toMillis());
            }
        }
    }

    /** Once is enough, for each new block makes a node not ready for a moment. */
    private boolean wasReady(JsonNode state) {
        String node = state.path("node").asText();
        long uptime = state.path("uptimeSeconds").asLong();
        if (state.path("ready").asBoolean()) readyAtUptime.put(node, uptime);
        return readyAtUptime.getOrDefault(node, Long.MAX_VALUE) <= uptime;
    }

    /** Where a bar moves nobody needs to be told. */
    private long say(String what) {
        if (!Progress.terminal()) {
            err.println(what);
            err.flush();
        }
        return System.nanoTime();
    }

    /** Below a bar that stands still: why it does. */
    private void tellOnce(String reason) {
        // the figures in a reason change while it stays the same
        String kind = reason.replaceAll("\\d+", "");
        if (!reason.isEmpty() && !kind.equals(toldOnce)) err.printf("%n%s%n", reason);
        err.flush();
        toldOnce = kind;
    }

    /** Empty when no node answers. */
    private List<JsonNode> states() {
        return api.getFromAll(addresses, path, Duration.ofSeconds(5), Duration.ofSeconds(30)).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private static Failure stuck(Look look) {
        return new Failure(
                ExitCode.LATE,
                "what was fed is kept, but for %d min nothing more was learned; left: %s%s; see `./darm status`"
                        .formatted(
                                STUCK.toMinutes(),
                                Learning.what(look.documents(), look.claims()),
                                look.waiting().isEmpty() ? "" : " (" + look.waiting() + ")"));
    }
}
