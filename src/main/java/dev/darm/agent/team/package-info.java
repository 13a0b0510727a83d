/**
 * Teams: agents in layers that work on one task with language models (DARM-ANN 3.0 §4, §5.1, §5.2, §9).
 *
 * <p>A {@link dev.darm.agent.team.Team} has <em>layers</em> of <em>roles</em>. In a <em>run</em> each agent of a layer reads the task and what earlier layers
 * concluded, and their answers are <em>joined</em> into one. <em>Training</em> has a <em>critic</em> turn wrong answers into changes of prompts, and keeps a change as a
 * new <em>version</em> only when it gains on tasks that the critic has not seen. The <em>control</em> is one agent with as many tokens.
 *
 * <p>Invariants: no run costs more than its budget; every run ends and says why; a version is never changed, only followed by another; no critic gives an agent a tool
 * that changes or reaches anything.
 *
 * <p>Read first: {@link dev.darm.agent.team.Team}, {@link dev.darm.agent.team.TeamRun}, {@link dev.darm.agent.team.TeamTraining}.
 */
@NullMarked
package dev.darm.agent.team;

import org.jspecify.annotations.NullMarked;
