package dev.darm.sim.weave;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_void;

import java.lang.classfile.AccessFlags;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;

/**
 * Lets a class tell {@link Monitors#entering} before it enters a monitor: in its {@code synchronized} blocks, and in front of
 * each method that is {@code synchronized} as a whole, which becomes two. What maps compute under a lock of their own goes to
 * {@link Computations}.
 *
 * <p>The stack map frames stay those that the compiler wrote, only moved. To compute them anew would take longer, and needs
 * all the classes that they name, which not every library brings.
 */
final class MonitorEntries {

    private static final ClassFile CLASS_FILE = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);
    private static final ClassDesc MONITORS = ClassDesc.of("dev.darm.sim.weave.Monitors");
    private static final ClassDesc COMPUTATIONS = ClassDesc.of("dev.darm.sim.weave.Computations");
    private static final MethodTypeDesc ENTERING = MethodTypeDesc.of(CD_void, CD_Object);

    private MonitorEntries() {}

    /** Whether the class with this pool enters a monitor anywhere, or may compute a value of a map; every class is asked. */
    static boolean any(ConstantPool pool) {
        return pool.names(Computations.NAMES)
                || MethodBytes.any(
                        pool, (flags, bytes, start, length) -> isLocked(flags) || hasEntry(bytes, start, length));
    }

    private static boolean isLocked(int flags) {
        return (flags & ClassFile.ACC_SYNCHRONIZED) != 0;
    }

    private static boolean hasEntry(byte[] bytes, int start, int length) {
        byte enter = (byte) Opcode.MONITORENTER.bytecode();
        int first = start;
        while (first < start + length && bytes[first] != enter) first++;
        // where the byte is there, it may be a part of another instruction
        return first < start + length && MethodBytes.any(bytes, start, length, (code, at) -> code[at] == enter);
    }

    static byte[] weave(byte[] bytes) {
        ClassModel model = CLASS_FILE.parse(bytes);
        // before that a class cannot name itself by a constant
        boolean names = model.majorVersion() >= ClassFile.JAVA_5_VERSION;
        boolean computes = new ConstantPool(bytes).names(Computations.NAMES);
        return CLASS_FILE.transformClass(model, (type, element) -> {
            if (!(element instanceof MethodModel method) || method.code().isEmpty()) {
                type.with(element);
                return;
            }
            CodeAttribute code = method.findAttribute(Attributes.code()).orElseThrow();
            int flags = method.flags().flagsMask();
            if (isLocked(flags) && (names || (flags & ClassFile.ACC_STATIC) == 0))
                part(type, model.thisClass().asSymbol(), method, code);
            else if (hasEntry(code.codeArray(), 0, code.codeLength())
                    || computes && code.elementStream().anyMatch(MonitorEntries::computes))
                type.transformMethod(method, (builder, part) -> {
                    if (part instanceof CodeModel) builder.transformCode(code, new Telling(code));
                    else builder.with(part);
                });
            else type.with(method);
        });
    }

    private static boolean enters(CodeElement element) {
        return element instanceof MonitorInstruction monitor && monitor.opcode() == Opcode.MONITORENTER;
    }

    private static boolean computes(CodeElement element) {
        return element instanceof InvokeInstruction call
                // a class that extends a map calls that map's own method so
                && call.opcode() != Opcode.INVOKESPECIAL
                && Computations.has(
                        call.owner().asInternalName(),
                        call.name().stringValue() + call.type().stringValue());
    }

    /** Makes of a {@code synchronized} method one that tells, under the old name, and calls the other, which is as it was. */
    private static void part(ClassBuilder type, ClassDesc owner, MethodModel method, CodeModel code) {
        int flags = method.flags().flagsMask();
        boolean ofClass = (flags & ClassFile.ACC_STATIC) != 0;
        String inner = method.methodName().stringValue() + "$locked";
        MethodTypeDesc signature = method.methodTypeSymbol();
        type.withMethod(method.methodName(), method.methodType(), flags & ~ClassFile.ACC_SYNCHRONIZED, outer -> {
            for (MethodElement element : method)
                if (!(element instanceof CodeModel) && !(element instanceof AccessFlags)) outer.with(element);
            outer.withCode(call -> {
                code.elementStream()
                        .filter(LineNumber.class::isInstance)
                        .findFirst()
                        .ifPresent(call::with);
                if (ofClass) call.ldc(owner);
                else call.aload(0);
                call.invokestatic(MONITORS, "entering", ENTERING);
                if (!ofClass) call.aload(0);
                for (int i = 0; i < signature.parameterCount(); i++)
                    call.loadLocal(TypeKind.from(signature.parameterType(i)), call.parameterSlot(i));
                if (ofClass) call.invokestatic(owner, inner, signature);
                else call.invokespecial(owner, inner, signature);
                call.return_(TypeKind.from(signature.returnType()));
            });
        });
        int kept = flags & (ClassFile.ACC_STATIC | ClassFile.ACC_STRICT);
        type.withMethod(
                inner,
                signature,
                kept | ClassFile.ACC_PRIVATE | ClassFile.ACC_SYNCHRONIZED | ClassFile.ACC_SYNTHETIC,
                body -> body.transformCode(code, new Telling(code)));
    }

    private record Telling(CodeModel code) implements CodeTransform {

        @Override
        public void accept(CodeBuilder builder, CodeElement element) {
            if (enters(element)) builder.dup().invokestatic(MONITORS, "entering", ENTERING);
            if (element instanceof InvokeInstruction call && computes(call))
                builder.invokestatic(
                        COMPUTATIONS,
                        call.name().stringValue(),
                        call.typeSymbol().insertParameterTypes(0, ConstantDescs.CD_Map));
            else builder.with(element);
        }

        @Override
        public void atEnd(CodeBuilder builder) {
            code.findAttribute(Attributes.stackMapTable()).ifPresent(builder::with);
        }
    }
}
