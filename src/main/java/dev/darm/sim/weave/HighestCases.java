package dev.darm.sim.weave;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Writes each {@code tableswitch} with a case for {@link Integer#MAX_VALUE} as a {@code lookupswitch}. The JDK cannot read the cases of such a table, and so no method
 * with one could be woven ({@code findings/class-file-api-cannot-copy-a-switch-of-akka.sh}).
 */
final class HighestCases {

    /** The frames stay those that the compiler wrote, as in {@link MonitorEntries}. */
    private static final ClassFile CLASS_FILE = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);

    /** Where a table has its highest case and its first jump, in bytes from its first number on (JVM specification, §6.5). */
    private static final int HIGH = 8;

    private static final int JUMPS = 12;

    private HighestCases() {}

    static boolean any(ConstantPool pool) {
        return MethodBytes.any(pool, (flags, bytes, start, length) -> hasOne(bytes, start, length));
    }

    private static boolean hasOne(byte[] code, int start, int length) {
        return MethodBytes.any(
                code,
                start,
                length,
                (bytes, at) -> (bytes[at] & 0xFF) == MethodBytes.TABLE_SWITCH
                        && MethodBytes.u4(bytes, MethodBytes.numbers(start, at) + HIGH) == Integer.MAX_VALUE);
    }

    static byte[] weave(byte[] bytes) {
        MethodTransform transform = (method, part) -> {
            if (part instanceof CodeAttribute code && hasOne(code.codeArray(), 0, code.codeLength()))
                method.withCode(builder -> copy(code, builder));
            else method.with(part);
        };
        return CLASS_FILE.transformClass(CLASS_FILE.parse(bytes), ClassTransform.transformingMethods(transform));
    }

    private static void copy(CodeAttribute code, CodeBuilder builder) {
        Map<Integer, Label> labels = new HashMap<>();
        for (CodeElement element : code)
            if (element instanceof LabelTarget target) labels.put(code.labelToBci(target.label()), target.label());
        int at = 0;
        for (CodeElement element : code) {
            if (element instanceof TableSwitchInstruction table && table.highValue() == Integer.MAX_VALUE) {
                ByteBuffer jumps = ByteBuffer.wrap(code.codeArray()).position(MethodBytes.numbers(0, at) + JUMPS);
                List<SwitchCase> cases = new ArrayList<>();
                for (long value = table.lowValue(); value <= Integer.MAX_VALUE; value++)
                    cases.add(SwitchCase.of((int) value, Objects.requireNonNull(labels.get(at + jumps.getInt()))));
                builder.lookupswitch(table.defaultTarget(), cases);
            } else builder.with(element);
            if (element instanceof Instruction instruction) at += instruction.sizeInBytes();
        }
        code.findAttribute(Attributes.stackMapTable()).ifPresent(builder::with);
    }
}
