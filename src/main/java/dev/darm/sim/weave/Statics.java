package dev.darm.sim.weave;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The static fields that a run writes. Those of the application belong to each process by itself, as in a JVM of its own: they are exchanged when another process
 * goes on. All, also the numbers that libraries keep, are taken back before the next run, which so begins as in a new JVM.
 *
 * <p>{@link Origin} tells what the application is. Those of its tests are one for all, so that a test can look at them.
 */
public final class Statics {

    private record Name(String owner, String field) {}

    /** A field, and the value that it had before it was first written in a run. */
    private static final class Written {
        private final Field field;
        private @Nullable Object first;

        /** The value in each process but the current one; null where the field is one for all. */
        private final @Nullable Map<Object, @Nullable Object> values;

        private Written(Field field, boolean ofProcess) throws IllegalAccessException {
            this.field = field;
            this.first = field.get(null);
            this.values = ofProcess ? new IdentityHashMap<>() : null;
        }
    }

    /** Stands for the test, and what else is outside of all processes. */
    static final Object OUTSIDE = new Object();

    private static final StackWalker STACK = StackWalker.getInstance();
    private static final Map<Name, Written> WRITTEN = new LinkedHashMap<>();

    /** As they were written: a field has a name by each class that inherits it, and must be exchanged only once. */
    private static final Set<Name> NAMED = new HashSet<>();

    /** Whether any of those written belongs to each process by itself. */
    private static volatile boolean exchanged;

    private static Object current = OUTSIDE;

    private Statics() {}

    /** Called before a step sets or clears a system property. */
    static void setting(String property) {
        if (WorldThread.here() != null && OwnProperties.setting(property)) exchanged = true;
    }

    /** Called before a static field is written outside of its class's initialisation. */
    public static void writing(Class<?> owner, String field) {
        Surroundings here = WorldThread.here();
        if (here == null) return;
        Name name = new Name(owner.getName(), field);
        synchronized (WRITTEN) {
            if (NAMED.contains(name) || isInitialised(owner.getName())) return;
            try {
                Field found = find(owner, field);
                // made by a tool such as CGLIB, in a method that the initialiser calls: never written again
                if (Modifier.isFinal(found.getModifiers())
                        || isInitialised(found.getDeclaringClass().getName())) return;
                found.setAccessible(true);
                boolean ofProcess = Origin.of(found.getDeclaringClass()) == Origin.APPLICATION;
                WRITTEN.putIfAbsent(
                        new Name(found.getDeclaringClass().getName(), field), new Written(found, ofProcess));
                NAMED.add(name);
                exchanged |= ofProcess;
            } catch (ReflectiveOperationException | RuntimeException e) {
                throw here.leak("the static field " + owner.getName() + "." + field
                        + ", which outlives the run and cannot be set back (" + e + ")");
            }
        }
    }

    /** The same where a test writes what is no number: only a field of the application counts, for the test may keep what it likes in its own. */
    public static void writingFromATest(Class<?> owner, String field) {
        if (WorldThread.here() != null && Origin.of(owner) == Origin.APPLICATION) writing(owner, field);
    }

    /** Whether a method writes that the initialiser of {@code type} calls, as in each Scala object that is an {@code App}: the field has its first value from there. */
    private static boolean isInitialised(String type) {
        return STACK.walk(frames -> frames.anyMatch(frame ->
                frame.getMethodName().equals("<clinit>") && frame.getClassName().equals(type)));
    }

    /** The field of the class itself or of the next one above that has it, by which the class may name it too. */
    private static Field find(Class<?> owner, String field) throws NoSuchFieldException {
        for (Class<?> type = owner; type != null; type = type.getSuperclass())
            for (Field declared : type.getDeclaredFields())
                if (declared.getName().equals(field)) return declared;
        throw new NoSuchFieldException(field);
    }

    /** Has the static fields of {@code owner} set back to what they hold now, outside of all processes. */
    static void keep(Class<?> owner) throws IllegalAccessException {
        synchronized (WRITTEN) {
            for (Written written : WRITTEN.values())
                if (written.field.getDeclaringClass() == owner) written.first = written.field.get(null);
        }
    }

    /** The process that runs, or what stands for everything outside of all. */
    static Object current() {
        return current;
    }

    /** The process goes on; none, when what follows is outside of all. */
    public static void enter(@Nullable Object process) {
        Object next = process == null ? OUTSIDE : process;
        if (next == current) return;
        if (exchanged) exchange(next);
        current = next;
    }

    private static void exchange(Object next) {
        OwnProperties.exchange(current, next);
        synchronized (WRITTEN) {
            for (Written written : WRITTEN.values()) {
                Map<Object, @Nullable Object> values = written.values;
                if (values == null) continue;
                try {
                    values.put(current, written.field.get(null));
                    written.field.set(null, values.getOrDefault(next, written.first));
                } catch (IllegalAccessException e) {
                    throw new IllegalStateException("was accessible when it was written", e);
                }
            }
        }
    }

    /** Gives each field the value that it had before it was first written in a run. */
    static void reset() {
        OwnProperties.reset(current);
        FirstUses.reset();
        synchronized (WRITTEN) {
            for (Written written : WRITTEN.values()) {
                try {
                    written.field.set(null, written.first);
                } catch (IllegalAccessException e) {
                    throw new IllegalStateException("was accessible when it was written", e);
                }
            }
            WRITTEN.clear();
            NAMED.clear();
            exchanged = false;
            current = OUTSIDE;
        }
    }
}
