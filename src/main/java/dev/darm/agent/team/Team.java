package dev.darm.agent.team;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.darm.model.Budget;
import dev.darm.settings.Checked;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Layers of agents, and what one run of them may cost. {@code docs/teams.md} has the keys of its file.
 *
 * @param layers at least one; the conclusion of the last is the answer
 * @param cache whether a task that memory's cache can answer as a question is answered by that, with no call of a model; and whether that learns an answer that is one claim
 */
public record Team(String name, Budget budget, List<TeamLayer> layers, boolean cache) {

    /** The agents of one layer at most: beyond, their messages take longer than a model does (DARM-ANN 3.0 §9.3). */
    static final int WIDEST = 500;

    /** So that a version fits in a record, and its name in that of a branch. */
    private static final int MOST_BYTES = 48 << 10;

    private static final int LONGEST_NAME = 48;

    private static final Config USUAL = ConfigFactory.parseString(
            "budget { tokens = 50000, calls = 40, joules = 100000, time = 5m }, cache = false");

    public Team {
        layers = List.copyOf(layers);
    }

    /** Throws a {@link ConfigException} that names file, line, key and what was expected. */
    public static Team of(Config config) {
        Checked keys = new Checked(config, "team").completed(USUAL, "name", "layers");
        String name = keys.name("name");
        if (name.length() > LONGEST_NAME) throw keys.bad("name", "at most " + LONGEST_NAME + " characters");
        List<TeamLayer> layers = new ArrayList<>();
        for (Checked layer : keys.sections("layers", TeamLayer.USUAL, TeamLayer.NEEDED))
            layers.add(TeamLayer.of(layer, layers.stream().map(TeamLayer::name).toList()));
        if (layers.isEmpty()) throw keys.bad("layers", "at least one");
        for (TeamLayer layer : layers.subList(0, layers.size() - 1))
            if (layers.stream().noneMatch(later -> later.reads().contains(layer.name())))
                throw keys.bad("layers", "a later layer that reads each one", "none that reads " + layer.name());
        Team team = new Team(
                name,
                Budget.of(keys.section("budget").completed(USUAL.getConfig("budget"))),
                layers,
                keys.flag("cache"));
        if (team.cache && team.roles().anyMatch(role -> !role.memory().isEmpty()))
            throw keys.bad("cache", "off, where a role has a memory of its own: the cache answers from all");
        if (!team.fitsInRecord())
            throw keys.bad("layers", "at most " + MOST_BYTES + " bytes of prompts and all", "more");
        return team;
    }

    /** The same from its file. */
    public static Team read(Path file) {
        return of(ConfigFactory.parseFile(file.toFile()).resolve());
    }

    /** The same from JSON, which can name no file and no variable. */
    public static Team of(JsonNode json) {
        return of(Checked.ofJson(json.toString(), "the team"));
    }

    public ObjectNode json() {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("name", name);
        json.putObject("budget")
                .put("tokens", budget.tokens())
                .put("calls", budget.calls())
                .put("joules", budget.joules())
                .put("time", budget.time().toMillis() + " ms");
        json.putArray("layers").addAll(layers.stream().map(TeamLayer::json).toList());
        return cache ? json.put("cache", true) : json;
    }

    /** Of all its layers, in their order. */
    Stream<TeamRole> roles() {
        return layers.stream().flatMap(layer -> layer.roles().stream());
    }

    /** Its name as an agent, where no other has it work. */
    public String speaker() {
        return "team-" + name;
    }

    boolean fitsInRecord() {
        return json().toString().getBytes(StandardCharsets.UTF_8).length <= MOST_BYTES;
    }

    /** Its agents on a task that needs no splitting. */
    public int agents() {
        return layers.stream().mapToInt(TeamLayer::width).sum();
    }

    /** The places of the fabric's quota that it takes then: those who write a synthesis have one too. */
    int places() {
        return agents()
                + (int) layers.stream()
                        .filter(layer -> layer.join() == TeamLayer.Join.SYNTHESIS)
                        .count();
    }

    public SortedSet<String> tools() {
        return roles().flatMap(role -> role.tools().stream()).collect(Collectors.toCollection(TreeSet::new));
    }

    /** The memory of the first role that recalls, to which a role that is given recall is limited too; empty for all of memory. */
    String memory() {
        return roles().filter(reader -> reader.tools().contains(Workshop.RECALL))
                .map(TeamRole::memory)
                .findFirst()
                .orElse("");
    }

    Team with(List<TeamLayer> others) {
        return new Team(name, budget, others, cache);
    }

    /** The same with another state of one of its layers. */
    Team with(TeamLayer changed) {
        return with(layers.stream()
                .map(one -> one.name().equals(changed.name()) ? changed : one)
                .toList());
    }
}
