package dev.darm.sim.weave;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.reflect.AccessFlag;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Types that extend a thread, a future, a latch, a queue or a lock of the JDK. A call of {@code start} or {@code await} names such a type, so its file is read
 * to see where that leads.
 */
final class Heirs {

    private static final SoughtNames NAMES = SoughtNames.of(
            "start",
            "join",
            "isAlive",
            "getId",
            "threadId",
            "interrupt",
            "get",
            "await",
            "acquire",
            "acquireUninterruptibly",
            "tryAcquire",
            "take",
            "poll",
            "put",
            "offer",
            "lock",
            "lockInterruptibly",
            "tryLock",
            "newCondition",
            "orTimeout",
            "completeOnTimeout");

    /** Libraries that wait by the JDK's own names, and whose many {@code get()} are not worth the reading of their files at each start. */
    private static final List<String> PLAIN =
            List.of("java/", "javax/", "scala/", "akka/", "org/apache/pekko/", "dev/darm/sim/weave/");

    private static final Set<String> METHODS = Instances.methods(NAMES);

    /** The static methods that a thread's own class calls without naming {@code Thread}. */
    static final SoughtNames OF_THREADS =
            SoughtNames.of("sleep", "yield", "onSpinWait", "interrupted", "currentThread");

    static final String THREAD = "java/lang/Thread";
    private static final String WORKER = "java/util/concurrent/ForkJoinWorkerThread";
    private static final String FUTURE = "java/util/concurrent/Future";

    /** Stands for a method with code of its own. */
    private static final String OWN = "";

    private static final Map<String, Optional<String>> KNOWN = new ConcurrentHashMap<>();

    private static final ThreadLocal<@Nullable ClassLoader> LOADER = new ThreadLocal<>();

    private Heirs() {}

    /** Whether a class with this pool calls a method that is replaced by the name of another type. */
    static boolean any(ConstantPool pool) {
        for (int i = 1; i < pool.count(); i++) {
            if (pool.tag(i) != ConstantPool.METHOD && pool.tag(i) != ConstantPool.INTERFACE_METHOD) continue;
            int method = pool.second(i);
            if (!pool.isOneOf(pool.first(method), NAMES)) continue;
            if (receiver(
                            pool.text(pool.first(pool.first(i))),
                            pool.text(pool.first(method)) + pool.text(pool.second(method)))
                    != null) return true;
        }
        return false;
    }

    /** The type of the JDK from which {@code owner} has {@code method}, a name with its descriptor, where a world replaces that; or null. */
    static @Nullable String receiver(String owner, String method) {
        if (!METHODS.contains(method) || Origin.begins(owner, PLAIN)) return null;
        return source(owner, method)
                .filter(type -> !type.equals(OWN) && (type.equals(THREAD) || isForTheClassPath()))
                .orElse(null);
    }

    /** Says whose class the calling thread weaves from now on, and returns whose it wove. */
    static @Nullable ClassLoader weaveFor(@Nullable ClassLoader loader) {
        ClassLoader before = LOADER.get();
        LOADER.set(loader);
        return before;
    }

    /** A plug-in may have another class of that name. */
    static boolean isForTheClassPath() {
        ClassLoader loader = LOADER.get();
        return loader == null || loader == Heirs.class.getClassLoader();
    }

    /** Whether {@code owner} has {@code method}, one of {@link #OF_THREADS} with its descriptor, from {@code Thread}. */
    static boolean hasFromThread(String owner, String method) {
        return !Origin.begins(owner, PLAIN)
                && source(owner, method).filter(THREAD::equals).isPresent();
    }

    private static Optional<String> source(String owner, String method) {
        if ((owner.equals(THREAD) || owner.equals(WORKER))
                && OF_THREADS.contains(method.substring(0, method.indexOf('(')))) return Optional.of(THREAD);
        if (owner.startsWith("java/")) return Optional.ofNullable(Instances.receiver(owner, method));
        Optional<String> known = KNOWN.get(owner + "." + method);
        if (known == null) KNOWN.put(owner + "." + method, known = read(owner, method));
        return known;
    }

    private static Optional<String> read(String owner, String method) {
        try (InputStream file = Heirs.class.getResourceAsStream("/" + owner + ".class")) {
            if (file == null) return Optional.empty();
            ClassModel type = ClassFile.of().parse(file.readAllBytes());
            if (type.methods().stream()
                    .anyMatch(own -> own.code().isPresent()
                            && method.equals(own.methodName().stringValue()
                                    + own.methodType().stringValue()))) return Optional.of(OWN);
            for (ClassEntry parent : Stream.concat(type.superclass().stream(), type.interfaces().stream())
                    .toList()) {
                Optional<String> found = source(parent.asInternalName(), method);
                // behind an interface may be any code; only the futures of libraries are nearly always known by theirs
                if (found.isPresent())
                    return found.filter(source -> !type.flags().has(AccessFlag.INTERFACE) || source.equals(FUTURE));
            }
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
