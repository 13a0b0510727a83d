package dev.darm.cli.sim;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.darm.broadcast.BroadcastSettings;
import dev.darm.codec.Hash;
import dev.darm.crypto.InclusionProof;
import dev.darm.energy.Sizing;
import dev.darm.memory.claim.Decay;
import dev.darm.memory.index.BTree;
import dev.darm.memory.shortterm.MemorySettings;
import dev.darm.neural.Llama;
import dev.darm.neural.Lora;
import dev.darm.neural.NeuralNetwork;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.commons.math3.distribution.PoissonDistribution;

/** A figure of the papers that is worked out in a moment, at the paper's own sizes: by this build's code, or by the paper's formula. */
enum ClaimComputation {
    BUCKETS,
    B_TREE,
    ADAPTER_PARAMETERS,
    ADAPTER_OVERHEAD,
    TRAINING_MEMORY,
    BROADCAST_ROUNDS,
    ADAPTER_TRAFFIC,
    MERKLE_PROOF,
    TEAM_MESSAGES,
    PANELS_AND_BATTERY,
    MISSED_BY_TABLES,
    FIVE_VOTERS,
    REPLAY_ENERGY,
    DECAY,
    AGENT_WEIGHTS;

    private static final int MILLION = 1_000_000;
    private static final int NODES = 100;

    // the paper's model of 7 billion parameters, with four adapted matrices in each of 32 layers
    private static final double PARAMETERS = 7e9;
    private static final int MATRICES = 32 * 4;
    private static final int WIDTH = 4096;
    private static final int RANK = 16;

    /** The figures, and how they came about. */
    String result() {
        return switch (this) {
            case BUCKETS -> buckets();
            case B_TREE -> bTree();
            case ADAPTER_PARAMETERS -> adapterParameters();
            case ADAPTER_OVERHEAD ->
                text(
                        "%.2f %%: a multiplication for each parameter of DARM's adapter, beside one for each of the matrix; the paper counts one factor of the two",
                        shareOfMatrix());
            case TRAINING_MEMORY -> trainingMemory();
            case BROADCAST_ROUNDS -> broadcastRounds();
            case ADAPTER_TRAFFIC ->
                text(
                        "%.1f GB for a copy to each other node, of DARM's adapter for the paper's model of 7 billion; the paper counts one factor of one of its %d matrices",
                        (NODES - 1.0) * Float.BYTES * adapter(MATRICES, WIDTH, RANK) / 1e9, MATRICES);
            case MERKLE_PROOF -> merkleProof();
            case TEAM_MESSAGES ->
                text(
                        "%d and %d by the paper's formula; its 500 leaves out the messages between layers",
                        10 * (10 - 1), 5 * 10 * 10 + (5 - 1) * 10 * 10);
            case PANELS_AND_BATTERY -> panelsAndBattery();
            case MISSED_BY_TABLES ->
                text(
                        "%.7f %% by the paper's formula; its §6.3 has one table miss 10 %%, and so three %.1f %%",
                        100 * Math.pow(0.001, 3), 100 * Math.pow(0.1, 3));
            case FIVE_VOTERS ->
                text(
                        "%.1e by that formula as it is written, (1 − 0.99 · 0.95)^5; both take voters to err independently, which DARM's do not",
                        Math.pow(1 - 0.99 * 0.95, 5));
            case REPLAY_ENERGY -> text("%.0f J by the paper's own figures, a thousand times as much", 150 * 0.5);
            case DECAY -> decay();
            case AGENT_WEIGHTS -> agentWeights();
        };
    }

    private static String buckets() {
        double mean = 1e7 / Math.pow(256, 3);
        return text(
                "%.3f a bucket, and %.3f %% by the paper's formula, which takes records to be spread evenly",
                mean, 100 * new PoissonDistribution(mean).cumulativeProbability(5));
    }

    /** A key that counts how often it is compared. */
    private static final class CountingKey implements Comparable<CountingKey> {
        final int number;
        int comparisons;

        CountingKey(int number) {
            this.number = number;
        }

        @Override
        public int compareTo(CountingKey other) {
            comparisons++;
            other.comparisons++;
            return Integer.compare(number, other.number);
        }
    }

    private static String bTree() {
        BTree<CountingKey, Boolean> tree = new BTree<>(32);
        for (int state = 0; state < MILLION; state++) tree.put(new CountingKey(state), true);
        int height = tree.height();
        int tries = 1_000;
        double finding = 0;
        double removing = 0;
        double adding = 0;
        for (int state = 0; state < MILLION; state += MILLION / tries) {
            CountingKey found = new CountingKey(state);
            CountingKey removed = new CountingKey(state);
            CountingKey added = new CountingKey(state);
            tree.get(found);
            tree.remove(removed);
            tree.put(added, true);
            finding += found.comparisons;
            removing += removed.comparisons;
            adding += added.comparisons;
        }
        return text(
                "%d nodes deep; in the mean %.0f, %.0f and %.0f comparisons. DARM's B-tree, filled with a million keys in their order",
                height, finding / tries, adding / tries, removing / tries);
    }

    /** The parameters of an adapter for square matrices. All share one pair of factors, which counts the same and spares the heap. */
    private static long adapter(int matrices, int width, int rank) {
        Lora one = Lora.untrained(List.of(new Llama.Projection("one", width, width)), rank, 1);
        SortedMap<String, Lora.Factors> all = new TreeMap<>();
        for (int matrix = 0; matrix < matrices; matrix++)
            all.put("matrix " + matrix, one.factors().firstEntry().getValue());
        return new Lora(one.alpha(), all).parameters();
    }

    /** In per cent. */
    private static double shareOfMatrix() {
        return 100.0 * adapter(1, WIDTH, RANK) / WIDTH / WIDTH;
    }

    private static String adapterParameters() {
        long large = adapter(MATRICES, WIDTH, RANK);
        long small = adapter(12 * 4, 1024, 8);
        return text(
                "%.2f %%; %,d (%.2f %%); %,d (%.2f %%). Counted in DARM's adapters of the paper's shapes",
                shareOfMatrix(), large, 100 * large / PARAMETERS, small, 100 * small / 5e8);
    }

    /** Half a byte for each weight of the base; two for each of the adapter, of its gradient and of the optimiser. */
    private static String trainingMemory() {
        double adapterBytes = 3 * 2.0 * adapter(MATRICES, WIDTH, RANK);
        return text(
                "%.1f GB, of which %.0f MB, by the paper's formula for all %d matrices; it counts one. Activations and the scales of NF4 come on top",
                (PARAMETERS / 2 + adapterBytes) / 1e9, adapterBytes / 1e6, MATRICES);
    }

    private static String broadcastRounds() {
        BroadcastTrial trial = BroadcastTrial.among(NODES, BroadcastSettings.of(shipped()));
        return text(
                "%d rounds and %d copies for %d nodes. DARM's broadcast, where each holder sends one copy a round and none is lost",
                trial.rounds(), trial.copies(), NODES);
    }

    private static String merkleProof() {
        int hashes = InclusionProof.pathLength(0, MILLION);
        return text(
                "%d bytes, %d hashes: the longest path of DARM's proofs at that size", hashes * Hash.LENGTH, hashes);
    }

    private static String panelsAndBattery() {
        Sizing sizing = new Sizing(140, 5.5, 48, 0.15, 0.8);
        return text(
                "%.0f W, %,.0f Wh, %.0f Ah and %.0f h by the paper's rule as `./darm energy` has it, which knows no winter",
                sizing.panelWatts(), sizing.batteryWattHours(), sizing.ampereHours(48), sizing.lasts(200 * 48, 223));
    }

    private static String decay() {
        Decay.Rates rates = MemorySettings.of(shipped()).decay();
        return text(
                "%.1f hours and %.1f days; %.3f. DARM's decay with the settings that ship, without replays",
                halfLifeHours(rates, 0.5),
                halfLifeHours(rates, 1) / 24,
                Decay.score(rates, 0.72, Duration.ofMinutes(1), 0));
    }

    private static double halfLifeHours(Decay.Rates rates, double salience) {
        return Math.log(0.5) / Math.log(Decay.score(rates, salience, Duration.ofHours(1), 0) / salience);
    }

    private static String agentWeights() {
        int parameters = NeuralNetwork.mlp().parameters();
        return text(
                "%,d parameters, %.0f kB, in DARM's perceptron; so an agent keeps its lineage in their place, and makes them anew",
                parameters, parameters * Float.BYTES / 1e3);
    }

    private static Config shipped() {
        return ConfigFactory.defaultReference().getConfig("darm");
    }

    private static String text(String format, Object... figures) {
        return String.format(Locale.ROOT, format, figures);
    }
}
