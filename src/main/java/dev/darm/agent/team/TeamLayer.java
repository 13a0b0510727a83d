package dev.darm.agent.team;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.darm.model.Grade;
import dev.darm.settings.Checked;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Agents that work side by side.
 *
 * @param reads the earlier layers whose conclusions they get; none for the first
 * @param joiner the agent that writes its synthesis, where it has one
 * @param spawned whether training added it, and may take it out again
 */
public record TeamLayer(
        String name, List<TeamRole> agents, Join join, List<String> reads, TeamRole joiner, boolean spawned) {

    static final String[] NEEDED = {"name", "agents"};
    static final Config USUAL = ConfigFactory.parseString("join = vote, reads = [], synthesis {}, spawned = false");

    private static final TeamRole JOINER = TeamRole.of(
            "synthesis",
            "the one who joins the work of several colleagues",
            "Weigh their reasons step by step, keep what holds, and write one answer to the task.");

    private static final Config USUAL_JOINER =
            ConfigFactory.parseString(JOINER.json().toString()).withFallback(TeamRole.USUAL);

    /** The ways from the answers of a layer to its conclusion. */
    public enum Join {
        /** The answer with the most weight. */
        VOTE,
        /** The answer of more than half of the agents; without one, all answers go on as undecided. */
        MAJORITY,
        /** One more agent reads them all and writes one. */
        SYNTHESIS
    }

    public TeamLayer {
        agents = List.copyOf(agents);
        reads = List.copyOf(reads);
    }

    /** One whose agents vote. */
    TeamLayer(String name, List<TeamRole> agents, List<String> reads, boolean spawned) {
        this(name, agents, Join.VOTE, reads, JOINER, spawned);
    }

    /** @param before the names of the layers before it */
    static TeamLayer of(Checked keys, List<String> before) {
        String name = keys.name("name");
        if (before.contains(name)) throw keys.bad("name", "one that no other layer has");
        List<TeamRole> agents = new ArrayList<>();
        for (Checked one : keys.sections("agents", TeamRole.USUAL, TeamRole.NEEDED)) {
            TeamRole role = TeamRole.of(one);
            if (agents.stream().anyMatch(other -> other.name().equals(role.name())))
                throw one.bad("name", "one that no other agent of this layer has");
            if (role.count() == TeamRole.BY_CAPACITY && !before.isEmpty())
                throw one.bad("count", "a number: only the first layer splits a task");
            agents.add(role);
        }
        if (agents.isEmpty()) throw keys.bad("agents", "at least one");
        List<String> reads = keys.texts("reads");
        for (String read : reads)
            if (!before.contains(read))
                throw keys.bad(
                        "reads",
                        "layers before this one, or the team would go round in a circle: "
                                + (before.isEmpty() ? "there is none" : String.join(", ", before)),
                        read);
        TeamLayer layer = new TeamLayer(
                name,
                agents,
                keys.choice("join", Join.class),
                reads.isEmpty() && !before.isEmpty() ? List.of(before.getLast()) : reads,
                joiner(keys.section("synthesis")),
                keys.flag("spawned"));
        if (layer.join != Join.SYNTHESIS && !layer.joiner.equals(JOINER))
            throw keys.bad("join", "synthesis, where the layer says how that is written", Checked.word(layer.join));
        if (layer.splits() && (agents.size() > 1 || layer.join != Join.SYNTHESIS))
            throw keys.bad(
                    "agents",
                    "one role and join = synthesis where count is auto: answers on different pieces cannot be voted on",
                    agents.size() + " and " + Checked.word(layer.join));
        return layer;
    }

    private static TeamRole joiner(Checked keys) {
        TeamRole joiner = TeamRole.of(keys.completed(USUAL_JOINER));
        if (joiner.count() != 1) throw keys.bad("count", "1: one agent writes a synthesis");
        return joiner;
    }

    /** All roles that may be at work in it. */
    public List<TeamRole> roles() {
        return join == Join.SYNTHESIS
                ? Stream.concat(agents.stream(), Stream.of(joiner)).toList()
                : agents;
    }

    TeamLayer joinedBy(TeamRole other) {
        return new TeamLayer(name, agents, join, reads, other, spawned);
    }

    /** The same that reads what {@code gone} has read in its place. */
    TeamLayer without(TeamLayer gone) {
        List<String> others = reads.stream()
                .flatMap(read -> read.equals(gone.name) ? gone.reads.stream() : Stream.of(read))
                .distinct()
                .toList();
        return new TeamLayer(name, agents, join, others, joiner, spawned);
    }

    /** Whether a long task is cut in pieces for it. */
    public boolean splits() {
        return agents.stream().anyMatch(role -> role.count() == TeamRole.BY_CAPACITY);
    }

    /** Its agents on a task that needs no splitting. */
    public int width() {
        return agents.stream().mapToInt(role -> Math.max(1, role.count())).sum();
    }

    TeamLayer with(TeamRole changed) {
        return new TeamLayer(
                name,
                agents.stream()
                        .map(one -> one.name().equals(changed.name()) ? changed : one)
                        .toList(),
                join,
                reads,
                joiner,
                spawned);
    }

    /** The highest of its agents. */
    Grade grade() {
        return agents.stream()
                .map(TeamRole::grade)
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    ObjectNode json() {
        ObjectNode json =
                JsonNodeFactory.instance.objectNode().put("name", name).put("join", Checked.word(join));
        reads.forEach(json.putArray("reads")::add);
        json.putArray("agents").addAll(agents.stream().map(TeamRole::json).toList());
        if (!joiner.equals(JOINER)) json.set("synthesis", joiner.json());
        return spawned ? json.put("spawned", true) : json;
    }
}
