package dev.darm.agent.team;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.darm.memory.knowledge.KnowledgeSettings;
import dev.darm.memory.knowledge.Skepticism;
import dev.darm.model.Budget;
import dev.darm.model.ModelEntry;
import dev.darm.settings.Checked;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/**
 * The keys {@code darm.team.*}; {@code reference/team.conf} says what each means.
 *
 * @param mostAgents of a team in one run, N_max
 * @param mostJobs runs and trainings that a node works on at one time
 * @param mostBudget of one run, whatever its team asks for
 * @param answerTokens that an agent may write in one call
 * @param workingMemory W: the most tokens that an agent has before it in one call
 * @param recalled J: claims of long-term memory in the working memory of an agent that has the tool recall
 * @param recalledShortTerm K: the same of short-term memory
 * @param gate that an answer passes, which is that of all answers
 */
public record TeamSettings(
        int mostAgents,
        int mostJobs,
        Budget mostBudget,
        int answerTokens,
        int workingMemory,
        int recalled,
        int recalledShortTerm,
        Skepticism.Gate gate,
        Tools tools,
        Training training) {

    /** The tools that every node has. */
    static final List<String> OWN_TOOLS = List.of("recall", "remember", "calculator", "fetch");

    /**
     * The limits of tools.
     *
     * @param calls of one agent in one run
     * @param chars of a result that a model is shown
     * @param bytes that a server may answer with
     * @param allowed the beginnings of the addresses that may be fetched
     */
    public record Tools(
            int calls, Duration timeout, int chars, int bytes, List<URI> allowed, List<McpServer> servers) {}

    /** A server of the Model Context Protocol whose tools teams may use; {@code key} may be empty. */
    public record McpServer(String name, URI url, String key) {

        @Override
        public String toString() {
            return name;
        }
    }

    /**
     * The ways of training.
     *
     * @param batch tasks that the critic learns from in a round
     * @param edit η_0: the characters of a role's state that the first round may change
     * @param decay λ: round t may change η_0 / (1 + λt)
     * @param leastGain in held-out quality for which a change is kept
     * @param signals earlier ones that the critic is shown
     * @param spawnBelow the mean quality below which, and {@code spawnAbove} the variance above which, a layer is added
     * @param coolDown rounds between two layers that are added
     * @param pause before a model that gave no reply is asked again; four times that before its third try
     */
    public record Training(
            int batch,
            int edit,
            double decay,
            double leastGain,
            int signals,
            double spawnBelow,
            double spawnAbove,
            int coolDown,
            Duration pause) {}

    public static TeamSettings of(Config darm) {
        Checked team = Checked.section(darm, "team");
        Checked tools = team.section("tools");
        Checked training = team.section("training");
        return new TeamSettings(
                team.integer("most-agents", 1, Team.WIDEST),
                team.integer("most-jobs", 1, 64),
                Budget.of(team.section("most-budget")),
                team.integer("answer-tokens", 16, 8_192),
                team.integer("working-memory", ModelEntry.LEAST_CONTEXT, 100_000_000),
                team.integer("recalled", 1, 30),
                team.integer("recalled-short-term", 0, 30),
                KnowledgeSettings.of(darm).gate(),
                new Tools(
                        tools.integer("calls", 0, 100),
                        tools.duration("timeout", Duration.ofMillis(10), Duration.ofMinutes(10)),
                        tools.integer("chars", 100, 100_000),
                        tools.size("bytes", 1_024, 16 << 20),
                        tools.texts("fetch-below").stream()
                                .map(address -> tools.url("fetch-below", address))
                                .toList(),
                        tools.sections("mcp-servers", ConfigFactory.parseString("key = \"\""), "name", "url").stream()
                                .map(TeamSettings::server)
                                .toList()),
                new Training(
                        training.integer("batch", 1, 1_000),
                        training.integer("edit", 20, TeamRole.LONGEST_PROMPT),
                        training.number("decay", 0, 100),
                        training.fraction("least-gain"),
                        training.integer("signals", 0, 20),
                        training.fraction("spawn-below"),
                        training.number("spawn-above", 0, 0.25),
                        training.integer("cool-down", 0, 1_000),
                        training.duration("pause", Duration.ZERO, Duration.ofHours(1))));
    }

    private static McpServer server(Checked keys) {
        if (OWN_TOOLS.contains(keys.name("name"))) throw keys.bad("name", "none of " + String.join(", ", OWN_TOOLS));
        return new McpServer(
                keys.name("name"),
                keys.url("url"),
                keys.config().getString("key").strip());
    }
}
