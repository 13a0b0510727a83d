package dev.darm.learning.reward;

/**
 * The reward of an answer (DARM-ANN 6.0 §9.3). The paper weighs memory with 0.1 and names the other four parts without weights or definitions; those are ours.
 *
 * @param reasoning 1 for an answer that names its sources, else 0
 * @param outcome 1 right, −1 wrong, 0 for no answer; until a thumb tells, what its confidence expects
 * @param process 1 for an answer at once, a half after a second
 * @param epistemic 1 less the squared error of its confidence
 * @param memory R_memory
 */
record Reward(double reasoning, double outcome, double process, double epistemic, double memory) {

    /** @param right the probability that it is: its confidence, or after a thumb 0 or 1 */
    static Reward of(boolean answered, double confidence, double right, double seconds, double memory) {
        double process = 1 / (1 + seconds);
        if (!answered) return new Reward(0, 0, process, 1, memory);
        double error = right * (1 - confidence) * (1 - confidence) + (1 - right) * confidence * confidence;
        return new Reward(1, 2 * right - 1, process, 1 - error, memory);
    }

    /** The same for an answer that names no source, as only a team gives one. */
    Reward withoutSources() {
        return new Reward(0, outcome, process, epistemic, memory);
    }

    /** From −1 to 1, while R_memory is. */
    double total() {
        return 0.9 * (0.1 * reasoning + 0.7 * outcome + 0.1 * process + 0.1 * epistemic) + 0.1 * memory;
    }
}
