package dev.darm.sim.weave;

import static java.lang.constant.ConstantDescs.CD_long;
import static java.lang.constant.ConstantDescs.CD_void;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Changes the few methods by which the JDK reads the wall clock or runs a stream in parallel for its callers: too many ways lead there to redirect each, from
 * {@code MonthDay.now()} to the date of an entry of a zip file. The JDK cannot see this package, so it knows a {@link WorldThread} as an {@code InstantSource}.
 * It also makes the immutable collections {@link Unsalted}, and brings in the {@link MethodTypeHashes}.
 */
final class JdkClasses implements ClassFileTransformer {

    private static final ClassDesc THREAD = ClassDesc.of("java.lang.Thread");
    private static final ClassDesc SOURCE = ClassDesc.of("java.time.InstantSource");

    private static final ClassTransform INSTANT = answering(
            "currentInstant",
            code -> source(code)
                    .invokeinterface(SOURCE, "instant", MethodTypeDesc.of(ClassDesc.of("java.time.Instant")))
                    .areturn());

    private static final ClassTransform SEQUENTIAL =
            answering("isParallel", code -> code.iconst_0().ireturn());

    private static final ClassTransform MILLIS =
            ClassTransform.transformingMethodBodies(JdkClasses::readsMillis, JdkClasses::withMillisOfTheWorld);

    private static final ClassTransform DATE = ClassTransform.transformingMethodBodies(
            method -> method.methodName().equalsString("writeDateComment"), JdkClasses::withDateOfTheWorld);

    /** Not {@code Date}: by that the JDK checks certificates, and those of today were not valid yet when runs begin. */
    private static final Map<String, ClassTransform> CHANGES = Map.of(
            "java/time/Clock",
            INSTANT,
            "java/util/GregorianCalendar",
            MILLIS,
            "java/util/Properties",
            DATE,
            "java/util/zip/ZipOutputStream",
            MILLIS,
            "java/util/stream/AbstractPipeline",
            SEQUENTIAL,
            MethodTypeHashes.TYPE,
            MethodTypeHashes.CHANGE);

    private JdkClasses() {}

    static void install(Instrumentation instrumentation) {
        try {
            List<Class<?>> types = new ArrayList<>();
            List<String> names = new ArrayList<>(Unsalted.SALTED);
            names.addAll(CHANGES.keySet());
            for (String name : names) types.add(Class.forName(name.replace('/', '.'), false, null));
            // it stays: a library of mocks changes a class anew from its first bytes
            instrumentation.addTransformer(new JdkClasses(), true);
            MethodTypeHashes hashes = new MethodTypeHashes();
            instrumentation.retransformClasses(types.toArray(Class<?>[]::new));
            hashes.enterAnew();
        } catch (ClassNotFoundException | UnmodifiableClassException e) {
            throw new IllegalStateException(
                    "this JDK's collections, clocks or streams are made otherwise than known", e);
        }
    }

    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader,
            @Nullable String name,
            @Nullable Class<?> redefined,
            @Nullable ProtectionDomain domain,
            byte[] bytes) {
        if (name == null) return null;
        ClassTransform change = Unsalted.SALTED.contains(name) ? Unsalted.CHANGE : CHANGES.get(name);
        if (change == null) return null;
        try {
            ClassFile classFile = ClassFile.of();
            return classFile.transformClass(classFile.parse(bytes), change);
        } catch (RuntimeException e) {
            Weaver.halt(name, e);
            throw e;
        }
    }

    /** In a world {@code method} does only what {@code answer} writes, which returns. */
    private static ClassTransform answering(String method, Consumer<CodeBuilder> answer) {
        return ClassTransform.transformingMethodBodies(
                one -> one.methodName().equalsString(method), new CodeTransform() {
                    @Override
                    public void atStart(CodeBuilder code) {
                        isInWorld(code).ifThen(answer::accept);
                    }

                    @Override
                    public void accept(CodeBuilder code, CodeElement element) {
                        code.with(element);
                    }
                });
    }

    private static boolean readsMillis(MethodModel method) {
        return method.code().stream().anyMatch(code -> code.elementStream().anyMatch(JdkClasses::isMillis));
    }

    private static boolean isMillis(CodeElement element) {
        return element instanceof InvokeInstruction call && call.name().equalsString("currentTimeMillis");
    }

    private static void withMillisOfTheWorld(CodeBuilder code, CodeElement element) {
        if (!isMillis(element)) {
            code.with(element);
            return;
        }
        Label real = code.newLabel();
        Label end = code.newLabel();
        isInWorld(code).ifeq(real);
        source(code).invokeinterface(SOURCE, "millis", MethodTypeDesc.of(CD_long));
        code.goto_(end).labelBinding(real).with(element).labelBinding(end);
    }

    private static void withDateOfTheWorld(CodeBuilder code, CodeElement element) {
        code.with(element);
        if (element instanceof InvokeInstruction call
                && call.owner().name().equalsString("java/util/Date")
                && call.name().equalsString("<init>"))
            isInWorld(code)
                    .ifThen(inWorld -> source(inWorld.dup())
                            .invokeinterface(SOURCE, "millis", MethodTypeDesc.of(CD_long))
                            .invokevirtual(call.owner().asSymbol(), "setTime", MethodTypeDesc.of(CD_void, CD_long)));
    }

    static CodeBuilder isInWorld(CodeBuilder code) {
        return thread(code).instanceOf(SOURCE);
    }

    private static CodeBuilder source(CodeBuilder code) {
        return thread(code).checkcast(SOURCE);
    }

    static CodeBuilder thread(CodeBuilder code) {
        return code.invokestatic(THREAD, "currentThread", MethodTypeDesc.of(THREAD));
    }
}
