package dev.darm.agent;

import com.typesafe.config.Config;
import dev.darm.memory.claim.Salience;
import dev.darm.memory.longterm.HighStakes;
import dev.darm.settings.Checked;
import java.util.function.IntToDoubleFunction;

/**
 * The tuning of a node by its reward (DARM-ANN 6.0, OP-22 and OP-23); off unless {@code darm.agent.tuning.on} says otherwise. It begins anew with each start.
 *
 * <p>The <em>weights of salience</em> move towards the signals that tell which claims the heads will agree on, by exponentiated gradient (Kivinen and Warmuth 1997),
 * and no further than {@code reach} from the configured ones. <em>τ_c</em> of each class of claims is pulled up where answers were called wrong, and down where
 * claims came to nothing. It is a rule of the chain, so the heads change it together, each by its own {@link Pulls}.
 *
 * <p>All agents of the node read it; one actor teaches it.
 */
public final class Tuning {

    /** The share of wrong answers that no quorum is blamed for: the aim of the choice among claims. */
    private static final double USUALLY_WRONG = 0.05;

    /** The share by which a mean follows its latest value. Chosen. */
    private static final double FOLLOWS = 0.02;

    private static final int PERCENT = 100;

    /**
     * The keys {@code darm.agent.tuning.*}.
     *
     * @param rate η, 0 to 1
     * @param reach how far a weight may move, 0 to 1
     */
    public record Settings(boolean on, double rate, double reach) {

        public static Settings of(Config darm) {
            Checked keys = Checked.section(darm, "agent").section("tuning");
            return new Settings(keys.flag("on"), keys.fraction("rate"), keys.fraction("reach"));
        }
    }

    /** The sums of all that has pulled τ_c of each class up or down since the start, as shares of the heads; without bounds. */
    public record Pulls(double ordinary, double highStakes) {

        public static final Pulls NONE = new Pulls(0, 0);
    }

    private final Settings settings;
    private final HighStakes highStakes;
    private final double[] configured;
    private final double[] meanSignals = new double[4];
    private double meanReward;
    private long outcomes;

    private volatile Salience.Weights weights;
    private volatile Pulls pulls = Pulls.NONE;

    /** @param highStakes as the genesis has them */
    public Tuning(Settings settings, Salience.Weights weights, HighStakes highStakes) {
        this.settings = settings;
        this.weights = weights;
        this.configured = parts(weights);
        this.highStakes = highStakes;
    }

    Salience.Weights weights() {
        return weights;
    }

    /** Never while tuning is off, for nobody would ask. */
    boolean isOfHighStakes(String text) {
        return settings.on && highStakes.cover(text);
    }

    public Pulls pulls() {
        return pulls;
    }

    /** A claim that was encoded with {@code signals} has had its delayed credit. */
    void ended(Salience.Signals signals, boolean ofHighStakes, Rewards.Part part) {
        if (!settings.on) return;
        double reward = part.hundredths / (double) PERCENT;
        double[] seen = {signals.novelty(), signals.reward(), signals.frequency(), signals.confidence()};
        double follows = Math.max(FOLLOWS, 1.0 / ++outcomes);
        meanReward += follows * (reward - meanReward);
        double[] next = parts(weights);
        for (int i = 0; i < next.length; i++) {
            meanSignals[i] += follows * (seen[i] - meanSignals[i]);
            next[i] *= StrictMath.exp(settings.rate * (reward - meanReward) * (seen[i] - meanSignals[i]));
        }
        weights = withinReach(next);
        if (reward < 0) advise(ofHighStakes, reward);
    }

    /** An answer from a claim of that class was called right or wrong. */
    void judged(boolean ofHighStakes, boolean right) {
        if (settings.on) advise(ofHighStakes, (right ? 0 : 1) - USUALLY_WRONG);
    }

    private void advise(boolean ofHighStakes, double pull) {
        double by = settings.rate * FOLLOWS * pull;
        pulls = ofHighStakes
                ? new Pulls(pulls.ordinary, pulls.highStakes + by)
                : new Pulls(pulls.ordinary + by, pulls.highStakes);
    }

    /** Scaled to a sum of 1, and drawn back on the straight way to the configured ones until each is in reach: that keeps the sum. */
    private Salience.Weights withinReach(double[] wanted) {
        double sum = wanted[0] + wanted[1] + wanted[2] + wanted[3];
        double farthest = 0;
        for (int i = 0; i < wanted.length; i++)
            farthest = Math.max(farthest, Math.abs(wanted[i] / sum - configured[i]));
        double share = farthest > settings.reach ? settings.reach / farthest : 1;
        IntToDoubleFunction at = i -> Math.clamp(configured[i] + share * (wanted[i] / sum - configured[i]), 0, 1);
        return new Salience.Weights(at.applyAsDouble(0), at.applyAsDouble(1), at.applyAsDouble(2), at.applyAsDouble(3));
    }

    private static double[] parts(Salience.Weights weights) {
        return new double[] {weights.novelty(), weights.reward(), weights.frequency(), weights.confidence()};
    }
}
