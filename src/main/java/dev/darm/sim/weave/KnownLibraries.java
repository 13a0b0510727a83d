package dev.darm.sim.weave;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Libraries that keep threads and timers of a run in static fields which are never assigned, and so not set back by {@link Statics}. */
final class KnownLibraries {

    @FunctionalInterface
    private interface Reset {
        void of(Class<?> type) throws ReflectiveOperationException;
    }

    /** @param keeper the class that keeps them, in the package that makes them */
    private record Library(String keeper, Reset reset) {}

    private static final List<Library> ALL = List.of(
            // it makes its schedulers anew when they are next used
            new Library(
                    "reactor.core.scheduler.Schedulers",
                    type -> type.getMethod("shutdownNow").invoke(null)),
            // it would find the pools of earlier runs gone, at a moment that the garbage collector decides
            new Library("org.apache.commons.pool2.impl.EvictionTimer", KnownLibraries::clearMaps));

    /** Those that have made a pool in the last run, each with a class of theirs. What only tests have used is left alone. */
    private static final Map<Library, Class<?>> USED = new ConcurrentHashMap<>();

    private KnownLibraries() {}

    /** Called where a pool with a timer is made. */
    static void makingPool() {
        if (WorldThread.here() == null) return;
        Origin.caller().ifPresent(maker -> {
            for (Library library : ALL)
                if (library.keeper.startsWith(maker.getPackageName() + ".")) USED.put(library, maker);
        });
    }

    /** Called before each run. */
    static void reset() {
        USED.forEach((library, maker) -> {
            try {
                library.reset.of(Class.forName(library.keeper, true, maker.getClassLoader()));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(
                        "cannot take from " + library.keeper + " what it has of an earlier run", e);
            }
        });
        USED.clear();
    }

    private static void clearMaps(Class<?> type) throws IllegalAccessException {
        for (Field field : type.getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers())) continue;
            field.setAccessible(true);
            if (field.get(null) instanceof Map<?, ?> map) map.clear();
        }
    }
}
