package dev.darm.agent.team;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.darm.model.Grade;
import dev.darm.settings.Checked;
import java.util.List;

/**
 * The state of one agent of a team, or of several that are alike.
 *
 * @param role what it is, in a few words
 * @param prompt how it is to work
 * @param tools by their names
 * @param weight of its answer in a vote, above 0
 * @param grade the smallest model that may answer for it
 * @param count of agents; {@link #BY_CAPACITY} for as many as a long task has pieces
 * @param memory the document, folder or agent to which its recall is limited; empty for all of memory
 */
public record TeamRole(
        String name,
        String role,
        String prompt,
        List<String> tools,
        double weight,
        Grade grade,
        int count,
        String memory) {

    static final int BY_CAPACITY = 0;
    static final int LONGEST_PROMPT = 4_000;
    static final int LONGEST_ROLE = 200;

    static final String[] NEEDED = {"name", "role"};
    static final Config USUAL =
            ConfigFactory.parseString("prompt = \"\", tools = [], weight = 1, grade = tiny, count = 1, memory = \"\"");

    public TeamRole {
        tools = List.copyOf(tools);
    }

    /** One agent without tools. */
    static TeamRole of(String name, String role, String prompt) {
        return new TeamRole(name, role, prompt, List.of(), 1, Grade.TINY, 1, "");
    }

    static TeamRole of(Checked keys) {
        String role = keys.text("role").strip();
        String prompt = keys.config().getString("prompt").strip();
        if (role.length() > LONGEST_ROLE)
            throw keys.bad("role", "at most " + LONGEST_ROLE + " characters", role.length());
        if (prompt.length() > LONGEST_PROMPT)
            throw keys.bad("prompt", "at most " + LONGEST_PROMPT + " characters", prompt.length());
        return new TeamRole(
                keys.name("name"),
                role,
                prompt,
                keys.texts("tools").stream().distinct().toList(),
                keys.number("weight", 0.001, 1_000),
                keys.choice("grade", Grade.class),
                "auto".equals(keys.config().getAnyRef("count")) ? BY_CAPACITY : keys.integer("count", 1, Team.WIDEST),
                keys.config().getString("memory").strip());
    }

    TeamRole with(String role, String prompt, List<String> tools) {
        return new TeamRole(name, role, prompt, tools, weight, grade, count, memory);
    }

    /** This role, which was {@code before}: where it has come to recall, it does so from no more than its {@code team} does. */
    TeamRole limitedLike(TeamRole before, Team team) {
        if (!memory.isEmpty() || before.tools.contains(Workshop.RECALL) || !tools.contains(Workshop.RECALL))
            return this;
        return new TeamRole(name, role, prompt, tools, weight, grade, count, team.memory());
    }

    TeamRole atLeast(Grade least) {
        return new TeamRole(
                name, role, prompt, tools, weight, grade.compareTo(least) < 0 ? least : grade, count, memory);
    }

    ObjectNode json() {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("name", name)
                .put("role", role)
                .put("prompt", prompt);
        tools.forEach(json.putArray("tools")::add);
        json.put("weight", weight).put("grade", Checked.word(grade));
        if (!memory.isEmpty()) json.put("memory", memory);
        return count == BY_CAPACITY ? json.put("count", "auto") : json.put("count", count);
    }
}
