package dev.darm.agent.team;

import dev.darm.memory.encoding.Encoder;
import dev.darm.model.Grade;
import dev.darm.model.ModelEntry;
import dev.darm.model.Router;
import dev.darm.model.RouterCore;
import dev.darm.settings.Checked;
import dev.darm.world.World;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The means of a node's teams.
 *
 * @param tools by their names
 * @param sentences the sentence encoder, where the node has one
 */
public record Workshop(
        TeamSettings settings,
        Router router,
        SortedMap<String, TeamTool> tools,
        AgentPlaces places,
        Optional<Encoder> sentences,
        World world) {

    /** The tool whose finds an agent has before its first call. */
    public static final String RECALL = "recall";

    /** The tool that changes memory. */
    public static final String REMEMBER = "remember";

    /** Of a model whose context is not known. */
    static final int USUAL_CONTEXT = 8_192;

    /** Why this node cannot run {@code team}; empty when it can. */
    public Optional<String> refuses(Team team) {
        if (team.agents() > settings.mostAgents())
            return Optional.of("%s has %d agents; expected at most %d (darm.team.most-agents)"
                    .formatted(team.name(), team.agents(), settings.mostAgents()));
        if (team.places() > places.share())
            return Optional.of(team.name() + " cannot work here: " + places.whyNot(team.places()));
        return team.tools().stream()
                .filter(tool -> !tools.containsKey(tool))
                .findFirst()
                .map(tool ->
                        "there is no tool '%s'; expected one of %s".formatted(tool, String.join(", ", tools.keySet())))
                .or(() -> largest().flatMap(largest -> beyond(largest, team)));
    }

    /** The highest grade among the models; empty while the fleet has none, and a team may be written for any. */
    Optional<Grade> largest() {
        return router.known().stream().map(one -> one.model().grade()).max(Comparator.naturalOrder());
    }

    /** The tokens that an agent has before it at most in a call of {@code model}. */
    int context(ModelEntry model) {
        return Math.min(
                settings.workingMemory(), model.context() == Integer.MAX_VALUE ? USUAL_CONTEXT : model.context());
    }

    /** The same for the model that reads most among those of the highest grade. */
    int longestContext() {
        return router.known().stream()
                .map(RouterCore.Known::model)
                .max(Comparator.comparing(ModelEntry::grade).thenComparingInt(this::context))
                .map(this::context)
                .orElse(USUAL_CONTEXT);
    }

    private static Optional<String> beyond(Grade largest, Team team) {
        return team.layers().stream()
                .flatMap(layer -> layer.roles().stream()
                        .filter(role -> role.grade().compareTo(largest) > 0)
                        .map(role ->
                                "%s/%s needs a model of the grade %s, and the fleet's largest is %s; `./darm models add` gives it one"
                                        .formatted(
                                                layer.name(),
                                                role.name(),
                                                Checked.word(role.grade()),
                                                Checked.word(largest))))
                .findFirst();
    }
}
