package dev.darm.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.cli.deployment.CommandSilence;
import dev.darm.cli.deployment.Deployment;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.FolderArgument;
import dev.darm.cli.deployment.Moment;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.NodeProcess;
import dev.darm.cli.deployment.Program;
import dev.darm.cli.deployment.StaleTokens;
import dev.darm.cli.deployment.Supervision;
import dev.darm.cli.deployment.Target;
import dev.darm.node.ExitCode;
import dev.darm.node.NodeConfig;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Starts a deployment on this machine and feeds it on its first start. */
@Command(
        name = "up",
        mixinStandardHelpOptions = true,
        description = {
            "Starts every node of a deployment as a process on this machine, waits until all are ready, and on the"
                    + " first start feeds them examples/corpus. Nodes that run already are left alone.",
            "A node that ends by itself is started again. Ctrl-C leaves the nodes running; with --follow it stops them."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./darm up",
            "  ./darm up cluster-configs/local --follow",
            "  ./darm up my-cluster --no-feed --timeout 10m"
        })
final class UpCommand implements Callable<Integer> {

    private static final Duration STOP_PATIENCE = Duration.ofSeconds(30);

    /** Nodes do without it after that. */
    private static final Duration ENCODER_PATIENCE = Duration.ofMinutes(1);

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Mixin
    FolderArgument folder = new FolderArgument();

    @Option(
            names = {"-f", "--follow"},
            description = "Stay and show the nodes' logs; Ctrl-C stops the deployment.")
    boolean follow;

    @Option(names = "--no-feed", description = "Do not feed examples/corpus on the first start, nor later.")
    boolean noFeed;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = Moment.Converter.class,
            description = "Wait so long at most, such as 10m, and end with 69 (default: as long as the nodes get on).")
    @Nullable
    Moment timeout;

    @Override
    public Integer call() throws InterruptedException {
        PrintWriter out = spec.commandLine().getOut();
        Deployment deployment = folder.load();
        deployment.requireEncoderPort();
        FullDisks.of(deployment).forEach(out::println);
        out.flush();
        Preparation.of(deployment).forEach(line -> out.println(line));
        tellOfChanges(deployment, out);
        requireFreePorts(deployment);

        List<NodeProcess> started = new CopyOnWriteArrayList<>();
        Thread onInterrupt = new Thread(() -> interrupted(started, out), "on-interrupt");
        Runtime.getRuntime().addShutdownHook(onInterrupt);
        for (NodeProcess process : deployment.processes()) if (start(process, out)) started.add(process);
        boolean someRan = started.size() < deployment.processes().size();
        if (deployment.encoder().isPresent()) startEncoder(deployment.encoder().get(), started, out);
        Arrivals arrivals = new Arrivals(deployment, out);
        long mostNanos = timeout == null ? Long.MAX_VALUE : timeout.nanos();
        endNaps(
                deployment,
                Duration.ofNanos(Math.clamp(mostNanos, Arrivals.LAST_LOOK_NANOS, NodeApi.LOOK.toNanos())),
                out);
        out.flush();
        try {
            awaitAll(deployment, arrivals, mostNanos, out);
        } catch (Failure e) {
            Runtime.getRuntime().removeShutdownHook(onInterrupt);
            throw e;
        }
        GenesisCopies.keep(deployment);
        int nodes = deployment.nodes().size();
        out.println(nodes == 1 ? "The node is ready." : "All " + nodes + " nodes are ready.");
        StaleTokens.of(deployment).ifPresent(out::println);
        out.flush();
        NodeApi api = new NodeApi(deployment.addresses(), deployment.token());
        if (someRan) tellOfASplit(deployment, api, out);
        Optional<JsonNode> status =
                api.getFrom(deployment.addresses().getFirst(), "/darm/status", Duration.ofSeconds(10));
        status.ifPresent(told -> LostVotes.of(deployment.contacts(), told).forEach(out::println));
        out.flush();
        // the mark of the first start does not go along when data folders are moved
        boolean used =
                status.filter(told -> told.at("/counts/documents").asLong() > 0).isPresent();
        boolean examples = feedOnce(deployment, !noFeed && !used, out);
        announce(deployment, examples, out);
        if (follow) {
            LogsCommand.follow(deployment.processes(), out);
        } else {
            Runtime.getRuntime().removeShutdownHook(onInterrupt);
        }
        return ExitCode.OK.code();
    }

    private static void tellOfASplit(Deployment deployment, NodeApi api, PrintWriter out) {
        SplitFleet.of(deployment.addresses().parallelStream()
                        .flatMap(address -> api.getFrom(address, "/darm/status", NodeApi.LOOK).stream())
                        .toList())
                .ifPresent(out::println);
    }

    private void awaitAll(Deployment deployment, Arrivals arrivals, long mostNanos, PrintWriter out)
            throws InterruptedException {
        arrivals.await(mostNanos);
        if (deployment.encoder().isEmpty()) return;
        try (var _ = CommandSilence.waitingFor("the encoder")) {
            awaitEncoder(deployment.encoder().get(), out);
        }
        // on a slow machine that took a minute, in which nodes may have gone
        arrivals.await(mostNanos);
    }

    /**
     * A node reads its files when it starts, and never again.
     *
     * @throws Failure where such a node is not where they now say, for it would be waited for in vain
     */
    private static void tellOfChanges(Deployment deployment, PrintWriter out) {
        for (NodeProcess stray : deployment.strays())
            out.printf(
                    "%s runs, and has no file any more: `./darm down %s --only %1$s` stops it.%n",
                    stray.name(), deployment.folder());
        out.flush();
        Path common = deployment.folder().resolve("deployment.conf");
        NodeApi api = new NodeApi(deployment.addresses(), Optional.empty());
        List<NodeProcess> processes = deployment.processes();
        List<String> elsewhere = new ArrayList<>();
        for (int i = 0; i < processes.size(); i++) {
            NodeConfig node = deployment.nodes().get(i);
            NodeProcess process = processes.get(i);
            Optional<Path> changed = Stream.of(node.file(), common, node.validatorFile())
                    .filter(process::startedBefore)
                    .findFirst();
            if (changed.isEmpty() || process.running().isEmpty()) continue;
            out.printf(
                    "%s has changed since %s started; it goes by that after `./darm down %s --only %2$s` and this command.%n",
                    changed.get(), process.name(), deployment.folder());
            out.flush();
            String address = deployment.addresses().get(i);
            if (api.look(address, "/alive").status() == 0) elsewhere.add(process.name() + " at " + address);
        }
        if (!elsewhere.isEmpty())
            throw new Failure(
                    ExitCode.UNAVAILABLE,
                    "no answer from %s, where the files now have it: a node keeps its address until it is stopped; if it is only starting, try again"
                            .formatted(String.join(", ", elsewhere)));
    }

    /** Else the nodes of another deployment would be taken for these. */
    private static void requireFreePorts(Deployment deployment) {
        NodeApi api = new NodeApi(deployment.addresses(), Optional.empty());
        List<NodeProcess> processes = deployment.processes();
        for (int i = 0; i < processes.size(); i++) {
            NodeProcess process = processes.get(i);
            String address = deployment.addresses().get(i);
            if (process.running().isEmpty() && process.supervisor().isEmpty() && api.isOk(address, "/alive"))
                throw new Failure(
                        ExitCode.UNAVAILABLE,
                        "%s cannot start, for a node that `./darm up` did not start from %s answers at %s; stop that one (`./darm down FOLDER`), or give these nodes other ports"
                                .formatted(process.name(), deployment.folder(), address));
        }
    }

    /** Starts what does not run; false when the node runs already. */
    private static boolean start(NodeProcess process, PrintWriter out) throws InterruptedException {
        Optional<ProcessHandle> running = process.running();
        Optional<ProcessHandle> supervisor = process.supervisor();
        if (running.isEmpty() && supervisor.isPresent()) {
            // it waits before it tries again: now is better
            process.stop(List.of(supervisor.get()), STOP_PATIENCE);
            supervisor = Optional.empty();
        }
        if (supervisor.isEmpty()) process.start();
        if (running.isPresent()) {
            out.printf(
                    "%s runs already (process %d).%n",
                    process.name(), running.get().pid());
            return false;
        }
        out.printf(
                "%s started (%slog %s).%n",
                process.name(),
                process.running().map(node -> "process " + node.pid() + ", ").orElse(""),
                process.logFile());
        return true;
    }

    /** Wakes nodes that sleep in a process that runs. */
    private static void endNaps(Deployment deployment, Duration patience, PrintWriter out) {
        Target target = new Target();
        target.folder = deployment.folder();
        NodeApi all = target.api();
        List<String> napping = deployment.addresses().stream()
                .gather(Gatherers.mapConcurrent(
                        deployment.addresses().size(), address -> all.look(address, "/nap", patience)))
                .filter(reply -> reply.status() == 200)
                .map(NodeApi.Reply::address)
                .toList();
        for (String address : napping) {
            target.api(address).post("/wake", NodeApi.JSON.createObjectNode(), Duration.ofSeconds(10));
            out.println("The node at " + address + " slept, and starts.");
        }
    }

    /** Nodes do without the encoder, so what keeps it from starting keeps nobody waiting. */
    private static void startEncoder(NodeProcess encoder, List<NodeProcess> started, PrintWriter out)
            throws InterruptedException {
        if (!(encoder.program() instanceof Program.SentenceEncoder(int port))) return;
        if (!Files.isDirectory(Program.SentenceEncoder.libraries())) {
            out.println("No sentence encoder: " + Program.SentenceEncoder.libraries()
                    + " is missing, so what is said in other words is not found.");
        } else if (encoder.running().isEmpty() && answers(port)) {
            out.println("Port " + port + " answers already: the nodes ask the sentence encoder there.");
        } else if (start(encoder, out)) {
            started.add(encoder);
        }
    }

    /** Until it answers, questions are judged by their words alone, and the first ones would be answered worse than the next. */
    private static void awaitEncoder(NodeProcess encoder, PrintWriter out) throws InterruptedException {
        if (!(encoder.program() instanceof Program.SentenceEncoder(int port))) return;
        long deadline = System.nanoTime() + ENCODER_PATIENCE.toNanos();
        String address = "http://127.0.0.1:" + port;
        NodeApi api = new NodeApi(List.of(address), Optional.empty());
        // its port is open before it has loaded its model
        while (encoder.running().isPresent() && api.look(address, "/").status() == 0 && System.nanoTime() < deadline)
            Thread.sleep(200);
        if (!Files.isDirectory(Program.SentenceEncoder.libraries())
                || api.look(address, "/").status() != 0) return;
        String why = encoder.supervision()
                .filter(said -> said.phase() != Supervision.Phase.RUNNING)
                .map(said -> "it " + said.words(Instant.now()))
                .orElse("nothing on port " + port + " has answered in HTTP");
        out.printf(
                "The sentence encoder does not answer, so what is said in other words is not found: %s (log: %s).%n",
                why, encoder.logFile());
    }

    private static boolean answers(int port) {
        try (Socket socket = new Socket(InetAddress.getByName("127.0.0.1"), port)) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    private void interrupted(List<NodeProcess> started, PrintWriter out) {
        if (follow) {
            DownCommand.stop(started, out);
        } else {
            out.printf("%nThe nodes go on without this command: ./darm status shows them, ./darm down stops them.%n");
            out.flush();
        }
    }

    /** True where the examples were fed now. */
    private boolean feedOnce(Deployment deployment, boolean wanted, PrintWriter out) throws InterruptedException {
        Path fed = deployment.runFolder().resolve("fed");
        Path docs = Deployment.home().resolve("examples").resolve("corpus");
        if (Files.exists(fed) || !Files.isDirectory(docs)) return false;
        if (wanted) {
            out.println("First start: feeding " + docs + " …");
            out.flush();
            Target target = new Target();
            target.folder = deployment.folder();
            new Ingestion(target.api(), out, spec.commandLine().getErr()).feed(List.of(docs.toString()));
        }
        try {
            // also without them, or the next start would put the examples among the user's own documents
            Files.writeString(fed, wanted ? docs + "\n" : "");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + fed + ": " + e.getMessage(), e);
        }
        return wanted;
    }

    /** @param examples whether memory surely has them: since an earlier start they may have been withdrawn */
    private void announce(Deployment deployment, boolean examples, PrintWriter out) {
        out.printf("%nConsole: %s/darm%n", deployment.addresses().get(0));
        out.println("Token for changing requests: " + deployment.nodes().get(0).tokenFile());
        boolean usual = Deployment.isUsual(deployment.folder());
        String folder = usual ? "" : " " + deployment.folder();
        out.printf(
                "Ask:     ./darm ask%s \"%s\"%n",
                usual ? "" : " -d" + folder,
                examples ? "What does an agent's claim need before it becomes long-term memory?" : "your question");
        out.println("Feed:    ./darm ingest" + (usual ? "" : " -d" + folder) + " --watch ~/Documents");
        out.println("Stop:    ./darm down" + folder);
        if (deployment.nodes().get(0).all().getString("darm.model.url").isBlank())
            ModelsHere.find().ifPresent(model -> offer(model, deployment, out));
        out.flush();
    }

    private static void offer(ModelsHere.Served model, Deployment deployment, PrintWriter out) {
        Path common = deployment.folder().resolve("deployment.conf");
        out.printf(
                "%nA model server runs on this machine. To have it write the answers, end %s with%n%n  darm.model.url = \"%s\"%n  darm.model.name = \"%s\"%n%nand start the nodes anew.%n",
                Files.exists(common) ? common : "the file of each node", model.url(), model.name());
    }
}
