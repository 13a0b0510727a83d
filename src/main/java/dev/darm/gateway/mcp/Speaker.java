package dev.darm.gateway.mcp;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Asker;
import java.util.Optional;

/**
 * The agent on whose behalf a tool is called.
 *
 * @param agent its name; empty when its token says it
 * @param project that it works on; empty when there is none
 * @param session in which it speaks; likewise
 * @param authorization the header by which nodes know its rights
 */
public record Speaker(
        Optional<String> agent, Optional<String> project, Optional<String> session, Optional<String> authorization) {

    /** For whom it asks; empty when it has neither a project nor a user. */
    Optional<Asker> asker() {
        return Asker.of(project, agent.flatMap(AgentSource::user));
    }

    /** Whether {@code source} is a word of this agent. */
    boolean told(String source) {
        return agent.isPresent()
                && AgentSource.of(source).map(AgentSource::agent).equals(agent);
    }

    /** Whether it is one that all see who would see it if the agent told it now: a word for one project does not stand for all. */
    boolean toldHere(String source) {
        return told(source)
                && AgentSource.of(source)
                        .map(AgentSource::project)
                        .filter(its -> its.equals(AgentSource.NONE) || project.equals(Optional.of(its)))
                        .isPresent();
    }

    /** {@code word} as a node takes it, with who says it; what it names itself stays. */
    ObjectNode says(ObjectNode word) {
        ObjectNode said = JsonNodeFactory.instance.objectNode();
        agent.ifPresent(name -> said.put("agent", name));
        project.ifPresent(name -> said.put("project", name));
        session.ifPresent(name -> said.put("session", name));
        return said.setAll(word);
    }

    /** As {@link #name}, but "sdk-c++" and "sdk-c#" stay two: "sdk-cpp" and "sdk-csharp". */
    public static Optional<String> nameOfProject(String text) {
        return name(text.replaceAll("(?<=\\p{L})\\+\\+", "pp").replaceAll("(?<=\\p{L})#(?!\\d)", "sharp"));
    }

    /** {@code text} as a name: "Claude Code" is "Claude-Code"; empty when nothing of it can be in one. */
    public static Optional<String> name(String text) {
        String name = text.strip()
                .replaceAll("[^\\p{L}\\p{N}._@-]+", "-")
                .replaceFirst("^[^\\p{L}\\p{N}_]+", "")
                .replaceFirst("-+$", "");
        return Optional.of(name.substring(0, Math.min(AgentSource.LONGEST_NAME, name.length())))
                .filter(AgentSource::isName);
    }
}
