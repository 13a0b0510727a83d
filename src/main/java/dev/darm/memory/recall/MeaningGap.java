package dev.darm.memory.recall;

/**
 * The reason, if any, why a node does not find for now what is said in other words than those of a question.
 *
 * @param encoderGone whether the machine's sentence encoder has answered before, and did not last
 * @param claims that it has still to read, 0 or more; 0 unless it answers
 * @param encoderSilent whether the last call to it had no answer
 */
public record MeaningGap(boolean encoderGone, int claims, boolean encoderSilent) {

    public static final MeaningGap NONE = new MeaningGap(false, 0, false);
}
