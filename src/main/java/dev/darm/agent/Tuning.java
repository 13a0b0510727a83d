package dev.darm.agent;

import com.typesafe.config.Config;
import dev.darm.memory.claim.Salience;
import dev.darm.memory.longterm.Basis;
import dev.darm.memory.longterm.HighStakes;
import dev.darm.metrics.Meter;
import dev.darm.metrics.Meters;
import dev.darm.settings.Checked;
import java.util.function.IntToDoubleFunction;

/**
 * The tuning of a node by its reward (DARM-ANN 6.0, OP-22 and OP-23); off unless {@code darm.agent.tuning.on} says otherwise. It begins anew with each start.
 *
 * <p>The <em>weights of salience</em> move towards the signals that tell which claims the heads will agree on, by exponentiated gradient (Kivinen and Warmuth 1997),
 * and no further than {@code reach} from the configured ones. For <em>τ_c</em> of each class of claims it only gives advice, for that is a rule of the chain, which
 * the validators change: more heads where answers were called wrong, fewer where claims came to nothing.
 *
 * <p>All agents of the node read it; one actor teaches it.
 */
public final class Tuning {

    /** The bounds of the advice: no fewer heads than safety needs, and never all of ten. */
    private static final double LEAST_TAU = 0.67;

    private static final double MOST_TAU = 0.9;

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

    private final Settings settings;
    private final HighStakes highStakes;
    private final Meters meters;
    private final double[] configured;
    private final double[] meanSignals = new double[4];
    private double meanReward;
    private long outcomes;

    private volatile Salience.Weights weights;
    private double tau;
    private double tauOfHighStakes;

    /** @param tau τ_c in basis points; it and {@code highStakes} as the genesis has them */
    public Tuning(Settings settings, Salience.Weights weights, int tau, HighStakes highStakes, Meters meters) {
        this.settings = settings;
        this.weights = weights;
        this.configured = parts(weights);
        this.highStakes = highStakes;
        this.meters = meters;
        this.tau = tau / (double) Basis.ONE;
        this.tauOfHighStakes = highStakes.tau() / (double) Basis.ONE;
    }

    Salience.Weights weights() {
        return weights;
    }

    /** Never while tuning is off, for nobody would ask. */
    boolean isOfHighStakes(String text) {
        return settings.on && highStakes.cover(text);
    }

    /** The τ_c that it advises for a class, {@value #LEAST_TAU} to {@value #MOST_TAU} once it has learned anything. */
    double advised(boolean ofHighStakes) {
        return ofHighStakes ? tauOfHighStakes : tau;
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
        double next = Math.clamp(advised(ofHighStakes) + settings.rate * FOLLOWS * pull, LEAST_TAU, MOST_TAU);
        if (ofHighStakes) tauOfHighStakes = next;
        else tau = next;
        meters.set(ofHighStakes ? Meter.ADVISED_TAU_OF_HIGH_STAKES : Meter.ADVISED_TAU, Math.round(next * PERCENT));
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
