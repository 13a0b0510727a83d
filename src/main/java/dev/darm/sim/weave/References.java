package dev.darm.sim.weave;

import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** References to instance methods, such as {@code CompletableFuture::join}, which lead to {@link Instances} as calls do, and to constructors of pools, timers, generators and dates. */
final class References {

    private static final ClassDesc INSTANCES = ClassDesc.of("dev.darm.sim.weave.Instances");

    private static final ClassDesc HANDING_OVER = ClassDesc.of("java.util.concurrent.SynchronousQueue");

    private static final ClassDesc CHANCES = ClassDesc.of("dev.darm.sim.weave.Chances");

    /** The methods of {@link Chances} in place of constructors without arguments, by the descriptors of their classes. */
    private static final Map<String, String> MADE = Map.of(
            "Ljava/util/Random;", "random",
            "Ljava/util/SplittableRandom;", "splittable",
            "Ljava/security/SecureRandom;", "secure",
            "Ljava/util/Date;", "date");

    private References() {}

    /** Whether a lambda refers to a method that is replaced. */
    static boolean any(InvokeDynamicInstruction lambda) {
        return lambda.bootstrapArgs().stream().anyMatch(argument -> replacement(argument) != null);
    }

    static DynamicCallSiteDesc redirected(InvokeDynamicInstruction lambda) {
        ConstantDesc[] arguments = lambda.bootstrapArgs().stream()
                .map(argument -> replacement(argument) instanceof ConstantDesc other ? other : argument)
                .toArray(ConstantDesc[]::new);
        MethodTypeDesc captured = lambda.typeSymbol();
        // a receiver that is bound, as in queue::put, must have the very type that the static method takes
        for (ConstantDesc argument : lambda.bootstrapArgs())
            if (captured.parameterCount() > 0
                    && replacement(argument) instanceof DirectMethodHandleDesc method
                    && method.owner().equals(INSTANCES))
                captured =
                        captured.changeParameterType(0, method.invocationType().parameterType(0));
        return DynamicCallSiteDesc.of(lambda.bootstrapMethod(), lambda.name().stringValue(), captured, arguments);
    }

    private static @Nullable ConstantDesc replacement(ConstantDesc argument) {
        if (!(argument instanceof DirectMethodHandleDesc method)) return null;
        if (method.kind() == DirectMethodHandleDesc.Kind.CONSTRUCTOR) return constructor(method);
        boolean ofInstance = method.kind() == DirectMethodHandleDesc.Kind.VIRTUAL
                || method.kind() == DirectMethodHandleDesc.Kind.INTERFACE_VIRTUAL;
        if (!ofInstance || !method.owner().isClassOrInterface()) return null;
        String owner = method.owner().descriptorString();
        String receiver = Instances.receiver(
                owner.substring(1, owner.length() - 1), method.methodName() + method.lookupDescriptor());
        if (receiver == null || isPlainOffer(method) || method.owner().equals(ConstantDescs.CD_Class)) return null;
        MethodTypeDesc type = MethodTypeDesc.ofDescriptor(method.lookupDescriptor())
                .insertParameterTypes(0, ClassDesc.ofInternalName(receiver));
        return MethodHandleDesc.ofMethod(DirectMethodHandleDesc.Kind.STATIC, INSTANCES, method.methodName(), type);
    }

    /** One without a time neither waits nor hands over, and a serialized reference to it can be read only as it was. */
    private static boolean isPlainOffer(DirectMethodHandleDesc method) {
        return method.methodName().equals("offer")
                && method.invocationType().parameterCount() == 2
                && !method.owner().equals(HANDING_OVER);
    }

    private static @Nullable ConstantDesc constructor(DirectMethodHandleDesc method) {
        String owner = method.owner().descriptorString();
        String factory = MADE.get(owner);
        if (factory != null && method.lookupDescriptor().equals("()V"))
            return MethodHandleDesc.ofMethod(
                    DirectMethodHandleDesc.Kind.STATIC, CHANCES, factory, MethodTypeDesc.of(method.owner()));
        ClassDesc own = Weaver.POOLS.get(owner.substring(1, owner.length() - 1));
        if (own == null) return null;
        return MethodHandleDesc.ofConstructor(
                own,
                MethodTypeDesc.ofDescriptor(method.lookupDescriptor())
                        .parameterList()
                        .toArray(ClassDesc[]::new));
    }
}
