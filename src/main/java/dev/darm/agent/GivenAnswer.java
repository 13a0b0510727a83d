package dev.darm.agent;

import dev.darm.codec.Hash;
import dev.darm.model.TextModel;
import java.util.List;
import java.util.Optional;

/**
 * An answer as its agent remembers it, for feedback and {@code explain}.
 *
 * @param claims that it rested on; none for an abstention
 * @param cached whether the cache gave it
 * @param unjudged its confidence before and after calibration, until somebody has said whether it was right
 */
record GivenAnswer(
        Course course, List<Hash> claims, boolean cached, boolean highStakes, Optional<Confidence> unjudged) {

    /**
     * @param model that wrote the answer, if one did
     * @param asked the models on the terms of its question
     */
    record Confidence(double raw, double shown, Optional<String> model, Optional<TextModel> asked) {}

    /** @param shown its confidence after calibration */
    static GivenAnswer of(
            Answer answer,
            double shown,
            Course course,
            List<Hash> claims,
            boolean highStakes,
            Optional<TextModel> asked) {
        Optional<String> model = Optional.of(answer.by()).filter(_ -> answer.inference() == Answer.Inference.MODEL);
        return new GivenAnswer(
                course,
                claims,
                answer.inference() == Answer.Inference.CACHE,
                highStakes,
                Optional.of(new Confidence(answer.confidence(), shown, model, asked)));
    }

    GivenAnswer judged(Course after) {
        return new GivenAnswer(after, claims, cached, highStakes, Optional.empty());
    }
}
