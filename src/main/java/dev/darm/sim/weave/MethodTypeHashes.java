package dev.darm.sim.weave;

import static java.lang.constant.ConstantDescs.CD_Class;
import static java.lang.constant.ConstantDescs.CD_String;

import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The hash code of a {@link MethodType}, made of the names of its classes. The JDK makes it of their identities, which are all the same here; so its one table
 * of all method types, which each lambda and method handle is linked by, would be searched from end to end, and the longer the more the JVM has loaded.
 */
final class MethodTypeHashes {

    /** The internal name of the class that {@link JdkClasses} makes this change to. */
    static final String TYPE = "java/lang/invoke/MethodType";

    static final ClassTransform CHANGE = ClassTransform.transformingMethodBodies(
            method -> method.methodName().equalsString("hashCode"), MethodTypeHashes::byName);

    private final Set<MethodType> table;

    /** The map within the table, whose own iterator would link lambdas. */
    private final Map<Reference<MethodType>, ?> entries;

    @SuppressWarnings("unchecked")
    MethodTypeHashes() {
        table = (Set<MethodType>) JdkInternals.hidden(MethodType.class, "internTable", null);
        Object keys = JdkInternals.hidden(table.getClass(), "map", table);
        entries = (Map<Reference<MethodType>, ?>) JdkInternals.hidden(keys.getClass(), "map", keys);
    }

    /**
     * To be called right after the change, while no other thread runs. Until it returns nothing may be linked: a type that is in the table would be made a second time, and
     * differ from the first.
     */
    void enterAnew() {
        List<MethodType> all = new ArrayList<>();
        for (Reference<MethodType> entry : entries.keySet()) if (entry.get() instanceof MethodType type) all.add(type);
        entries.clear();
        table.addAll(all);
    }

    private static void byName(CodeBuilder code, CodeElement element) {
        if (element instanceof InvokeInstruction call && call.name().equalsString("hashCode"))
            code.invokevirtual(CD_Class, "getName", MethodTypeDesc.of(CD_String));
        code.with(element);
    }
}
