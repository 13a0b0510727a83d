package dev.darm.cli.fabric;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.cli.deployment.Deployment;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.Interruption;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.NodeProcess;
import dev.darm.cli.fabric.Awakening.Sight;
import dev.darm.fabric.wake.WakeAddress;
import dev.darm.fabric.wake.WakeMethod;
import dev.darm.fabric.wake.WakeMethods;
import dev.darm.node.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Command;

/** Brings back a node that sleeps or was sent away. */
@Command(
        name = "wake",
        mixinStandardHelpOptions = true,
        description = {
            "Wakes a node and waits until it is ready. One that `./darm up` started on this machine is started again; the machine of any other is sent"
                    + " the signal that 'wake' in its entry of darm.cluster.nodes names, up to four times, from this machine.",
            "Ends with 69 when it does not wake."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  ./darm fabric wake node-4", "  ./darm fabric wake node-07 -d cluster-configs/home-lab"})
public final class WakeCommand extends OneNodeCommand {

    private static final Duration PATIENCE = Duration.ofSeconds(10);

    @Override
    public Integer call() throws InterruptedException {
        PrintWriter out = spec.commandLine().getOut();
        String address = target.address(node);
        NodeApi api = api();
        Awakening awakening = awakening(() -> lookAndEndNap(api, address));
        Sight sight = look(api, address);
        if (sight == Sight.READY) {
            out.println(node + " is awake already.");
            return ExitCode.OK.code();
        }
        if (sight == Sight.SILENT && startsHere()) {
            awakening.await();
        } else if (sight == Sight.SILENT
                || !awakening(() -> lookAtMachine(api, address)).comesByItself()) {
            WakeAddress signal = signal(address);
            WakeMethod method = WakeMethods.ofThisMachine().of(signal, place(address));
            if (signal.isHarmless()) awakening.wake(method, signal.patience());
            else awakening(() -> lookAtMachine(api, address)).wake(unbroken(method), signal.patience());
        }
        out.println(node + " is awake.");
        return ExitCode.OK.code();
    }

    /** Ctrl-C waits for it, or a port would stay off. */
    private WakeMethod unbroken(WakeMethod method) {
        return new WakeMethod() {
            @Override
            public String name() {
                return method.name();
            }

            @Override
            public void wake() throws IOException {
                try (var _ = Interruption.listen(spec.commandLine().getErr(), "the machine may have no power now")) {
                    method.wake();
                }
            }
        };
    }

    private Awakening awakening(Supplier<Sight> look) {
        PrintWriter out = spec.commandLine().getOut();
        return new Awakening(node, look, Awakening.REAL, line -> {
            out.println(line + " …");
            out.flush();
        });
    }

    /** The same as {@link #lookAndEndNap}, but that a machine which answers at all is starting: no further cut of its power may hit it. */
    private static Sight lookAtMachine(NodeApi api, String address) {
        Sight seen = lookAndEndNap(api, address);
        return seen == Sight.SILENT && isOn(address) ? Sight.STARTING : seen;
    }

    private static Sight look(NodeApi api, String address) {
        return switch (api.look(address, "/ready").status()) {
            case 0 -> Sight.SILENT;
            case 200 -> Sight.READY;
            default -> Sight.STARTING;
        };
    }

    /** Wakes a node that sleeps on a machine that stays on; one that was still leaving at the last look may do so now. */
    private static Sight lookAndEndNap(NodeApi api, String address) {
        Sight seen = look(api, address);
        if (seen == Sight.STARTING && api.isOk(address, "/nap"))
            api.post("/wake", NodeApi.JSON.createObjectNode(), PATIENCE);
        return seen;
    }

    /** Starts the node if it was one of `./darm up` on this machine, and was sent away. */
    private boolean startsHere() throws InterruptedException {
        Optional<NodeProcess> process = target.deployment().processes().stream()
                .filter(one -> one.name().equals(node) && one.supervision().isPresent())
                .findFirst();
        if (process.isEmpty()) return false;
        if (process.get().supervisor().isEmpty()) process.get().start();
        return true;
    }

    private WakeAddress signal(String address) {
        Deployment deployment = target.deployment();
        WakeAddress signal = deployment.nodes().getFirst().cluster().wake().get(node);
        if (signal == null)
            throw new Failure(
                    ExitCode.CONFIG,
                    ("nothing answers for %s, and nothing says what wakes its machine: expected 'wake' in its entry of darm.cluster.nodes (%s), such"
                                    + " as wake = \"wol:aa:bb:cc:dd:ee:ff\". If the machine is on, start the node there: `./darm up`, or systemctl start darm@%s")
                            .formatted(node, deployment.folder(), node));
        if (signal instanceof WakeAddress.Alarm)
            throw new Failure(
                    ExitCode.UNAVAILABLE,
                    "nothing answers for %s, and only its own alarm clock wakes its machine (wake = rtc): wait for the end of its nap, or switch it on by hand"
                            .formatted(node));
        if (!signal.isHarmless()) requireOff(address);
        return signal;
    }

    /** A machine that runs loses what it has not written when its power is cut. */
    private void requireOff(String address) {
        if (isOn(address))
            throw new Failure(
                    ExitCode.UNAVAILABLE,
                    "the machine of %s is on, so its power is not cut; start the node there: systemctl start darm@%s"
                            .formatted(node, node));
        for (Optional<JsonNode> status :
                target.api().getFromAll(target.addresses(), "/darm/status", PATIENCE, PATIENCE))
            for (JsonNode member : status.map(one -> one.path("members")).orElse(NodeApi.JSON.createArrayNode()))
                if (member.path("name").asText().equals(node))
                    throw new Failure(
                            ExitCode.UNAVAILABLE,
                            "%s does not answer here, and is still a member of its cluster, so its machine may run: cutting its power could damage its disk"
                                    .formatted(node));
    }

    private static boolean isOn(String address) {
        return WakeMethods.answers(place(address));
    }

    private static InetSocketAddress place(String address) {
        URI place = URI.create(NodeApi.withScheme(address));
        return new InetSocketAddress(place.getHost(), Math.max(0, place.getPort()));
    }
}
