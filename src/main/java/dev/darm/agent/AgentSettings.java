package dev.darm.agent;

import com.typesafe.config.Config;
import dev.darm.settings.Checked;
import java.time.Duration;
import java.time.ZoneId;

/**
 * {@code darm.agent}: the agents of a node.
 *
 * @param agents that a node hosts
 * @param rememberedAnswers whose ids an agent takes feedback for; the oldest go first
 * @param lookupTimeout for the recall ladder
 * @param studyTimeout for one step of studying a document
 * @param caution how likely the best claim must be the answer before it is given as one, 0 to 1
 * @param zone in which "yesterday" is a date
 */
public record AgentSettings(
        int agents, int rememberedAnswers, Duration lookupTimeout, Duration studyTimeout, double caution, ZoneId zone) {

    private static final Duration SHORTEST = Duration.ofMillis(100);
    private static final Duration LONGEST = Duration.ofMinutes(10);

    /** Reads the keys below {@code darm}. */
    public static AgentSettings of(Config darm) {
        Checked agent = Checked.section(darm, "agent");
        return new AgentSettings(
                agent.integer("agents", 1, 256),
                agent.integer("remembered-answers", 16, 1_000_000),
                agent.duration("lookup-timeout", SHORTEST, LONGEST),
                agent.duration("study-timeout", SHORTEST, LONGEST),
                agent.fraction("caution"),
                agent.zone("time-zone"));
    }
}
