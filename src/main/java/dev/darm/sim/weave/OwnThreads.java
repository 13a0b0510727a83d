package dev.darm.sim.weave;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Classes that extend {@link Thread}. A call of {@code start} or {@code join} names such a class, so its file is read to see where that leads. */
final class OwnThreads {

    static final String THREAD = "java/lang/Thread";

    private static final List<String> NAMES = List.of("start", "join", "isAlive", "getId", "threadId");
    private static final Set<String> METHODS = Set.of(
            "start()V", "join()V", "join(J)V", "join(Ljava/time/Duration;)Z", "isAlive()Z", "getId()J", "threadId()J");
    private static final Map<String, Boolean> KNOWN = new ConcurrentHashMap<>();

    private OwnThreads() {}

    /** Whether a class with this pool calls a method of Thread by the name of another class. */
    static boolean any(ConstantPool pool) {
        if (!pool.names(NAMES)) return false;
        for (int i = 1; i < pool.count(); i++) {
            if (pool.tag(i) != ConstantPool.METHOD) continue;
            int method = pool.second(i);
            if (inherits(
                    pool.text(pool.first(pool.first(i))),
                    pool.text(pool.first(method)) + pool.text(pool.second(method)))) return true;
        }
        return false;
    }

    /** Whether {@code method}, a name with its descriptor, is one that a world replaces, and {@code owner} has it from Thread. */
    static boolean inherits(String owner, String method) {
        if (!METHODS.contains(method) || owner.startsWith("java/")) return false;
        Boolean known = KNOWN.get(owner + "." + method);
        if (known == null) KNOWN.put(owner + "." + method, known = read(owner, method));
        return known;
    }

    private static boolean read(String owner, String method) {
        try (InputStream file = OwnThreads.class.getResourceAsStream("/" + owner + ".class")) {
            if (file == null) return false;
            ClassModel type = ClassFile.of().parse(file.readAllBytes());
            if (type.methods().stream()
                    .anyMatch(own -> method.equals(
                            own.methodName().stringValue() + own.methodType().stringValue()))) return false;
            String parent = type.superclass().map(ClassEntry::asInternalName).orElse("");
            return parent.equals(THREAD) || inherits(parent, method);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
