package dev.darm.cli.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.node.ExitCode;
import dev.darm.node.files.Reason;
import dev.darm.node.swarm.SavedSwarm;
import dev.darm.node.swarm.SwarmExport;
import dev.darm.swarm.genome.Lineage;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** A {@link SavedSwarm} on its way from or to running nodes. */
final class SwarmFile {

    /** Pieces between two signs of life. */
    private static final int TELL_EVERY = 100;

    private final SavedSwarm saved;
    private int pieces;

    SwarmFile(Path file) {
        this.saved = new SavedSwarm(file);
    }

    boolean isOne() {
        try {
            return saved.isOne();
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    SavedSwarm.Contents write(SwarmApi swarm, boolean partial, PrintWriter out, BooleanSupplier interrupted) {
        try {
            return saved.write(cursor -> {
                if (interrupted.getAsBoolean())
                    throw new Failure(ExitCode.UNAVAILABLE, "interrupted; nothing was saved");
                JsonNode page = swarm.get(
                        cursor.isEmpty()
                                ? "/export"
                                : "/export?cursor=" + URLEncoder.encode(cursor, StandardCharsets.UTF_8));
                if (!partial) requireAllInReach(page);
                tell(out);
                return NodeApi.JSON.convertValue(page, SwarmExport.Page.class);
            });
        } catch (IOException e) {
            throw new Failure(ExitCode.DATA, "cannot write " + saved.file() + ": " + Reason.of(e));
        }
    }

    /** Fails where {@code page} of an export names nodes that are away. */
    static void requireAllInReach(JsonNode page) {
        if (page.path("away").isEmpty()) return;
        throw new Failure(
                ExitCode.UNAVAILABLE,
                "nothing was saved, for " + SwarmLoss.away(page)
                        + " cannot be reached; --partial saves what the others have");
    }

    private void tell(PrintWriter out) {
        if (++pieces % TELL_EVERY == 0) out.printf(Locale.ROOT, "%,d lines so far …%n", pieces);
    }

    /**
     * Starts a swarm with the founder and the memories of this file. Where a piece is refused, nothing of it is left.
     *
     * @param ancestor the lineage whose children the first agents are; empty for the agents of the file
     */
    void start(SwarmApi swarm, Optional<String> ancestor, Map<String, String> settings, PrintWriter out) {
        try (SavedSwarm.Pieces all = saved.pieces()) {
            int agents = saved.contents().agents();
            if (ancestor.isPresent()) requireKinOf(ancestor.get());
            ObjectNode order = SwarmApi.object();
            ObjectNode set = order.putObject("settings");
            settings.forEach(set::put);
            ancestor.ifPresentOrElse(lineage -> order.put("ancestor", lineage), () -> set.put("agents", agents));
            swarm.post("/import", order.put("charter", saved.charter()));
            for (Optional<SavedSwarm.Piece> piece = all.next(); piece.isPresent(); piece = all.next()) {
                if (ancestor.isEmpty() || piece.get().agents() == 0) add(swarm, piece.get());
                tell(out);
            }
        } catch (IOException e) {
            throw unreadable(e);
        }
        swarm.post("/import", SwarmApi.object().put("complete", true));
    }

    private void add(SwarmApi swarm, SavedSwarm.Piece piece) {
        try {
            swarm.post("/import", SwarmApi.object().put("first", piece.first()).put("piece", piece.sealed()));
        } catch (Failure refused) {
            String left = "Nothing was imported.";
            try {
                swarm.post("/stop", SwarmApi.object().put("wipe", true));
            } catch (Failure unreachable) {
                left = "A part was imported: `./darm swarm stop --wipe` takes it away.";
            }
            throw new Failure(
                    refused.exitCode(),
                    "%s, line %d: %s\n%s".formatted(saved.file(), piece.line(), refused.getMessage(), left));
        }
    }

    private void requireKinOf(String lineage) throws IOException {
        Lineage ancestor;
        try {
            ancestor = Lineage.parse(lineage);
        } catch (IllegalArgumentException e) {
            throw new Failure(
                    ExitCode.BAD_INPUT, e.getMessage() + "; expected a lineage as `./darm swarm top` shows it");
        }
        if (!saved.hasKinOf(ancestor))
            throw new Failure(
                    ExitCode.BAD_INPUT,
                    "no agent in %s is %s or descends from it; expected a lineage as `./darm swarm top` showed it"
                            .formatted(saved.file(), lineage));
    }

    private Failure unreadable(IOException e) {
        return e instanceof SavedSwarm.Damaged
                ? new Failure(ExitCode.BAD_INPUT, String.valueOf(e.getMessage()))
                : new Failure(ExitCode.NO_INPUT, "cannot read " + saved.file() + ": " + Reason.of(e));
    }
}
