package dev.darm.sim.weave;

import dev.darm.sim.weave.JdkChange.Kind;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Leads calls within the JDK to this package, where to redirect its callers would not do: a subclass may call the method by {@code super}, or the JDK calls it
 * itself. Unlike {@link JdkClasses} these classes are changed only when something loads them, so a JVM that does without them pays nothing.
 */
final class JdkCalls implements ClassFileTransformer {

    /** By the internal name of the class. */
    static final Map<String, List<JdkChange>> CHANGES = new HashMap<>();

    private static final Map<String, MethodHandle> STAND_INS = new ConcurrentHashMap<>();

    /** Every JVM has it loaded, and hardly any needs it changed. */
    private static final String ON_DEMAND = "java/lang/NoClassDefFoundError";

    /** Set before any class is changed. */
    private static @Nullable Instrumentation installed;

    static {
        waits();
        parallelWork();
        numbers();
        machine();
        change(ON_DEMAND).add(Kind.START, "<init>(Ljava/lang/String;)", "LostClasses.missed");
    }

    private static void waits() {
        change("java/util/concurrent/CyclicBarrier")
                .add(Kind.CALL, "lock(", "Instances.lock")
                .add(Kind.CALL_WITH_CALLER, "await(", "Meetings.awaitParties")
                .add(Kind.CALL_WITH_CALLER, "awaitNanos(", "Meetings.awaitPartiesFor");
        change("java/util/concurrent/Phaser$QNode")
                .add(Kind.CALL, "nanoTime(", "Seam$Systems.nanoTime")
                .add(Kind.CALL, "park(", "Meetings.awaitPhase")
                .add(Kind.CALL, "parkNanos(", "Meetings.awaitPhaseFor");
        change("java/util/concurrent/Exchanger")
                .add(Kind.BODY, "exchange(Ljava/lang/Object;)", "Meetings.exchange")
                .add(Kind.BODY, "exchange(Ljava/lang/Object;J", "Meetings.exchangeWithin");
        change("java/util/concurrent/SubmissionPublisher").add(Kind.CALL, "lock(", "Instances.lock");
        change("java/util/concurrent/SubmissionPublisher$BufferedSubscription")
                .add(Kind.CALL, "execute(", "Meetings.publish")
                .add(Kind.CALL, "helpAsyncBlocker(", "Meetings.helpNobody")
                .add(Kind.CALL, "nanoTime(", "Seam$Systems.nanoTime")
                .add(Kind.CALL, "park(", "Meetings.awaitRoom")
                .add(Kind.CALL, "parkNanos(", "Meetings.awaitRoomFor");
    }

    /** These tasks would hand parts of themselves to threads of the JVM, as many as the real machine has cores. */
    private static void parallelWork() {
        change("java/util/concurrent/ConcurrentHashMap$BulkTask").add(Kind.VALUE, "batch", "Forks.noParts");
        change("java/util/ArraysParallelSortHelpers$FJObject$Sorter").add(Kind.VALUE, "gran", "Forks.onePart");
        for (String kind : List.of("", "Int", "Long", "Double"))
            change("java/util/ArrayPrefixHelpers$".concat(kind).concat("CumulateTask"))
                    .add(Kind.VALUE, "threshold", "Forks.onePart");
    }

    private static void numbers() {
        change("java/lang/Thread$ThreadNumbering").add(Kind.BODY, "next(", "Numbering.nextThread");
        change("java/util/concurrent/Executors$DefaultThreadFactory")
                .add(Kind.BODY, "newThread(", "Numbering.newThread");
        change("java/util/logging/LogRecord")
                .add(Kind.CALL, "getAndIncrement(", "Numbering.nextRecord")
                .add(Kind.CALL, "threadId(", "Instances.threadId");
        change("java/rmi/server/UID")
                .add(Kind.VALUE, "<init>()", "unique", "Numbering.uniqueOfUid")
                .add(Kind.VALUE, "<init>()", "time", "Numbering.timeOfUid")
                .add(Kind.VALUE, "<init>()", "count", "Numbering.countOfUid");
    }

    private static void machine() {
        change("java/lang/ProcessHandleImpl")
                .add(Kind.BODY, "toString(", "OwnProcess.text")
                .add(Kind.BODY, "info(", "OwnProcess.info");
        change("java/net/NetworkInterface")
                .add(Kind.CALL, "getAll(", "NetworkCards.all")
                .add(Kind.CALL, "getByName0(", "NetworkCards.named")
                .add(Kind.CALL, "getByIndex0(", "NetworkCards.numbered")
                .add(Kind.CALL, "getByInetAddress0(", "NetworkCards.having")
                .add(Kind.CALL, "isUp0(", "NetworkCards.isUp")
                .add(Kind.CALL, "isLoopback0(", "NetworkCards.isLoopback")
                .add(Kind.CALL, "isP2P0(", "NetworkCards.isNot")
                .add(Kind.CALL, "supportsMulticast0(", "NetworkCards.isNot")
                .add(Kind.CALL, "getMTU0(", "NetworkCards.mtu")
                .add(Kind.CALL, "getMacAddr0(", "NetworkCards.hardwareAddress");
    }

    private record Changes(List<JdkChange> all) {
        Changes add(Kind kind, String member, String standIn) {
            return add(kind, "", member, standIn);
        }

        Changes add(Kind kind, String within, String member, String standIn) {
            all.add(new JdkChange(kind, within, member, standIn));
            return this;
        }
    }

    private static Changes change(String type) {
        List<JdkChange> all = new ArrayList<>();
        CHANGES.put(type, all);
        return new Changes(all);
    }

    static void install(Instrumentation instrumentation) {
        installed = instrumentation;
        // it stays: a library of mocks changes a class anew from its first bytes
        instrumentation.addTransformer(new JdkCalls(), true);
        // another agent may have loaded some
        for (Class<?> type : instrumentation.getInitiatedClasses(null)) {
            String name = type.getName().replace('.', '/');
            if (CHANGES.containsKey(name) && !name.equals(ON_DEMAND)) changeNow(type);
        }
    }

    static void changeNow(Class<?> loaded) {
        try {
            Objects.requireNonNull(installed, "the agent").retransformClasses(loaded);
        } catch (UnmodifiableClassException e) {
            throw new IllegalStateException("this JDK does not let " + loaded.getName() + " be changed", e);
        }
    }

    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader,
            @Nullable String name,
            @Nullable Class<?> redefined,
            @Nullable ProtectionDomain domain,
            byte[] bytes) {
        if (loader != null || name == null || !(CHANGES.get(name) instanceof List<JdkChange> changes)) return null;
        try {
            // by files: to load a class that new frames name might load this one within itself
            ClassFile classFile = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(
                    ClassHierarchyResolver.ofResourceParsing(ClassLoader.getPlatformClassLoader())));
            byte[] changed = bytes;
            for (JdkChange change : changes)
                changed = classFile.transformClass(classFile.parse(changed), change.transform());
            return changed;
        } catch (RuntimeException e) {
            Weaver.halt(name, e);
            throw e;
        }
    }

    /** @param name of a class of this package, a dot, and that of a static method which it has once */
    static MethodHandle standIn(String name) {
        MethodHandle known = STAND_INS.get(name);
        if (known == null) STAND_INS.put(name, known = find(name));
        return known;
    }

    private static MethodHandle find(String name) {
        int dot = name.indexOf('.');
        try {
            Class<?> owner = Class.forName(JdkCalls.class.getPackageName() + "." + name.substring(0, dot));
            List<Method> named = Stream.of(owner.getDeclaredMethods())
                    .filter(method -> method.getName().equals(name.substring(dot + 1)))
                    .toList();
            if (named.size() != 1) throw new NoSuchMethodException(named.size() + " methods are named " + name);
            return MethodHandles.lookup().unreflect(named.getFirst());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("no stand-in " + name, e);
        }
    }
}
