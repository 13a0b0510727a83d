package dev.darm.cli.deployment;

import java.nio.file.Path;

/** The folder in which a user's commands keep what they remember from one call to the next. */
public final class StateFolder {

    private StateFolder() {}

    /** As the XDG base directory specification has it, or within the one that a test names by the property {@code darm.state}. It may not exist yet. */
    public static Path path() {
        String told = System.getProperty("darm.state", "");
        if (!told.isEmpty()) return Path.of(told, "darm");
        String states = System.getenv("XDG_STATE_HOME");
        return states != null && Path.of(states).isAbsolute()
                ? Path.of(states, "darm")
                : Path.of(System.getProperty("user.home"), ".local", "state", "darm");
    }
}
