package dev.darm.agent.team;

/**
 * A task to train or compare on.
 *
 * @param answer the right one; empty where a model is to judge
 */
public record TeamTask(String task, String answer) {}
