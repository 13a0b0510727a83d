/**
 * Teams and models on a node: what joins {@link dev.darm.agent.team} and {@link dev.darm.model} to its memory, its branches and its gateway.
 *
 * <p>Read first: {@link dev.darm.node.team.TeamDoor}.
 */
@NullMarked
package dev.darm.node.team;

import org.jspecify.annotations.NullMarked;
