package dev.darm.sim.weave;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Libraries that keep threads and timers of a run in static fields which are never assigned, and so not set back by {@link Statics}. */
final class KnownLibraries {

    @FunctionalInterface
    private interface Reset {
        void of(Class<?> type) throws ReflectiveOperationException;
    }

    /** By the internal name of the class that keeps them. */
    private static final Map<String, Reset> RESETS = Map.of(
            // it makes its schedulers anew when they are next used
            "reactor/core/scheduler/Schedulers",
            type -> type.getMethod("shutdownNow").invoke(null),
            // it would find the pools of earlier runs gone, at a moment that the garbage collector decides
            "org/apache/commons/pool2/impl/EvictionTimer",
            KnownLibraries::clearMaps);

    /** The loaders of those that this JVM has used. */
    private static final Map<String, ClassLoader> LOADED = new ConcurrentHashMap<>();

    private KnownLibraries() {}

    /** Called for each class that is loaded. */
    static void loading(String name, ClassLoader loader) {
        if (RESETS.containsKey(name)) LOADED.put(name, loader);
    }

    /** Called before each run. */
    static void reset() {
        RESETS.forEach((name, reset) -> {
            if (!(LOADED.get(name) instanceof ClassLoader loader)) return;
            try {
                reset.of(Class.forName(name.replace('/', '.'), true, loader));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot take from " + name + " what it has of an earlier run", e);
            }
        });
    }

    private static void clearMaps(Class<?> type) throws IllegalAccessException {
        for (Field field : type.getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers())) continue;
            field.setAccessible(true);
            if (field.get(null) instanceof Map<?, ?> map) map.clear();
        }
    }
}
