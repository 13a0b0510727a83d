/**
 * The commands {@code ./darm team} and {@code ./darm models}.
 *
 * <p>Read first: {@link dev.darm.cli.team.TeamCommands}.
 */
@NullMarked
package dev.darm.cli.team;

import org.jspecify.annotations.NullMarked;
