package dev.darm.sim.weave;

import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.instruction.FieldInstruction;
import java.util.List;

/**
 * Takes the salt out of the JDK's immutable sets and maps. They iterate in an order that is drawn anew at each start of the
 * JVM, so that nobody relies on it; in a run it must be the same in every JVM. Done to the JDK's own classes, since many ways
 * lead there: {@code Set.of} of a library that was initialised before the run, {@code Collectors.toUnmodifiableSet}, copies.
 */
final class Unsalted {

    private static final String COLLECTIONS = "java/util/ImmutableCollections";

    /** The internal names of the classes that read the salt. */
    static final List<String> SALTED = List.of(
            COLLECTIONS + "$Set12",
            COLLECTIONS + "$Set12$1",
            COLLECTIONS + "$SetN$SetNIterator",
            COLLECTIONS + "$MapN$MapNIterator");

    /** The change that {@link JdkClasses} makes to each of them. */
    static final ClassTransform CHANGE = ClassTransform.transformingMethodBodies(Unsalted::withoutSalt);

    private Unsalted() {}

    private static void withoutSalt(CodeBuilder code, CodeElement element) {
        if (element instanceof FieldInstruction field
                && field.owner().asInternalName().equals(COLLECTIONS)) {
            if (field.name().equalsString("SALT32L")) {
                code.lconst_0();
                return;
            }
            if (field.name().equalsString("REVERSE")) {
                code.iconst_0();
                return;
            }
        }
        code.with(element);
    }
}
