package parts;

import dev.darm.sim.ClusterPlan;
import dev.darm.sim.SimulatedCluster;
import java.util.function.Consumer;

/** Looks for a seed with which a scenario fails. */
final class Mistake {

    private static final int SEEDS = 20;

    private Mistake() {}

    /** Runs the scenario with one seed after the other until it fails. */
    static void isFoundBy(Consumer<ClusterPlan> scenario) {
        for (int seed = 1; seed <= SEEDS; seed++) {
            try {
                scenario.accept(SimulatedCluster.named("mistake").seed(seed));
            } catch (AssertionError found) {
                // a cluster that never came together shows no mistake of an actor
                if (String.valueOf(found.getMessage()).contains(" members after ")) throw found;
                System.out.println("found with seed " + seed + ": " + found.getMessage());
                return;
            }
        }
        throw new AssertionError("the mistake was not found in " + SEEDS + " seeds");
    }
}
