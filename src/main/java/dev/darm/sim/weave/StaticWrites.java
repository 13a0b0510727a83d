package dev.darm.sim.weave;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;

/** The instructions that write a static field, of which {@link Statics} is told: any in the application, a number in a library, and in a test both numbers and the application's fields. */
final class StaticWrites {

    private static final ClassDesc STATICS = ClassDesc.of("dev.darm.sim.weave.Statics");
    private static final MethodTypeDesc NAMED =
            MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Class, ConstantDescs.CD_String);

    private static final byte PUTSTATIC = (byte) Opcode.PUTSTATIC.bytecode();

    private StaticWrites() {}

    /** Whether a class may have one. Its code is not parsed for that, so bytes that only look like one count too. */
    static boolean any(ConstantPool pool, Origin origin) {
        if (pool.hasStatics(origin != Origin.APPLICATION)) return true;
        int own = pool.u2(pool.end + 2);
        for (int at = pool.end; at + 2 < pool.bytes.length; at++) {
            if (pool.bytes[at] != PUTSTATIC) continue;
            int field = pool.u2(at + 1);
            if (field >= pool.count() || pool.tag(field) != ConstantPool.FIELD) continue;
            int nameAndType = pool.second(field);
            // a field that it inherits is named as its own
            if ((origin != Origin.LIBRARY || isNumber(pool.text(pool.second(nameAndType))))
                    && (pool.first(field) != own || !pool.declares(pool.first(nameAndType)))) return true;
        }
        return false;
    }

    /** Fields that tools add are left out. By a {@code bitmap$} Scala knows which lazy values are there, so it goes with them, and a library keeps both. */
    static boolean is(FieldInstruction field, Origin origin) {
        return field.opcode() == Opcode.PUTSTATIC
                && (origin != Origin.LIBRARY || isSetBackAnywhere(field))
                && !field.name().stringValue().startsWith("$");
    }

    /** Writes {@code field} behind the call that tells of it. */
    static void announce(CodeBuilder code, FieldInstruction field, Origin origin) {
        boolean any = origin == Origin.APPLICATION || isSetBackAnywhere(field);
        code.ldc(field.owner().asSymbol())
                .ldc(field.name().stringValue())
                .invokestatic(STATICS, any ? "writing" : "writingFromATest", NAMED)
                .with(field);
    }

    private static boolean isSetBackAnywhere(FieldInstruction field) {
        return field.owner().name().equalsString(Databases.SEEDED_ONCE)
                || isNumber(field.type().stringValue())
                        && !field.name().stringValue().startsWith("bitmap$");
    }

    private static boolean isNumber(String descriptor) {
        return descriptor.equals("I") || descriptor.equals("J");
    }
}
