package dev.darm.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.Target;
import dev.darm.gateway.mcp.ClientProgram;
import dev.darm.gateway.mcp.McpDoor;
import dev.darm.gateway.mcp.NodeCalls;
import dev.darm.gateway.mcp.Speaker;
import dev.darm.gateway.mcp.ToolGroup;
import dev.darm.gateway.port.AgentToken;
import dev.darm.gateway.port.Right;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.WordSignature;
import dev.darm.node.ExitCode;
import dev.darm.sim.trace.Build;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Phaser;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Gives an agent the swarm's memory, by the Model Context Protocol over standard input and output. */
@Command(
        name = "mcp",
        mixinStandardHelpOptions = true,
        description = {
            "Gives a program that speaks the Model Context Protocol (Claude Code, Cursor, Zed, VS Code …) the memory of the swarm. The program"
                    + " starts this command itself: name it in its settings, as docs/agents.md shows for each.",
            "Several agents share what one of them remembers, and each statement says who stands behind it. When a node stops, the next call"
                    + " goes to another."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  claude mcp add darm -- /path/to/darm mcp      in Claude Code",
            "  ./darm mcp --agent alice --project shop       under a name of your own",
            "  ./darm mcp --tools memory                     without the reference server's tools",
            "  ./darm mcp --key ~/.darm/alice.key            signs what it tells",
            "  ./darm mcp --node pi1:8558 --token …          on a machine without the deployment's folder"
        })
final class McpCommand implements Callable<Integer> {

    /** For an answer that a model writes on a small machine. */
    private static final Duration PATIENCE = Duration.ofSeconds(150);

    private static final int LONGEST_USER = 24;

    private static final DateTimeFormatter SESSION = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT);

    @Option(
            names = "--agent",
            paramLabel = "NAME",
            description = "The name under which this agent speaks (default: the program's own, such as claude-code).")
    @Nullable
    String agent;

    @Option(names = "--project", paramLabel = "NAME", description = "The project that it works on.")
    @Nullable
    String project;

    @Option(
            names = "--user",
            paramLabel = "NAME",
            description =
                    "The person for whom it works: its name then ends with @NAME, and what agents told for others is left out.")
    @Nullable
    String user;

    @Option(
            names = "--session",
            paramLabel = "NAME",
            description = "The name of this conversation (default: its time).")
    @Nullable
    String session;

    @Option(names = "--key", paramLabel = "FILE", description = AgentKey.OPTION)
    @Nullable
    Path key;

    @Option(
            names = "--tools",
            paramLabel = "GROUPS",
            description =
                    "The tools to offer: memory (recall, ask, remember, forget, history, conflicts), graph (those of the reference memory server), audit, teams, manage (with that right; default: memory,graph).")
    @Nullable
    String tools;

    @Mixin
    AgentRights rights = new AgentRights();

    @Mixin
    Target target = new Target();

    /** The pause between two looks at what the program subscribed to. */
    private static final Duration NEWS_EVERY = Duration.ofSeconds(10);

    /** The program as it spoke last. */
    private volatile @Nullable Speaker client;

    /** The program's own name, as it says it. */
    private volatile Optional<String> program = Optional.empty();

    @Override
    public Integer call() throws IOException {
        for (String name : new String[] {agent, user, project, session})
            if (name != null && !AgentSource.isName(name))
                throw new Failure(ExitCode.USAGE, "'" + name + "' is no name; expected " + AgentSource.A_NAME);
        Set<ToolGroup> offered = offered();
        Set<Right> given = rights.given();
        Optional<String> token = target.token();
        Optional<String> named = token.flatMap(AgentToken::agentOf);
        if (agent != null && named.filter(name -> !name.equals(agent)).isPresent())
            throw new Failure(
                    ExitCode.USAGE, "the token is that of " + named.get() + ", so --agent cannot be '" + agent + "'");
        if (user != null
                && named.filter(name -> !AgentSource.user(name).equals(Optional.ofNullable(user)))
                        .isPresent())
            throw new Failure(
                    ExitCode.USAGE,
                    "the token is that of " + named.get() + ", so --user cannot be '" + user
                            + "'; make one with `./darm agent NAME@" + user + "`");
        if (user != null && (user.length() > LONGEST_USER || agent != null && agent.contains("@")))
            throw new Failure(
                    ExitCode.USAGE,
                    "'" + user + "' cannot be added to the agent's name; expected at most " + LONGEST_USER
                            + " characters, and no @ in --agent");
        Optional<AgentKey> signing = Optional.ofNullable(key).map(AgentKey::in);
        if (signing.isPresent() && named.isPresent()) {
            String signed = signing.get().name(named.get());
            if (!signed.equals(named.get()))
                throw new Failure(
                        ExitCode.USAGE,
                        "the token is that of " + named.get() + ", and with the key in " + key + " the agent is "
                                + signed + "; make a token for both with `./darm agent " + named.get() + " --key " + key
                                + "`");
        }
        // one stray line among the messages, and the program gives up
        PrintStream messages = new PrintStream(new FileOutputStream(FileDescriptor.out), false, StandardCharsets.UTF_8);
        System.setOut(System.err);
        String conversation = session == null ? LocalDateTime.now().format(SESSION) : session;
        McpDoor door = new McpDoor(new Nodes(target.api(), signing), String.valueOf(Build.here()), true);
        Thread.ofVirtual().start(() -> tellNews(door, messages));
        Map<AgentToken, String> headers = new HashMap<>();
        Phaser open = new Phaser(1);
        CallOrder order = new CallOrder();
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.isBlank()) continue;
            // an editor stays open while a deployment is made, or made anew
            Optional<String> now = target.tokenOtherThan(token);
            if (now.isPresent()) {
                token = now;
                headers.clear();
            }
            if (program.isEmpty()) program = ClientProgram.of(line).map(ClientProgram::name);
            String called = named.orElseGet(
                    () -> forUser(Optional.ofNullable(agent).or(() -> program).orElse("agent")));
            String name = signing.map(own -> own.name(called)).orElse(called);
            Speaker speaker = new Speaker(
                    Optional.of(name),
                    Optional.ofNullable(project),
                    Optional.of(conversation),
                    // the nodes' own token may do everything, and an agent believes what it reads
                    token.filter(any -> named.isEmpty())
                            .map(own -> headers.computeIfAbsent(
                                    token(name, given), agents -> "Bearer " + agents.sign(own))));
            client = speaker;
            open.register();
            String message = line;
            var _ = order.add(
                            line,
                            () -> door.answer(message, speaker, offered)
                                    .thenAccept(answer -> answer.ifPresent(said -> send(said.message(), messages))))
                    .thenRun(open::arriveAndDeregister);
        }
        open.arriveAndAwaitAdvance();
        return ExitCode.OK.code();
    }

    private Set<ToolGroup> offered() {
        try {
            return tools == null ? ToolGroup.USUAL : ToolGroup.of(tools);
        } catch (IllegalArgumentException e) {
            throw new Failure(ExitCode.USAGE, String.valueOf(e.getMessage()));
        }
    }

    /** {@code name} with the user behind it, short enough for the mark of a key. */
    private String forUser(String name) {
        if (user == null) return name;
        String own = name.replace('@', '-');
        return own.substring(0, Math.min(own.length(), WordSignature.LONGEST_NAME - user.length() - 1)) + "@" + user;
    }

    private void tellNews(McpDoor door, PrintStream to) {
        while (true) {
            try {
                Thread.sleep(NEWS_EVERY);
                Speaker speaker = client;
                if (speaker != null)
                    door.news(speaker).toCompletableFuture().join().forEach(message -> send(message, to));
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private static AgentToken token(String name, Set<Right> rights) {
        return new AgentToken(name, rights, LocalDate.now(ZoneOffset.UTC).plusDays(AgentCommand.MOST_DAYS));
    }

    private static void send(String message, PrintStream to) {
        // in one piece, which print would not do
        byte[] line = (message + "\n").getBytes(StandardCharsets.UTF_8);
        synchronized (to) {
            to.write(line, 0, line.length);
            to.flush();
        }
    }

    /** The nodes of the deployment; when one does not answer, the next is asked. */
    private record Nodes(NodeApi api, Optional<AgentKey> key, Map<String, NodeApi> byCaller, Executor threads)
            implements NodeCalls {

        Nodes(NodeApi api, Optional<AgentKey> key) {
            this(
                    api,
                    key,
                    new ConcurrentHashMap<>(),
                    Executors.newCachedThreadPool(
                            Thread.ofPlatform().daemon().name("call-", 1).factory()));
        }

        /** The words that a request tells. */
        private static List<ObjectNode> words(String path, ObjectNode body) {
            return switch (path) {
                case "/darm/remember" -> List.of(body);
                case "/darm/words" ->
                    StreamSupport.stream(body.path("words").spliterator(), false)
                            .map(ObjectNode.class::cast)
                            .toList();
                default -> List.of();
            };
        }

        /** One for each caller, for it knows which node answered last. */
        private NodeApi of(Optional<String> authorization) {
            return authorization
                    .map(header -> byCaller.computeIfAbsent(header, api::as))
                    .orElse(api);
        }

        @Override
        public CompletionStage<Reply> call(String path, Optional<ObjectNode> body, Optional<String> authorization) {
            return CompletableFuture.supplyAsync(
                    () -> {
                        body.ifPresent(said ->
                                key.ifPresent(own -> words(path, said).forEach(word -> own.sign(word, Instant.now()))));
                        NodeApi.Reply reply = body.isEmpty()
                                ? of(authorization).gathered(path, PATIENCE)
                                : of(authorization)
                                        .call("POST", path, body.get().toString(), "application/json", PATIENCE);
                        return new Reply(reply.status(), reply.body());
                    },
                    threads);
        }
    }
}
