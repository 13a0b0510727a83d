package dev.darm.cli.team;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.agent.team.Team;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.node.ExitCode;
import dev.darm.node.files.Reason;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The commands on teams. */
@Command(
        name = "team",
        mixinStandardHelpOptions = true,
        description =
                "Has layers of agents work on a task with language models, within a budget, and trains their prompts.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            TeamCommands.New.class,
            TeamCommands.Validate.class,
            TeamRunCommand.class,
            TeamBatchCommand.class,
            TeamCommands.Show.class,
            TeamTrainCommand.class,
            TeamTrainCommand.Compare.class,
            TeamJudgedCommand.class,
            TeamStudyCommand.class,
            TeamCommands.Versions.class,
            TeamCommands.Rollback.class
        },
        footerHeading = "%nExamples:%n",
        footer = {"  ./darm team new helpdesk.conf", "  ./darm team run helpdesk.conf \"How many heads must agree?\""})
public final class TeamCommands {

    /** A command on a file, which needs no node. */
    abstract static class OnFile implements Callable<Integer> {

        @Spec
        @SuppressWarnings("NullAway.Init")
        CommandSpec spec;

        @Parameters(paramLabel = "FILE", description = "The team's file.")
        Path file = Path.of("");
    }

    @Command(
            name = "new",
            mixinStandardHelpOptions = true,
            description = "Writes the file of a team to begin with.",
            footerHeading = "%nExamples:%n",
            footer = {"  ./darm team new helpdesk.conf"})
    static final class New extends OnFile {

        @Override
        public Integer call() {
            String name = String.valueOf(file.getFileName())
                    .replaceFirst("\\.[^.]*$", "")
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[^a-z0-9]+", "-")
                    .replaceAll("^-|-$", "");
            Path written = String.valueOf(file.getFileName()).contains(".") ? file : Path.of(file + ".conf");
            try {
                Files.writeString(
                        written, TeamFile.template(name.isEmpty() ? "team" : name), StandardOpenOption.CREATE_NEW);
            } catch (FileAlreadyExistsException e) {
                throw new Failure(ExitCode.USAGE, written + " is there already; expected the name of a new file");
            } catch (IOException e) {
                throw new Failure(ExitCode.DATA, "cannot write " + written + ": " + Reason.of(e));
            }
            new PrintWriter(spec.commandLine().getOut(), true)
                    .printf("Wrote %s. Run it: ./darm team run %s \"a task\"%n", written, written);
            return ExitCode.OK.code();
        }
    }

    @Command(
            name = "validate",
            mixinStandardHelpOptions = true,
            description =
                    "Reads a team's file, and says what it means or what is wrong with it. It asks no node: whether the fleet has its tools and grades shows when it is run, before any call.",
            footerHeading = "%nExamples:%n",
            footer = {"  ./darm team validate helpdesk.conf"})
    static final class Validate extends OnFile {

        @Override
        public Integer call() {
            TeamFile.describe(
                    TeamFile.read(file), new PrintWriter(spec.commandLine().getOut(), true));
            return ExitCode.OK.code();
        }
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description =
                    "Shows a team as it is now, with what training has made of it; without a name, lists the teams.",
            footerHeading = "%nExamples:%n",
            footer = {"  ./darm team show helpdesk"})
    static final class Show extends TeamSubcommand {

        @Parameters(paramLabel = "TEAM", arity = "0..1", description = "Its name or its file.")
        String team = "";

        @Override
        protected JsonNode ask(NodeApi api) {
            if (team.isEmpty()) return api.get("/darm/teams", PATIENCE);
            JsonNode versions = history(api, team);
            return versions.get(versions.size() - 1);
        }

        @Override
        protected void print(JsonNode reply, PrintWriter out) {
            if (team.isEmpty()) {
                reply.path("teams").forEach(name -> out.println(name.asText()));
                if (reply.path("teams").isEmpty()) out.println("The fleet has no team; `./darm team new` writes one.");
                return;
            }
            Versions.line(reply, out);
            TeamFile.describe(Team.of(reply.path("team")), out);
        }
    }

    @Command(
            name = "history",
            mixinStandardHelpOptions = true,
            description = "Lists the versions of a team: who made each, why, and how well it did.",
            footerHeading = "%nExamples:%n",
            footer = {"  ./darm team history helpdesk"})
    static final class Versions extends TeamSubcommand {

        @Parameters(paramLabel = "TEAM", description = "Its name or its file.")
        String team = "";

        @Override
        protected JsonNode ask(NodeApi api) {
            return history(api, team);
        }

        @Override
        protected void print(JsonNode reply, PrintWriter out) {
            reply.forEach(version -> line(version, out));
        }

        static void line(JsonNode version, PrintWriter out) {
            out.printf(
                    "Version %s (%s, signed by %s, %s)%s: %s%n",
                    version.path("number"),
                    version.path("origin").asText(),
                    version.path("author").asText(),
                    version.path("time").asText().replaceFirst("(\\.\\d+)?Z.*", "Z"),
                    version.has("quality")
                            ? String.format(
                                    Locale.ROOT,
                                    ", quality %.2f",
                                    version.path("quality").asDouble())
                            : "",
                    version.path("why").asText());
            if (version.has("control")) out.println("  beside one agent, " + words(version.path("control")));
        }
    }

    @Command(
            name = "rollback",
            mixinStandardHelpOptions = true,
            description = "Makes an earlier version of a team the newest again. None is deleted.",
            footerHeading = "%nExamples:%n",
            footer = {"  ./darm team rollback helpdesk 2"})
    static final class Rollback extends TeamSubcommand {

        @Parameters(index = "0", paramLabel = "TEAM", description = "Its name or its file.")
        String team = "";

        @Parameters(
                index = "1",
                paramLabel = "VERSION",
                arity = "0..1",
                description = "When left out one further back each time.")
        @Nullable
        Integer version;

        @Override
        protected JsonNode ask(NodeApi api) {
            ObjectNode request = object().put("team", named(team));
            return api.post(
                    "/darm/teams/rollback", version == null ? request : request.put("version", version), PATIENCE);
        }

        @Override
        protected void print(JsonNode reply, PrintWriter out) {
            Versions.line(reply, out);
        }
    }
}
