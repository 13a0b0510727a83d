package dev.darm.sim.weave;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;

/**
 * Lets each loop of a class call {@link WorldThread#turning} before it goes round again. The JVM cannot stop a thread, so without that an endless loop
 * would keep a processor from all later runs. One of the {@link IdleLoops} calls {@link Spins} instead.
 */
final class LoopTurns {

    /** The frames stay those that the compiler wrote, as in {@link MonitorEntries}. */
    private static final ClassFile CLASS_FILE = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);

    private static final ClassDesc THREAD = ClassDesc.of("dev.darm.sim.weave.WorldThread");

    private static final ClassDesc SPINS = ClassDesc.of("dev.darm.sim.weave.Spins");
    private static final MethodTypeDesc TAKEN = MethodTypeDesc.of(CD_void, CD_boolean);

    /** In bytes. A longer method is left alone: grown, its jumps might not reach any more, and longer ones need new frames. */
    private static final int LONGEST = Short.MAX_VALUE / 2;

    private LoopTurns() {}

    static boolean any(ConstantPool pool) {
        return MethodBytes.any(pool, (flags, bytes, start, length) -> loops(bytes, start, length));
    }

    private static boolean loops(byte[] bytes, int start, int length) {
        return length <= LONGEST && MethodBytes.any(bytes, start, length, LoopTurns::jumpsBack);
    }

    private static boolean jumpsBack(byte[] bytes, int at) {
        int opcode = bytes[at] & 0xFF;
        boolean jumps = opcode >= Opcode.IFEQ.bytecode() && opcode <= Opcode.GOTO.bytecode()
                || opcode == Opcode.IFNULL.bytecode()
                || opcode == Opcode.IFNONNULL.bytecode();
        return jumps && (bytes[at + 1] << 8 | bytes[at + 2] & 0xFF) <= 0;
    }

    static byte[] weave(byte[] bytes) {
        ClassModel model = CLASS_FILE.parse(bytes);
        ClassTransform transform = (type, element) -> {
            if (element instanceof MethodModel method
                    && method.code().orElse(null) instanceof CodeAttribute code
                    && loops(code.codeArray(), 0, code.codeLength()))
                type.transformMethod(method, (builder, part) -> {
                    if (part instanceof CodeAttribute)
                        builder.transformCode(code, new Turning(code, new IdleLoops(model, code)));
                    else builder.with(part);
                });
            else type.with(element);
        };
        return CLASS_FILE.transformClass(model, transform);
    }

    private static final class Turning implements CodeTransform {
        private final CodeAttribute code;
        private final IdleLoops idle;

        /** Where the next instruction stood in the code as it was. */
        private int at;

        private Turning(CodeAttribute code, IdleLoops idle) {
            this.idle = idle;
            this.code = code;
        }

        @Override
        public void accept(CodeBuilder builder, CodeElement element) {
            if (element instanceof BranchInstruction jump && code.labelToBci(jump.target()) <= at)
                switch (idle.kind(code.labelToBci(jump.target()), at)) {
                    case WAITS -> isTaken(builder, jump.opcode()).invokestatic(SPINS, "waits", TAKEN);
                    case BLIND -> isTaken(builder, jump.opcode()).invokestatic(SPINS, "blind", TAKEN);
                    case OTHER -> builder.invokestatic(THREAD, "turning", ConstantDescs.MTD_void);
                }
            if (element instanceof Instruction instruction) at += instruction.sizeInBytes();
            builder.with(element);
        }

        /** Asks with a copy of what the jump compares: a branch of its own would need new frames. */
        private static CodeBuilder isTaken(CodeBuilder builder, Opcode jump) {
            return switch (jump) {
                case GOTO, GOTO_W -> builder.iconst_1();
                case IFNULL, IFNONNULL -> compare(builder.dup().aconst_null(), CD_Object, jump);
                case IF_ACMPEQ, IF_ACMPNE -> compare(builder.dup2(), CD_Object, jump);
                case IFEQ, IFNE, IFLT, IFGE, IFGT, IFLE -> compare(builder.dup().iconst_0(), CD_int, jump);
                default -> compare(builder.dup2(), CD_int, jump);
            };
        }

        private static CodeBuilder compare(CodeBuilder builder, ClassDesc type, Opcode jump) {
            return builder.loadConstant(jump.bytecode())
                    .invokestatic(SPINS, "isTaken", MethodTypeDesc.of(CD_boolean, type, type, CD_int));
        }

        @Override
        public void atEnd(CodeBuilder builder) {
            code.findAttribute(Attributes.stackMapTable()).ifPresent(builder::with);
        }
    }
}
