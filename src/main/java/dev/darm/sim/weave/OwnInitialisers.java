package dev.darm.sim.weave;

import static dev.darm.sim.weave.ProcessBound.INITIALISER;
import static dev.darm.sim.weave.ProcessBound.MODULE;
import static java.lang.constant.ConstantDescs.CD_Class;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.AccessFlags;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;

/**
 * Has each process initialise the classes of {@link ProcessBound} for itself. The static initialiser of such a class becomes a method, its static fields are no longer
 * final, so that {@link Statics} exchanges them, and whatever would have had the JVM initialise it calls {@link FirstUses} first.
 */
final class OwnInitialisers {

    private static final String BY_NAME = "forName";
    private static final SoughtNames SOUGHT = SoughtNames.of(BY_NAME);
    private static final MethodTypeDesc USE = MethodTypeDesc.of(CD_void, CD_Class);
    private static final ClassDesc FIRST_USES = ClassDesc.of("dev.darm.sim.weave.FirstUses");
    private static final Map<ClassLoader, ProcessBound> FOUND = Collections.synchronizedMap(new WeakHashMap<>());

    private final ClassModel model;
    private final ClassDesc self;
    private final boolean bound;

    /** Whether it is bound itself, or extends a class that is. */
    private final boolean inherits;

    /** Those whose static fields the class names, and that must be initialised before. */
    private final Set<String> owners;

    private OwnInitialisers(ClassModel model, boolean bound, boolean inherits, Set<String> owners) {
        this.model = model;
        this.self = model.thisClass().asSymbol();
        this.bound = bound;
        this.inherits = inherits;
        this.owners = owners;
    }

    /** The class {@code name} of the application or its tests, woven; the same bytes where it has nothing to do with such a class. */
    static byte[] weave(ClassFile classFile, ClassLoader loader, String name, byte[] bytes) {
        ProcessBound found = FOUND.computeIfAbsent(loader, any -> new ProcessBound());
        ConstantPool pool = new ConstantPool(bytes);
        Set<String> owners = new HashSet<>();
        for (int entry = 1; entry < pool.count(); entry++)
            if (pool.tag(entry) == ConstantPool.FIELD) owners.add(pool.text(pool.first(pool.first(entry))));
        owners.removeIf(owner -> !found.inherits(loader, owner));
        boolean bound = found.is(loader, name);
        boolean inherits = found.inherits(loader, name);
        if (!inherits && owners.isEmpty() && !pool.names(SOUGHT)) return bytes;
        if (bound) FirstUses.expect(name.replace('/', '.'));
        ClassModel model = classFile.parse(bytes);
        return classFile.transformClass(model, new OwnInitialisers(model, bound, inherits, owners)::accept);
    }

    private void accept(ClassBuilder type, ClassElement element) {
        switch (element) {
            case FieldModel field
            when bound && isAssigned(field) ->
                type.transformField(field, (builder, part) -> {
                    if (part instanceof AccessFlags flags) builder.withFlags(flags.flagsMask() & ~ClassFile.ACC_FINAL);
                    else builder.with(part);
                });
            case MethodModel method when bound && method.methodName().equalsString(INITIALISER) -> move(type, method);
            case MethodModel method
            when method.code().isPresent() ->
                type.transformMethod(method, MethodTransform.transformingCode(new Uses(initialises(method))));
            default -> type.with(element);
        }
    }

    private static boolean isAssigned(FieldModel field) {
        return field.flags().has(AccessFlag.STATIC)
                && field.findAttribute(Attributes.constantValue()).isEmpty()
                && !field.fieldName().equalsString(MODULE);
    }

    /** Whether a call of it has the JVM initialise the class. A Scala object is made before that, once for all. */
    private boolean initialises(MethodModel method) {
        return inherits
                && (method.flags().has(AccessFlag.STATIC)
                        || method.methodName().equalsString(INIT_NAME) && !ProcessBound.isObject(model));
    }

    private void move(ClassBuilder type, MethodModel initialiser) {
        CodeTransform keepingTheObject = (code, element) -> {
            if (element instanceof FieldInstruction field
                    && field.opcode() == Opcode.PUTSTATIC
                    && field.name().equalsString(MODULE)) code.pop();
            else code.with(element);
        };
        type.withMethod(
                FirstUses.METHOD,
                MTD_void,
                ClassFile.ACC_PRIVATE | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC,
                method -> method.transformCode(
                        initialiser.code().orElseThrow(), keepingTheObject.andThen(new Uses(false))));
        if (ProcessBound.isObject(model))
            type.withMethodBody(
                    INITIALISER,
                    MTD_void,
                    ClassFile.ACC_STATIC,
                    code -> code.new_(self)
                            .dup()
                            .invokespecial(self, INIT_NAME, MTD_void)
                            .putstatic(self, MODULE, self)
                            .return_());
    }

    private final class Uses implements CodeTransform {

        private final boolean first;

        /** @param first whether the method uses its own class before all else */
        Uses(boolean first) {
            this.first = first;
        }

        @Override
        public void atStart(CodeBuilder code) {
            if (first) use(code, self);
        }

        @Override
        public void accept(CodeBuilder code, CodeElement element) {
            if (element instanceof FieldInstruction field
                    && (field.opcode() == Opcode.GETSTATIC || field.opcode() == Opcode.PUTSTATIC)
                    && owners.contains(field.owner().asInternalName()))
                use(code, field.owner().asSymbol());
            code.with(element);
            if (element instanceof InvokeInstruction call
                    && call.owner().asSymbol().equals(CD_Class)
                    && call.name().equalsString(BY_NAME)
                    && call.typeSymbol().parameterCount() == 1) code.dup().invokestatic(FIRST_USES, "use", USE);
        }

        private static void use(CodeBuilder code, ClassDesc type) {
            code.ldc(type).invokestatic(FIRST_USES, "use", USE);
        }
    }
}
