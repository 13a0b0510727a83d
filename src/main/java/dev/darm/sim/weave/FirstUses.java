package dev.darm.sim.weave;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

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
                all.add(new Initialiser(
                        type,
                        MethodHandles.privateLookupIn(type, MethodHandles.lookup())
                                .findStatic(type, METHOD, MethodType.methodType(void.class))));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot initialise " + type.getName() + " for each node", e);
            }
            return all;
        }
    };

    /** The initialisation of a class in one process. */
    private static final class Attempt {
        /** The thread of the step that is at it; null once it is over. */
        volatile @Nullable Thread by = Thread.currentThread();

        volatile boolean failed = true;

        /** Whether it was made outside of all runs' steps, so that no run takes it back. */
        final boolean lasts = WorldThread.here() == null;
    }

    private static final class Initialiser {
        private final Class<?> type;
        private final MethodHandle body;
        private final Map<Object, Attempt> attempts = new IdentityHashMap<>();
        private int run;

        Initialiser(Class<?> type, MethodHandle body) {
            this.type = type;
            this.body = body;
        }

        /** That of the current process; null when there was none, and then it is {@code mine} from now on. */
        private synchronized @Nullable Attempt before(Attempt mine) {
            if (run != RUNS.get()) attempts.values().removeIf(attempt -> !attempt.lasts);
            run = RUNS.get();
            return attempts.putIfAbsent(mine.lasts ? Statics.OUTSIDE : Statics.current(), mine);
        }

        void use() throws Throwable {
            Attempt mine = new Attempt();
            Attempt before = before(mine);
            if (before == null) initialise(mine);
            else if (before.by != Thread.currentThread()) {
                if (WorldThread.here() instanceof Surroundings here)
                    here.await(() -> before.by == null, Long.MAX_VALUE);
                if (before.failed) throw new NoClassDefFoundError("Could not initialize class " + type.getName());
            }
        }

        private void initialise(Attempt attempt) throws Throwable {
            try {
                body.invokeExact();
                attempt.failed = false;
                if (attempt.lasts) Statics.keep(type);
            } catch (Exception e) {
                throw new ExceptionInInitializerError(e);
            } finally {
                attempt.by = null;
            }
        }
    }

    private FirstUses() {}

    static void expect(String className) {
        EXPECTED.add(className);
    }

    static void reset() {
        RUNS.incrementAndGet();
    }

    /** Called where the JVM would initialise {@code type}, and fails as that does. */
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
