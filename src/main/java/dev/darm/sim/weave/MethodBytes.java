package dev.darm.sim.weave;

import java.lang.classfile.Opcode;

/** Searches the methods of a class file without parsing it, which is cheap enough for every class that is loaded (JVM specification, §4.6 and §4.7.3). */
final class MethodBytes {

    /** A question about the instruction that begins at {@code at}. */
    interface Instruction {
        boolean is(byte[] bytes, int at);
    }

    /** A question about a method's access flags and its code, {@code length} bytes from {@code start} on. */
    interface Method {
        boolean is(int flags, byte[] bytes, int start, int length);
    }

    /** Of each instruction, in bytes; 0 for those whose length varies. */
    private static final int[] LENGTHS = new int[256];

    static {
        for (Opcode opcode : Opcode.values())
            if (!opcode.isWide()) LENGTHS[opcode.bytecode()] = Math.max(0, opcode.sizeIfFixed());
    }

    static final int TABLE_SWITCH = 0xAA;
    private static final int LOOKUP_SWITCH = 0xAB;
    private static final int IINC = 0x84;

    private MethodBytes() {}

    /** Whether any method that has code is as {@code sought}. */
    static boolean any(ConstantPool pool, Method sought) {
        int here = pool.end + 6;
        here += 2 + 2 * pool.u2(here);
        int fields = pool.u2(here);
        here += 2;
        for (int i = 0; i < fields; i++) here = afterAttributes(pool, here + 6);
        int methods = pool.u2(here);
        here += 2;
        for (int i = 0; i < methods; i++) {
            int code = code(pool, here + 6);
            if (code > 0 && sought.is(pool.u2(here), pool.bytes, code + 14, u4(pool.bytes, code + 10))) return true;
            here = afterAttributes(pool, here + 6);
        }
        return false;
    }

    /** Whether any instruction of the code is as {@code sought}. */
    static boolean any(byte[] bytes, int start, int length, Instruction sought) {
        for (int here = start; here < start + length; here += length(bytes, start, here))
            if (sought.is(bytes, here)) return true;
        return false;
    }

    /** Where the attribute {@code Code} begins; 0 when there is none. */
    private static int code(ConstantPool pool, int attributes) {
        int here = attributes + 2;
        for (int left = pool.u2(attributes); left > 0; left--) {
            // the only attribute of a method whose name has four letters
            if (pool.u2(pool.at[pool.u2(here)] + 1) == 4) return here;
            here += 6 + u4(pool.bytes, here + 2);
        }
        return 0;
    }

    private static int afterAttributes(ConstantPool pool, int at) {
        int here = at + 2;
        for (int left = pool.u2(at); left > 0; left--) here += 6 + u4(pool.bytes, here + 2);
        return here;
    }

    private static int length(byte[] bytes, int start, int at) {
        int opcode = bytes[at] & 0xFF;
        if (LENGTHS[opcode] > 0) return LENGTHS[opcode];
        int numbers = numbers(start, at);
        return switch (opcode) {
            case TABLE_SWITCH -> numbers - at + 12 + 4 * (u4(bytes, numbers + 8) - u4(bytes, numbers + 4) + 1);
            case LOOKUP_SWITCH -> numbers - at + 8 + 8 * u4(bytes, numbers + 4);
            // with the prefix "wide"
            default -> (bytes[at + 1] & 0xFF) == IINC ? 6 : 4;
        };
    }

    /** Where the numbers of the switch at {@code at} begin, in code that begins at {@code start}. */
    static int numbers(int start, int at) {
        return at + 4 - (at - start) % 4;
    }

    static int u4(byte[] bytes, int at) {
        return (bytes[at] & 0xFF) << 24
                | (bytes[at + 1] & 0xFF) << 16
                | (bytes[at + 2] & 0xFF) << 8
                | bytes[at + 3] & 0xFF;
    }
}
