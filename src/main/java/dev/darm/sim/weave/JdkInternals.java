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
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The agent's access to private fields and methods of the JDK. */
final class JdkInternals {

    /** May look into the packages that {@link #install} opens; set before any of this is used. */
    private static MethodHandles.@Nullable Lookup trusted;

    private JdkInternals() {}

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
