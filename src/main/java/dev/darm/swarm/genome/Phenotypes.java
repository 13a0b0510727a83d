package dev.darm.swarm.genome;

import dev.darm.neural.GaussianMutation;
import dev.darm.neural.LowRankMutation;
import dev.darm.neural.NeuralNetwork;
import dev.darm.world.Effort;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The networks of a founder's descendants, made from their lineages when they are needed. Those that were made last are kept: whole weights
 * under the independent law, coefficients under the low-rank one. For one thread at a time.
 */
public final class Phenotypes {

    /** Profiles of devices have no figure for a forward pass: it is charged as the encoding of so many characters, which takes about as long. */
    private static final int PASS_AS_CHARACTERS = 128;

    private final Heredity heredity;
    private final NeuralNetwork network;
    private final @Nullable LowRankMutation lowRank;
    private final LowRankMutation.@Nullable Passes passes;
    private final float[] origin;
    private final LinkedHashMap<Long, float[]> kept = new LinkedHashMap<>();
    private final long mostKept;

    /** @param cacheBytes how much heap the kept ones may take */
    public Phenotypes(Founder founder, long cacheBytes) {
        this.heredity = founder.heredity();
        this.network = heredity.core().network();
        this.lowRank = heredity.law() == Heredity.Law.LOW_RANK ? lowRankLaw(founder) : null;
        this.passes = lowRank == null ? null : lowRank.passes();
        this.origin = lowRank == null ? founder.weights() : new float[lowRank.size()];
        this.mostKept = cacheBytes / Float.BYTES / origin.length;
    }

    /** Simulated nodes share one processor, whose cache has room for one founder's weights and not for a copy of each node. */
    private static LowRankMutation lowRankLaw(Founder founder) {
        Heredity heredity = founder.heredity();
        return Effort.shared(
                "low-rank law",
                () -> new LowRankMutation(heredity.core().network(), founder.weights(), heredity.seed()),
                founder.id().toBytes());
    }

    /** The responses of these agents to one question, 64 numbers each, in their order. */
    public float[][] respond(List<Lineage> agents, QuestionVector question) {
        Effort.spend(Effort.ENCODE, (long) PASS_AS_CHARACTERS * agents.size());
        float[][] each = new float[agents.size()][];
        // in a short loop the waits for memory overlap
        for (int i = 0; i < each.length; i++) each[i] = kept.get(agents.get(i).id());
        for (int i = 0; i < each.length; i++) if (each[i] == null) each[i] = mutated(agents.get(i));
        if (passes != null) return question.through(passes, each);
        float[] input = question.values();
        for (int i = 0; i < each.length; i++) each[i] = network.forward(each[i], input);
        return each;
    }

    /** How many agents' networks are kept at most. */
    public long room() {
        return mostKept;
    }

    /** Gives up what is kept of an agent that has ended. */
    public void forget(Lineage agent) {
        kept.remove(agent.id());
    }

    /** Mutations are added oldest first, so to begin at a kept ancestor gives the same bits as to begin at the founder. */
    private float[] mutated(Lineage agent) {
        long[] ids = agent.ids();
        int done = ids.length;
        while (done > 0 && !kept.containsKey(ids[done - 1])) done--;
        float[] values = (done == 0 ? origin : Objects.requireNonNull(kept.get(ids[done - 1]))).clone();
        for (; done < ids.length; done++) {
            long seed = heredity.seedOf(ids[done]);
            if (lowRank == null) GaussianMutation.apply(values, seed, heredity.sigma());
            else lowRank.apply(values, seed, heredity.sigma());
        }
        kept.put(agent.id(), values);
        if (kept.size() > mostKept) kept.pollFirstEntry();
        return values;
    }
}
