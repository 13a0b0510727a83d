package dev.darm.sim.weave;

import java.lang.classfile.ClassFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.function.IntPredicate;

/** The constant pool of a class file, as far as redirection needs it (JVM specification, §4.4). */
final class ConstantPool {

    static final int UTF8 = 1;
    static final int CLASS = 7;
    static final int FIELD = 9;
    static final int METHOD = 10;
    static final int INTERFACE_METHOD = 11;
    static final int NAME_AND_TYPE = 12;

    final byte[] bytes;

    /** Where each entry's tag stands; 0 for those that are not there. */
    final int[] at;

    /** Where the pool ends. */
    final int end;

    ConstantPool(byte[] bytes) {
        this.bytes = bytes;
        int count = u2(8);
        at = new int[count];
        int here = 10;
        for (int i = 1; i < count; i++) {
            at[i] = here;
            int tag = bytes[here];
            here += switch (tag) {
                case UTF8 -> 3 + u2(here + 1);
                case 3, 4 -> 5;
                case 5, 6 -> 9;
                case CLASS, 8, 16, 19, 20 -> 3;
                case FIELD, METHOD, INTERFACE_METHOD, NAME_AND_TYPE, 17, 18 -> 5;
                case 15 -> 4;
                default -> throw new IllegalArgumentException("constant pool tag " + tag);
            };
            if (tag == 5 || tag == 6) i++; // they take two places
        }
        end = here;
    }

    int count() {
        return at.length;
    }

    int u2(int offset) {
        return (bytes[offset] & 0xFF) << 8 | bytes[offset + 1] & 0xFF;
    }

    int tag(int index) {
        return at[index] == 0 ? 0 : bytes[at[index]];
    }

    /** Of an entry with references: the index in its first place. */
    int first(int index) {
        return u2(at[index] + 1);
    }

    int second(int index) {
        return u2(at[index] + 3);
    }

    String text(int utf8) {
        return new String(bytes, at[utf8] + 3, u2(at[utf8] + 1), StandardCharsets.UTF_8);
    }

    /** The name of a class entry when it lies in {@code java} or {@code com.sun} of the JDK or in {@code dev}; empty otherwise, which is cheap. */
    String soughtClass(int classIndex) {
        int utf8 = at[first(classIndex)];
        if (u2(utf8 + 1) < 6) return "";
        // java/ and javax/
        boolean java = bytes[utf8 + 3] == 'j' && (bytes[utf8 + 7] == '/' || bytes[utf8 + 8] == '/');
        boolean dev = bytes[utf8 + 3] == 'd' && bytes[utf8 + 6] == '/';
        boolean sun = bytes[utf8 + 3] == 'c' && bytes[utf8 + 7] == 's' && bytes[utf8 + 8] == 'u';
        return java || dev || sun ? text(first(classIndex)) : "";
    }

    /** Whether the class names one of {@code classes}, or has one of {@code names} for anything, in its pool. */
    boolean mentions(Set<String> classes, SoughtNames names) {
        for (int i = 1; i < count(); i++) {
            int tag = tag(i);
            if (tag == CLASS && classes.contains(soughtClass(i))) return true;
            if (tag == UTF8 && isOneOf(i, names)) return true;
        }
        return false;
    }

    /** Whether anything in the class is called by one of {@code names}. */
    boolean names(SoughtNames names) {
        for (int i = 1; i < count(); i++) if (tag(i) == UTF8 && isOneOf(i, names)) return true;
        return false;
    }

    /**
     * Whether the class has a static field that is not final.
     *
     * @param numbers whether only an {@code int} or a {@code long} counts
     */
    boolean hasStatics(boolean numbers) {
        return hasField(field -> {
            int type = at[u2(field + 4)];
            return (u2(field) & (ClassFile.ACC_STATIC | ClassFile.ACC_FINAL)) == ClassFile.ACC_STATIC
                    && (!numbers || u2(type + 1) == 1 && (bytes[type + 3] == 'I' || bytes[type + 3] == 'J'));
        });
    }

    /** Whether the class itself has a field whose name is the entry {@code utf8}. */
    boolean declares(int utf8) {
        return hasField(field -> u2(field + 2) == utf8);
    }

    /** @param such is given where each field begins */
    private boolean hasField(IntPredicate such) {
        int here = end + 6;
        here += 2 + 2 * u2(here);
        int fields = u2(here);
        here += 2;
        for (int i = 0; i < fields; i++) {
            if (such.test(here)) return true;
            int attributes = u2(here + 6);
            here += 8;
            for (int j = 0; j < attributes; j++) here += 6 + (u2(here + 2) << 16) + u2(here + 4);
        }
        return false;
    }

    boolean isOneOf(int utf8, SoughtNames names) {
        return names.mayHave(bytes[at[utf8] + 3], u2(at[utf8] + 1)) && names.contains(text(utf8));
    }

    /** The class file with {@code added} entries at the pool's end, {@code addedCount} of them. */
    byte[] with(byte[] added, int addedCount) {
        byte[] grown = new byte[bytes.length + added.length];
        ByteBuffer out = ByteBuffer.wrap(grown);
        out.put(bytes, 0, 8).putShort((short) (count() + addedCount));
        out.put(bytes, 10, end - 10).put(added).put(bytes, end, bytes.length - end);
        return grown;
    }
}
