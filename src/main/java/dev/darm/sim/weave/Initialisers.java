package dev.darm.sim.weave;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.util.List;

/**
 * Lets a static initialiser call {@link WorldThread#initialising} as it begins. What it draws by chance, also through other classes, must not come from the run
 * ({@link Kept#seed}), and to look at the stack for each draw would take longer than most steps do.
 */
final class Initialisers {

    /** The frames stay those that the compiler wrote, as in {@link MonitorEntries}. */
    private static final ClassFile CLASS_FILE = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);

    private static final ClassDesc THREAD = ClassDesc.of("dev.darm.sim.weave.WorldThread");

    /** Every run loads thousands of their classes, and the tests show that these draw nothing so. */
    private static final List<String> KNOWN = List.of("akka/", "scala/", "com/typesafe/", "dev/darm/");

    private static final SoughtNames INITIALISER = SoughtNames.of(ProcessBound.INITIALISER);

    /** In bytes. In a longer one a jump might not reach any more. */
    private static final int LONGEST = Short.MAX_VALUE - 8;

    private Initialisers() {}

    /** @param foreign whether the class is of an application or its tests */
    static boolean any(ClassLoader loader, String name, ConstantPool pool, boolean foreign) {
        return (foreign || !Origin.begins(name, KNOWN)) && pool.names(INITIALISER) && seesTheWorld(loader);
    }

    /** The classes of a loader that is kept apart, as that of a plug-in is, could not make the call. */
    private static boolean seesTheWorld(ClassLoader loader) {
        for (ClassLoader at = loader; at != null; at = at.getParent())
            if (at == Initialisers.class.getClassLoader()) return true;
        return false;
    }

    static byte[] weave(byte[] bytes) {
        ClassTransform transform = (type, element) -> {
            if (element instanceof MethodModel method
                    && method.methodName().equalsString(ProcessBound.INITIALISER)
                    && method.code().orElse(null) instanceof CodeAttribute code
                    && code.codeLength() <= LONGEST)
                type.transformMethod(method, (builder, part) -> {
                    if (part instanceof CodeAttribute)
                        builder.withCode(anew -> {
                            anew.invokestatic(THREAD, "initialising", ConstantDescs.MTD_void);
                            code.forEach(anew::with);
                            code.findAttribute(Attributes.stackMapTable()).ifPresent(anew::with);
                        });
                    else builder.with(part);
                });
            else type.with(element);
        };
        return CLASS_FILE.transformClass(CLASS_FILE.parse(bytes), transform);
    }
}
