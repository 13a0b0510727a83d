package dev.darm.sim.weave;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The methods of a {@code ConcurrentHashMap} that are given a function, in a world. The map itself would keep a part of its
 * entries locked while the function waits; here only who asks for the same key waits for it, in virtual time.
 */
public final class Computations {

    /** The classes by which a map is called that may be such a one. */
    private static final Set<String> OWNERS =
            Set.of("java/util/Map", "java/util/concurrent/ConcurrentMap", "java/util/concurrent/ConcurrentHashMap");

    private static final String ONE =
            "computeIfAbsent(Ljava/lang/Object;Ljava/util/function/Function;)Ljava/lang/Object;";
    private static final String TWO = "compute(Ljava/lang/Object;Ljava/util/function/BiFunction;)Ljava/lang/Object;";

    /** The methods, by name. */
    static final SoughtNames NAMES = SoughtNames.of("computeIfAbsent", "compute");

    /** A value that a step computes; the step keeps its monitor meanwhile. */
    private record Computing(Surroundings here, Map<?, ?> map, Object key) {
        boolean is(Surroundings there, Map<?, ?> other, Object wanted) {
            return here == there && map == other && key.equals(wanted);
        }
    }

    private static final List<Computing> UNDER_WAY = new ArrayList<>();

    private Computations() {}

    static boolean has(String owner, String nameAndDescriptor) {
        return OWNERS.contains(owner) && (nameAndDescriptor.equals(ONE) || nameAndDescriptor.equals(TWO));
    }

    /** In place of the map's own. */
    public static <K, V> @Nullable V computeIfAbsent(
            Map<K, V> map, K key, Function<? super K, ? extends @Nullable V> function) {
        Surroundings here = WorldThread.here();
        if (here == null || map.getClass() != ConcurrentHashMap.class) return map.computeIfAbsent(key, function);
        V there = map.get(key);
        return there != null ? there : compute(here, map, key, (same, old) -> old != null ? old : function.apply(same));
    }

    /** In place of the map's own. */
    public static <K, V> @Nullable V compute(
            Map<K, V> map, K key, BiFunction<? super K, ? super @Nullable V, ? extends @Nullable V> function) {
        Surroundings here = WorldThread.here();
        return here == null || map.getClass() != ConcurrentHashMap.class
                ? map.compute(key, function)
                : compute(here, map, key, function);
    }

    private static <K, V> @Nullable V compute(
            Surroundings here,
            Map<K, V> map,
            K key,
            BiFunction<? super K, ? super @Nullable V, ? extends @Nullable V> function) {
        for (Computing other = find(here, map, key); other != null; other = find(here, map, key)) {
            if (Thread.holdsLock(other)) throw new IllegalStateException("Recursive update");
            here.awaitFree(other);
            end(other);
        }
        Computing mine = new Computing(here, map, key);
        Monitors.entering(mine);
        synchronized (mine) {
            synchronized (UNDER_WAY) {
                UNDER_WAY.add(mine);
            }
            try {
                while (true) {
                    V old = map.get(key);
                    V made = function.apply(key, old);
                    // another step may have put something there while the function waited
                    if (made == old || replace(map, key, old, made)) return made;
                }
            } finally {
                end(mine);
            }
        }
    }

    private static <K, V> boolean replace(Map<K, V> map, K key, @Nullable V old, @Nullable V made) {
        if (old == null) return made == null || map.putIfAbsent(key, made) == null;
        return made == null ? map.remove(key, old) : map.replace(key, old, made);
    }

    private static void end(Computing computing) {
        synchronized (UNDER_WAY) {
            UNDER_WAY.removeIf(one -> one == computing);
        }
    }

    private static @Nullable Computing find(Surroundings here, Map<?, ?> map, Object key) {
        synchronized (UNDER_WAY) {
            for (Computing one : UNDER_WAY) if (one.is(here, map, key)) return one;
            return null;
        }
    }
}
