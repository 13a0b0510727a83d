package dev.darm.agent.team;

import java.util.List;
import java.util.concurrent.CompletionStage;

/** Something that an agent of a team may call with one line of text. */
public interface TeamTool {

    /**
     * A piece of a result.
     *
     * @param source where it stands, such as a document with its line; empty for what has none, such as a sum
     */
    record Excerpt(String source, String text) {}

    /** One line for a model: what to give it, and what comes of that. */
    String use();

    /**
     * Fails, with words that a model can act on, when it cannot be done.
     *
     * @param speaker the agent in whose name it is called
     */
    CompletionStage<List<Excerpt>> call(String speaker, String argument);
}
