package dev.darm.cli.team;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.agent.team.TeamControl;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.NodeSubcommand;
import dev.darm.gateway.port.Plural;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;

/** The part that the commands on teams and models share: teams by their names or files, and costs. */
abstract class TeamSubcommand extends NodeSubcommand {

    static final String TEAM = "A team's file, which is stored first, or the name of one that the fleet has.";

    private static boolean isFile(String team) {
        return team.contains(".") || team.contains("/");
    }

    /** The name of {@code team}, which is one or a file. */
    static String named(String team) {
        return isFile(team) ? TeamFile.read(Path.of(team)).name() : team;
    }

    /** The same once the fleet has it. */
    static String stored(NodeApi api, String team) {
        return isFile(team)
                ? api.post("/darm/teams", TeamFile.read(Path.of(team)).json(), PATIENCE)
                        .at("/team/name")
                        .asText()
                : team;
    }

    static JsonNode history(NodeApi api, String team) {
        return api.get("/darm/teams/" + URLEncoder.encode(named(team), StandardCharsets.UTF_8), PATIENCE)
                .path("versions");
    }

    static String cost(JsonNode cost) {
        String price = cost.path("price").asDouble() > 0
                ? String.format(
                        Locale.ROOT, ", a price of %.4f", cost.path("price").asDouble())
                : "";
        return String.format(
                Locale.ROOT,
                "%,d tokens, %s, about %,.0f J%s",
                cost.path("tokens").asLong(),
                Plural.of(cost.path("calls").asLong(), "call"),
                cost.path("joules").asDouble(),
                price);
    }

    /** A comparison with one agent, in one line. */
    static String words(JsonNode control) {
        return NodeApi.JSON.convertValue(control, TeamControl.class).words();
    }
}
