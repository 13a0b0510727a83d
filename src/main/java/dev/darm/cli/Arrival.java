package dev.darm.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.NodeProcess;
import dev.darm.cli.deployment.Supervision;
import java.time.Instant;

/**
 * The way of a node from its start to being ready, and how far it has come.
 *
 * @param height of its chain, as far as it says
 * @param note for {@link Stage#DOWN} what became of it; for {@link Stage#CATCHING_UP} why it is not ready, in its own words
 */
record Arrival(String node, Stage stage, long height, String note) {

    enum Stage {
        /** Its process runs and listens nowhere yet. */
        STARTING("starting"),
        READING("reading its journal"),
        JOINING("joining the cluster"),
        CATCHING_UP("catching up"),
        READY("ready"),
        /** Its port is open, and it does not answer in time. */
        SILENT("not answering (its process is suspended, or its machine overloaded)"),
        /** It ended and is started again. */
        DOWN("down"),
        /** No start has mended it, or can. */
        FAILED("down");

        private final String words;

        Stage(String words) {
            this.words = words;
        }
    }

    /** Looks at the node of {@code process} through its supervisor's words and what it answers itself. */
    static Arrival of(NodeProcess process, String address, NodeApi api) {
        var said = process.supervision();
        boolean ready = api.isOk(address, "/ready");
        // on a full disk a supervisor cannot write that its node runs again
        if (said.isPresent()
                && said.get().phase() != Supervision.Phase.RUNNING
                && !(ready && said.get().isHopeful())) {
            Supervision state = said.get();
            return new Arrival(
                    process.name(), state.isHopeful() ? Stage.DOWN : Stage.FAILED, 0, state.words(Instant.now()));
        }
        if (ready) return new Arrival(process.name(), Stage.READY, 0, "");
        NodeApi.Reply chain = api.look(address, "/darm/chain");
        Stage stage = switch (chain.status()) {
            case 0 -> api.isSilent(address) ? Stage.SILENT : Stage.STARTING;
            case 503 -> Stage.READING;
            default -> isUp(api.look(address, "/cluster/members").body()) ? Stage.CATCHING_UP : Stage.JOINING;
        };
        String why = stage == Stage.CATCHING_UP ? api.whyNotReady(address).orElse("") : "";
        return new Arrival(process.name(), stage, chain.body().path("height").asLong(), why);
    }

    private static boolean isUp(JsonNode cluster) {
        for (JsonNode member : cluster.path("members"))
            if (member.path("node").equals(cluster.path("selfNode")))
                return member.path("status").asText().equals("Up");
        return false;
    }

    /** Such as {@code node-2 is catching up with the chain, at height 40 of 812}. */
    String words(long highest) {
        return switch (stage) {
            case DOWN, FAILED -> node + " " + note;
            case CATCHING_UP ->
                height < highest
                        ? "%s is catching up with the chain, at height %d of %d".formatted(node, height, highest)
                        : node + " has joined, and is not ready yet" + (note.isEmpty() ? "" : " (" + note + ")");
            default -> node + " is " + stage.words;
        };
    }
}
