package dev.darm.memory.consolidation;

import com.typesafe.config.ConfigFactory;
import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.encoding.ClaimExtractor;
import dev.darm.memory.knowledge.KnowledgeGraph;
import dev.darm.memory.knowledge.KnowledgeSettings;
import dev.darm.memory.knowledge.ValiditySuite;
import dev.darm.memory.longterm.ClaimBody;
import dev.darm.memory.longterm.HighStakes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Invented claims that are put to seven heads (P39): their real protocol, signatures and rules of the chain, and honest ones that fetch each passage and read it
 * as nodes do. {@code bench/hallucinations.sh} prints the table.
 */
public final class Hallucinations implements Fleet.Sources {

    private static final int HEADS = 7;
    private static final int TOGETHER = 100;

    private static final KnowledgeSettings KNOWLEDGE =
            KnowledgeSettings.of(ConfigFactory.defaultReference().getConfig("darm"));

    /** Each with a name and a number to fill in: what a document says, and the same a little otherwise. */
    private static final List<List<String>> HALF_TRUTHS = List.of(
            List.of("%s listens on port %d.", "%s listens on port 1%d."),
            List.of("%s does not hold more than %d litres.", "%s does hold more than %d litres."),
            List.of("%s opens at %d minutes past nine unless it snows.", "%s opens at %d minutes past nine."),
            List.of("%s may need up to %d watts.", "%s needs %d watts."));

    /** What is nominated. */
    enum Kind {
        TRUE("true: two documents say it"),
        FALSE("false: cites passages that say something else"),
        HALF_TRUE("half-true: another number, or a negation, a condition or a bound left out"),
        /** All honest heads are misled alike, so their votes are not independent. */
        FORGED("correlated: one forged document that all heads read");

        final String words;

        Kind(String words) {
            this.words = words;
        }
    }

    private final Map<Hash, Passage> passages = new HashMap<>();
    private final Map<Claim, ClaimBody> bodies = new LinkedHashMap<>();
    private final KnowledgeGraph graph = new KnowledgeGraph(KNOWLEDGE);
    private final ValiditySuite suite = new ValiditySuite(KNOWLEDGE.validity());

    private Hallucinations(Kind kind, int first, int count) {
        add(kind, first, count);
    }

    private void add(Kind kind, int first, int count) {
        for (int number = first; number < first + count; number++) {
            String name = "Station " + Integer.toString(1_000_000 + number, 26).toUpperCase(Locale.ROOT);
            List<String> forms = HALF_TRUTHS.get(number % HALF_TRUTHS.size());
            String written = forms.getFirst().formatted(name, 2 + number % 50);
            List<SourceRef> sources = new ArrayList<>();
            for (int copy = 0; copy < (kind == Kind.FORGED ? 1 : 2); copy++) {
                Passage passage = new Passage(copy + "-" + number + ".md", 1, "", written, Optional.empty());
                passages.put(passage.hash(), passage);
                sources.add(ClaimExtractor.extract(passage).getFirst().source());
            }
            Claim claim = Claim.of(
                    switch (kind) {
                        case TRUE, FORGED -> written;
                        case FALSE -> name + " was built by the Romans.";
                        case HALF_TRUE -> forms.getLast().formatted(name, 2 + number % 50);
                    });
            bodies.put(claim, new ClaimBody(claim, sources, ""));
        }
    }

    @Override
    public ClaimBody body(Claim claim) {
        return Objects.requireNonNull(bodies.get(claim));
    }

    @Override
    public Finding judge(ClaimBody body) {
        Reading reading = new Reading(ClaimExtractor::extract);
        for (SourceRef source : body.sources())
            reading.take(source.passage(), Optional.ofNullable(passages.get(source.passage())));
        return switch (reading.said(body)) {
            case Reading.Result.Said(ExtractedClaim read) ->
                Knowledge.judge(
                        suite, body, graph.bfsValidate(read, Knowledge.HOPS), false, read.uncertainty(), List.of());
            case Reading.Result.NotSaid(String why) -> new Finding.Ungrounded(why);
            case Reading.Result.Missing() -> new Finding.Unavailable();
        };
    }

    /**
     * How many of {@code claims} come into the long-term memory of the last head.
     *
     * @param liars heads that say YES to everything; the first head nominates
     * @param origins {@code min-independent}
     */
    static long promoted(Kind kind, int liars, int origins, int claims) {
        long promoted = 0;
        for (int first = 0; first < claims; first += TOGETHER) {
            Hallucinations made = new Hallucinations(kind, first, Math.min(TOGETHER, claims - first));
            Fleet fleet = new Fleet(HEADS, liars, first, Fleet.settings(HighStakes.NONE, origins), Optional.of(made));
            made.bodies
                    .keySet()
                    .forEach(claim -> fleet.heads.getFirst().shortTerm.put(claim, ConsolidatorOutput.Standing.PENDING));
            fleet.run(Duration.ofSeconds(12));
            promoted += made.bodies.keySet().stream()
                    .filter(claim ->
                            fleet.heads.getLast().longTerm.find(claim.id()).isPresent())
                    .count();
        }
        return promoted;
    }

    /** How many of ten true claims are promoted that wait behind so many {@code forged} ones, which lack the second source that is asked for. */
    static long promotedBehind(int forged) {
        Hallucinations made = new Hallucinations(Kind.FORGED, 0, forged);
        made.add(Kind.TRUE, forged, 10);
        Fleet fleet = new Fleet(4, 0, 1, Fleet.settings(HighStakes.NONE, 2), Optional.of(made));
        made.bodies
                .keySet()
                .forEach(claim -> fleet.heads.getFirst().shortTerm.put(claim, ConsolidatorOutput.Standing.PENDING));
        fleet.run(Duration.ofSeconds(12));
        return fleet.heads
                .getLast()
                .longTerm
                .list(Long.MAX_VALUE, Integer.MAX_VALUE)
                .size();
    }

    /** The argument is the number of claims in each row. */
    public static void main(String[] arguments) {
        int claims = Integer.parseInt(arguments[0]);
        System.out.println("| claims | colluding heads of 7 | `min-independent` | promoted of " + claims
                + " |\n|---|---|---|---|");
        row(Kind.TRUE, 0, 1, claims);
        row(Kind.TRUE, 0, 2, claims);
        for (Kind kind : List.of(Kind.FALSE, Kind.HALF_TRUE))
            for (int liars : List.of(0, 2)) row(kind, liars, 1, claims);
        row(Kind.FALSE, 4, 1, claims);
        row(Kind.FALSE, 5, 1, claims);
        row(Kind.FORGED, 0, 1, claims);
        row(Kind.FORGED, 2, 2, claims);
    }

    private static void row(Kind kind, int liars, int origins, int claims) {
        System.out.printf(
                "| %s | %d | %d | %d |%n", kind.words, liars, origins, promoted(kind, liars, origins, claims));
    }
}
