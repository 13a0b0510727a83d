package dev.darm.sim.weave;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Tells the loops that only wait for another thread: they look at something, write no field, and carry no variable from one turn to the next. Once such a loop has
 * gone round it would do so for ever, since no other step runs meanwhile; so {@link Spins} are called in no run that would end without them.
 */
final class IdleLoops {

    enum Kind {
        /** It looks at something volatile. */
        WAITS,
        /** It looks only at fields that are not, and so may never end on a real JVM. */
        BLIND,
        OTHER
    }

    private static final String CONCURRENT = "java/util/concurrent/";
    private static final String WEAVE = "dev/darm/sim/weave/";

    private static final Set<String> OF_ATOMICS = Set.of("get", "getAcquire", "getOpaque", "intValue", "longValue");

    /** Methods of threads, futures, latches, pools and queues that only look, also as they were redirected. */
    private static final Set<String> LOOKS =
            Set.of("isDone", "isAlive", "isInterrupted", "isTerminated", "getCount", "isEmpty");

    /** The length of a getter at most, in bytes. */
    private static final int GETTER = 5;

    /** A method that JaCoCo adds to each class whose coverage it measures. */
    private static final String OF_JACOCO = "$jacocoInit";

    private final ClassModel type;
    private final CodeAttribute code;

    /** By where each begins. */
    private final NavigableMap<Integer, Instruction> instructions = new TreeMap<>();

    IdleLoops(ClassModel type, CodeAttribute code) {
        this.type = type;
        this.code = code;
        boolean covered =
                type.methods().stream().anyMatch(method -> method.methodName().equalsString(OF_JACOCO));
        int at = 0;
        for (CodeElement element : code)
            if (element instanceof Instruction instruction) {
                if (!covered || !isProbe(instruction)) instructions.put(at, instruction);
                at += instruction.sizeInBytes();
            }
    }

    /** JaCoCo raises a flag in an array for each line that is reached, the same in each turn. */
    private boolean isProbe(Instruction next) {
        return next.opcode() == Opcode.BASTORE
                && instructions.lastEntry().getValue().opcode() == Opcode.ICONST_1;
    }

    /** The kind of the loop from {@code start} to the jump back at {@code end}. */
    Kind kind(int start, int end) {
        Collection<Instruction> turn =
                instructions.subMap(start, true, end, true).values();
        // files are read for the few that are left
        if (!turn.stream().allMatch(IdleLoops::mayBeIdle) || carries(turn, start, end) || isEntered(start, end))
            return Kind.OTHER;
        boolean looks = false;
        List<FieldInstruction> reads = new ArrayList<>();
        for (Instruction one : turn) {
            if (one instanceof FieldInstruction field) reads.add(field);
            if (!(one instanceof InvokeInstruction call)) continue;
            if (isKnown(call)) looks |= isLook(call);
            else if (got(call).orElse(null) instanceof FieldInstruction field) reads.add(field);
            else return Kind.OTHER;
        }
        List<FieldModel> fields =
                reads.stream().flatMap(read -> field(read).stream()).toList();
        if (looks || fields.stream().anyMatch(field -> field.flags().has(AccessFlag.VOLATILE))) return Kind.WAITS;
        // a mock may do more in a getter, also in one that is final
        boolean sure = fields.size() == reads.size() && turn.stream().noneMatch(InvokeInstruction.class::isInstance);
        return sure && !fields.isEmpty() ? Kind.BLIND : Kind.OTHER;
    }

    /** Whether the jump back can be reached without a whole turn before it, as where a compiler puts the condition last. */
    private boolean isEntered(int start, int end) {
        Stream<Label> targets = instructions.entrySet().stream()
                .filter(one -> one.getKey() < start || one.getKey() > end)
                .flatMap(one -> targets(one.getValue()));
        return Stream.concat(targets, code.exceptionHandlers().stream().map(ExceptionCatch::handler))
                .map(code::labelToBci)
                .anyMatch(at -> at > start && at <= end);
    }

    private static Stream<Label> targets(Instruction instruction) {
        return switch (instruction) {
            case BranchInstruction jump -> Stream.of(jump.target());
            case TableSwitchInstruction choice -> targets(choice.defaultTarget(), choice.cases());
            case LookupSwitchInstruction choice -> targets(choice.defaultTarget(), choice.cases());
            default -> Stream.empty();
        };
    }

    private static Stream<Label> targets(Label otherwise, List<SwitchCase> cases) {
        return Stream.concat(Stream.of(otherwise), cases.stream().map(SwitchCase::target));
    }

    private static boolean mayBeIdle(Instruction instruction) {
        return switch (instruction.opcode().kind()) {
            case LOAD, STORE, CONSTANT, ARRAY_LOAD, OPERATOR, CONVERT, STACK, TYPE_CHECK, BRANCH, NOP -> true;
            // these leave the loop
            case RETURN, THROW_EXCEPTION -> true;
            case FIELD_ACCESS -> instruction.opcode() == Opcode.GETFIELD || instruction.opcode() == Opcode.GETSTATIC;
            case INVOKE -> isKnown((InvokeInstruction) instruction) || mayBeGetter((InvokeInstruction) instruction);
            default -> false;
        };
    }

    /** Whether a turn may read a variable as the turn before has left it. */
    private boolean carries(Collection<Instruction> turn, int start, int end) {
        Set<Integer> stale = new HashSet<>();
        for (Instruction one : turn) if (one instanceof StoreInstruction store) stale.add(store.slot());
        boolean certain = true;
        for (Instruction one : turn) {
            if (one instanceof LoadInstruction load && stale.contains(load.slot())) return true;
            if (one instanceof StoreInstruction store && certain) stale.remove(store.slot());
            if (one instanceof BranchInstruction jump
                    && code.labelToBci(jump.target()) > start
                    && code.labelToBci(jump.target()) <= end) certain = false;
        }
        return false;
    }

    private static boolean isKnown(InvokeInstruction call) {
        String owner = call.owner().asInternalName();
        return isLook(call)
                || owner.equals(WEAVE + "FirstUses")
                || owner.startsWith(WEAVE) && call.name().equalsString("currentThread");
    }

    private static boolean isLook(InvokeInstruction call) {
        String owner = call.owner().asInternalName();
        String name = call.name().stringValue();
        if (owner.startsWith(CONCURRENT + "atomic/")) return OF_ATOMICS.contains(name);
        return LOOKS.contains(name)
                && (owner.startsWith(CONCURRENT) || owner.startsWith(WEAVE) || owner.equals(Heirs.THREAD));
    }

    private static boolean mayBeGetter(InvokeInstruction call) {
        return call.opcode() != Opcode.INVOKEINTERFACE
                && call.type().stringValue().startsWith("()")
                && !call.type().equalsString("()V")
                && !call.owner().asInternalName().startsWith("java/");
    }

    /** The field that a method returns which does nothing else; Scala and Kotlin read all fields so. */
    private Optional<FieldInstruction> got(InvokeInstruction call) {
        List<Instruction> body = lineage(call.owner().asInternalName())
                .flatMap(owner -> owner.methods().stream())
                .filter(method -> method.methodName().equalsString(call.name().stringValue())
                        && method.methodType().equalsString(call.type().stringValue()))
                .findFirst()
                .filter(method -> isSettled(call, method))
                .flatMap(MethodModel::code)
                .filter(getter -> getter instanceof CodeAttribute bytes && bytes.codeLength() <= GETTER)
                .stream()
                .flatMap(getter -> getter.elementStream())
                .<Instruction>mapMulti((element, next) -> {
                    if (element instanceof Instruction one && one.opcode() != Opcode.ALOAD_0) next.accept(one);
                })
                .toList();
        return body.size() == 2 && body.getFirst() instanceof FieldInstruction field && mayBeIdle(field)
                ? Optional.of(field)
                : Optional.empty();
    }

    /** Whether no subclass can do more in its place. Scala lets nothing but another field stand for a field, whose getter has its name. */
    private boolean isSettled(InvokeInstruction call, MethodModel getter) {
        ClassModel owner = getter.parent().orElseThrow();
        return call.opcode() != Opcode.INVOKEVIRTUAL
                || getter.flags().has(AccessFlag.FINAL)
                || getter.flags().has(AccessFlag.PRIVATE)
                || model(call.owner().asInternalName())
                        .filter(named -> named.flags().has(AccessFlag.FINAL))
                        .isPresent()
                || isOfScala(owner)
                        && owner.fields().stream()
                                .anyMatch(field -> field.fieldName()
                                        .equalsString(getter.methodName().stringValue()));
    }

    private static boolean isOfScala(ClassModel type) {
        return type.attributes().stream()
                .anyMatch(attribute -> attribute.attributeName().stringValue().startsWith("Scala"));
    }

    private Optional<FieldModel> field(FieldInstruction read) {
        return lineage(read.owner().asInternalName())
                .flatMap(owner -> owner.fields().stream())
                .filter(one -> one.fieldName().equalsString(read.name().stringValue()))
                .findFirst();
    }

    /** A class and those above it, each read when it is wanted; none of the JDK, and none that is not on the class path. */
    private Stream<ClassModel> lineage(String name) {
        return Stream.iterate(
                        model(name),
                        Optional::isPresent,
                        below -> below.flatMap(ClassModel::superclass)
                                .map(ClassEntry::asInternalName)
                                .flatMap(this::model))
                .map(Optional::orElseThrow);
    }

    private Optional<ClassModel> model(String name) {
        if (name.equals(type.thisClass().asInternalName())) return Optional.of(type);
        if (name.startsWith("java/") || name.startsWith("[")) return Optional.empty();
        try (InputStream file = IdleLoops.class.getResourceAsStream("/" + name + ".class")) {
            return file == null ? Optional.empty() : Optional.of(ClassFile.of().parse(file.readAllBytes()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
