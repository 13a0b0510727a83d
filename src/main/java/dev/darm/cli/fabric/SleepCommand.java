package dev.darm.cli.fabric;

import dev.darm.cli.deployment.CommandSilence;
import dev.darm.cli.deployment.Moment;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Sends a node to sleep. */
@Command(
        name = "sleep",
        mixinStandardHelpOptions = true,
        description = {
            "Has a node leave its cluster in order and sleep for a while. darm.fabric.sleep.command on it says whether its machine is switched off.",
            "A fleet never sleeps below its quorum: then this says who is awake, and ends with 64."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  ./darm fabric sleep node-4", "  ./darm fabric sleep node-07 --for 8h"})
public final class SleepCommand extends OneNodeCommand {

    private static final Duration SHORTEST = Duration.ofMinutes(1);
    private static final Duration LONGEST = Duration.ofDays(7);
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** A machine that is switched off at once may never be seen to nap. */
    private static final Duration FALLING_ASLEEP = Duration.ofSeconds(20);

    private static final Duration LOOK = Duration.ofMillis(250);

    @Option(
            names = "--for",
            paramLabel = "TIME",
            defaultValue = "1h",
            converter = Moment.Converter.class,
            description = "How long it sleeps, 1m to 7d (default: ${DEFAULT-VALUE}).")
    Moment nap = new Moment(0);

    @Override
    public Integer call() throws InterruptedException {
        if (nap.duration().compareTo(SHORTEST) < 0 || nap.duration().compareTo(LONGEST) > 0)
            throw new ParameterException(spec.commandLine(), "--for: expected a time from 1m to 7d");
        PrintWriter out = spec.commandLine().getOut();
        Farewell.await(
                api(),
                NodeApi.JSON.createObjectNode().put("seconds", nap.duration().toSeconds()),
                PATIENCE,
                out);
        String span = Moment.brief(nap.nanos());
        if (isSeenToNap()) out.printf("%s sleeps for %s.", node, span);
        else
            out.printf(
                    "%s has left for %s, and was not seen to fall asleep: its machine is off already, or its log says why.",
                    node, span);
        out.printf(" `./darm fabric wake %s%s` wakes it.%n", node, target.asOption());
        return ExitCode.OK.code();
    }

    /** Until then a node that is to be woken seems awake, or gone. */
    private boolean isSeenToNap() throws InterruptedException {
        NodeApi api = api();
        String address = target.address(node);
        long deadline = System.nanoTime() + FALLING_ASLEEP.toNanos();
        try (var _ = CommandSilence.waitingFor(node + " to fall asleep")) {
            while (!api.isOk(address, "/nap")) {
                if (System.nanoTime() - deadline > 0) return false;
                Thread.sleep(LOOK);
            }
            return true;
        }
    }
}
