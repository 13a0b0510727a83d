package dev.darm.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.Target;
import dev.darm.gateway.port.Plural;
import dev.darm.node.ExitCode;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Says whether an answer was good. */
@Command(
        name = "feedback",
        mixinStandardHelpOptions = true,
        description = {
            "Tells the swarm whether an answer was good; the id stands under the answer.",
            "One that was not is given to that question no more, by its node and by all that keep branches."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./darm feedback node-1-a0-k3f9xq up",
            "  ./darm feedback node-1-a0-k3f9xq down",
            "  ./darm feedback --undo \"Who has the key?\""
        })
final class FeedbackCommand implements Callable<Integer> {

    private static final String PATH = "/darm/feedback";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final String AFTER_DOWN =
            " It may still answer questions in other words: if it is not true, correct its source.";

    /** A thumb. */
    enum Thumb {
        UP,
        DOWN
    }

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Parameters(index = "0", arity = "0..1", paramLabel = "ANSWER-ID", description = "The answer's id.")
    String answer = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "up|down", description = "Good or bad.")
    @Nullable
    Thumb thumb;

    @Option(names = "--undo", paramLabel = "QUESTION", description = "Takes back all thumbs down on answers to it.")
    @Nullable
    String undo;

    @Mixin
    Target target = new Target();

    @Override
    public Integer call() {
        if (undo != null && answer.isEmpty()) return said(undone(undo));
        if (undo != null || thumb == null)
            throw new ParameterException(spec.commandLine(), "expected an answer's id and up or down, or else --undo");
        String vote = thumb.name().toLowerCase(Locale.ROOT);
        ObjectNode body = NodeApi.JSON.createObjectNode().put("answer", answer).put("vote", vote);
        target.authorOf(answer).post(PATH, body, TIMEOUT);
        return said("Thank you: " + vote + " for " + answer + "." + (thumb == Thumb.DOWN ? AFTER_DOWN : ""));
    }

    private String undone(String question) {
        ObjectNode body = NodeApi.JSON.createObjectNode().put("undo", question);
        int thumbs = target.api().post(PATH, body, TIMEOUT).path("undone").asInt();
        return "Taken back: " + Plural.of(thumbs, "thumb") + " down.";
    }

    private int said(String words) {
        spec.commandLine().getOut().println(words);
        return ExitCode.OK.code();
    }
}
