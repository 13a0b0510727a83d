package dev.darm.cli;

import dev.darm.cli.chain.BranchCommand;
import dev.darm.cli.chain.ChainCommand;
import dev.darm.cli.chain.RulesCommand;
import dev.darm.cli.chain.ValidatorsCommand;
import dev.darm.cli.deployment.CommandSilence;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.Target;
import dev.darm.cli.encoder.EncoderCommand;
import dev.darm.cli.energy.EnergyCommand;
import dev.darm.cli.energy.SizeCommand;
import dev.darm.cli.learning.AdapterCommands;
import dev.darm.cli.learning.LearnCommands;
import dev.darm.cli.sim.ClaimsCommand;
import dev.darm.cli.sim.SimCommand;
import dev.darm.cli.swarm.SwarmCommands;
import dev.darm.cli.team.ModelsCommands;
import dev.darm.cli.team.TeamCommands;
import dev.darm.node.ExitCode;
import dev.darm.node.StartFailure;
import dev.darm.node.files.Reason;
import dev.darm.scenario.ScenarioError;
import dev.darm.sim.trace.Build;
import dev.darm.sim.trace.TraceUnreadable;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.AutoComplete.GenerateCompletion;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.IFactory;
import picocli.CommandLine.IVersionProvider;

/** The {@code darm} command. */
@Command(
        name = "darm",
        mixinStandardHelpOptions = true,
        versionProvider = Darm.Version.class,
        header = "A runtime for swarms of agents whose shared memory grows only by agreement.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            UpCommand.class,
            DownCommand.class,
            LogsCommand.class,
            IngestCommand.class,
            AskCommand.class,
            RecallCommand.class,
            ExplainCommand.class,
            FeedbackCommand.class,
            ForgetCommand.class,
            HistoryCommand.class,
            ConflictsCommand.class,
            WithdrawCommand.class,
            MemoryCommand.class,
            GraphCommand.class,
            McpCommand.class,
            AgentCommand.class,
            AgentsCommand.class,
            StatusCommand.class,
            FabricCommand.class,
            TeamCommands.class,
            ModelsCommands.class,
            AdapterCommands.class,
            LearnCommands.class,
            SwarmCommands.class,
            ChainCommand.class,
            ValidatorsCommand.class,
            RulesCommand.class,
            BranchCommand.class,
            NodeCommand.class,
            EncoderCommand.class,
            ConfigCommand.class,
            KeysCommand.class,
            GenesisCommand.class,
            EnergyCommand.class,
            SizeCommand.class,
            SimCommand.class,
            ClaimsCommand.class,
            RehearseCommand.class,
            GenerateCompletion.class,
            HelpCommand.class
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./darm up                                   start four nodes on this machine",
            "  ./darm ingest notes/ paper.md facts.jsonl   feed files and folders",
            "  ./darm ask \"What is an episodic buffer?\"    ask, with sources and confidence",
            "  ./darm status                               who is there, and whether the chain moves",
            "  ./darm down                                 stop them",
            "  ./darm sim run sim/two-sites.conf           nodes in virtual time, with faults",
            "",
            "`./darm test` runs the whole test suite; `./darm prepare sim` has short runs of the simulator start sooner.",
            "`source <(./darm generate-completion)` completes commands in a shell."
        })
public final class Darm {

    private static final String LOGGING = "logback.configurationFile";

    /** Commands at which no person looks. */
    private static final Set<String> SERVERS = Set.of("node", "encoder", "mcp", "rehearse");

    private Darm() {}

    public static void main(String[] args) {
        if (System.getProperty(LOGGING) == null) System.setProperty(LOGGING, "dev/darm/home/logback.xml");
        if (args.length > 0 && !SERVERS.contains(args[0])) CommandSilence.watch();
        System.exit(run(args));
    }

    /** Runs a command and returns its exit code; never throws. */
    static int run(String... args) {
        if (args.length == 2 && args[0].equals("node") && !args[1].startsWith("-")) return node(args[1]);
        Class<?> asked = args.length == 0 ? null : command(args[0]);
        if (asked == null) return line(CommandLine.defaultFactory()).execute(args);
        CommandLine one = withManners(new CommandLine(asked).setCommandName("darm " + args[0]));
        return one.execute(Arrays.copyOfRange(args, 1, args.length));
    }

    /** The plain {@code darm node FILE}, without the library that reads options: it would take an eighth of a node's start. */
    private static int node(String file) {
        PrintWriter errors = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
        try {
            return NodeCommand.run(Path.of(file));
        } catch (InterruptedException | RuntimeException e) {
            return failed(e, errors);
        }
    }

    /** The class of the command {@code name}: to make all of them takes a quarter of a node's start. None for what knows the others. */
    private static @Nullable Class<?> command(String name) {
        for (Class<?> one : Darm.class.getAnnotation(Command.class).subcommands()) {
            boolean knowsAll = one == HelpCommand.class || one == GenerateCompletion.class;
            if (!knowsAll && one.getAnnotation(Command.class).name().equals(name)) return one;
        }
        return null;
    }

    /** The command line, its commands made by {@code factory}. */
    public static CommandLine line(IFactory factory) {
        return withManners(new CommandLine(new Darm(), factory));
    }

    /** The same words and exit codes for whatever goes wrong in any command. */
    private static CommandLine withManners(CommandLine line) {
        line.setCaseInsensitiveEnumValuesAllowed(true);
        // or "@garage" in a note or a question stands for the words of the file of that name
        line.setExpandAtFiles(false);
        line.setExitCodeExceptionMapper(Darm::exitCode);
        line.setExecutionExceptionHandler((failure, command, parsed) -> {
            int code = failed(failure, command.getErr());
            if (code == ExitCode.UNAVAILABLE.code() || code == ExitCode.LATE.code())
                for (Object options : command.getMixins().values())
                    if (options instanceof Target target) FullDisks.of(target).forEach(command.getErr()::println);
            return code;
        });
        line.setParameterExceptionHandler((failure, arguments) -> {
            CommandLine command = failure.getCommandLine();
            command.getErr().println("darm: " + withoutTypes(String.valueOf(failure.getMessage())));
            if (failure instanceof CommandLine.UnmatchedArgumentException unmatched)
                DidYouMean.of(unmatched).ifPresent(name -> command.getErr().println("Did you mean '" + name + "'?"));
            command.getErr()
                    .println("Try '" + command.getCommandSpec().qualifiedName() + " --help' for options and examples.");
            return ExitCode.USAGE.code();
        });
        return line;
    }

    /** Says why a command failed; its exit code. */
    private static int failed(Exception failure, PrintWriter errors) {
        if (failure instanceof IOException disk && !known(failure))
            return failed(new UncheckedIOException(disk), errors);
        if (failure instanceof UncheckedIOException disk) {
            errors.println("darm: " + Reason.of(disk));
        } else if (known(failure)) {
            errors.println("darm: " + failure.getMessage());
        } else {
            errors.println("darm: unexpected: " + failure);
            failure.printStackTrace(errors);
        }
        return exitCode(failure);
    }

    /** Picocli names the Java type that an argument is not. */
    private static String withoutTypes(String message) {
        return message.replaceFirst(" is not an? (long|int)$", " is not a whole number, or too large")
                .replaceFirst(" is not a double$", " is not a number");
    }

    /** Whether the message says all that a user needs. */
    private static boolean known(Throwable failure) {
        return failure instanceof Failure
                || failure instanceof StartFailure
                || failure instanceof ScenarioError
                || failure instanceof TraceUnreadable;
    }

    private static int exitCode(Throwable failure) {
        return switch (failure) {
            case Failure known -> known.exitCode().code();
            case StartFailure start -> start.exitCode().code();
            case ScenarioError scenario -> ExitCode.BAD_INPUT.code();
            case UncheckedIOException disk -> ExitCode.DATA.code();
            case TraceUnreadable trace -> ExitCode.BAD_INPUT.code();
            default -> ExitCode.SOFTWARE.code();
        };
    }

    static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {Build.here().toString(), "Java " + System.getProperty("java.runtime.version")};
        }
    }
}
