package dev.darm.sim.weave;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs the static initialisers that {@link OwnInitialisers} has moved, once in each process and once outside of all. */
public final class FirstUses {

    /** The name of the method that such an initialiser has become. */
    static final String METHOD = "darm$initialise";

    private static final Set<String> EXPECTED = ConcurrentHashMap.newKeySet();

    /** Runs that have begun in this JVM; each takes the static fields back. */
    private static final AtomicInteger RUNS = new AtomicInteger();

    /** Those of a class and of the classes above it, the highest first. */
    private static final ClassValue<List<Initialiser>> INITIALISERS = new ClassValue<>() {
        @Override
        protected List<Initialiser> computeValue(Class<?> type) {
            List<Initialiser> all = new ArrayList<>();
            if (type.getSuperclass() != null) all.addAll(get(type.getSuperclass()));
            if (!EXPECTED.contains(type.getName())) return all;
            try {
                all.add(new Initialiser(MethodHandles.privateLookupIn(type, MethodHandles.lookup())
                        .findStatic(type, METHOD, MethodType.methodType(void.class))));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot initialise " + type.getName() + " for each node", e);
            }
            return all;
        }
    };

    private static final class Initialiser {
        private final MethodHandle body;
        private final Set<Object> processes = Collections.newSetFromMap(new IdentityHashMap<>());
        private int run;

        Initialiser(MethodHandle body) {
            this.body = body;
        }

        synchronized boolean isFirst() {
            if (run != RUNS.get()) processes.clear();
            run = RUNS.get();
            return processes.add(Statics.current());
        }

        void use() throws Throwable {
            if (isFirst()) body.invokeExact();
        }
    }

    private FirstUses() {}

    static void expect(String className) {
        EXPECTED.add(className);
    }

    static void reset() {
        RUNS.incrementAndGet();
    }

    /** Called where the JVM would initialise {@code type}; throws what its initialiser does. */
    public static void use(Class<?> type) throws Throwable {
        for (Initialiser one : INITIALISERS.get(type)) {
            // a step may wait in it, and must hold no lock then; real threads wait for each other, as the JVM has them
            if (WorldThread.here() != null) one.use();
            else
                synchronized (one) {
                    one.use();
                }
        }
    }
}
