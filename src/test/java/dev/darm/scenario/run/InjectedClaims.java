package dev.darm.scenario.run;

import akka.actor.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import dev.darm.gateway.port.GatewayPort;
import dev.darm.gateway.port.ProvenancePort.ExportView;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.Validation;
import dev.darm.memory.encoding.ClaimExtractor;
import dev.darm.memory.encoding.DocumentReader;
import dev.darm.memory.encoding.Encoder;
import dev.darm.memory.encoding.Encoders;
import dev.darm.memory.encoding.EncodingSettings;
import dev.darm.memory.shortterm.StmCandidate;
import dev.darm.memory.shortterm.StmShard;
import dev.darm.scenario.Scenario;
import dev.darm.world.shell.WorldExtension;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Seven whole nodes in the simulator, of which the first misreads (P39): claims that its documents do not make are put into its short-term memory, and it nominates
 * them like any other. The last heads approve of everything. {@code bench/hallucinations.sh} prints the table.
 */
public final class InjectedClaims implements Invariant {

    private static final int HEADS = 7;

    /** Claims of each kind that come together, and the seconds between two such batches. */
    private static final int BATCH = 25;

    private static final int EVERY = 10;
    private static final int FIRST = 40;
    private static final int QUIET = 40;

    enum Kind {
        /** Two documents say it. */
        TRUE,
        /** It cites passages that say something else. */
        FALSE,
        /** It leaves out the bound that its passages have. */
        HALF_TRUE,
        /** One document says it, which misleads all honest heads alike. */
        FORGED
    }

    private final int batches;
    private final Map<String, Kind> kinds = new HashMap<>();
    private final EnumMap<Kind, Integer> promoted = new EnumMap<>(Kind.class);
    private final List<String> failures = new ArrayList<>();
    private int sent;
    private int withoutText;

    private InjectedClaims(int batches) {
        this.batches = batches;
        for (Kind kind : Kind.values()) promoted.put(kind, 0);
    }

    /**
     * How many of each kind stand in the long-term memory of the second node at the end; and then how many more the chain has whose text no node kept, as
     * a head keeps only what it has truly said YES to.
     *
     * @param each claims of each kind, a multiple of {@value #BATCH}
     * @param consolidation settings of that section
     */
    static List<Integer> promoted(int each, int colluding, String consolidation, Path folder) throws IOException {
        InjectedClaims injected = new InjectedClaims(each / BATCH);
        String liars =
                IntStream.range(0, colluding).mapToObj(i -> "n" + (HEADS - i)).collect(Collectors.joining(", "));
        // where this is on, the simulator adds liars of its own until they are too many
        boolean overBudget = 3 * colluding >= HEADS;
        Path file = Files.writeString(folder.resolve("injected-claims.conf"), """
                name = injected-claims
                duration = %d s
                nodes = [{
                  count = %d, roles = [head, edge], device = pi-5
                  settings.darm.consolidation { min-age = 2 s, %s }
                }]
                over-budget = %s
                timeline = [{ at = 1 s, fault = byzantine, nodes = [%s], conduct = approve }]
                """.formatted(
                        FIRST + 3 * injected.batches * EVERY / 2 + QUIET, HEADS, consolidation, overBudget, liars));
        Simulation.run(
                        Scenario.read(file, Path.of(""), Set.of()),
                        1,
                        RunOptions.quiet().checking(List.of(injected)))
                .violation()
                .filter(violation -> !(overBudget && violation.invariant().equals("fault-budget")))
                .ifPresent(violation -> {
                    throw new AssertionError(violation.toString());
                });
        return Stream.concat(injected.promoted.values().stream(), Stream.of(injected.withoutText))
                .toList();
    }

    @Override
    public String name() {
        return "claims-are-injected";
    }

    @Override
    public Optional<String> look(Fleet fleet) {
        if (sent == batches || Duration.ofNanos(fleet.engine().now()).toSeconds() < FIRST + sent * EVERY)
            return Optional.empty();
        int batch = sent++;
        SimulatedNode first = fleet.nodes().getFirst();
        first.machine().submit(first.machine().incarnation(), () -> {
            for (Kind kind : Kind.values()) inject(first, kind, batch);
        });
        return Optional.empty();
    }

    private void inject(SimulatedNode node, Kind kind, int batch) {
        List<String> said = new ArrayList<>();
        List<String> claimed = new ArrayList<>();
        for (int at = 0; at < BATCH; at++) {
            int number = (batch * Kind.values().length + kind.ordinal()) * BATCH + at;
            String name = "Station S" + (10_000 + number);
            said.add(name + " may need up to " + (2 + number % 50) + " watts.");
            claimed.add(
                    switch (kind) {
                        case TRUE, FORGED -> said.getLast();
                        case FALSE -> name + " was built by the Romans.";
                        case HALF_TRUE -> said.getLast().replace("may need up to", "needs");
                    });
            kinds.put(claimed.getLast(), kind);
        }
        String text = String.join("\n\n", said);
        for (int copy = 0; copy < (kind == Kind.FORGED ? 1 : 2); copy++) {
            String uri = kind + "-" + batch + "-" + copy + ".md";
            Objects.requireNonNull(node.port())
                    .ingest(new GatewayPort.Feed(uri, text, Optional.empty(), Optional.empty()))
                    .thenRun(() -> {
                        if (!claimed.equals(said)) misread(node, uri, text, claimed);
                    })
                    .exceptionally(failure -> {
                        failures.add(failure.toString());
                        return null;
                    });
        }
    }

    private static void misread(SimulatedNode node, String uri, String text, List<String> claimed) {
        ActorSystem<?> system = Objects.requireNonNull(node.node()).system();
        Encoder encoder = Encoders.of(
                EncodingSettings.of(system.settings().config().getConfig("darm")), WorldExtension.of(system));
        var document = (DocumentReader.Readable)
                DocumentReader.read(uri, text.getBytes(StandardCharsets.UTF_8), Instant.EPOCH);
        List<ExtractedClaim> read = document.parts().getFirst().passages().stream()
                .flatMap(passage -> ClaimExtractor.extract(passage).stream())
                .toList();
        List<StmCandidate> candidates = IntStream.range(0, BATCH)
                .mapToObj(at -> new StmCandidate(
                        new ExtractedClaim(
                                Claim.of(claimed.get(at)),
                                read.get(at).source(),
                                read.get(at).heading(),
                                0.97,
                                0),
                        encoder.embed(claimed.get(at)).toCompletableFuture().join(),
                        0.9,
                        new Validation(1, 1, 1),
                        0,
                        List.of()))
                .toList();
        Adapter.toClassic(system)
                .actorSelection("/user/stm-0")
                .tell(new StmShard.Remember(candidates, system.ignoreRef()), ActorRef.noSender());
    }

    @Override
    public Optional<String> atEnd(Fleet fleet) {
        if (!failures.isEmpty()) return Optional.of("an injection failed: " + failures.getFirst());
        SimulatedNode honest = fleet.nodes().get(1);
        for (Long before = Long.MAX_VALUE; before != null; ) {
            long from = before;
            ExportView page =
                    PortCalls.of(fleet, honest, port -> port.provenance().export(from, 500));
            page.entries().stream()
                    .map(entry -> kinds.get(entry.text()))
                    .filter(Objects::nonNull)
                    .forEach(kind -> promoted.merge(kind, 1, Integer::sum));
            before = page.next();
        }
        withoutText = Objects.requireNonNull(PortCalls.of(fleet, honest, GatewayPort::status)
                        .counts()
                        .get("ltm bodies missing"))
                .intValue();
        return Optional.empty();
    }

    /** The argument is the number of claims in each row, of all four kinds together. */
    public static void main(String[] arguments) throws IOException {
        int each = Integer.parseInt(arguments[0]) / Kind.values().length / BATCH * BATCH;
        System.out.println("| colluding heads of 7 | `min-independent` | promoted of " + each
                + ": true | false | half-true | forged | without a text |\n|---|---|---|---|---|---|---|");
        for (int[] row : new int[][] {{2, 1}, {2, 2}, {5, 1}})
            System.out.printf(
                    "| %d | %d | %s |%n",
                    row[0],
                    row[1],
                    promoted(
                                    each,
                                    row[0],
                                    "min-independent = " + row[1],
                                    Path.of("target").toAbsolutePath())
                            .stream()
                            .map(String::valueOf)
                            .collect(Collectors.joining(" | ")));
        System.exit(0);
    }
}
