package dev.darm.cli.fabric;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.deployment.CommandSilence;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.time.Duration;

/** The wait for one node to leave its fleet in order. */
final class Farewell {

    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Duration EVERY = Duration.ofSeconds(2);

    private Farewell() {}

    /**
     * Asks the node again and again until it has gone.
     *
     * @param wish as {@code POST /darm/leave} takes it
     * @param most after so long it is given up
     * @throws Failure when the fleet needs the node, or it does not answer at first
     */
    static void await(NodeApi node, ObjectNode wish, Duration most, PrintWriter out) throws InterruptedException {
        try (var _ = CommandSilence.waitingFor("the node to leave")) {
            untilGone(node, wish, most, out);
        }
    }

    private static void untilGone(NodeApi node, ObjectNode wish, Duration most, PrintWriter out)
            throws InterruptedException {
        long began = System.nanoTime();
        String told = "";
        while (true) {
            NodeApi.Reply reply;
            try {
                reply = node.call("POST", "/darm/leave", wish.toString(), "application/json", PATIENCE);
            } catch (Failure away) {
                // it had agreed, and answers no longer
                if (!told.isEmpty()) return;
                throw away;
            }
            if (reply.status() >= 300) throw NodeApi.refusal(reply);
            if (reply.body().path("leaves").asBoolean()) return;
            String words = reply.body().path("words").asText("goes");
            if (!words.equals(told)) {
                out.println(reply.body().path("node").asText() + " " + words + " …");
                out.flush();
            }
            told = words;
            if (System.nanoTime() - began > most.toNanos())
                throw new Failure(
                        ExitCode.LATE, "after %d min it is still there: it %s".formatted(most.toMinutes(), words));
            Thread.sleep(EVERY);
        }
    }
}
