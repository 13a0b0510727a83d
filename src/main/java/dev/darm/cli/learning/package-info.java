/** The commands {@code ./darm adapter} and {@code ./darm learn}. Read {@link dev.darm.cli.learning.AdapterCommands} first. */
@NullMarked
package dev.darm.cli.learning;

import org.jspecify.annotations.NullMarked;
