package dev.darm.sim.weave;

import static dev.darm.sim.weave.Hooks.LEAKS;
import static dev.darm.sim.weave.Hooks.LOGGER;
import static dev.darm.sim.weave.Hooks.SEAM;
import static dev.darm.sim.weave.Hooks.SWAP;
import static java.lang.constant.ConstantDescs.CD_long;
import static java.lang.constant.ConstantDescs.CD_void;

import dev.darm.sim.weave.Hooks.Hook;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.Superclass;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.ConstantInstruction.LoadConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Points a class's ways out of the world at {@link Seam} while it is loaded.
 *
 * <p>Calls of static methods are redirected in the constant pool ({@link CallTable}), which leaves the code as it is and
 * reaches method references too. Only the few classes that construct a generator, wait on a latch or a future, start a
 * thread or enter a monitor ({@link MonitorEntries}) have code rewritten, those with {@link Hooks}, and an application's loops ({@link LoopTurns}).
 */
final class Weaver implements ClassFileTransformer {

    private static final ClassDesc ENTROPY = ClassDesc.of("dev.darm.sim.weave.Entropy");
    private static final ClassDesc COUNTERS = ClassDesc.of("dev.darm.sim.weave.Counters");
    private static final ClassDesc INSTANCES = ClassDesc.of("dev.darm.sim.weave.Instances");
    private static final ClassDesc HOSTS = ClassDesc.of("dev.darm.sim.weave.Facts$Hosts");

    /** Constructors without arguments that take a number of the world instead: from Seam a seed, else the time. */
    private static final Map<String, ClassDesc> SEEDED = Map.of(
            "java/util/SplittableRandom.<init>()V",
            SEAM,
            "java/util/Date.<init>()V",
            ClassDesc.of("dev.darm.sim.weave.Calendars"));

    private static final Set<String> SECURE_CONSTRUCTORS =
            Set.of("java/security/SecureRandom.<init>()V", "java/security/SecureRandom.<init>([B)V");

    private static final ClassDesc EXECUTOR = ClassDesc.of("java.util.concurrent.Executor");

    /** Thread pools, timers and their tasks that keep to a world, by the internal names of those in whose place they are made. */
    static final Map<String, ClassDesc> POOLS = Map.of(
            "java/util/concurrent/ThreadPoolExecutor",
            ClassDesc.of("dev.darm.sim.weave.WorldPool"),
            "java/util/concurrent/ScheduledThreadPoolExecutor",
            ClassDesc.of("dev.darm.sim.weave.WorldTimedPool"),
            "java/util/concurrent/ForkJoinPool",
            ClassDesc.of("dev.darm.sim.weave.WorldForkPool"),
            "java/util/concurrent/RecursiveAction",
            ClassDesc.of("dev.darm.sim.weave.Forks$Action"),
            "java/util/concurrent/RecursiveTask",
            ClassDesc.of("dev.darm.sim.weave.Forks$Task"),
            "java/util/Timer",
            ClassDesc.of("dev.darm.sim.weave.WorldTimer"),
            "java/util/TimerTask",
            ClassDesc.of("dev.darm.sim.weave.WorldTimerTask"));

    private static final Set<String> STAGES =
            Set.of("java/util/concurrent/CompletableFuture", "java/util/concurrent/CompletionStage");

    /** The class of {@code scala.concurrent.ExecutionContext.global}, a pool that is made once for the JVM. */
    private static final String GLOBAL_CONTEXT = "scala/concurrent/impl/ExecutionContextImpl$$anon$3";

    /** The extensions of Akka that make the managers of its sockets. */
    private static final Set<String> IO = Set.of("akka/io/TcpExt", "akka/io/UdpExt", "akka/io/UdpConnectedExt");

    private static final Set<String> MANAGERS =
            Set.of("akka/io/TcpManager", "akka/io/UdpManager", "akka/io/UdpConnectedManager");

    private static final ClassDesc KEPT = ClassDesc.of("dev.darm.sim.weave.Kept");

    /** Keeps what it has read of the classes' parents, which new stack map frames need. */
    private static final ClassFile CLASS_FILE = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(
            ClassHierarchyResolver.ofResourceParsing(Weaver.class.getClassLoader())
                    .orElse(ClassHierarchyResolver.defaultResolver())
                    .cached(ConcurrentHashMap::new)));

    /** Never touched: the JDK, this package, and what runs or builds the tests. */
    private static final List<String> LEFT_ALONE = List.of(
            "java/",
            "javax/",
            "jdk/",
            "sun/",
            "com/sun/",
            "dev/darm/sim/weave/",
            "dev/darm/sim/engine/",
            "org/junit/",
            "org/apache/maven/",
            "org/opentest4j/",
            "org/jacoco/",
            "net/jqwik/",
            "org/assertj/",
            "org/awaitility/",
            // names of classes, which outlive a run: drawn from its seed, the next run would define them again
            "net/bytebuddy/utility/RandomString",
            "ch/qos/logback/",
            "org/slf4j/");

    private static final List<String> AKKA = List.of("akka/", "scala/");

    private static final String CHANCE = "dev/darm/sim/weave/Seam$Maths";
    private static final String IDENTITIES = "dev/darm/sim/weave/Seam$Uuids";

    /** The clocks that a class may look at while it is initialised, as calls of them were redirected. */
    private static final Set<String> CLOCKS =
            Set.of("dev/darm/sim/weave/Seam$Systems", "dev/darm/sim/weave/Seam$Instants");

    /** The calls there that {@link Kept} has too. */
    private static final Set<String> KEPT_CALLS =
            Set.of("random", "randomUUID", "nanoTime", "currentTimeMillis", "now");

    /** Classes that mention one of these are looked at in detail. */
    private static final Set<String> SOUGHT = new TreeSet<>(Set.of(
            "java/util/Random",
            "java/util/SplittableRandom",
            "java/util/Date",
            "java/security/SecureRandom",
            "java/net/InetSocketAddress",
            CHANCE,
            IDENTITIES,
            "java/util/concurrent/CompletionStage",
            "java/util/concurrent/atomic/AtomicLong",
            "java/util/concurrent/atomic/AtomicInteger"));

    static {
        SOUGHT.addAll(Instances.owners());
        SOUGHT.addAll(Refused.owners());
        SOUGHT.addAll(POOLS.keySet());
    }

    private final CallTable calls = new CallTable(Seam.STAND_INS);
    private final @Nullable String wovenJar;

    Weaver() {
        this(null);
    }

    /** @param wovenJar the name of the file of a {@link WovenJar}, whose classes are left as they are */
    Weaver(@Nullable String wovenJar) {
        this.wovenJar = wovenJar == null ? null : "/" + wovenJar;
    }

    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader,
            @Nullable String name,
            @Nullable Class<?> redefined,
            @Nullable ProtectionDomain domain,
            byte[] bytes) {
        if (loader == null || name == null || Origin.begins(name, LEFT_ALONE) && !name.equals(LOGGER)) return null;
        if (wovenJar != null && Origin.path(domain).endsWith(wovenJar)) return null;
        ClassLoader outer = Heirs.weaveFor(loader);
        try {
            if (name.equals(LOGGER)) return weave(name, bytes, Origin.LIBRARY);
            Origin origin = Origin.of(name, domain);
            boolean application = origin == Origin.APPLICATION;
            boolean foreign = origin == Origin.TESTS || application && !name.startsWith("dev/darm/");
            ConstantPool pool = new ConstantPool(calls.redirect(Renaming.of(bytes)));
            byte[] redirected = HighestCases.any(pool) ? HighestCases.weave(pool.bytes) : pool.bytes;
            if (foreign)
                redirected =
                        ReadJournals.weave(CLASS_FILE, OwnInitialisers.weave(CLASS_FILE, loader, name, redirected));
            if (redirected != pool.bytes) pool = new ConstantPool(redirected);
            byte[] woven = needsCode(name, pool, origin) ? weave(name, redirected, origin) : redirected;
            if (MonitorEntries.any(pool)) woven = MonitorEntries.weave(woven);
            // DARM's own loops are known to end, and some of them are all that its speed rests on
            if (foreign && LoopTurns.any(pool)) woven = LoopTurns.weave(woven);
            if (Initialisers.any(loader, name, pool, foreign)) woven = Initialisers.weave(woven);
            return woven == bytes ? null : woven;
        } catch (RuntimeException | LinkageError e) {
            halt(name, e);
            throw e;
        } finally {
            Heirs.weaveFor(outer);
        }
    }

    /** Ends the JVM, which would swallow the {@code failure} and load the class as it is: a leak that nobody sees. */
    static void halt(String name, Throwable failure) {
        System.err.println("darm agent: cannot weave " + name + ": " + failure);
        failure.printStackTrace();
        Runtime.getRuntime().halt(70);
    }

    private static boolean needsCode(String name, ConstantPool pool, Origin origin) {
        if (name.equals(GLOBAL_CONTEXT) || Hooks.any(name) || IO.contains(name)) return true;
        return pool.mentions(SOUGHT, Instances.NAMES)
                || Heirs.any(pool)
                || StaticWrites.any(pool, origin)
                || origin == Origin.APPLICATION && pool.mentions(CLOCKS, SoughtNames.NONE);
    }

    private static byte[] weave(String name, byte[] bytes, Origin origin) {
        ClassModel model = CLASS_FILE.parse(bytes);
        if (name.equals(GLOBAL_CONTEXT))
            return CLASS_FILE.transformClass(
                    model,
                    ClassTransform.ACCEPT_ALL
                            .andThen(ClassTransform.endHandler(Weaver::addExecute))
                            .andThen(ClassTransform.endHandler(Forks::handOver)));
        String parent = model.superclass().map(ClassEntry::asInternalName).orElse("");
        boolean extendsRandom = parent.equals("java/util/Random");
        boolean[] any = new boolean[1];
        ClassDesc pool = POOLS.get(parent);
        ClassTransform transform = (builder, element) -> {
            if (element instanceof Superclass && pool != null) {
                builder.withSuperclass(pool);
                return;
            }
            if (!(element instanceof MethodModel method) || method.code().isEmpty()) {
                builder.with(element);
                return;
            }
            String called = method.methodName().stringValue();
            Hook hook = Hooks.of(name, called);
            boolean once = called.equals("<clinit>")
                    || called.equals("<init>")
                            && name.endsWith("$")
                            && !parent.startsWith("java/util/concurrent/atomic/")
                    || name.equals("akka/stream/impl/SeqActorName$");
            // an older class cannot name a class by a constant
            boolean numbers = !once
                    && model.majorVersion() >= ClassFile.JAVA_5_VERSION
                    && (origin == Origin.APPLICATION || !called.endsWith("$lzycompute"));
            boolean concerned = hook != null
                    || method.code().orElseThrow().elementStream().anyMatch(e -> concerns(e, once, numbers, origin));
            if (!concerned) {
                builder.with(method);
                return;
            }
            any[0] = true;
            builder.transformMethod(
                    method,
                    MethodTransform.transformingCode(
                            new Rewriting(hook, once, numbers, extendsRandom, origin, name, new int[1], new int[1])));
        };
        boolean future = parent.equals("java/util/concurrent/CompletableFuture")
                && model.methods().stream()
                        .noneMatch(method -> method.methodName().equalsString("defaultExecutor"));
        byte[] woven = CLASS_FILE.transformClass(
                model, future ? transform.andThen(ClassTransform.endHandler(Weaver::addExecutor)) : transform);
        return any[0] || future ? woven : bytes;
    }

    /**
     * Adds a default executor to a class of futures. So the work that they do asynchronously without naming an executor
     * is work of the machine.
     */
    private static void addExecutor(ClassBuilder type) {
        type.withMethodBody(
                "defaultExecutor",
                MethodTypeDesc.of(EXECUTOR),
                ClassFile.ACC_PUBLIC,
                code -> code.aload(0)
                        .invokespecial(
                                ClassDesc.of("java.util.concurrent.CompletableFuture"),
                                "defaultExecutor",
                                MethodTypeDesc.of(EXECUTOR))
                        .invokestatic(SEAM, "executor", MethodTypeDesc.of(EXECUTOR, EXECUTOR))
                        .areturn());
    }

    /** Adds a method {@code execute} to a pool, by which a machine's work stays the machine's. */
    private static void addExecute(ClassBuilder type) {
        MethodTypeDesc work = MethodTypeDesc.of(CD_void, ClassDesc.of("java.lang.Runnable"));
        type.withMethodBody("execute", work, ClassFile.ACC_PUBLIC, code -> {
            Label real = code.newLabel();
            code.aload(0)
                    .invokestatic(SEAM, "executor", MethodTypeDesc.of(EXECUTOR, EXECUTOR))
                    .aload(0)
                    .if_acmpeq(real)
                    .aload(0)
                    .invokestatic(SEAM, "executor", MethodTypeDesc.of(EXECUTOR, EXECUTOR))
                    .aload(1)
                    .invokeinterface(EXECUTOR, "execute", work)
                    .return_()
                    .labelBinding(real)
                    .aload(0)
                    .aload(1)
                    .invokespecial(ClassDesc.of("java.util.concurrent.ForkJoinPool"), "execute", work)
                    .return_();
        });
    }

    private static boolean concerns(CodeElement element, boolean once, boolean numbers, Origin origin) {
        boolean application = origin == Origin.APPLICATION;
        return switch (element) {
            case InvokeInstruction call when isWithinAkka(call) -> false;
            case InvokeInstruction call ->
                once && (isNewCounter(call) || application && isSeededRandom(call) || isKept(call, application))
                        || instance(call) != null
                        || Refused.reason(call) != null
                        || isCommon(call)
                        || isStartOfParent(call)
                        || pool(call) != null
                        || isNewRandom(call)
                        || isNamedPlace(call)
                        || SEEDED.containsKey(signature(call))
                        || isNewSecureRandom(call);
            case InvokeDynamicInstruction lambda -> References.any(lambda);
            case NewObjectInstruction made -> made.className().asInternalName().equals("java/security/SecureRandom");
            case FieldInstruction field -> numbers && StaticWrites.is(field, origin);
            default -> element instanceof LoadConstantInstruction load && isManager(load);
        };
    }

    /** Most calls are such, and none of them is replaced; but any class may be a task that forks. */
    private static boolean isWithinAkka(InvokeInstruction call) {
        return Origin.begins(call.owner().asInternalName(), AKKA)
                && !call.name().equalsString("fork");
    }

    /** The class whose constructor is called in place of a pool's, also by a class that extends it; or null. */
    private static @Nullable ClassDesc pool(InvokeInstruction call) {
        return call.opcode() == Opcode.INVOKESPECIAL && call.name().equalsString("<init>")
                ? POOLS.get(call.owner().asInternalName())
                : null;
    }

    /** Whether a future is told to go on asynchronously without an executor. */
    private static boolean isCommon(InvokeInstruction call) {
        return STAGES.contains(call.owner().asInternalName())
                && call.opcode() != Opcode.INVOKESTATIC
                && call.name().stringValue().endsWith("Async")
                && !call.type().stringValue().contains("Ljava/util/concurrent/Executor;");
    }

    /** In a world the same method is called that takes an executor behind the rest. */
    private static void onCommon(CodeBuilder code, InvokeInstruction call) {
        Label real = code.newLabel();
        Label end = code.newLabel();
        ClassDesc owner = call.owner().asSymbol();
        MethodTypeDesc type = call.typeSymbol();
        MethodTypeDesc longer = type.insertParameterTypes(type.parameterCount(), EXECUTOR);
        String name = call.name().stringValue();
        code.invokestatic(SEAM, "common", MethodTypeDesc.of(EXECUTOR)).ifnull(real);
        code.invokestatic(SEAM, "common", MethodTypeDesc.of(EXECUTOR));
        if (call.isInterface()) code.invokeinterface(owner, name, longer);
        else code.invokevirtual(owner, name, longer);
        code.goto_(end).labelBinding(real).with(call).labelBinding(end);
    }

    private static boolean isManager(LoadConstantInstruction load) {
        return load.constantEntry() instanceof ClassEntry entry && MANAGERS.contains(entry.asInternalName());
    }

    private static String signature(InvokeInstruction call) {
        return call.owner().asInternalName() + "." + call.name().stringValue()
                + call.type().stringValue();
    }

    /** The class of the receiver by which the call is replaced by one of {@link Instances}, or null. */
    private static @Nullable String instance(InvokeInstruction call) {
        if (call.opcode() != Opcode.INVOKEVIRTUAL && call.opcode() != Opcode.INVOKEINTERFACE) return null;
        return Instances.receiver(
                call.owner().asInternalName(),
                call.name().stringValue() + call.type().stringValue());
    }

    /** Whether a socket's address is made of a host name, which the JDK would look up. */
    private static boolean isNamedPlace(InvokeInstruction call) {
        return call.opcode() == Opcode.INVOKESPECIAL
                && signature(call).equals("java/net/InetSocketAddress.<init>(Ljava/lang/String;I)V");
    }

    private static void onNamedPlace(CodeBuilder code, InvokeInstruction call) {
        ClassDesc address = ClassDesc.of("java.net.InetAddress");
        inWorld(
                code,
                call,
                () -> code.swap()
                        .invokestatic(HOSTS, "sought", MethodTypeDesc.of(address, ConstantDescs.CD_String))
                        .swap()
                        .invokespecial(
                                call.owner().asSymbol(),
                                "<init>",
                                MethodTypeDesc.of(CD_void, address, ConstantDescs.CD_int)));
    }

    /** Writes {@code call} for outside of a world, and has {@code instead} write what is done in one. */
    private static void inWorld(CodeBuilder code, InvokeInstruction call, Runnable instead) {
        Label real = code.newLabel();
        Label end = code.newLabel();
        code.invokestatic(SEAM, "simulated", MethodTypeDesc.of(ConstantDescs.CD_boolean))
                .ifeq(real);
        instead.run();
        code.goto_(end).labelBinding(real).with(call).labelBinding(end);
    }

    private static boolean isNewRandom(InvokeInstruction call) {
        return call.opcode() == Opcode.INVOKESPECIAL && signature(call).equals("java/util/Random.<init>()V");
    }

    private static boolean isSeededRandom(InvokeInstruction call) {
        return call.opcode() == Opcode.INVOKESPECIAL && signature(call).equals("java/util/Random.<init>(J)V");
    }

    private static boolean isStartOfParent(InvokeInstruction call) {
        return call.opcode() == Opcode.INVOKESPECIAL && signature(call).equals(Heirs.THREAD + ".start()V");
    }

    private static boolean isNewSecureRandom(InvokeInstruction call) {
        return call.opcode() == Opcode.INVOKESPECIAL && SECURE_CONSTRUCTORS.contains(signature(call));
    }

    /** In place of {@code super()} in a class that extends {@code SecureRandom}. */
    private static void onSecureParent(CodeBuilder code, InvokeInstruction call) {
        ClassDesc source = ClassDesc.of("java.security.SecureRandomSpi");
        ClassDesc provider = ClassDesc.of("java.security.Provider");
        inWorld(code, call, () -> {
            if (call.typeSymbol().parameterCount() > 0) code.pop();
            code.invokestatic(ENTROPY, "source", MethodTypeDesc.of(source))
                    .invokestatic(ENTROPY, "provider", MethodTypeDesc.of(provider))
                    .invokespecial(call.owner().asSymbol(), "<init>", MethodTypeDesc.of(CD_void, source, provider));
        });
    }

    /** Whether a class that is being initialised asks for chance or the time, and so keeps it. */
    private static boolean isKept(InvokeInstruction call, boolean application) {
        String owner = call.owner().asInternalName();
        return (owner.equals(CHANCE) || owner.equals(IDENTITIES) || application && CLOCKS.contains(owner))
                && KEPT_CALLS.contains(call.name().stringValue());
    }

    private static boolean isNewCounter(InvokeInstruction call) {
        String owner = call.owner().asInternalName();
        return call.opcode() == Opcode.INVOKESPECIAL
                && call.name().equalsString("<init>")
                && (owner.equals("java/util/concurrent/atomic/AtomicLong")
                        || owner.equals("java/util/concurrent/atomic/AtomicInteger"));
    }

    /**
     * @param kept how many calls were led to {@link Kept}
     * @param unmade how many objects of {@link Entropy} wait for their constructor; with none, that of {@code SecureRandom} is the parent's
     */
    private record Rewriting(
            @Nullable Hook hook,
            boolean once,
            boolean numbers,
            boolean extendsRandom,
            Origin origin,
            String type,
            int[] kept,
            int[] unmade)
            implements CodeTransform {

        @Override
        public void atStart(CodeBuilder code) {
            if (hook != null) hook.atStart(code);
        }

        @Override
        public void accept(CodeBuilder code, CodeElement element) {
            boolean application = origin == Origin.APPLICATION;
            switch (element) {
                case InvokeInstruction call
                when hook == Hook.MAILBOX && call.name().equalsString("processAllSystemMessages") ->
                    Hooks.unlessTheStepEnds(code, call);
                case InvokeInstruction call
                when once && isNewCounter(call) -> {
                    ClassDesc type = call.owner().asSymbol();
                    code.with(call).invokestatic(COUNTERS, "made", MethodTypeDesc.of(type, type));
                }
                case InvokeInstruction call
                when once && isKept(call, application) ->
                    code.ldc(type)
                            .loadConstant(kept[0]++)
                            .invokestatic(
                                    KEPT,
                                    call.name().stringValue(),
                                    call.typeSymbol()
                                            .insertParameterTypes(0, ConstantDescs.CD_String, ConstantDescs.CD_int));
                case InvokeInstruction call
                when once && application && isSeededRandom(call) && !extendsRandom -> {
                    ClassDesc type = call.owner().asSymbol();
                    code.dup2_x2().with(call).invokestatic(COUNTERS, "seeded", MethodTypeDesc.of(type, CD_long, type));
                }
                case InvokeInstruction call
                when isStartOfParent(call) ->
                    inWorld(
                            code,
                            call,
                            () -> code.invokestatic(
                                    INSTANCES,
                                    "start",
                                    MethodTypeDesc.of(CD_void, call.owner().asSymbol())));
                case InvokeInstruction call
                when isNewRandom(call) && !extendsRandom -> {
                    ClassDesc type = call.owner().asSymbol();
                    code.with(call).invokestatic(COUNTERS, "made", MethodTypeDesc.of(type, type));
                }
                case InvokeInstruction call
                when isNewRandom(call) ->
                    code.invokestatic(SEAM, "seed", MethodTypeDesc.of(CD_long))
                            .invokespecial(
                                    ClassDesc.of("java.util.Random"), "<init>", MethodTypeDesc.of(CD_void, CD_long));
                case InvokeInstruction call
                when isNewSecureRandom(call) && unmade[0] > 0 -> {
                    unmade[0]--;
                    code.invokespecial(ENTROPY, "<init>", call.typeSymbol());
                }
                case InvokeInstruction call when isNewSecureRandom(call) -> onSecureParent(code, call);
                case NewObjectInstruction made
                when made.className().asInternalName().equals("java/security/SecureRandom") -> {
                    unmade[0]++;
                    code.new_(ENTROPY);
                }
                case InvokeInstruction call
                when SEEDED.containsKey(signature(call)) -> {
                    ClassDesc source = SEEDED.getOrDefault(signature(call), SEAM);
                    code.invokestatic(source, source == SEAM ? "seed" : "millis", MethodTypeDesc.of(CD_long))
                            .invokespecial(call.owner().asSymbol(), "<init>", MethodTypeDesc.of(CD_void, CD_long));
                }
                case InvokeInstruction call
                when instance(call) instanceof String receiver ->
                    code.invokestatic(
                            INSTANCES,
                            call.name().stringValue(),
                            call.typeSymbol().insertParameterTypes(0, ClassDesc.ofInternalName(receiver)));
                case InvokeInstruction call
                when pool(call) instanceof ClassDesc own -> code.invokespecial(own, "<init>", call.typeSymbol());
                case NewObjectInstruction made
                when POOLS.get(made.className().asInternalName()) instanceof ClassDesc own -> code.new_(own);
                case InvokeInstruction call when isCommon(call) -> onCommon(code, call);
                case InvokeInstruction call when isNamedPlace(call) -> onNamedPlace(code, call);
                case InvokeDynamicInstruction lambda
                when References.any(lambda) -> code.invokedynamic(References.redirected(lambda));
                case InvokeInstruction call
                when Refused.reason(call) instanceof String reason ->
                    code.ldc(reason)
                            .invokestatic(LEAKS, "refuse", MethodTypeDesc.of(CD_void, ConstantDescs.CD_String))
                            .with(call);
                case FieldInstruction field
                when numbers && StaticWrites.is(field, origin) -> StaticWrites.announce(code, field, origin);
                case LoadConstantInstruction load
                when isManager(load) ->
                    code.with(load)
                            .invokestatic(
                                    SWAP, "manager", MethodTypeDesc.of(ConstantDescs.CD_Class, ConstantDescs.CD_Class));
                case ReturnInstruction end
                when hook != null -> {
                    hook.beforeReturn(code);
                    code.with(end);
                }
                default -> code.with(element);
            }
        }
    }
}
