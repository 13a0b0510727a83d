package dev.darm.sim.weave;

import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The system properties that programs set in a run, such as a port before the settings are loaded. Each belongs to the process that set it, as {@link Statics}
 * do: the JVM's own are exchanged when another process goes on, so that the JDK and every library read the right ones.
 */
public final class OwnProperties {

    /** By name, the value in each process but the current one, and outside of all. */
    private static final Map<String, Map<Object, @Nullable String>> SET = new TreeMap<>();

    private static boolean changed;

    private OwnProperties() {}

    /**
     * Called before a step sets or clears a property.
     *
     * @return false where it stays set for the whole JVM: a class is initialised once, and a library remembers what it did, so no other process would set it again
     */
    static synchronized boolean setting(String name) {
        changed = true;
        if (Started.inInitialiser() || Origin.caller().map(Origin::of).orElse(Origin.LIBRARY) == Origin.LIBRARY)
            return false;
        if (!SET.containsKey(name)) {
            Map<Object, @Nullable String> values = new IdentityHashMap<>();
            values.put(Statics.OUTSIDE, System.getProperty(name));
            SET.put(name, values);
        }
        return true;
    }

    /** A process that has not run since a property was first set finds it as it is outside. */
    static synchronized void exchange(Object from, Object to) {
        SET.forEach((name, values) -> {
            String before = System.getProperty(name);
            values.put(from, before);
            String value = values.get(values.containsKey(to) ? to : Statics.OUTSIDE);
            if (Objects.equals(before, value)) return;
            changed = true;
            if (value == null) System.clearProperty(name);
            else System.setProperty(name, value);
        });
    }

    static synchronized void reset(Object current) {
        exchange(current, Statics.OUTSIDE);
        SET.clear();
    }

    /** Whether any has changed since this was asked last; for whoever keeps a copy of them. */
    public static synchronized boolean takeChange() {
        boolean any = changed;
        changed = false;
        return any;
    }
}
