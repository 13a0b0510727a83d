package dev.darm.cli.team;

import com.typesafe.config.ConfigException;
import dev.darm.agent.team.Team;
import dev.darm.agent.team.TeamLayer;
import dev.darm.agent.team.TeamRole;
import dev.darm.cli.deployment.Failure;
import dev.darm.gateway.port.Plural;
import dev.darm.model.Budget;
import dev.darm.node.ExitCode;
import dev.darm.node.files.Reason;
import dev.darm.settings.Checked;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** The files of teams and of their tasks. */
final class TeamFile {

    private TeamFile() {}

    static Team read(Path file) {
        if (!Files.isRegularFile(file))
            throw new Failure(
                    ExitCode.NO_INPUT, "there is no file " + file + "; `./darm team new " + file + "` writes one");
        try {
            return Team.read(file);
        } catch (ConfigException e) {
            throw new Failure(ExitCode.CONFIG, String.valueOf(e.getMessage()));
        }
    }

    static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new Failure(ExitCode.NO_INPUT, "cannot read " + file + ": " + Reason.of(e));
        }
    }

    /** A file to begin with. */
    static String template(String name) {
        return """
                # A team: each layer reads the task and what the layer before it concluded. See docs/teams.md.
                name = %s

                # A run that meets one of these ends in order, with what it has.
                budget { tokens = 50000, calls = 40, joules = 100000, time = 5m }

                # A question that memory has answered before is answered from its cache, with no call. Off where a role has a memory of its own.
                cache = on

                layers = [
                  {
                    name = draft
                    # vote (by weight), majority, or synthesis (one more agent reads all answers and writes one).
                    # Take synthesis where answers are prose: a vote counts only the same words as the same.
                    join = vote
                    agents = [
                      # tools: recall, remember, calculator, fetch, and the servers of darm.team.tools.mcp-servers
                      { name = reader, role = "a careful reader", prompt = "Answer from what memory holds.", tools = [recall, calculator], count = 3 }
                    ]
                  }
                  {
                    name = check
                    agents = [
                      # grade: the smallest model that may answer: tiny, small, medium or large
                      { name = checker, role = "a sceptic", prompt = "Check the answer against memory, and correct it if it is wrong.", tools = [recall, calculator], grade = tiny }
                    ]
                  }
                ]
                """.formatted(name);
    }

    static void describe(Team team, PrintWriter out) {
        for (TeamLayer layer : team.layers()) {
            out.printf(
                    "%s: %s, joined by %s%s%n",
                    layer.name(),
                    Plural.of(layer.width(), "agent"),
                    Checked.word(layer.join()),
                    layer.reads().isEmpty() ? "" : "; reads " + String.join(", ", layer.reads()));
            for (TeamRole role : layer.roles())
                out.printf(
                        "  %s, %s%s%s%n",
                        role.name(),
                        role.role(),
                        (role.tools().isEmpty() ? "" : " " + role.tools())
                                + (role.memory().isEmpty() ? "" : " from " + role.memory()),
                        role.prompt().isEmpty() ? "" : ": " + role.prompt());
        }
        Budget budget = team.budget();
        out.printf(
                Locale.ROOT,
                "At most %,d tokens, %s, %,.0f J and %d s a run.%n",
                budget.tokens(),
                Plural.of(budget.calls(), "call"),
                budget.joules(),
                budget.time().toSeconds());
    }
}
