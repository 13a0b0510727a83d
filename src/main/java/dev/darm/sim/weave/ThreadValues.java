package dev.darm.sim.weave;

import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.Instrumentation;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The values that the {@link ThreadLocal}s of one simulated thread have, and its name. A few real threads carry all simulated ones of all machines, so a carrier is given these for
 * the time of a step. A step that waits keeps its carrier, and with it its values.
 */
public final class ThreadValues {

    /** The threads of one pool that have nothing to do; the last to come is the first to go, so one that works alone always finds its own values. */
    public static final class Idle {
        private final ArrayDeque<ThreadValues> threads = new ArrayDeque<>();

        /** Does {@code work} on one of them, or on a new one. */
        public void run(Runnable work) {
            ThreadValues thread = threads.isEmpty() ? new ThreadValues() : threads.pop();
            thread.run(work);
            thread.signals.clear();
            threads.push(thread);
        }
    }

    /** May look into the packages that {@link #install} opens; set before any of this is used. */
    private static MethodHandles.@Nullable Lookup trusted;

    private static final class Fields {
        static final VarHandle OWN = field(Thread.class.getName(), "threadLocals");
        static final VarHandle INHERITED = field(Thread.class.getName(), "inheritableThreadLocals");
        static final VarHandle INTERRUPTED = field(Thread.class.getName(), "interrupted");
        static final VarHandle NAME = field(Thread.class.getName(), "name");
    }

    /** Simulated threads are numbered as they are made, in each run from the same number on. */
    private static final AtomicLong NUMBERS = new AtomicLong(1);

    /** Those of threads that a program has made. */
    private static final Map<Thread, Long> OF_THREADS = Collections.synchronizedMap(new WeakHashMap<>());

    private long number;
    private String name;
    private ThreadSignals signals;
    private @Nullable Object own;
    private @Nullable Object inherited;

    public ThreadValues() {
        this(NUMBERS.getAndIncrement(), new ThreadSignals());
    }

    private ThreadValues(long number, ThreadSignals signals) {
        this.signals = signals;
        this.number = number;
        this.name = "darm-sim-" + number;
    }

    static void reset() {
        NUMBERS.set(1);
        OF_THREADS.clear();
    }

    /** The id of {@code thread} in a world: that of a carrier would tell how many threads the JVM has made. */
    static long id(Thread thread) {
        return thread instanceof WorldThread carrier
                ? carrier.number()
                : OF_THREADS.computeIfAbsent(thread, _ -> NUMBERS.getAndIncrement());
    }

    /** Those of a thread that was made and is not started: what it has inherited from its maker. */
    static ThreadValues of(Thread thread, ThreadSignals signals) {
        ThreadValues values = new ThreadValues(id(thread), signals);
        values.name = thread.getName();
        values.inherited = Fields.INHERITED.get(thread);
        return values;
    }

    /** The flag of a thread that is not started, whatever its class makes of the methods. */
    static boolean isInterrupted(Thread thread) {
        return (boolean) Fields.INTERRUPTED.getVolatile(thread);
    }

    static void setInterrupted(Thread thread, boolean flag) {
        Fields.INTERRUPTED.setVolatile(thread, flag);
    }

    /** Does {@code work} as this thread. */
    public void run(Runnable work) {
        exchange();
        try {
            work.run();
        } finally {
            exchange();
        }
    }

    private void exchange() {
        Thread carrier = Thread.currentThread();
        if (carrier instanceof WorldThread ours) {
            number = ours.carry(number);
            signals = ours.carry(signals);
            // setName would call the system twice a step
            name = (String) Fields.NAME.getAndSet(carrier, name);
        }
        own = Fields.OWN.getAndSet(carrier, own);
        inherited = Fields.INHERITED.getAndSet(carrier, inherited);
    }

    /** A private field of a class of the JDK. */
    static VarHandle field(String type, String name) {
        try {
            Class<?> owner = Class.forName(type, false, null);
            return within(owner).unreflectVarHandle(owner.getDeclaredField(name));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this JDK's " + type + " is made otherwise than known", e);
        }
    }

    /** The value of a hidden field of the JDK, in {@code owner} or static. Also in {@code java.lang.invoke}, which allows no lookup {@link #within} it. */
    static Object hidden(Class<?> type, String name, @Nullable Object owner) {
        try {
            Field field = type.getDeclaredField(name);
            Objects.requireNonNull(trusted, "the agent")
                    .findVirtual(Field.class, "setAccessible", MethodType.methodType(void.class, boolean.class))
                    .invokeExact(field, true);
            return field.get(owner);
        } catch (Throwable e) {
            throw new IllegalStateException("this JDK's " + type.getName() + " is made otherwise than known", e);
        }
    }

    static MethodHandles.Lookup within(Class<?> type) throws IllegalAccessException {
        return MethodHandles.privateLookupIn(type, Objects.requireNonNull(trusted, "the agent"));
    }

    /** Opens packages of the JDK to a class in a loader of its own: opened to the class path, an application would be allowed in its tests what it is not in production. */
    static void install(Instrumentation instrumentation) throws ReflectiveOperationException {
        MethodTypeDesc lookup = MethodTypeDesc.of(ConstantDescs.CD_MethodHandles_Lookup);
        byte[] bytes = ClassFile.of()
                .build(
                        ClassDesc.of("Key"),
                        type -> type.withFlags(ClassFile.ACC_PUBLIC)
                                .withMethodBody(
                                        "lookup",
                                        lookup,
                                        ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC,
                                        code -> code.invokestatic(ConstantDescs.CD_MethodHandles, "lookup", lookup)
                                                .areturn()));
        Class<?> key = new ClassLoader(null) {
            Class<?> defined() {
                return defineClass("Key", bytes, 0, bytes.length);
            }
        }.defined();
        Set<Module> to = Set.of(key.getModule());
        instrumentation.redefineModule(
                Thread.class.getModule(),
                Set.of(),
                Map.of(),
                Map.of(
                        "java.lang",
                        to,
                        "java.lang.invoke",
                        to,
                        "jdk.internal.util",
                        to,
                        "java.util.concurrent",
                        to,
                        "java.net",
                        to),
                Set.of(),
                Map.of());
        trusted = (MethodHandles.Lookup) key.getMethod("lookup").invoke(null);
    }
}
