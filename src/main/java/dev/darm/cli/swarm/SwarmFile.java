package dev.darm.cli.swarm;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.Reason;
import dev.darm.codec.MalformedBytes;
import dev.darm.node.ExitCode;
import dev.darm.node.swarm.SwarmExport;
import dev.darm.swarm.genome.Lineage;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * A saved swarm: lines of JSON. The first has the charter, the others a piece each, and the last says how many pieces there were, so that a file
 * which was cut short is noticed.
 */
record SwarmFile(Path file) {

    private static final String BEGINNING = "{\"darmSwarm\":";
    private static final int VERSION = 1;

    /** Pieces between two signs of life. */
    private static final int TELL_EVERY = 100;

    /** The things that a file holds. */
    record Contents(int agents, long memories) {}

    /** Whether the file begins as a saved swarm does. */
    boolean isOne() {
        if (!Files.isRegularFile(file)) return false;
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(BEGINNING.length()), StandardCharsets.UTF_8).equals(BEGINNING);
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** Writes the swarm; a file of that name is replaced only when the new one is whole. */
    Contents write(SwarmApi swarm, boolean partial, PrintWriter out, BooleanSupplier interrupted) {
        JsonNode page = swarm.get("/export");
        Path part = Path.of(file + ".part");
        part.toFile().deleteOnExit();
        int agents = 0;
        long memories = 0;
        try {
            try (java.io.Writer to = Files.newBufferedWriter(part)) {
                to.write(SwarmApi.object().put("darmSwarm", VERSION).set("charter", page.path("piece")) + "\n");
                int pieces = 0;
                while (page.has("next")) {
                    if (interrupted.getAsBoolean())
                        throw new Failure(ExitCode.UNAVAILABLE, "interrupted; nothing was saved");
                    page = swarm.get("/export?cursor="
                            + URLEncoder.encode(page.path("next").asText(), StandardCharsets.UTF_8));
                    if (!partial && !page.path("away").isEmpty())
                        throw new Failure(
                                ExitCode.UNAVAILABLE,
                                "nothing was saved, for " + page.path("away")
                                        + " cannot be reached; --partial saves what the others have");
                    agents += page.path("agents").asInt();
                    memories += page.path("memories").asInt();
                    to.write(page.<ObjectNode>deepCopy().without(List.of("next", "away")) + "\n");
                    if (++pieces % TELL_EVERY == 0)
                        out.printf(Locale.ROOT, "%,d memories and %,d agents so far …%n", memories, agents);
                }
                to.write(SwarmApi.object().put("pieces", pieces) + "\n");
            }
            try (FileChannel written = FileChannel.open(part, StandardOpenOption.WRITE)) {
                written.force(true);
            }
            Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new Failure(ExitCode.DATA, "cannot write " + file + ": " + Reason.of(e));
        }
        return new Contents(agents, memories);
    }

    /**
     * Starts a swarm with the founder and the memories of this file. Where a piece is refused, nothing of it is left.
     *
     * @param ancestor the lineage whose children the first agents are; empty for the agents of the file
     */
    void start(SwarmApi swarm, Optional<String> ancestor, Map<String, String> settings, PrintWriter out) {
        int agents = countAgents();
        ancestor.ifPresent(this::requireKinOf);
        ObjectNode order = SwarmApi.object();
        ObjectNode set = order.putObject("settings");
        settings.forEach(set::put);
        ancestor.ifPresentOrElse(lineage -> order.put("ancestor", lineage), () -> set.put("agents", agents));
        int[] before = {0};
        eachLine((line, number) -> {
            if (number == 1) swarm.post("/import", order.set("charter", line.path("charter")));
            else if (line.has("piece")
                    && (ancestor.isEmpty() || line.path("agents").asInt() == 0)) {
                add(swarm, SwarmApi.object().put("first", before[0]).set("piece", line.path("piece")), number);
                before[0] += line.path("agents").asInt();
            }
            if (number % TELL_EVERY == 0) out.printf(Locale.ROOT, "%,d lines so far …%n", number);
        });
        swarm.post("/import", SwarmApi.object().put("complete", true));
    }

    private void add(SwarmApi swarm, JsonNode piece, int number) {
        try {
            swarm.post("/import", piece);
        } catch (Failure refused) {
            String left = "Nothing was imported.";
            try {
                swarm.post("/stop", SwarmApi.object().put("wipe", true));
            } catch (Failure unreachable) {
                left = "A part was imported: `./darm swarm stop --wipe` takes it away.";
            }
            throw new Failure(
                    refused.exitCode(), "%s, line %d: %s\n%s".formatted(file, number, refused.getMessage(), left));
        }
    }

    /** Any lineage has a genome, so a mistyped one would start a swarm of one that never lived. */
    private void requireKinOf(String lineage) {
        Lineage ancestor;
        try {
            ancestor = Lineage.parse(lineage);
        } catch (IllegalArgumentException e) {
            throw new Failure(
                    ExitCode.BAD_INPUT, e.getMessage() + "; expected a lineage as `./darm swarm top` shows it");
        }
        boolean[] found = {false};
        eachLine((line, number) -> {
            try {
                if (!found[0] && line.path("agents").asInt() > 0)
                    found[0] = SwarmExport.hasKinOf(line.path("piece").asText(), ancestor);
            } catch (IllegalArgumentException | MalformedBytes e) {
                throw bad("is damaged in line " + number);
            }
        });
        if (!found[0])
            throw new Failure(
                    ExitCode.BAD_INPUT,
                    "no agent in %s is %s or descends from it; expected a lineage as `./darm swarm top` showed it"
                            .formatted(file, lineage));
    }

    /** Refuses a file that is not whole. */
    private int countAgents() {
        int[] agents = {0};
        boolean[] whole = {false};
        eachLine((line, number) -> {
            if (number == 1 && line.path("darmSwarm").asInt() != VERSION)
                throw bad("is no saved swarm of version " + VERSION);
            agents[0] += line.path("agents").asInt();
            whole[0] = line.has("pieces") && line.path("pieces").asInt() == number - 2;
        });
        if (!whole[0]) throw bad("is cut short, or lacks lines");
        return agents[0];
    }

    private void eachLine(java.util.function.ObjIntConsumer<JsonNode> each) {
        int number = 0;
        try (BufferedReader from = Files.newBufferedReader(file)) {
            for (String line = from.readLine(); line != null; line = from.readLine()) {
                number++;
                each.accept(NodeApi.JSON.readTree(line), number);
            }
        } catch (JsonProcessingException e) {
            throw bad("is cut short or damaged in line " + number);
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private Failure bad(String why) {
        return new Failure(
                ExitCode.BAD_INPUT, file + " " + why + "; expected a file as `./darm swarm export` wrote it");
    }

    private Failure unreadable(IOException e) {
        return new Failure(ExitCode.NO_INPUT, "cannot read " + file + ": " + Reason.of(e));
    }
}
