package dev.darm.agent.team;

import dev.darm.model.Budget;

/**
 * The task of one run, and the terms on which it is done.
 *
 * @param client for whom the team works
 * @param difficulty 0 to 1, for the router
 * @param budget that counts beside the team's own
 * @param trial whether it is part of a measurement: then nothing is remembered, and the router learns nothing, for the next run would profit by it
 */
public record Errand(String task, TeamTool.Client client, double difficulty, Budget budget, boolean trial) {}
