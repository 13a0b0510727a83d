package dev.darm.sim.weave;

import static java.lang.constant.ConstantDescs.CD_MethodHandle;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_void;

import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;

/**
 * A change that {@link JdkCalls} makes to a class of the JDK; outside of a world the class does what it did. The JDK cannot see this package, so it asks its
 * {@link WorldThread} for a handle of the stand-in.
 *
 * @param within how the name and the descriptor of the methods begin in which a call or a field is looked for
 * @param member how the name and the descriptor of what is meant begin, written together; of a field, its name
 * @param standIn as {@link JdkCalls#standIn} takes it
 */
record JdkChange(Kind kind, String within, String member, String standIn) {

    enum Kind {
        /** In place of a method of the class, with its receiver and its arguments. */
        BODY,
        /** Before a method of the class, with its arguments. */
        START,
        /** In place of each call of a method, with its receiver and its arguments. */
        CALL,
        /** The same, and with the object that calls behind the rest. */
        CALL_WITH_CALLER,
        /** Is given what would be put into a field, and returns what is put there. */
        VALUE
    }

    private static final ClassDesc FUNCTION = ClassDesc.of("java.util.function.Function");

    ClassTransform transform() {
        return (type, element) -> {
            if (!(element instanceof MethodModel method) || !concerns(method)) type.with(element);
            else if (isOfMethod())
                type.transformMethod(method, (builder, part) -> {
                    if (part instanceof CodeModel body)
                        builder.withCode(code -> {
                            JdkClasses.isInWorld(code).ifThen(instead -> answer(instead, method));
                            body.forEach(code::with);
                        });
                    else builder.with(part);
                });
            else type.transformMethod(method, MethodTransform.transformingCode(this::accept));
        };
    }

    boolean concerns(MethodModel method) {
        return isOfMethod()
                ? is(method.methodName().stringValue(), method.methodType().stringValue())
                : (method.methodName().stringValue() + method.methodType().stringValue()).startsWith(within)
                        && method.code().stream()
                                .anyMatch(code -> code.elementStream().anyMatch(this::concerns));
    }

    private boolean isOfMethod() {
        return kind == Kind.BODY || kind == Kind.START;
    }

    private boolean concerns(CodeElement element) {
        if (kind == Kind.VALUE)
            return element instanceof FieldInstruction field
                    && field.opcode() == Opcode.PUTFIELD
                    && field.name().equalsString(member);
        return element instanceof InvokeInstruction call
                && is(call.name().stringValue(), call.type().stringValue());
    }

    private boolean is(String name, String descriptor) {
        return (name + descriptor).startsWith(member);
    }

    private void answer(CodeBuilder code, MethodModel method) {
        MethodTypeDesc type = method.methodTypeSymbol();
        int slot = method.flags().has(AccessFlag.STATIC) ? 0 : 1;
        if (kind == Kind.START) type = type.changeReturnType(CD_void);
        else if (slot == 1) {
            type = type.insertParameterTypes(0, CD_Object);
            slot = 0;
        }
        handle(code);
        for (ClassDesc parameter : type.parameterList()) {
            code.loadLocal(TypeKind.from(parameter), slot);
            slot += TypeKind.from(parameter).slotSize();
        }
        code.invokevirtual(CD_MethodHandle, "invoke", type);
        if (kind == Kind.BODY) code.return_(TypeKind.from(type.returnType()));
    }

    private void accept(CodeBuilder code, CodeElement element) {
        if (element instanceof InvokeInstruction call && concerns(call))
            JdkClasses.isInWorld(code).ifThenElse(instead -> call(instead, taken(call)), real -> real.with(call));
        else if (element instanceof FieldInstruction field && concerns(field))
            JdkClasses.isInWorld(code)
                    .ifThen(instead -> call(instead, MethodTypeDesc.of(field.typeSymbol(), field.typeSymbol())))
                    .with(field);
        else code.with(element);
    }

    private static MethodTypeDesc taken(InvokeInstruction call) {
        return call.opcode() == Opcode.INVOKESTATIC
                ? call.typeSymbol()
                : call.typeSymbol().insertParameterTypes(0, CD_Object);
    }

    /** Calls the stand-in with what is on the stack, under which its handle must come to lie. */
    private void call(CodeBuilder code, MethodTypeDesc type) {
        int[] slots = new int[type.parameterCount()];
        for (int at = slots.length - 1; at >= 0; at--) {
            TypeKind parameter = TypeKind.from(type.parameterType(at));
            slots[at] = code.allocateLocal(parameter);
            code.storeLocal(parameter, slots[at]);
        }
        handle(code);
        for (int at = 0; at < slots.length; at++) code.loadLocal(TypeKind.from(type.parameterType(at)), slots[at]);
        boolean withCaller = kind == Kind.CALL_WITH_CALLER;
        if (withCaller) code.aload(0);
        code.invokevirtual(
                CD_MethodHandle, "invoke", withCaller ? type.insertParameterTypes(slots.length, CD_Object) : type);
    }

    private void handle(CodeBuilder code) {
        JdkClasses.thread(code)
                .checkcast(FUNCTION)
                .ldc(standIn)
                .invokeinterface(FUNCTION, "apply", MethodTypeDesc.of(CD_Object, CD_Object))
                .checkcast(CD_MethodHandle);
    }
}
