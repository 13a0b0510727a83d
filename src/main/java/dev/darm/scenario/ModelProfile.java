package dev.darm.scenario;

import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;

/**
 * A modelled server of a language model: how long it takes, how often it fails, and what it was recorded to say.
 *
 * @param host by which nodes reach it: {@code http://HOST/v1}, or without {@code /v1} as Ollama
 * @param reads tokens a second
 * @param writes tokens a second
 * @param errors the share of requests that end with the status 500
 * @param watts that its machine draws more while it reads or writes; without them as when all its cores work
 * @param answers the first that fits a prompt is given
 */
public record ModelProfile(
        String host, double reads, double writes, double errors, OptionalDouble watts, List<Recorded> answers) {

    /** The reply {@code says} to any prompt that has all of {@code when}. */
    public record Recorded(List<String> when, String says) {}

    /** Throws a {@link ScenarioError} that names the line. */
    public static ModelProfile read(Path file) {
        Section keys =
                new Section(ConfigFactory.parseFile(file.toFile()).resolve().root());
        List<Recorded> answers = new ArrayList<>();
        for (Section answer : keys.sections("answers")) {
            answers.add(new Recorded(answer.texts("when"), answer.text("says")));
            answer.done();
        }
        ModelProfile profile = new ModelProfile(
                keys.text("host"),
                keys.number("reads", 0.01, 1e9),
                keys.number("writes", 0.01, 1e9),
                keys.number("errors", 0, 1, 0),
                keys.has("watts") ? OptionalDouble.of(keys.number("watts", 0, 1e5)) : OptionalDouble.empty(),
                answers);
        keys.done();
        return profile;
    }

    /** A model that has no recorded answer cannot tell. */
    public String reply(String prompt) {
        return answers.stream()
                .filter(one -> one.when.stream().allMatch(prompt::contains))
                .map(Recorded::says)
                .findFirst()
                .orElse("UNKNOWN");
    }
}
